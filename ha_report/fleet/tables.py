"""The tables of the index: the columns of each row with type, unit and meaning.

`index_layout.py` makes the Parquet schemas from the annotations, and `make docs` lists them.  The columns `cluster`
and `month` are folder names.  Times are in UTC; unknown is null.
"""

from datetime import datetime
from typing import Annotated, NamedTuple

Text = str | None
Bundle = Annotated[str, "the bundle's ID: the SHA-256 hash of its content, or of the archive file"]


class BundleRow(NamedTuple):
    """One row for each bundle, including bundles that could not be read."""

    bundle: Bundle
    source: Annotated[str, "the bundle's path or URL, without passwords"]
    size_bytes: Annotated[int | None, "the total size of the bundle's files, without unpacking them"]
    files: Annotated[int | None, "the number of files in the bundle; 1 for an archive"]
    first_time: Annotated[datetime | None, "the earliest timestamp in the bundle"]
    last_time: Annotated[datetime | None, "the latest timestamp in the bundle, which determines `month`"]
    nodes: Annotated[tuple[str, ...], "names of the cluster's nodes"]
    stack: Annotated[Text, "the cluster stack, such as corosync or heartbeat"]
    failed_operations: Annotated[int, "the number of failed operations"]
    errors: Annotated[int, "the number of findings of severity error"]
    warnings: Annotated[int, "the number of findings of severity warning"]
    downtime_s: Annotated[float | None, "the total downtime of all resources, in seconds"]
    verdict: Annotated[Text, "the title of the first finding, which is the current problem or else the latest error"]
    verdict_rule: Annotated[Text, "the rule that produced the first finding"]
    features: Annotated[
        tuple[str, ...], "the signature that `similar` compares: what failed and how, without names and numbers"
    ]
    events: Annotated[int, "the number of recognised log messages"]
    problems: Annotated[tuple[str, ...], "the parts of the bundle that could not be read"]
    error: Annotated[Text, "why the bundle could not be read at all; null if it was analysed"]
    program: Annotated[str, "the version of ha-report that analysed the bundle"]
    headline: Annotated[Text, "the headline that `show` prints; if null, `fleet index --again` fills it in"] = None
    headline_rule: Annotated[Text, "the rule that produced the finding in the headline"] = None
    zone_guessed: Annotated[bool | None, "true if no file reveals the time zone, so that times may be off by hours"] = (
        None
    )


class FailedOperationRow(NamedTuple):
    """One row for each time that an operation failed."""

    bundle: Bundle
    execution: Annotated[
        str, "an ID of this failure that is the same in every bundle; count distinct values to avoid duplicates"
    ]
    resource: Annotated[str, "the resource, with its instance number if it has one"]
    agent: Annotated[Text, "the resource's agent, such as ocf:heartbeat:IPaddr2"]
    operation: Annotated[str, "start, stop, monitor, ..."]
    interval_ms: Annotated[
        int | None, "the operation's interval in milliseconds; 0 for a probe or a non-recurring operation"
    ]
    node: Annotated[Text, "the node on which the operation failed"]
    call: Annotated[int | None, "the executor's call ID"]
    rc: Annotated[int | None, "the OCF return code; null if the operation never finished"]
    status: Annotated[Text, "execution status: complete, Timed Out, ..."]
    exit_reason: Annotated[Text, "the exit reason that the agent gave"]
    time: Annotated[datetime | None, "when the operation failed"]
    file: Annotated[Text, "a file in the bundle that reports the failure"]
    line: Annotated[int | None, "the line number in that file, counted from 1"]
    told_by: Annotated[int, "the number of lines in the bundle that report the failure"]


