"""Known bugs of the cluster's versions, from `ha_report/knowledge/data/known_issues.toml`, and their signs in the logs."""

from collections.abc import Callable, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of
from ha_report.cluster.event_lookups import events_of, quotes
from ha_report.cluster.model.configuration import VersionFacts
from ha_report.cluster.model.core import Evidence, OcfRc
from ha_report.cluster.nodes.node_network import canonical_form
from ha_report.common.numerals import whole_number
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.rule_definition import rule
from ha_report.history.operations.folded_failures import failures, lines_of_agent, result_lines
from ha_report.history.operations.model import Failure
from ha_report.knowledge import base
from ha_report.knowledge.affected_versions import (
    affected_range,
    best_release,
    is_package_version,
    issues_of,
    program_of,
    remaining_issues,
)
from ha_report.knowledge.confidence import LIKELY, POSSIBLE
from ha_report.knowledge.model import KnownIssue
from ha_report.logs.lines.agent_lines import agent_message
from ha_report.results.claim import Depth, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step

BugDetector = Callable[[ClusterData], tuple[Evidence, ...]]

_WEEK_MS = 7 * 24 * 3600 * 1000
_MAX_QUOTED = 2  # lines of a kind


@rule("known-issue", topic=Topic.KNOWN_BUG, depth=Depth.ADVICE)
def known_issue(data: ClusterData) -> Iterator[Finding]:
    """Name the known bugs of the versions in the cluster, and the releases that fix them.

    A bug with its symptom in the logs has its own finding. Security flaws, and bugs that leave no trace, are listed together
    for each version.
    """
    for (program, version), source in _versions(data).items():
        undetected = []
        for issue in issues_of(program, version):
            detector = DETECTORS.get(issue.id)
            proof = detector(data) if detector else ()
            if proof:
                yield _detected_bug_finding(issue, version, (*proof, *source))
            elif issue.cve or not detector:
                undetected.append(issue)
        if undetected:
            yield _version_notice(undetected, version, source)


def issue_sentence(issue: KnownIssue, version: str) -> Phrase:
    """Return the sentence about an issue: its effect, its CVE, and the release that fixes it for this version."""
    words = {"what": Phrase(issue.what), "fixed": _fix_status(issue, version)}
    if issue.cve:
        return Phrase("{what} ({name}, {fixed}).", name=issue.cve, **words)
    return Phrase("{what} ({fixed}).", **words)


def _versions(data: ClusterData) -> dict[tuple[str, str], tuple[Evidence, ...]]:
    """Return the versions of all programs that have known issues, with the line that shows each, if there is one."""
    programs = {issue.program for issue in base.known_issues()}
    versions: dict[tuple[str, str], tuple[Evidence, ...]] = {}
    for file in data.facts:
        packages = file.facts.packages if isinstance(file.facts, VersionFacts) else {}
        for package, (version, source) in sorted(packages.items()):
            key = program_of(package), version.rpartition(":")[2]  # without Debian's epoch
            if key[0] in programs and key not in versions:
                versions[key] = quotes(data, [source])
    installed = {program for program, _ in versions}
    reported = data.cluster.versions.items()
    return versions | {(name, version): () for name, version in reported if name in programs - installed}


def _detected_bug_finding(issue: KnownIssue, version: str, proof: tuple[Evidence, ...]) -> Finding:
    bug, doubt = _title([issue], version), Phrase("Other causes can produce the same lines.")
    return Finding(
        severity="warning",
        confidence=POSSIBLE if issue.id in ISSUES_WITH_WEAK_EVIDENCE else LIKELY,
        wording=FindingWording(
            title=Phrase("{bug}: {what}", bug=bug, what=Phrase(issue.what)),
            cause=Phrase("The quoted lines match this bug."),
            parts=(
                Part(Aspect.OPEN, doubt if issue.id in ISSUES_WITH_WEAK_EVIDENCE else ""),
                Part(Aspect.OPEN, _backport_note(version)),
            ),
        ),
        evidence=tuple(dict.fromkeys(proof)),
        steps=(Step(_update_step([issue], version)),),
        references=(_reference(issue),),
    )


def _version_notice(issues: Sequence[KnownIssue], version: str, source: tuple[Evidence, ...]) -> Finding:
    unseen = Phrase("ha-report found no sign in these files that it caused a problem.")
    return Finding(
        severity="notice",
        confidence=POSSIBLE,
        wording=FindingWording(
            title=_title(issues, version),
            cause=Phrase.joined(issue_sentence(issue, version) for issue in issues),
            parts=(Part(Aspect.OPEN, Phrase.joined([unseen, _backport_note(version)])),),
        ),
        evidence=source,
        steps=(Step(_update_step(issues, version)),),
        references=tuple(map(_reference, issues)),
    )


def _title(issues: Sequence[KnownIssue], version: str) -> Phrase:
    program = issues[0].program
    if len(issues) == 1:
        fixed = _fix_status(issues[0], version)
        return Phrase("{program} {version} has a known bug, {fixed}", program=program, version=version, fixed=fixed)
    return Phrase(
        "{program} {version} has {count} known bugs, fixed in later releases",
        program=program,
        version=version,
        count=len(issues),
    )


def _fix_status(issue: KnownIssue, version: str) -> Phrase:
    affected = affected_range(issue, version)
    release = affected.fixed if affected else None
    if release is None:
        return Phrase("not fixed in any release")
    if release.startswith(">"):
        return Phrase("fixed after {release}", release=release[1:])
    return Phrase("fixed in {release}", release=release)


