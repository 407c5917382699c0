"""The one search for triggers.

Each kind of trouble has its own criteria, from the strongest tie to the weakest.  The first that any activity meets decides.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.diagnosis.cause import Decision
from ha_report.diagnosis.causes.triggers import of_complaints, of_failures, of_losses
from ha_report.diagnosis.causes.triggers.model import Complaint, Loss, Trigger


def triggers_of(data: ClusterData, subject: Decision | Loss | Complaint) -> list[Trigger]:
    """Return what set off a failed operation, a loss or a complaint, in order.  Only a complaint can have several."""
    match subject:
        case Decision():
            by_criterion = of_failures.by_criterion(data, subject)
        case Loss():
            by_criterion = of_losses.by_criterion(data, subject)
        case Complaint():
            by_criterion = of_complaints.by_criterion(data, subject)
    return next(filter(None, by_criterion), [])
