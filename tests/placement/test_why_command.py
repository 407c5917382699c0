"""`ha-report why` answers from a CIB, from the scheduler's inputs in a bundle, or says what is missing."""

import bz2
import json

import pytest
from click.testing import CliRunner

from ha_report import demo
from ha_report.commands.main import main
from tests.placement.cibs import ONLINE, cib, operation, primitive, started, state
from tests.placement.elements import ran
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

NOON = 1795435200  # 2026-11-23 12:00:00 UTC
BAN = '<rsc_location id="cli-ban-app-on-node01" rsc="app" node="node01" score="-INFINITY"/>'
RUNNING = state("node01", ONLINE, started("app"))


def why(*arguments):
    return CliRunner().invoke(main, ["why", *map(str, arguments)])


@pytest.fixture
def banned(tmp_path):
    """A CIB in which a ban keeps a resource from one node, and the resource it depends on is disabled."""
    path = tmp_path / "cib.xml"
    order = '<rsc_order id="db-first" first="db" then="app"/>'
    path.write_text(cib(primitive("app") + primitive("db", target_role="Stopped"), BAN + order))
    return path


@pytest.fixture
def bundle(tmp_path):
    """A bundle with two inputs of the scheduler: at noon a resource starts, at one its node is in standby."""
    inputs = tmp_path / "bundle/node01/pengine"
    inputs.mkdir(parents=True)
    for number, text in enumerate((cib(), cib(states=[RUNNING], standby="node01"))):
        dated = text.replace("<cib ", f'<cib execution-date="{NOON + number * 3600}" ', 1)
        (inputs / f"pe-input-{number}.bz2").write_bytes(bz2.compress(dated.encode()))
    return tmp_path / "bundle"


def test_the_answer_names_reason_line_and_remedy(banned):
    output = why(banned, "app").output
    assert output.startswith("app is not running on any node.")
    for part in (
        "db is disabled",
        "The constraint cli-ban-app-on-node01 bans app from node01",
        "cib.xml:",
        "# on any online node, makes changes",
    ):
        assert part in output


def test_json_has_the_same_reasons(banned):
    answer = json.loads(why(banned, "app", "node01", "--format", "json").stdout)
    (node,) = answer["nodes"]
    assert (node["node"], node["verdict"]) == ("node01", "may not run")
    ban = next(reason for reason in node["reasons"] if reason["kind"] == "left-by-move")
    assert ban["constraint"] == "cli-ban-app-on-node01"
    assert [step["effect"] for step in ban["remedy"] if "command" in step] == ["changes"]


def test_the_last_input_counts_unless_a_time_is_given(bundle):
    assert "node01: runs, but the cluster is moving it off this node" in why(bundle, "app").output
    assert "The cluster is about to start app on node01" in why(bundle, "app", "--at", "2026-11-23 12:00").output
    assert why(bundle, "app", "--at", "2026-11-23 12:30").output.startswith("app runs on node01.")


def test_each_move_has_its_reason(bundle):
    answer = json.loads(why(bundle, "app", "--moves", "--format", "json").stdout)
    moves = [
        (move["time"], move["from"], move["to"], [reason["kind"] for reason in move["reasons"]])
        for move in answer["moves"]
    ]
    assert moves == [
        ("2026-11-23T12:00:00+00:00", None, "node01", []),
        ("2026-11-23T13:00:00+00:00", "node01", "node02", ["node-standby"]),
    ]


def test_without_inputs_the_log_explains_a_move():
    output = why(ROOT / "ha_report/demo/nic", "r_ip", "--moves").output
    assert "moved from node02 to node01\n  r_ip failed to start on node02 (Unable to find nic or netmask)." in output


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (("nothing",), "'nothing' is not a resource of this cluster; it has app"),
        (("app", "node09"), "'node09' is not a node of this cluster; it has node01, node02"),
        (("app", "--at", "2026-11-23 11:00"), "No scheduler input is that old"),
        (("app", "--at", "noon"), "--at"),
    ],
)
def test_a_mistake_is_named(bundle, arguments, message):
    done = why(bundle, *arguments)
    assert done.exit_code != 0
    assert message in " ".join(done.output.split())


def test_a_time_needs_inputs_of_the_scheduler(banned):
    assert "--at needs scheduler inputs" in why(banned, "app", "--at", "12:00").output


def test_without_a_cib_it_says_what_is_missing(tmp_path):
    log = tmp_path / "pacemaker.log"
    log.write_text("Nov 23 12:00:00 node01 pacemakerd[1]: notice: Starting Pacemaker 2.1.6\n")
    done = why(log, "app")
    assert done.exit_code != 0
    assert "pe-input-*.bz2" in done.output


def test_without_a_cib_it_prints_the_finding_with_numbered_steps():
    done = why(demo.path("nic") / "node02/pacemaker.log", "r_ip")
    assert done.exit_code == 0
    assert "r_ip could not start on node02" in done.output
    assert "\n  1. " in done.output


def test_a_constraint_is_named_by_its_id_once(banned):
    output = why(banned, "app").output
    assert "constraint db-first, " in output
    assert output.count("constraint cli-ban-app-on-node01") == 1


@pytest.fixture
def not_installed(tmp_path):
    """A CIB in which app failed on both nodes with the agent's reason, and db runs."""
    failed = operation("app", "start", rc=5).replace("/>", ' exit-reason="The licence has lapsed"/>')
    history = ran("node02", "app", failed, operation("app", "stop", call=2))
    resources = primitive("app") + primitive("db")
    (tmp_path / "cib.xml").write_text(cib(resources, BAN, states=[state("node01", ONLINE, started("db")), history]))
    return tmp_path / "cib.xml"


def test_without_a_resource_it_answers_for_those_that_are_down(not_installed):
    assert why(not_installed).output == why(not_installed, "app").output
    answers = json.loads(why(not_installed, "--format", "json").stdout)
    assert [answer["resource"] for answer in answers["resources"]] == ["app"]


def test_a_failure_has_its_reason_instead_of_a_return_code(not_installed):
    output = " ".join(why(not_installed, "app").output.split())
    assert "The licence has lapsed" in output
    assert "rc=" not in output


def test_it_says_so_if_nothing_is_down(bundle):
    assert (
        why(bundle, "--at", "2026-11-23 13:30").output == "In these files, ha-report found no resource that is down.\n"
    )
    assert why(bundle, "--at", "2026-11-23 12:00").output.startswith("app is not running yet.")
    assert "no resource that is down" in why(bundle, "--at", "2026-11-23 12:30").output


def test_an_incident_is_explained_by_what_kept_its_service_down():
    output = why(ROOT / "ha_report/demo/morning", "shop", "--incident", "2").output
    assert "cli-ban-g_shop-on-node02" in output
    assert "about to start" not in output


def test_a_start_that_was_blocked_is_no_move():
    output = why(ROOT / "ha_report/demo/morning", "shop", "--moves").output
    assert "started on node02" in output
    assert "started on node01" not in output
