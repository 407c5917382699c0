"""The sentences on where a service named its old and its new port."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.common.translation import Phrase
from ha_report.evidence.moved_ports import PortChange
from ha_report.results.finding_wording import Aspect, Part
from ha_report.wording.times import time_formatter


def announcement_parts(data: ClusterData, change: PortChange) -> Iterator[Part]:
    """Yield where the service named the old and the new port of `change`."""
    if not change.is_logged:
        return
    for run, ports in ((change.earlier, change.old), (change.run, change.new)):
        port, source = min(ports.items())
        sentence = Phrase(
            "When it started on {node} at {time}, it logged port {port}.",
            node=run.node,
            time=time_formatter(data)(run.begin_us),
            port=str(port),
        )
        yield Part(Aspect.CAUSE, sentence, quotes(data, [source]))
