"""Finds the members of a group that are stopped because an unmanaged member holds the group on a closed node.

Sources: Pacemaker Explained, on groups and is-managed.  An unmanaged resource stays where it runs, even in standby.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.grouping import grouped
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.unmanaged import maintenance_checks, manage_again
from ha_report.diagnosis.rules.held_back.start_refused import not_started_finding
from ha_report.history.settings.folds import is_unmanaged
from ha_report.history.waiting_resources import earlier_members
from ha_report.incidents.present_state import present_state
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.placement.cib_at_time import latest_cib
from ha_report.placement.reasons.without_cib import obstacles_without_cib
from ha_report.results.finding import Finding
from ha_report.results.step import Step


def pinned_group_findings(data: ClusterData, stopped: list[str]) -> Iterator[Finding]:
    """Yield a finding for each group whose `stopped` members cannot join an unmanaged member.  A CIB tells more."""
    if latest_cib(data):
        return
    for anchors, names in grouped(stopped, lambda name: _unmanaged_before(data, name)).items():
        if not anchors:
            continue
        node = present_state(data).location(anchors[0]).running[0]
        reasons = obstacles_without_cib(data, names[:1]).get(node)
        if not reasons:
            continue
        words = {"resource": anchors[0], "node": node}
        why = Phrase("{resource} is not managed, which holds the group on {node}", **words)
        cause = Phrase("{obstacle}, so the rest of the group cannot start there.", obstacle=reasons[0].text)
        sentence = Phrase("Let the cluster manage {resource} again, so that the group can leave {node}:", **words)
        steps = (Step.run(sentence, *manage_again(data, *anchors)), *maintenance_checks(data, *anchors))
        evidence = (*status_line_of(data, anchors[0], "unmanaged"), *status_line_of(data, names[0], "Stopped"))
        yield not_started_finding(data, names, why, cause, evidence, steps)


def _unmanaged_before(data: ClusterData, name: str) -> tuple[str, ...]:
    """Return the members before `name` in a group that run on one node, and are not managed."""
    present = present_state(data)
    running = (member for member in earlier_members(data, name) if len(present.location(member).running) == 1)
    return tuple(member for member in running if is_unmanaged(data, member))
