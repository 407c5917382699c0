"""The audit begins with what is down, and goes by the same holds as the report."""

import pytest

from ha_report.audit.audit import audit_of
from ha_report.results.check_result import CheckLevel
from ha_report.results.step import commands_in, lines_of
from reports.audit import page, sentences
from tests.audit.clusters import APP, APP_RUNS, audited, ban, cib, fates, problem_texts, running, service
from tests.audit.laws import breaches
from tests.placement.cibs import LOST, started, state
from tests.placement.elements import colocate, element, group, later
from tests.support.all_cases import each_case
from tests.support.cluster_data import DATA, data_of

pytestmark = pytest.mark.bulk

FAILED = {"fail-count-web#start_0": "INFINITY"}
BANNED_FROM_BOTH = [running("app", **FAILED), state("node02", **FAILED)]
STATUS = """Cluster Summary:
  * Stack: corosync
  * Current DC: node01 (version 2.1.5) - partition with quorum
  * Last updated: Sun Mar  1 12:00:00 2037
  * 2 nodes configured
  * 2 resource instances configured

Node List:
{nodes}

Full List of Resources:
  * app\t(ocf:heartbeat:Dummy):\t Started node01
  * st\t(stonith:fence_ipmilan):\t Started node01
{more}"""
BOTH_ONLINE = "  * Online: [ node01 node02 ]"
FAIL_COUNT = "\nMigration Summary:\n  * Node: node02:\n    * app: migration-threshold=1000000 fail-count=1000000\n"


def signs(audit):
    """Return the signs in each row of the matrix."""
    return {
        row.service.name: "".join(cell.sign.symbol if cell else "-" for cell in (*row.losses, row.resource_failure))
        for row in page.service_rows(audit)
    }


def test_a_group_is_rehearsed_with_its_stopped_member(tmp_path):
    audit = audited(tmp_path, cib(group(APP, service("web")), states=BANNED_FROM_BOTH))
    assert sentences.headline(audit).startswith("Down now: g (only web). A failover will fail")
    assert "web is banned from node01 and node02" in sentences.outage_sentences(audit)[0]
    assert sentences.location_text(audit.services[0]) == "Down now: web; the rest is on node01"
    assert problem_texts(audit)[0].startswith("will fail: If node01 is lost, web runs nowhere. web failed on node02")
    assert signs(audit) == {"g": "✕✕✕"}


@each_case(["services/nginx-module-removed.tar.xz"])
def test_the_fix_for_a_stopped_member_repairs_it_before_the_clean_up(case):
    problem = audit_of(case.data).problems[0]
    assert (problem.level, problem.sentence) == (CheckLevel.WILL_FAIL, "If node02 is lost, web runs nowhere")
    assert [command.text for command in commands_in(problem.fix)] == [
        "apt-get install libnginx-mod-stream",
        "crm_resource --cleanup --resource web",
    ]


def test_a_colocation_makes_one_service_too(tmp_path):
    audit = audited(tmp_path, cib(APP + service("web"), colocate("web", "app"), BANNED_FROM_BOTH))
    assert fates(audit) == {"app": "runs in part node02"}
    assert signs(audit) == {"app": "✕-✕", "web": "✕✕○"}


def test_an_outage_of_another_service_spoils_no_failover(tmp_path):
    audit = audited(tmp_path, cib(APP + service("web"), states=BANNED_FROM_BOTH))
    assert fates(audit) == {"app": "moves node02"}
    assert list(signs(audit).items()) == [("web", "✕✕○"), ("app", "○-○")]


def test_a_disabled_member_is_no_outage(tmp_path):
    audit = audited(tmp_path, cib(group(APP, service("web", meta={"target_role": "Stopped"}))))
    assert (audit.outages, fates(audit)) == ((), {"g": "moves node02"})


def test_an_outage_leads_though_nothing_can_be_rehearsed(tmp_path):
    audit = audited(tmp_path, cib(constraints=ban("node01") + ban("node02"), states=[]))
    assert (sentences.headline(audit), audit.scenarios) == ("Down now: app", ())


