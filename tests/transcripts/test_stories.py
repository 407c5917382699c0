"""A session is told in order, and its last status is the present."""

import json

import pytest

from tests.support.growth import grows_evenly
from tests.support.outputs import printed, unwrapped
from tests.support.paths import SHARED
from tests.transcripts.sessions import (
    ALPHA_IN_STANDBY,
    ALPHA_OFFLINE,
    BETA_OFFLINE,
    BETA_UNCLEAN,
    BOTH,
    NOT_RUNNING,
    ON_BETA,
    failed,
    look,
    screen_of,
    status,
    typed,
)

STANDBY = look(0), typed("pcs node standby alpha")
THERE_AND_BACK = *STANDBY, look(1, ALPHA_IN_STANDBY, ON_BETA), typed("pcs node unstandby alpha"), look(2, BOTH, ON_BETA)
DIED = failed(2, "web 10s-interval monitor", "alpha", "'not running'")
NO_START = failed(2, "web start", "beta", "'error' (Failed to access httpd status page)")
WEB_IS_DOWN = look(2, ALPHA_IN_STANDBY, ON_BETA, "Stopped", NO_START)
NO_FENCING = typed(
    "crm configure show", "primitive web apache\nproperty cib-bootstrap-options: stonith-enabled=false\n"
)
GROUP = (
    "  * Resource Group: g_web:\n    * vip\t(ocf:heartbeat:IPaddr2):\t {0}\n    * web\t(ocf:heartbeat:apache):\t {0}\n"
)


def only_active(text):
    """Return a status as crm_mon prints it without --inactive."""
    lines = text.replace("Full List of", "Active").splitlines(keepends=True)
    return "".join(line for line in lines if not line.endswith("Stopped\n"))


def test_a_test_that_went_well_is_told_step_by_step(tmp_path):
    assert screen_of(tmp_path, *THERE_AND_BACK).endswith(
        "The paste shows no failure 10:00:00 g_web ran on alpha"
        ' then root ran "pcs node standby alpha" on alpha 10:01:00 alpha was in standby; g_web ran on beta'
        ' then root ran "pcs node unstandby alpha" on alpha 10:02:00 alpha was online Add --all for the rest.'
    )


def test_list_and_the_page_have_the_story(tmp_path):
    assert "alpha was put in standby" in screen_of(tmp_path, *THERE_AND_BACK, arguments=["list"])
    printed("analyze", tmp_path / "session.txt", "-o", tmp_path / "out")
    assert "pcs node unstandby alpha" in (tmp_path / "out/index.html").read_text()


def test_a_long_session_keeps_its_trouble_and_its_end(tmp_path):
    rounds = []
    for minute in range(10, 30, 2):
        rounds += [typed("pcs node standby alpha"), look(minute, ALPHA_IN_STANDBY, ON_BETA)]
        rounds += [typed("pcs node unstandby alpha"), look(minute + 1)]
    screen = screen_of(tmp_path, look(0), look(1, BETA_UNCLEAN), *rounds)
    assert "10:01:00 beta was UNCLEAN" in screen
    assert "10:29:00 alpha was online; g_web ran on alpha Not shown: 30 steps of the paste" in screen


def test_statuses_without_a_command_between_them_are_a_story_too(tmp_path):
    screen = screen_of(tmp_path, look(0), look(1, BETA_UNCLEAN), look(3))
    assert "no problem at the end of the paste" in screen
    assert "10:01:00 beta was UNCLEAN 10:03:00 beta was online" in screen


def test_a_few_log_lines_do_not_replace_the_story(tmp_path):
    line = "May 04 10:00:31 alpha pacemaker-controld[900]:  notice: Result of stop operation for web on alpha: ok\n"
    screen = screen_of(tmp_path, *STANDBY, typed("journalctl -n 1", line), *THERE_AND_BACK[2:])
    assert '10:00:00 g_web ran on alpha then root ran "pcs node standby alpha"' in screen


def test_a_promotion_and_maintenance_are_told(tmp_path):
    def replicas(minute, nodes, roles):
        head = status(minute, nodes).partition("  * Resource Group")[0]
        return typed("pcs status", f"{head}  * Clone Set: db-clone [db] (promotable):\n{roles}\n")

    screen = screen_of(
        tmp_path,
        replicas(0, ALPHA_IN_STANDBY, "    * Promoted: [ beta ]\n    * Stopped: [ alpha ]\n"),
        typed("pcs node unstandby alpha"),
        replicas(1, BOTH, "    * Promoted: [ beta ]\n    * Unpromoted: [ alpha ]\n"),
    )
    assert "db was promoted on beta" in screen
    assert "10:01:00 alpha was online; db ran unpromoted on alpha" in screen
    screen = screen_of(
        tmp_path,
        typed("pcs property set maintenance-mode=true"),
        look(1, vip="Started alpha (unmanaged)"),
        typed("pcs property set maintenance-mode=false"),
        look(2),
    )
    assert "g_web was unmanaged" in screen
    assert "10:02:00 g_web was managed again" in screen
    assert "in maintenance" not in screen


