"""Clusters in which a resource has failed, and the commands that their reports print."""

from tests.diagnosis.advice.safe_commands import harms_of
from tests.support.cluster_data import diagnosed

BOTH = "Online: [ oak elm ]"


def printed(folder):
    """Return the commands, and the steps that point to a maker's procedure."""
    findings = diagnosed(folder)
    assert [harm for finding in findings for harm in harms_of(finding)] == []
    commands = (line for finding in findings for line in finding.remedy if line.startswith("$ "))
    pointers = (step.sentence for finding in findings for step in finding.steps if step.is_outline)
    return "\n".join([*commands, *pointers])


def failed(agent, operation, reason, parameters=""):
    """Return a function that makes the files of a cluster in a given state, in which `app` has failed on elm."""

    def files(*states, nodes=BOTH, **more):
        instances = "".join(f" app\t({agent}):\t{state}\n" for state in states)
        action = (
            f"Failed Resource Actions:\n* app_{operation}_0 on elm 'error' (1): call=3, status='complete', exitreason='{reason}',"
            " last-rc-change='Mon Sep 14 03:00:00 2026', queued=0ms, exec=9ms\n"
        )
        head = f"Last updated: Mon Sep 14 03:20:00 2026\nCurrent DC: elm - partition with quorum\n{nodes}\n\n"
        status = f"{head}Full list of resources:\n{instances}\n{action}" if states else action
        return {"crm_mon.txt": status, "crm.txt": f"primitive app {agent} params a=b {parameters}\n", **more}

    return files


OUTDATED = failed(
    "ocf:linbit:drbd", "promote", "State change failed: (-2) Need access to UpToDate data", "drbd_resource=r0"
)
