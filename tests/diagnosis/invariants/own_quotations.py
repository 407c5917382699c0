"""A quotation is of that operation, on that node; and a program is blamed only if it is the resource's own."""

import random
from pathlib import Path
from tempfile import TemporaryDirectory

from ha_report.answer.chosen_evidence import with_evidence
from ha_report.cluster.canonical_names import short_host_name
from ha_report.cluster.config.lookups import agent_of, agent_type, known_nodes
from ha_report.cluster.event_lookups import events_about
from ha_report.cluster.model.core import OcfRc, base_name
from ha_report.diagnosis.symptom_match import applicable_symptoms
from ha_report.facts.of_failures import failed_facts
from ha_report.incidents.decided_troubles import trouble_of_finding
from ha_report.knowledge.base import built_in_symptoms
from ha_report.knowledge.model import BREADTH_ONE_AGENT
from tests.incidents.bundle_forms import forms_of
from tests.support.cluster_data import set_date, unpack_archives

ROWS_OF_ONE_AGENT = {row.id for row in built_in_symptoms() if row.agents and row.breadth == BREADTH_ONE_AGENT}


def quoted_lines(data, finding, resource):
    """Return the lines that a finding gives as the words of a resource's agent or service."""
    lines = [line for part in finding.wording.parts if part.words for line in part.proof]
    lines += [line for line in finding.evidence if base_name(data.fields_of(line.text).resource or "") == resource]
    if finding.observed:  # the clue of a peer names its node
        lines += [line for clue in finding.observed.said if clue.program and not clue.node for line in clue.proof]
    return dict.fromkeys(lines)


def writer_of(data, line):
    """Return the node that logged a line; None if it is not known."""
    host = data.fields_of(line.text).node or ""
    return next((node for node in known_nodes(data) if short_host_name(node) == short_host_name(host)), None)


def operation_between(data, line, failure):
    """Return another operation that the node logged between an agent's line and the nearest report of a failure."""
    reports = [source.line for source in failure.sources if source.file == line.file]
    kinds = ("operation-result", "operation-requested", "operation-started")
    steps = (step for step in events_about(data, [failure.resource], *kinds) if step.file == line.file)
    others = [
        step for step in steps if step.writer == step.node == failure.node and step.operation != failure.operation
    ]

    def separating(report):
        for step in others:
            may_have_misled = (failure.operation, step.operation, step.rc) == ("monitor", "start", OcfRc.OK)
            if line.line < step.line < report and step.rc is not None and not may_have_misled:
                return step.operation
            if report < step.line < line.line:
                return step.operation
        return None

    nearest = (
        max((each for each in reports if each < line.line), default=None),
        min((each for each in reports if each > line.line), default=None),
    )
    found = [separating(report) for report in nearest if report]
    return found[0] if found and all(found) else None


def foreign_quotations(case):
    """Yield the lines that a finding on a failed operation quotes from another node, or from another operation."""
    data = case.data
    for finding in with_evidence(data, case.findings):
        trouble = trouble_of_finding(data, finding)
        if trouble is None or trouble.failure is None or trouble.failure.is_fence_device or not trouble.node:
            continue
        told = {
            trouble.failure,
            *(each for each, fact in failed_facts(data).items() if fact.id in finding.claim.failures),
        }
        for line in quoted_lines(data, finding, trouble.resource):
            if any((line.file, line.line) in failure.sources for failure in told):
                continue  # the DC repeats the agent's exit reason
            if trouble.failure.operation == "monitor" and "IP status = no" in line.text:
                continue  # IPaddr2's monitor says nothing; the stop that follows tells what that monitor had found
            writer = writer_of(data, line)
            on_node = [failure for failure in told if writer in (failure.node, None)]
            if not on_node:
                yield f"{finding.rule} on {trouble.node} quotes {writer}: {line.file}:{line.line}"
            elif data.fields_of(line.text).resource:
                others = [operation_between(data, line, failure) for failure in on_node]
                if all(others):
                    yield f"{finding.rule} quotes the {others[0]}: {line.file}:{line.line}"


def foreign_programs(whole, cut):
    """Yield the rows that explain a failure in a cut, but are not for the agent that the whole case shows."""
    in_whole = {finding.symptom for finding in whole.findings}
    for finding in cut.findings:
        agent = finding.resource and agent_of(whole.data, finding.resource)
        if agent and finding.symptom in ROWS_OF_ONE_AGENT - in_whole:
            fitting = {row.id for name in (agent, agent_type(agent)) for row in applicable_symptoms(name, None, None)}
            if finding.symptom not in fitting:
                yield f"{finding.symptom} is blamed for {agent}"


def without_lines(folder, file, is_dropped):
    path = folder / file.path
    lines = path.read_bytes().splitlines(keepends=True)
    path.write_bytes(b"".join(line for number, line in enumerate(lines) if not is_dropped(number, line)))
    set_date(folder)


def cuts_of_bundle(case):
    """Yield the name and the folder of a bundle's logs alone, and of the files of each node."""
    with case.copy() as folder, TemporaryDirectory() as scratch:
        unpack_archives(folder)
        [bundle] = (folder / "bundle").iterdir()
        yield from forms_of(bundle, None, Path(scratch), without=("syslog", "seconds", "skewed"))


def cuts_of_logs(case):
    """Yield the name and the folder of a case without each node's lines, and with logs that begin later."""
    logs = [file for file in case.data.inputs if file.is_log and file.lines > 1 and (case.folder / file.path).is_file()]
    writers = sorted({event.writer for event in case.data.event_rows if event.writer})
    for node in writers if logs and len(writers) > 1 else ():
        with case.copy() as folder:
            for file in logs:
                without_lines(
                    folder,
                    file,
                    lambda _, line, node=node: case.data.fields_of(line.decode(errors="replace")).node == node,
                )
            yield f"without {node}", folder
    if logs:
        chance = random.Random(case.name)  # noqa: S311 - no secret
        file = chance.choice(logs)
        first = chance.randrange(file.lines)
        with case.copy() as folder:
            without_lines(folder, file, lambda number, _: number < first)
            yield f"{file.path} from line {first + 1}", folder


def foreign_in_cuts(case):
    """Yield the foreign quotations and programs in each cut of a case."""
    if not failed_facts(case.data):
        return
    cuts = cuts_of_bundle if (case.folder / "bundle.tar.xz").exists() else cuts_of_logs
    for name, folder in cuts(case):
        with case.read(folder) as cut:
            if cut.data:
                yield from (f"{name}: {text}" for text in (*foreign_quotations(cut), *foreign_programs(case, cut)))
