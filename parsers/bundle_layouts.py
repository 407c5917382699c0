"""Classifies the paths in the bundles of known collectors.

sos and supportconfig collect thousands of files, of which a few dozen concern the cluster.  A path that matches no row
was not written by the collector, and is recognised by its content.

Sources: sos/report/plugins/ (pacemaker, corosync, logs, networking, process and others; `_mangle_command` and
`_collect_tailed_files` in __init__.py) and sos/collector/__init__.py of sos; bin/supportconfig and bin/supportconfig.rc of
supportutils; tools/crm_report.in and tools/report.collector.in of Pacemaker; crmsh/report/ of crmsh; hb_report of
cluster-glue.
"""

import re
from collections.abc import Collection
from dataclasses import dataclass
from functools import cached_property

from ha_report.common.safe_regex import meets, requirement_of
from ha_report.files.vendor_traces import place_of

# The kind of a path or section: one of these constants, or the name of a document format.
BY_CONTENT = "by content"  # a status, a configuration or several things, whose format depends on the version
LOG = "log"  # nothing but lines of logs
# A command output or a copied file, whose format is detected from its content.  It is not a log: "Unit booth.service
# could not be found" answers the collector's query, and is not an event of the incident.
OUTPUT = "output"
SECTIONS = "sections"  # outputs of commands below headings, without a log
HOST = "hostname"
UNAME, UTC_DATE = "uname", "date-utc"  # their times say nothing of the node's zone
UNRELATED = "unrelated"  # not about the cluster, and not opened
UNITS = "system-units"  # a link among these files is an alias or a mask, and is not followed
NON_FORMAT_KINDS = (BY_CONTENT, LOG, OUTPUT, HOST, UNAME, UTC_DATE, UNRELATED)

Rows = tuple[tuple[str, str], ...]  # pairs of a full-path regex and a kind; the first match wins


@dataclass(eq=False)
class Layout:
    """The layout of a collector's bundles."""

    name: str
    marker: str  # regex for a file name, in the bundle's or a node's directory, that is unique to this collector
    example: str  # a path with such a name
    paths: Rows = ()
    # For single-node collectors: regexes for the file with the host name, and for the name in that file.
    node: tuple[str, str] | None = None
    folder: str | None = None  # regex for the name of the bundle's directory
    early_folders: tuple[str, ...] = ()  # top-level directories that may precede the marker in an archive

    def imitates(self, other: Layout) -> bool:
        """Return whether its nodes' directories can have the markers of `other`, such as crm.conf or ha-log.txt."""
        return self.paths is _HA_REPORT_PATHS and other.paths is _CRM_REPORT_PATHS

    def kind_of(self, path: str) -> str:
        """Return the kind of a path relative to the bundle's directory."""
        if place_of(path):
            return "system-vendor-traces"
        return _first_matching_kind(self._regex, self.paths, path)

    @cached_property
    def _regex(self) -> re.Pattern[str]:
        return _combined_regex(self.paths)