def test_a_service_on_two_nodes_is_no_all_clear(tmp_path):
    audit = audited(tmp_path, cib(states=[running("app"), running("app", node="node02")]))
    assert sentences.headline(audit).startswith("Running on two nodes at once: app")
    assert sentences.worst_level(audit) is CheckLevel.WILL_FAIL
    assert "-" not in signs(audit)["app"]


@pytest.mark.parametrize(
    ("folder", "headline"),
    [("positive", "Running, but failing its clients: orders"), ("near-miss", "No failover could be rehearsed")],
)
def test_a_service_that_fails_its_clients_leads(folder, headline):
    with data_of(DATA / "service-not-serving" / folder) as data:
        assert sentences.headline(audit_of(data)) == headline


def test_a_service_on_a_lost_node_may_be_down(tmp_path):
    lost = state("node01", LOST, started("app"))
    audit = audited(tmp_path, cib(APP + service("db"), states=[lost, running("db", node="node02")], count=3))
    assert sentences.headline(audit).startswith("May be down: app")
    assert not audit.has_outage
    assert "may be down already" in [cell.text for cell in page.service_rows(audit)[0].losses]


@pytest.mark.parametrize(
    ("nodes", "more", "reason", "command"),
    [
        ("  * Node node02: standby\n  * Online: [ node01 ]", "", "node02 is in standby.", "crm node online node02"),
        ("  * Online: [ node01 ]\n  * OFFLINE: [ node02 ]", "", "node02 is offline.", "start"),
        (BOTH_ONLINE, FAIL_COUNT, "app is banned from node02", "--cleanup"),
    ],
    ids=["standby", "offline", "fail count"],
)
def test_a_hold_counts_that_only_a_later_status_shows(nodes, more, reason, command, tmp_path):
    files = {"node01/pe-input-1": later(cib(), 0), "node01/crm_mon.txt": STATUS.format(nodes=nodes, more=more)}
    audit = audited(tmp_path, cib(states=None), files)
    [problem] = [problem for problem in audit.problems if problem.rule == "failover-no-node"]
    assert fates(audit) == {"app": "runs nowhere"}
    assert (problem.level, problem.proof[0].file) == (CheckLevel.WILL_FAIL, "node01/crm_mon.txt")
    assert reason in problem.why
    assert command in " ".join(lines_of(problem.fix))


def test_a_later_fail_count_keeps_a_clone_off_the_node_too(tmp_path):
    clone = element("clone", APP, id="c")
    status = STATUS.format(nodes=BOTH_ONLINE, more=FAIL_COUNT).replace(
        "  * app\t(ocf:heartbeat:Dummy):\t Started node01",
        "  * Clone Set: c [app]:\n    * Started: [ node01 ]\n    * Stopped: [ node02 ]",
    )
    files = {"node01/pe-input-1": later(cib(clone), 0), "node01/crm_mon.txt": status}
    assert fates(audited(tmp_path, cib(clone, states=None), files)) == {"c": "runs nowhere"}


def test_a_later_status_without_a_hold_changes_nothing(tmp_path):
    files = {"node01/pe-input-1": later(cib(), 0), "node01/crm_mon.txt": STATUS.format(nodes=BOTH_ONLINE, more="")}
    assert fates(audited(tmp_path, cib(states=None), files)) == {"app": "moves node02"}


@pytest.mark.parametrize(("score", "effect"), [("INFINITY", "interrupts"), ("1", "changes")])
def test_the_end_of_a_standby_says_whether_it_moves_a_service(score, effect, tmp_path):
    prefers = f'<rsc_location id="home" rsc="app" node="node02" score="{score}"/>'
    audit = audited(tmp_path, cib(constraints=prefers, states=[*APP_RUNS, state("node02", standby="on")]))
    assert {command.effect for command in commands_in(audit.problems[0].fix)} == {effect}


@each_case(["field/services/two-at-once"])
def test_a_command_has_the_same_effect_in_two_problems(case):
    audit = audit_of(case.data)
    commands = commands_in(step for problem in audit.problems for step in problem.fix)
    labels = [command.interruption.label for command in commands if command.text == "crm node online node01"]
    assert labels == ["interrupts vip and vip_db"] * 2
    assert breaches(case.data, audit) == []
