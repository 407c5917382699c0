"""Turns the faults that Pacemaker does not see into downtime."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import states_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import PROMOTED, Source
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.common.time_bounds import within
from ha_report.common.translation import Phrase
from ha_report.evidence.repeated_errors import collected_us
from ha_report.evidence.unnoticed.all_faults import stops_clients, unnoticed_faults
from ha_report.evidence.unnoticed.model import SLOT_FILLERS, Ailment
from ha_report.evidence.unnoticed.refused_clients import RefusalRun, refusal_runs
from ha_report.facts.lapse import Lapse
from ha_report.history.periods import history_of

# A standby's paused replay costs no downtime, and a run of refusals has its own times.
_CLAUSES = {
    Ailment.COMMITS_WAIT: Phrase("its commits waited for a synchronous standby"),
    Ailment.SUSPENDED: Phrase("one of its processes was suspended"),
    Ailment.READ_ONLY: Phrase("its file system was read-only"),
    Ailment.OUT_OF_MEMORY: Phrase("it refused writes at maxmemory"),
    Ailment.CANNOT_SAVE: Phrase("it refused writes, as it could not save its data"),
    Ailment.NO_SPACE: Phrase("a file system that it writes to was full"),
    Ailment.NO_REPLICA: Phrase("it refused writes, as no replica followed"),
    Ailment.FLOW_CONTROL: Phrase("flow control held up its writes"),
    Ailment.NOT_READY: Phrase("it refused queries (wsrep_ready was OFF)"),
    Ailment.NO_SLOTS: Phrase("it had no connection slot left for clients"),
    Ailment.AT_LIMIT: Phrase("it had as many clients as its configuration allows"),
    Ailment.SILENT: Phrase("it did not answer two status queries in time"),
}
_KINDS_FILLING_SLOTS = {ailment.value for ailment in SLOT_FILLERS}
_KINDS_HOLDING_CLIENTS = (Ailment.COMMITS_WAIT.value, Ailment.FLOW_CONTROL.value)


def ailment_lapses(data: ClusterData) -> Iterator[Lapse]:
    """Yield what the last look found wrong with each resource.  It is surely down only if no instance can serve."""
    faults = unnoticed_faults(data)
    for resource, instances in grouped(faults, lambda instance: instance[0]).items():
        serving = {row.node for row in states_of(data, resource) if row.role in ("Started", *PROMOTED)}
        ailing = [node for _, node in instances if node in serving and faults[resource, node].ailment in _CLAUSES]
        if not ailing:
            continue
        node, fault = ailing[0], faults[resource, ailing[0]]
        period = history_of(data).last(resource).get(node)
        since_us = period.begin_us if period and period.is_exact else None
        why = Phrase(
            "{resource} ran on {node}, but {fault}", resource=resource, node=node, fault=_CLAUSES[fault.ailment]
        )
        yield Lapse(
            resource,
            begin=within(since_us, fault.time_us or collected_us(data) or data.window_us[1]),
            end=None,
            is_certain=serving == {node for node in ailing if stops_clients(data, resource, node)},
            why=why,
            node=node,
            sources=tuple(Source(line.file, line.line) for line in fault.proof),
            kind=fault.ailment.value,
        )


def with_refusals(data: ClusterData, seen: Sequence[Lapse]) -> list[Lapse]:
    """Add the runs of refused clients to what looks have `seen`.  A run dates a lack of slots, and the look proves it.

    If the look shows that clients hang, that is the cause, and the refusals are a symptom.
    """
    full = [lapse for lapse in seen if lapse.kind in _KINDS_FILLING_SLOTS]
    lapses, dated = [], set()
    for run in refusal_runs(data):
        looks = [lapse for lapse in full if _was_seen_during(run, lapse)]
        dated.update(looks)
        own = (Source(line.file, line.line) for line in run.proof)
        sources = (*own, *(source for look in looks for source in look.sources))
        is_certain = any(look.is_certain for look in looks)
        end = None if any(look.end is None for look in looks) else run.end
        # Slots also fill up with clients that hang, so the outage can be older than the first refusal.
        begin = within(None, run.first.time_us) if run.first.row.limit else run.begin
        why = next((look.why for look in looks if look.kind in _KINDS_HOLDING_CLIENTS), run.sentence)
        lapses.append(Lapse(run.resource, begin, end, is_certain, why, run.node, sources))
    return [*lapses, *(lapse for lapse in seen if lapse not in dated)]


def _was_seen_during(run: RefusalRun, look: Lapse) -> bool:
    if (run.resource, run.node, run.first.row.limit) != (look.resource, look.node, "connections"):
        return False
    first_us = look.begin.latest_us or 0
    last_us = (look.end.earliest_us if look.end else None) or first_us
    # A look has the time of the bundle's status, which is not quite when the server was asked, or its log was read.
    return run.first.time_us - ONE_COLLECTION <= first_us and last_us <= run.last.time_us + ONE_COLLECTION
