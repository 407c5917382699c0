"""What holds at the end of a session, and what the answer says of it.  Each case has its near miss."""

import pytest

from ha_report.history.settings.model import CLUSTER_MAINTENANCE, Certainty, Kind, SettingKey
from ha_report.history.settings.present import Outcome
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Action, Verb
from tests.support.timed_logs import logs
from tests.transcripts.sessions import ALPHA_IN_STANDBY, BETA_OFFLINE, ON_BETA, failed, look, screen_of, status, typed

ALL_IN_STANDBY = ("Node alpha: standby", "Node beta: standby")
STANDBY = SettingKey(Kind.STANDBY, node="alpha")
UNSTANDBY = Action(Verb.SET_NODE_ATTRIBUTE, node="alpha", name="standby")
WEB_DIED = failed(1, "web 10s-interval monitor", "alpha", "'not running'")
DISABLED_GROUP = look(2, vip="Stopped (disabled)").replace("g_web:", "g_web (disabled):")


@pytest.fixture
def settings_after(tmp_path):
    """Give the settings at the end of a session."""

    def read(*parts):
        with logs(tmp_path, {"session.txt": "".join(parts).split("\n")}) as data:
            return present_state(data).settings

    return read


@pytest.mark.parametrize(
    ("end", "value", "certainty", "outcome"),
    [
        ("", True, Certainty.SHOWN, Outcome.CHANGES),
        (typed("pcs node unstandby alpha"), False, Certainty.REQUESTED, Outcome.REQUESTED),
        (typed("pcs node unstandby alpha", "Error: unable to get cib\n"), True, Certainty.SHOWN, Outcome.CHANGES),
        (typed("pcs node unstandby alpha") + look(2), False, Certainty.SHOWN, Outcome.VOID),
        (typed("./failover.sh"), None, Certainty.UNKNOWN, Outcome.UNKNOWN),
    ],
    ids=["shown", "requested", "refused", "confirmed", "not-understood"],
)
def test_a_command_is_a_request_until_a_status_shows_its_result(settings_after, end, value, certainty, outcome):
    settings = settings_after(look(0, ALPHA_IN_STANDBY, ON_BETA), end)
    assert settings.setting(STANDBY)[:2] == (value, certainty)
    assert settings.tried(UNSTANDBY).outcome is outcome


def test_a_trial_changes_only_its_copy(settings_after):
    settings = settings_after(look(0, ALPHA_IN_STANDBY, ON_BETA))
    assert settings.tried(UNSTANDBY).settings.tried(UNSTANDBY).outcome is Outcome.VOID
    assert settings.is_on(STANDBY)


def test_a_standby_that_outlasts_its_end_is_the_transient_one(tmp_path):
    in_standby = look(2, ALL_IN_STANDBY, "Stopped")
    assert "attrd_updater" in screen_of(
        tmp_path, look(0, ALL_IN_STANDBY, "Stopped"), typed("crm node online"), in_standby
    )
    assert "attrd_updater" not in screen_of(tmp_path, look(0), typed("crm node standby"), in_standby)


@pytest.mark.parametrize(
    ("command", "nodes"),
    [
        ("pcs resource restart g_web", ["alpha"]),
        ("pcs resource clear g_web beta", ["alpha"]),
        ("pcs resource clear g_web --expired", ["alpha"]),
        ("pcs resource clear vip", ["alpha"]),
        ("crm resource move g_web force", ["alpha", "beta"]),
        ("pcs resource clear g_web", []),
        ("crm resource move g_web alpha", []),
        ("crm configure delete cli-ban-g_web-on-alpha", []),
    ],
)
def test_a_ban_lasts_until_a_command_removes_its_constraint(settings_after, command, nodes):
    settings = settings_after(look(0), typed("crm_resource -M -r g_web"), look(1, vip=ON_BETA), typed(command))
    assert [key.node for key in settings.keys_on(Kind.BAN)] == nodes


@pytest.mark.parametrize(
    ("command", "is_on_record"),
    [
        ("pcs resource cleanup vip", False),
        ("pcs resource cleanup vip --strict", True),
        ("pcs resource refresh vip --force", False),
        ("pcs resource cleanup node=beta", True),
        ("pcs cluster stop alpha", False),
        ("pcs cluster stop beta", True),
    ],
)
def test_a_failure_ends_with_a_clean_up_of_its_group_or_with_its_node(settings_after, command, is_on_record):
    assert bool(settings_after(look(1, below=WEB_DIED), typed(command)).keys_on(Kind.FAILURE)) is is_on_record


