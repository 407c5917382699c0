#!/bin/bash
# Cause: neither node has modprobe, so the probe of mirror_fs says "not installed", and the group never ran. A second
#   fault waits behind it: the data moved from /srv/export to /data/export, and mirror_fs still has the old device.
#   Only the second was planned; the truth was amended after the run.
# Down: mirror_fs, and mirror_ip and mirror behind it.
# Cure: install kmod, set device=/data/export, and clean up.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/hardening/services.sh
. "$(dirname "$0")/services.sh"

on both 'rm -f /sbin/modprobe /usr/sbin/modprobe; mkdir -p /srv/export/pub /mnt/mirror /data'
put both /etc/rsyncd.conf <<<$'pid file = /run/rsyncd.pid\n[pub]\npath = /mnt/mirror/pub'
group g_mirror "$(bind_mount mirror_fs /srv/export /mnt/mirror)" "$(address mirror_ip 192.168.100.55)" \
    "$(primitive mirror ocf:heartbeat:rsyncd conffile=/etc/rsyncd.conf)"

role g_mirror Stopped
on both 'mv /srv/export /data/export'
role g_mirror Started
await node01 'crm_mon -1r | grep -q "mirror_fs.*not installed"'
