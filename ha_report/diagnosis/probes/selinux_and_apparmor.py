"""What SELinux or AppArmor denied while a service reported that it lacks a permission.

Sources: security/selinux/avc.c, security/lsm_audit.c and security/apparmor/audit.c of Linux; apparmor.d(5);
restorecon(8), semanage-port(8), audit2why(1); the ports and booleans of Fedora's selinux-policy.
"""

import posixpath
import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.node_paths import is_below, path_ancestors
from ha_report.cluster.service_names import matches_program_name
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import system, units
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.logs.lines.named_things import Error, Message
from ha_report.results.step import Step

_DENIED = lazy_compile(r'avc: +denied +\{ (?P<access>[^}]{1,200}) \}(?!.*permissive=1)|apparmor="DENIED"')
_FIELD = lazy_compile(r'\b(\w+)=(?:"([^"]*)"|(\S+))')
_HEX = lazy_compile(r"(?:[0-9A-F]{2}){2,}")  # how the kernel writes a name with a blank
_PORT_TYPES = {
    "httpd_t": "http_port_t",
    "haproxy_t": "http_port_t",
    "postgresql_t": "postgresql_port_t",
    "mysqld_t": "mysqld_port_t",
    "named_t": "dns_port_t",
    "redis_t": "redis_port_t",
    "squid_t": "squid_port_t",
}
_CONNECT_BOOLEANS = {"httpd_t": "httpd_can_network_connect", "haproxy_t": "haproxy_connect_any"}
_GENERIC_PORT_TYPES = ("unreserved_port_t", "reserved_port_t", "hi_reserved_port_t", "ephemeral_port_t", "port_t")
_RULE_LETTERS = str.maketrans({"c": "w", "d": "w", "a": "w", "x": "ix"})


class DeniedAccess(NamedTuple):
    """A kernel audit record of a denied access."""

    fields: Mapping[str, str]
    access: str | None  # SELinux's permissions; None for AppArmor
    source: Source

    @property
    def port(self) -> str | None:
        """The port that the process tried to bind or connect to."""
        return self.fields.get("src") or self.fields.get("dest")

    def type_of(self, context: str) -> str:
        """Return the type in "scontext" or "tcontext"."""
        return (self.fields.get(context, "").split(":")[2:] or ["?"])[0]


def denial_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the denials at that time that concern an object in a message, or else one of the service's programs."""
    trouble = inquiry.trouble
    messages = [message for message in inquiry.messages if Error.DENIED in message.errors]
    for line in inquiry.evidence.lines_near(_DENIED, inquiry.node):
        denial = _parse_denial(line.text, Source(line.file, line.line))
        target = next(filter(None, (_denied_target(denial, message) for message in messages)), None)
        is_service_process = matches_program_name(denial.fields.get("comm", "").lower(), trouble.speakers)
        names_no_path = not any(message.paths for message in messages)
        if target or (is_service_process and names_no_path):
            if denial.access is None:
                fault = _apparmor_fault(inquiry, denial, target)
            else:
                fault = _selinux_fault(inquiry, denial, target)
            check = (
                Step.run(
                    Phrase("No new denials should be listed on {nodes}:", nodes=inquiry.node), system.DENIED_ACCESS
                ),
            )
            yield fault._replace(confidence=CERTAIN if target else LIKELY, verify=inquiry.on_node(*check))


def _parse_denial(text: str, source: Source) -> DeniedAccess:
    fields = {name: quoted or _hex_decoded(name, bare) for name, quoted, bare in _FIELD.findall(text)}
    match = _DENIED.search(text)
    return DeniedAccess(fields, match["access"] if match else None, source)


def _hex_decoded(name: str, value: str) -> str:
    is_hex = name in ("name", "path", "comm") and _HEX.fullmatch(value)
    return bytes.fromhex(value).decode(errors="replace") if is_hex else value


def _denied_target(denial: DeniedAccess, message: Message) -> str | None:
    """Return the denied port or path component that a message names. SELinux often logs only the base name."""
    if denial.port:
        return denial.port if denial.port in map(str, message.ports) else None
    name = denial.fields.get("path") or denial.fields.get("name")
    if not name:
        return None
    for path in message.paths:
        if name and name.startswith("/") and name != "/" and (is_below(path, name) or posixpath.dirname(name) == path):
            return name.rstrip("/")
        if part := next((part for part in reversed(path_ancestors(path)) if posixpath.basename(part) == name), None):
            return part
    return None