@pytest.mark.parametrize(("value", "is_on"), [("false", False), ("true", True)])
def test_a_command_outdates_the_property_in_a_configuration(settings_after, value, is_on):
    shown = "node 1: alpha\nprimitive vip IPaddr2\nproperty cib-bootstrap-options: maintenance-mode=true\n"
    failure = look(1, below=WEB_DIED)
    switch = typed(f"crm configure property maintenance-mode={value}")
    assert settings_after(failure, typed("crm configure show", shown), switch).is_on(CLUSTER_MAINTENANCE) is is_on


def test_an_answer_begins_with_the_command_whose_result_is_not_shown(tmp_path):
    screen = screen_of(tmp_path, DISABLED_GROUP, typed("pcs resource enable g_web"))
    assert screen.startswith('The paste shows no status after "pcs resource enable g_web"')
    assert "Stopped at the last status: g_web" in screen
    assert "Nothing that the paste shows keeps g_web stopped" in screen
    assert "Down now" not in screen
    assert "should run" not in screen


def test_a_command_that_cannot_help_leaves_the_service_down(tmp_path):
    screen = screen_of(tmp_path, look(0, ALL_IN_STANDBY, "Stopped"), typed("pcs resource cleanup"))
    assert "Down now: g_web" in screen
    assert "If g_web should run" in screen_of(tmp_path, DISABLED_GROUP, typed("pcs resource enable vip"))


def test_a_command_that_is_not_understood_is_named(tmp_path):
    screen = screen_of(tmp_path, look(0), typed("./failover.sh"))
    assert 'ha-report does not know the effect of "./failover.sh" Current state not known' in screen


def test_a_node_that_is_being_started_is_not_called_down(tmp_path):
    assert "Node down: beta" in screen_of(tmp_path, look(0, BETA_OFFLINE), typed("pcs cluster start alpha"))
    screen = screen_of(tmp_path, look(0, BETA_OFFLINE), typed("pcs cluster start beta"))
    assert "Node down" not in screen
    assert "beta is offline" not in screen


def test_a_group_waits_for_its_disabled_member(tmp_path):
    screen = screen_of(tmp_path, status(0, vip="Stopped (disabled)", web="Stopped"))
    assert "web is not started: vip, which must run first, is disabled" in screen


@pytest.mark.parametrize(
    ("place", "words"), [("Stopped", "is not started: a move"), (ON_BETA, "do not show for which node")]
)
def test_the_warning_of_pcs_tells_of_a_constraint(tmp_path, place, words):
    warning = (
        "WARNINGS:\nFollowing resources have been moved and their move constraints are still in place: 'g_web'\n\n"
    )
    screen = screen_of(tmp_path, warning, status(0, web=place, vip=place), arguments=["show", "--all"]).replace(
        "are not", "is not"
    )
    assert words in screen
    assert "--resource g_web --clear" in screen


@pytest.mark.parametrize(("version", "is_asked"), [("2.1.5", True), ("2.1.6", False)])
def test_unmanaged_may_mean_maintenance_in_older_versions(tmp_path, version, is_asked):
    shown = status(0, web="Stopped (unmanaged)").replace("2.1.5", version)
    assert ("--get-parameter maintenance" in screen_of(tmp_path, shown, arguments=["show", "--all"])) is is_asked


@pytest.mark.parametrize(
    ("shown", "words"),
    [
        (status(0, web="Stopped (not installed)"), "is not installed"),
        (status(0, web="Stopped (invalid parameter)"), "found a parameter invalid"),
        (status(0, ("Node alpha: online (health is RED)", "Node beta: standby"), "Stopped"), "health of alpha is red"),
    ],
    ids=["not-installed", "invalid-parameter", "health"],
)
def test_a_remark_of_the_status_is_the_reason(tmp_path, shown, words):
    assert words in screen_of(tmp_path, shown)


