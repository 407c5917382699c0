"""Finds the name of an organisation in its domain: acme in db.acme.co.uk."""

from collectors.redaction.common_words import SYSTEM_USERS, is_common
from collectors.redaction.public_suffixes import public_suffix
from collectors.redaction.settings.keywords import is_in_vocabulary
from ha_report.common.safe_regex import lazy_compile

_SECOND_LEVELS = frozenset(b"ac ad co com edu go gov gv ne net or org".split())  # also in private domains: acme.ad.lan
_LABEL = lazy_compile(rb"(?!domain\d+\Z)[a-z][a-z0-9-]{3,62}")  # shorter ones are abbreviations of too many things
_MIN_WORD_LENGTH = 4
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
    return public_suffix(domain) == domain


def organisation_of(domain: bytes, *, is_of_node: bool) -> bytes | None:
    """Return the label of a lower-case domain that names its owner; None if it is a word of other texts too.

    Most domains in .org and .io are those of software, so they count only if a node is in them.
    """
    name = domain.strip(b".")
    suffix_labels = public_suffix(name).count(b".") + 1
    labels = name.split(b".")[:-suffix_labels]
    if labels and labels[-1] in _SECOND_LEVELS:
        labels.pop()
    if not labels or (domain.endswith(_PROJECT_ENDINGS) and not is_of_node):
        return None
    label = labels[-1]
    return label if _LABEL.fullmatch(label) and is_distinctive(label) else None


def is_distinctive(name: bytes) -> bool:
    """Return whether the lower-case name of an organisation begins with a word that other texts do not have."""
    word = name.partition(b" ")[0]
    if len(word) < _MIN_WORD_LENGTH or word in _GENERIC or word in _VENDORS or word in SYSTEM_USERS:
        return False
    return not is_common(word) and not is_in_vocabulary(word.decode("latin-1"))
