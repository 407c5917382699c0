"""Builds the postmortem as plain data: the account, without commands, for readers who do not run the cluster."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.changes.model import TICKET
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.nodes.fence_devices import fence_devices
from ha_report.content.postmortem import impact
from ha_report.content.postmortem.blocks import bullets, paragraph
from ha_report.content.postmortem.cause import as_sentence, cause_blocks, has_cause
from ha_report.content.postmortem.internal_details import without_user_names
from ha_report.content.postmortem.prevention import prevention_statements
from ha_report.content.postmortem.scope import PostmortemScope, scope_of
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.effects import OUTAGES
from ha_report.facts.model import FactKind
from ha_report.history.last_state import is_down_now
from ha_report.incidents.account.commands import constraint_of
from ha_report.incidents.account.model import LinkRole, main_links
from ha_report.incidents.all_incidents import incidents_of
from ha_report.times import TimeWord
from ha_report.translation import Phrase
from ha_report.wording.phrases import listed
from ha_report.wording.statements import (
    Statement,
    statement_of,
)
from ha_report.wording.times import time_formatter
from reports.content.report_data import Postmortem, PostmortemBlock, Report
from reports.incident_list.account_rows import MAX_LINKS, account_row
from reports.incident_list.entry_texts import phase_texts

UNKNOWN_IMPACT = Phrase("The records do not show whether users were affected.")
UNKNOWN_REPAIR = Phrase("As far as the records show, the cause has yet to be corrected.")
_FENCING_DEFINITION = Phrase("To fence a server is to force it off, so that another can safely take over.")
_BANS_BY_FAILURE = ("failures", "hard error", "fatal error")  # values of `how`: no rule made these
_OBSTACLE_SUMMARIES = {
    FactKind.FENCING_FAILED: Phrase("a failure to force a server off (fencing)"),
    FactKind.NO_QUORUM: Phrase("the lack of a majority of the servers (quorum)"),
    FactKind.MAINTENANCE: Phrase("maintenance mode, in which the cluster neither checks nor restarts services"),
    FactKind.BANNED: Phrase("a rule that banned the service from a server"),
    FactKind.STANDBY: Phrase("a server being in standby"),
    FactKind.FAILED: Phrase("a further failure"),
}
_GLOSSARY = {
    FactKind.FENCED: _FENCING_DEFINITION,
    FactKind.FENCING_FAILED: _FENCING_DEFINITION,
    FactKind.FENCING_REQUESTED: _FENCING_DEFINITION,
    FactKind.NO_QUORUM: Phrase("Quorum is the majority that servers need in order to run services."),
    FactKind.PROMOTED: Phrase("The promoted copy of a service is its primary."),
}


def postmortem_of(data: ClusterData, report: Report) -> Postmortem:
    """Return the postmortem of the incident that the headline of the report is about."""
    scope = scope_of(data, report)
    if report.headline.severity != "error" and not (report.state.has_trouble or report.headline.finding):
        title, sections = _title(scope, None), _quiet_sections(scope)
    else:
        title, sections = _title(scope, scope.onset_us), _incident_sections(scope)
    nonempty = ((heading, without_user_names(data, blocks)) for heading, blocks in sections.items() if blocks)
    return Postmortem(title, tuple(nonempty))


def _quiet_sections(scope: PostmortemScope) -> dict[str, tuple[PostmortemBlock, ...]]:
    return {
        Phrase("Summary"): paragraph([as_sentence(scope.report.headline.sentence), *_as_of_sentence(scope)]),
        Phrase("Planned work"): bullets(impact.planned_interruptions(scope)),
    }


def _incident_sections(scope: PostmortemScope) -> dict[str, tuple[PostmortemBlock, ...]]:
    return {
        Phrase("Summary"): (*paragraph(_summary_sentences(scope)), *paragraph(_as_of_sentence(scope))),
        Phrase("Impact"): (
            *bullets(_impact_sentences(scope)),
            *paragraph([*impact.range_explanation(scope), *impact.isolation_caveat(scope)]),
        ),
        Phrase("Timeline"): tuple(_timeline_blocks(scope)),
        Phrase("Cause"): tuple(cause_blocks(scope)),
        Phrase("Recovery"): paragraph(_recovery_statements(scope)),
        Phrase("What remains"): bullets(_remaining_problems(scope)),
        Phrase("To prevent a repeat"): bullets(prevention_statements(scope)),
    }


def _title(scope: PostmortemScope, onset_us: int | None) -> str:
    name = scope.report.cluster.name
    title = Phrase("Incident report for the cluster {name}", name=name) if name else Phrase("Incident report")
    if onset_us:
        return Phrase("{title}, {time}", title=title, time=TimeWord(onset_us, dated=True))
    return title


def _summary_sentences(scope: PostmortemScope) -> Iterator[str | Statement]:
    """Yield what went wrong first, how long service was interrupted, and whether it is over."""
    state = scope.report.state
    yield scope.account.fault.link.statement if scope.incident else as_sentence(scope.report.headline.sentence)
    if interruption := impact.interruption_statement(scope):
        yield interruption
    elif state.outages and not (scope.incident and scope.incident.end_us):
        yield Phrase("The incident is not known to be over.")
    obstacle, outcome = _main_obstacle(scope), _outcome_statement(scope)
    if outcome and not (obstacle and scope.course.obstacles):
        yield outcome
    if obstacle:
        yield obstacle
    running = impact.running_services(scope)
    is_impaired = state.outages or state.hidden or state.disabled or state.flapping or state.degraded
    if running and state.has_status and not (is_impaired or state.resources_unknown):
        yield statement_of(Phrase("All services are now reported as running"), running)
        for link in scope.account.links:
            if link.kind is FactKind.ABSENT and link.holds and link.node and link.time.time_us is None:
                yield link.statement._replace(text=Phrase("{node} is still out of the cluster", node=link.node))


def _main_obstacle(scope: PostmortemScope) -> Statement | None:
    """Return what held the recovery up most: a state of the whole cluster, else a setting, else a further failure."""
    links = [link for link in scope.account.links if link.role is LinkRole.OBSTACLE]
    for kind, text in _OBSTACLE_SUMMARIES.items():
        for link in links:
            fact = fact_with_id(scope.data, link.statement.facts[0])
            is_manual_ban = constraint_of(scope.data, fact).startswith("cli-ban-")
            if (FactKind.BANNED if is_manual_ban else link.kind) is kind and fact.how not in _BANS_BY_FAILURE:
                if link.holds and scope.incident and any(outage.end is None for outage in scope.incident.outages):
                    return link.statement._replace(text=Phrase("The recovery is held up by {obstacle}", obstacle=text))
                return link.statement._replace(text=Phrase("The recovery was held up by {obstacle}", obstacle=text))
    return None


def _outcome_statement(scope: PostmortemScope) -> Statement | None:
    """Say whether the cluster restored the service by itself; nothing if somebody may have helped."""
    main = scope.incident.main_outage if scope.incident else None
    if main is None or main.end is None or main.end.latest_us is None or not scope.course.phases:
        return None
    if scope.account.was_stranded:
        return statement_of(Phrase("For a time, no server was allowed to take over"), main.facts)
    was_held_up = any(link.kind in (FactKind.FENCING_FAILED, FactKind.MAINTENANCE) for link in scope.account.links)
    if was_held_up or scope.course.obstacles or not scope.course.is_unaided:
        return None
    return statement_of(Phrase("The cluster brought it up automatically"), main.facts)


def _as_of_sentence(scope: PostmortemScope) -> Iterator[str]:
    if end_us := scope.report.state.time_us:
        words = {"time": TimeWord(end_us, dated=True), "zone": scope.report.zone.tzname(None)}
        yield Phrase("This report describes the state at {time}. All times are in {zone}.", **words)
    if scope.incident and (count := len(incidents_of(scope.data))) > 1:
        numbers = {"number": str(scope.incident.number), "all": f"{count:,}"}
        yield Phrase("The records show {all} incidents; only number {number} is described here.", **numbers)


def _impact_sentences(scope: PostmortemScope) -> Sequence[str | Statement]:
    if statements := list(impact.impact_statements(scope)):
        return statements
    if impact.is_uninterrupted(scope):
        return [statement_of(Phrase("No service was interrupted"), impact.running_services(scope))]
    return [UNKNOWN_IMPACT]


def _timeline_blocks(scope: PostmortemScope) -> Iterator[PostmortemBlock]:
    """Yield the table of the links that have a time, and what its terms mean."""
    links = [link for link in scope.account.links if link.time.time_us and link.kind]
    if not links:
        return
    clock, shown = time_formatter(scope.data), main_links(links, MAX_LINKS)
    rows = ((time, role, as_sentence(text)) for time, role, text in (account_row(link, clock) for link in shown))
    head = Phrase("Time"), Phrase("Stage"), Phrase("Event")
    yield PostmortemBlock("table", (head, *rows), ((), *(link.statement.facts for link in shown)))
    facts = [fact_with_id(scope.data, fact_id) for link in shown for fact_id in link.statement.facts]
    notes = [_GLOSSARY[fact.kind] for fact in facts if fact.kind in _GLOSSARY]
    if any(fact.how == TICKET for fact in facts):
        notes.append(Phrase("A ticket is the permission for one site to run a service."))
    if len(shown) < len(links):
        notes.insert(0, Phrase("These are the main {count} of {all} events.", count=len(shown), all=f"{len(links):,}"))
    yield from paragraph(notes)


def _recovery_statements(scope: PostmortemScope) -> Iterator[Statement]:
    """Yield what took the time, who won a fence race, and whether the replicas could take over."""
    course, main = scope.course, scope.incident.main_outage if scope.incident else None
    if main and main.end and (phases := phase_texts(course)):
        text = Phrase(
            "The outage of {service} breaks down into {phases}", service=course.service, phases=listed(phases)
        )
        if sum(outage.service == main.service for outage in impact.outages(scope)) > 1:
            text = Phrase(
                "The longest interruption of {service} breaks down into {phases}",
                service=course.service,
                phases=listed(phases),
            )
        yield statement_of(text, main.facts)
    elif main and main.end is None and course.obstacles and not _is_barred_from_acting(scope):
        yield statement_of(
            Phrase("The cluster found no server to take over {service}", service=main.service), main.facts
        )
    failed_fencings = {link.statement.facts for link in scope.account.links if link.kind is FactKind.FENCING_FAILED}
    yield from (delay for delay in course.delays if delay.facts not in failed_fencings)
    yield from (*course.race, *course.replication)


def _is_barred_from_acting(scope: PostmortemScope) -> bool:
    """Say whether the cluster may not touch the service, however many servers could run it."""
    return any(link.holds and link.kind in (FactKind.HELD, FactKind.MAINTENANCE) for link in scope.account.links)


def _remaining_problems(scope: PostmortemScope) -> Iterator[str | Statement]:
    """Yield what is still wrong when the files end.  The Impact has the outages, and the Cause what a finding says."""
    links = scope.account.links
    lasting = [link for link in links if link.holds and link.time.time_us is None and link.role is not LinkRole.FAULT]
    yield from (link.statement for link in lasting if link.kind not in (None, *OUTAGES))
    yield from _lost_redundancy(scope)
    yield from _broken_fence_devices(scope)
    is_unresolved = any(link.kind in (FactKind.BANNED, *OUTAGES) for link in lasting) or scope.report.state.flapping
    if is_unresolved and has_cause(scope.finding) and scope.account.is_uncorrected:
        yield UNKNOWN_REPAIR


def _lost_redundancy(scope: PostmortemScope) -> Iterator[Statement]:
    """Yield the services of the incident that run, but with fewer copies than they should."""
    if scope.incident is None:
        return
    for clone in scope.report.state.degraded:
        members = primitives_in(scope.data, clone.name)
        if facts := [fact for fact in scope.incident.facts if fact.resource in members]:
            yield statement_of(Phrase("{service} runs on fewer servers than it should", service=clone.name), facts[-1:])


def _broken_fence_devices(scope: PostmortemScope) -> Iterator[Statement]:
    troubles = scope.incident.troubles if scope.incident else ()
    for name, failure in {fact.resource: fact for fact in troubles if fact.resource}.items():
        if name in fence_devices(scope.data) and is_down_now(scope.data, name):
            text = Phrase("The fence device {device} is out of order, so the next fencing may fail", device=name)
            yield statement_of(text, [failure])
