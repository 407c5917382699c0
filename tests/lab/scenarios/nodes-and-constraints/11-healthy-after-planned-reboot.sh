#!/bin/bash
# Cause: none. mara put node01 into standby, rebooted it, and ended the standby. The service moved away and back.
# Down: nothing.
# Cure: none is needed.
# Packages: caddy.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

service tickets systemd:caddy
admin node01 'pcs node standby node01'
running tickets node02
settle
reboot_node node01
joined node01
admin node01 'pcs node unstandby node01'
settle
await node01 'crm_resource --locate -r tickets | grep -q "running on"'
