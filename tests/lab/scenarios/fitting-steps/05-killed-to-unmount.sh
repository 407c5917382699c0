#!/bin/bash
# Cause: Redis keeps its data on fs_cache, but no constraint ties them. At the stop of fs_cache, the agent kills Redis.
# Down: cache, for a moment.
# Cure: order and colocate cache with fs_cache.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/fitting-steps/services.sh
. "$(dirname "$0")/services.sh"

on both 'mkdir -p /srv/cache; chown redis: /srv/cache; sed -i "s|^dir .*|dir /srv/cache|; s|^appendonly no|appendonly yes|" /etc/redis/redis.conf'
configure "$(primitive fs_cache ocf:heartbeat:Filesystem device=tmpfs directory=/srv/cache fstype=tmpfs options=size=16m)" \
    "$(location fs_cache node01 50)"
running fs_cache node01
configure "$(primitive cache ocf:heartbeat:redis config=/etc/redis/redis.conf)" "$(location cache node01 50)"
running cache node01
sleep 20
admin node01 'crm_resource --resource fs_cache --move --node node02'
failed cache node01
