"""On the lab's recorded runs, the timeline agrees with the facts, and the table of nodes with the state lines."""

import pytest

from ha_report.cluster.model.core import ACTIVE_NODE_STATES
from ha_report.common.times import SECOND, microseconds
from ha_report.facts.all_facts import fact_with_id
from ha_report.history.final_status import members_of
from ha_report.views.node_cards import node_cards
from ha_report.views.timeline.build_timeline import build_timeline
from reports.timeline.lane_members import with_members
from tests.lab.truth.store import STORED
from tests.support.cluster_data import data_of
from tests.support.long_cases import first_is_quick


def bars_beyond_their_facts(data):
    """Yield the bars that begin before all of their facts or end after them, by more than the precision of syslog."""
    timeline = build_timeline(data, [], None, for_terminal=False)
    bars = [(lane.name, bar) for lane in with_members(timeline.lanes) for bar in lane.bars if bar.facts]
    assert bars
    for name, bar in bars:
        begins, ends = zip(*(fact_with_id(data, fact_id).span for fact_id in bar.facts), strict=True)
        if microseconds(bar.begin) < min(begins) - SECOND or microseconds(bar.end) > max(ends) + SECOND:
            yield name, bar.state, bar.facts


@pytest.mark.in_turns(always=[min(STORED.iterdir())])
@pytest.mark.parametrize("run", first_is_quick({run.name: run for run in sorted(STORED.iterdir())}))
def test_bars_and_node_states_agree_with_the_rest_of_the_report(run):
    with data_of(run / "in") as data:
        assert list(bars_beyond_their_facts(data)) == []
        nodes, members = [card.node for card in node_cards(data, ())], members_of(data)
    online = {node.name for node in nodes if (node.state or "").startswith(ACTIVE_NODE_STATES)}
    assert online.isdisjoint(node.name for node in members.down)
    assert members.is_split or len(online) == members.online
