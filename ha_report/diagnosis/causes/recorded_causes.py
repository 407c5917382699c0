"""The causes that the recorder saw: what an operation waited for, and how a node fell silent."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_tolerances import CLOCK_SKEW, LARGE_CLOCK_SKEW, RECORDER_TICKS
from ha_report.common.phrases import duration_text, format_time, listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.absent_nodes import second_link_advice, stall_steps
from ha_report.diagnosis.advice.lasting_waits import cgroup_steps, continue_steps, holder_steps, thaw_steps
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.from_lost_nodes import NodeTrouble
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.evidence.waited.holders import freezer_of, other_end_of
from ha_report.evidence.waited.node_silence import NodeSilence, SilenceKind, boot_time_us, stalled_samples
from ha_report.evidence.waited.polled_files import polled_file
from ha_report.evidence.waited.recorded_clues import activity, top_user, top_user_for
from ha_report.evidence.waited.slow_runs import LastingWait, kind_of
from ha_report.evidence.waited.wait_words import awaited, awaited_chain, halted_state, top_use, who
from ha_report.history.last_state import is_node_up
from ha_report.incidents.cause_objects import NETWORK
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY
from ha_report.results.claim import Basis
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Purpose, Step, StepKind


def recorded_cause(data: ClusterData, trouble: Trouble, result: Cause) -> Cause | None:
    """Return the cause that the recorder's lines show; `result` is the one that the rule offers."""
    if isinstance(trouble, NodeTrouble):
        return _loss_cause(data, trouble, result)
    wait = evidence_on(data, trouble).wait if trouble.timed_out or trouble.kind is TroubleKind.FENCING else None
    if wait is None:
        return None
    if kind_of(wait.chain[-1]) in ("server", "queue") and evidence_on(data, trouble).stated_wait:
        return None  # the record ends at the server, which says itself what held it up
    if thing := awaited(wait):
        if trouble.timed_out:
            first, *further = awaited_chain(wait)
            chain = Phrase("it timed out waiting for {thing}", thing=first), *further
            clause = Phrase.joined(chain, "; ")
            cause = _with_holder(data, wait, _wait_cause(data, trouble, wait, clause))
            if further and cause.clause is clause:  # nothing else was added to it
                cause = cause._replace(chain=chain)
            return cause._replace(fix=(*_steps_to_release(data, trouble, wait), *cause.fix))
        clause = Phrase("{who} waited for {thing}", who=wait.look.heading.word("agent"), thing=thing)
        return _wait_cause(data, trouble, wait, clause)._replace(basis=Basis.STATED, confidence=LIKELY)
    if not trouble.timed_out or not (wait.kind or wait.look.heading.word("unit")):
        return None
    clause = Phrase("it timed out, as {activity}", activity=activity(wait))
    sources = tuple(line.source for line in wait.lines)
    cause = Cause(CauseKind.WAIT, Basis.NONE, CAUSE_UNKNOWN, clause, sources=sources, parts=(_sightings(data, wait),))
    if polled := polled_file(data, trouble, wait):
        return cause._replace(
            basis=Basis.STATED,
            confidence=LIKELY,
            clause=Phrase.joined([clause, polled.observation], "; "),
            culprit=polled.path,
            sources=(*sources, *polled.sources),
            fix=(Step(polled.step),),
        )
    return cause


def _wait_cause(data: ClusterData, trouble: Trouble, wait: LastingWait, clause: str) -> Cause:
    lines = wait.lines
    if kind_of(wait.chain[-1]) in ("cpu", "memory") and (top := top_user_for(data, trouble.node, wait)):
        clause, lines = Phrase.joined([clause, top_use(top)], "; "), [*lines, top]
    return Cause(
        kind=CauseKind.WAIT,
        basis=Basis.CONFIRMED,
        confidence=CERTAIN if wait.seen > 1 else LIKELY,
        clause=clause,
        culprit=min(wait.objects) or wait.kind,
        node=trouble.node,
        sources=tuple(line.source for line in lines),
        parts=(_sightings(data, wait),),
        fix=(_step(wait, trouble.node),),
        key=(wait.kind, *sorted(wait.objects)),
    )


