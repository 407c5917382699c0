#!/bin/bash
# After set-up-web.sh: PostgreSQL on XFS on shared LVM on node1, and ext4 on DRBD on node2.
# There is no NFS server on it: under emulation, its unit needs longer to start than Pacemaker waits for it.
# Emulated nodes need a whole core each for this, or operations time out.
# shellcheck source=tests/lab/vm/lib.sh
. "$(dirname "$0")/lib.sh"
on all <<EOT
set -e
sed -i 's/# system_id_source = "none"/system_id_source = "uname"/' /etc/lvm/lvm.conf
sed -i 's/usage-count yes/usage-count no/' /etc/drbd.d/global_common.conf
cat >/etc/drbd.d/nfs.res <<CONF
resource nfs {
    device /dev/drbd0;
    disk ${DISK}_drbd;
    meta-disk internal;
    net { protocol C; }
    on node1 { address 10.77.0.1:7789; }
    on node2 { address 10.77.0.2:7789; }
}
CONF
mkdir -p /srv/nfs /srv/db
sed -i "s|^data_directory.*|data_directory = '/srv/db/main'|" /etc/postgresql/15/main/postgresql.conf
drbdadm create-md --force nfs >/dev/null 2>&1
drbdadm up nfs
EOT
on node1 <<EOT
set -e
drbdadm wait-connect nfs
drbdadm -- --clear-bitmap new-current-uuid nfs/0
drbdadm primary nfs
mkfs.ext4 -q -e remount-ro /dev/drbd0
mount /dev/drbd0 /srv/nfs; mkdir /srv/nfs/share; umount /srv/nfs
drbdadm secondary nfs
vgcreate --setautoactivation n vgdb ${DISK}_lvm
lvcreate -y -L 600M -n data vgdb
mkfs.xfs -q /dev/vgdb/data
mount /dev/vgdb/data /srv/db; cp -a /var/lib/postgresql/15/main /srv/db/; umount /srv/db
vgchange -an vgdb
EOT

ocf=ocf:heartbeat pg=/usr/lib/postgresql/15/bin
on node1 <<EOT
cibadmin -M -c -o configuration --xml-pipe <<'XML'
<configuration><resources>
<group id='g-db'>
$(primitive vg-db $ocf:LVM-activate 120s vgname=vgdb vg_access_mode=system_id)
$(primitive fs-db $ocf:Filesystem 120s device=/dev/vgdb/data directory=/srv/db fstype=xfs)
$(primitive db $ocf:pgsql 45s pgctl=$pg/pg_ctl psql=$pg/psql pgdata=/srv/db/main config=/etc/postgresql/15/main/postgresql.conf socketdir=/var/run/postgresql logfile=/var/log/postgresql/postgresql-15-main.log)
</group><clone id='cl-drbd-nfs'>
$(nv cl-drbd-nfs-meta promotable=true promoted-max=1 clone-max=2 notify=true interleave=true)
$(primitive drbd-nfs ocf:linbit:drbd 61s drbd_resource=nfs)
</clone><group id='g-nfs'>
$(primitive fs-nfs $ocf:Filesystem 120s device=/dev/drbd0 directory=/srv/nfs fstype=ext4)
</group></resources><constraints>
<rsc_colocation id='nfs-with-drbd' score='INFINITY' rsc='g-nfs' with-rsc='cl-drbd-nfs' with-rsc-role='Promoted'/>
<rsc_order id='drbd-before-nfs' first='cl-drbd-nfs' first-action='promote' then='g-nfs' then-action='start'/>
<rsc_location id='db-prefers-node1' rsc='g-db' node='node1' score='50'/>
<rsc_location id='nfs-prefers-node2' rsc='g-nfs' node='node2' score='50'/>
</constraints>
</configuration>
XML
EOT
settle node1
