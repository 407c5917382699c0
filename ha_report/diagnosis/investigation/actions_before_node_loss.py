"""Finds what was done on a node in the seconds before the other nodes lost it."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ha_report.diagnosis.advice import networking
from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.changes.all_changes import changes_of
from ha_report.incident.changes.model import COMMAND, PACKAGE
from ha_report.incident.event_lookups import between, events_of, quotes
from ha_report.incident.incident import Incident
from ha_report.incident.lines.system_log import lines_between, without_header
from ha_report.incident.results.finding import Aspect, Part
from ha_report.incident.time_tolerances import LINK_DETECTION_TIME, LINK_REPORTED, LONGEST_TOKEN
from ha_report.incident.wording.phrases import format_time
from ha_report.knowledge.model import CLUSTER_DAEMONS
from ha_report.translation import Phrase

_NETWORK_WORDS = lazy_compile(
    r"\b(?:eth|en[ospx]\w*|em|bond|team|br|vlan|ib)\d+\b|\b(?:iptables|nftables|firewalld?)\b"
)
_FIREWALL = lazy_compile(r"\b(?:ip6?tables|nft(?:ables)?|firewalld?|ufw|netfilter)\b")
_DISRUPTIVE_PROGRAM = lazy_compile(
    r"ip|if(?:down|up|config)|nmcli|netplan|networkctl|ethtool|ip6?tables\S*|nft|firewall-cmd|ufw|tc|modprobe|rmmod|sysctl"
    r"|systemctl|service|p?kill(?:all)?|dpkg|apt(?:-get)?|dnf|yum|rpm|zypper|ansible\S*|puppet|salt\S*|\S+\.(?:sh|py)"
)


class Suspect(NamedTuple):
    """A command or package change that is suspected only because of its timing."""

    clause: Phrase  # the end of a title
    parts: tuple[Part, ...]
    steps: tuple[str, ...]
    is_firewall: bool


def links_down_us(incident: Incident, time_us: int) -> int:
    """Return when the links went down, given when the cluster reported the loss after its token and consensus timeouts."""
    events = between(events_of(incident, "link-lost"), time_us - LONGEST_TOKEN, time_us)
    last_us = events[-1].time_us or 0 if events else time_us
    return next((event.time_us or 0 for event in between(events, last_us - LINK_REPORTED, last_us)), time_us)


def suspect_of_loss(incident: Incident, nodes: Iterable[str], time_us: int) -> Suspect | None:
    """Return the last package change or disruptive command on one of the nodes, shortly before the links went down."""
    down_us, names = links_down_us(incident, time_us), set(nodes)
    recent = (
        change
        for change in reversed(changes_of(incident))
        if down_us - LINK_DETECTION_TIME <= change.time_us <= down_us
    )
    node_changes = (change for change in recent if change.node in names and change.kind in (COMMAND, PACKAGE))
    change = next(
        (change for change in node_changes if change.kind == PACKAGE or _DISRUPTIVE_PROGRAM.fullmatch(change.subject)),
        None,
    )
    if change is None:
        return None
    sentence = Phrase(
        "{change} {when}", change=change.sentence, when=Phrase("at {time}", time=format_time(change.time_us))
    )
    parts = [Part(Aspect.CHANGED, Phrase("{change}.", change=sentence), quotes(incident, change.sources))]
    for _, line in lines_between(incident, change.node, change.time_us, down_us):
        fields = incident.fields_of(line.text)
        if (
            fields.program not in (*CLUSTER_DAEMONS, "sudo")
            and _NETWORK_WORDS.search(fields.message)
            and len(parts) == 1
        ):
            parts.append(
                Part(
                    Aspect.CAUSE, Phrase("After that change the log says: {line}.", line=without_header(line)), (line,)
                )
            )
    is_firewall = _FIREWALL.search(change.command or change.subject) is not None
    steps = tuple(_steps_to_check_change(change.node, is_firewall=is_firewall))
    return Suspect(Phrase("; just before, {change}", change=change.sentence), tuple(parts), steps, is_firewall)


def _steps_to_check_change(node: str | None, *, is_firewall: bool) -> Iterator[str]:
    if is_firewall:
        yield Phrase(
            "The firewall on {node} must let corosync through (by default UDP 5404 to 5412), also with the rules that"
            " it loads at boot. List its rules:",
            node=node,
        )
        yield from (networking.NFTABLES_RULES.on(node), networking.IPTABLES_RULES.on(node))
    else:
        yield Phrase(
            "Check what that change does to {node} and its network. Before the next such change, stop the cluster there.",
            node=node,
        )