def _with_holder(data: ClusterData, wait: LastingWait, cause: Cause) -> Cause:
    """Add who froze the file system, or who is at the other end of the pipe, if other files show that."""
    if cause.node is None:
        return cause
    words = {"path": wait.chain[-1].word("object"), "node": cause.node}
    if job := freezer_of(data, cause.node, wait):
        sentence = Phrase(
            "On {node}, {occasion} at {time}. It uses a tool that freezes file systems, and names {path}.",
            occasion=job.clause,
            time=format_time(job.begin_us),
            **words,
        )
        step = Step(
            Phrase(
                "Have {name} thaw {path} well within the timeout, or run it in maintenance mode.",
                name=job.name,
                **words,
            ),
            purpose=Purpose.PREVENT,
        )
        proof = quotes(data, (source for _, source in job.texts[:1] + job.texts[-1:]))
        return cause._replace(
            clause=Phrase("{where} after {occasion}", where=cause.clause, occasion=job.clause),
            parts=(*cause.parts, Part(Aspect.CHANGED, sentence, proof, is_trigger=True)),
            fix=(step,),
        )
    if end := other_end_of(data, cause.node, wait):
        sentence = Phrase(
            "When the files were collected, {who} had {path} among its arguments.", who=end.program, **words
        )
        step = Step(
            Phrase("Find out why {who} no longer served {path} on {node}.", who=end.program, **words),
            kind=StepKind.SEARCH,
        )
        if end.peer:
            unsent = Phrase("It had {count} bytes queued for {address}.", address=end.peer, count=end.unsent)
            sentence = Phrase.joined([sentence, unsent])
            step = Step(
                Phrase("Find out why {address} does not read what {who} sends it.", address=end.peer, who=end.program),
                kind=StepKind.SEARCH,
            )
        return cause._replace(
            clause=Phrase("{text} ({who})", text=cause.clause, who=end.program),
            parts=(*cause.parts, Part(Aspect.CAUSE, sentence, quotes(data, end.sources))),
            fix=(step,),
        )
    return cause


def _steps_to_release(data: ClusterData, trouble: Trouble, wait: LastingWait) -> Iterator[Step]:
    """Yield the steps that end a wait, unless the service runs again or the node is down."""
    node, last = trouble.node, wait.chain[-1]
    runs_again = trouble.lasts is False or present_state(data).is_down(trouble.resource or "") is False
    if node is None or runs_again or is_node_up(data, node) is False:
        return
    kind, blocker = kind_of(last), wait.look.blocker_of(last)
    if kind == "frozen-mount" and last.word("object"):
        yield from thaw_steps(node, last.word("object"))
    elif kind in ("lock", "stopped") and blocker:
        yield from holder_steps(node, who(blocker), blocker.word("pid"))
    elif kind == "stopped":
        yield from continue_steps(node, who(last), last.word("pid"))
    elif kind == "frozen":
        yield from cgroup_steps(node, who(last))


def _sightings(data: ClusterData, wait: LastingWait) -> Part:
    seen = Phrase(
        "The recorder found {program} in this state in {seen} of {looks} snapshots.",
        program=wait.chain[0].word("program"),
        seen=wait.seen,
        looks=wait.looks,
    )
    return Part(Aspect.CAUSE, seen, quotes(data, [wait.chain[0].source]), needs_context=True)


def _step(wait: LastingWait, node: str | None) -> Step:
    """Return what to do about the end of a chain, even if the wait is long over."""
    last = wait.chain[-1]
    kind, blocker = kind_of(last), wait.look.blocker_of(last)
    name = last.word("object")
    when = {"node": node, "time": format_time(last.time_us)}
    if kind in ("stopped", "frozen"):
        return Step(
            Phrase(
                "Find out who had suspended {who} on {node} at {time}. Use maintenance mode for such work.",
                who=who(last),
                **when,
            ),
            kind=StepKind.SEARCH,
        )
    if kind == "lock" and blocker:
        return Step(
            Phrase("Have {who} hold the lock for less time, or let the operation do without it.", who=who(blocker)),
            purpose=Purpose.PREVENT,
        )
    if kind == "dns":
        return Step(
            Phrase(
                "Find out why the name servers did not answer {node} at {time}. So that the cluster does not depend on them, put the names that it uses into /etc/hosts.",
                **when,
            ),
            kind=StepKind.SEARCH,
        )
    if kind in ("connect", "peer"):
        return Step(
            Phrase(
                "Find out why {address} did not answer {node} at {time}: the server, or the network to it.",
                address=name,
                **when,
            ),
            kind=StepKind.SEARCH,
        )
    if kind == "queue" and blocker:
        return Step(
            Phrase(
                "Find out what kept {who} busy on {node} at {time}, and whether it has enough workers.",
                who=who(blocker),
                **when,
            ),
            kind=StepKind.SEARCH,
        )
    if kind.endswith("-limit") or last.word("io_limit"):
        return Step(
            Phrase(
                "Raise the limit of {group} on {node}, or move other work out of it.",
                group=last.word("io_limit") or name or Phrase("the cgroup of {who}", who=who(last)),
                node=node,
            )
        )
    if kind in ("cpu", "memory"):
        return _limit_load_step(node)
    if kind == "frozen-mount":
        return Step(
            Phrase("Find out which snapshot or backup had frozen {path} on {node} at {time}.", path=name, **when),
            kind=StepKind.SEARCH,
        )
    subject = name if name.startswith("/") and not blocker else who(blocker or last)
    return Step(
        Phrase("Find out what held up {subject} on {node} at {time}.", subject=subject, **when), kind=StepKind.SEARCH
    )


def _limit_load_step(node: str | None) -> Step:
    return Step(Phrase("Limit that load on {node}, or give the node more capacity.", node=node))


