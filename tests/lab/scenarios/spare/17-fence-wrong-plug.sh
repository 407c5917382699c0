#!/bin/bash
# Cause: pdu_node01 was copied from pdu_node02, and maps node01 to the outlet of node02.
# Down: nothing yet; when node01 hangs, node02 switches itself off.
# Cure: correct pcmk_host_map.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

install_pdu
fence_with "$(pdu pdu_node01 pcmk_host_map=node01:node02; pdu pdu_node02 pcmk_host_map=node02:node02 pcmk_delay_base=5s)" \
    "$(location pdu_node01 node01 -INFINITY; location pdu_node02 node02 -INFINITY)"
desk_service
audit
freeze_node01
await node01 'grep -q off /run/bmc/node02.power'
