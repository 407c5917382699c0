"""Offers the causes of a failed SAP, HANA, Oracle or Db2 instance, whose agents report little more than that it is down."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Source
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, QUICK_COMMAND
from ha_report.common.phrases import format_time
from ha_report.common.times import end_of_moment
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import system
from ha_report.diagnosis.cause import Cause, CauseKind, MessageOrigin, ProgramMessage
from ha_report.diagnosis.messages.quotations import Testimony
from ha_report.diagnosis.symptom_match import FoundSymptom, symptom_in_messages
from ha_report.evidence.activities import Activity, was_running
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.model import Trouble
from ha_report.evidence.vendors.enqueue_replicas import arrival_of_central_services
from ha_report.evidence.vendors.instance_ends import EndKind, InstanceEnd, first_end, first_exit
from ha_report.evidence.vendors.vendor_errors import VendorError, error_stack, stalled_dependency
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, LIKELY
from ha_report.knowledge.model import BREADTH_ALL_AGENTS
from ha_report.logs.lines.message_form import LogLevel, clause_of
from ha_report.logs.reader.message import LogMessage
from ha_report.results.claim import Basis
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Purpose, Step, StepKind, Steps


def deciding_symptom(data: ClusterData, trouble: Trouble, found: FoundSymptom | None) -> FoundSymptom | None:
    """Return the row for the error that made the instance give up, in place of one for what the agent tried next."""
    errors = [error.words for error in error_stack(data, trouble)]
    if not errors or (found and found.symptom.is_site_specific):
        return found
    match = symptom_in_messages(trouble.agent, [" ".join(errors)])
    if match is None or match.symptom.restates or match.symptom.breadth == BREADTH_ALL_AGENTS:
        return found
    return match._replace(message=next(filter(match.symptom.search, errors), errors[0]), is_from_service=True)


def with_deciding_error(data: ClusterData, trouble: Trouble, said: Testimony, row: Cause | None) -> Testimony:
    """Make that error the message to quote and to explain."""
    stack = error_stack(data, trouble)
    symptom = row.symptom if row and row.basis.names_cause else None
    if not stack or (symptom and not stack[0].has_code):  # traces have errors in normal operation, too
        return said
    errors = tuple(map(_quoted_error, stack))
    whole = errors[0]._replace(words=" ".join(error.words for error in errors))  # the file and the reason stand apart
    is_explained = symptom is not None and any(symptom.search(error.words) for error in (*errors, whole))
    return said._replace(headline=None if is_explained else errors[0], quoted=errors, to_explain=(whole,))


def _quoted_error(error: VendorError) -> ProgramMessage:
    file, number, text = error.line
    return _quoted(error.message)._replace(source=Source(file, number), words=error.words, text=text)


def instance_causes(data: ClusterData, trouble: Trouble, known: Cause) -> Iterator[Cause]:
    """Yield what ended or stalled the instance.  `known` is what its row or its rule says."""
    if move := arrival_of_central_services(data, trouble):
        yield Cause(
            kind=CauseKind.INSTANCE,
            basis=Basis.STATED,
            confidence=LIKELY,
            clause=Phrase("it ended as designed when {resource} started there", resource=move.resource),
            sources=move.sources,
            fix=(
                Step(
                    Phrase("Nothing needs repair: enrepserver exits once the enqueue server has taken its lock table.")
                ),
            ),
            key=("handed over",),
        )
    elif end := first_end(data, trouble):
        yield _with_reason_for_abort(data, trouble, end, _cause_of_end(data, trouble, end))
    elif trouble.operation == "monitor" and not trouble.timed_out:
        yield from _causes_of_exit(data, trouble, known)
    if trouble.timed_out or (known.symptom and known.symptom.waits):
        yield from _causes_of_stall(data, trouble, known)


def _with_reason_for_abort(data: ClusterData, trouble: Trouble, end: InstanceEnd, cause: Cause) -> Cause:
    """Quote the error before a SIGABRT, which a program sends itself when it cannot go on."""
    if end.signal != "SIGABRT" or end.command:
        return cause
    for error in error_stack(data, trouble)[:1]:
        if error.message is not end.message and error.message.time_us <= end.message.time_us:
            return cause._replace(basis=Basis.QUOTED, confidence=CAUSE_UNKNOWN, message=_quoted_error(error), fix=())
    return cause


def _causes_of_exit(data: ClusterData, trouble: Trouble, known: Cause) -> Iterator[Cause]:
    """Yield the process that ended first, or how the monitor failed, with the error in the traces."""
    errors, exited = error_stack(data, trouble), first_exit(data, trouble)
    dead_process = errors[0].dead_process if errors else None
    if exited is None and dead_process is None and (known.symptom or not errors):
        return
    step = Step(Phrase("Give the quoted lines to the instance's administrator, or to the vendor."))
    cause = known._replace(kind=CauseKind.INSTANCE, basis=Basis.NONE, symptom=None, fix=(step,))
    if exited:
        process, report = exited
        cause = cause._replace(
            clause=Phrase("{process} exited", process=process), message=_quoted(report), key=(process,)
        )
    if errors:
        cause = cause._replace(basis=Basis.QUOTED, message=_quoted_error(errors[0]), key=errors[0].message.shape[1:])
    if dead_process:
        clause = Phrase("its process {process} died unexpectedly", process=dead_process)
        cause = cause._replace(basis=Basis.STATED, confidence=LIKELY, clause=clause, key=(dead_process,))
    yield cause


def _quoted(message: LogMessage) -> ProgramMessage:
    return ProgramMessage(
        source=message.source,
        words=clause_of(message.text.partition("\n")[0]),
        level=LogLevel.ERROR,
        origin=MessageOrigin.AGENT if message.resource else MessageOrigin.SERVICE,
        speaker=message.origin if message.origin and message.origin.startswith("/") else str(message.program),
        time_us=message.time_us,
        text=message.lines[0].text,
    )


def _cause_of_end(data: ClusterData, trouble: Trouble, end: InstanceEnd) -> Cause:
    clause, sources = _end_clause(end), [end.message.source]
    if end.command and end.command.message is not end.message:
        words = {"what": clause, "user": end.command.user, "account": end.command.account}
        if end.signal:
            clause = Phrase("{what}, just after {user} ran kill", **words)
        else:
            clause = Phrase("{what}, just after {user} ran a command as {account}", **words)
        sources.append(end.command.message.source)
    elif end.kind is not EndKind.CRASHED and (end.command is None or end.command.user == "root"):
        job = _job_at(data, trouble, end_of_moment(end.message.time_us))
        if job:
            clause = Phrase("{what}, after {occasion}", what=clause, occasion=job.clause)
            sources.append(job.texts[0].source)
    when = Phrase("The instance began to go down at {time}.", time=format_time(end.message.time_us))
    return Cause(
        kind=CauseKind.INSTANCE,
        basis=Basis.STATED,
        confidence=LIKELY,
        clause=clause,
        message=_quoted(end.message),
        sources=tuple(sources),
        parts=(Part(Aspect.CAUSE, when, quotes(data, sources[::-1])),),
        fix=tuple(_steps_for_end(trouble, end)),
        key=(end.kind.value, str(end.process)),
    )


def _end_clause(end: InstanceEnd) -> Phrase:
    process = end.process or Phrase("one of its processes")
    user = end.command.user if end.command and end.command.message is end.message else None
    if end.kind is EndKind.STOPPED:
        if user:
            return Phrase("{user} stopped it outside the cluster", user=user)
        return Phrase("it was stopped outside the cluster")
    if end.kind is EndKind.ROLE_CHANGED:
        return Phrase("{user} ran {command} outside the cluster", user=user, command=process)
    if end.kind is EndKind.UNIT_STOPPED:
        return Phrase("its unit {unit} was stopped outside the cluster", unit=process)
    return _death_clause(end, process, user)


def _death_clause(end: InstanceEnd, process: str, user: str | None) -> Phrase:
    if end.kind is EndKind.OUT_OF_MEMORY:
        return Phrase("the kernel killed {process} for lack of memory", process=process)
    if end.kind is EndKind.CRASHED:
        return Phrase("{process} crashed ({signal|core dump})", process=process, signal=end.signal)
    if user:
        return Phrase("{user} killed {process}", user=user, process=process)
    return Phrase("{process} was killed (SIGKILL)", process=process)


def _steps_for_end(trouble: Trouble, end: InstanceEnd) -> Iterator[Step]:
    words = {"resource": trouble.resource, "node": trouble.node, "time": format_time(end.message.time_us)}
    if end.kind is EndKind.ROLE_CHANGED:
        yield Step(
            Phrase("Change the replication by hand only while {resource} is in maintenance mode.", **words),
            purpose=Purpose.PREVENT,
        )
    elif end.command or end.kind in (EndKind.STOPPED, EndKind.UNIT_STOPPED):
        step = Step(
            Phrase(
                "Put {resource} in maintenance mode before a person or a job stops it, and start it again before that mode ends."
                " Otherwise the cluster treats the stop as a failure.",
                **words,
            ),
            purpose=Purpose.PREVENT,
        )
        if trouble.agent_type == "SAPInstance" and end.kind is EndKind.STOPPED:
            connector = Phrase(
                "Set up SAP's cluster connector (service/halib in the instance profile), which passes sapcontrol's requests on to the cluster."
            )
            step = step.or_else(Step(connector))
        yield step
    elif end.kind is EndKind.OUT_OF_MEMORY:
        yield Step(Phrase("Limit whatever used up the memory on {node|the node} at {time}, or add memory.", **words))
    elif end.kind is EndKind.KILLED:
        yield Step(
            Phrase("Find out who or what sent the signal on {node|the node} at {time}.", **words), kind=StepKind.SEARCH
        )
    else:
        yield Step(
            Phrase(
                "Send the vendor the traces and any core dump of {time}, and ask whether a patch fixes this crash.",
                **words,
            ),
            purpose=Purpose.PREVENT,
        )


def _causes_of_stall(data: ClusterData, trouble: Trouble, known: Cause) -> Iterator[Cause]:
    if report := stalled_dependency(data, trouble):
        if report.program == "kernel":
            instruction = Phrase(
                "Find out why the NFS server did not respond. Check which of the instance's directories it holds:"
            )
            fix: Steps = (Step.search(instruction, system.MOUNTS.on(trouble.node)),)
        else:
            fix = (
                Step(
                    Phrase(
                        "Find out why the directory server did not respond. Switching to the instance's account can wait for it, so keep that account and its groups local."
                    ),
                    kind=StepKind.SEARCH,
                ),
            )
        yield Cause(
            kind=CauseKind.INSTANCE,
            basis=Basis.QUOTED,
            confidence=CAUSE_UNKNOWN,
            clause=Phrase("its agent timed out"),
            message=_quoted(report)._replace(origin=MessageOrigin.BYSTANDER),
            fix=fix,
            key=(str(report.program),),
        )
    elif trouble.time_us and (job := _job_at(data, trouble, trouble.time_us)) and job.is_job:
        doubt = Phrase(
            "Only the timing points to {job}. Check whether it freezes or overloads what the instance uses.",
            job=job.name,
        )
        yield known._replace(
            kind=CauseKind.INSTANCE,
            basis=Basis.NONE,
            clause=Phrase("{what} while {job} was running", what=known.clause, job=job.name),
            parts=(Part(Aspect.OPEN, doubt, quotes(data, [job.texts[0].source])),),
            fix=(),
        )


def _job_at(data: ClusterData, trouble: Trouble, time_us: int) -> Activity | None:
    """Return the only job that had begun shortly before a time, and was still running or had only just begun."""
    jobs = {}
    for job in evidence_on(data, trouble).activities_since(time_us - CAUSE_TO_EFFECT):
        age_us = time_us - job.begin_us
        if job.change or job.is_stop or job.name.startswith("SAP") or not 0 <= age_us <= CAUSE_TO_EFFECT:
            continue
        if was_running(job, time_us) or age_us <= QUICK_COMMAND:
            jobs[job.name] = job
    return jobs.popitem()[1] if len(jobs) == 1 else None
