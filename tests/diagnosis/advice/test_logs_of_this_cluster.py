"""Steps name the logs and daemons that the cluster has, beginning with the file that was given."""

import pytest

from ha_report.common.times import instant
from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.log_files import cluster_logs
from ha_report.diagnosis.advice.logs_and_checks import journal
from ha_report.plan.lost_journals import with_lasting_logs
from ha_report.results.finding import Finding
from ha_report.results.step import Step, lines_of
from tests.support.cluster_data import data_of, diagnosed
from tests.support.excerpts import fenced, line, lost, result, status

GLUE = "Mar  3 10:00:00 red lrmd: [70]: WARN: Managed vip:start process 90 exited with return code 1.\n"
OLD_ENTRY = "Failed actions:\n    vip_start_0 (node=red, call=9, rc=1, status=complete): unknown error\n"
DETAILED_ENTRY = "* vip_start_0 on red 'unknown error' (1): call=9, status=complete, exitreason=''\n"
FRIENDLY_ENTRY = "  * vip start on red returned 'error' at Tue Mar  3 10:00:00 2026 after 30ms\n"
HEARTBEAT = "heartbeat[60]: 2012/03/03_10:00:0{} info: {}\n"
STOPPED = "".join(
    HEARTBEAT.format(second, text)
    for second, text in enumerate(
        ("Heartbeat shutdown in progress. (60)", "Giving up all HA resources.", "red Heartbeat shutdown complete.")
    )
)
DETAIL_LOG, MESSAGES = "/var/log/pacemaker/pacemaker.log", "/var/log/messages"


def written(folder, name, text):
    (folder / name).parent.mkdir(parents=True, exist_ok=True)
    (folder / name).write_text(text)
    return folder


def logs_for(folder, name, text):
    with data_of(written(folder, name, text)) as data:
        return cluster_logs(data)


def remedies(folder):
    return "\n".join(text for finding in diagnosed(folder) for text in finding.remedy)


@pytest.mark.parametrize(
    ("name", "text", "first"),
    [
        ("ha-log", GLUE, "/var/log/ha-log"),
        ("ha-debug.1", GLUE, "/var/log/ha-debug"),
        ("syslog.txt", GLUE, "/var/log/syslog"),
        ("messages-20260301", result(0, "start", 1), MESSAGES),
        ("red/var/log/ha/cluster.log", GLUE, "/var/log/ha/cluster.log"),
    ],
)
def test_the_search_begins_with_the_file_that_was_given(tmp_path, name, text, first):
    assert logs_for(tmp_path, name, text)[0] == first


@pytest.mark.parametrize(
    ("text", "has_detail_log", "has_syslog"),
    [(GLUE, False, True), (OLD_ENTRY, False, True), (DETAILED_ENTRY, True, True), (FRIENDLY_ENTRY, True, False)],
    ids=["cluster-glue", "up to 1.1.11", "1.1.12 to 2.1", "2.1 and later"],
)
def test_the_wording_shows_which_logs_the_version_has(tmp_path, text, has_detail_log, has_syslog):
    logs = logs_for(tmp_path, "paste.txt", text)
    assert (DETAIL_LOG in logs, MESSAGES in logs) == (has_detail_log, has_syslog)


def test_an_old_wording_gets_no_command_of_systemd(tmp_path):
    written(tmp_path, "paste.txt", OLD_ENTRY.replace("start_0", "monitor_10000").replace("rc=1", "rc=7"))
    assert MESSAGES in remedies(tmp_path)
    assert "journalctl" not in remedies(tmp_path)


def test_a_stopped_heartbeat_is_started_on_the_node_that_its_log_names(tmp_path):
    [step] = diagnosed(written(tmp_path, "paste.txt", STOPPED))[0].steps
    assert [(command.text, command.nodes) for command in step.commands] == [
        ("service heartbeat start", ("red",)),
        ("service heartbeat status", ("red",)),
    ]


def test_heartbeat_with_its_own_resources_gets_no_command_of_pacemaker(tmp_path):
    with data_of(written(tmp_path, "ha-debug", STOPPED)) as data:
        commands = advice.fencing_history(data), advice.watch(data), advice.cluster_daemons.CLUSTER_LOG
        steps = advice.for_this_cluster(data, [Step.run("Look:", *commands)])
    assert [text.split()[1] for text in lines_of(steps)[1:]] == ["cl_status", "grep"]
    assert lines_of(steps)[-1].endswith(" /var/log/ha-debug")


@pytest.mark.parametrize(("version", "names_file"), [("2.1.5-9.el8_8", True), ("2.1.5-1+deb12u1", False)])
def test_what_a_fenced_node_logged_is_looked_for_in_syslog_if_a_reboot_empties_the_journal(
    tmp_path, version, names_file
):
    written(tmp_path, "status", status().replace("2.0.1", version))
    written(tmp_path, "log", line(0, "red", "corosync", "[TOTEM ] A processor failed, forming new configuration."))
    written(tmp_path, "more", lost(4, "blue") + fenced(9, "blue"))
    assert "journalctl" in remedies(tmp_path)
    assert ("/var/log/" in remedies(tmp_path)) is names_file
    assert (MESSAGES in remedies(tmp_path)) is names_file


THIS_BOOT = " 0 5acecba7bad44c12a557f43811082410 Mon 2026-05-04 10:05:00 UTC Mon 2026-05-04 10:20:00 UTC\n"
LAST_BOOT = "-1 4acecba7bad44c12a557f43811082410 Sun 2026-05-03 08:00:00 UTC Mon 2026-05-04 10:04:00 UTC\n"
WTMP = """
$ last -x -F reboot shutdown
reboot   system boot  6.1.0 Mon May  4 10:05:00 2026   still running
reboot   system boot  6.1.0 Sun May  3 08:00:00 2026   still running
"""


@pytest.mark.parametrize("listed", [THIS_BOOT, LAST_BOOT + THIS_BOOT], ids=["volatile", "persistent"])
@pytest.mark.parametrize("node", ["red", "blue"])
def test_a_volatile_journal_is_not_read_for_a_time_before_its_boot(tmp_path, node, listed):
    written(tmp_path, "red/boots.txt", f"# ha-report: boots\n$ journalctl --list-boots\n{listed}{WTMP}")
    written(tmp_path, "red/messages", result(0, "start", 1))
    written(tmp_path, "red/crm_mon.txt", status())
    with data_of(tmp_path) as data:
        time = instant(data.window_us[0])
        commands = advice.cluster_daemons.COROSYNC_LOG, journal(data, data.window_us[0], words=("vip",))
        steps = advice.for_this_cluster(data, [Step.search("Look:", *commands).by_default_on(node)])
        [step] = with_lasting_logs(data, steps, [Finding(node="red", time=time)])
    is_lost = node == "red" and listed == THIS_BOOT
    assert [MESSAGES in command.text for command in step.commands] == [is_lost, is_lost]
    assert ["journalctl" in command.text for command in step.commands] == [not is_lost, not is_lost]