_SERVICE_LOG_FOLDERS = r"postgresql|pgsql|mysql|mariadb|redis|tomcat[^/]*|haproxy|named|rabbitmq|libvirt/qemu|ctdb"
_SERVICE_CONFIG_NAMES = (
    r"apache2|bind|haproxy|httpd|my|my\.cnf\.d|mysql|named|nginx|postfix|postgresql|redis|samba|squid"
)
# Outputs that consist of messages, often without a time: of the kernel, of daemons, and of the scheduler on the CIB.
_MESSAGE_OUTPUTS = r"[^/]*(?:dmesg|blackbox|crm_verify|dlm_[a-z_]*dump|(?:log|debug|messages|extract)\.txt)[^/]*"
_ROTATION_SUFFIX = r"(?:[-.]\d[^/]*)?"
_BOOT_UNITS = (
    r"systemd-|dbus|dracut-|initrd-|plymouth|sssd|[^/]*getty"  # most of a machine's units; no cluster runs them
)
_SAP_SETTINGS = (
    r"etc/services|(?:usr/sap|sapmnt|hana/shared)/\w{3}/(?:SYS/)?"
    r"(?:profile/(?:DEFAULT\.PFL|\w{3}_[A-Z]+\d\d_[A-Za-z0-9-]+)|global/hdb/custom/config/global\.ini)"
)
_SOS_PATHS: Rows = (
    (r"(?:proc/drbd|sos_commands/drbd/drbd(?:setup|adm)_status.*)", "drbd"),
    (r"proc/net/bonding/[^/]+", "system-bonds"),
    (r"var/crash/[^/]+/(?:vmcore-dmesg\.txt|dmesg\.\d+)|(?:sys/fs|var/lib/systemd)/pstore/(?:.*/)?(?:dmesg|console)(?:-[^/.]+|\.txt)", "system-crash"),
    (r"(?:proc|sys)/.*", UNRELATED),
    (r"hostname|etc/hostname|sos_commands/(?:host|general)/hostname", HOST),
    (r"uname|sos_commands/kernel/uname_-a", UNAME),
    (r"sos_commands/date/date_--utc", UTC_DATE),
    (r"date|sos_commands/(?:date|general)/(?:date|hwclock.*)|sos_commands/systemd/timedatectl", BY_CONTENT),
    (rf"sos_commands/(?:pacemaker|corosync|cluster|cman|dlm|saphana)/(?:[^/]+/.*|{_MESSAGE_OUTPUTS})", BY_CONTENT),
    (r"sos_commands/(?:pacemaker|corosync|cluster|cman|dlm|saphana)/.*", OUTPUT),
    (r"etc/corosync/corosync\.conf|etc/(?:cluster/)?cluster\.conf|etc/ha\.d/ha\.cf|var/lib/pacemaker/(?:cib/cib\.xml|pengine/.*)", BY_CONTENT),
    (r"etc/drbd\.(?:conf|d/[^/]+\.(?:conf|res))", BY_CONTENT),
    (r"etc/(?:sysconfig|default)/sbd", "sbd-settings"),
    (r"sos_commands/systemd/systemctl_status_--all", "units"),
    (r"sos_commands/networking/ip_(?:-[od]_addr(?:ess)?|address|-s_-d_link|link)", "ip-addr"),
    (r"sos_commands/networking/ip_(?:-6_)?route_show_table_all", "ip-route"),
    (r"sos_commands/networking/ip_(?:-s_-s_)?neigh_show", "ip-neigh"),
    (r"sos_commands/networking/ifconfig_-a", "ifconfig"),
    (r"netstat|sos_commands/networking/(?:netstat_.*-neopa|ss_-peaonmi)", "sockets"),
    (r"sos_commands/(?:firewall_tables|firewalld|networking)/(?:nft_(?:-a_)?list_ruleset|iptables-save|iptables_-vnxL)", "firewall"),
    (r"sos_commands/firewalld/firewall-cmd_--list-all-zones", "firewalld-zones"),
    (r"df|sos_commands/filesys/df_-al.*", "disks"),
    (r"lsof|sos_commands/(?:filesys|process)/lsof_.*(?:-P|-c)", "open-files"),
    (r"ps|pstree|sos_commands/process/(?:ps_auxwwwm?|pstree.*)", "processes"),
    (r"installed-(?:debs|rpms)|sos_commands/(?:dpkg/dpkg_-l|rpm/sh_-c_rpm_.*-qa_.*)", "versions"),
    (r"etc/hosts", "hosts"),
    (_SAP_SETTINGS, "system-copied-sap-settings"),
    (r"etc/fstab", "system-fstab"),
    (r"sos_commands/filesys/mount_-l", "system-mounts"),
    (r"sos_commands/kernel/sysctl_-a", "system-sysctl"),
    (r"etc/lvm/lvm(?:local)?\.conf", "system-lvm"),
    (r"sos_commands/systemd/systemctl_list-unit-files", "system-unit-files"),
    (r"sos_commands/(?:logs|postgresql|libvirt)/ls_-\w*R\w*_.*", "system-listing"),
    (rf"var/log/(?:dpkg\.log|apt/history\.log|dnf\.rpm\.log|yum\.log|zypp/history){_ROTATION_SUFFIX}", "system-package-log"),
    (rf"var/log/(?:auth\.log|secure){_ROTATION_SUFFIX}", "system-sudo-log"),
    (r"sos_commands/systemd/systemctl_show_service_--all", UNITS),
    (rf"(?:etc|run|(?:usr/)?lib)/systemd/system/(?!{_BOOT_UNITS})(?:[^/]+\.service|[^/]*service\.d/[^/]+\.conf)", UNITS),
    (r"sos_commands/systemd/journalctl_--list-boots", "system-boots"),
    (r"sos_commands/(?:selinux/sestatus|apparmor/apparmor_status)", "system-security"),
    (r"var/log/audit/audit\.log(?:\.1)?|sos_commands/(?:auditd|selinux)/ausearch_.*", "system-denials"),
    (r"(?:sos_commands/sar|var/log/(?:sa|sysstat))/sar\d+(?:\.(?:gz|bz2|xz|zst))?", "system-sar"),
    (rf"sos_commands/systemd/systemctl_list-timers_--all|var/log/cron(?:\.log)?{_ROTATION_SUFFIX}", "system-jobs"),
    (rf"(?!.*-available/)(?:etc/(?:{_SERVICE_CONFIG_NAMES})|var/lib/pgsql)(?:/.*)?\.(?:conf|cfg|cnf|cf)", "system-copied-config"),
    (r"sos_commands/(?:logs/journalctl_--no-pager.*|kernel/dmesg)", LOG),
    (r"(?:var|run)/log/journal/[^/]+/system[^/]*", LOG),
    # sos stores the tail of an oversized file or output here, and links to it.
    (r"sos_strings/(?:logs|pacemaker|corosync|cluster|cman)/.*", LOG),
    # Any other file there may be a cluster log: sos collects the logs configured for rsyslog, corosync and Pacemaker.
    (r"var/log/(?:alternatives|apport|auth|boot|btmp|cloud-init|cron|dnf|dpkg|hawkey|lastlog|mail|rpmpkgs|secure|ubuntu-|wtmp|Xorg|yum)[^/]*", UNRELATED),
    (r"var/log/(?:[^/]+|(?:pacemaker|corosync|cluster|pcsd)/.*)", BY_CONTENT),
    (rf"var/log/(?:(?:{_SERVICE_LOG_FOLDERS})/.*|(?:nginx|apache2|httpd[^/]*)/[^/]*error[^/]*|squid/cache[^/]*)|var/lib/pgsql/.*/(?:pg_)?log/.*", LOG),
    (r"(?!etc/|usr/|sos_).*/(?:(?:pacemaker|corosync|cluster)\.log|ha-log|ha-debug|messages|syslog)(?:[-.]\d[^/]*)?", LOG),
    (r"(?:boot|dev|etc|home|lib|lib64|opt|proc|root|run|snap|srv|sys|usr|var|sos_[a-z]+)(?:/.*|\.tgz|\.tar[^/]*)?", UNRELATED),
    # The version of sos, and links to outputs in sos_commands.
    (r"version\.txt|environment|chkconfig|dmidecode|free|installed-snaps|ip_addr|ip_route|java|last|lsb-release|lsmod|lspci|mount|root-symlinks|route|rpm-Va|uptime|vgdisplay", UNRELATED),
)  # fmt: skip

