#!/bin/bash
# Cause: a copy job, the unit migrate-copy, holds /mnt/ftp on node01, and ftp_fs has force_unmount=false. When the
#   group is moved to node02 the unmount fails, and node01 is fenced.
# Down: no resource; g_ftp runs on node02, and the constraint of the move remains. If node01 boots before corosync's
#   token runs out, it is told that it was fenced, and Pacemaker stops there.
# Cure: end such jobs before a move, or allow force_unmount; clear the move; start Pacemaker on node01 if need be.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/hardening/services.sh
. "$(dirname "$0")/services.sh"

ftp_group
boot=$(boot_id node01)
on node01 'systemd-run -u migrate-copy -p WorkingDirectory=/mnt/ftp sleep 3000; sleep 1; crm_resource -r g_ftp --move -N node02'
rebooted node01 "$boot"
running ftp node02
settle node02
