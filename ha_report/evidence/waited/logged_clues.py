"""What the logs show of a timeout: jobs that ran throughout it, and what the service was doing when it was stopped."""

import math
from collections.abc import Iterator
from statistics import median

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configured_resources
from ha_report.cluster.event_lookups import between, results_of
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.cluster.nodes.unit_setup import unit_name
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import CLUSTER_REACTION, LONG_JOB, ROUNDING
from ha_report.common.phrases import duration_text, format_time
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND, instant
from ha_report.common.translation import Phrase
from ha_report.evidence.clues import clue_of
from ha_report.evidence.said import first_of_each_shape
from ha_report.evidence.troubles.model import Trouble
from ha_report.evidence.voice import Voice, voice_of
from ha_report.files.needed_paths import PATH_KINDS
from ha_report.history.nodes.boots import boots_by_node
from ha_report.logs.lines.collected_sections import collected_sections
from ha_report.logs.reader.jobs import (
    cron_runs,
    finished_unit_in,
    may_report_run,
    unit_job_in,
    unit_runs,
)
from ha_report.logs.reader.message import LogMessage
from ha_report.logs.reader.node_messages import node_messages, system_messages
from ha_report.results.trouble_evidence import Clue

_LOCK_FILE = lazy_compile(r"(?:\b|_)(?:lock|lck)\b")
_FAR_LONGER = 3  # times the usual duration
_MAX_CLUES = 3


def long_job_clues(data: ClusterData, trouble: Trouble, run: TimeRange) -> Iterator[Clue]:
    """Yield the jobs that ran throughout an operation, unless they usually take about that long."""
    if trouble.node is None:
        return
    boots = [boot.time_us for boot in boots_by_node(data).get(trouble.node, ()) if boot.time_us < run.begin_us]
    period = TimeRange(max([run.begin_us - LONG_JOB, *boots]), run.end_us + CLUSTER_REACTION)
    messages = system_messages(data, trouble.node, period, may_report_run)
    managed = {unit_name(resource.agent) for resource in configured_resources(data)}
    jobs = [job for job in (*cron_runs(messages), *unit_runs(messages)) if job.name not in managed]
    throughout = [
        job
        for job in jobs
        if job.start.time_us <= run.begin_us + ROUNDING and (job.end_us or run.end_us) >= run.end_us - ROUNDING
    ]
    for job in throughout[-_MAX_CLUES:]:
        others = [
            other.end_us - other.start.time_us
            for other in jobs
            if other.name == job.name and other.end_us and other is not job
        ]
        if others and (job.end_us or run.end_us) - job.start.time_us < _FAR_LONGER * median(others):
            continue
        clauses = [
            Phrase(
                "{job} ran from {time} and throughout the {operation}",
                job=job.name,
                time=format_time(job.start.time_us),
                operation=trouble.operation,
            )
        ]
        if others:
            usual = duration_text(median(others) // SECOND + 1, math.ceil)
            clauses.append(Phrase("it usually ends within {length}", length=usual))
        proof = job.start.lines[:1]
        recorded = needs_of(data, trouble.node, trouble.resource or "")
        needs = {need.path: need for need in recorded.paths(*PATH_KINDS, "made", "remote")}
        for line in collected_sections(data, trouble.node, "culprits.txt").get(f"job {job.name}", ()):
            for path in (word for word in line.text.split() if word in needs and _LOCK_FILE.search(word)):
                clauses.append(Phrase("both it and {resource} use {path}", resource=trouble.resource, path=path))
                proof += (line, data.quotes.evidence(needs[path].source))
        yield Clue(Phrase.joined(clauses, "; "), proof, instant(job.start.time_us))


def shared_file_clues(data: ClusterData, trouble: Trouble, run: TimeRange, command: str) -> Iterator[Clue]:
    """Yield the latest jobs whose logged start names a file that is also an argument of the operation's `command`."""
    paths = {word for word in command.split()[1:] if word.startswith("/") and not word.startswith("/dev/")}
    if trouble.node is None or not paths:
        return
    period = TimeRange(run.begin_us - LONG_JOB, run.begin_us + ROUNDING)
    clues: dict[str, Clue] = {}
    for message in system_messages(data, trouble.node, period, may_report_run):
        job, shared = unit_job_in(message), paths.intersection(message.text.rstrip(".").split())
        if job is None and (finished := finished_unit_in(message)):
            clues.pop(finished, None)
        elif job and shared and job.verb.startswith("Start") and job.unit != unit_name(trouble.agent):
            started = Phrase("{job} started at {time}", job=job.unit, time=format_time(message.time_us))
            both = Phrase("both it and {resource} use {path}", resource=trouble.resource, path=min(shared))
            clues[job.unit] = Clue(Phrase.joined([started, both], "; "), message.lines[:1], instant(message.time_us))
    yield from list(clues.values())[-_MAX_CLUES:]


def interrupted_work_clues(data: ClusterData, trouble: Trouble, run: TimeRange) -> Iterator[Clue]:
    """Yield the errors of the service in the stop after a monitor, which often name the work that the stop cut short."""
    later = between(results_of(data, trouble.resource), run.end_us, run.end_us + CLUSTER_REACTION)
    stopped_us = next(
        (event.time_us for event in later if event.node == trouble.node and event.operation == "stop"), None
    )
    if trouble.operation != "monitor" or stopped_us is None:
        return
    voice = voice_of(data, trouble)
    logged = node_messages(data, trouble.node, TimeRange(run.end_us, stopped_us), voice.may_have_written)
    own = [
        line
        for line in logged
        if line.time_us > run.end_us and voice.wrote(line) and not line.resource and line.program != "systemd"
    ]
    last_words: dict[int, LogMessage] = {}  # of each process that complained: the error, or the detail that follows it
    for message in own:
        error = last_words.get(message.pid)
        if message.level in ("error", "crit") or (error and message.level is None and error.time_us == message.time_us):
            last_words[message.pid] = message
    errors = first_of_each_shape(last_words.values())[:_MAX_CLUES]
    for clue in (clue_of(error) for error in errors if not _may_be_of_client(data, voice, trouble.node, error)):
        sentence = Phrase("as {resource} was stopped, it logged: “{words}”", resource=trouble.resource, words=clue.text)
        yield Clue(sentence, clue.proof, clue.time)


def _may_be_of_client(data: ClusterData, voice: Voice, node: str | None, error: LogMessage) -> bool:
    """Say whether another unit ended with `error`, whose tag a client such as mysql can share with its server."""
    if error.origin:
        return False
    period = TimeRange(error.time_us, error.time_us + ROUNDING)
    exits = node_messages(data, node, period, lambda line: "Main process exited" in line)
    return any(message.program == "systemd" and not voice.wrote(message) for message in exits)
