"""Commands fit the init system that the nodes really run."""

import pytest

from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.fixed_commands import cluster_daemons, units
from ha_report.knowledge.command_forms import form_without_systemd
from ha_report.results.step import Step
from tests.support.cluster_data import data_of

LOG = "May  4 10:00:00 red pacemaker-controld[950]:  notice: Result of start operation for web on red: error\n"
REFUSAL = "System has not been booted with systemd as init system (PID 1). Can't operate.\n"


@pytest.mark.parametrize(
    ("answer", "command"),
    [("", "systemctl start pacemaker"), (REFUSAL, "service corosync start && service pacemaker start")],
)
def test_a_recent_cluster_without_systemd_is_started_by_its_init_scripts(tmp_path, answer, command):
    (tmp_path / "messages").write_text(LOG)
    (tmp_path / "services.txt").write_text(f"$ systemctl --no-pager status corosync pacemaker\n{answer}")
    with data_of(tmp_path) as data:
        [step] = advice.for_this_cluster(data, [Step.run("Start it:", advice.start_cluster(data))])
    assert [each.text for each in step.commands] == [command]


@pytest.mark.parametrize(
    ("version", "command", "expected"),
    [
        ("1.1.18-3.el6", units.STOP_JOB.fill(unit="backup.service"), "service backup stop"),
        ("2.1.5", units.STOP_JOB.fill(unit="backup.service"), "systemctl stop backup.service"),
        ("1.1.18-3.el6", cluster_daemons.COROSYNC_PROCESSES, "pgrep -lf corosync"),
        ("1.1.7-6.el6", cluster_daemons.STORED_CONFIGURATION, "/var/lib/heartbeat/crm/cib.xml"),
        ("1.1.8-7.el6", cluster_daemons.STORED_CONFIGURATION, "/var/lib/pacemaker/cib/cib.xml"),
    ],
)
def test_a_command_has_the_names_options_and_folders_of_its_system(tmp_path, version, command, expected):
    (tmp_path / "status.txt").write_text(
        f"Stack: corosync\nCurrent DC: red (version {version}) - partition with quorum\n\nOnline: [ red ]\n"
    )
    with data_of(tmp_path) as data:
        [step] = advice.for_this_cluster(data, [Step.run("Run this:", command)])
    assert expected in step.commands[0].text


def test_one_script_stands_for_both_daemons():
    form = form_without_systemd("systemctl status corosync pacemaker sbd", "messages", "openais", is_debian=False)
    assert form == "service openais status; service sbd status"
