"""A step warns of the interruptions that its rehearsal does not carry out, but cannot rule out."""

import pytest

from tests.plan.scheduler.judge import plan_for
from tests.plan.scheduler.outages import TwoGroups

pytestmark = pytest.mark.commands


@pytest.fixture
def cluster(tmp_path):
    """Give a cluster in maintenance mode, in which all runs but web_app."""
    cluster = TwoGroups(0, tmp_path).cluster
    meta = "crm_resource --resource web_app --meta"
    cluster.run(f"{meta} --set-parameter target-role --parameter-value Stopped", ())
    cluster.settle()
    cluster.run(f"crm_attribute --name maintenance-mode --update true && {meta} --delete-parameter target-role", ())
    return cluster


def end_of_maintenance(cluster):
    """Return the step for that, and what Pacemaker then stops."""
    plan = plan_for(cluster.path)
    (step,) = (step for step in plan if any(each["action"]["name"] == "maintenance-mode" for each in step["commands"]))
    cluster.run("crm_attribute --name maintenance-mode --update false", ())
    return step, {name for name, _ in cluster.settle()}


def test_a_parameter_that_changed_during_maintenance_restarts_its_resource_and_those_after_it(cluster):
    cluster.run("crm_resource --resource db_app --set-parameter state --parameter-value /run/other", ())
    step, stopped = end_of_maintenance(cluster)
    assert stopped == {"db_app", "web_ip"}
    assert "This may interrupt db_app and web_ip." in step["text"]
    assert "No running service" not in step["outcome"]["text"]


def test_unchanged_resources_get_no_warning(cluster):
    step, stopped = end_of_maintenance(cluster)
    assert not stopped
    assert {each["effect"] for each in step["commands"]} == {"changes"}
