"""No command names a program or a log that this cluster does not have."""

import pytest

from ha_report.diagnosis.advice import LINKS, cluster_daemons, for_this_cluster, stop_cluster, watch
from ha_report.diagnosis.advice.command_template import template_of
from ha_report.diagnosis.advice.fencing import fencing_history
from ha_report.diagnosis.advice.log_files import cluster_logs, may_lose_journal, system_log
from ha_report.diagnosis.advice.logs_and_checks import has_kernel_log, has_service_log
from ha_report.knowledge.row_steps import Shell
from ha_report.results.step import Step
from tests.diagnosis.advice.small_clusters import cluster_of, texts
from tests.support.excerpts import at, corosync, line, start, status

DEBIAN, RED_HAT = "2.1.5-1+deb12u1", "2.1.5-9.el8_8"
ONLY_COROSYNC = {
    "red/corosync.log": corosync(1, "red", "[TOTEM ] A processor failed, forming new configuration."),
    "crm.txt": None,
}
NO_PACEMAKER = ONLY_COROSYNC | {"red/versions.txt": "corosync\t3.1.7-1\n"}
HARESOURCES = {
    "red/ha-log": line(1, "red", "heartbeat", "info: Status update for node blue: status active")
    + line(2, "red", "ResourceManager", "info: Acquiring resource group: red web"),
    "red/ha.cf": "node red blue\nbcast eth0\ndeadtime 30\n",
    "crm.txt": None,
}


def running(version, stack="corosync"):
    return {"crm_mon.txt": status().replace("2.0.1", version).replace("corosync", stack)}


def adapted(data, command):
    return for_this_cluster(data, [Step.run("Do this:", command)])


@pytest.mark.parametrize(
    ("files", "shows", "stops", "asks_fencer"),
    [
        (running(DEBIAN), "crm_mon", "systemctl stop pacemaker corosync", True),
        (ONLY_COROSYNC, "corosync-quorumtool", "systemctl stop pacemaker corosync", True),
        (NO_PACEMAKER, "corosync-quorumtool", "systemctl stop corosync", False),
    ],
)
def test_the_tools_of_pacemaker_are_dropped_only_if_it_is_known_to_be_absent(files, shows, stops, asks_fencer):
    with cluster_of(files) as data:
        assert texts(adapted(data, watch(data)))[0].split()[0] == shows
        stop, history = adapted(data, stop_cluster(data, "red")), adapted(data, fencing_history(data))
        assert texts(adapted(data, LINKS)) == [LINKS.text]
    assert texts(stop) == [stops]
    assert bool(history) is asks_fencer
    assert all(bool(step.commands[0].warnings) is (files is ONLY_COROSYNC) for step in (*stop, *history))


@pytest.mark.parametrize(
    ("files", "program", "has_systemd"),
    [(running(DEBIAN), "corosync-cfgtool", True), (running("1.0.12", "heartbeat"), "cl_status", False)],
)
def test_heartbeat_gets_no_command_of_corosync_or_systemd(files, program, has_systemd):
    with cluster_of(files) as data:
        assert program in texts(adapted(data, LINKS))[0]
        assert ("systemctl" in " ".join(texts(adapted(data, cluster_daemons.START_AT_BOOT)))) is has_systemd


@pytest.mark.parametrize(
    ("files", "first"),
    [
        (running(DEBIAN), "/var/log/pacemaker/pacemaker.log"),
        (running(DEBIAN) | {"red/corosync.log": start(1)}, "/var/log/pacemaker/pacemaker.log"),
        (running(DEBIAN) | {"red/messages": start(1)}, "/var/log/messages"),
        (running(DEBIAN) | {"red/messages": line(1, "red", "cron", "hello")}, "/var/log/pacemaker/pacemaker.log"),
        (running("1.1.16") | {"red/corosync.log": start(1)}, "/var/log/cluster/corosync.log"),
        (running("1.1.16") | {"red/corosync.conf": "totem {\n version: 2\n}\nlogging {\n to_logfile: yes\n logfile: /var/log/c.log\n}\n"}, "/var/log/c.log"),
        (running("1.1.16"), "/var/log/pacemaker.log"),
        (running("1.1.16", "heartbeat"), "/var/log/ha-log"),
        (running("1.1.7"), "/var/log/messages"),
    ],
)  # fmt: skip
def test_the_first_log_to_search_is_one_to_which_this_version_writes(files, first):
    with cluster_of(files) as data:
        assert cluster_logs(data)[0] == first


@pytest.mark.parametrize(
    ("files", "file", "is_volatile"),
    [
        (running(DEBIAN), "/var/log/syslog", False),
        (running(DEBIAN) | {"red/syslog": start(1)}, "/var/log/syslog", True),
        (running(DEBIAN) | {"red/messages": start(1)}, "/var/log/messages", False),
        (running(RED_HAT), "/var/log/messages", True),
        (running("1.0.12"), "/var/log/messages", False),
    ],
)
def test_syslog_has_the_file_of_its_distribution_and_only_a_journal_can_be_lost(files, file, is_volatile):
    with cluster_of(files) as data:
        assert (system_log(data), may_lose_journal(data)) == (file, is_volatile)


@pytest.mark.parametrize(
    ("name", "program", "is_there"), [("messages", "cron", True), ("ha-log", "kernel", True), ("ha-log", "cron", False)]
)
def test_a_log_of_the_cluster_stands_for_the_kernels_only_if_it_has_such_lines(name, program, is_there):
    log = start(-9000) + line(99, "red", program, "eth0: link up").replace("kernel[8]", "kernel") + start(200)
    with cluster_of({f"red/{name}": log}) as data:
        assert has_kernel_log(data, "red", at(100)) is is_there
        assert not has_kernel_log(data, "red", None)
        assert not has_service_log(data, "web", "red", None)


@pytest.mark.parametrize(
    ("searched", "own"),
    [
        ("/var/log/messages", "/var/log/syslog"),
        ("/var/log/messages /var/log/syslog", "/var/log/messages /var/log/syslog"),
        ("/var/log/shop.log", "/var/log/shop.log"),
    ],
)
def test_a_search_of_syslog_reads_the_file_of_this_distribution_once(searched, own):
    with cluster_of(running(DEBIAN)) as data:
        assert texts(adapted(data, template_of(Shell(f"grep oom {searched}", "reads")))) == [f"grep oom {own}"]


@pytest.mark.parametrize(
    ("files", "program"), [(NO_PACEMAKER, "corosync-quorumtool"), (HARESOURCES, "cl_status rscstatus")]
)
def test_what_replaces_a_status_runs_on_the_same_node(files, program):
    with cluster_of(files) as data:
        (step,) = adapted(data, watch(data).on("blue"))
    assert [(program in command.text, command.nodes) for command in step.commands] == [(True, ("blue",))]
