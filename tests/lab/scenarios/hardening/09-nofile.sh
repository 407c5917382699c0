#!/bin/bash
# Cause: a drop-in for all services, /etc/systemd/system/service.d/90-limits.conf, sets LimitNOFILE=256 on both nodes.
#   indexer opens 400 files. It shows at the restart (Too many open files).
# Down: indexer, on both nodes.
# Cure: raise LimitNOFILE, and clean up.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/hardening/services.sh
. "$(dirname "$0")/services.sh"

daemon indexer 7003 400 /opt/indexer
group g_idx "$(address idx_ip 192.168.100.59)" "$(primitive indexer systemd:indexer)"
running indexer node01

put both /etc/systemd/system/service.d/90-limits.conf <<<$'[Service]\nLimitNOFILE=256'
on both 'systemctl daemon-reload'
restart indexer
failed indexer node01
failed indexer node02