def _apparmor_fault(inquiry: Inquiry, denial: DeniedAccess, target: str | None) -> Fault:
    fields = denial.fields
    profile, name = fields.get("profile", "?"), fields.get("name")
    if "capname" in fields:
        target, rule = f"CAP_{fields['capname'].upper()}", f"capability {fields['capname']},"
    elif "family" in fields:
        target, rule = f"{fields['family']} sockets", f"network {fields['family']} {fields.get('sock_type', '')},"
    else:
        letters = "".join(dict.fromkeys(fields.get("denied_mask", "r"))).translate(_RULE_LETTERS)
        quoted = f'"{name}"' if name and " " in name else name
        target, rule = target or name or fields.get("operation", "?"), f"{quoted} {''.join(dict.fromkeys(letters))},"
    words = {"profile": profile, "thing": target, "node": inquiry.node, "rule": rule}
    title = Phrase("AppArmor denies it access to {thing}", **words)
    fact = Phrase("On {node}, the profile {profile} does not allow this, whatever the owner and mode.", **words)
    file = f"/etc/apparmor.d/{profile[1:].partition('//')[0].replace('/', '.')}" if profile.startswith("/") else None
    fix = (
        Step.by_hand(
            Phrase(
                'If the service should have this access, add "{rule}" to its profile on {node}. To find the file:',
                **words,
            ),
            units.PROFILE_FILE.fill(profile=profile.partition("//")[0]),
        ),
        Step.run(Phrase("Load the profile {profile} again on {node}:", **words), units.RELOAD_PROFILE.fill(file=file)),
    )
    return Fault(CERTAIN, target, title, (inquiry.fact(fact, denial.source),), inquiry.on_node(*fix), kind="denied")


def _selinux_fault(inquiry: Inquiry, denial: DeniedAccess, target: str | None) -> Fault:
    domain, label, port = denial.type_of("scontext"), denial.type_of("tcontext"), denial.port
    target = (
        port or target or denial.fields.get("path") or denial.fields.get("name") or denial.fields.get("tclass", "?")
    )
    words = {"domain": domain, "label": label, "thing": target, "node": inquiry.node, "access": denial.access}
    title = Phrase("it cannot use port {thing} because SELinux denies that", **words)
    if not port:
        title = Phrase("it cannot use {thing} because SELinux denies that", **words)
    fact = Phrase("On {node}, the policy does not allow {domain} this access ({access}) to the type {label}.", **words)
    fix = (
        *_selinux_repair_steps(denial, target, inquiry.node),
        Step.search(
            Phrase("This names the boolean that allows the access, if there is one:"),
            units.WHY_DENIED.fill(program=denial.fields.get("comm")),
        ),
    )
    return Fault(CERTAIN, target, title, (inquiry.fact(fact, denial.source),), inquiry.on_node(*fix), kind="denied")


def _selinux_repair_steps(denial: DeniedAccess, target: str, node: str) -> Iterator[Step]:
    """Yield the step that labels the port or the path, or sets the boolean."""
    domain, label = denial.type_of("scontext"), denial.type_of("tcontext")
    if "src" in denial.fields and domain in _PORT_TYPES:
        action = "-a" if label in _GENERIC_PORT_TYPES else "-m"
        protocol = re.sub("_.*", "", denial.fields.get("tclass", "tcp"))
        yield Step.run(
            Phrase(
                "Label port {port} for the service on {node}, and on each other node that can run it:",
                port=target,
                node=node,
            ),
            units.LABEL_PORT.fill(action=action, type=_PORT_TYPES[domain], protocol=protocol, port=target),
        )
    elif "dest" in denial.fields and domain in _CONNECT_BOOLEANS:
        yield Step.run(
            Phrase(
                "Allow the service to open connections on {node}, and on each other node that can run it:", node=node
            ),
            units.SET_BOOLEAN.fill(name=_CONNECT_BOOLEANS[domain]),
        )
    elif target.startswith("/"):
        yield Step.run(
            Phrase(
                "Restore the labels of {path} on {node}, while its file system is mounted there. Outside the service's usual"
                " directories, first assign it the type of those with semanage fcontext:",
                path=target,
                node=node,
            ),
            units.RESTORE_LABELS.fill(path=target),
        )
