"""What `why` prints for lost nodes, blocked starts and moves."""

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.placement.cibs import APP, FENCE_DEVICE, LOST, ONLINE, cib, primitive, settings, started, state
from tests.placement.elements import DB, ban, element, failed_monitor, later, order, runs, with_remote

LINE = "2026-11-23T12:{}+00:00 {} pacemaker-{}[7]: notice: {}\n"
PROMOTABLE_DB = element("clone", settings({"promotable": "true"}), DB, id="dbs")
INTERLEAVED = element("clone", DB, id="dbs") + element("clone", settings({"interleave": "true"}), APP, id="apps")


def result(time, operation, node):
    return LINE.format(time, node, "controld", f"Result of {operation} operation for app on {node}: ok")


def fenced_cib(*states, **properties):
    return {"cib.xml": cib(APP + FENCE_DEVICE, states=states, stonith_enabled="true", **properties)}


# The files, the arguments, and what the answer has to say.
CASES = {
    "its node is lost and cannot be fenced": (
        {"cib.xml": cib(states=[state("node01", LOST, started("app"))], stonith_enabled="true", have_watchdog="true", quorum="0", no_quorum_policy="freeze")}, "app",
        "app may still run on node01.", "node01: may still run: unknown until the node is fenced or rejoins",
        "app may still be running on node01, which is lost and cannot be fenced",
    ),
    "nodes without quorum fence themselves": (
        fenced_cib(quorum='0" no-quorum-panic="1', no_quorum_policy="fence"), "app", "its partition has no quorum",
    ),
    "a node has an unknown join state": (
        fenced_cib(state("node02", ONLINE.replace('join="member" ', ""))), "app node02", "its state is unclear",
    ),
    "the connection to a remote node failed": (
        {"cib.xml": with_remote(*failed_monitor("remote1", rc=1), stonith_enabled="true")}, "app remote1", "the connection to it failed",
    ),
    "it waits for a promotion": (
        {"cib.xml": cib(APP + PROMOTABLE_DB, order("dbs", "app", first_action="promote", then_action="start"))}, "app",
        "app starts only after dbs is promoted",
    ),
    "an instance waits for that on its node": (
        {"cib.xml": cib(INTERLEAVED, order("dbs", "apps") + ban("node02", "dbs"))}, "app node02",
        "app starts only after dbs, which is not running on node02",
    ),
    "an instance has a role": ({"cib.xml": cib(PROMOTABLE_DB, states=[runs("node01", "db")])}, "db", "node01: runs, "),
    "it stopped after the last input": (
        {"pe-input-1": later(cib(states=[runs("node01", "app")]), 0), "messages": result("05:00", "stop", "node01")}, "app",
        "It has stopped there since the last CIB in these files was saved",
    ),
    "it was added": (
        {"pe-input-1": later(cib(DB), 0), "pe-input-2": later(cib(DB + APP), 60)}, "app --moves", "The resource had just been added",
    ),
    "it was enabled": (
        {"pe-input-1": later(cib(primitive("app", target_role="Stopped")), 0), "pe-input-2": later(cib(), 60)}, "app --moves",
        "Until then it could not run there: app is disabled",
    ),
    "only the scheduler's log has the stop": (
        {"messages": LINE.format("00:00", "node01", "schedulerd", "Actions: Stop app ( node01 )  due to node availability")}, "app --moves",
        'log gives the reason "node availability"',
    ),
    "only the results show the move": (
        {"messages": result("00:00", "start", "node01") + result("05:00", "stop", "node01") + result("05:01", "start", "node02")}, "app --moves",
        "moved from node01 to node02 The DC's log and the scheduler's input for this time are missing",
    ),
}  # fmt: skip


@pytest.mark.parametrize("name", CASES)
def test_why_gives_the_reason(name, tmp_path):
    files, arguments, *expected = CASES[name]
    for file, text in files.items():
        (tmp_path / file).write_text(text)
    output = CliRunner().invoke(main, ["why", str(tmp_path), *arguments.split()], catch_exceptions=False).output
    assert [sentence for sentence in expected if sentence not in " ".join(output.split())] == [], output
