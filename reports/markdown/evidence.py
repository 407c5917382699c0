"""The evidence in `report.md`: what a reader without the bundle needs to check the cause, or to find it."""

from collections.abc import Collection, Iterator
from itertools import groupby
from operator import itemgetter

from ha_report.cluster.model.core import Evidence, base_name
from ha_report.cluster.time_order import MaybeTimed, untimed_first
from ha_report.cluster.time_tolerances import LOG_REACHES_FAILURE
from ha_report.facts.model import FactKind
from ha_report.files.safe_regex import lazy_compile
from ha_report.results.finding import Aspect, Finding, Topic
from ha_report.times import SECOND, local, microseconds
from ha_report.translation import Phrase
from reports.content.differences_table import differences_table
from reports.content.report_data import ConfigurationRow, Report
from reports.markdown.escaping import MarkdownSection, code, code_block, escaped, shortened, table_section
from reports.markdown.finding import proof_block, prose
from reports.text.control_characters import one_line
from reports.text.formatting import clock_text, common_day, list_text
from reports.text.language import Language

MAX_PASSAGES = 3  # lines that are quoted with their neighbours
LONGEST_LINE, LONGEST_NEIGHBOUR = 1_000, 200  # characters
MAX_CHANGES = 10
MAX_AGENTS = 10
_ROUTINE_MESSAGE = lazy_compile(r"\b(?:pacemaker-(?:based|controld|attrd)|cib|crmd|attrd)\b.{0,80}\sinfo:")
_PARENT_KINDS = ("group", "clone", "master", "bundle")
_AUTOMATIC_PROPERTIES = (
    "cluster-infrastructure",
    "cluster-name",
    "dc-version",
    "last-lrm-refresh",
)  # set by the cluster


def proof_section(report: Report, say: Language) -> MarkdownSection:
    """Return the proof section; the deciding line and the quoted messages are shown with their context."""
    verdict = report.verdict
    lines = report.proof(verdict.evidence)
    parts = verdict.finding.parts if verdict.finding else ()
    quotations = [line for part in parts if part.aspect is Aspect.SAID for line in part.proof]
    cited = [line for part in parts for line in part.proof]
    with_context = list(dict.fromkeys((*lines.first[:1], *quotations)))[:MAX_PASSAGES]
    ordered = dict.fromkeys((*with_context, *lines.first, *cited, *lines.rest))
    proof_sources = {line[:2] for line in ordered}
    printed: set[tuple[str, int]] = set()
    pieces = []
    for line in ordered:
        if line[:2] not in printed:
            passage = []
            if line in with_context:
                passage = [
                    neighbour for neighbour in _line_with_neighbours(report, line) if neighbour[:2] not in printed
                ]
            printed.update(neighbour[:2] for neighbour in passage)
            block = _passage_block(line, passage, proof_sources) if passage[1:] else proof_block([line], LONGEST_LINE)
            pieces.append("\n".join(block))
    heading = say("Proof") if verdict.finding else say("Log lines about it")
    return MarkdownSection(heading, pieces, weight=4)


def agents_line(report: Report) -> str | None:
    """Return the line that names the agent of each resource or fence device that failed, that of the headline first."""
    agent_by_resource = {base_name(row.id): row.agent for row in report.resources if row.agent}
    agent_by_resource |= {row.subject: row.value for row in report.settings if row.kind == "primitive" and row.subject}
    agent_by_resource |= {
        base_name(group.first.resource): group.first.agent for group in report.failure_groups if group.first.agent
    }
    failed = [
        *(finding.resource for finding in report.findings if finding.severity == "error"),
        *(fact.detail for fact, _ in report.facts if fact.kind is FactKind.DEVICE_TRIED and fact.how == "failed"),
        *(group.first.resource for group in report.failure_groups),
    ]
    names = dict.fromkeys(base_name(name) for name in failed if name)
    unrelated = _recovered_before_headline(report)
    pairs = [
        f"{name} ({agent_by_resource[name]})" for name in names if name in agent_by_resource and name not in unrelated
    ]
    if not pairs:
        return None
    return Phrase.counted("Agent: {names}", "Agents: {names}", len(pairs), names=list_text(pairs, MAX_AGENTS))


