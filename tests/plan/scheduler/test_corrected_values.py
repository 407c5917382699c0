"""A plan corrects a constraint's misspelt node, and gives a node attribute the value that a rule expects."""

import pytest

from tests.plan.scheduler.judge import flaws_of, plan_for
from tests.plan.scheduler.outages import TwoGroups

pytestmark = pytest.mark.commands


def rule(score, attribute, operation, value):
    expression = f'<expression id="test" attribute="{attribute}" operation="{operation}" value="{value}"/>'
    return f'<rsc_location id="where" rsc="g_web"><rule id="rule" score="{score}">{expression}</rule></rsc_location>'


def outage_with(folder, constraint, *, is_opt_in=False):
    outage, constraints = TwoGroups(0, folder), [constraint]
    if is_opt_in:
        outage.cluster.tool("crm_attribute", "--name", "symmetric-cluster", "--update", "false")
        constraints += (
            f'<rsc_location id="{name}-elm" rsc="{name}" node="elm" score="1"/>' for name in ("g_db", "fence")
        )
    for each in constraints:
        outage.cluster.tool("cibadmin", "--create", "--scope", "constraints", "--xml-text", each)
    return outage


def followed_actions(outage):
    outage.cluster.settle()
    plan = plan_for(outage.cluster.path)
    assert flaws_of(outage, plan) == []
    actions = [each["action"] for step in plan for each in step["commands"] if each["effect"] != "reads"]
    return [(each["verb"], each["name"], each["value"]) for each in actions]


@pytest.mark.parametrize(
    "constraint", ['<rsc_location id="where" rsc="g_web" node="fri" score="9"/>', rule(9, "#uname", "eq", "fri")]
)
def test_a_misspelt_node_is_corrected(tmp_path, constraint):
    outage = outage_with(tmp_path, constraint, is_opt_in=True)
    assert followed_actions(outage) == [("set constraint node", "where", None)]


@pytest.mark.parametrize(
    ("score", "operation", "value", "present", "wanted"),
    [("-INFINITY", "ne", "gold", "glod", "gold"), ("-INFINITY", "eq", "no", "no", "yes"), ("9", "gte", "4", "3", "4")],
)
def test_a_permanent_attribute_is_set_and_the_rule_stays(tmp_path, score, operation, value, present, wanted):
    outage = outage_with(tmp_path, rule(score, "tier", operation, value), is_opt_in=score == "9")
    for node in outage.nodes:
        outage.cluster.tool("crm_attribute", "--node", node, "--name", "tier", "--update", present)
    assert followed_actions(outage) == [("set node attribute", "tier", wanted)]


def test_a_node_that_meets_the_rule_is_preferred_to_relabelling_another(tmp_path):
    outage = outage_with(tmp_path, rule(9, "tier", "eq", "gold"), is_opt_in=True)
    for name, value in (("tier", "gold"), ("standby", "on"), ("maintenance", "on")):
        outage.cluster.tool("crm_attribute", "--node", "fir", "--name", name, "--update", value)
    assert {name for _, name, _ in followed_actions(outage)} == {"standby", "maintenance"}


@pytest.mark.parametrize(
    ("operation", "words"), [("ne", "would accept state=synced"), ("lte", "that the rule expects")]
)
def test_an_attribute_that_a_program_may_set_gets_no_command(tmp_path, operation, words):
    outage = outage_with(tmp_path, rule("-INFINITY", "state", operation, "synced").replace("/>", ' type="string"/>'))
    for node in outage.nodes:
        outage.cluster.set_attribute(node, "state", "stale")
    outage.cluster.settle()
    plan = plan_for(outage.cluster.path)
    assert words in plan[0]["text"]
    assert {each["effect"] for step in plan for each in step["commands"]} == {"reads"}