@pytest.mark.parametrize(
    ("command", "headline"),
    [
        ("pcs cluster stop", "The cluster was stopped on alpha (certain)"),
        ("kill -TERM $(pidof pacemakerd)", "The cluster was stopped on alpha (certain)"),
        ("reboot", 'alpha went offline after root ran "reboot" (certain)'),
        ("pkill -9 corosync", 'alpha went offline after root ran "pkill -9 corosync" (likely)'),
        ("pcs cluster stop beta", "alpha is offline (cause not known)"),
        ("pcs cluster stop; pcs cluster start", "alpha is offline (cause not known)"),
    ],
)
def test_a_command_explains_an_offline_node_only_if_it_took_that_node_down(tmp_path, command, headline):
    assert headline in screen_of(tmp_path, look(0), typed(command), look(2, ALPHA_OFFLINE, ON_BETA, host="beta"))


def test_a_stop_that_was_refused_explains_nothing(tmp_path):
    refused = typed("pcs cluster stop beta", "Error: Stopping the node(s) will cause a loss of the quorum\n")
    screen = screen_of(tmp_path, *THERE_AND_BACK, refused, look(3, BETA_OFFLINE))
    assert 'root tried "pcs cluster stop beta", which failed' in screen
    assert "was stopped on beta" not in screen


def test_a_node_whose_cluster_was_stopped_need_not_be_powered_on(tmp_path):
    no_quorum = look(2, BETA_OFFLINE, "Stopped", quorum="WITHOUT quorum")
    screen = screen_of(tmp_path, look(0), typed("pcs cluster stop beta --force"), no_quorum)
    assert "beta was offline; there was no quorum; g_web was stopped" in screen
    assert "Power beta on" not in screen
    assert "Power beta on" in screen_of(tmp_path, look(0), typed("ssh beta poweroff"), no_quorum)


def test_a_crash_is_named_before_and_after_the_fencing(tmp_path):
    crash = look(0), typed("ssh beta 'echo c > /proc/sysrq-trigger'"), look(1, BETA_UNCLEAN)
    assert 'not fenced yet: it was lost after root ran "echo c > /proc/sysrq-trigger"' in screen_of(tmp_path, *crash)
    history = (
        "Fencing History:\n  * reboot of beta successful: delegate=alpha, client=pacemaker-controld.1234,"
        " origin=alpha, completed='2026-05-04 10:01:10Z'\n"
    )
    screen = screen_of(tmp_path, *crash, look(2, BETA_OFFLINE, below=history))
    assert "beta went offline after root ran" in screen
    assert "10:01:00 beta was UNCLEAN 10:01:10 beta was fenced by alpha 10:02:00 beta was offline" in screen


def test_an_offline_node_without_a_record_is_not_called_lost_but_may_still_run(tmp_path):
    def may_still_run(*parts):
        report = json.loads(screen_of(tmp_path, NO_FENCING, *parts, arguments=["show", "--format", "json"]))
        return [node["lost"] for node in report["state"]["nodes_down"]]

    screen = screen_of(tmp_path, NO_FENCING, look(0, BETA_OFFLINE))
    assert screen.startswith("Node offline: beta")
    assert "lost" not in screen
    assert may_still_run(look(0, BETA_OFFLINE)) == [True]
    assert may_still_run(look(0), typed("pcs cluster stop beta"), look(1, BETA_OFFLINE)) == [False]
    assert screen_of(tmp_path, NO_FENCING, look(0, BETA_UNCLEAN)).startswith("Node lost: beta")
    assert may_still_run(look(0, BETA_UNCLEAN)) == [True]


def test_a_kill_explains_the_failure_on_its_own_node(tmp_path):
    statuses = look(2, web="FAILED alpha", below=DIED), look(3, below=DIED)
    screen = screen_of(tmp_path, look(0), typed("pkill -9 httpd"), *statuses)
    assert 'web was no longer running after root ran "pkill -9 httpd" (likely)' in screen
    assert "10:02:00 web had failed 10:03:00 web ran on alpha" in screen
    assert "(cause not known)" in screen_of(tmp_path, look(0), typed("ssh beta pkill -9 httpd"), *statuses)


def test_a_service_that_is_back_after_a_kill_is_not_in_doubt(tmp_path):
    just_now = look(2, below=DIED.replace("10:01:30", "10:01:58"))
    screen = screen_of(tmp_path, look(0), typed("pkill -9 httpd"), just_now)
    assert screen.startswith("Nothing is")
    assert "10:02:00 web ran on alpha" in screen
    assert screen_of(tmp_path, look(0), just_now).startswith("In doubt: web")