class FindingRow(NamedTuple):
    """One row for each finding in a bundle's report."""

    bundle: Bundle
    conclusion: Annotated[
        str,
        "an ID of this finding that is the same in every bundle of the cluster; count distinct values to avoid duplicates",
    ]
    rank: Annotated[int, "the finding's position in the report; 1 is the most important"]
    rule: Annotated[str, "the rule that produced the finding, as `ha-report rules` lists it"]
    symptom: Annotated[Text, "the known log message that identified the cause"]
    severity: Annotated[str, "error, warning, notice"]
    confidence: Annotated[str | None, "certain, likely or possible; null if the cause is unknown"]
    title: Annotated[str, "one sentence that says what failed, where and why"]
    cause: Annotated[str, "a longer explanation of the cause"]
    resource: Annotated[Text, "the resource that the finding is about"]
    agent: Annotated[Text, "the agent of that resource"]
    node: Annotated[Text, "the node that the finding is about"]
    time: Annotated[datetime | None, "when the failure happened"]
    references: Annotated[tuple[str, ...], "related bug reports and documentation"]
    fault: Annotated[
        Text,
        "the cause without any names, for grouping across clusters; null if `symptom` or `rule` identifies the cause",
    ] = None


class EventCountRow(NamedTuple):
    """Counts of the recognised log messages, by kind, node and log level."""

    bundle: Bundle
    kind: Annotated[str, "the kind of message, as `ha-report rules --events` lists it"]
    node: Annotated[Text, "the node that the messages are about"]
    level: Annotated[Text, "the log level: error, warning, notice, info, ..."]
    events: Annotated[int, "the number of messages"]
    first_time: Annotated[datetime | None, "the time of the first message"]
    last_time: Annotated[datetime | None, "the time of the last message"]


class InputRow(NamedTuple):
    """One row for each file in a bundle."""

    bundle: Bundle
    path: Annotated[str, "the file's path inside the bundle"]
    node: Annotated[Text, "the node that the file came from"]
    format: Annotated[Text, "the file's format; null if it was not recognised"]
    size_bytes: Annotated[int, "the file's unpacked size"]
    lines: Annotated[int, "the number of lines"]
    events: Annotated[int, "the number of recognised log messages"]
    undecoded: Annotated[int, "the number of lines from cluster daemons that were not recognised"]
    skipped: Annotated[Text, "why the file was not read, or was read only in part"]
    first_time: Annotated[datetime | None, "the earliest timestamp in the file"]
    last_time: Annotated[datetime | None, "the latest timestamp in the file"]


class VersionRow(NamedTuple):
    """One row for each version of a program that the cluster ran."""

    bundle: Bundle
    package: Annotated[str, "pacemaker, corosync, resource-agents, ..."]
    version: Annotated[str, "the version, as the bundle gives it"]
    node: Annotated[Text, "the node that has this version; null if it applies to the whole cluster"]
    told_by: Annotated[
        str, "where the version was found: `package` for a package list, or `program` for the program's own output"
    ]


class NodeLossRow(NamedTuple):
    """One row for each node, with the result of simulating that node's loss in the bundle's latest state."""

    bundle: Bundle
    node: Annotated[str, "the node whose loss was simulated"]
    result: Annotated[str, "will fail, at risk, survives"]
    services: Annotated[tuple[str, ...], "the services that would be down or at risk"]
    why: Annotated[Text, "the causes of the worst problem that the simulation found"]
    quorum: Annotated[
        Text, "whether the cluster would keep quorum: yes, no, not known, not used; null for a remote node"
    ]
    fencing: Annotated[Text, "whether the node can be fenced: yes, no, not known, not used"]


class SourceRow(NamedTuple):
    """One row for each source that was read. `fleet index` uses this table to skip unchanged bundles."""

    source: Annotated[str, "path or URL of a bundle, without passwords"]
    stamp: Annotated[
        Text, "a hash of the names, sizes and times of the source's files; null if the source must be read again"
    ]
    bundle: Annotated[str, "the SHA-256 hash of the bundle at this source"]
    cluster: Annotated[str, "the `cluster` partition that holds the bundle's rows"]
    month: Annotated[str, "the `month` partition that holds the bundle's rows"]
    size_bytes: Annotated[int | None, "the total size of the source's files"]
    files: Annotated[int | None, "the number of files"]


TABLES: dict[str, type[NamedTuple]] = {
    "bundles": BundleRow,
    "failed_operations": FailedOperationRow,
    "findings": FindingRow,
    "events": EventCountRow,
    "inputs": InputRow,
    "versions": VersionRow,
    "node_losses": NodeLossRow,
}
