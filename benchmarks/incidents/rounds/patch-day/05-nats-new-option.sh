#!/bin/bash
# Cause: an option of nats 2.10, logfile_max_num, was pushed to both nodes, which run 2.9. It shows at the restart.
# Down: bus, on both nodes.
# Cure: remove that line from /etc/nats-server.conf on both nodes, and clean up.
# The labels are model-labelled.
# shellcheck source=benchmarks/incidents/rounds/lib.sh
. "$(dirname "$0")/../lib.sh"

defaults resource-stickiness=100 migration-threshold=3
service bus systemd:nats-server
on both 'echo "logfile_max_num: 5" >>/etc/nats-server.conf'
admin node01 'systemctl restart nats-server'
failed bus node01
failed bus node02
