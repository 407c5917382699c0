#!/bin/bash
# Turns new namespaces into node1: a throw-away root, with no disk but its own loop device.
# eth0 and eth1 lead to the network namespace "peer", and no further.
#
# Usage: sandbox.sh EMPTY_FOLDER OUTPUT_FOLDER DISK_SIZE AGENTS_FOLDER LAYER [FOLDER_TO_SHOW...]
set -eu
# /proc is still that of the machine, so it shows the namespaces of the process that wants the sandbox.
for kind in mnt pid net uts ipc; do
    outside=$(readlink "/proc/${OUTSIDE_PID:?This is only for sandbox.py, which makes the namespaces.}/ns/$kind")
    [ "$(readlink "/proc/self/ns/$kind")" != "$outside" ] || { echo "There is no new $kind namespace." >&2; exit 1; }
done
top=$1 output=$2 disk=$3 agents=$4 layer=$5
shift 5

mount --make-rprivate /
mount -t tmpfs -o size=2G none "$top"
cd "$top"
mkdir upper work root
mount -t overlay -o lowerdir=/,upperdir=upper,workdir=work none root
for folder in dev run var/log; do mount -t tmpfs -o mode=755,size=256M none "root/$folder"; done
cp -a /dev/null /dev/zero /dev/random /dev/urandom root/dev
ln -s /proc/self/fd root/dev/fd
ln -s fd/2 root/dev/stderr
mkdir -p root/run/{out,changes,original,resource-agents,removed} root/var/log/pacemaker root/.old
mkdir -m 1777 root/dev/shm root/run/lock
mount --bind "$output" root/run/out
mount --bind -o ro / root/run/original
mount --bind -o ro upper root/run/changes
for folder; do mount --bind -o ro,X-mount.mkdir "$folder" "root$folder"; done
[ -z "$layer" ] || tar -C root --keep-directory-symlink -xf "$layer"
[ -z "$agents" ] || cp -rL --remove-destination "$agents"/. root/usr/lib/ocf
if [ -n "$disk" ]; then
    truncate -s "$disk" disk
    loop=$(losetup -f --show disk)
    exec 9<"$loop"
    losetup -d "$loop"  # It stays while it is open, and so goes away with the sandbox.
    sleep infinity >/dev/null 2>&1 &
    cp -a "$loop" root/dev/sdb1
fi

cd root
mount -t proc none proc
mount -t sysfs -o ro none sys
pivot_root . .old
cd /
umount -l /.old
# Of the kernel's settings, only those of the network belong to the sandbox.
mount --bind /proc/sys/net /proc/sys/net
mount --rbind /proc/sys /proc/sys
mount -o remount,bind,ro /proc/sys
[ ! -e /proc/sysrq-trigger ] || mount --bind /dev/null /proc/sysrq-trigger

hostname node1
printf '127.0.0.1 localhost\n192.0.2.11 node1\n' >/etc/hosts
# The node has crm alone: pcs would take most of the collector's time.
rm -f /etc/resolv.conf /etc/corosync/corosync.conf /usr/sbin/pcs
ip netns add peer
ip -batch - <<END
link set lo up
link add eth0 type veth peer eth0 netns peer
link add eth1 type veth peer eth1 netns peer
ntable change name ndisc_cache dev eth1 retrans 100
link set eth0 up
link set eth1 up
addr add 192.0.2.11/24 brd + dev eth0
addr add 198.51.100.11/24 brd + dev eth1
addr add 2001:db8:1::11/64 dev eth1 nodad
route add default via 192.0.2.1
END
ip -netns peer -batch - <<END
link set eth0 up
link set eth1 up
addr add 192.0.2.1/24 dev eth0
addr add 198.51.100.1/24 dev eth1
addr add 198.18.0.9/32 dev lo
link set lo up
END
