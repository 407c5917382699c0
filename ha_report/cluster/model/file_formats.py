"""Tells logs from other input files, by the name of their format."""

_NON_LOG_FORMATS = (
    "cib",
    "crm_mon",
    "crm-configure",
    "pcs",
    "ip-",
    "ifconfig",
    "ping",
    "versions",
    "date",
    "quorum",
    "cfgtool",
    "corosync.conf",
    "drbd.conf",
    "hosts",
    "system-",
    "firewall",
    "disks",
    "manifest",
)


def is_log_format(name: str) -> bool:
    """Say whether `name` is the format of a log."""
    return not name.startswith(_NON_LOG_FORMATS)
