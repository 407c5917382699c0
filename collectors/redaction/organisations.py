"""Finds the name of an organisation in its domain: acme in db.acme.co.uk."""

from collectors.redaction.common_words import SYSTEM_USERS, is_common
from collectors.redaction.settings.keywords import is_in_vocabulary
from ha_report.common.safe_regex import lazy_compile

_REGISTRIES = frozenset(b"ac ad co com edu go gov gv ne net or org".split())  # below a country's domain
_LABEL = lazy_compile(rb"(?!domain\d+\Z)[a-z][a-z0-9-]{3,62}")  # shorter ones are abbreviations of too many things
_PROJECT_ENDINGS = (b".org", b".io")
# Words of domains that name no particular site.
_GENERIC = frozenset(
    b"cloud company compute corp demo example free intern intra intranet live localdomain localnet mail mgmt office"
    b" online priv prod production shop site stage staging store"
    b" ctlplane internalapi storagemgmt tenant".split()  # the networks of OpenStack
)
_VENDORS = frozenset(
    b"akamai alibaba aliyun almalinux alteeve amazon amazonaws ansible azure broadcom canonical ceph chrony cisco citrix"
    b" cloudapp cloudflare datadoghq dell digicert dovecot eaton elastic emulex enterprisedb fedoraproject fujitsu"
    b" galeracluster gitlab github gluster gmail google googleapis grafana hana hetzner hitachi hotmail huawei intel"
    b" iscsi keepalived kronosnet kubernetes kubevirt launchpad lenovo letsencrypt linbit lustre marvell mellanox"
    b" microsoft mongodb mssql multipath netapp novell nutanix nvidia openldap openssh openssl openstack opensuse"
    b" openvpn outlook ovirt percona proxmox puppet qemu qlogic rabbitmq rockylinux rsyslog selinux slack sourceforge"
    b" splunk supermicro sybase veeam veritas windows wireguard yahoo"
    b" asterisk exportfs ganesha kafka podman vagrant".split()
)


def is_registry(domain: bytes) -> bool:
    """Return whether a domain is one such as co.uk, below which organisations register theirs."""
    label, _, country = domain.partition(b".")
    return label in _REGISTRIES and len(country) == len(b"uk")


def organisation_of(domain: bytes, *, is_of_node: bool) -> bytes | None:
    """Return the label of a lower-case domain that names its owner; None if it is a word of other texts too.

    Most domains in .org and .io are those of software, so they count only if a node is in them.
    """
    labels = domain.strip(b".").split(b".")[:-1]
    if labels and labels[-1] in _REGISTRIES:
        labels.pop()
    if not labels or (domain.endswith(_PROJECT_ENDINGS) and not is_of_node):
        return None
    label = labels[-1]
    is_well_known = label in _GENERIC or label in _VENDORS or label in SYSTEM_USERS
    if is_well_known or is_common(label) or not _LABEL.fullmatch(label) or is_in_vocabulary(label.decode()):
        return None
    return label
