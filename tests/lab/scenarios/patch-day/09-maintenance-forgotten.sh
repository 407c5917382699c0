#!/bin/bash
# Cause: maintenance-mode was set for patching and left on. mara stopped tinyproxy on node01, and never started it.
# Down: proxy, though the cluster shows it as started and unmanaged.
# Cure: end maintenance-mode.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/patch-day/services.sh
. "$(dirname "$0")/services.sh"

service proxy systemd:tinyproxy
admin node01 'crm_attribute -n maintenance-mode -v true'
sleep 3
settle
admin node01 'systemctl stop tinyproxy'
sleep 12
await node01 '! systemctl -q is-active tinyproxy'
