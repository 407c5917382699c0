#!/bin/bash
# Nothing is wrong: node1 is rebooted in good order, and rejoins.
# shellcheck source=tests/lab/vm/lib.sh
. "$(dirname "$0")/lib.sh"
boot=$(on node1 cat /proc/sys/kernel/random/boot_id)
on node1 'systemctl reboot' || true
await node1 "! grep -q $boot /proc/sys/kernel/random/boot_id && crm_mon -1 | grep -q 'Online: . node1 node2'"
settle node1
