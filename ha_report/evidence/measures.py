"""Finds the measures of a node that were far from its usual around a timeout or its loss."""

from collections.abc import Sequence
from statistics import median_high
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.configured_tolerances import loss_detection_us
from ha_report.cluster.model.core import Evidence, Source
from ha_report.cluster.model.metrics import MEASURES, Metric
from ha_report.cluster.nodes.metric_series import series_around
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import LONGEST_BLIP
from ha_report.common.phrases import duration_text
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.facts.all_facts import fact_with_id
from ha_report.results.trouble_evidence import Clue, Subsystem
from ha_report.wording.measures import measure_name, value_text
from ha_report.wording.times import time_formatter

_MIN_USUAL_SAMPLES = 4
_FAR_FACTOR = 3
_FAR_PERCENTAGE_POINTS = 30  # a share that is usually a half cannot triple
_SUBSYSTEMS = {
    **dict.fromkeys(("cpu_busy", "cpu_pressure", "steal"), Subsystem.PROCESSOR),
    **dict.fromkeys(("memory_pressure", "memory_used", "swap_in", "swap_out"), Subsystem.MEMORY),
    **dict.fromkeys(("io_pressure", "iowait", "blocked", "disk_wait", "disk_busy"), Subsystem.STORAGE),
}
_MAX_CLUES = 4


class Comparison(NamedTuple):
    """One measure during a period, beside its usual value."""

    series: Sequence[Metric]
    during: Sequence[Metric]
    peak: Metric
    usual: float | None  # the median of the other samples; None if they are too few

    @property
    def weight(self) -> float:
        """The peak as a multiple of the lowest value that matters."""
        return self.peak.value / MEASURES[self.peak.measure].notable

    @property
    def is_unusual(self) -> bool:
        """Whether the peak is high enough to matter, and far above the usual value."""
        if self.usual is None or self.weight < 1 or self._is_blip():
            return False
        if MEASURES[self.peak.measure].unit == "%" and self.peak.value >= self.usual + _FAR_PERCENTAGE_POINTS:
            return True
        return self.peak.value >= self.usual * _FAR_FACTOR

    def had_passed(self, time_us: int) -> bool:
        """Say whether a share of the time had been back to normal for more than a moment by then, and stayed so."""
        measure = MEASURES[self.peak.measure]
        if measure.unit != "%" or not measure.is_mean:  # a lack of memory or a lost packet can have a later effect
            return False
        later = [sample.value for sample in self.during if sample.end_us > time_us - LONGEST_BLIP]
        return bool(later) and max(later) <= max(self.usual or 0, measure.notable)

    def _is_blip(self) -> bool:
        """Say whether a mean was only moderately high, and only for a few seconds."""
        measure = MEASURES[self.peak.measure]
        high_us = sum(_length_us(sample) for sample in self.during if sample.value >= measure.notable)
        return measure.is_mean and self.weight < _FAR_FACTOR and high_us < LONGEST_BLIP


def is_stall(trouble: Trouble) -> bool:
    """Say whether a trouble is of a kind that a node under strain can have."""
    return trouble.timed_out or trouble.kind is TroubleKind.LOST_NODE


@per_cluster
def comparisons(data: ClusterData, node: str, period: TimeRange) -> list[Comparison]:
    """Compare each measure, on the device that fared worst; the unusual ones come first, the highest first."""
    compared = filter(None, (_compare(series, period) for series in series_around(data, node, period.end_us)))
    by_measure: dict[str, Comparison] = {}
    for comparison in sorted(compared, key=lambda each: (not each.is_unusual, -each.weight)):
        by_measure.setdefault(comparison.peak.measure, comparison)
    return list(by_measure.values())


def _compare(series: Sequence[Metric], period: TimeRange) -> Comparison | None:
    before = [sample for sample in series if sample.end_us < period.begin_us]
    after = [sample for sample in series if sample.begin_us >= period.end_us]
    during = [sample for sample in series if sample.end_us >= period.begin_us and sample.begin_us < period.end_us]
    if not during and before and period.begin_us - before[-1].end_us <= _length_us(before[-1]):
        during = [before.pop()]  # a node that is reset never completes its last interval
    if not during:
        return None
    # What followed is usual only for want of better: the services may have moved away.
    others = before if len(before) >= _MIN_USUAL_SAMPLES else before + after
    usual = median_high(sample.value for sample in others) if len(others) >= _MIN_USUAL_SAMPLES else None
    return Comparison(series, during, max(during, key=lambda sample: sample.value), usual)


def _length_us(sample: Metric) -> int:
    return sample.end_us - sample.begin_us


def measure_clues(data: ClusterData, trouble: Trouble, first_rank: int = 0) -> tuple[Clue, ...]:
    """Return a clue for each unusual measure; without any, one on how little coarse samples prove."""
    if not (trouble.node and trouble.period and is_stall(trouble)):
        return ()
    compared = [each for each in comparisons(data, trouble.node, trouble.period) if each.usual is not None]
    if heard_us := _last_heard_us(data, trouble):
        compared = [each for each in compared if not (each.is_unusual and each.had_passed(heard_us))]
    if unusual := [comparison for comparison in compared if comparison.is_unusual]:
        return tuple(
            Clue(
                _unusual_sentence(data, each.peak, each.usual or 0),
                _proof(data, each.peak),
                rank=rank,
                is_measure=True,
                subsystem=_SUBSYSTEMS.get(each.peak.measure),
            )
            for rank, each in enumerate(unusual[:_MAX_CLUES], first_rank)
        )
    if compared and all(_length_us(comparison.peak) >= loss_detection_us(data) for comparison in compared):
        during = compared[0].during
        return (Clue(_usual_sentence(data, during), _proof(data, during[0]), rank=first_rank, is_minor=True),)
    return ()


def _last_heard_us(data: ClusterData, trouble: Trouble) -> int | None:
    """Return until when a lost node is known to have answered."""
    if trouble.kind is not TroubleKind.LOST_NODE or not trouble.facts:
        return None
    return fact_with_id(data, trouble.facts[0]).begin.earliest_us


def _proof(data: ClusterData, sample: Metric) -> tuple[Evidence, ...]:
    return (data.quotes.evidence(Source(sample.file, sample.line)),)


def _unusual_sentence(data: ClusterData, peak: Metric, usual: float) -> str:
    clock = time_formatter(data)
    words = {
        "node": peak.node,
        "measure": measure_name(peak),
        "value": value_text(peak.measure, peak.value),
        "usual": value_text(peak.measure, usual),
        "end": clock(peak.end_us),
    }
    if not MEASURES[peak.measure].is_mean:
        return Phrase("{node}'s {measure} was {value} at {end} (usually {usual}).", **words)
    words["begin"] = clock(peak.begin_us)
    return Phrase("{node}'s {measure} averaged {value} from {begin} to {end} (usually {usual}).", **words)


def _usual_sentence(data: ClusterData, during: Sequence[Metric]) -> str:
    clock = time_formatter(data)
    return Phrase(
        "{node} recorded no unusual strain from {begin} to {end}, but averages over {interval} can hide a short stall.",
        node=during[0].node,
        begin=clock(during[0].begin_us),
        end=clock(during[-1].end_us),
        interval=duration_text(_length_us(during[0]) / SECOND),
    )