def test_work_on_a_node_is_part_of_the_story(tmp_path):
    screen = screen_of(tmp_path, *STANDBY, typed("ssh beta mv /etc/httpd/httpd.conf /root/"), WEB_IS_DOWN)
    assert screen.startswith("Down now: g_web (only web)")
    assert 'root ran "mv /etc/httpd/httpd.conf /root/" on beta 10:01:30 web failed to start on beta' in screen
    screen = screen_of(tmp_path, *STANDBY, "$ chmod -x /usr/sbin/httpd\n", WEB_IS_DOWN)
    assert 'Someone ran "chmod -x /usr/sbin/httpd" 10:01:30' in screen


def test_a_failure_is_over_once_it_is_cleaned_up_and_the_start_has_worked_there(tmp_path):
    cleaned = *STANDBY, WEB_IS_DOWN, typed("pcs resource cleanup"), typed("pcs node unstandby alpha")
    assert "To fix the cause" not in screen_of(tmp_path, *cleaned, look(5, BOTH, ON_BETA))
    elsewhere = screen_of(tmp_path, *cleaned, look(5))
    assert "To fix the cause" in elsewhere
    assert "--cleanup" not in elsewhere


def test_a_failure_that_recurs_after_a_clean_up_has_two_rows(tmp_path):
    again = look(4, ALPHA_IN_STANDBY, ON_BETA, "Stopped", NO_START.replace("10:01:30", "10:03:30"))
    screen = screen_of(tmp_path, *STANDBY, WEB_IS_DOWN, typed("pcs resource cleanup"), again)
    assert '"pcs resource cleanup" on alpha 10:03:30 web failed to start on beta' in screen
    assert "10:01:30 web failed to start on beta 10:02:00" in screen


@pytest.mark.parametrize(
    "failure",
    [
        NO_START.replace("10:01:30", "07:01:30"),
        "Failed actions:\n    web_start_0 (node=beta, call=9, rc=1, status=complete): unknown error\n",
    ],
    ids=["hours-old", "undated"],
)
def test_a_failure_of_the_first_status_is_not_put_after_a_command_that_it_may_precede(tmp_path, failure):
    screen = screen_of(
        tmp_path, typed("pcs node standby alpha"), look(2, ALPHA_IN_STANDBY, ON_BETA, "Stopped", failure)
    )
    assert "web could not start on beta" in screen
    assert '"pcs node standby alpha" on alpha 10:02:00 alpha was in standby' in screen


def test_two_sides_of_one_moment_are_a_split_until_a_change_ends_it(tmp_path):
    split = (
        look(0),
        typed("iptables -A INPUT -j DROP"),
        look(1, BETA_OFFLINE),
        look(1, ALPHA_OFFLINE, ON_BETA, host="beta"),
    )
    assert "This is a split brain" in screen_of(tmp_path, *split)
    healed = screen_of(tmp_path, *split, typed("iptables -F"), look(4))
    assert healed.startswith("Nothing is down")
    assert "As beta saw it, alpha was offline; g_web ran on beta" in healed


def test_a_status_from_before_the_election_is_not_the_present(tmp_path):
    nodes = "Node alpha: UNCLEAN (offline)", "Node beta: UNCLEAN (offline)"
    early = look(2, nodes, "Stopped").replace("beta (version 2.1.5-a3f44794f94) - partition with quorum", "NONE")
    screen = screen_of(tmp_path, typed("pcs status", NOT_RUNNING), typed("pcs cluster start --all"), early, look(3))
    assert screen.startswith("Nothing is down")
    assert "the status had no DC, and no node online" in screen


@pytest.mark.parametrize(
    "end",
    [
        typed("pcs cluster stop --all") + typed("pcs status", NOT_RUNNING),
        typed("pcs cluster stop --all; pcs status", NOT_RUNNING),
    ],
)
def test_a_status_that_fails_after_a_stop_shows_the_cluster_stopped(tmp_path, end):
    screen = screen_of(tmp_path, look(0), end)
    assert screen.startswith("Down now: g_web Node down: alpha and beta 0 of 2 nodes online")
    assert "the cluster is stopped on all nodes" in screen


def test_after_the_stop_of_one_node_nothing_is_said_of_the_other(tmp_path):
    screen = screen_of(tmp_path, look(0), typed("pcs cluster stop"), typed("pcs status", NOT_RUNNING))
    assert screen.startswith("Node down: alpha 0 of 2 nodes known to be online")
    assert "Down now" not in screen


@pytest.mark.parametrize(
    ("command", "state"), [("reboot", "Current state not known"), ("pcs resource cleanup", "Nothing is down")]
)
def test_a_command_after_the_last_status_is_pointed_out(tmp_path, command, state):
    screen = screen_of(tmp_path, look(0), typed(command))
    assert screen.startswith(f'The paste shows no status after "{command}", so the result is not known {state}')


