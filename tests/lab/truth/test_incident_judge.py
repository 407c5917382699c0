"""The judge of incidents notices each kind of mistake in a stored history."""

import pytest

from ha_report.common.time_bounds import Bounds
from ha_report.common.times import SECOND
from tests.lab.truth.forms import Form, unpack
from tests.lab.truth.of_incidents import bystander_down, judge_incidents
from tests.lab.truth.recording import Recording
from tests.lab.truth.store import STORED
from tests.lab.truth.trial import facts_and_incidents
from tests.lab.truth.world import World

RUN = STORED / "history-10003"


def test_a_further_service_of_a_busy_lab_may_be_down_only_with_a_node():
    world = World(Recording(RUN))

    def is_false(trouble):
        period = world.done("incident", trouble)[-1].moment.widened(after_s=10)
        return bystander_down("grp_erp was down", period, world).is_failure

    assert is_false("failed")
    assert not is_false("absent")


@pytest.mark.long
def test_a_wrong_number_trouble_or_downtime_fails_the_run(tmp_path):
    first, frozen, *later = facts_and_incidents(unpack(RUN, Form.WHOLE, tmp_path))[1]

    def failures(*second):
        return sum(verdict.is_failure for verdict in judge_incidents([first, *second, *later], Recording(RUN)))

    brief = tuple(outage._replace(length=Bounds(0, SECOND)) for outage in frozen.outages)
    assert failures(frozen) == 0
    assert failures() == 1
    assert failures(frozen._replace(troubles=frozen.troubles[1:])) == 1
    assert failures(frozen._replace(outages=brief)) == 1
    assert failures(frozen._replace(outages=())) == 1