_OTHER_TOPICS = (
    "bpf|cimom|cron|dbus|dhcp|docker|fs-[a-z0-9-]+|hardware|ib|ldap|livepatch|memory|messages_config"
    "|messages_localwarn|modules|mpio|network-.+|nfs|ntp|nvme|ocfs2|plymouth|print|proc|rpm-verify|sar|security-[a-z]+"
    "|shell_history|slert|slp|smt|ssh|sssd|supportconfig|sysconfig|sysfs|transactional-update|tuned|udev|x|y2log"
)
_SUPPORTCONFIG_PATHS: Rows = (
    (
        r"(?:basic-environment|basic-health-check|env|fs-diskio|lvm|network|open-files|rpm|systemd|updates)\.txt",
        SECTIONS,
    ),
    (r"(?:crash|dns|email|samba|security-(?:apparmor|audit|selinux))\.txt", SECTIONS),
    (r"etc\.txt", UNITS),  # contains the units' drop-ins
    (r"pam\.txt", "system-passwd"),
    (r"sar/sar\d+(?:\.(?:gz|bz2|xz|zst))?", "system-sar"),
    (r"(?:messages(?:-\d+)?|boot)\.txt", LOG),
    (r"(?:ha|drbd|haproxy|web|plugin-.*(?:ha|sap|pacemaker).*)\.txt", BY_CONTENT),
    (rf"(?:{_OTHER_TOPICS}|plugin-.*)\.txt|summary\.xml|(?:docker|podman|sar)/.*", UNRELATED),
)
_OUTPUT_PATHS: Rows = (
    (rf"(?:[^/]+/)?(?:{_MESSAGE_OUTPUTS})", BY_CONTENT),
    (r"(?:[^/]+/)?[^/]+\.(?:txt|conf|cf|env|dump|out)", OUTPUT),
)
_HA_REPORT_PATHS: Rows = (
    (r"[^/]+/hosts", "hosts"),
    (r"[^/]+/permissions\.txt", "system-listing"),
    *_OUTPUT_PATHS,
)
# Skip the images of transition graphs, the scheduler's sequence numbers, and the collector script.
_CRM_REPORT_PATHS: Rows = ((r"(?:.*/)?pengine/[^/]*\.(?:dot|png|last)|collector|\.env", UNRELATED), *_OUTPUT_PATHS)

