"""The tickets on incidents in a lab's ski resort agree with the truth.md of each."""

from functools import cache

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk


@pytest.fixture(scope="module")
def ticket(tmp_path_factory):
    @cache
    def write(case):
        [bundle] = ROOT.glob(f"tests/data/ski_resort/*-{case}/in/bundle.tar.xz")
        folder = tmp_path_factory.mktemp(case) / "out"
        CliRunner().invoke(main, ["analyze", str(bundle), "-o", str(folder)], catch_exceptions=False)
        return (folder / "report.md").read_text(encoding="utf-8")

    return write


def test_a_disabled_fence_device_has_not_failed(ticket):
    text = ticket("fence-disabled")
    assert "the fence device fence was disabled at that time" in text
    assert "Keep fence enabled" in text
    assert "luca stopped fence at 16:02:53" in text
    assert "credentials" not in text


def test_a_fail_count_does_not_tell_what_the_agent_returned(ticket):
    assert "agent returned" not in ticket("fence-disabled")


def test_the_agent_of_an_earlier_incident_does_not_stand_under_a_lost_node(ticket):
    assert "Agent: snowgun" not in ticket("fence-disabled")


@pytest.mark.parametrize(
    ("case", "label", "command"),
    [
        ("stopped-by-hand-masked", "What changed:", "systemctl stop"),
        ("tidy-up-crash", "What changed:", "mv /etc/ski/liftgate.csv"),
    ],
)
def test_the_change_to_a_service_that_started_before_the_logs_is_named(ticket, case, label, command):
    assert any(label in line and command in line for line in ticket(case).splitlines())


def test_nodes_that_are_set_up_alike_do_not_differ(ticket):
    assert "What differs" not in ticket("stopped-by-hand-masked")


@pytest.mark.parametrize("case", ["power-then-hosts", "tidy-up-crash"])
def test_members_that_started_before_the_logs_count_as_running(ticket, case):
    assert "section g_lifts\n    on node01 " in ticket(case)


def test_connections_lost_in_a_crash_of_corosync_are_explained(ticket):
    text = ticket("corosync-crash-second")
    assert "corosync on node01 died" in text
    assert "unexplained-errors" not in text


def test_no_device_is_said_to_have_failed_if_none_was_tried(tmp_path):
    result = "node03 pacemaker-fenced[191]:  notice: Operation 'reboot' targeting node01 by"
    client = "for pacemaker-controld.195@node03"
    log = tmp_path / "messages"
    log.write_text(
        f"2026-03-02T16:03:28+00:00 {result} unknown node {client}: Error occurred (No fence device)\n"
        f"2026-03-02T16:03:57+00:00 {result} node02 {client}: OK (Done)\n"
    )
    shown = CliRunner().invoke(main, ["show", "--all", str(log)], catch_exceptions=False).stdout
    assert "no fence device was available" in " ".join(shown.split())
