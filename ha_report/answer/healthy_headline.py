"""Builds the headline for a report without failures: the cluster is healthy, or the files show no failure."""

from collections import Counter
from collections.abc import Collection, Iterator, Sequence

from ha_report.answer.unread_failures import unread_failures
from ha_report.cluster.cluster_data import LIVE_CIB, ClusterData
from ha_report.cluster.config.lookups import configurations
from ha_report.cluster.model.core import EMPTY_FILE, NO_CONTENT, OUTSIDE_WINDOW, InputFile
from ha_report.cluster.model.file_formats import is_log_format
from ha_report.cluster.model.service_state import ServiceState
from ha_report.cluster.nodes.drbd_status import devices_in_sync
from ha_report.cluster.requested_window import misses_files
from ha_report.common.phrases import listed
from ha_report.common.times import local
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import LinkRole
from ha_report.incidents.account.of_transcripts import session_links
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.end_record import end_record
from ha_report.incidents.present_state import present_state
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect
from reports.findings.labelled_parts import labelled_parts
from reports.summary.answer_data import Headline
from reports.text.formatting import list_text, window_text
lazy from ha_report.answer.event_importance import event_table_of

COVERAGE_CAVEAT = Phrase("There may be failures that these files do not cover.")
SEVERITY_COUNT_TEXTS = {
    "error": ("{count} error", "{count} errors"),
    "warning": ("{count} warning", "{count} warnings"),
}
NO_FAILURE = ("No failed operation found in {count} file", "No failed operation found in {count} files")
NO_CLUSTER = ("No cluster data found in {count} file", "No cluster data found in {count} files")
_NO_MESSAGES = Phrase("The files contain no cluster messages.")


def no_failure_headline(
    data: ClusterData, findings: Sequence[Finding], all_findings: Sequence[Finding], state: ServiceState
) -> Headline:
    """Return the headline of an answer that has no incident or finding to report.

    `findings` are the part of `all_findings` that was considered for the headline. The first case that applies decides:
    1. The files miss the period, or a failed action cannot be read: a warning that says so.
    2. A status shows that all is well: the cluster is healthy.
    3. The input is a pasted session in which nothing is wrong: a notice on that session.
    4. The files were read in part or not at all: it is not known whether anything failed.
    5. The files have cluster data or a cluster's log: no failed operation was found.
    6. Otherwise: what the files show instead, such as a configuration, or that they have no cluster data.
    """
    files_read = [entry for entry in data.inputs if not entry.skipped]
    problems = signs_of_trouble(data, all_findings)
    if misses_files(data):
        sentence = Phrase("The files do not cover this period, so it is not known whether anything failed")
        return Headline(sentence, "warning", None, Phrase.joined(problems), None)
    if unread_failures(data):
        sentence = Phrase("The status has text under its failed actions that ha-report cannot read")
        return Headline(sentence, "warning", None, Phrase.joined(problems), None)
    if not problems and is_healthy(state, findings):
        return _healthy_headline(data, findings, files_read, state)
    has_cluster_data = bool(data.event_rows) or any(each.nodes or each.resources for each in data.snapshots)
    has_only_advice = all(each.severity == "notice" or each.claim.is_about_future for each in findings)
    # A pasted session in which nothing went wrong.
    is_plain_session = (
        session_links(data) and has_only_advice and not (problems or data.event_rows or state.has_trouble)
    )
    if is_plain_session:
        return Headline(_session_sentence(data), "notice", None, None, None)
    has_cluster_log = bool(data.cluster.stack) and any(entry.is_log for entry in files_read)
    if any(entry.is_partly_read for entry in data.inputs):
        sentence = Phrase("The files were read only in part, so it is not known whether anything failed")
    elif not files_read:
        sentence = Phrase("Nothing could be read, so it is not known whether anything failed")
    elif has_cluster_data or has_cluster_log:
        sentence = Phrase.counted(*NO_FAILURE, len(files_read))
    else:
        sentence = _no_cluster_sentence(data, findings, len(files_read))
    severities = _severity_counts(data)
    has_warning = any(finding.severity == "warning" for finding in findings)
    # "No failure" is no all-clear if nothing shows the cluster, or a status, a log or a rule points to some trouble.
    is_doubtful = not has_cluster_data or problems or severities["error"] or has_warning
    cause = Phrase.joined(
        [
            *problems,
            *disabled_sentences(data),
            *coverage_sentences(data, files_read),
            *log_problem_sentences(severities),
            COVERAGE_CAVEAT,
        ]
    )
    severity = "warning" if is_doubtful else "notice"
    return Headline(sentence, severity, None, cause, None)


