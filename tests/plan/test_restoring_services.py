"""With a CIB, the planner chooses one way for each service, and says what the cluster will do."""

import pytest

from tests.plan.scheduler.judge import plan_for
from tests.plan.scheduler.outages import pairs, primitive

pytestmark = pytest.mark.bulk

STANDBY = {"standby": "on"}
PROMOTABLE = (
    f'<clone id="ms">{pairs("ms", "meta_attributes", {"promotable": "true"})}{primitive("db", "Stateful")}</clone>'
)


def history(name, task="start", rc=0):
    return (
        f'<lrm_resource id="{name}" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="{name}_last_0"'
        f' operation="{task}" operation_key="{name}_{task}_0" call-id="4" rc-code="{rc}" op-status="0" interval="0"'
        ' transition-key="1:1:0:0" last-rc-change="1790000000"/></lrm_resource>'
    )


def location(name, resource, node, score="-INFINITY"):
    return f'<rsc_location id="{name}" rsc="{resource}" node="{node}" score="{score}"/>'


def node(permanent=None, transient=None, ran=""):
    return permanent or {}, transient or {}, ran


@pytest.fixture
def plan(tmp_path):
    def of(resources, *constraints, options=None, **nodes):
        members = states = ""
        for name, (permanent, transient, ran) in ({"elm": node(), "fir": node()} | nodes).items():
            members += f'<node id="{name}" uname="{name}">{pairs(name, "instance_attributes", permanent)}</node>'
            states += (
                f'<node_state id="{name}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member">'
                f"<transient_attributes>{pairs(f'now-{name}', 'instance_attributes', transient)}</transient_attributes>"
                f"<lrm><lrm_resources>{ran}</lrm_resources></lrm></node_state>"
            )
        properties = pairs("cib", "cluster_property_set", {"stonith-enabled": "false", **(options or {})})
        primitives = "".join(each if "<" in each else primitive(each) for each in resources)
        cib = (
            '<cib validate-with="pacemaker-3.7" crm_feature_set="3.16.1" epoch="1" have-quorum="1" dc-uuid="elm">'
            f"<configuration><crm_config>{properties}</crm_config><nodes>{members}</nodes>"
            f"<resources>{primitives}</resources><constraints>{''.join(constraints)}</constraints></configuration>"
            f"<status>{states}</status></cib>"
        )
        (tmp_path / "cib.xml").write_text(cib.replace("><", ">\n<"))
        return [step for step in plan_for(tmp_path / "cib.xml") if step["purpose"] == "restore"]

    return of


def changes(steps):
    actions = (step["commands"][0]["action"] for step in steps if step["commands"])
    return [" ".join(filter(None, action.values())) for action in actions]


def test_of_two_ways_the_one_that_moves_nothing_else_is_chosen(plan):
    constraints = location("cli-ban-web-on-fir", "web", "fir"), location("home", "mail", "elm", 50)
    [step] = plan(["web", "mail"], *constraints, elm=node(STANDBY), fir=node(ran=history("mail")))
    assert changes([step]) == ["clear bans web fir"]
    assert step["outcome"]["text"] == "The cluster then starts web on fir. No running service is interrupted."


@pytest.mark.parametrize(("banned", "resting"), [("elm", "fir"), ("fir", "elm")])
def test_a_forgotten_ban_is_lifted_before_a_standby_is_ended(plan, banned, resting):
    steps = plan(["web"], location(f"cli-ban-web-on-{banned}", "web", banned), **{resting: node(STANDBY)})
    assert changes(steps) == [f"clear bans web {banned}"]


def test_a_constraint_that_waits_for_ping_is_not_removed(plan):
    rule = '<rule id="r" score="-INFINITY"><expression id="e" attribute="pingd" operation="not_defined"/></rule>'
    constraint = f'<rsc_location id="connected" rsc="web">{rule}</rsc_location>'
    ping = f'<clone id="pings">{primitive("ping", "ping")}</clone>'
    running = node(ran=history("ping").replace("Dummy", "ping"))
    assert "remove constraint connected" not in changes(plan(["web", ping], constraint, elm=running, fir=running))


def test_a_step_that_moves_or_restarts_healthy_services_says_so_and_a_configured_constraint_stays(plan):
    constraints = (
        location("not-here", "web", "fir"),
        location("home", "mail", "elm", 50),
        location("stay", "lists", "fir", 50),
        '<rsc_order id="order" first="mail" then="lists"/>',
    )
    running = node(ran=history("mail") + history("lists"))
    [step] = plan(["web", "mail", "lists"], *constraints, elm=node(STANDBY), fir=running)
    assert changes([step]) == ["set node attribute elm standby"]
    assert step["text"].startswith("This interrupts mail and lists.")
    assert {command["effect"] for command in step["commands"]} == {"interrupts"}
    assert step["outcome"]["text"].endswith("starts web on elm. It moves mail to elm. It restarts lists on fir.")


def test_a_configured_constraint_is_removed_if_nothing_else_helps(plan):
    assert changes(plan(["web"], location("a", "web", "elm"), location("b", "web", "fir"))) == ["remove constraint a"]


def test_every_obstacle_on_the_chosen_node_gets_a_step_and_only_the_last_starts_anything(plan):
    bans = location("cli-ban-web-on-elm", "web", "elm"), location("not-here", "web", "fir")
    steps = plan(["web"], *bans, elm=node(transient=STANDBY))
    assert changes(steps) == ["delete transient attribute elm standby", "clear bans web elm"]
    assert [bool(step["outcome"]) for step in steps] == [False, True]


def test_each_service_gets_its_own_way(plan):
    bans = (location(f"cli-ban-{name}-on-{host}", name, host) for name in ("web", "mail") for host in ("elm", "fir"))
    assert sorted(step["subject"] for step in plan(["web", "mail"], *bans)) == ["mail", "web"]


