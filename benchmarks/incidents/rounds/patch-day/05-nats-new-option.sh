#!/bin/bash
# Cause: an option of nats 2.10, logfile_max_num, was pushed to both nodes, which run 2.9. It shows at the restart.
# Down: bus, on both nodes.
# Cure: remove that line from /etc/nats-server.conf on both nodes, and clean up.
# The labels are model-labelled.
# shellcheck source=benchmarks/incidents/rounds/patch-day/services.sh
. "$(dirname "$0")/services.sh"

service bus systemd:nats-server
on both 'echo "logfile_max_num: 5" >>/etc/nats-server.conf'
admin node01 'systemctl restart nats-server'
barred bus node01
barred bus node02
