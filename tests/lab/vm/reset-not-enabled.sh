#!/bin/bash
# The reset button of node1 is pressed. Its cluster services are not enabled at boot, so it stays out of the cluster.
# shellcheck source=tests/lab/vm/lib.sh
. "$(dirname "$0")/lib.sh"
boot=$(on node1 cat /proc/sys/kernel/random/boot_id)
on node1 'rm /etc/systemd/system/multi-user.target.wants/{pacemaker,corosync}.service; journalctl --sync; sync'
"$VMLAB" power node1 reset
await node1 "! grep -q $boot /proc/sys/kernel/random/boot_id"
settle node2
