"""Groups of which a member is disabled or unmanaged, and what leads the answer then.  Each case has its near miss."""

import pytest

from tests.transcripts.sessions import ALPHA_IN_STANDBY, BETA_OFFLINE, BOTH, failed, look, screen_of, status, typed

DISABLED = "Stopped (disabled)"
WAITS_FOR_VIP = "web is not started: vip, which must run first, is disabled"


@pytest.mark.parametrize(("web", "running"), [(DISABLED, "vip"), ("Started alpha", "g_web")])
def test_a_group_still_runs_only_if_all_members_do(tmp_path, web, running):
    assert f"Still running: {running}" in screen_of(tmp_path, status(1, BETA_OFFLINE, web=web))


@pytest.mark.parametrize("name", ["vip", "web"])
def test_a_disabled_member_and_not_a_failed_monitor_keeps_the_next_member_down(tmp_path, name):
    failure = failed(5, f"{name} 10s-interval monitor", "alpha", "'not running'")
    screen = screen_of(tmp_path, status(5, vip=DISABLED, web="Stopped", below=failure))
    assert screen.partition("Disabled: vip ")[2].startswith(WAITS_FOR_VIP)
    assert "--resource vip --meta --delete-parameter target-role" in screen


def test_a_failed_start_behind_a_disabled_member_needs_both_steps(tmp_path):
    failure = failed(5, "web start", "alpha", "'error'")
    screen = screen_of(tmp_path, status(5, BETA_OFFLINE, DISABLED, "Stopped", failure))
    assert "--resource vip --meta --delete-parameter target-role" in screen
    assert "--cleanup --resource web" in screen


@pytest.mark.parametrize(("nodes", "is_held"), [(ALPHA_IN_STANDBY, True), (BOTH, False)])
def test_an_unmanaged_member_holds_its_group_on_a_node_in_standby(tmp_path, nodes, is_held):
    screen = screen_of(tmp_path, status(1, nodes, "Started alpha (unmanaged)", "Stopped"))
    assert ("web is not started: vip is not managed, which holds the group on alpha" in screen) is is_held
    assert ("Let the cluster manage vip again, so that the group can leave alpha" in screen) is is_held


@pytest.mark.parametrize(
    ("vip", "subject"),
    [("Started alpha (disabled)", "web is"), ("Started alpha (disabled, unmanaged)", "vip and web are")],
)
def test_a_disabled_resource_that_is_not_managed_is_no_sign_of_a_shutdown(tmp_path, vip, subject):
    screen = screen_of(tmp_path, status(1, vip=vip, web="Started alpha (disabled, unmanaged)"))
    assert f"{subject} disabled but not managed, so the cluster does not stop" in screen
    assert "shutting down" not in screen


def test_a_shutdown_waits_for_several_unmanaged_resources(tmp_path):
    stopping = typed("pcs cluster stop", "Stopping Cluster (pacemaker)...\n")
    screen = screen_of(tmp_path, stopping, look(1, vip="Started alpha (unmanaged)"))
    assert "alpha cannot finish shutting down: vip and web are not managed" in screen


@pytest.mark.parametrize(("first", "leads"), [(BETA_OFFLINE, True), (BOTH, False)])
def test_a_typed_stop_leads_over_a_node_that_was_offline_all_along(tmp_path, first, leads):
    session = look(1, first), typed("pcs resource disable web"), look(2, BETA_OFFLINE, web=DISABLED)
    assert screen_of(tmp_path, *session).partition("Disabled: web ")[2].startswith("web is stopped because") is leads


def test_a_last_command_does_not_revive_a_failure_that_was_cleaned_up(tmp_path):
    screen = screen_of(
        tmp_path,
        look(1, vip="Started beta", below=failed(1, "web start", "alpha", "'error'")),
        typed("pcs resource cleanup"),
        look(30, vip="Started beta"),
        look(50, ALPHA_IN_STANDBY, "Stopped", below=failed(50, "vip start", "beta", "'error'")),
        typed("pcs node unstandby alpha"),
    )
    assert "vip could not start on beta" in screen
    assert "web could not start" not in screen
    assert "apachectl" not in screen


@pytest.mark.parametrize("is_listed", [True, False])
def test_a_failure_that_is_no_longer_listed_has_gone_with_its_node(tmp_path, is_listed):
    failure = failed(1, "web start", "beta", "'error'")
    screen = screen_of(tmp_path, look(1, below=failure), look(5, BETA_OFFLINE, below=failure * is_listed))
    assert ("--cleanup --resource web" in screen) is is_listed
