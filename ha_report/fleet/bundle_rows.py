"""Turns a bundle's data and findings into rows of the index."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from ha_report import __version__
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type, known_nodes
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.core import COMPLETE, FailedOperation, base_name
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import utc
from ha_report.fleet.bundle_sources import BundleDigest
from ha_report.fleet.cause_names import fault_in_words
from ha_report.fleet.hashes import short_hash
from ha_report.fleet.index_layout import folder_name
from ha_report.fleet.tables import (
    BundleRow,
    EventCountRow,
    FailedOperationRow,
    FindingRow,
    InputRow,
    NodeLossRow,
    VersionRow,
)
from ha_report.incidents.resource_downtime import downtime_rows
from ha_report.results.audit import Rehearsal
from ha_report.results.finding import Finding
from ha_report.views.configuration_table import versions_of
from reports.summary.answer_data import Headline

# Default names of tools, which many clusters have.
DEFAULT_CLUSTER_NAMES = frozenset({"hacluster", "cluster", "debian", "mycluster", "my_cluster"})
MAX_NODES = 4  # in the label of a cluster without a name
LONGEST_LABEL = 200  # bytes of a folder name; most file systems allow 255
_LONGEST_REASON = 120  # characters of a reason; the rest is mostly about one cluster
_ADDRESSES_AND_NUMBERS = lazy_compile(
    r"(?P<ADDRESS>\b\d{1,3}(?:\.\d{1,3}){3}\b(?:/\d+)?|(?<![\w:])(?:[0-9a-f]{0,4}:){2,7}[0-9a-f]{0,4}(?![\w:]))"
    r"|(?P<HEX>\b0x[0-9a-f]+\b|\b[0-9a-f]{8,}\b)"
    r"|(?P<N>\d+)",
    re.IGNORECASE,
)


def rows_of(data: ClusterData, findings: Sequence[Finding], cluster: str, bundle: str) -> dict[str, list[NamedTuple]]:
    """Return the rows of all tables except `bundles`."""
    return {
        "failed_operations": [
            _failed_operation_row(data, failed, cluster, bundle) for failed in data.failed_operations
        ],
        "findings": [_finding_row(data, finding, rank, cluster, bundle) for rank, finding in enumerate(findings, 1)],
        "events": list(_event_count_rows(data, bundle)),
        "inputs": list(_input_rows(data, bundle)),
        "versions": [VersionRow(bundle, *version) for version in versions_of(data)],
    }


def node_loss_rows(rehearsal: Rehearsal, bundle: str) -> list[NamedTuple]:
    """Return a row for each loss of a node that was rehearsed."""
    rows: list[NamedTuple] = []
    for number, loss in enumerate(rehearsal.scenarios):
        problems = [
            candidate
            for candidate in rehearsal.problems
            if number in candidate.scenarios and candidate.level is loss.level
        ]
        rows.append(
            NodeLossRow(
                bundle=bundle,
                node=loss.node,
                result=loss.level.value if loss.level else "survives",
                services=tuple(fate.service for fate in loss.impacts if fate.level),
                why=" ".join(str(problem.why) for problem in problems) or None,
                quorum=loss.quorum.holds.value if loss.quorum else None,
                fencing=loss.fencing.holds.value if loss.fencing else None,
            )
        )
    return rows


def cluster_label(data: ClusterData) -> str:
    """Return the name of the cluster, or the names of its nodes if it has none or a default name."""
    names = (entry.facts.cluster_name for entry in data.facts if isinstance(entry.facts, StackFacts))
    name = data.cluster.name or next(filter(None, names), None)
    if not name or name in DEFAULT_CLUSTER_NAMES:
        nodes = sorted(known_nodes(data))
        more = f"+{len(nodes) - MAX_NODES} more" if len(nodes) > MAX_NODES else ""
        name = "+".join(nodes[:MAX_NODES]) + more or "unknown"
    return _shorten_label(name)


def _shorten_label(label: str) -> str:
    """Return a label that can be a folder name; a long one is cut and gets a hash, to stay unique."""
    label = label.encode("utf-8", "replace").decode()
    beginning = label
    while len(folder_name(beginning)) > LONGEST_LABEL:
        beginning = beginning[:-1]
    return label if beginning == label else f"{beginning}~{_short_hash(label)}"


def month_of(data: ClusterData) -> str:
    """Return the month of the last known time: "2026-11"."""
    end = utc(data.window_us[1])
    return end.strftime("%Y-%m") if end else "unknown"


def bundle_row(data: ClusterData, findings: Sequence[Finding], headline: Headline, contents: BundleDigest) -> BundleRow:
    """Return the row of the bundle itself; the caller fills in `source`."""
    severities = [finding.severity for finding in findings]
    gaps = [(gap.end_us - gap.begin_us) / 1e6 for gap in downtime_rows(data) if gap.end_us is not None]
    return BundleRow(
        bundle=contents.sha256,
        source="",
        size_bytes=contents.size_bytes,
        files=contents.files,
        first_time=utc(data.window_us[0]),
        last_time=utc(data.window_us[1]),
        nodes=tuple(sorted(known_nodes(data))),
        stack=data.cluster.stack,
        failed_operations=len(data.failed_operations),
        errors=severities.count("error"),
        warnings=severities.count("warning"),
        downtime_s=round(sum(gaps), 3),
        verdict=findings[0].title if findings else None,
        verdict_rule=findings[0].rule if findings else None,
        features=features_of(data, findings),
        events=len(data.event_rows),
        problems=(),
        zone_guessed=not data.has_zone,
        error=None,
        program=__version__,
        headline=headline.sentence,
        headline_rule=headline.finding.rule if headline.finding else None,
    )


def _failed_operation_row(data: ClusterData, failed: FailedOperation, cluster: str, bundle: str) -> FailedOperationRow:
    second = failed.time.replace(microsecond=0) if failed.time else None
    source = failed.sources[0] if failed.sources else None
    identity = (cluster, failed.node, failed.resource, failed.operation, failed.interval_ms, failed.call, second)
    return FailedOperationRow(
        bundle=bundle,
        execution=_short_hash(*identity),
        resource=failed.resource,
        agent=agent_of(data, failed.resource, failed.agent),
        operation=failed.operation,
        interval_ms=failed.interval_ms,
        node=failed.node,
        call=failed.call,
        rc=failed.rc,
        status=failed.status,
        exit_reason=failed.exit_reason,
        time=failed.time,
        file=source.file if source else None,
        line=source.line if source else None,
        told_by=len(failed.sources),
    )


def _finding_row(data: ClusterData, finding: Finding, rank: int, cluster: str, bundle: str) -> FindingRow:
    # A finding without a time is about a state, which every bundle shows again; it counts once for the cluster.
    second = finding.time.replace(microsecond=0) if finding.time else None
    identity = (cluster, finding.rule, finding.symptom, finding.resource, finding.node, second)
    title_if_untimed = None if second else finding.title
    return FindingRow(
        bundle=bundle,
        conclusion=_short_hash(*identity, title_if_untimed),
        rank=rank,
        rule=finding.rule,
        symptom=finding.symptom,
        severity=finding.severity,
        confidence=finding.confidence_in_cause,
        title=finding.title,
        cause=finding.cause,
        resource=finding.resource,
        agent=agent_of(data, finding.resource) if finding.resource else None,
        node=finding.node,
        time=finding.time,
        references=finding.references,
        fault=fault_in_words(finding),
    )


def _event_count_rows(data: ClusterData, bundle: str) -> Iterator[EventCountRow]:
    times: dict[tuple[str, str | None, str | None], list[int | None]] = defaultdict(list)
    for event in data.event_rows:
        times[event.kind, event.node, event.level].append(event.time_us)
    for (kind, node, level), all_times in sorted(times.items(), key=_none_last):
        known = [time_us for time_us in all_times if time_us is not None]
        first, last = utc(min(known, default=None)), utc(max(known, default=None))
        yield EventCountRow(bundle, kind, node, level, events=len(all_times), first_time=first, last_time=last)


def _none_last(entry: tuple[tuple[str | None, ...], object]) -> list[tuple[bool, str | None]]:
    """Return a sort key for a tuple of names, some of which may be None."""
    return [(name is None, name) for name in entry[0]]


def _input_rows(data: ClusterData, bundle: str) -> Iterator[InputRow]:
    for entry in data.inputs:
        begin, end = utc(entry.first_time_us), utc(entry.last_time_us)
        yield InputRow(
            bundle,
            entry.path,
            entry.node,
            entry.format,
            size_bytes=entry.bytes,
            lines=entry.lines,
            events=entry.events,
            undecoded=entry.undecoded_count,
            skipped=entry.skipped,
            first_time=begin,
            last_time=end,
        )


def _short_hash(*parts: object) -> str:
    return short_hash(["\x1f".join(map(str, parts)).encode("utf-8", "surrogateescape")], 8)


def features_of(data: ClusterData, findings: Sequence[Finding]) -> tuple[str, ...]:
    """Return the signature of each error finding and failed operation, sorted.

    A signature omits names, addresses and numbers, so that it is equal in clusters with the same cause.
    """
    names = _names_pattern(data)
    signatures = {_finding_signature(data, finding) for finding in findings if finding.severity == "error"}
    signatures |= {_failure_signature(data, failed, names) for failed in data.failed_operations}
    return tuple(sorted(signatures))


def _finding_signature(data: ClusterData, finding: Finding) -> str:
    agent = agent_of(data, finding.resource) if finding.resource else None
    return " ".join(filter(None, ["finding", finding.rule, finding.symptom, agent_type(agent)]))


def _failure_signature(data: ClusterData, failed: FailedOperation, names: re.Pattern[str] | None) -> str:
    agent = agent_type(agent_of(data, failed.resource, failed.agent)) or "unknown agent"
    recurring = "recurring " if failed.interval_ms else ""
    status = failed.status if failed.status and failed.status.lower() != COMPLETE else None
    rc = "-" if failed.rc is None else failed.rc
    result = " ".join(filter(None, [f"rc={rc}", status]))
    reason = without_names(failed.exit_reason, names) if failed.exit_reason else ""
    reason_suffix = f": {reason}" if reason else ""
    return f"operation {agent} {recurring}{failed.operation} {result}" + reason_suffix


def _names_pattern(data: ClusterData) -> re.Pattern[str] | None:
    """Return an expression for the names of the cluster's nodes and resources."""
    resources = [base_name(resource.id) for resource in data.resources]
    resources += [base_name(failed.resource) for failed in data.failed_operations]
    return whole_word_pattern([*known_nodes(data), *resources])


def whole_word_pattern(names: Iterable[str]) -> re.Pattern[str] | None:
    """Return an expression for any of `names` as a whole word, the longest first; None without names."""
    longest_first = sorted({name for name in names if name}, key=lambda name: (-len(name), name))
    if not longest_first:
        return None
    return re.compile(r"(?<![\w.-])(?:" + "|".join(map(re.escape, longest_first)) + r")(?![\w-])")


def without_names(text: str, names: re.Pattern[str] | None) -> str:
    """Return a reason with NAME, ADDRESS, HEX and N in place of names, addresses and numbers."""
    plain = names.sub("NAME", text) if names else text
    plain = _ADDRESSES_AND_NUMBERS.sub(lambda match: match.lastgroup or "", plain)
    return " ".join(plain.split())[:_LONGEST_REASON]
