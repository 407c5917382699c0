#!/bin/bash
# Cause: power_wait=30 was added for slow power supplies, but pcmk_reboot_timeout is 20s, so each reboot times out.
# Down: nothing yet; when node01 hangs, its fencing is never confirmed.
# Cure: raise the timeout.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

install_pdu
fence_with "$(pdu pdu 'pcmk_host_list=node01 node02' pcmk_delay_max=5s power_wait=30 pcmk_reboot_timeout=20s)"
desk_service
audit
freeze_node01
fencing_fails
