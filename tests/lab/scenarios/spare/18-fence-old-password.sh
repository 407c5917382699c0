#!/bin/bash
# Cause: the PDU's password, which password_script reads from /etc/pdu/secret, was changed on node01 alone. The device
#   runs on node01.
# Down: nothing yet; when node01 hangs, it is not fenced, and desk does not move.
# Cure: update the file on node02.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

install_pdu
put node02 /etc/pdu/secret 600 <<<lab-summer
fence_with "$(pdu pdu 'pcmk_host_list=node01 node02' pcmk_delay_max=5s)" "$(location pdu node01 100)"
desk_service
audit
freeze_node01
fencing_fails
