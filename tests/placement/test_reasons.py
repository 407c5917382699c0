"""Each reason for which a resource may not run on a node is found, with the element that proves it."""

import hashlib

import pytest

from ha_report.placement.reasons.reason import NodeVerdict
from tests.placement.cibs import (
    FENCE_DEVICE,
    LOST,
    ONLINE,
    answers,
    cib,
    history,
    operation,
    primitive,
    settings,
    started,
    state,
)
from tests.placement.reason_cibs import REASONS
from tests.support.growth import grows_evenly

CLONE = '<clone id="c"><meta_attributes id="cm">{}</meta_attributes>{}</clone>'


@pytest.mark.parametrize("kind", REASONS)
def test_the_first_reason_is_the_one_that_the_cib_has(kind):
    answer = answers(REASONS[kind])["node02"]
    assert (answer.verdict, answer.reasons[0].kind) == (NodeVerdict.MAY_NOT_RUN, kind)


def test_a_reason_knows_the_constraint_and_its_line():
    reason = answers(REASONS["left-by-move"])["node02"].reasons[0]
    assert (reason.element, REASONS["left-by-move"].splitlines()[reason.line - 1]) == (
        "cli-ban-app",
        '<constraints><rsc_location id="cli-ban-app" rsc="app" node="node02" score="-INFINITY"/></constraints></configuration>',
    )


def test_a_chain_is_followed_to_its_end():
    chain = cib(
        primitive("app") + primitive("db") + primitive("disk", target_role="Stopped"),
        '<rsc_order id="a" first="disk" then="db"/><rsc_order id="b" first="db" then="app"/>',
    )
    reason = answers(chain)["node01"].reasons[0]
    assert [reason.element, reason.because[0].element, reason.because[0].because[0].kind] == ["b", "a", "disabled"]


def test_resources_that_need_each_other_end_the_chain():
    circle = cib(
        primitive("app") + primitive("db"),
        '<rsc_colocation id="a" rsc="app" with-rsc="db" score="INFINITY"/>'
        '<rsc_colocation id="b" rsc="db" with-rsc="app" score="INFINITY"/>'
        '<rsc_location id="l" rsc="app" node="node02" score="-INFINITY"/>',
    )
    assert answers(circle, "db")["node02"].verdict == NodeVerdict.MAY_NOT_RUN


def test_stickiness_keeps_a_running_resource_in_place():
    text = cib(primitive("app", resource_stickiness="100"), states=[state("node02", ONLINE, started("app"))])  # fmt: skip
    found = answers(text)
    assert (found["node02"].verdict, found["node02"].stays) == (NodeVerdict.RUNS, True)
    assert (found["node01"].verdict, found["node01"].reasons[0].kind) == (NodeVerdict.MAY_RUN, "stickiness")


LEFT_ALONE = {
    "unmanaged": cib(
        primitive("app", is_managed="false", target_role="Stopped"), states=[state("node02", ONLINE, started("app"))]
    ),
    "maintenance-mode": cib(states=[state("node02", ONLINE, started("app"))], maintenance_mode="true"),
    "stop-failed": cib(states=[state("node02", ONLINE, history("app", operation("app", "stop", rc=1, status=4)))]),
}


@pytest.mark.parametrize("kind", LEFT_ALONE)
def test_an_unmanaged_resource_keeps_running_with_a_reason(kind):
    answer = answers(LEFT_ALONE[kind])["node02"]
    assert (answer.verdict, answer.stays, answer.reasons[-1].kind) == (NodeVerdict.RUNS, True, kind)


def test_a_constraint_outweighs_stickiness():
    text = cib(
        primitive("app", resource_stickiness="100"),
        '<rsc_location id="home" rsc="app" node="node01" score="500"/>',
        states=[state("node02", ONLINE, started("app"))],
    )
    found = answers(text)
    assert (found["node02"].stays, found["node02"].reasons[0].element) == (False, "home")
    assert found["node01"].stays


def test_it_is_not_known_whether_a_resource_still_runs_on_a_lost_node():
    text = cib(primitive("app") + FENCE_DEVICE, states=[state("node02", LOST, started("app"))], stonith_enabled="true")
    assert answers(text)["node02"].verdict == NodeVerdict.UNKNOWN


def test_a_clone_has_no_more_instances_than_it_may():
    text = cib(
        CLONE.format('<nvpair id="x" name="clone-max" value="1"/>', primitive("app")),
        '<rsc_location id="l" rsc="c" node="node01" score="5"/>',
    )
    answer = answers(text)["node02"]
    assert (answer.verdict, [reason.kind for reason in answer.reasons]) == (
        NodeVerdict.MAY_RUN,
        ["clone-max", "prefers"],
    )


def test_nobody_is_promoted_without_a_promotion_score():
    promotable = CLONE.format('<nvpair id="x" name="promotable" value="true"/>', primitive("app"))
    states = [state("node02", ONLINE, started("app"))]
    answer = answers(cib(promotable, states=states))["node02"]
    assert (answer.verdict, answer.role, answer.reasons[0].kind) == (
        NodeVerdict.RUNS,
        "Unpromoted",
        "no-promotion-score",
    )


