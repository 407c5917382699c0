"""Gives `ha-report why` the steps against one of the scheduler's reasons, such as a ban, outside any plan.

As in a plan, a command is labelled with what it may interrupt, such as "interrupts web".
"""

from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.diagnosis.reason_chain.remedies import remedies
from ha_report.placement.reasons.reason import Reason
from ha_report.plan.outcomes import with_outcomes
from ha_report.results.step import Steps


def labelled_remedies(data: ClusterData, reason: Reason) -> Steps:
    """Return the steps that remove `reason`, each command with what it may interrupt if it is run now.

    A question may be about the past, so the steps stay even if the rehearsal finds nothing left for them to do.
    """
    steps = remedies(data, reason)
    # Keep the labels that the rehearsal puts on the commands, but not its prediction ("The cluster then starts ...").
    labelled = tuple(replace(step, outcome=None) for step in with_outcomes(data, steps))
    return labelled or steps  # the rehearsal drops each step that has nothing left to do