def _backport_note(version: str) -> Phrase:
    """Return the sentence that a distribution may have added the fix to its package."""
    if is_package_version(version):
        return Phrase(
            "{version} is a distribution package, which may already contain the fix: check its changelog.",
            version=version,
        )
    return Phrase("If it is a distribution package, it may already contain the fix.")


def _update_step(issues: Sequence[KnownIssue], version: str) -> Phrase:
    program, release = issues[0].program, best_release(issues, version)
    if release is None:
        return _no_fixed_release_step(issues, version)
    unfixed_names = ", ".join(issue.cve or issue.id for issue in remaining_issues(issues, release))
    unfixed = Phrase("Upstream has no fix for {issues} in that release.", issues=unfixed_names) if unfixed_names else ""
    return Phrase.joined([_update_to_release_step(program, release), unfixed])


def _update_to_release_step(program: str, release: str) -> Phrase:
    if release.startswith(">"):
        return Phrase(
            "Update {program} to a release after {release}, or to a distribution package that has the fix.",
            program=program,
            release=release[1:],
        )
    return Phrase(
        "Update {program} to {release} or later, or to a distribution package that has the fix.",
        program=program,
        release=release,
    )


def _no_fixed_release_step(issues: Sequence[KnownIssue], version: str) -> Phrase:
    """Return the remedy if no release of the same major version has a fix."""
    ranges = (affected_range(issue, version) for issue in issues)
    if any(affected and affected.fixed for affected in ranges):
        return Phrase(
            "Look for a distribution package that has the fix: upstream has it only in a later major version of {program}.",
            program=issues[0].program,
        )
    return Phrase("Avoid what triggers it: no release of {program} behaves differently.", program=issues[0].program)


def _reference(issue: KnownIssue) -> str:
    """Return the names of an issue and the reference to upstream's fix."""
    if issue.cve:
        return f"{issue.id} {issue.cve}: {issue.reference}"
    return f"{issue.id}: {issue.reference}"


def _event_detector(pattern: str, *kinds: str) -> BugDetector:
    """Return a detector for events of these kinds whose text matches `pattern`."""
    regex = lazy_compile(pattern)

    def search(data: ClusterData) -> tuple[Evidence, ...]:
        return quotes(data, [event for event in events_of(data, *kinds) if regex.search(event.text)][:_MAX_QUOTED])

    return search


def _crash_detector(daemon: str) -> BugDetector:
    """Return a detector for a crash of a daemon."""
    return _event_detector(daemon, "daemon-died", "segfault")


def _agent_message_detector(pattern: str, applies: Callable[[Failure], bool] = lambda _failure: True) -> BugDetector:
    """Return a detector for failed operations with an agent message that matches `pattern`."""
    regex = lazy_compile(pattern)

    def search(data: ClusterData) -> tuple[Evidence, ...]:
        for failure in filter(applies, failures(data)):
            messages = [event for event in lines_of_agent(data, failure) if regex.search(agent_message(event))]
            if messages or regex.search(failure.reason):
                return (*quotes(data, messages[:_MAX_QUOTED]), *result_lines(data, failure))
        return ()

    return search


def _detect_address_not_found(data: ClusterData) -> tuple[Evidence, ...]:
    """Return the monitor that did not find an IPv6 address which is not in its shortest form."""
    for failure in failures(data):
        monitored = failure.operation == "monitor" and failure.rc == OcfRc.NOT_RUNNING
        if monitored and failure.agent_type == "IPaddr2":
            address = (parameters_of(data, failure.resource) or {}).get("ip")
            if canonical_form(address) is not None:
                return result_lines(data, failure)[:1]
    return ()


def _detect_repeated_reason(data: ClusterData) -> tuple[Evidence, ...]:
    """Return a failure that has the exit reason of an earlier failure of another operation of its resource."""
    reasons: dict[tuple[str | None, ...], str | None] = {}
    for failure in failures(data):
        first = reasons.setdefault((failure.resource, failure.node, failure.reason), failure.operation)
        if failure.reason and first != failure.operation:
            return result_lines(data, failure)[:1]
    return ()


def _detect_impossible_token_time(data: ClusterData) -> tuple[Evidence, ...]:
    """Return warnings of a token that was late by more than a week."""
    late = events_of(data, "token-lost", "process-paused")
    delays_ms = ((event, whole_number(event.value_text.partition(".")[0])) for event in late)
    wrong = [event for event, delay_ms in delays_ms if delay_ms is not None and delay_ms > _WEEK_MS]
    return quotes(data, wrong[:_MAX_QUOTED])


DETECTORS: dict[str, BugDetector] = {
    "I-10": _agent_message_detector("More than 1 routes match"),
    "I-24": _agent_message_detector("lvs_ipv6_addrlabel|does not support lvs"),
    "I-25": _detect_address_not_found,
    "R-4": _agent_message_detector("address collision", lambda failure: failure.rc == OcfRc.NOT_CONFIGURED),
    "GLUE-1.0.9": _agent_message_detector(
        "syntax error|unexpected EOF|not found",
        lambda failure: failure.is_fence_device and failure.agent is not None and "ipmi" in failure.agent,
    ),
    "K-8": _detect_repeated_reason,
    "K-9": _event_detector("pengine", "daemon-died", "daemon-respawned"),
    "K-18": _event_detector("[Rr]emote", "fencing-scheduled"),
    "K-19": _crash_detector("controld"),
    "K-23": _crash_detector("schedulerd"),
    "K-26": _event_detector("Truncated", "output-truncated"),
    "K-29": _crash_detector("based"),
    "C-8": _detect_impossible_token_time,
}
ISSUES_WITH_WEAK_EVIDENCE = frozenset({"K-9", "K-19", "K-23", "K-29"})  # a daemon can crash for other reasons
