"""Resources that a status shows as "Stopped (not installed)" or "Stopped (invalid parameter)".

From Pacemaker 2.1.3 on, a probe with one of these results is not listed as a failed action: these words are its only trace.
Sources: `pcmk__native_output_string` in lib/pengine/native.c; `pe__failed_probe_for_rsc`.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import base_name
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.resources import reprobe_command, validate
from ha_report.diagnosis.rules.held_back.start_refused import not_started_finding
from ha_report.history.final_status import last_status
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import LIKELY
from ha_report.results.finding import Finding
from ha_report.results.step import Step

_REASONS = {
    "not installed": Phrase("its agent, or something that the agent needs, is not installed"),
    "invalid parameter": Phrase("its agent found a parameter invalid"),
}


def failed_probe_findings(data: ClusterData, stopped: Sequence[str]) -> Iterator[Finding]:
    """Report each of the `stopped` resources for which the last status gives the result of a probe.

    A probe whose failure is on record has a finding of its own, which knows the node and what the agent said.
    """
    status = last_status(data)
    marked = status.snapshot.marks.flags if status else {}
    probes = (each for each in data.failed_operations if (each.operation, each.interval_ms) == ("monitor", 0))
    recorded = {base_name(probe.resource) for probe in probes}
    for name in (name for name in stopped if name in marked and name not in recorded):
        flags, source = marked[name]
        for result in sorted(flags & _REASONS.keys()):
            steps = (
                Step.search(
                    Phrase("Ask the agent of {resource} what is wrong, and install or correct that:", resource=name),
                    validate(name).on(Place.EACH_NODE),
                ).asking_for_change(),
                Step.run(
                    Phrase("Then have the cluster probe {resource} again:", resource=name), reprobe_command(data, name)
                ),
            )
            details = Phrase(
                "A probe with this result keeps a resource off that node. The status does not name the node."
            )
            yield not_started_finding(
                data, [name], _REASONS[result], details, quotes(data, [source]), steps, confidence=LIKELY
            )
