#!/bin/bash
# The kernel of node2 panics (no kdump); the watchdog resets it, node1 fences it through SBD and takes over.
# Its cluster services are not enabled at boot, so it comes back and stays out of the cluster.
# shellcheck source=tests/lab/vm/lib.sh
. "$(dirname "$0")/lib.sh"
boot=$(on node2 cat /proc/sys/kernel/random/boot_id)
on node2 'rm /etc/systemd/system/multi-user.target.wants/{pacemaker,corosync}.service; journalctl --sync; sync
    nohup sh -c "sleep 2; echo c >/proc/sysrq-trigger" >/dev/null 2>&1 &'
await node2 "! grep -q $boot /proc/sys/kernel/random/boot_id"
