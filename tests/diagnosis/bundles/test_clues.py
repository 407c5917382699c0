"""Each clue stands under the finding that it belongs to, and none is made up."""

import json

import pytest

from ha_report.answer.chosen_evidence import with_evidence
from tests.support.all_cases import case_parameter, staged
from tests.support.outputs import (
    full_screen,
    printed,
    screen,
    ticket,
    unwrapped,
)

pytestmark = pytest.mark.bulk


@staged("stop-hangs-on-listeners")
def test_a_hanging_stop_shows_its_command_and_what_that_said(case):
    assert "waiting for 3 listeners to disconnect" in screen(case)
    assert "ExecStop=/usr/local/bin/drain" in full_screen(case)


@staged("corosync-aborts-node-stays-out")
def test_the_signal_that_ended_corosync_belongs_to_its_death(case):
    findings = {finding.rule: finding for finding in with_evidence(case.data, case.findings)}
    death, outside = findings["daemon-died"], findings["node-outside"]
    assert "signal 6" in death.title
    assert any("status=6/ABRT" in line.text for line in death.evidence)
    assert outside.observed is None
    assert outside.links.incidents == death.links.incidents


@staged("power-loss-fence-device-disabled")
def test_a_fail_count_does_not_show_what_the_agent_returned(case):
    assert "agent returned" not in ticket(case)


@staged("power-loss-fence-device-disabled")
def test_the_agent_of_an_earlier_incident_does_not_stand_under_a_lost_node(case):
    assert "Agent: snowgun" not in ticket(case)


@pytest.mark.parametrize(
    ("case", "command"),
    [
        case_parameter("incidents/unit-masked-and-stopped", "systemctl stop"),
        case_parameter("incidents/file-moved-then-crash", "mv /etc/ski/liftgate.csv"),
    ],
    indirect=["case"],
)
def test_the_change_to_a_service_that_started_before_the_logs_is_named(case, command):
    assert any("What changed:" in line and command in line for line in ticket(case).splitlines())


@staged("unit-masked-and-stopped")
def test_nodes_that_are_set_up_alike_do_not_differ(case):
    assert "What differs" not in ticket(case)


@staged("power-loss-then-crash")
def test_a_changed_file_keeps_its_place_in_the_json(case, tmp_path):
    printed("analyze", case.folder, "-o", tmp_path / "out")
    differences = []
    text = (tmp_path / "out/report.json").read_text(encoding="utf-8")
    json.loads(text, object_hook=lambda row: differences.append(row.get("differs")) or row)
    assert "routedb.service was replaced" in str(differences)


def test_a_long_last_message_of_an_agent_is_cut(tmp_path):
    flags = " ".join(f"--with-module-{number}" for number in range(100))
    (tmp_path / "messages").write_text(
        f"2026-12-30T02:26:20+00:00 node02 nginx(web)[190]: INFO: build configuration: {flags}\n"
        "2026-12-30T02:26:40+00:00 node02 pacemaker-controld[131]: error: Result of monitor operation for web"
        " on node02: Timed Out after 20s (Resource agent did not complete within 20s)\n"
    )
    shown = unwrapped(printed("show", tmp_path))
    assert "last messages: build configuration: --with-module-0" in shown
    assert "--with-module-20" not in shown
