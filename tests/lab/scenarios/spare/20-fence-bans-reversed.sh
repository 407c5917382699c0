#!/bin/bash
# Cause: each fence device is banned from the node that needs it, and not from its target. Both are started.
# Down: nothing yet; when node01 hangs, it is not fenced, and desk does not move.
# Cure: swap the bans.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

install_pdu
fence_with "$(pdu pdu_a pcmk_host_list=node01 pcmk_delay_base=5s; pdu pdu_b pcmk_host_list=node02)" \
    "$(location pdu_a node02 -INFINITY; location pdu_b node01 -INFINITY)"
desk_service
audit
freeze_node01
fencing_fails