def test_a_rule_bans_by_date_and_attribute():
    rule = (
        '<rsc_location id="l" rsc="app"><rule id="r" score="-INFINITY" boolean-op="and"><date_expression id="d"'
        ' operation="gt" start="{}"/><expression id="e" attribute="#uname" operation="eq" value="node02"/></rule></rsc_location>'
    )
    assert answers(cib(constraints=rule.format("2026-11-01")))["node02"].verdict == NodeVerdict.MAY_NOT_RUN
    assert answers(cib(constraints=rule.format("2026-12-01")))["node02"].verdict != NodeVerdict.MAY_NOT_RUN


def test_an_expired_failure_no_longer_counts():
    failures = {"fail-count-app#start_0": "INFINITY", "last-failure-app#start_0": "1795000000"}
    kept = cib(states=[state("node02", **failures)])
    expired = cib(primitive("app", failure_timeout="1h"), states=[state("node02", **failures)])
    assert answers(kept)["node02"].reasons[0].kind == "fail-count"
    assert answers(expired)["node02"].verdict != NodeVerdict.MAY_NOT_RUN


@pytest.mark.parametrize(
    ("parameters", "counts"),
    [
        ({"ip": "192.0.2.1"}, True),
        ({"ip": "192.0.2.2"}, False),
        ({"ip": "192.0.2.2", "password": "******"}, True),
        ({"cmdline_options": "--password ******~uibx1 --verbose"}, True),
        ({"cmdline_options": "******~uibx1"}, True),
        ({"url": "https://ann:******@db/"}, True),
    ],
    ids=["same", "changed", "masked", "masked argument", "numbered mask", "masked login"],
)
def test_a_failure_counts_until_the_parameters_change(parameters, counts):
    digest = hashlib.md5(b' <parameters ip="192.0.2.1"/>\n', usedforsecurity=False).hexdigest()
    failure = operation("app", "start", rc=1).replace("app_start", "app_last_failure_0")
    failure = failure.replace("<lrm_rsc_op ", f'<lrm_rsc_op op-digest="{digest}" ')
    failures = {"fail-count-app#start_0": "INFINITY"}
    stopped = operation("app", "stop", call=2)
    text = cib(
        primitive("app", settings(parameters, "instance_attributes")),
        states=[state("node02", ONLINE, history("app", failure, stopped), **failures)],
    )
    assert (answers(text)["node02"].verdict == NodeVerdict.MAY_NOT_RUN) == counts


def test_a_resource_that_runs_twice_is_left_on_one_node():
    text = cib(states=[state(name, ONLINE, started("app")) for name in ("node01", "node02")])
    found = answers(text)
    assert [found[name].reasons[0].kind for name in ("node01", "node02") if not found[name].stays] == ["runs-twice"]


def test_a_start_waits_for_a_stop_that_the_cluster_may_not_do():
    group = f'<group id="g">{primitive("ip")}{primitive("app", is_managed="false")}</group>'
    text = cib(group, states=[state("node02", ONLINE, started("app"))])
    assert answers(text, "ip")["node02"].reasons[0].kind == "waits-stop"


@pytest.mark.parametrize(
    "text",
    [
        cib(primitive("app") + primitive("db").replace('id="db" ', "")),
        cib(primitive("app", container="db") + primitive("db", container="app")),
        cib().replace("<cib ", '<cib execution-date="999999999999999999" '),
        cib().replace('<node id="1" ', "<node "),
        cib(constraints='<rsc_location id="l"/><rsc_order id="o" first="app" then="app"/><rsc_colocation id="c"/>'),
    ],
    ids=["no id", "circle of containers", "time too large", "a node without id", "empty constraints"],
)
def test_a_damaged_cib_is_answered(text):
    assert len(answers(text)) >= 2


def test_the_time_grows_with_the_number_of_resources():
    def work(size):
        resources = "".join(primitive(f"app{number}") for number in range(size))
        order = "".join(f'<rsc_order id="o{n}" first="app{n - 1}" then="app{n}"/>' for n in range(1, size))
        answers(cib(resources, order), "app0")

    assert grows_evenly(work, 100)


@pytest.mark.parametrize(("member", "starts"), [("db", True), ("gone", True), ("stopped", False)])
def test_a_set_of_which_any_resource_suffices_may_have_a_single_one_or_none(member, starts):
    sets = (
        f'<resource_set id="s1" require-all="false" sequential="false"><resource_ref id="{member}"/></resource_set>'
        '<resource_set id="s2"><resource_ref id="app"/></resource_set>'
    )
    resources = primitive("db") + primitive("stopped", target_role="Stopped") + primitive("app")
    found = answers(cib(resources, f'<rsc_order id="o">{sets}</rsc_order>', [state("node01", ONLINE, started("db"))]))
    assert any(answer.stays for answer in found.values()) == starts
