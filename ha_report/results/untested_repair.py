"""Names the step for nodes on which a resource has not started since a repair."""

from ha_report.results.finding import Finding
from ha_report.results.step import Purpose

UNTESTED_REPAIR = "untested repair"  # the name of the step
TEST_ONLY = "test only"  # in the name of a step for nodes that have got the repair


def nodes_awaiting_test(finding: Finding) -> tuple[str, ...]:
    """Return the nodes of `finding` that have been repaired, if a test there is all that is left to do."""
    name = _name_of_only_step(finding)
    if name[:2] != (UNTESTED_REPAIR, TEST_ONLY):
        return ()
    _kind, _state, _resource, *nodes = name
    return tuple(map(str, nodes))


def nodes_awaiting_repair(finding: Finding) -> tuple[str, ...]:
    """Return the nodes of `finding` that may lack the repair made elsewhere, if checking that is all that is left."""
    name = _name_of_only_step(finding)
    if name[:2] != (UNTESTED_REPAIR, finding.resource):
        return ()
    _kind, _resource, *nodes = name
    return tuple(map(str, nodes))


def _name_of_only_step(finding: Finding) -> tuple[object, ...]:
    names = [step.name for step in finding.steps if step.purpose is not Purpose.PREVENT]
    return names[0] if len(names) == 1 else ()