def _recovered_before_headline(report: Report) -> set[str]:
    """Return the resources whose errors were all over before the headline's trouble began."""
    if report.verdict.finding is None or (time := report.verdict.finding.time) is None:
        return set()
    recovered: set[str] = set()
    current: set[str] = set()
    for finding in report.findings:
        if finding.resource and finding.severity == "error":
            over_us = finding.claim.over_us
            was_over = over_us is not None and over_us < microseconds(time)
            (recovered if was_over else current).add(base_name(finding.resource))
    return recovered - current


def _line_with_neighbours(report: Report, line: Evidence) -> list[Evidence]:
    """Return a line with its neighbours, trimming Pacemaker's routine messages at both ends."""
    context = report.contexts.get(line)
    lines = []
    if context:
        lines = [entry.line for entry in context.lines if entry.line.file == line.file]
    relevant = [
        index
        for index, neighbour in enumerate(lines)
        if neighbour.line == line.line or not _ROUTINE_MESSAGE.search(neighbour.text)
    ]
    return lines[relevant[0] : relevant[-1] + 1] if relevant else []


def _passage_block(line: Evidence, lines: list[Evidence], quoted: Collection[tuple[str, int]]) -> Iterator[str]:
    """Yield a code block with a line and its neighbours; lines of the proof are marked with ">"."""
    texts = []
    for neighbour in lines:
        if neighbour[:2] in quoted:
            texts.append(f"  > {shortened(neighbour.text, LONGEST_LINE)}")
        else:
            texts.append(f"    {shortened(neighbour.text, LONGEST_NEIGHBOUR)}")
    return code_block([f"{one_line(line.file)}:{line.line}", *(text[:4] + one_line(text[4:]) for text in texts)])


def differences_section(report: Report, say: Language) -> MarkdownSection:
    """Return the table of what differs between the nodes; what a finding rests on is bold."""
    nodes, entries = differences_table(report.differences)
    rows = []
    for entry in entries:
        name = prose(entry.name, say)
        if entry.is_relevant:
            name = f"**{name}**"
        values = [prose(value.text, say) if value else say("not known") for value in entry.values]
        rows.append((name, prose(entry.label, say), *values))
    title = say("What differs between the nodes ({count})", count=f"{len(rows):,}")
    return table_section(title, (say("Name"), say("Kind"), *map(escaped, nodes)), rows)


def changes_section(report: Report, say: Language) -> MarkdownSection:
    """Return the changes before the failure, then those after it, each with the latest first."""
    finding, day = report.verdict.finding, common_day(report.window)
    limit_us = microseconds(finding.time) + SECOND if finding and finding.time else None

    def is_after_failure(change: MaybeTimed) -> bool:
        return change.time_us is not None and (limit_us is None or change.time_us > limit_us)

    sorted_changes = sorted(report.changes, key=lambda change: (is_after_failure(change), -untimed_first(change)))
    lines = []
    for change in sorted_changes[:MAX_CHANGES]:
        when = say.text(clock_text(local(change.time_us, report.zone), day))
        where = "".join(f" ({code(f'{source.file}:{source.line}')})" for source in change.sources[:1])
        lines.append(f"- {when} {prose(change.sentence, say)}{where}")
    return MarkdownSection(
        say("Changes ({zone})", zone=report.zone_name), lines, omitted_count=len(sorted_changes) - len(lines)
    )


