"""Finds the nodes and their domains in what a cluster writes: CIB, corosync.conf, ha.cf, hosts, hostcache and logs."""

import re
from collections.abc import Container, Iterable

from ha_report.common.safe_regex import lazy_compile

HOSTS = (
    rb"""uname=(?<=\buname=)["']([^"'<>\s]{1,253})["']""",
    rb"""<(?:cluster)?node\b[^<>]{0,1000}\bname=["']([^"'<>\s]{1,253})["']""",
    rb"^[ \t]*(?:name|ring\d_addr|[Ss]tatic [Hh]ostname|[Hh]ostname):[ \t]*(\S{1,253})[ \t\r]*$",
    rb"^node\s+([^#\n]{1,2000})",
    rb"^([A-Za-z][\w.-]{0,252})\t[0-9a-f]{8}-[0-9a-f]{4}-",
    rb"^Linux ([A-Za-z][\w.-]{0,252}) \d+\.\d+",
    rb"^\$ hostname\n([A-Za-z][\w.-]{0,252})$",
    rb"^(?:Online|OFFLINE|Standby|  \* (?:Online|OFFLINE)): \[ ([^\]\n]{1,2000}) \]",
)
HOSTS_ANYWHERE = (  # `re` finds a line break much faster than ^
    rb"\n[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d(?:\.\d+)? ([A-Za-z][\w.-]{0,252}) \S{1,200} {0,20}\[\d+\]",
    rb"\n\d{4}-\d\d-\d\dT[\d:.]{8,20}(?:Z|[+-][\d:]{4,5}) ([A-Za-z][\w.-]{0,252}) \S{1,200}\[\d+\]",
    # In a bundle of ha-report: the nodes of the manifest, of which some may have sent nothing, and the machine that collected.
    rb'"name": "(?:[^"@\s]{1,64}@)?([^"\s]{1,253})",\s{1,16}"state": "',
    rb"\nBy: ha-report \S+, as [^@\s]+@(\S+)$",
)
HOSTS_FILE = (rb"^[ \t]*[0-9a-fA-F.:]{3,39}[ \t]+([^#\n]{1,1000})",)
DOMAINS = (rb"^(?:search|domain)[ \t]+([^#\n]{1,400})$",)
_BUNDLES = (
    rb"""<bundle\b[^<>]{0,400}?\bid=["']([\w.-]{1,64})["']""",
    rb"ontainer(?: bundle)?(?: set)?: ([\w.-]{1,64}) \[",
    rb"Bundle: ([\w.-]{1,64})",
    rb"\nbundle ([\w.-]{1,64}) ",
)
_CONTAINER = lazy_compile(rb"-(?:docker|podman|rkt)-\d")
_BEFORE_CONTAINER = lazy_compile(rb"(?<![\w.-])[\w.-]+\Z")
_LONGEST_ID = 64
_WITH_ADDRESS = lazy_compile(rb"(?!\d+\.)[^.]+(?:\.\d{1,3}){2,4}(?:[_-][^.]*)?(?![^.])")


def host_and_domain(name: bytes) -> tuple[bytes, bytes]:
    """Split a name, in lower case.  The dots of an address in it, as in web-192.0.2.7, belong to the host."""
    name = name.lower()
    host = match[0] if (match := _WITH_ADDRESS.match(name)) else name.partition(b".")[0]
    return host, name[len(host) + 1 :]


def matched_names(patterns: Iterable[bytes], text: bytes) -> Iterable[bytes]:
    """Yield the names that the patterns find, each word by itself."""
    for pattern in patterns:
        if pattern.startswith(b"^"):  # `re` finds a line break much faster
            found = re.findall(rb"\n" + pattern[1:], b"\n" + text, re.MULTILINE)
        else:
            found = re.findall(pattern, text, re.MULTILINE)
        for names in dict.fromkeys(found):
            yield from names.split()


def bundles_in(text: bytes) -> set[bytes]:
    """Return the container bundles in lower case; a log shows them in the names of their containers."""
    contexts = {text[max(0, match.start() - _LONGEST_ID) : match.start()] for match in _CONTAINER.finditer(text)}
    logged = (name for context in contexts for name in _BEFORE_CONTAINER.findall(context))
    return {name.lower() for name in (*matched_names(_BUNDLES, text), *logged)}


def is_bundle_node(host: bytes, bundles: Container[bytes]) -> bool:
    """Return whether Pacemaker has derived a node's name from a bundle's.  With another name, it would not be the bundle's."""
    bundle, _, replica = host.rpartition(b"-")
    return replica.isdigit() and bundle in bundles
