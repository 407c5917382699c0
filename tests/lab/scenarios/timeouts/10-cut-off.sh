#!/bin/bash
# Cause: node02 kept running, but its packets to node01 were dropped. node01 fenced it.
# Down: node02.
# Cure: repair the network; add a second link.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/timeouts/services.sh
. "$(dirname "$0")/services.sh"

boot=$(boot_id node02)
on node01 "crm_resource -r fence -p pcmk_delay_base -v 'node01:30s;node02:0s'; crm_resource -r fence -d pcmk_delay_max"
settle
on node02 'ip route add blackhole 192.168.100.101'
rebooted node02 "$boot"
joined node02
