#!/bin/bash
# Cause: healthy. The postinst of acme-bus-config stops nats-server on node01 behind the cluster's back. The monitor
#   sees it, and the cluster restarts it in place.
# Down: nothing; one failure is on record.
# Cure: none; clean up, and use maintenance-mode next time.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/patch-day/services.sh
. "$(dirname "$0")/services.sh"

service bus systemd:nats-server
package node01 acme-bus-config 1.1 : 'systemctl stop nats-server; sleep 14; systemctl start nats-server'
failed bus node01
running bus node01