# Tried in order, the most specific first.
LAYOUTS = (
    Layout("ha-report", r"manifest\.json", "manifest.json", _HA_REPORT_PATHS),
    Layout(name="sos report", marker="sos_commands", example="sos_commands/pacemaker/crm_mon_-1", paths=_SOS_PATHS, node=(r"(?:.*/)?hostname", r"^(\S+)$"), folder="sosreport-.*", early_folders=("sos_logs", "proc", "sys")),
    Layout("sos collect", "sos_logs", "sos_logs/ui.log", ((r"(?:sos_logs|sos_reports|checksums)/.*", UNRELATED),), folder="sos-collector-.*"),
    Layout(name="supportconfig", marker=r"basic-environment\.txt", example="basic-environment.txt", paths=_SUPPORTCONFIG_PATHS, node=(r"(?:.*/)?basic-environment\.txt", r"^Linux (\S+) \d"), folder="(?:scc|nts)_.*"),
    Layout("crm_report", r"cluster-log\.txt|.+\.extract\.txt|report\.(?:summary|out)", "node01/pacemaker.log.extract.txt", _CRM_REPORT_PATHS),
    Layout("crm report", r"crm\.conf|crmsh\.log|journal_pacemaker\.log|configure_show\.txt", "node01/journal_pacemaker.log", _CRM_REPORT_PATHS),
    Layout("hb_report", r"ha-log\.txt|analysis\.txt|hb_uuid\.txt", "node01/ha-log.txt", _CRM_REPORT_PATHS),
)  # fmt: skip

