"""Tells a monitor of IPaddr2 that found its link dead from one that lacked a program: both return 5."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.software_versions import pacemaker_version, package_version
from ha_report.diagnosis.probes.dead_links import dead_link_fault
from ha_report.diagnosis.probes.inquiry import Inquiry
from ha_report.evidence.troubles.from_failures import trouble_of_failure
from ha_report.history.operations.address_failures import may_be_silent_link_check
from ha_report.history.operations.model import Failure

_FIRST_TO_CHECK_LINK = (4, 17)  # of resource-agents
_OLDEST_PACEMAKER_WITH_IT = (2,)


def is_failed_link_check(data: ClusterData, failure: Failure) -> bool:
    """Say whether a silent monitor found the link dead.  Vendors backport that check, so the files outrank the version."""
    if not may_be_silent_link_check(data, failure):
        return False
    if failure.node and dead_link_fault(inquiry_on(data, failure)):
        return True
    if agents := package_version(data, "resource-agents"):
        return agents >= _FIRST_TO_CHECK_LINK
    pacemaker = pacemaker_version(data)
    return not pacemaker or pacemaker >= _OLDEST_PACEMAKER_WITH_IT


def inquiry_on(data: ClusterData, failure: Failure) -> Inquiry:
    """Return the inquiry into a failure on its own node."""
    return Inquiry(data, trouble_of_failure(data, failure), failure.node or "")
