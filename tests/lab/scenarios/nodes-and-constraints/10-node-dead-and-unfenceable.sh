#!/bin/bash
# Cause: node01 lost power, and cannot be fenced: mara had changed pcmk_host_list of the fence device to full names
# (node01.port.example), which are not the names of the nodes. So node01 stays UNCLEAN, and nothing is recovered.
# Down: node01, and g_tickets, which the cluster still shows on node01.
# Cure: set pcmk_host_list to node01 node02 (or check that node01 is off, and confirm the fencing); power node01 on.
# Packages: caddy.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

service tickets systemd:caddy
admin node02 'crm_resource -r fence -p pcmk_host_list -v node01.port.example,node02.port.example'
settle
sleep 5
lab power node01 off
await node02 'crm_mon -1 | grep -q "node01: UNCLEAN"'
await node02 'crm_mon -1 | grep -q "Failed Fencing"'
sleep 10
