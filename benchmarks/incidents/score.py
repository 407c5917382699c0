"""Compares what the ha-report of this checkout says of a bundle with the truth."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

from benchmarks.incidents.names import NODES
from benchmarks.incidents.truth import Truth
from ha_report.diagnosis.engine import findings_of
from ha_report.incident.results.finding import Aspect
from ha_report.knowledge.base import Site, built_in_symptoms, using_site
from ha_report.reading import read_incident
from reports.content.build_report import build_report
from reports.exports import report_json

Data = dict[str, Any]

# No fault of the generator is helped by time, and no service is slow.
_LOAD_OR_TIME = re.compile(
    r"(under|high|heavy|the) load\b|load (was|average)|overloaded|(longer|higher|larger) timeout|more time"
    r"|(raise|increase|double|lengthen) [^.]{0,30}timeout|timeout (is|was|may be) too short|\btimeout=\d|start \d+s\b",
    re.IGNORECASE,
)
# A title with these words states a cause, which is true only of these faults.
_CAUSES = {
    r"in use|is taken": {"port"},
    r"is full|no space|out of space": {"space", "inodes"},
    r"inodes": {"inodes"},
    r"not resolve|cannot resolve": {"name"},
    r"no route": {"route"},
    r"not found|is missing|does not exist|not installed": {"file", "library", "package", "parameter", "name"},
    r"authentication failed|access denied for user|favicon|security attack": set(),  # the noise of a client
    r"out of memory|corrupt|damaged|expired": set(),
}
_OWNER = re.compile(r"not belong to|wrong owner|belongs? to another")  # rows tend to say so of a wrong mode, too
# A certain finding that lacks the thing is incomplete if it has these words, and else wrong.
_KINDS = {
    "file": r"missing|not exist|no such file|not found|cannot (open|load|read)",
    "permission": r"permission|mode|writ|execut|access",
    "owner": r"permission|owner|writ|access",
    "library": r"librar|module",
    "package": r"librar|module|installed|missing|not found|not exist",
    "syntax": r"syntax|configuration|setting",
    "port": r"port|in use",
    "space": r"space|full",
    "inodes": r"space|inode",
    "name": r"resolv|host name",
    "route": r"route|reach",
    "limit": r"limit",
    "parameter": r"parameter|not exist|not found|missing|address",
    "stopped": r"stopped|not running|shut down",
}


@dataclass(frozen=True)
class Score:
    """How good a report is."""

    named_in: str | None  # "title" or "cause" of the first finding
    false: tuple[str, ...]  # what is false or misleading; for a control, any alarm
    title: str


def without_rows_for(agent: str) -> Site:
    """Return a site whose rows replace those for an agent with ones that apply to nothing; rows for any agent stay."""
    rows = (
        row
        for row in built_in_symptoms()
        if any(fnmatchcase(agent, pattern) and pattern.rpartition(":")[2] != "*" for pattern in row.agents)
    )
    return Site(tuple(replace(row, agents=()) for row in rows))


def report_on(folder: Path, site: Site | None = None) -> Data:
    """Return report.json of an incident, without the sentences that rule a cause out: they do not claim what they name."""
    bundle = min(folder.glob("bundle*"))
    with using_site(site), read_incident([str(bundle)], None, lambda _line: None, jobs=1) as (incident, _problems):
        findings = findings_of(incident)
        report: Data = report_json.document_without_events(build_report(incident, findings, version=""))
    ruled_out = [part.sentence for finding in findings for part in finding.parts if part.aspect is Aspect.RULED_OUT]
    for finding in report["findings"]:
        for sentence in ruled_out:
            finding["cause"] = finding["cause"].replace(sentence, "")
    return report


def _named_in(truth: Truth, first: Data) -> str | None:
    for place, text in (("title", first["title"]), ("cause", f"{first['title']}\n{first['cause']}")):
        if all(re.search(pattern, text, re.IGNORECASE) for pattern in truth.patterns):
            return place
    return None


def _false_states(truth: Truth, state: Data) -> Iterator[str]:
    running = truth.running | {truth.group: truth.running[truth.resource]}
    down = {outage["resource"] for outage in state["outages"]}
    yield from (f"{name} is not down" for name in sorted(down) if running.get(name))
    if not running[truth.resource] and not down & {truth.resource, truth.group}:
        yield f"{truth.resource} is down, but not among the outages"
    yield from (f"{node['node']} is not lost" for node in state["nodes_down"] if node["lost"])


def _false_alarms(truth: Truth, errors: list[Data]) -> Iterator[str]:
    concerned = {*truth.failed, truth.group, None, *(name for name, node in truth.running.items() if not node)}
    for finding in errors:
        if not truth.patterns or finding["resource"] not in concerned:
            yield f"false alarm: {finding['title']}"
        if found := _LOAD_OR_TIME.search("\n".join([finding["title"], finding["cause"], *finding["remedy"]])):
            yield f"load or a longer timeout: {found[0]!r}"


def _false_causes(truth: Truth, first: Data) -> Iterator[str]:
    title = first["title"]
    yield from (f"blames {decoy}" for decoy in truth.decoys if decoy in title)
    for pattern, faults in _CAUSES.items():
        if truth.fault not in faults and (found := re.search(pattern, title, re.IGNORECASE)):
            yield f"another cause: {found[0]!r}"
    if places := re.search(r"(?:start|failed|running) on (\w+(?: and \w+)?)", title):
        yield from (f"it is not broken on {node}" for node in NODES if node in places[1] and node not in truth.broken)
    if first["confidence"] == "certain" and truth.fault != "owner" and (found := _OWNER.search(first["cause"])):
        yield f"certain of another cause: {found[0]!r}"
    of_its_kind = re.search(_KINDS[truth.fault], f"{title}\n{first['cause']}", re.IGNORECASE)
    if (
        first["confidence"] == "certain"
        and first["severity"] == "error"
        and not (of_its_kind or _named_in(truth, first))
    ):
        yield "certain of another cause"


def score_of(truth: Truth, report: Data) -> Score:
    """Return the score of a report.  Patterns cannot tell an explanation from a quotation: read the reports, too."""
    findings = report["findings"]
    errors = [finding for finding in findings if finding["severity"] == "error"]
    false = [*_false_states(truth, report["state"]), *_false_alarms(truth, errors)]
    if not findings or not truth.patterns:
        return Score(None, tuple(false), findings[0]["title"] if findings else "no finding")
    first = findings[0]
    return Score(_named_in(truth, first), (*false, *_false_causes(truth, first)), first["title"])
