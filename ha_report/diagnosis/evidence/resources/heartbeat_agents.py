"""The agents of the provider heartbeat, and the programs that they run, so that a wrong name or a missing program can be named.

Sources: the files of heartbeat/ in all releases of resource-agents from 1.0 to 4.18; what each asks `check_binary` and
`have_binary` for, or has as the default of its parameter for the program.
"""

from __future__ import annotations

from difflib import get_close_matches
from typing import Final

# Those that run nothing of their own, or only what every system has.
_OTHERS: Final = frozenset(
    """
    aliyun-vpc-move-ip anything AoEtarget AudibleAlarm azure-events azure-events-az azure-lb ClusterMon clvm
    corosync-qnetd Delay drbd Dummy dummypy eDir88 ethmonitor Evmsd EvmsSCC Filesystem fio garbd gcp-ilb
    gcp-pd-move gcp-vpc-move-ip gcp-vpc-move-route gcp-vpc-move-vip ibm-cloud-vpc-cr-vip ibm-cloud-vpc-move-fip
    ICP ids iface-bridge iface-macvlan iface-vlan IPaddr2 ipsec IPsrcaddr IPv6addr jboss jira LinuxSCSI LVM lxc
    lxd-info machine-info MailTo ManageRAID ManageVE minio mysql-proxy nagios nfsnotify nfsserver
    NodeUtilization nvmet-namespace nvmet-port nvmet-subsystem o2cb ocivip openstack-cinder-volume
    openstack-floating-ip openstack-info openstack-virtual-ip oraasm osceip pingd podman-etcd portblock
    powervs-move-ip powervs-subnet Pure-FTPd rabbitmq-server-ha rkt Route SAPDatabase SAPInstance
    scsi2reservation SendArp ServeRAID sfex smb-share SphinxSearchDaemon Stateful storage-mon symlink SysInfo
    tomcat VIPArip vmware WAS WAS6 WinPopup Xinetd
    """.split()
)
_PROGRAMS: Final = {
    "apache": "httpd or apache2",
    "asterisk": "asterisk",
    "aws-vpc-move-ip": "aws",
    "aws-vpc-route53": "aws",
    "awseip": "aws",
    "awsvip": "aws",
    "conntrackd": "conntrackd",
    "crypt": "cryptsetup",
    "CTDB": "ctdbd",
    "db2": "ksh",
    "dhcpd": "dhcpd",
    "dnsupdate": "nsupdate and dig",
    "docker": "docker",
    "docker-compose": "docker-compose",
    "dovecot": "dovecot",
    "exportfs": "exportfs",
    "galera": "mysqld_safe or mysqld",
    "IPaddr": "ifconfig",
    "iscsi": "iscsiadm",
    "iSCSILogicalUnit": "targetcli, tgtadm or ietadm",
    "iSCSITarget": "targetcli, tgtadm or ietadm",
    "kamailio": "kamailio",
    "LVM-activate": "lvm and dmsetup",
    "lvmlockd": "lvmlockd",
    "mariadb": "mysqld_safe or mysqld",
    "mdraid": "mdadm",
    "mpathpersist": "mpathpersist",
    "mysql": "mysqld_safe or mysqld",
    "named": "named and rndc",
    "nginx": "nginx",
    "oracle": "sqlplus",
    "oralsnr": "lsnrctl",
    "ovsmonitor": "ovs-vsctl",
    "pgagent": "pgagent",
    "pgsql": "pg_ctl and psql",
    "podman": "podman",
    "postfix": "postfix",
    "pound": "pound",
    "proftpd": "proftpd",
    "rabbitmq-cluster": "rabbitmq-server and rabbitmqctl",
    "Raid1": "mdadm",
    "redis": "redis-server and redis-cli",
    "rsyncd": "rsync",
    "rsyslog": "rsyslogd",
    "sg_persist": "sg_persist",
    "slapd": "slapd",
    "Squid": "squid",
    "sybaseASE": "ksh",
    "syslog-ng": "syslog-ng",
    "varnish": "varnishd",
    "vdo-vol": "vdo",
    "VirtualDomain": "virsh",
    "vsftpd": "vsftpd",
    "Xen": "xl or xm",
    "zabbixserver": "zabbix_server",
    "ZFS": "zpool",
}
_HEARTBEAT = "ocf:heartbeat:"


def programs_of(agent: str | None) -> str | None:
    """Return the programs that an agent of resource-agents cannot do without, such as "pg_ctl and psql"; None if not known."""
    return _PROGRAMS.get((agent or "").removeprefix(_HEARTBEAT)) if (agent or "").startswith(_HEARTBEAT) else None


def is_unknown_agent(agent: str | None) -> bool:
    """Say whether no release of resource-agents has an agent of this name; somebody may have written it, or misspelt it."""
    name = (agent or "").removeprefix(_HEARTBEAT)
    return name != (agent or "") and name not in _OTHERS and name not in _PROGRAMS


def nearest_agent(agent: str) -> str | None:
    """Return the agent of resource-agents whose name is most like that of `agent`, whatever the case of the letters."""
    names = {name.lower(): name for name in _OTHERS | _PROGRAMS.keys()}
    found = get_close_matches(agent.rpartition(":")[2].lower(), names, n=1, cutoff=0.75)
    return _HEARTBEAT + names[found[0]] if found else None
