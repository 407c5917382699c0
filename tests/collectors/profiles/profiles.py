"""How the nodes of other vendors differ from Debian's; docs/reference/bundle.md says which differences are real."""

from dataclasses import replace
from typing import NamedTuple

from tests.collectors.profiles.contents import TRADITIONAL, Layout
from tests.support.paths import OLD_BASH


class Profile(NamedTuple):
    changes: str = ""  # shell commands for the node, with the functions of boot.sh
    layout: Layout = Layout()
    environment: str = ""  # of the login
    verdict: str = "same"  # or "named", if the node lacks what a part of the collection needs


RED_HAT = Layout(
    time_format=TRADITIONAL,
    syslog="/var/log/messages",
    sudo_log="/var/log/secure",
    rotations=("-20260302", "-20260301"),
    pgdata="/var/lib/pgsql/data",
    postgresql_log="/var/lib/pgsql/data/log/postgresql-Mon.log",
)
SUSE = replace(
    RED_HAT, time_format=Layout.time_format, sudo_log="/var/log/messages", rotations=("-20260302.xz", "-20260301.xz")
)
PGDG = Layout(pgdata="/var/lib/pgsql/16/data", postgresql_log="/var/lib/pgsql/16/data/log/postgresql-Mon.log")
BASH_4_4 = f"use {OLD_BASH} sh"
PAX_TAR = """wrap tar 'export TAR_OPTIONS="--format=posix ${TAR_OPTIONS-}"'"""
CONFINED_IP = "wrap ip '[ -p /proc/self/fd/1 ] || exec >/dev/null'"
NO_SWITCHING = """remove setpriv; wrap chroot '[ "$1" != --skip-chdir ] || exit 125'"""
OLD_SELINUX = "mv /sys/fs/selinux /selinux"
NO_COMM = "mount --bind /dev/null /proc/$daemon/comm"
HARDENED = """for folder in /tmp /var/tmp /dev/shm /var/log; do mount -o remount,noexec,nosuid $folder; done
mount -o remount,hidepid=2 /proc; chmod -R g-w,o= /var/log/*"""
OWN_DEFAULTS = (
    "TAR_OPTIONS=--exclude=*.xml GZIP=-V XZ_OPT=--list QUOTING_STYLE=c BLOCK_SIZE=1M POSIXLY_CORRECT=1 CDPATH=/usr"
)

PROFILES = {
    "debian": Profile(),
    "rhel-8": Profile(f"{BASH_4_4}; {CONFINED_IP}; remove zstd", RED_HAT),
    "sles-15": Profile(f"{BASH_4_4}; {PAX_TAR}", SUSE),
    "rhel-5": Profile(
        f"use bash sh; {NO_SWITCHING}; {OLD_SELINUX}; {NO_COMM}; remove timeout zstd xz", RED_HAT, verdict="named"
    ),
    "rhel-6": Profile(f"use bash sh; {NO_SWITCHING}; {OLD_SELINUX}; remove zstd", RED_HAT, verdict="named"),
    "rhel-9": Profile("use bash sh", replace(RED_HAT, rule='local5.* action(type="omfile" file="/var/log/ha-events")')),
    "sles-11": Profile("use bash sh; remove zstd", replace(SUSE, rotations=("-20260302.bz2", "-20260301.bz2"))),
    "ubuntu": Profile("chgrp backup /var/log; chmod 775 /var/log; chown backup /var/log/syslog*; chmod 640 /var/log/syslog*"),
    "busybox": Profile("use busybox $(busybox --list)", verdict="named"),
    "bsdtar": Profile("use bsdtar tar"),
    "mawk": Profile("use mawk awk"),
    "original-awk": Profile("use original-awk awk"),
    "no-compressor": Profile("remove zstd xz gzip", Layout(rotations=(".1", ".2"))),
    "no-timeout": Profile("remove timeout"),
    "no-comm": Profile(NO_COMM),
    "old-selinux": Profile(OLD_SELINUX),
    "pgdg": Profile(layout=PGDG),
    "rule-with-template": Profile(layout=Layout(rule="local5.info /var/log/ha-events;RSYSLOG_FileFormat")),
    "rule-on-three-lines": Profile(layout=Layout(rule='local5.* action(\n  type="omfile"\n  File="/var/log/ha-events")')),
    "rule-by-program": Profile(layout=Layout(rule=':programname, startswith, "pacemaker" /var/log/ha-events')),
    "olddir": Profile("mkdir /var/log/old; mv /var/log/syslog.* /var/log/old; echo olddir old >/etc/logrotate.conf"),
    "zone-of-login": Profile(layout=RED_HAT, environment="TZ=Asia/Tokyo"),
    "moved-detail-log": Profile(
        "mv /var/log/pacemaker/pacemaker.log /srv; echo export PCMK_logfile=/srv/pacemaker.log >/etc/default/pacemaker"
    ),
    "japanese": Profile(
        "use bash sh; localedef -i ja_JP -f EUC-JP ja_JP.eucJP", Layout("Asia/Tokyo", TRADITIONAL), "LANG=ja_JP.eucJP"
    ),
    "german": Profile(
        "use bash sh; localedef -i de_DE -f ISO-8859-1 de_DE", Layout("Europe/Berlin", TRADITIONAL), "LC_ALL=de_DE LANGUAGE=de"
    ),
    "hardened": Profile(f"use bash sh; {HARDENED}"),
    "own-defaults": Profile("remove zstd", environment=OWN_DEFAULTS),
}  # fmt: skip