def _loss_cause(data: ClusterData, trouble: NodeTrouble, result: Cause) -> Cause | None:
    episode, silence = trouble.episode, evidence_on(data, trouble).silence
    if (
        silence is None
        or result.basis.names_cause
        or (trouble.boot_end and (trouble.boot_end.panic or trouble.boot_end.sbd_problems))
    ):
        return None
    if episode and episode.onset not in (Onset.LOST, Onset.ABRUPT, Onset.CUT_OFF):
        return None
    cause = Cause(CauseKind.WAIT, Basis.STATED, CERTAIN, "", sources=tuple(line.source for line in silence.lines))
    if silence.shortage:
        return _starvation(data, trouble, silence, cause)
    if silence.kind is SilenceKind.STOOD_STILL:
        seconds = silence.lines[0].number("lateness")
        steps = stall_steps(data, trouble.node, seconds, silence.lines[0].time_us)
        return cause._replace(
            clause=Phrase("the whole node was frozen for {length}", length=duration_text(seconds)), fix=tuple(steps)
        )
    if silence.kind is SilenceKind.COROSYNC_HELD:
        return _held_corosync(
            data, trouble, cause._replace(clause=silence.observation, basis=Basis.NONE, confidence=CAUSE_UNKNOWN)
        )
    if silence.kind is SilenceKind.STOPPED:
        return _sudden_stop(trouble, silence, cause)
    reporters = sorted({event.writer for event in episode.departure.reports if event.writer}) if episode else []
    stalls = [stalled_samples(data, node, trouble.time_us) for node in reporters]
    if stalls and all(stalls):
        clause = Phrase("it kept running, but {nodes}, which reported the loss, had stalled", nodes=listed(reporters))
        sources = (*cause.sources, stalls[0][0].source)
        steps = stall_steps(data, reporters[0], None, trouble.time_us)
        return cause._replace(clause=clause, confidence=LIKELY, sources=sources, fix=tuple(steps))
    clause = Phrase("it kept running, but was cut off from the cluster")
    fix = tuple(_network_steps(data, trouble, reporters))
    return cause._replace(clause=clause, confidence=LIKELY, culprit=NETWORK, fix=fix)


def _network_steps(data: ClusterData, trouble: NodeTrouble, reporters: list[str]) -> Iterator[Step]:
    yield Step(
        Phrase(
            "Find out what happened to the network between {nodes} just before {time}: switches, routes and firewalls.",
            nodes=listed([trouble.node, *reporters]),
            time=format_time(trouble.time_us),
        ),
        kind=StepKind.SEARCH,
    )
    yield from second_link_advice(data)


def _starvation(data: ClusterData, trouble: NodeTrouble, silence: NodeSilence, cause: Cause) -> Cause:
    """Return a shortage as how the machine went down: it says more than corosync's own report of the pause."""
    if silence.shortage == "cpu":
        clause = Phrase("it was starved of processor time")
    elif silence.shortage == "io":
        clause = Phrase("it was starved of disk I/O")
    else:
        clause = Phrase("it was starved of memory")
    sources = cause.sources
    if top := top_user(data, trouble.node, silence.shortage or "", silence.lines[0].time_us + RECORDER_TICKS):
        clause, sources = Phrase.joined([clause, top_use(top)], "; "), (*sources, top.source)
    fix = (_limit_load_step(trouble.node),)
    return Cause(CauseKind.MACHINE, Basis.CONFIRMED, LIKELY, clause, sources=sources, fix=fix, culprit=silence.shortage)


def _held_corosync(data: ClusterData, trouble: NodeTrouble, unexplained: Cause) -> Cause:
    wait = evidence_on(data, trouble).wait
    if wait is None or (thing := awaited(wait)) is None:
        return unexplained
    clause = Phrase("{who} waited for {thing}", who="corosync", thing=thing)
    if wait.kind in ("stopped", "frozen"):
        clause = Phrase("{who} was {state}", who="corosync", state=halted_state(wait.look, wait.chain[0]))
    return _wait_cause(data, trouble, wait, Phrase("it kept running, but {why}", why=clause))._replace(
        kind=CauseKind.MACHINE
    )


def _sudden_stop(trouble: NodeTrouble, silence: NodeSilence, cause: Cause) -> Cause | None:
    """Return how a node ended.  From within, a pause that lasts until the fencing looks the same as a loss of power."""
    last, start = silence.lines
    logged_us = trouble.boot_end.boot.last_us if trouble.boot_end else None
    if logged_us and last.time_us + RECORDER_TICKS < logged_us < boot_time_us(start):
        return None  # only the recorder, or its disk, had stopped
    fenced = trouble.episode.fenced if trouble.episode else None
    own_boot_until_us = (
        min(fenced.begin_us - CLOCK_SKEW, trouble.time_us) if fenced else last.time_us + LARGE_CLOCK_SKEW
    )
    if boot_time_us(start) < own_boot_until_us:
        clause = Phrase("it ended abruptly and booted again, as after a crash or a reset")
    else:
        clause = Phrase("it hung or lost power")
    return cause._replace(basis=Basis.NONE, confidence=CAUSE_UNKNOWN, clause=clause)
