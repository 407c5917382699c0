"""What a node's own recorder shows of the time in which the others did not hear from it."""

from collections.abc import Sequence
from enum import Enum, auto
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.configured_tolerances import longest_detection_us, loss_detection_us
from ha_report.cluster.nodes.token_timeout import token_timeout_at
from ha_report.cluster.time_tolerances import CLOCK_SKEW, RECORDER_TICKS
from ha_report.common.phrases import duration_text, format_time
from ha_report.common.times import MILLISECOND, SECOND
from ha_report.common.translation import Phrase
from ha_report.evidence.troubles.from_lost_nodes import NodeTrouble
from ha_report.evidence.troubles.model import Trouble
from ha_report.files.recorder_format import TICK_S
from ha_report.logs.reader.recorder_lines import RecorderLine, records_between, records_of

_DETECTION = 2.2  # token timeouts from the silence to its report: the token, then the consensus
_MEMORY_PRESSURE, _IO_PRESSURE, _SWAPPED_PAGES = 40, 70, 1000
_COROSYNC_HELD = ("stopped", "blocked", "queued", "still")


class SilenceKind(Enum):
    """How a node fell silent."""

    RAN_ON = auto()
    STOOD_STILL = auto()  # and went on afterwards
    COROSYNC_HELD = auto()  # while the rest of the node ran
    STOPPED = auto()  # its record ends, and goes on only after a boot


class NodeSilence(NamedTuple):
    """What the recorder saw."""

    kind: SilenceKind
    observation: str
    lines: tuple[RecorderLine, ...]  # the deciding sample; after a stop, also the next start
    shortage: str | None = None  # "cpu", "memory" or "io"


def silence_of(data: ClusterData, trouble: Trouble) -> NodeSilence | None:
    """Return what a lost node did; None if the record does not tell."""
    if not isinstance(trouble, NodeTrouble) or trouble.request:
        return None
    node, noticed_us = trouble.node, trouble.time_us
    token = token_timeout_at(data, node, noticed_us)
    token_us = round(token.length_ms * MILLISECOND) if token else 0
    since_us = noticed_us - round(_DETECTION * token_us) - RECORDER_TICKS
    if pause := _pause(data, node, since_us, noticed_us, token_us):
        return pause
    before = records_between(
        data, node, since_us - longest_detection_us(data), noticed_us + RECORDER_TICKS, "sample", "start", "stop"
    )
    samples = _until_restart(before, trouble.boot_end.boot.time_us - CLOCK_SKEW if trouble.boot_end else since_us)
    if not samples:
        return None
    recent = [sample for sample in samples if sample.time_us >= since_us]
    held = [sample for sample in recent if sample.word("corosync") in _COROSYNC_HELD]
    if len(held) > 1 and 2 * len(held) >= len(recent):
        observation = Phrase(
            "the node kept running, but corosync did not run from {time}", time=format_time(held[0].time_us)
        )
        return NodeSilence(SilenceKind.COROSYNC_HELD, observation, (held[0],))
    if trouble.episode and samples[-1].time_us >= noticed_us - token_us + CLOCK_SKEW:
        return _ran_on(data, node, recent)
    return _stop(data, node, samples[-1]) if recent or not token else None


def _pause(data: ClusterData, node: str | None, since_us: int, noticed_us: int, token_us: int) -> NodeSilence | None:
    """Return a delay of the recorder's tick in a period that is long enough to lose a node."""
    for sample in _late_samples(data, node):
        late_us = round(sample.number("lateness") * SECOND)
        if late_us + TICK_S * SECOND >= token_us and since_us <= sample.time_us <= noticed_us + late_us:
            observation = Phrase(
                "the recorder could not run for {length}, until {time}",
                length=duration_text(late_us / SECOND),
                time=format_time(sample.time_us),
            )
            return NodeSilence(SilenceKind.STOOD_STILL, observation, (sample,), _shortage(sample))
    return None


def stalled_samples(data: ClusterData, node: str, noticed_us: int) -> list[RecorderLine]:
    """Return the samples which show that a node could not hear the others just before it missed one."""
    samples = records_between(data, node, noticed_us - loss_detection_us(data), noticed_us + RECORDER_TICKS, "sample")
    return [line for line in samples if line.number("lateness") >= TICK_S or line.word("corosync") in _COROSYNC_HELD]


@per_cluster
def _late_samples(data: ClusterData, node: str | None) -> list[RecorderLine]:
    return [line for line in records_of(data, node) if line.kind == "sample" and line.number("lateness") >= TICK_S]


@per_cluster
def _starts(data: ClusterData, node: str) -> dict[RecorderLine, RecorderLine]:
    """Return each start of the recorder by the sample or stop before it."""
    starts, last = {}, None
    for line in records_of(data, node):
        if line.kind == "start" and last:
            starts[last] = line
        if line.kind in ("sample", "start", "stop"):
            last = line
    return starts


def _until_restart(lines: Sequence[RecorderLine], time_us: int) -> list[RecorderLine]:
    """Return the samples of the recorder that ran at a time: a node can be back before the others miss it."""
    samples = []
    for line in lines:
        if line.kind == "sample":
            samples.append(line)
        elif line.time_us >= time_us:
            break
        else:
            samples = []
    return samples


def _shortage(sample: RecorderLine) -> str | None:
    """Return what a node lacked.  Busy processors or disks are common, and count only if they delayed the tick."""
    if sample.number("memory_pressure") >= _MEMORY_PRESSURE or sample.number("swap_in") >= _SWAPPED_PAGES:
        return "memory"
    if sample.number("lateness") < TICK_S:
        return None
    if 2 * sample.number("queued") >= sample.number("lateness"):
        return "cpu"
    return "io" if sample.number("io_pressure") >= _IO_PRESSURE else None


def _ran_on(data: ClusterData, node: str, samples: Sequence[RecorderLine]) -> NodeSilence | None:
    """Return that all was well on a node.  The clock of a paused virtual machine can stand still too, and jump later."""
    first_us, last_us = samples[0].time_us, samples[-1].time_us
    has_jumped = any(
        line.number("jump")
        for line in records_between(data, node, first_us, last_us + longest_detection_us(data), "sample")
    )
    is_well = all(
        line.word("corosync") == "ran" and line.number("lateness") < 1 and not _shortage(line) for line in samples
    )
    if has_jumped or not is_well:
        return None
    observation = Phrase(
        "the node and its corosync ran without a pause from {begin} to {end}",
        begin=format_time(first_us),
        end=format_time(last_us),
    )
    return NodeSilence(SilenceKind.RAN_ON, observation, (samples[-1],))


def _stop(data: ClusterData, node: str, last: RecorderLine) -> NodeSilence | None:
    start = _starts(data, node).get(last)
    if start is None or boot_time_us(start) < last.time_us - CLOCK_SKEW:
        return None
    observation = Phrase("the recorder wrote nothing from {time} until the next boot", time=format_time(last.time_us))
    return NodeSilence(SilenceKind.STOPPED, observation, (last, start), _shortage(last))


def boot_time_us(start: RecorderLine) -> int:
    """Return when the machine booted on which a recorder started."""
    return start.time_us - round(start.number("uptime") * SECOND)
