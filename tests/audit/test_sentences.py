"""What the terminal and the page of an audit say about each kind of cluster."""

import html

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.audit.clusters import APP, ban, bundle, cib, corosync_conf, device, promoted, running, service
from tests.placement.cibs import settings
from tests.placement.elements import colocate, element, group, later

pytestmark = pytest.mark.bulk

SCORE = {"master-app": "5"}
PROMOTABLE = element("clone", settings({"promotable": "true"}), APP, id="c")
PROMOTABLE_DB = element("clone", settings({"promotable": "true"}), service("db"), id="d")
LEADER = promoted("app", "node01", **SCORE)
WORKERS = [f"worker{number}" for number in range(21)]
LEVEL = element("fencing-topology", element("fencing-level", id="l1", target="node01", index="1", devices="pdu"))
AGENTS = "# ha-report: agents\nocf:heartbeat:Dummy installed\nstonith:fence_ipmilan installed\n"
RESULT = (
    "2026-03-01T{}:00:00+00:00 {node} pacemaker-controld[7]: notice: Result of {} operation for app on {node}: ok\n"
)
FENCED = "2026-03-01T13:00:00+00:00 node01 pacemaker-fenced[7]: notice: Operation 'reboot' [21] targeting node02 using st returned 0\n"


def promoted_with_ip(clone, spare):
    """Return constraints that promote a clone on node01, else on `spare`, and tie ip to the promoted instance."""
    scores = {"node01": 900, spare: 500}
    preferences = (
        element("rsc_location", id=clone + node, rsc=clone, role="Promoted", node=node, score=scores[node])
        for node in scores
    )
    return "".join(preferences) + colocate("ip", clone, with_rsc_role="Promoted")


def without_agent(name):
    return {"node01/agents.txt": AGENTS, "node02/agents.txt": AGENTS.replace(f"{name} installed", f"{name} missing")}


# The CIB, further files, and what the audit has to say.
CASES = {
    "a replica takes over": (
        cib(PROMOTABLE, states=[LEADER, running("app", node="node02", **SCORE)]), {},
        "c is to be promoted on node02", "c continues on node01", "promoted on node01",
    ),
    "a replica has no promotion score": (
        cib(PROMOTABLE, states=[LEADER, running("app", node="node02")]), {}, "c is promoted nowhere.",
    ),
    "without a status the promotion scores are unknown": (
        cib(PROMOTABLE + PROMOTABLE_DB + service("ip"), promoted_with_ip("c", "node02") + promoted_with_ip("d", "node03"), None, count=3), {},
        "depends on promotion scores that are not in the files",
    ),
    "two spares are equal": (cib(count=3, devices="", stonith_enabled="false"), {}, "will be tried on node02 or an equal node"),
    "a member of a group stays behind": (
        cib(group(APP, service("web")), ban("node02", "web"), [running("app", "web")]), {}, "g runs on node02 without web",
    ),
    "a service is pinned": (
        cib(constraints=ban("node02"), devices=device(pcmk_host_list="node01 node02", pcmk_delay_max="5")), {},
        "Only constraints that were written for it", "app stays down (as configured).",
    ),
    "many constraints ban a service": (
        cib(constraints="".join(ban("node02", name=f"ban{number}") for number in range(12))), {}, "There are 2 more reasons.",
    ),
    "many services follow one": (
        cib(APP + "".join(map(service, WORKERS)), "".join(colocate(name, "app") for name in WORKERS), [running("app", *WORKERS)]), {},
        "2 more services are affected.",
    ),
    "failures never move a service": (
        cib(service(meta={"migration_threshold": "0"})), {},
        "With migration-threshold=0, app is started on the same node again and again.", "app is not moved.",
    ),
    "a service is disabled": (
        cib(APP + service("db", meta={"target_role": "Stopped"})), {}, "Not rehearsed, as stopped already: db.",
    ),
    "the spare lacks the agent": (cib(), without_agent("Dummy"), "app stays down (after a failed start)."),
    "the spare lacks the fence agent": (cib(), without_agent("fence_ipmilan"), "Install fence_ipmilan on node02."),
    "a watchdog": (
        cib(devices="", have_watchdog="true", stonith_watchdog_timeout="10", count=3), {}, "The watchdog resets node01.",
    ),
    "a device has no host list": (cib(devices=device()), {}, "st has no list of hosts"),
    "no device covers the idle node": (
        cib(devices=device(pcmk_host_list="node01")), {}, "If node02 is lost, it cannot be fenced No fence device",
    ),
    "the device for the idle node failed to start": (
        cib(states=[running("app", **{"fail-count-st#start_0": "INFINITY"})]), {},
        "If node02 is lost, its fencing may fail", "The fencing of node02 may fail.",
    ),
    "a fencing level names an unknown device": (
        cib(more=LEVEL), {}, "A fencing level of node01 names pdu, which is not configured.", "Correct the fencing level l1.",
    ),
    "a tie breaker": (
        cib(), {"node01/corosync.conf": corosync_conf("auto_tie_breaker: 1")},
        "Half of the votes remain, and auto_tie_breaker decides.",
    ),
    "corosync expects more nodes than there are": (
        cib(count=3), {"node01/corosync.conf": corosync_conf("", 5)},
        "2 of 5 votes remain, and quorum needs 3.", "Correct expected_votes",
    ),
    "the logs show an earlier run and a fencing": (
        cib(),
        {
            "node02/syslog": RESULT.format(10, "start", node="node02") + RESULT.format(11, "stop", node="node02"),
            "node01/syslog": FENCED + RESULT.format(16, "start", node="node01"),
        },
        "It last ran there 5 h before these files end.", "st last fenced a node 3 h before",
    ),
    "only a scheduler input has a status": (
        cib(states=None), {"node01/pe-input-1": later(cib(), 0)}, "The rehearsal starts from the scheduler's last input",
    ),
}  # fmt: skip


def audit_text(folder, text, files, *options):
    """Return the terminal's output and the page, without line breaks."""
    source, page = bundle(folder / "in", text, files), folder / "audit.html"
    result = CliRunner().invoke(main, ["audit", source, "-Z", "-o", str(page), *options], catch_exceptions=False)
    return " ".join((result.output + html.unescape(page.read_text())).split())


@pytest.mark.parametrize("name", CASES)
def test_the_audit_describes_the_cluster(name, tmp_path):
    text, files, *expected = CASES[name]
    output = audit_text(tmp_path, text, files, "--all")
    assert [sentence for sentence in expected if sentence not in output] == []


def test_accepted_problems_are_listed_with_their_reasons_and_idle_entries_are_pointed_out(tmp_path):
    accepted = tmp_path / "accepted.toml"
    accepted.write_text(
        '[[accept]]\ncheck = "failover-no-node"\nreason = "until the upgrade"\n'
        '[[accept]]\ncheck = "failover-quorum"\nreason = "a trial"\nuntil = 2020-01-31\n'
        '[[accept]]\ncheck = "failover-start"\nreason = "a trial"\n'
    )
    devices = device(pcmk_host_list="node01 node02", pcmk_delay_max="5")
    text = cib(constraints=ban("node02", name="cli-ban-app-on-node02"), devices=devices)
    brief, full = (audit_text(tmp_path, text, {}, "--accept", str(accepted), *view) for view in ([], ["--all"]))
    assert "Only accepted problems stand in the way of a failover" in brief
    assert "Accepted: If node01 is lost, app runs nowhere (until the upgrade)" in brief
    assert "Reason: until the upgrade" in full
    assert "The acceptance of failover-quorum ended on 2020-01-31." in full
    assert "The acceptance of failover-start matches no problem." in full
