"""Words a fault that no finding explains.  Of a "bare outage", the files show only that a service went down."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_tolerances import CLOCK_SKEW, WIDEST_RANGE
from ha_report.common.phrases import abbreviated_list, listed
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id, facts_following
from ha_report.facts.effects import OUTAGES
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import StopCause
from ha_report.incidents.account.model import IncidentAccount, LinkRole
from ha_report.incidents.holds.all_holds import holds_on_node
from ha_report.incidents.holds.model import HoldKind
from ha_report.incidents.present_state import present_state
from ha_report.wording.statements import Statement


def opening_statement(account: IncidentAccount, orderly_stop: Phrase | None = None) -> Statement:
    """Return the sentence that says how the incident of `account` began, with the lines that show this.

    `orderly_stop` is the result of `orderly_stop_text`, such as "The cluster stopped web on node01". The first case
    that applies decides:
    1. The fault is a bare outage, and obstacles explain it: "web had nowhere to run: " and the last obstacle.
    2. There is an `orderly_stop`, and it is known what triggered or ended the incident: that sentence.
    3. The fault is a bare outage, and neither is known: `orderly_stop` or else the fault's own words, followed by
       "ha-report found no reason in these files".
    4. The fault is a loss of quorum, triggered on known nodes: its words, and "after the cluster was stopped on" them.
    5. Otherwise: the fault's own words.
    """
    fault, course = account.fault.link, account.course
    has_obstacle = course.obstacles and not _came_and_went_unexplained(account)
    if fault.kind in OUTAGES and has_obstacle:
        last = course.obstacles[-1]
        return last._replace(text=Phrase("{service} had nowhere to run: {why}", service=course.service, why=last.text))
    has_known_trigger_or_end = course.ended_by is not None or account.has_trigger
    if orderly_stop and has_known_trigger_or_end:
        return fault.statement._replace(text=orderly_stop)
    if fault.kind in OUTAGES and not has_known_trigger_or_end:
        what = orderly_stop or fault.statement.text
        return fault.statement._replace(text=Phrase("{what}; ha-report found no reason in these files", what=what))
    stopped = [link.node for link in account.links if link.role is LinkRole.TRIGGER and link.node]
    if fault.kind is FactKind.NO_QUORUM and stopped:
        text = Phrase(
            "{what} after the cluster was stopped on {nodes}", what=fault.statement.text, nodes=listed(stopped)
        )
        return fault.statement._replace(text=text)
    return fault.statement


def orderly_stop_text(data: ClusterData, account: IncidentAccount) -> Phrase | None:
    """Return a sentence for an `account` that began when the scheduler stopped resources without a failure.

    The fault must consist only of resources going down on one known node, at least one of them because the scheduler
    placed it differently. Otherwise the result is None. The sentence says, in order of preference:
    1. that they were stopped on a node in standby, if the first is still down and the standby lasts;
    2. that they were moved off the node, if each has moved;
    3. that they were stopped on the node.
    """
    stops = [fact_with_id(data, fact_id) for fact_id in account.fault.link.statement.facts]
    is_planned = any(stop.stop_cause is StopCause.PLACEMENT for stop in stops)
    nodes = {stop.node for stop in stops}
    if not is_planned or any(stop.kind is not FactKind.DOWN for stop in stops):
        return None
    if len(nodes) != 1 or None in nodes:
        return None
    node, present = str(nodes.pop()), present_state(data)
    if stops[0].lasts:
        # Add what stopped with them: without a configuration, the members of a group are services of their own.
        for other in present.facts(FactKind.DOWN):
            is_simultaneous = other.node == node and other.begin.is_near(stops[0].begin, CLOCK_SKEW)
            if is_simultaneous and other not in stops:
                stops.append(other)
    words = {"resources": abbreviated_list([str(stop.resource) for stop in stops]), "node": node}
    if stops[0].lasts and any(hold.kind is HoldKind.STANDBY for hold in holds_on_node(data, node)):
        return Phrase("The cluster stopped {resources} on {node}, which is in standby", **words)
    if all(facts_following(data, stop, FactKind.MOVED) for stop in stops):
        return Phrase("The cluster moved {resources} off {node}", **words)
    return Phrase("The cluster stopped {resources} on {node}", **words)


def _came_and_went_unexplained(account: IncidentAccount) -> bool:
    """Say whether the obstacles in `account` must not be given as the reason for the outage.

    That is so if the outage's beginning is known only to within more than `WIDEST_RANGE`, no obstacle remains at the
    end of the files, and nothing that somebody did is known to have ended the outage. The obstacles are then just the
    conditions that precede any start, and the real reason lies in the time that the logs do not show.
    """
    is_held_up = any(link.holds for link in account.links if link.role is LinkRole.OBSTACLE)
    has_begun_unseen = (account.fault.link.time.width_us or 0) > WIDEST_RANGE
    return has_begun_unseen and not (is_held_up or account.course.ended_by)
