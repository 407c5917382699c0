"""Pacemaker's scheduler does what the plans for drawn outages promise."""

import pytest

from tests.plan.scheduler.judge import flaws_of, plan_for
from tests.plan.scheduler.outages import Outage

pytestmark = pytest.mark.commands
CHOSEN_SEEDS = (24, 31, 91)


@pytest.mark.in_turns(always=CHOSEN_SEEDS)
@pytest.mark.parametrize("seed", [*range(1, 21), *CHOSEN_SEEDS])
def test_the_plan_ends_the_outage_as_it_predicts(seed, tmp_path):
    outage = Outage(seed, tmp_path)
    assert flaws_of(outage, plan_for(outage.cluster.path)) == []


def test_the_judge_notices_missing_steps_and_missing_predictions(tmp_path):
    outage = Outage(1, tmp_path)
    silent = [{**step, "outcome": None} for step in plan_for(outage.cluster.path)]
    assert any("still down" in flaw for flaw in flaws_of(outage, []))
    assert any("predicted wrongly" in flaw for flaw in flaws_of(outage, silent))


def test_a_ticket_that_the_site_holds_is_not_blamed(tmp_path):
    outage = Outage(1148, tmp_path)
    assert 'granted="true"' in outage.cluster.path.read_text()
    assert not any("ticket" in step["text"] for step in plan_for(outage.cluster.path))