# The sections of supportconfig's files, by the line below the heading: a command without its directory, or the path of
# a file.
_SECTIONS: Rows = (
    (r".* - File not found", UNRELATED),
    (
        r"(?:crm_mon|crm|cibadmin|corosync-(?:cfg|quorum)tool|cl_status|SAPHanaSR-showAttr|drbdadm status)\b.*",
        BY_CONTENT,
    ),
    (r"/etc/corosync/corosync\.conf|/etc/ha\.d/ha\.cf|/var/lib/(?:pacemaker/cib|heartbeat/crm)/cib\.xml", BY_CONTENT),
    (r"/etc/sysconfig/sbd", "sbd-settings"),
    (r"sbd -d \S+ (?:list|dump)", "sbd-slots"),
    (r"(?:cat )?/proc/drbd", "drbd"),
    (r"drbdadm dump|/etc/drbd\.(?:conf|d/[^/]+\.(?:conf|res))", "drbd.conf"),
    (r"systemctl (?:show|cat) '[^']+\.service'.*", UNITS),
    (r"sestatus|aa-status", "system-security"),
    (r"/var/log/audit/audit\.log(?: - Last \d+ Lines)?|ausearch .*", "system-denials"),
    (r"systemctl status (?:pacemaker|corosync|sbd)\b.*", "units"),
    (r"rpm -q(?:a|a --last|a \| e?grep .*| \w.*)", "versions"),
    (r"ip (?:addr|-stats link)", "ip-addr"),
    (r"ip (?:-6 )?route", "ip-route"),
    (r"ip -stats neighbor", "ip-neigh"),
    (r"ifconfig(?: -a)?", "ifconfig"),
    (r"ping .*", "ping"),
    (r"ss -nap|netstat -nlp", "sockets"),
    (r"iptables-save -t filter|nft list table .*", "firewall"),
    (r"firewall-cmd --list-all-zones", "firewalld-zones"),
    (r"df -(?:hT?|i)", "disks"),
    (r"lsof .*", "open-files"),
    (r"ps axwwo .*", "processes"),
    (r"/etc/hosts", "hosts"),
    (rf"/(?:{_SAP_SETTINGS})", "system-copied-sap-settings"),
    (r"/etc/fstab", "system-fstab"),
    (r"/proc/mounts", "system-mounts"),
    (r"sysctl -a", "system-sysctl"),
    (r"/etc/lvm/lvm\.conf", "system-lvm"),
    (r"systemctl --no-pager list-unit-files", "system-unit-files"),
    (r"/var/crash/[^/]+/vmcore-dmesg\.txt", "system-crash"),
    (r"/proc/net/bonding/[^/]+", "system-bonds"),
    (r"systemctl --no-pager list-timers --all", "system-jobs"),
    (r"journalctl --no-pager --list-boot|last -wxF .*", "system-boots"),
    (rf"/etc/(?:{_SERVICE_CONFIG_NAMES})(?:/.*)?\.(?:conf|cfg|cnf|cf)", "system-copied-config"),
    (r"/var/log/zypp/history(?: - Last \d+ Lines)?", "system-package-log"),
    # This includes logs, which are read separately, and outdated configurations (cib-7.raw).
    (r".*", UNRELATED),
)


def layout_of(names: Collection[str]) -> Layout | None:
    """Return the layout of a directory with these entries; None if no known collector wrote it."""
    text = "\n".join(names)
    possible = (row for row in LAYOUTS if meets(text, requirement_of(row.marker)))  # cheaper than compiling each marker
    return next((row for row in possible if re.search(f"^(?:{row.marker})$", text, re.MULTILINE)), None)


def kind_of_section(title: str) -> str:
    """Return the kind of a supportconfig section; `title` is its first line, such as "# /usr/sbin/crm_mon -r -1"."""
    if not title.startswith("# "):
        return BY_CONTENT
    return _first_matching_kind(
        _combined_regex(_SECTIONS), _SECTIONS, re.sub(r"^(?:/usr)?/s?bin/", "", title[2:].strip())
    )


def _combined_regex(rows: Rows) -> re.Pattern[str]:
    return re.compile("|".join(f"({regex})" for regex, _ in rows) or "(?!)", re.DOTALL)


def _first_matching_kind(regex: re.Pattern[str], rows: Rows, path: str) -> str:
    match = regex.fullmatch(path)
    return rows[match.lastindex - 1][1] if match and match.lastindex else BY_CONTENT
