"""Installs Debian's packages in a private directory, and reads the texts that their programs can print."""
# ruff: noqa: S603, S607 - it runs the tools of Debian

import lzma
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path
from tempfile import NamedTemporaryFile, TemporaryDirectory

# Each project with its packages.  collectors/redaction/vocabulary/README.md lists them with their licences.
CLUSTER = {
    "pacemaker": "pacemaker pacemaker-cli-utils pacemaker-common pacemaker-resource-agents pacemaker-remote libcrmcommon34"
    " libcrmcluster29 libcrmservice28 libcib27 liblrmd28 libpacemaker1 libpe-status28 libpe-rules26 libstonithd26",
    "corosync": "corosync corosync-qdevice corosync-qnetd libknet1 libqb100 libcorosync-common4",
    "heartbeat": "heartbeat libheartbeat2 cluster-glue libplumb2 liblrm2 libstonith1",
    "resource-agents": "resource-agents",
    "fence-agents": "fence-agents",
    "crmsh": "crmsh",
    "pcs": "pcs",
    "sbd": "sbd",
    "booth": "booth",
    "drbd": "drbd-utils",
    "dlm": "dlm-controld gfs2-utils ocfs2-tools",
}
SYSTEM = {
    "linux": "linux-image-amd64",
    "systemd": "systemd libsystemd-shared udev dbus dbus-daemon dbus-system-bus-common",
    "glibc": "libc6 libc-bin base-files netbase tzdata",
    "coreutils": "coreutils",
    "util-linux": "util-linux mount",
    "procps": "procps psmisc sysstat",
    "iproute2": "iproute2 net-tools iputils-ping iputils-arping ethtool",
    "netfilter": "iptables nftables",
    "network-manager": "network-manager",
    "shells": "bash dash",
    "logins": "sudo libpam-modules passwd auditd",
    "jobs": "cron rsyslog logrotate chrony",
    "openssh": "openssh-server openssh-client",
    "packaging": "dpkg apt rpm",
    "volumes": "lvm2 mdadm multipath-tools open-iscsi",
    "file systems": "e2fsprogs xfsprogs",
    "nfs": "nfs-common nfs-kernel-server rpcbind",
    "ipmitool": "ipmitool",
    "openssl": "libssl3",
    "curl": "curl libcurl4",
    "python": "python3.11-minimal",
}
SERVICES = {
    "postgresql": "postgresql-15 postgresql-client-15 postgresql-common libpq5",
    "mariadb": "mariadb-server mariadb-server-core mariadb-client-core galera-4",
    "redis": "redis-tools",
    "nginx": "nginx nginx-common",
    "apache": "apache2 apache2-bin",
    "haproxy": "haproxy",
    "bind": "bind9",
    "kea": "kea-common kea-dhcp4-server kea-dhcp6-server",
    "postfix": "postfix",
    "dovecot": "dovecot-core",
    "samba": "samba",
    "openldap": "slapd",
    "squid": "squid",
    "libvirt": "libvirt0 libvirt-daemon-driver-qemu",
}
PROJECTS = CLUSTER | SYSTEM | SERVICES

_IGNORED = re.compile(
    r"/(?:doc|man|info|locale|lintian|bug|gconv|tsearch_data|stopwords|timezonesets|examples|public|bash-completion|zsh|vim"
    r"|hwdb\.d|bitcode|extension|icons|zoneinfo/(?:posix|right)|error|charsets|common-licenses)/|/share/mysql/(?!english/)"
    r"|/lib/modules/(?!.*/(?:drbd|bonding|8021q|bridge|dlm|gfs2|ocfs2|ext4|jbd2|xfs|nfs|nfsd|nfsv4|lockd|sunrpc|cifs|scsi_mod|sd_mod"
    r"|libiscsi|dm-mod|dm-multipath|md-mod|raid1|loop|softdog|watchdog|nf_conntrack|nf_log_syslog|virtio_net|e1000e|sctp)\.ko)"
)
_TEXT_FILES = re.compile(
    r"\.(?:py|rng|service|socket|target|timer|mount|slice|conf|cnf|cfg|sample|sh|sys)$|/ocf/|/etc/"
)
_READ_ONLY_DATA = re.compile(r"\.rodata\S* +PROGBITS +\w+ (\w+) (\w+)")
_C_STRING = re.compile(rb"(?<![^\0])(?:\x01[0-7c])?([\t\n -~]{2,})(?=\0)")  # the kernel's have a level first
PROSE = re.compile(r"\s*(?:#|;|//)")  # a comment
PEOPLE = re.compile(r"(?i)copyright|\(c\) |author|written by|thanks|\w@[\w-]+\.\w")
_XZ = b"\xfd7zXZ\0"
_COMMAND_LENGTH = 15  # the kernel cuts the name of a process there


def install(package: str, folder: Path) -> Path:
    """Unpack `package` below `folder`, unless it is there, and return its root.  None of its scripts is run."""
    root = folder / package
    if not root.exists():
        if package.startswith("linux-image"):  # it only depends on the latest kernel
            package = _output("apt-cache", "depends", package).split()[2]
        with TemporaryDirectory() as downloads:
            subprocess.run(["apt-get", "download", "-qq", package], cwd=downloads, check=True)
            _output("dpkg-deb", "--extract", str(next(Path(downloads).iterdir())), str(root))
    return root


def texts_of(root: Path) -> Iterator[str]:
    """Yield the names of the files below the `root` of a package, and the strings of its programs and scripts."""
    yield root.name
    for path in sorted(root.rglob("*")):
        name = f"/{path.relative_to(root)}"
        if path.is_dir() or _IGNORED.search(name):
            continue
        yield name
        if "bin/" in name or "/pacemaker/" in name or "/systemd/systemd-" in name:
            yield path.name[:_COMMAND_LENGTH]
        if not path.is_symlink():
            yield from (text for text in _texts_in(path, name) if not PEOPLE.search(text))


def _texts_in(path: Path, name: str) -> Iterator[str]:
    content = path.read_bytes()
    if path.name.startswith("vmlinuz"):
        with NamedTemporaryFile() as kernel:
            kernel.write(lzma.LZMADecompressor().decompress(content[content.index(_XZ) :]))
            kernel.flush()
            yield from _texts_in(Path(kernel.name), name)
    elif content.startswith(b"\x7fELF"):
        for offset, size in _READ_ONLY_DATA.findall(_output("readelf", "--section-headers", "--wide", str(path))):
            section = content[int(offset, 16) :][: int(size, 16)]
            yield from (line for text in _C_STRING.findall(section) for line in text.decode().splitlines())
    elif path.name == "errmsg.sys":  # the messages of MariaDB
        yield from (text.decode() for text in _C_STRING.findall(content))
    elif content.startswith(b"#!") or _TEXT_FILES.search(name):
        yield from (line for line in content.decode("utf-8", "replace").splitlines() if not PROSE.match(line))


def _output(*command: str) -> str:
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout
