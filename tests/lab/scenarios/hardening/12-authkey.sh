#!/bin/bash
# Cause: corosync's key was made anew on node02 alone, while the cluster was stopped there. node02 cannot decrypt,
#   does not join, and has no quorum.
# Down: node02; the resources run on node01.
# Cure: the same authkey on both nodes, and restart corosync on node02.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/hardening/services.sh
. "$(dirname "$0")/services.sh"

ftp_group
on node02 'systemctl stop pacemaker corosync
    cp -p /etc/corosync/authkey /root/authkey.old; corosync-keygen
    systemctl start corosync pacemaker'
sleep 20
await node01 'crm_mon -1 | grep -q "OFFLINE.*node02"'