def _no_cluster_sentence(data: ClusterData, findings: Sequence[Finding], file_count: int) -> Phrase:
    """Return the headline for files that have neither a cluster's messages nor a status."""
    if not findings:
        devices = devices_in_sync(data)
        if devices:
            return Phrase(
                "DRBD is connected and up to date ({devices}); the files do not show the state of the cluster",
                devices=list_text(devices),
            )
    if any(configuration.resources or configuration.nodes for configuration in configurations(data)):
        return Phrase("The files show the configuration, but not what runs; `ha-report audit` checks it")
    return Phrase.counted(*NO_CLUSTER, file_count)


def signs_of_trouble(data: ClusterData, findings: Sequence[Finding]) -> list[str]:
    """Return sentences on what a status shows to be wrong, omitting fail counts that `findings` explain."""
    explained = {(name, finding.node) for finding in findings for name in finding.resources or (None,)}
    return [*snapshot_problem_sentences(data), *fail_count_sentences(data, explained)]


def _severity_counts(data: ClusterData) -> Counter[str]:
    return Counter(event_table_of(data).severity)


def is_healthy(state: ServiceState, findings: Sequence[Finding]) -> bool:
    """Return whether `state` shows by a status that all is well, and `findings` hold only notices and advice."""
    shows_running_cluster = state.has_status and state.members.online > 0
    # A status can list all services as started while fencing is broken or a daemon keeps failing.  It can also leave
    # out stopped resources, or come from a node that is cut off from the others.
    has_flaw = (
        state.has_trouble or state.fence_devices_down or state.failing_daemons or state.hidden or state.is_cut_off
    )
    if has_flaw or not shows_running_cluster:
        return False
    return all(finding.severity == "notice" or finding.claim.is_about_future for finding in findings)


def _healthy_headline(
    data: ClusterData, findings: Sequence[Finding], files_read: Sequence[InputFile], state: ServiceState
) -> Headline:
    """Return the headline that nothing failed, with what an administrator has set, such as a node in standby."""
    if session_links(data) and not has_dated_messages(data):
        sentence = _session_sentence(data)
        coverage = []
    else:
        sentence = _nothing_failed_sentence(data, findings)
        coverage = list(coverage_sentences(data, files_read))
        if not has_logs(data):
            coverage = [text for text in coverage if text is not _NO_MESSAGES]
    held = []
    for finding in findings:
        if finding.claim.topic == Topic.HELD_BACK and not finding.claim.is_about_future:
            held.append(finding)
    settings = []
    if held:
        settings = [Phrase("{sentence}.", sentence=held[0].title), _short_explanation(held[0])]
    cause = Phrase.joined([*settings, *coverage])
    return Headline(sentence, "notice", None, cause, None, is_healthy=True, reminder=_reminder(data, held, state))


def _reminder(data: ClusterData, held: Sequence[Finding], state: ServiceState) -> Finding | None:
    """Return the finding in `held` on a setting that may have been forgotten, or None.

    A standby comes first, and then any setting on a resource that is not disabled.
    """
    for finding in held:
        if finding.node in state.members.standby:
            return finding
    for finding in held:
        if finding.resource and not _is_disabled(data, finding.resource):
            return finding
    return None


def _is_disabled(data: ClusterData, resource: str) -> bool:
    return any(hold.is_intended for hold in present_state(data).facts_of_resource(resource, FactKind.HELD))


def _session_sentence(data: ClusterData) -> str:
    """Return the headline of a pasted session that ends without a problem."""
    if released := end_record(data).released:
        return Phrase(
            "Nothing that the paste shows keeps {resources} stopped any longer",
            resources=listed(released, 3),
        )
    if any(link.role is LinkRole.FAULT for link in session_links(data)):
        return Phrase("The cluster reports no problem at the end of the paste")
    return Phrase("The paste shows no failure")


def has_dated_messages(data: ClusterData) -> bool:
    """Return whether the files have dated lines of a cluster's log, rather than only the output of commands."""
    return has_logs(data) and any(event.time_us for event in data.event_rows)


def _nothing_failed_sentence(data: ClusterData, findings: Sequence[Finding]) -> str:
    """Return the sentence for a healthy cluster, claiming no more about the past than the logs show."""
    was_repaired = any(finding.claim.topic == Topic.OLD_RECORD and finding.claim.over_us for finding in findings)
    had_trouble = any(incident.troubles for incident in incidents_of(data)) or facts_of(data, FactKind.FENCING_FAILED)
    if was_repaired or had_trouble:
        return Phrase("The cluster reports no problem now")
    if has_logs(data):
        return Phrase("The cluster recorded no failure in this period")
    if _is_look_without_logs(data):
        return Phrase("No failure is listed")
    if not _may_include_log(data):
        return Phrase("No failure is listed, but no cluster log was read")
    return Phrase("No failure is listed, but the files have no cluster messages from this period")


def _is_look_without_logs(data: ClusterData) -> bool:
    """Return whether `data` is what `status` has asked of a cluster, or has saved, without reading a log."""
    is_saved = any(manifest.not_examined for manifest in data.manifests.values())
    return data.sources == [LIVE_CIB] or (is_saved and not any(entry.is_log for entry in data.inputs))


