"""What SELinux or AppArmor denied while a service reported that it lacks a permission.

Sources: security/selinux/avc.c, security/lsm_audit.c and security/apparmor/audit.c of Linux; apparmor.d(5);
restorecon(8), semanage-port(8), audit2why(1); the ports and booleans of Fedora's selinux-policy.
"""

import posixpath
import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from ha_report.diagnosis.advice import system, units
from ha_report.diagnosis.investigation.faults.inquiry import Fault, Inquiry
from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.cluster_config.service_names import matches_program_name
from ha_report.incident.lines.named_things import Error, Message
from ha_report.incident.lines.system_log import system_lines
from ha_report.incident.model.core import Source
from ha_report.incident.nodes.node_paths import is_below, path_ancestors
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.translation import Phrase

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
_MAY_CONNECT = {"httpd_t": "httpd_can_network_connect", "haproxy_t": "haproxy_connect_any"}
_OF_NO_SERVICE = ("unreserved_port_t", "reserved_port_t", "hi_reserved_port_t", "ephemeral_port_t", "port_t")
_RULE_LETTERS = str.maketrans({"c": "w", "d": "w", "a": "w", "x": "ix"})


class DeniedAccess(NamedTuple):
    """A record of the kernel on an access that it denied."""

    fields: Mapping[str, str]
    access: str | None  # SELinux's permissions; None: it is of AppArmor
    source: Source

    @property
    def port(self) -> str | None:
        """The port that it was to bind or to connect to."""
        return self.fields.get("src") or self.fields.get("dest")

    def type_of(self, context: str) -> str:
        """Return the type in "scontext" or "tcontext"."""
        return (self.fields.get(context, "").split(":")[2:] or ["?"])[0]


