"""The report names the cause that a bundle's truth.md gives, and blames nothing else."""

import pytest

from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import LinkRole
from tests.support.all_cases import staged
from tests.support.cluster_data import unpack_archives
from tests.support.outputs import form_row, links, postmortem, printed, screen, section, ticket, unwrapped

pytestmark = pytest.mark.bulk
CAUSES = {
    "healthy-standby": ("recorded no failure", "mika put node01 in standby"),
    "redis-crash": ("cache failed", "crashed with SIGSEGV"),
    "nginx-typo": ("web failed to start", 'unknown directive "client_max_bodysize"'),
    "stop-hangs-on-lock": ("The stop of orders timed out on node02", "taking the export lock"),
    "power-loss": ("node01 went silent", "lost power"),
    "port-taken-by-debug-server": ("orders failed to start on node01", "port 8080 is already in use by python3"),
    "only-link-lost": ("node01 and node02 lost contact", "in the network"),
    "fence-device-left-stopped": ("node02 went silent", "the fence device fence was disabled"),
    "group-member-disabled": ("orders_fs, which must run first, is disabled", "mika stopped orders_fs"),
    "disk-full-failover": ("orders could not start on node01", "No space left on device"),
    "service-stopped-in-maintenance": ("the cluster is in maintenance", "systemctl stop redis-server"),
    "addresses-flushed": ("node01 has no interface in 192.168.200.0/24", "ip addr flush dev eth1"),
    "healthy-redis-restart-in-maintenance": ("recorded no failure", "mika put the cluster in maintenance mode"),
}


@staged(*CAUSES)
def test_the_screen_names_the_cause(case):
    shown = screen(case)
    assert [words for words in CAUSES[case.name.partition("/")[2]] if words not in shown] == []


@staged("unit-user-missing-after-kill")
def test_a_kill_is_matched_with_the_process_of_the_last_start(case):
    assert 'tariq ran "kill' in ticket(case)
    assert "who sent the signal is not known" not in ticket(case)


@staged("unit-user-missing-after-kill")
@pytest.mark.parametrize(("old", "new"), [("[1796]", "[17960]"), ("==> labeler", "==> sorter")])
def test_the_kill_of_another_process_is_not_blamed(case, old, new):
    with case.copy() as folder:
        unpack_archives(folder)
        [starts] = folder.rglob("node02/last_starts.txt")
        starts.write_text(starts.read_text().replace(old, new))
        assert "who sent the signal is not known" in unwrapped(printed("show", folder))


@staged("corosync-crash-then-service-crash")
def test_connections_lost_in_a_crash_of_corosync_are_explained(case):
    [fault] = links(case, LinkRole.FAULT)
    assert (fault.kind, fault.node) == (FactKind.DAEMON_DIED, "node01")
    assert "corosync on node01 died" in ticket(case)
    assert "unexplained-errors" not in {finding.rule for finding in case.findings}


@staged("power-loss-fence-device-disabled")
def test_a_disabled_fence_device_has_not_failed(case):
    text = ticket(case)
    assert "the fence device fence was disabled at that time" in text
    assert "Keep fence enabled" in text
    assert "luca stopped fence at 16:02:53" in text
    assert "credentials" not in text
    draft = postmortem(case)
    assert "stopped fence" in form_row(draft, "Cause")
    assert "The fencing of" in section(draft, "Timeline")


def test_no_device_is_said_to_have_failed_if_none_was_tried(tmp_path):
    result = "node03 pacemaker-fenced[191]:  notice: Operation 'reboot' targeting node01 by"
    client = "for pacemaker-controld.195@node03"
    log = tmp_path / "messages"
    log.write_text(
        f"2026-03-02T16:03:28+00:00 {result} unknown node {client}: Error occurred (No fence device)\n"
        f"2026-03-02T16:03:57+00:00 {result} node02 {client}: OK (Done)\n"
    )
    shown = printed("show", "--all", log)
    assert "no fence device was available" in unwrapped(shown)
