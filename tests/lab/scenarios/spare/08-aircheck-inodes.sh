#!/bin/bash
# Cause: on node02 the file system /var/spool/aircheck has free blocks, but no free inode.
# Down: nothing yet; aircheck after a failover.
# Cure: delete the old segments.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

app aircheck 7108 'open(c["spool_dir"] + "/rec-%d.ogg" % os.getpid(), "w")'
setting aircheck 'spool_dir = /var/spool/aircheck'
on both 'mkdir -p /var/spool/aircheck
    echo "tmpfs /var/spool/aircheck tmpfs size=200m,nr_inodes=500,uid=708,mode=755 0 0" >>/etc/fstab
    mount /var/spool/aircheck'
on node02 'touch /var/spool/aircheck/seg{1..600} 2>/dev/null'
station aircheck 18 aircheck
fails_on_the_spare aircheck
