"""Finds the names of hosts that are no nodes: in parameters of agents, URLs, mail addresses, certificates and logs.

Sources: the parameters of resource-agents and fence-agents, RFC 3986 3.2.2, and what openssl-x509(1) prints.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from collectors.redaction.pseudonymous_addresses import IPV6
from ha_report.files.safe_regex import when_used

NAME = rb"[A-Za-z0-9][A-Za-z0-9_-]{0,62}(?:\.[A-Za-z0-9][A-Za-z0-9-]{0,62}){0,8}"
PARAMETER = (
    rb"(?:host(?:name)?s?|host_?(?:list|map)|servers?|server_?name|ip|ipaddr|addr|address|node_?list|nodename|remote-node"
    rb"|fqdn|plug|portals?|gateway|clientspec|vmname|hypervisor)"
)
HOST_PARAMETER = when_used(rb"(?i)(?:.*[_.-])?" + PARAMETER + rb"|port")  # a fence device's port is a machine
NVPAIR = when_used(rb"<nvpair\b[^<>]{0,4000}")
ATTRIBUTE = when_used(rb"""\b(name|value)=(?:"([^"]*)"|'([^']*)')""")
ASSIGNED = when_used(rb"""(?<![A-Za-z0-9])""" + PARAMETER + rb"""=(?:"([^"\n]{1,1000})"|([^\s"',;]{1,1000}))""")
IN_TEXT = tuple(
    re.compile(before + rb"(" + NAME + rb")" + behind)
    for before, behind in (
        (rb"://(?:[^\s/@]{0,200}@)?", rb"(?![\w@-])(?!:[^\s/@]{0,200}@)"),
        (rb"CN ?= ?(?:\*\.)?", rb"(?![\w-])"),
        (rb"DNS:(?:\*\.)?", rb""),
    )
)
SHARE = when_used(rb"//(" + NAME + rb")/.*|(" + NAME + rb"):/(?!/).*")  # of CIFS and NFS
LISTED = re.compile(rb"(?:\w+://)?([\w.:%@*,; \t-]+)")  # "node01:vm1;node02:vm2", "gcomm://db1,db2"
NO_WORD = re.compile(rb"[\d.-]")
HEXADECIMAL = when_used(rb"(?i)(?:0x)?[0-9a-f]{8,}|0x[0-9a-f]+|[\d.-]+[a-z]{0,3}")

# Endings that tell a host in any text, and those that files have, too: rc.local, httpd.conf.org.
SURE_ENDINGS = b"com net edu gov example internal intra intranet corp lan localdomain jp de fr uk nl ch at it es se dk fi cz ru cn kr br au ca eu be nz tw".split()
OTHER_ENDINGS = b"org local io test home cloud us in no pl".split()
ENDING = when_used(rb"\.(" + b"|".join(SURE_ENDINGS + OTHER_ENDINGS) + rb")(?![\w(-])(?!\.(?!pem|crt|key|conf|log)\w)")
NAME_BYTES = b"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-"
LONGEST = 253  # bytes of a name
# Names that tell nothing of a site: those of projects, vendors and the interfaces of clouds, and keys of corosync and Java.
PUBLIC = when_used(
    rb"(?i)(?:(?:www|bugs|bugzilla|docs|access|wiki|lists|documentation|support|help|httpd|dev)\.)?(?:(?:clusterlabs|linux-ha|w3|kernel|debian"
    rb"|gnu|gnutls|freedesktop|apache|postgresql|mariadb|nginx|haproxy|libvirt|opensuse|centos|isc|python|samba)\.org"
    rb"|(?:github|redhat|suse|ubuntu|linbit|mysql|oracle|rabbitmq|rsyslog|openssh)\.com)"
    rb"|metadata\.google\.internal|management\.azure\.com|login\.microsoftonline\.com|\w+\.googleapis\.com"
    rb"|(?:ec2|sts|route53)\.(?:[\w-]+\.)?amazonaws\.com|(?:quorum|java|javax|sun|org|com)\..*"
)


def hosts_in(text: bytes) -> Iterator[bytes]:
    """Yield the names of hosts in any text; a single word only where a parameter of a CIB calls it one."""
    for element in NVPAIR.finditer(text):
        pair = {found[1]: found[2] or found[3] or b"" for found in ATTRIBUTE.finditer(element[0])}
        yield from hosts_in_setting(pair.get(b"name", b""), pair.get(b"value", b""))
    names = [name for found in ASSIGNED.finditer(text) for name in _listed(found[1] or found[2])]
    names += [found[1] for pattern in IN_TEXT for found in pattern.finditer(text)]
    yield from (name for name in (*names, *_by_ending(text)) if NO_WORD.search(name) and _is_private(name))


def hosts_in_setting(name: bytes, value: bytes) -> Iterator[bytes]:
    """Yield the hosts that the value of a parameter or attribute names."""
    if share := SHARE.fullmatch(value):
        yield from filter(_is_private, [share[1] or share[2]])
    elif HOST_PARAMETER.fullmatch(name):
        yield from filter(_is_private, _listed(value))


def _listed(value: bytes) -> list[bytes]:
    listed = LISTED.fullmatch(value)
    without_addresses = IPV6.sub(b"", re.sub(rb"%\w+|[\w.-]{1,64}@", b"", listed[1])) if listed else b""
    return re.findall(NAME, without_addresses)


def _by_ending(text: bytes) -> Iterator[bytes]:
    for found in ENDING.finditer(text):
        before = text[max(0, found.start() - LONGEST) : found.start()]
        rest = before.rstrip(NAME_BYTES)
        name = before[len(rest) :].lstrip(b".-")
        if name and (found[1] in SURE_ENDINGS or (b"." in name and not rest.endswith(b"/")) or rest.endswith(b"@")):
            yield name + found[0]


def _is_private(name: bytes) -> bool:
    return not (PUBLIC.fullmatch(name) or HEXADECIMAL.fullmatch(name))