def test_a_demoted_clone_is_told_to_be_promoted_again(tmp_path):
    clone = "  * Clone Set: ms_db [db] (promotable):\n    * Unpromoted: [ alpha beta ]\n"
    shown = look(2).rstrip("\n") + "\n" + clone
    assert "target-role of ms_db keeps" in screen_of(tmp_path, typed("crm resource demote ms_db"), shown)
    assert "target-role" not in screen_of(tmp_path, shown)


def test_a_clone_of_pacemaker_1_0_keeps_the_member_that_one_status_names(tmp_path):
    def old(minute, nodes, second):
        header = (
            f"Last updated: Mon May  4 10:0{minute}:00 2026\nCurrent DC: alpha - partition with quorum\n\n{nodes}\n\n"
        )
        return typed("crm_mon -1r", f"{header} Master/Slave Set: ms_db\n     Masters: [ alpha ]\n     {second}\n")

    degraded = old(0, "Node beta: standby\nOnline: [ alpha ]", "Stopped: [ db:1 ]")
    failure = "\nFailed actions:\n    db:0_monitor_10000 (node=alpha, call=17, rc=7, status=complete): not running\n"
    whole = old(2, "Online: [ alpha beta ]", "Slaves: [ beta ]")
    assert "Down now" not in screen_of(tmp_path, degraded, failure, typed("crm node online beta"), whole)


@pytest.mark.parametrize(("flag", "is_in_maintenance"), [("", False), (" (unmanaged)", True)])
def test_a_later_status_shows_whether_maintenance_has_ended(tmp_path, flag, is_in_maintenance):
    shown = "node 1: alpha\nprimitive vip IPaddr2\nproperty cib-bootstrap-options: maintenance-mode=true\n"
    banner = "    *** Resource management is DISABLED ***\n\n" if is_in_maintenance else ""
    last = look(2, vip=f"Started alpha{flag}", below=WEB_DIED).replace("Node List:", f"{banner}Node List:")
    session = typed("crm configure show", shown), typed("crm configure property maintenance-mode=false"), last
    screen = screen_of(tmp_path, *session, arguments=["show", "--all"])
    assert ("In maintenance: g_web" in screen) is is_in_maintenance
    assert ("2 of 2 resources shown as running" in screen) is is_in_maintenance


def test_only_a_clean_up_ends_the_standby_of_on_fail(tmp_path):
    shown = look(1, ("Node alpha: standby (on-fail)", "Node beta: standby"), "Stopped", below=WEB_DIED)
    screen = screen_of(tmp_path, shown)
    assert "--cleanup --resource web --node alpha" in screen
    assert "unstandby alpha" not in screen
    assert "(beta in standby)" in screen_of(tmp_path, shown, typed("pcs resource cleanup web"))


@pytest.mark.parametrize(("agent", "is_cause"), [("Filesystem", True), ("apache", False)])
def test_an_unmount_is_the_cause_only_for_a_file_system(tmp_path, agent, is_cause):
    screen = screen_of(tmp_path, typed("umount -l /srv"), look(1, below=WEB_DIED).replace("apache", agent))
    assert ('after root ran "umount -l /srv"' in screen) is is_cause


@pytest.mark.parametrize(("is_last", "is_in_standby"), [(True, True), (False, False)])
def test_a_command_beside_a_cib_counts_if_it_follows_it(settings_after, is_last, is_in_standby):
    cib = """<cib have-quorum="1" dc-uuid="1" admin_epoch="0" epoch="5" num_updates="1">
<configuration><crm_config/><nodes><node id="1" uname="alpha"/></nodes><resources/><constraints/></configuration>
<status><node_state id="1" uname="alpha" in_ccm="true" crmd="online" join="member" expected="member"/></status>
</cib>
"""
    parts = [typed("cibadmin -Q", cib), typed("pcs node standby alpha")]
    assert settings_after(*(parts if is_last else parts[::-1])).is_on(STANDBY) is is_in_standby


def test_a_ban_is_told_although_a_standby_hides_it(tmp_path):
    down = look(2, ALL_IN_STANDBY, "Stopped")
    assert "Still banned: g_web from alpha" in screen_of(tmp_path, look(0), typed("pcs resource ban g_web alpha"), down)
    assert "Still banned" not in screen_of(tmp_path, look(0), down)
