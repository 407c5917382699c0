#!/bin/bash
# Cause: the package acme-backup wrote /etc/rsyncd.conf on node02 and enabled rsync.service, which holds port 873. At
#   the standby of node01 the cluster's rsyncd cannot bind it.
# Down: mirror.
# Cure: systemctl disable --now rsync on node02, remove the stale pid file if there is one, and clean up.
# The labels are model-labelled.
# shellcheck source=benchmarks/incidents/rounds/patch-day/services.sh
. "$(dirname "$0")/services.sh"

put both /etc/rsyncd-mirror.conf <<<$'pid file = /run/rsyncd-mirror.pid\n[mirror]\npath = /srv'
service mirror ocf:heartbeat:rsyncd conffile=/etc/rsyncd-mirror.conf

package node02 acme-backup 5.0 'mkdir etc; printf "[backup]\npath = /var/backups\n" >etc/rsyncd.conf' \
    'systemctl enable --now rsync.service'
standby node01 on
barred mirror node02
