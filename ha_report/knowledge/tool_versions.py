"""From which version on the cluster's tools accept each form of a command that we print or run.

Old tools reject some newer forms, and ignore others with exit status 0.  Vendors may backport a form.

Sources: the release tags of Pacemaker, crmsh, pcs and resource-agents; trials with Pacemaker 1.0.12 and 1.1.23, and with
pcs 0.9.169 and 0.10.8.
"""

from enum import Enum, unique
from typing import NamedTuple

Release = tuple[int, ...]


class Since(NamedTuple):
    """The first release that accepts a form."""

    form: str
    # For a form of another package, the Pacemaker that systems have with it; None: only that package's version tells.
    pacemaker: Release | None
    package: str | None = None
    release: Release = ()  # of `package`
    backport: Release = ()  # the first release with it in an older series of Pacemaker


@unique
class Form(Enum):
    """A form of a command that some supported version lacks."""

    STATUS_WITH_ATTRIBUTES = Since("crm_mon -A", (1, 1, 2), backport=(1, 0, 11))
    SIMULATE = Since("crm_simulate, in place of ptest", (1, 1))

    FORCE_CHECK = Since("crm_resource --force-check", (1, 1, 8))
    BAN = Since("crm_resource --ban --clear", (1, 1, 10))
    RESTART = Since("crm_resource --restart", (1, 1, 13))
    VALIDATE = Since("crm_resource --validate", (1, 1, 17))
    CLEANUP_WITHOUT_RESOURCE = Since("a clean-up that names no resource", (1, 1, 14))
    CLEANUP_OF_WHOLE_GROUP = Since("a clean-up of a member that covers its group", (1, 1, 14))
    REFRESH = Since("a refresh that probes a resource again, as a clean-up did before", (1, 1, 18))
    CLEANUP_OF_FAILED_ONLY = Since("a clean-up of the cluster that leaves healthy resources alone", (2,))

    NODE_ATTRIBUTE_WITHOUT_TYPE = Since("a node's attribute without --type nodes", (1, 1, 12))
    ATTRIBUTE_OF_OTHER_NODE = Since("attrd_updater --node", (1, 1, 13))
    PROMOTABLE_CLONE = Since("a promotable clone, in place of a master/slave resource", (2,))
    PROMOTED_ROLE = Since("the role Promoted", (2, 1))

    CONFIRM_OFF = Since("stonith_admin --confirm", (1, 1, 3))
    STONITH_ADMIN = Since("stonith_admin --history --list-installed --list-registered --reboot", (1, 1, 6))
    HISTORY_OF_ALL_NODES = Since("'*' for all nodes in the history of fencing", (1, 1, 15))
    DEVICES_WHILE_FENCING_IS_OFF = Since("a list of new fence devices while fencing is off", (2, 1, 5))
    DEVICE_TIMEOUTS = Since("pcmk_reboot_timeout and pcmk_off_timeout", (1, 1, 8))
    RANDOM_DELAY = Since("pcmk_delay_max", (1, 1, 13))
    PRIORITY_DELAY = Since("priority-fencing-delay", (2, 0, 4))
    FENCING_ENABLED = Since("fencing-enabled; all versions accept stonith-enabled", (3, 0, 2))

    CRM_MANDATORY_ORDER = Since("crm configure order ID Mandatory:", (1, 1, 9), "crmsh", (1, 2, 5))
    CRM_MODGROUP = Since("crm configure modgroup", (1, 1, 9), "crmsh", (1, 2, 5))
    CRM_TRACE = Since("crm resource trace", (1, 1, 10), "crmsh", (1, 2, 6))
    CRM_ONE_STANDBY = Since("crm node standby and online, which end the other lifetime", (2, 1), "crmsh", (4, 4))
    CRM_SET_OPERATION = Since("crm configure set, for an operation", None, "crmsh", (4, 2, 1))

    PCS_NODE_MAINTENANCE = Since("pcs node maintenance", (1, 1, 14), "pcs", (0, 9, 148))
    PCS_UTILIZATION = Since("pcs node utilization", (1, 1, 14), "pcs", (0, 9, 148))
    PCS_NODE_STANDBY = Since("pcs node standby, in place of pcs cluster standby", (1, 1, 15), "pcs", (0, 9, 152))
    PCS_DEFAULTS_UPDATE = Since("pcs resource defaults update", (2, 0, 5), "pcs", (0, 10, 7))
    # RHEL 8 has pcs 0.10 with Pacemaker 2.1.  pcs 0.11 still accepts the old names of roles, and 0.12 does not.
    PCS_PROMOTED_ROLE = Since("the role Promoted in pcs", (3,), "pcs", (0, 11))
    # From 0.12 on, "pcs resource" refuses fence devices.
    PCS_STONITH_META = Since("pcs stonith meta, and pcs stonith op", (3,), "pcs", (0, 11, 3))
    PCS_CLONE_META = Since("pcs resource promotable ID meta", (2,), "pcs", (0, 11, 6))

    AGENT_TRACE = Since("the parameter trace_ra", (1, 1, 9), "resource-agents", (3, 9, 5))
    LVM_DEVICES_FILE = Since("lvmdevices", (2, 1), "lvm2", (2, 3, 12))