def _may_include_log(data: ClusterData) -> bool:
    """Return whether any file is a log or has an unknown format.  Files that could not be read do not count."""
    harmless_skips = (None, EMPTY_FILE, NO_CONTENT, OUTSIDE_WINDOW)
    for entry in data.inputs:
        if not entry.lines and entry.skipped not in harmless_skips:
            continue
        for name in (entry.format or "").split(", "):
            is_unknown_format = not name
            if is_unknown_format or is_log_format(name):
                return True
    return False


def _short_explanation(finding: Finding) -> str:
    """Return the cause of `finding`, followed by the last sentence on the impact."""
    facts_in_title = {*finding.claim.facts[:1], *finding.claim.stated}
    causes, effects = [], []
    for group in labelled_parts(finding):
        for part in group.parts:
            repeats_title = part.facts and facts_in_title.issuperset(part.facts)
            if part.aspect is Aspect.CAUSE:
                causes.append(part.sentence)
            elif part.aspect in (Aspect.IMPACT, Aspect.MEANING) and not repeats_title:
                effects.append(part.sentence)
    return Phrase.joined([*causes, *effects[-1:]])


def has_logs(data: ClusterData) -> bool:
    """Return whether a cluster log covers any of the period; a status alone omits failures that were cleaned up."""
    return any(entry.logs(*data.window_us) for entry in data.inputs)


def coverage_sentences(data: ClusterData, files_read: Sequence[InputFile]) -> Iterator[str]:
    """Yield which nodes and times the files cover, which shows how far "no failure" can be trusted."""
    begin, end = end_record(data).covered_period or data.window_us
    names = {entry.node for entry in files_read if entry.node}
    known_nodes = names & {node.name for node in data.nodes}  # the other names may be those of archives
    nodes = sorted(known_nodes or names)
    if not data.event_rows and any(entry.is_log and entry.first_time_us for entry in files_read):
        yield Phrase("The logs contain no message that ha-report knows.")
    elif not data.event_rows:
        yield _NO_MESSAGES
    elif end is not None:
        window = window_text((local(begin, data.zone), local(end, data.zone)))
        if nodes:
            yield Phrase("The files of {nodes} cover {window}.", nodes=list_text(nodes), window=window)
        else:
            yield Phrase("The files cover {window}.", window=window)


def snapshot_problem_sentences(data: ClusterData) -> Iterator[str]:
    """Yield a sentence on the nodes that are offline and the resources that are blocked, failed or not running."""
    states = []
    for node in data.nodes:
        if node.is_offline:
            states.append(Phrase("{node} was {state}", node=node.name, state=node.state))
    for resource in data.resources:
        if resource.blocked:
            states.append(Phrase("{resource} was blocked", resource=resource.id))
        elif resource.failed:
            states.append(Phrase("{resource} was marked as failed", resource=resource.id))
    missing, _ = down_and_disabled_resources(data)
    for name in missing:
        states.append(Phrase("{resource} was not running", resource=name))
    if states:
        yield Phrase("In the snapshot, {states}.", states=list_text(states))


def fail_count_sentences(data: ClusterData, explained: Collection[tuple[str | None, str | None]]) -> Iterator[str]:
    """Yield a sentence on the fail counts, omitting the (resource, node) pairs in `explained`."""
    counts = []
    for count in data.fail_counts:
        if count.value != "0" and (count.resource, count.node) not in explained:
            counts.append(
                Phrase("{resource} {count} on {node}", resource=count.resource, count=count.value, node=count.node)
            )
    if counts:
        yield Phrase("Fail counts show failures that are not in these files: {counts}.", counts=list_text(counts))


def disabled_sentences(data: ClusterData) -> Iterator[str]:
    """Yield the resources that are stopped on purpose."""
    _, disabled = down_and_disabled_resources(data)
    if disabled:
        yield Phrase("Disabled by target-role, which is not a failure: {resources}.", resources=list_text(disabled))


def log_problem_sentences(severities: Counter[str]) -> Iterator[str]:
    """Yield the number of errors and warnings in the logs."""
    lines = []
    for severity, texts in SEVERITY_COUNT_TEXTS.items():
        if severities[severity]:
            lines.append(Phrase.counted(*texts, severities[severity]))
    if lines:
        yield Phrase("The logs contain {lines}.", lines=list_text(lines))


def down_and_disabled_resources(data: ClusterData) -> tuple[list[str], list[str]]:
    """Return two lists of stopped resources: the ones that should be running, and the disabled ones."""
    present = present_state(data)
    down, disabled = [], []
    for name in present.stopped:
        if name in present.stopped_as_configured:
            continue
        if _is_disabled(data, name):
            disabled.append(name)
        elif present.is_down(name):
            down.append(name)
    return down, disabled