def test_a_change_of_the_promoted_instance_is_announced(plan):
    [step] = plan(
        ["web", PROMOTABLE],
        location("not-here", "web", "fir"),
        elm=node(STANDBY | {"master-db": 100}),
        fir=node({"master-db": 5}, ran=history("db", "promote")),
    )
    assert step["outcome"]["text"].endswith("It demotes db on fir. It promotes db on elm.")
    assert step["commands"][0]["effect"] == "interrupts"


def test_no_promotion_is_promised_before_the_agent_has_given_a_score(plan):
    [step] = plan([PROMOTABLE], elm=node(STANDBY), fir=node(STANDBY))
    assert step["outcome"]["text"] == "The cluster then starts db on elm."


def test_a_service_that_the_way_displaces_gets_a_way_too(plan):
    constraints = (
        '<rsc_colocation id="apart" rsc="mail" with-rsc="web" score="-INFINITY"/>',
        location("cli-ban-web-on-fir", "web", "fir"),
        location("not-here", "web", "elm"),
    )
    first, second = plan(["web", "mail"], *constraints, elm=node(STANDBY), fir=node(ran=history("mail")))
    assert "It stops mail on fir." in first["outcome"]["text"]
    assert second["outcome"]["text"].startswith("The cluster then starts mail on elm.")


def test_what_the_steps_leave_in_the_way_is_named(plan):
    web = primitive("web", inner=pairs("web", "utilization", {"cpu": 4}))
    steps = plan([web], options={"placement-strategy": "utilization"}, elm=node(STANDBY), fir=node(STANDBY))
    assert steps[-1]["text"].startswith("These steps alone do not bring web back.")
    assert "4 of cpu" in steps[-1]["text"]


def test_many_resources_with_one_cause_share_their_steps(plan):
    names = [f"app{number}" for number in range(30)]
    steps = plan(names, elm=node(ran="".join(history(name, rc=6) for name in names)))
    assert len(steps) <= 6
    assert changes(steps)[-1] == "clear failures"
    assert len(steps[-1]["outcome"]["transitions"]) == len(names)


def test_while_an_operation_runs_a_step_warns_but_promises_nothing(plan):
    starting = history("lists", rc=193).replace('call-id="4"', 'call-id="-1"').replace('status="0"', 'status="-1"')
    constraints = location("not-here", "web", "fir"), location("home", "mail", "elm", 50)
    steps = plan(["web", "mail", "lists"], *constraints, elm=node(STANDBY), fir=node(ran=history("mail") + starting))
    assert steps[0]["text"].startswith("This may interrupt mail.")
    assert not any(step["outcome"] for step in steps)


def test_a_step_warns_that_it_may_interrupt_what_an_earlier_step_has_restored(plan):
    constraints = (
        location("cli-ban-mail-on-fir", "mail", "fir"),
        location("not-here", "web", "fir"),
        *(location(f"home-{name}", name, "elm", 50) for name in ("mail", "lists", "news")),
    )
    # The cluster is about to start news, so nothing is promised.
    steps = plan(["mail", "web", "lists", "news"], *constraints, elm=node(STANDBY), fir=node(ran=history("lists")))
    assert changes(steps)[:2] == ["clear bans mail fir", "set node attribute elm standby"]
    assert steps[1]["text"].startswith("This may interrupt mail and lists.")


@pytest.mark.parametrize(("agent", "is_warned"), [("Filesystem", True), ("Dummy", False)])
def test_a_way_around_a_failure_warns_that_damaged_data_would_follow(plan, agent, is_warned):
    start = history("web", rc=1).replace("_last_0", "_last_failure_0").removesuffix("</lrm_resource>")
    stop = history("web", "stop").replace('call-id="4"', 'call-id="5"').partition(">")[2]
    failed = node(transient={"fail-count-web#start_0": "INFINITY"}, ran=start.replace("Dummy", agent) + stop)
    [step] = plan([primitive("web", agent)], elm=node(STANDBY), fir=failed)
    assert changes([step]) == ["set node attribute elm standby"]
    assert ("only if its data is intact" in step["text"]) is is_warned


def test_the_members_of_a_group_are_cleared_at_once_so_that_it_does_not_move_in_between(plan):
    group = f'<group id="files">{primitive("disk")}{primitive("app")}</group>'
    elm = node(transient={"fail-count-disk#start_0": "INFINITY"}, ran=history("disk", rc=1))
    fir = node(transient={"fail-count-app#start_0": "INFINITY"}, ran=history("disk") + history("app", rc=1))
    [clean_up] = plan([group], elm=elm, fir=fir)[-1]["commands"]
    assert clean_up["command"] == "crm_resource --cleanup --resource files"


def test_a_disabled_guest_node_is_not_enabled_to_get_around_a_failure(plan):
    guest = primitive("vm", inner=pairs("vm", "meta_attributes", {"remote-node": "guest", "target-role": "Stopped"}))
    failed = node(transient={"fail-count-web#start_0": "INFINITY"}, ran=history("web", rc=1))
    assert changes(plan(["web", guest], elm=failed, fir=failed))[-1] == "clear failures web"


def test_a_partial_way_removes_the_other_obstacles_of_its_node(plan):
    web = primitive("web", inner=pairs("web", "utilization", {"cpu": 4}))
    options = {"placement-strategy": "utilization"}
    failed = node(STANDBY, {"fail-count-web#start_0": "INFINITY"}, history("web", rc=1))
    steps = plan([web], location("not-here", "web", "fir"), options=options, elm=failed)
    assert {"clear failures web elm", "set node attribute elm standby"} <= set(changes(steps))
    assert "remove constraint not-here" not in changes(steps)