def denial_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Yield the denials of that time that are for what a message names, or else for a program of the service."""
    trouble = inquiry.trouble
    messages = [message for message in inquiry.messages if Error.DENIED in message.errors]
    for line in system_lines(inquiry.incident, inquiry.node, trouble.time_us, _DENIED):
        refusal = _refusal(line.text, Source(line.file, line.line))
        thing = next(filter(None, (_named(refusal, message) for message in messages)), None)
        is_own = matches_program_name(refusal.fields.get("comm", "").lower(), trouble.speakers)
        is_vague = not any(message.paths for message in messages)
        if thing or (is_own and is_vague):
            fault = (_of_apparmor if refusal.access is None else _of_selinux)(inquiry, refusal, thing)
            check = Phrase("No new denials should be listed on {nodes}:", nodes=inquiry.node), system.DENIED_ACCESS
            yield fault._replace(confidence=CERTAIN if thing else LIKELY, verify=inquiry.here(*check))


def _refusal(text: str, source: Source) -> DeniedAccess:
    fields = {name: quoted or _decoded(name, bare) for name, quoted, bare in _FIELD.findall(text)}
    match = _DENIED.search(text)
    return DeniedAccess(fields, match["access"] if match else None, source)


def _decoded(name: str, value: str) -> str:
    is_hex = name in ("name", "path", "comm") and _HEX.fullmatch(value)
    return bytes.fromhex(value).decode(errors="replace") if is_hex else value


def _named(refusal: DeniedAccess, message: Message) -> str | None:
    """Return the port or the part of a path in a message that was denied; SELinux often has only its last name."""
    if refusal.port:
        return refusal.port if refusal.port in map(str, message.ports) else None
    name = refusal.fields.get("path") or refusal.fields.get("name")
    for path in message.paths if name else ():
        if name and name.startswith("/") and name != "/" and (is_below(path, name) or posixpath.dirname(name) == path):
            return name.rstrip("/")
        if part := next((part for part in reversed(path_ancestors(path)) if posixpath.basename(part) == name), None):
            return part
    return None


def _of_apparmor(inquiry: Inquiry, refusal: DeniedAccess, thing: str | None) -> Fault:
    fields = refusal.fields
    profile, name = fields.get("profile", "?"), fields.get("name")
    if "capname" in fields:
        thing, rule = f"CAP_{fields['capname'].upper()}", f"capability {fields['capname']},"
    elif "family" in fields:
        thing, rule = f"{fields['family']} sockets", f"network {fields['family']} {fields.get('sock_type', '')},"
    else:
        letters = "".join(dict.fromkeys(fields.get("denied_mask", "r"))).translate(_RULE_LETTERS)
        quoted = f'"{name}"' if name and " " in name else name
        thing, rule = thing or name or fields.get("operation", "?"), f"{quoted} {''.join(dict.fromkeys(letters))},"
    words = {"profile": profile, "thing": thing, "node": inquiry.node, "rule": rule}
    title = Phrase("AppArmor denies it access to {thing}", **words)
    fact = Phrase("On {node}, the profile {profile} does not allow this, whatever the owner and mode.", **words)
    file = f"/etc/apparmor.d/{profile[1:].partition('//')[0].replace('/', '.')}" if profile.startswith("/") else None
    fix = (
        Phrase(
            'If the service should have this access, add "{rule}" to its profile on {node}. To find the file:', **words
        ),
        units.PROFILE_FILE.given(profile=profile.partition("//")[0]),
        Phrase("Then load that file again:"),
        units.RELOAD_PROFILE.given(file=file),
    )
    return Fault(CERTAIN, thing, title, (inquiry.fact(fact, refusal.source),), inquiry.here(*fix), kind="denied")


def _of_selinux(inquiry: Inquiry, refusal: DeniedAccess, thing: str | None) -> Fault:
    domain, label, port = refusal.type_of("scontext"), refusal.type_of("tcontext"), refusal.port
    thing = (
        port or thing or refusal.fields.get("path") or refusal.fields.get("name") or refusal.fields.get("tclass", "?")
    )
    words = {"domain": domain, "label": label, "thing": thing, "node": inquiry.node, "access": refusal.access}
    title = Phrase("it cannot use port {thing} because SELinux denies that", **words)
    if not port:
        title = Phrase("it cannot use {thing} because SELinux denies that", **words)
    fact = Phrase("On {node}, the policy does not allow {domain} this access ({access}) to the type {label}.", **words)
    fix = (
        *_selinux_repair(refusal, thing, inquiry.node),
        Phrase("This names the boolean that allows the access, if there is one:"),
        units.WHY_DENIED.given(program=refusal.fields.get("comm")),
    )
    return Fault(CERTAIN, thing, title, (inquiry.fact(fact, refusal.source),), inquiry.here(*fix), kind="denied")


def _selinux_repair(refusal: DeniedAccess, thing: str, node: str) -> Iterator[str]:
    """Yield the step that labels the port or the path, or sets the boolean."""
    domain, label = refusal.type_of("scontext"), refusal.type_of("tcontext")
    if "src" in refusal.fields and domain in _PORT_TYPES:
        action, protocol = (
            "-a" if label in _OF_NO_SERVICE else "-m",
            re.sub("_.*", "", refusal.fields.get("tclass", "tcp")),
        )
        yield Phrase(
            "Label port {port} for the service on {node}, and on each other node that can run it:",
            port=thing,
            node=node,
        )
        yield units.LABEL_PORT.given(action=action, type=_PORT_TYPES[domain], protocol=protocol, port=thing)
    elif "dest" in refusal.fields and domain in _MAY_CONNECT:
        yield Phrase(
            "Allow the service to open connections on {node}, and on each other node that can run it:", node=node
        )
        yield units.SET_BOOLEAN.given(name=_MAY_CONNECT[domain])
    elif thing.startswith("/"):
        yield Phrase(
            "Restore the labels of {path} on {node}, while its file system is mounted there. Outside the service's usual"
            " directories, first assign it the type of those with semanage fcontext:",
            path=thing,
            node=node,
        )
        yield units.RESTORE_LABELS.given(path=thing)