def test_a_list_of_resources_is_completed_with_the_typed_standby(tmp_path):
    screen = screen_of(
        tmp_path, look(0), typed("pcs node standby --all"), typed("pcs resource", GROUP.format("Stopped"))
    )
    assert "as of the end of the paste, after 2026-05-04 10:00:00" in screen
    assert "vip and web are not started: alpha and beta are in standby" in screen


def test_a_location_moves_only_what_it_names(tmp_path):
    located = typed("crm_resource --locate -r web", "resource web is running on: beta\n")
    assert "then web ran on beta" in screen_of(tmp_path, look(0), typed("crm resource move web beta"), located)


def test_a_list_that_names_no_nodes_says_only_that_a_resource_runs(tmp_path):
    listed = typed("crm resource status", " web\t(ocf::heartbeat:apache):\tStarted\n")
    screen = screen_of(tmp_path, look(0, web="Stopped (disabled)"), typed("crm resource start web"), listed)
    assert screen.endswith("then web ran Add --all for the rest.")


def test_a_removed_address_is_named_as_the_cause(tmp_path):
    gone = look(2, below=failed(2, "vip 10s-interval monitor", "alpha", "'not running'"))
    screen = screen_of(tmp_path, look(0), typed("ip addr del 192.0.2.50/24 dev eth0"), gone)
    assert 'address was gone after root ran "ip addr del 192.0.2.50/24 dev eth0" on alpha (likely)' in screen


def test_what_crm_mon_no_longer_lists_is_named(tmp_path):
    active = only_active(status(1, ALPHA_IN_STANDBY, ON_BETA, "Stopped"))
    assert screen_of(tmp_path, *STANDBY, typed("crm_mon -1", active)).startswith("Down now: g_web (only web)")
    assert "web was stopped" not in screen_of(tmp_path, *STANDBY, typed("crm_mon -1 | grep -v apache", active))
    disabled = active.replace("instances configured", "instances configured (1 DISABLED)")
    assert "Disabled: web" in screen_of(tmp_path, *STANDBY, typed("crm_mon -1", disabled))


def test_the_count_of_an_earlier_status_is_not_held_against_a_later_one(tmp_path):
    before = typed("crm_mon -1", only_active(status(0, web="Stopped")).replace("2 resource inst", "3 resource inst"))
    screen = screen_of(
        tmp_path, before, typed("pcs resource enable web"), typed("pcs resource", GROUP.format("Started alpha"))
    )
    assert screen.startswith("Nothing is down")


@pytest.mark.sweeps
def test_time_grows_evenly_if_each_excerpt_names_another_resource(tmp_path):
    def show(count):
        steps = []
        for number in range(count):
            row = f"  * r{number}\t(ocf:heartbeat:Dummy):\t Stopped\n"
            steps += [typed(f"pcs resource disable r{number}"), typed("pcs status resources", row)]
        assert f"r{count - 1} was stopped" in screen_of(tmp_path, look(0), *steps)

    assert grows_evenly(show, 400)


def test_an_excerpt_is_compared_with_the_last_status_that_listed_its_resource(tmp_path):
    def excerpt(name, state):
        return typed("pcs status resources", f"  * {name}\t(ocf:heartbeat:Dummy):\t {state}\n")

    start = look(0), typed("pcs resource disable web"), excerpt("web", "Stopped"), typed("pcs resource cleanup")
    assert "then vip ran on beta" in screen_of(tmp_path, *start, excerpt("vip", ON_BETA))
    assert "vip ran on alpha" not in screen_of(tmp_path, *start, excerpt("vip", "Started alpha"))


def test_secrets_in_commands_are_not_shown(tmp_path):
    commands = (
        typed("pcs stonith update f1 password=Hunter2xyz"),
        typed("pcs resource update db password=Hunter2xyz", "Error: unable to find a resource\n"),
        typed("crm resource param f1 set passwd Hunter2xyz"),
        typed("sed -i s/old/Hunter2xyz/ /etc/app.conf"),
        typed("echo Hunter2xyz >> /etc/app.conf"),
    )
    for arguments in (["show"], ["show", "--all"]):
        screen = screen_of(tmp_path, look(0), *commands, look(1), arguments=arguments)
        assert "pcs stonith update f1 ..." in screen
        assert "Hunter2xyz" not in screen


@pytest.mark.field
def test_a_whole_article_with_two_tests_raises_no_alarm():
    screen = unwrapped(printed("show", SHARED / "seed/000_8c07121a051ea5e5.txt"))
    assert "Still running: p_ip" in screen
    assert "The cluster was stopped on node01 (certain)" in screen
    assert [alarm for alarm in ("Node lost", "at once", "may not work", "ip addr del") if alarm in screen] == []
