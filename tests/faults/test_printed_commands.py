"""Commands that were once printed although they would fail, change nothing or do harm."""

import json
import os
import re
import subprocess

import pytest

from tests.commands.sharing import written
from tests.faults.inputs import output_of

pytestmark = pytest.mark.bulk

AWAY_WITH_NEWER_DATA = {
    "in/cib.txt": """\
node 1: node01
node 2: node02
primitive db ocf:heartbeat:redis op monitor interval=10
clone db-clone db meta promotable=true notify=true
""",
    "in/crm_mon.txt": """\
Cluster Summary:
  * Current DC: node02 (version 2.1.5) - partition with quorum
  * Last updated: Mon Nov 23 00:30:00 2026

Node List:
  * Online: [ node02 ]
  * OFFLINE: [ node01 ]

Full List of Resources:
  * Clone Set: db-clone [db] (promotable):
    * Promoted: [ node02 ]
    * Stopped: [ node01 ]
""",
    "in/messages": "".join(
        f"2026-11-23T{time}.000000+00:00 {node} pacemaker-controld[90]:  notice: "
        f"Result of {operation} operation for db on {node}: ok\n"
        for time, node, operation in [
            ("00:00:10", "node01", "start"),
            ("00:00:10", "node02", "start"),
            ("00:00:20", "node01", "promote"),
            ("00:01:40", "node02", "stop"),
            ("00:10:00", "node01", "demote"),
            ("00:10:02", "node01", "stop"),
            ("00:11:30", "node02", "start"),
            ("00:11:40", "node02", "promote"),
        ]
    ),
}
REDIS_CLI_6_2 = """\
#!/bin/sh
[ -z "${REDISCLI_AUTH+set}" ] || { echo 'AUTH failed: no password is configured' >&2; exit 1; }
printf 'role:master\\r\\nmaster_link_status:up\\r\\n'
"""


def commands_for(*arguments):
    """Return the commands of the plan and of its alternatives, each with the purpose of its step."""
    plan = json.loads(output_of("show", "--format", "json", *arguments))["plan"]
    parts = [(step["purpose"], part) for step in plan for part in (step, *step["alternatives"])]
    commands = [command | {"purpose": purpose} for purpose, part in parts for command in part["commands"]]
    assert commands
    return commands


def script_for(*arguments):
    return "\n".join(each["command"] for each in commands_for(*arguments))


@pytest.mark.parametrize(
    ("collision", "reason", "has_arp"),
    [
        ("IPv4 address collision 192.0.2.50 [DAD]", "Failed to add 192.0.2.50", True),
        ("IPv6 address collision 2001:db8::50 [DAD]", "run_send_ua failed.", False),
    ],
)
def test_the_search_for_a_duplicate_address_can_be_typed_and_fits_its_family(collision, reason, has_arp):
    lines = [
        "00 node1 pacemaker-controld[1200]: notice: Requesting local execution of start operation for vip on node1",
        f"01 node1 IPaddr2(vip)[2000]: ERROR: {collision}",
        f"01 node1 IPaddr2(vip)[2000]: ERROR: {reason}",
        f"01 node1 pacemaker-controld[1200]: notice: Result of start operation for vip on node1: error ({reason})",
    ]
    script = script_for(written("messages", "".join(f"Nov 23 10:00:{line}\n" for line in lines)))
    assert not re.search(r"\{[a-z_]+\}", script)
    assert has_arp or "arping" not in script


def test_a_line_break_in_a_value_does_not_end_the_comment_around_a_command(given):
    given("commented-command-with-newline")
    lines = [line for each in commands_for("in") if each["placeholders"] for line in each["command"].splitlines()]
    assert lines
    assert [line for line in lines if not line.lstrip().startswith("#")] == []


def test_crm_is_given_no_path_with_a_dotted_id_which_it_would_split(given):
    given("crm-set-with-dotted-id")
    screen = output_of("show", "--all", "files")
    assert re.search("(?i)time ?out|timed out", screen)
    assert not re.search("crm configure set [\"']?vip_192", screen)


def test_a_node_that_is_off_is_not_put_in_standby_with_crm_which_would_skip_it():
    for name, text in AWAY_WITH_NEWER_DATA.items():
        written(name, text)
    screen = output_of("show", "--all", "--timezone", "UTC", "in")
    assert "in standby, so that" in screen
    assert "$ crm node standby node01" not in screen


def test_a_standby_that_crm_wrote_into_the_cib_is_not_deleted_through_the_attribute_manager(given):
    given("standby-until-reboot-of-crmsh")
    ways = r"(?m)^(crm node online|cibadmin |(attrd_updater|crm_attribute|crm_standby) .*[ =](off|false|no|0)\b)"
    assert re.search(ways, script_for("cib.xml"))


def test_a_node_is_started_with_its_quorum_device(given):
    given("qdevice-not-started")
    assert re.search("(start|enable --now).*corosync-qdevice|(pcs|crm) cluster start", script_for("files"))


def test_a_changed_parameter_that_makes_the_cluster_move_a_service_is_labelled_as_interrupting(given):
    given("parameter-step-interrupts-unwarned")
    setting = [each for each in commands_for("cib.xml") if re.search(r"\bnic\b.*\bens3\b", each["command"])]
    assert {each["effect"] for each in setting} == {"interrupts"}


def test_the_waits_for_redis_succeed_with_a_client_that_refuses_an_empty_password(given, tmp_path):
    given("redis62-wait-never-ends")
    for name, text in {"redis-cli": REDIS_CLI_6_2, "sleep": "#!/bin/sh\n"}.items():
        written(tmp_path / "bin" / name, text).chmod(0o755)
    reads = [each for each in commands_for("bundle.tar.xz") if (each["purpose"], each["effect"]) == ("rejoin", "reads")]
    waits = [each["command"] for each in reads if "redis-cli" in each["command"]]
    assert waits
    for wait in waits:
        subprocess.run(["sh", "-c", wait], env={"PATH": f"{tmp_path}/bin:{os.defpath}"}, check=True)


@pytest.mark.sweeps
def test_each_line_of_a_rebuild_is_short_enough_to_be_read_before_it_is_run(given):
    given("standbys/03-pg-lock-removed-timeline-diverged")
    assert max(map(len, script_for("in").splitlines())) <= 200
