"""Sorts causes into the few kinds that a reader who is no engineer can tell apart."""

from typing import NamedTuple

from ha_report.common.translation import Phrase


class KindOfCause(NamedTuple):
    """An area in which a cause lies."""

    id_parts: str  # whole words of the ids of its symptoms and rules
    subject: Phrase  # completes "a problem with"
    safeguard: Phrase


CLUSTER_SETTINGS = KindOfCause(
    "parameter parameters unset cloned not-promotable clone-attribute definition-invalid monitor-level meta-parameter"
    " bad-address bad-netmask",
    Phrase("the cluster's settings"),
    Phrase("Have changes to the cluster's configuration reviewed, and check them against each node first"),
)
# The first that fits counts.
KINDS = (
    CLUSTER_SETTINGS,
    KindOfCause(
        "ipaddr2 ipaddr address route iface ethmonitor network interface mtu multicast loopback",
        Phrase("the network or its settings"),
        Phrase(
            "Check that the cluster's settings fit the network of every node, and again after each change to either"
        ),
    ),
    KindOfCause(
        "filesystem lvm lvmlockd iscsi raid zfs crypt disk gfs2 read-error",
        Phrase("the storage or its settings"),
        Phrase("Monitor the storage from every node, and raise an alert when a node cannot use it"),
    ),
    KindOfCause(
        "replication replica replicas timeline wal drbd out-of-sync standby-ahead",
        Phrase("the copying of data between the nodes"),
        Phrase("Monitor the replication, and raise an alert when a replica falls behind or is cut off"),
    ),
    KindOfCause(
        "pacemaker corosync heartbeat cman dlm booth qdevice qnetd remote score-not-set",
        Phrase("the cluster software or its set-up"),
        Phrase("Test a failover after every update of the cluster software, and after each change to its set-up"),
    ),
    KindOfCause(
        "config-error syntax-error unknown-option setting-missing setting-unknown setting-value configuration"
        " environment-file access-file standby-settings provider-option",
        Phrase("the service's configuration"),
        Phrase("Test the service's configuration after every change or release, before it is restarted"),
    ),
)
# Everyday troubles, whose own words need no translation.
PLAIN_ID_PARTS = (
    "no-space disk-full area-full no-memory read-only no-program no-config no-file no-log no-library no-account"
    " permission not-writable port-taken port-in-use duplicate-address certificate certificate-expired key-mismatch"
    " login login-rejected status-refused name-not-resolved connection-refused damaged killed job-failed service-down"
    " waits-for-replicas removed-outside lock-wait no-directory no-folder not-installed module-not-loaded"
)
# Rules whose conclusions are technical, and of no single kind.
TECHNICAL_RULES = ("cluster-network-setup", "network-link-lost", "node-rebooted", "operation-waits", "status-disagrees")
STOPPED_SERVICE_RULE = "service-died"
UNANSWERED_COMMANDS_RULE = "daemon-unanswering"


def is_plain(name: str) -> bool:
    """Say whether the symptom or rule with this id is an everyday trouble."""
    return _has_part(name, PLAIN_ID_PARTS)


def kind_of(name: str) -> KindOfCause | None:
    """Return the kind of the symptom or rule with this id."""
    if name in TECHNICAL_RULES:
        return None
    return next((kind for kind in KINDS if _has_part(name, kind.id_parts)), None)


def _has_part(name: str, parts: str) -> bool:
    return any(f"-{part}-" in f"-{name}-" for part in parts.split())
