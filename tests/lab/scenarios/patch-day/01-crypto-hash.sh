#!/bin/bash
# Cause: crypto_hash was set to sha512 in corosync.conf on node02 alone. It takes effect at mara's reboot, and knet
#   cannot authenticate the packets.
# Down: node02, which is alone and has no quorum; queue runs on node01.
# Cure: sha256 again on node02, and restart corosync and Pacemaker there.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/patch-day/services.sh
. "$(dirname "$0")/services.sh"

service queue systemd:beanstalkd
admin node02 'sed -i s/sha256/sha512/ /etc/corosync/corosync.conf'
reboot_node node02
sleep 20
await node01 'crm_mon -1 | grep -q "OFFLINE.*node02"'
