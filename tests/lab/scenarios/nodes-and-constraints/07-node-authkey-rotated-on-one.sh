#!/bin/bash
# Cause: mara ran corosync-keygen on node02 alone. It shows when she reboots node02: its /etc/corosync/authkey
# differs from that of node01, so it stays outside, without quorum.
# Down: node02. The service tickets runs on node01.
# Cure: copy the authkey of node01 to node02, and restart corosync and pacemaker on node02.
# Packages: caddy.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

service tickets systemd:caddy
admin node02 corosync-keygen
sleep 3
reboot_node node02
await node02 'systemctl is-active pacemaker && corosync-quorumtool | grep -q "Quorate: *No"'
sleep 15
