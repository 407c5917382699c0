#!/bin/bash
# Cause: a file of Redis on the shared volume was given to root. Redis then fails to start on both nodes.
# Down: cache.
# Cure: give the file back to redis where the volume is mounted, and clean up.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/fitting-steps/services.sh
. "$(dirname "$0")/services.sh"

redis_in /srv/cache
on node01 'install -d -o redis -g redis /run/bmc/fs_cache'
group g_cache "$(volume fs_cache /srv/cache)" "$(address vip_cache 192.168.200.50)" "$(primitive cache systemd:redis-server)"
running cache node01
role cache Stopped
admin node01 'chown root:root /srv/cache/appendonlydir/appendonly.aof.1.incr.aof'
sleep 10
role cache Started
banned cache node01
banned cache node02
