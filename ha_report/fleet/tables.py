"""The tables of the index: the columns of each row with type, unit and meaning.

`index_layout.py` makes the Parquet schemas from the annotations, and `make docs` lists them.  The columns `cluster`
and `month` are folder names.  Times are in UTC; unknown is null.
"""

from datetime import datetime
from typing import Annotated, NamedTuple

Text = str | None
Bundle = Annotated[str, "sha256 of the bundle's content: of an archive, that of the file"]


class BundleRow(NamedTuple):
    """A bundle that was analysed, or could not be."""

    bundle: Bundle
    source: Annotated[str, "its path or URL, without passwords"]
    size_bytes: Annotated[int | None, "of its files, compressed as they are"]
    files: Annotated[int | None, "files in it; 1 for an archive"]
    first_time: Annotated[datetime | None, "first known time in it"]
    last_time: Annotated[datetime | None, "last known time in it, which gives `month`"]
    nodes: Annotated[tuple[str, ...], "names of the cluster's nodes"]
    stack: Annotated[Text, "corosync, heartbeat, ..."]
    failed_operations: Annotated[int, "failed executions of operations"]
    errors: Annotated[int, "findings of severity error"]
    warnings: Annotated[int, "findings of severity warning"]
    downtime_s: Annotated[float | None, "seconds that resources ran nowhere, added up over all resources"]
    verdict: Annotated[Text, "title of the first finding: what is wrong now, or else the latest error"]
    verdict_rule: Annotated[Text, "rule of the first finding"]
    features: Annotated[tuple[str, ...], "signature of the failure: what failed and how, without names and numbers"]
    events: Annotated[int, "events in the logs"]
    problems: Annotated[tuple[str, ...], "parts of it that could not be read"]
    error: Annotated[Text, "why nothing could be read of it; null: it was analysed"]
    program: Annotated[str, "version of ha-report that analysed it"]
    headline: Annotated[Text, "the headline that `show` prints; null if an older version analysed it"] = None
    headline_rule: Annotated[Text, "rule of the finding behind the headline"] = None
    zone_guessed: Annotated[bool | None, "no file gives its time zone, so its times may be hours off"] = None


class FailedOperationRow(NamedTuple):
    """One failed execution of an operation."""

    bundle: Bundle
    execution: Annotated[str, "the same in every bundle that reports this execution: count distinct values"]
    resource: Annotated[str, "with the instance number where there is one"]
    agent: Annotated[Text, "such as ocf:heartbeat:IPaddr2"]
    operation: Annotated[str, "start, stop, monitor, ..."]
    interval_ms: Annotated[int | None, "milliseconds; 0 is a one-off or a probe"]
    node: Annotated[Text, "where it failed"]
    call: Annotated[int | None, "the executor's number of this execution"]
    rc: Annotated[int | None, "OCF return code; null: it never finished"]
    status: Annotated[Text, "execution status: complete, Timed Out, ..."]
    exit_reason: Annotated[Text, "what the agent gave as its reason"]
    time: Annotated[datetime | None, "when it failed"]
    file: Annotated[Text, "a file of the bundle that reports it"]
    line: Annotated[int | None, "the line there; 1 is the first"]
    told_by: Annotated[int, "number of lines in the bundle that report it"]


class FindingRow(NamedTuple):
    """A finding of a rule."""

    bundle: Bundle
    conclusion: Annotated[str, "the same in every bundle of the cluster with this finding: count distinct values"]
    rank: Annotated[int, "place among the bundle's findings; 1 is the verdict"]
    rule: Annotated[str, "see ha-report rules"]
    symptom: Annotated[Text, "the known message that shows the cause"]
    severity: Annotated[str, "error, warning, notice"]
    confidence: Annotated[str | None, "certain, likely, possible; null without a cause"]
    title: Annotated[str, "what failed, where, why"]
    cause: Annotated[str, "a few more sentences"]
    resource: Annotated[Text, "that the finding is about"]
    agent: Annotated[Text, "of that resource"]
    node: Annotated[Text, "that the finding is about"]
    time: Annotated[datetime | None, "when it happened"]
    references: Annotated[tuple[str, ...], "issues, documentation"]
    fault: Annotated[Text, "what is wrong, in words that fit any cluster; null if `symptom` or `rule` says that"] = None


class EventCountRow(NamedTuple):
    """The events of one kind and level on one node, counted."""

    bundle: Bundle
    kind: Annotated[str, "the kind of message, as `ha-report rules --events` lists it"]
    node: Annotated[Text, "that the messages are about"]
    level: Annotated[Text, "error, warning, notice, info, ..."]
    events: Annotated[int, "how many"]
    first_time: Annotated[datetime | None, "time of the first"]
    last_time: Annotated[datetime | None, "time of the last"]


class InputRow(NamedTuple):
    """One file of the bundle, and how reading it went."""

    bundle: Bundle
    path: Annotated[str, "inside the bundle"]
    node: Annotated[Text, "whose file it is"]
    format: Annotated[Text, "null: not understood"]
    size_bytes: Annotated[int, "unpacked"]
    lines: Annotated[int, "of text"]
    events: Annotated[int, "made of it"]
    undecoded: Annotated[int, "lines of cluster daemons that no pattern knows"]
    skipped: Annotated[Text, "why it was not read, or not to its end"]
    first_time: Annotated[datetime | None, "its first time"]
    last_time: Annotated[datetime | None, "its last time"]


class VersionRow(NamedTuple):
    """A version of a program that the cluster ran."""

    bundle: Bundle
    package: Annotated[str, "pacemaker, corosync, resource-agents, ..."]
    version: Annotated[str, "as written there"]
    node: Annotated[Text, "that has it; null: the whole cluster"]
    told_by: Annotated[str, "package: a list of packages; program: the program itself, if there is no such list"]


class NodeLossRow(NamedTuple):
    """The simulated loss of one node, from the last state in the bundle."""

    bundle: Bundle
    node: Annotated[str, "that is lost"]
    result: Annotated[str, "will fail, at risk, survives"]
    services: Annotated[tuple[str, ...], "that are down afterwards, or at risk"]
    why: Annotated[Text, "the causes of the worst problem"]
    quorum: Annotated[Text, "whether it holds: yes, no, not known, not used; null for a remote node"]
    fencing: Annotated[Text, "whether the node can be fenced: yes, no, not known, not used"]


class SourceRow(NamedTuple):
    """A source that was read, so that unchanged ones are not read again."""

    source: Annotated[str, "path or URL of a bundle, without passwords"]
    stamp: Annotated[Text, "hash of the names, sizes and times of its files; null: to be read again"]
    bundle: Annotated[str, "the bundle at this source"]
    cluster: Annotated[str, "where its rows are"]
    month: Annotated[str, "where its rows are"]
    size_bytes: Annotated[int | None, "of its files"]
    files: Annotated[int | None, "how many"]


TABLES: dict[str, type[NamedTuple]] = {
    "bundles": BundleRow,
    "failed_operations": FailedOperationRow,
    "findings": FindingRow,
    "events": EventCountRow,
    "inputs": InputRow,
    "versions": VersionRow,
    "node_losses": NodeLossRow,
}
