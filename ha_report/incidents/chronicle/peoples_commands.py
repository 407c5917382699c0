"""Adds to a chronicle what people ran on the failing node in the minutes before the fault, whether or not we know it.

Such a row claims no cause.  The story of the full report has every command; the screen has those that may matter.
"""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.changes import Change
from ha_report.cluster.model.core import Source
from ha_report.common.phrases import abbreviated_list, format_time
from ha_report.common.time_bounds import at
from ha_report.common.translation import Phrase
from ha_report.evidence.peoples_commands import commands_before, is_site_script
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.evidence.unrelated_commands import is_unrelated_command
from ha_report.evidence.used_things import used_things
from ha_report.evidence.voice import voice_of
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.of_changes_and_jobs import change_facts
from ha_report.incidents.account.circumstances import dated
from ha_report.incidents.account.commands import is_cluster_command
from ha_report.incidents.account.model import AccountLink, LinkRole, Tie, link_of
from ha_report.incidents.cause_objects import objects_of_cause
from ha_report.incidents.chronicle.details import add_origin
from ha_report.incidents.chronicle.model import Chronicle, Rank
from ha_report.incidents.decided_troubles import trouble_of_finding
from ha_report.results.finding import Finding
from ha_report.wording.statements import Statement

MAX_COMMAND_ROWS = 4  # if there are more commands, one row counts the rest


def with_peoples_commands(data: ClusterData, chronicle: Chronicle, finding: Finding) -> Chronicle:
    """Return `chronicle` with the commands that may bear on the trouble of `finding` among the screen's events."""
    trouble = trouble_of_finding(data, finding)
    if trouble is None or not _may_follow_command(finding, trouble):
        return chronicle
    commands = _best_first(data, trouble, _commands_that_may_matter(data, finding, trouble))
    told = _lines_told_by(data, chronicle.for_screen)
    untold = [command for command in commands if told.isdisjoint(command.sources)]
    room = max(1, MAX_COMMAND_ROWS - (len(commands) - len(untold)))
    shown = untold if len(untold) <= room else untold[: room - 1]
    facts = (change_facts(data)[command] for command in shown)
    links = [link_of(LinkRole.TRIGGER, fact.begin, dated(fact).statement, [fact]) for fact in facts]
    if rest := untold[len(shown) :]:
        links.append(_counting_link(data, rest))
    events = list(chronicle.events)
    for link in links:
        add_origin(data, events, link, Rank.CONTEXT)
    return chronicle._replace(events=tuple(events))


def _may_follow_command(finding: Finding, trouble: Trouble) -> bool:
    """Say whether `finding` is on a fault that has a time or holds now.  The cluster's own settings refuse a start."""
    if trouble.kind is TroubleKind.REFUSED_START:
        return False
    is_dated_error = finding.severity == "error" and trouble.time_us is not None
    return is_dated_error or finding.claim.at_end.is_live_warning


def _commands_that_may_matter(data: ClusterData, finding: Finding, trouble: Trouble) -> list[Change]:
    """Return the commands before `trouble`, except those to the cluster, whose effects have their own events.

    If `finding` names what set it off, only that counts.  Beside a known cause, a command must touch one of its
    objects, or be a script of the site.  Otherwise, all count that are not plainly about something else.
    """
    commands = [
        each for each in commands_before(data, trouble) if not is_cluster_command(data, change_facts(data)[each])
    ]
    triggers = [part for part in finding.wording.parts if part.is_trigger]
    if triggers and finding.is_explained:
        proof = {Source(line.file, line.line) for part in triggers for line in part.proof[:1]}
        return [command for command in commands if not proof.isdisjoint(command.sources)]
    objects = objects_of_cause(data, finding) if commands and not finding.wording.open_question else None
    if objects:
        return [command for command in commands if objects.shares_change(command) or is_site_script(data, command)]
    used = used_things(data, voice_of(data, trouble))
    return [command for command in commands if not is_unrelated_command(data, command, trouble, used)]


def _best_first(data: ClusterData, trouble: Trouble, commands: Sequence[Change]) -> list[Change]:
    """Return the last run of each command: those that name something of the service, then scripts, the latest first."""
    used = used_things(data, voice_of(data, trouble))

    def worth(command: Change) -> tuple[bool, bool, int]:
        return used.is_named_in(command.command_text), is_site_script(data, command), command.time_us

    last_runs = {(command.node, command.user, command.command): command for command in commands}
    return sorted(last_runs.values(), key=worth, reverse=True)


def _counting_link(data: ClusterData, commands: Sequence[Change]) -> AccountLink:
    """Return the link that stands for several `commands`, at the time of the first."""
    first, *_, last = sorted(commands, key=lambda command: command.time_us)
    text = Phrase(
        "{users} ran {count} other commands with sudo on {nodes}, the last at {time}",
        users=abbreviated_list(sorted({str(command.user) for command in commands})),
        count=len(commands),
        nodes=abbreviated_list(sorted({str(command.node) for command in commands})),
        time=format_time(last.time_us),
    )
    link = AccountLink(LinkRole.TRIGGER, at(first.time_us), Statement(text, (), first.sources), tie=Tie.TIME)
    return link._replace(is_from_finding=True, proof=quotes(data, first.sources))


def _lines_told_by(data: ClusterData, links: Sequence[AccountLink]) -> set[Source]:
    """Return the lines behind `links`.  A fault may be dated by a command without telling it."""
    others = [link for link in links if link.role is not LinkRole.FAULT]
    facts = (fact_with_id(data, fact_id) for link in others for fact_id in link.statement.facts)
    return {*link.statement.sources for link in others} | {*fact.sources for fact in facts}
