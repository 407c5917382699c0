"""A denial of access that somebody has since repaired.

The node's files then look sound.  But a message of that time names the path, and the service started again once the
mode or the owner of that very path had been changed.
"""

from collections.abc import Iterator

from ha_report.cluster.model.changes import Change
from ha_report.cluster.time_tolerances import CLUSTER_REACTION
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry
from ha_report.evidence.validity.changes import changes_to
from ha_report.history.failure_onset import failure_times_us
from ha_report.history.last_state import cluster_nodes
from ha_report.history.operations.failed_and_healthy_periods import last_good_run
from ha_report.history.operations.folded_failures import failures_of_resource
from ha_report.history.run_intervals import next_start
from ha_report.knowledge.confidence import CERTAIN
from ha_report.logs.lines.named_things import Error

_GRANT = lazy_compile(r"(?:\S*/)?ch(?:mod|own|grp) ")
_GRANT_OF_EXECUTION = lazy_compile(r"(?:\S*/)?chmod [ugoa]*\+x ")


def restored_access_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the paths to which a message of `inquiry` was denied access, and whose repair let the service start."""
    denials = (message for message in inquiry.messages if Error.DENIED in message.errors)
    for path in dict.fromkeys(path for message in denials for path in message.paths):
        grants = _successful_grants(inquiry, path)
        if not grants:
            continue
        if all(_GRANT_OF_EXECUTION.match(grant.command_text) for grant in grants):
            title = Phrase("{path} was not executable", path=path)
        else:
            title = Phrase("the permissions of {path} were too strict", path=path)
        sentence = Phrase("It started once the permissions of {path} had been changed.", path=path)
        yield Fault(CERTAIN, path, title, (inquiry.fact(sentence, *grants[0].sources),), ())


def _successful_grants(inquiry: Inquiry, path: str) -> list[Change]:
    """Return each chmod or chown of `path` between the last failure on a node and the next start there, if that lasted."""
    data, resource, failed_us = inquiry.data, inquiry.resource, inquiry.failed_us
    if failed_us is None:
        return []
    starts = (next_start(data, resource, node, failed_us) for node in cluster_nodes(data))
    start = min(filter(None, starts), key=lambda each: each.begin_us, default=None)
    if start is None or start.node is None:
        return []
    run = last_good_run(data, resource, start.node, start.begin_us + 1)
    failures = (each for each in failures_of_resource(data, resource) if each.node == start.node)
    times_us = [time_us for each in failures for time_us in failure_times_us(each) if time_us < start.begin_us]
    has_failed_there = max(times_us, default=0) >= failed_us - CLUSTER_REACTION
    if run is None or run.begin_us < failed_us or not has_failed_there:
        return []
    changes = changes_to(data, start.node, path, max(times_us), start.begin_us)
    return [change for change in changes if _GRANT.match(change.command_text)]