def configuration_section(report: Report, say: Language) -> MarkdownSection:
    """Return the settings of the affected resources, their parents and constraints, the cluster, and their siblings."""
    finding = report.verdict.finding
    names = {base_name(name) for name in (finding.resource, *finding.claim.resources) if name} if finding else set()
    if not finding:
        names |= {group.first.resource for group in report.failure_groups[:1]}
    if finding is None and not names:
        return MarkdownSection("", ())
    affected, siblings = set(names), set[str]()
    for _ in _PARENT_KINDS[:2]:  # a group may be in a clone
        for setting in report.settings:
            if setting.kind in _PARENT_KINDS and setting.subject and not names.isdisjoint(setting.value.split(", ")):
                names.add(setting.subject)
                siblings.update(setting.value.split(", "))

    def rank(setting: ConfigurationRow) -> int | None:
        subjects = set(setting.subject.split(", ")) if setting.subject else set()
        if not subjects:
            return None if setting.name in _AUTOMATIC_PROPERTIES else 2
        describes_sibling = subjects <= siblings and setting.kind in ("primitive", "parameter")
        if subjects <= affected:
            return 0
        if subjects & names:
            return 1
        return 3 if describes_sibling else None

    ranked = [(place, setting) for setting in report.settings if (place := rank(setting)) is not None]
    chosen = [setting for _, setting in sorted(ranked, key=itemgetter(0))]
    lines = [
        f"- {escaped(subject or say('Cluster'))}: {', '.join(code(shortened(_setting_text(setting), LONGEST_NEIGHBOUR)) for setting in run)}"
        for subject, run in groupby(chosen, lambda setting: setting.subject)
    ]
    return MarkdownSection(say("Configuration"), lines, weight=2)


def _setting_text(setting: ConfigurationRow) -> str:
    if setting.kind in ("primitive", "template", *_PARENT_KINDS):
        return f"{setting.kind} {setting.value}"
    if setting.kind == "operation":
        if setting.value:
            return f"op {setting.name}: {setting.value}"
        return f"op {setting.name}"
    is_pair = setting.kind in ("parameter", "meta", "property") or setting.kind.endswith("default")
    return f"{setting.name}={setting.value}" if is_pair else setting.value


def attachment_request(report: Report) -> str | None:
    """Return a sentence on which files would reveal the cause of an error; None if the cause is known."""
    verdict, finding = report.verdict, report.verdict.finding
    if finding is None or verdict.severity != "error":
        return None
    has_open_question = any(part.aspect is Aspect.OPEN for part in finding.parts) and verdict.confidence != "certain"
    if verdict.confidence not in (None, "possible") and not has_open_question:
        return None
    node = finding.node or Phrase("each node")
    if finding.claim.topic is Topic.LOST_NODE and finding.node:
        if _has_end_of_journal(report, finding):
            return Phrase("To determine the cause, attach the event log of the BMC or hypervisor of {node}.", node=node)
        return Phrase(
            "To determine the cause, attach the end of the journal of {node} from before the loss (`journalctl -b -1 -e`),"
            " and the event log of its BMC or hypervisor.",
            node=node,
        )
    if not _has_log(report, finding):
        return Phrase(
            "To determine the cause, attach pacemaker.log and the system log of {node} from that time."
            " `ha-report collect` gathers them.",
            node=node,
        )
    if finding.resource is None:
        return Phrase("To determine the cause, attach the journal of {node} with the kernel's messages.", node=node)
    if not report.settings:
        return Phrase("To determine the cause, attach the cluster's configuration (`cibadmin --query`).")
    return Phrase(
        "To determine the cause, attach the log and the configuration files of the program behind {resource}, from {node}.",
        resource=finding.resource,
        node=node,
    )


def _has_end_of_journal(report: Report, finding: Finding) -> bool:
    """Return whether a finding on a lost node quotes where the node's own log breaks off."""
    own_files = {entry.path for entry in report.inputs if entry.node == finding.node}
    return any(line.file in own_files for part in finding.parts if part.aspect is Aspect.OPEN for line in part.proof)


def _has_log(report: Report, finding: Finding) -> bool:
    """Return whether a log of a finding's node covers its time."""
    time_us = microseconds(finding.time) if finding.time else None
    return any(
        time_us is None or entry.first_time_us <= time_us <= entry.last_time_us + LOG_REACHES_FAILURE
        for entry in report.inputs
        if entry.first_time_us and entry.last_time_us and entry.first_time_us < entry.last_time_us
        if finding.node is None or entry.node in (finding.node, None)
    )
