"""Tells by their subject which messages of the kernel can bear on a resource, and which errors on a whole machine."""

from ha_report.common.safe_regex import lazy_compile

# Storage, file systems, the network, memory, security modules, limits, the end of a process, and any error.
_KERNEL_FAULT = lazy_compile(
    r"(?i)\b(?:ext[234]|xfs|btrfs|gfs2?|ocfs2|o2(?:net|cb|dlm|hb)|zfs|spl|nfsd?|nfs4|lockd|rpc|svc|cifs|vfs|jbd2?|fuse|f?fat|fs"
    r"|dlm|drbd\d*|md\d*|raid\d*|device-mapper|dm-\d+|multipath|scsi|iscsi\w*|nvme\w*|ata\d+|sd|[sv]d[a-z]+\d*|blk\w*|block|rbd"
    r"|libceph|loop\d*|qla2xxx|lpfc|rport|connection\d+|target|i/o|mount\w*|file ?system|superblock|quota|reservation"
    r"|link|carrier|bond\w*|(?:eth|en[ospx]|br|vlan|tap|tun|ib)\d\w*|netdev|ipv[46s]|arp|neighbou?r|table full"
    r"|memory|oom\w*|allocation|huge\w*|cgroup|limit|apparmor|avc|selinux|denied|lockdown|module|kvm"
    r"|segfault|traps?|killed|blocked|hung|lockup|stall\w*|watchdog|bug|oops|panic|mce|hardware|errors?|fail\w*)\b"
)
_MACHINE = lazy_compile(
    r"(?i)power|batter|\b(?:apc)?ups|acpi|thermal|temperature|overheat|\bfan\b|watchdog|ipmi|\bbmc\b|\bilo\b|drac|hardware|firmware"
    r"|\bmce|edac|\becc\b|rasdaemon|\bcpu|\bload\b|memory|oom|\bswap|\bfork\b|i/o|\bdisk|no space|read-only|smartd|raid|mdadm|lvm"
    r"|multipath|scsi|\blink\b|carrier|\bbond|\bteamd|\bnic\b|network ?(?:manager|d)|network is (?:unreachable|down)|wicked|dhc(?:p|lient)"
    r"|firewall|ip6?tables|\bnft|reboot|shut(?:ting )?down|\bhalt|suspend|freez|frozen|snapshot|migrat|\bclock|panic|crash|kdump"
    r"|corosync|pacemaker|heartbeat|\bsbd\b|fenc|stonith|\bdlm|drbd|o2cb|quorum"
)


def can_hinder_resource(kernel_message: str) -> bool:
    """Say whether the kernel reports an error or speaks of what a service depends on, rather than giving a notice."""
    return _KERNEL_FAULT.search(kernel_message) is not None


def concerns_machine(program: str | None, message: str) -> bool:
    """Say whether a program's error is about the machine or the cluster, rather than about its own work or clients."""
    return _MACHINE.search(f"{program} {message}") is not None
