#!/bin/bash
# After set-up-storage.sh. DRBD's I/O is suspended where its file system is mounted. A move cannot stop the service, and the
# node is fenced.
# shellcheck source=tests/lab/vm/lib.sh
. "$(dirname "$0")/lib.sh"
node=node1 peer=node2
on node1 'test -d /srv/nfs/share' || node=node2 peer=node1
boot=$(on $node cat /proc/sys/kernel/random/boot_id)
on $node <<EOT
drbdadm suspend-io nfs
systemd-run -q --unit=backup dd if=/dev/zero of=/srv/nfs/share/backup.img bs=1M count=20 conv=fsync
sleep 3
crm_resource -M -r g-nfs -N $peer
EOT
await $node "! grep -q $boot /proc/sys/kernel/random/boot_id && crm_mon -1 | grep -q 'Online: . node1 node2'"
settle $peer
on $peer 'crm_resource -U -r g-nfs'
