"""Finds the machines that a cluster uses besides its members: remote and guest nodes, a quorum server, and booth's peers."""

import re
from collections.abc import Iterator, Sequence

from collectors.node.ssh import NODE_NAME

_ATTRIBUTE = r'\s([\w-]+)="([^"]*)"'


def remote_nodes(cib: str) -> dict[str, str]:
    """Return the address of each remote and guest node by its name, whether it is online or not.

    The containers of bundles are left out: they have no sshd, and their hosts keep their logs.
    """
    addresses = {}
    for primitive, values in _primitives(cib):
        if (primitive.get("provider"), primitive.get("type")) == ("pacemaker", "remote") and "id" in primitive:
            addresses[primitive["id"]] = values.get("server") or primitive["id"]
        elif guest := values.get("remote-node"):
            addresses[guest] = values.get("remote-addr") or guest
    return addresses


def _primitives(cib: str) -> Iterator[tuple[dict[str, str], dict[str, str]]]:
    """Yield the XML attributes of each primitive, and its parameters and meta-attributes."""
    for text in re.split(r"<primitive\b", cib)[1:]:
        tag, _, rest = text.partition(">")
        body = "" if tag.endswith("/") else rest.partition("</primitive>")[0]
        pairs = (dict(re.findall(_ATTRIBUTE, pair)) for pair in re.findall(r"<nvpair\b[^<>]*", body))
        yield dict(re.findall(_ATTRIBUTE, tag)), {pair.get("name", ""): pair.get("value", "") for pair in pairs}


def hints(nodes: Sequence[str], corosync_conf: str, booth_conf: str, cib: str) -> Iterator[str]:
    """Yield hints on collecting from quorum and booth hosts, which are skipped by default as other teams may run them."""
    voters = {"the quorum device's server": _hosts("host", corosync_conf)}
    sites = _hosts("site", booth_conf)
    if "<rsc_ticket" in cib:  # otherwise the file is a package's sample
        voters["booth's arbitrator"] = _hosts("arbitrator", booth_conf)
        for site in (site for site in sites if f'value="{site}"' not in cib):
            yield f"To collect the booth site {site} as well, run collect with --from-node {site}"
    for role, hosts in voters.items():
        if others := [host for host in hosts if host not in nodes]:
            yield f'To add {role}, run collect with -n "{" ".join([*nodes, *others])}"'


def _hosts(key: str, configuration: str) -> list[str]:
    values = re.findall(rf'^[ \t]*{key}[ \t]*[:=][ \t]*"?([^\s"#]+)', configuration, re.MULTILINE)
    return [host for host in dict.fromkeys(values) if NODE_NAME.fullmatch(host)]
