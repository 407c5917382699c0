"""Commands that look at storage: LVM and its locks, DRBD, NFS, RAID, iSCSI, ZFS and CTDB.

Sources: the manual page of each program; heartbeat/* of resource-agents for the defaults of parameters.
"""

from ha_report.diagnosis.advice.command_type import Command

DLM_STATUS = Command("dlm_tool status")
DLM_LOCK_SPACES = Command("dlm_tool ls")
DLM_MODULE = Command("modinfo dlm")
CTDB_STATUS = Command("ctdb status")
CTDB_LOG = Command("tail -n 50 /var/log/ctdb/log.ctdb /var/log/log.ctdb")

VOLUME_GROUP = Command("vgs --foreign {vg|{vgname}}")
VOLUME_GROUPS = Command("vgs --noheadings -o vg_name")
VOLUME_GROUP_ACCESS = Command("vgs --foreign -o vg_name,lock_type,systemid,vg_clustered {vgname}")
VOLUME_GROUP_STATE = Command("vgs -o vg_name,vg_attr {vg}")
VOLUMES = Command("lvs --foreign -o lv_name,lv_attr {vg|{vgname}}")
VOLUMES_OF_ALL = Command("lvs -o vg_name,lv_name,lv_attr")
DEACTIVATE_VOLUME_GROUP = Command("vgchange -a n {vg}", "changes")  # refuses volumes that are open
PHYSICAL_VOLUMES = Command("pvs --all -o pv_name,vg_name,pv_missing")
LVM_FILTERS = Command("lvmconfig devices/filter devices/global_filter")
LVM_DEVICES = Command("lvmdevices")
ADD_LVM_DEVICES = Command("vgimportdevices {vg}", "changes")
LVM_ACCESS = Command("lvmconfig global/system_id_source activation/volume_list global/use_lvmlockd global/locking_type")
LVM_VOLUME_LIST = Command("lvmconfig activation/volume_list")
LVM_SYSTEM_ID = Command("lvm systemid")
LVM_LOCKS = Command("lvmlockctl --info")
MAPPED_DEVICES = Command("dmsetup info -c")

DRBD_STATE = Command("cat /proc/drbd")
DRBD_STATUS = Command("drbdadm status {drbd_resource}")
DRBD_CONNECTIONS = Command("drbdadm cstate all")
DRBD_DISKS = Command("drbdadm dstate all")
DRBD_DISK = Command("drbdadm sh-ll-dev {drbd_resource}")
DRBD_CONFIGURATION = Command("drbdadm dump {name|{undefined|all}}")
DRBD_DEVICES = Command("ls -l /dev/drbd*")
DRBD_MODULE = Command("modinfo drbd")
DRBD_USERS = Command("fuser -vm /dev/drbd/by-res/{drbd_resource}/0")
CONNECT_DRBD = Command("drbdadm connect {drbd_resource}", "changes")
DISCONNECT_DRBD = Command("drbdadm disconnect {drbd_resource}", "changes")
CREATE_DRBD_METADATA = Command(
    "drbdadm create-md {drbd_resource}", "destroys"
)  # refuses a disk that DRBD uses, and asks
DISCARD_DRBD_CHANGES = Command("drbdadm connect --discard-my-data {drbd_resource}", "destroys")  # refused by a primary

NFS_SERVICES = Command("systemctl status nfs-server rpcbind rpc-statd nfs-mountd nfs-idmapd")
NFS_LOG = Command("journalctl -u nfs-server -u rpcbind -u rpc-statd -u nfs-mountd -u nfs-idmapd -n 50")
NFS_THREADS = Command("cat /proc/fs/nfsd/threads")
NFS_EXPORTS = Command("exportfs")  # without arguments it only lists
RPC_SERVICES = Command("rpcinfo -p")

RAID_STATE = Command("cat /proc/mdstat")
RAID_ARRAY = Command("mdadm --detail {device|{raiddev|{md_dev}}}")
RAID_MEMBERS = Command("blkid -t TYPE=linux_raid_member")
RAID_CONFIGURATION = Command("grep -n ARRAY {raidconf|{mdadm_conf|/etc/mdadm.conf}}")
RAID_FOUND = Command("mdadm --examine --scan")  # prints the lines that the configuration should have

ISCSI_SERVICE = Command("systemctl status iscsid")
ISCSI_TARGETS = Command("iscsiadm -m discovery -t sendtargets -o nonpersistent -p {portal}")
ISCSI_SESSIONS = Command("iscsiadm -m session -P 1")
ISCSI_INITIATOR = Command("cat /etc/iscsi/initiatorname.iscsi")
ISCSI_EXPORTS = Command("targetcli ls")

ZFS_POOLS = Command("zpool list")
ZFS_POOL = Command("zpool status {pool}")
ZFS_IMPORTABLE = Command("zpool import")  # without a name it only lists

DISK_LOCK = Command("sfex_stat -i {index|1} {device}")
CLVMD_LOG = Command("journalctl -t clvmd -n 50")
