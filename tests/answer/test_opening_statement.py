"""The headline of an incident that no finding explains."""

import pytest

from ha_report.common.time_bounds import Bounds
from ha_report.common.translation import Phrase
from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import AccountLink, ExplainedLink, IncidentAccount, LinkRole
from ha_report.incidents.chain.openings import opening_statement
from ha_report.wording.statements import Statement


def link(role, kind, node=None):
    statement = Statement(Phrase.joined(["it happened"]), (), ())
    return ExplainedLink(AccountLink(role, Bounds(), statement, kind, node=node))


@pytest.mark.parametrize(
    ("kind", "role", "node", "text"),
    [
        (FactKind.NO_QUORUM, LinkRole.TRIGGER, "red", "it happened after the cluster was stopped on red"),
        (FactKind.NO_QUORUM, LinkRole.TRIGGER, None, "it happened"),
        (FactKind.NO_QUORUM, LinkRole.OBSTACLE, "red", "it happened"),
        (FactKind.FENCING_FAILED, LinkRole.TRIGGER, "red", "it happened"),
    ],
)
def test_only_a_loss_of_quorum_is_put_down_to_the_node_on_which_the_cluster_was_stopped(kind, role, node, text):
    account = IncidentAccount((link(role, FactKind.CHANGED, node), link(LinkRole.FAULT, kind, "blue")))
    assert opening_statement(account).text == text
