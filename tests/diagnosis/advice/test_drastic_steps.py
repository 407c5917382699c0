"""A command that can destroy data, interrupt a service or power a node off is printed only in the state in which it is right."""

import re

import pytest

from ha_report.cluster.config.lookups import resource_of
from ha_report.diagnosis.advice import move_monitor, set_timeout
from ha_report.diagnosis.advice.preconditions import PRECONDITIONS
from ha_report.diagnosis.advice.symptom_steps import command_of, expand_steps
from ha_report.knowledge.base import built_in_symptoms, commands
from ha_report.knowledge.row_steps import CommandStep, Shell
from ha_report.results.step import Step, commands_in, lines_of
from reports.findings.plan_references import advice_of
from reports.findings.remedy_steps import numbered
from tests.diagnosis.advice.clusters import data_with
from tests.diagnosis.advice.failed_clusters import BOTH, OUTDATED, failed, printed
from tests.diagnosis.invariants.healing import recovery_of
from tests.reading.sources import write
from tests.support.all_cases import each_case
from tests.support.cluster_data import data_of, diagnosed
from tests.support.small_cases import folder_of

pytestmark = pytest.mark.bulk

DRASTIC = ("interrupts", "destroys", "powers off")
ELM_ALONE = "Online: [ elm ]\nOFFLINE: [ oak ]"


CRASHED = failed("ocf:heartbeat:pgsqlms", "stop", 'Unexpected state for instance "app" (returned 9)')
LOCKED = failed(
    "ocf:heartbeat:pgsql",
    "start",
    "My data may be inconsistent. You have to remove /tmp/PGSQL.lock file to force start.",
)
BLANK = failed("ocf:linbit:drbd", "start", "No valid meta data found", "drbd_resource=r0")
DAMAGED = failed(
    "ocf:heartbeat:Filesystem", "start", "Couldn't successfully fsck filesystem for /dev/sdb1", "device=/dev/sdb1"
)
FSCK_GAVE_UP = (
    "Sep 14 03:00:00 elm pacemaker-execd[9]: notice: app_start_0[158] error output"
    " [ /dev/sdb1: UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY. ]\n"
    "Sep 14 03:00:00 elm pacemaker-controld[10]: notice: Result of start operation for app on elm: error\n"
)
UNTAGGED = failed("ocf:heartbeat:LVM", "start", 'vg is active without the cluster tag, "pacemaker"')
ONE_DISK = failed("stonith:fence_sbd", "start", "/dev/sdb is not initialized", "devices=/dev/sdb")
TWO_DISKS = failed("stonith:fence_sbd", "start", "/dev/sdb is not initialized", "devices=/dev/sdb,/dev/sdc")
GOOD_COPY = "[root@{} ~]# drbdadm status\nr0 role:Secondary\n  disk:UpToDate\n  peer connection:Connecting\n"
NUMBERED_COPY = (
    "[root@elm ~]# cat /proc/drbd\nversion: 8.4.11 (api:1/proto:86-101)\n"
    " 0: cs:WFConnection ro:Secondary/Unknown ds:UpToDate/DUnknown C r-----\n"
)
PROMOTED_MEANWHILE = (
    "2026-09-14T03:05:00+00:00 oak pacemaker-controld[9]: notice: Result of promote operation for app on oak: ok\n"
)
NO_RECOVERY = [
    CRASHED("FAILED elm", "Master oak"),
    CRASHED("Master elm", "Slave oak"),
    CRASHED("FAILED elm", "Slave oak", messages=PROMOTED_MEANWHILE),
    CRASHED(),
]
# A part of the command: the state in which it is right, and then those in which it is not.
STATES = {
    "postgres --single": [CRASHED("FAILED elm", "Slave oak"), *NO_RECOVERY],
    "resource stop": [CRASHED("FAILED elm", "Slave oak"), *NO_RECOVERY, DAMAGED("Started oak"), DAMAGED("Stopped")],
    "fsck /dev/sdb1": [
        DAMAGED("Stopped", messages=FSCK_GAVE_UP),
        DAMAGED("Started oak", messages=FSCK_GAVE_UP),
        DAMAGED("Started elm", messages=FSCK_GAVE_UP),
        DAMAGED("Stopped"),
    ],
    "node standby elm": [CRASHED("FAILED elm", "Master oak"), CRASHED("Slave elm", "Master oak")],
    "pg_basebackup": [LOCKED("Master oak", "Stopped"), LOCKED("Master elm", "Slave oak")],
    "lock=/tmp/PGSQL.lock": [LOCKED("Master oak", "Stopped"), LOCKED("Master elm", "Slave oak")],
    "primary --force": [
        OUTDATED("Slave elm", nodes=ELM_ALONE),
        OUTDATED("Slave elm", nodes=ELM_ALONE, drbd=GOOD_COPY.format("oak")),
        OUTDATED("Master elm", nodes=ELM_ALONE),
        OUTDATED("Slave elm", "Master oak"),
        OUTDATED("Slave elm", "Slave oak"),
        OUTDATED(),
    ],
    "Write new metadata": [
        BLANK("Master oak", "Stopped"),
        BLANK("Master elm"),
        BLANK("Stopped", drbd=GOOD_COPY.format("elm")),
        BLANK("Stopped", drbd=NUMBERED_COPY),
    ],
    "vgchange": [UNTAGGED("Started oak"), UNTAGGED("Started elm")],
}


@pytest.mark.parametrize("command", STATES)
def test_a_repair_is_absent_when_its_state_has_ended_or_the_roles_are_swapped(tmp_path, command):
    right, *wrong = (printed(write(tmp_path / str(number), files)) for number, files in enumerate(STATES[command]))
    assert command in right
    assert [number for number, text in enumerate(wrong, 1) if command in text] == []


def test_a_new_sbd_header_needs_its_state_and_a_cause(tmp_path):
    remedy = next(row.remedy for row in built_in_symptoms() if row.id == "sbd-disk-unreadable")
    for number, files in enumerate([ONE_DISK("Stopped"), ONE_DISK("Started oak"), TWO_DISKS("Stopped")]):
        folder = write(tmp_path / str(number), files)
        with data_of(folder) as data:
            names = {"resource": "app", "node": "elm", **resource_of(data, "app").parameters}
            assert any("Initialise" in step for step in lines_of(expand_steps(data, remedy, names))) == (number == 0)
        assert not re.search(r"Initialise|resource stop", printed(folder))


def test_every_drastic_command_of_a_symptom_has_a_precondition():
    steps = [entry for symptom in built_in_symptoms() for step in symptom.steps for entry in step.commands]
    names = {step.name for step in steps if isinstance(step, CommandStep) and commands()[step.name].effect in DRASTIC}
    assert names
    assert names <= PRECONDITIONS.keys() <= commands().keys()
    assert not [step for step in steps if isinstance(step, Shell) and step.effect in DRASTIC]


# A stored case in which each of the other drastic commands is right.
CASES = {
    "rules/agent-misconfigured/positive": ("r_ip set ip",),
    "rules/ipaddr2-nic-missing/positive": ("r_ip delete nic",),
    "symptoms/lvm-devices-missing/positive": ("set partial_activation",),
    "symptoms/pgsql-monitor-account/positive": ("delete monitor_user",),
    "rules/fencing-failed/positive": ("--reboot", "--confirm", "systemctl stop"),
    "rules/fencing-failed/positive-heartbeat": ("<node_state", "heartbeat stop"),
    "rules/node-listed-twice/near-miss": ("--confirm",),
    "rules/split-brain/positive-keys": ("systemctl stop",),
    "rules/start-refused/positive-ticket": ("--grant --force",),
    "rules/start-failed-unnoticed/positive": ("--restart",),
    "symptoms/filesystem-other-device/positive-composed": ("umount",),
    "symptoms/ipaddr2-label-missing/positive-composed": ("ip addr del",),
    "fence_devices: one device is disabled and the other is for another node": ("--confirm", "target-role"),
    "lasting_splits: a split brain of Heartbeat is ended without advice on corosync": ("heartbeat stop",),
    "stories_of_nodes: a fence device that stops answering after corosync was stopped has that as its cause": (
        "systemctl stop",
    ),
}


@each_case(CASES)
def test_a_drastic_command_is_absent_once_the_cluster_has_recovered(case):
    with case.copy() as folder:
        before = printed(folder)
        after = printed(write(folder, recovery_of(case.data)))
    assert [command for command in CASES[case.name] if command not in before or command in after] == []


def test_a_fence_device_is_not_enabled_twice():
    with folder_of("fence_devices: one device is disabled and the other is for another node") as folder:
        assert "target-role" in printed(folder)
        enabled = (folder / "crm.txt").read_text().replace("target-role=Stopped", "target-role=Started")
        assert "target-role" not in printed(write(folder, {"crm.txt": enabled}))


@pytest.mark.parametrize(
    "constraint", ["order vg-before-app Mandatory: vg:start app:start", "colocation app-with-vg inf: app vg"]
)
def test_a_constraint_is_not_added_once_it_exists(tmp_path, constraint):
    reason = "Couldn't find device [/dev/data/lv]. Expected /dev/??? to exist"
    files = failed("ocf:heartbeat:Filesystem", "start", reason, "device=/dev/data/lv")("Stopped")
    files["crm.txt"] += "primitive vg ocf:heartbeat:LVM-activate params vgname=data\n"
    files["crm.txt"] += "node 1: oak\nnode 2: elm\nproperty cib-bootstrap-options: dc-version=2.1.5\n"
    assert constraint in printed(write(tmp_path / "without", files))
    files["crm.txt"] += f"{constraint}\n"
    assert constraint not in printed(write(tmp_path / "with", files))


CORRECTIONS = {
    "symptoms/filesystem-device-unset/positive": ("fs_data ocf:heartbeat:Filesystem", "device", "", "device=/dev/sdb1"),
    "symptoms/ipaddr2-bad-mac/positive": ("r_ip ocf:heartbeat:IPaddr2", "mac", "mac=zz", ""),
    "symptoms/glue-ipmi-parameter/positive-composed": ("st_node02 stonith:external/ipmi", "ipaddr", "", "ipaddr=bmc"),
}


@each_case(CORRECTIONS)
def test_a_corrected_parameter_of_a_running_resource_is_left_alone(case):
    resource, name, wrong, right = CORRECTIONS[case.name]
    with case.copy() as folder:
        for path in (*folder.rglob("cib.xml"), *folder.rglob("crm_configure.txt")):
            path.unlink()
        write(folder, recovery_of(case.data))
        for setting in (wrong, right):
            text = printed(write(folder, {"crm.txt": f"primitive {resource} params a=b {setting}\n"}))
            assert bool(re.search(f"(set|delete) {name}| {name}=", text)) == (setting == wrong)


def append(log, *lines):
    log.write_text(log.read_text() + "".join(f"Nov 23 {line}\n" for line in lines))


@pytest.mark.parametrize("device", ["st_node02", "st_other"])
def test_a_device_that_has_since_fenced_the_node_keeps_its_map(device):
    head = "07:30:00.000 node01 pacemaker-fenced    [90] (log) \tnotice: Operation 'reboot'"
    with folder_of("symptoms/fence-plug/positive") as folder:
        append(
            folder / "node01/pacemaker.log",
            f"{head} [7] targeting node02 using {device} returned 0 | call 2 from stonith_admin.8",
            f"{head} targeting node02 by node01 for stonith_admin.8@node01: OK (complete) | id=0a",
        )
        assert ("pcmk_host_map" in printed(folder)) == (device == "st_other")


@pytest.mark.parametrize("fails_again", [False, True])
def test_an_address_that_has_since_been_announced_keeps_its_sender(fails_again):
    result = "node02 pacemaker-controld  [94] (log) \tnotice: Result of {} operation for r_ip on node02: ok"
    with folder_of("rules/ipaddr2-not-announced/positive") as folder:
        log = folder / "node02/pacemaker.log"
        append(log, f"07:00:00.000 {result.format('stop')}", f"07:00:02.000 {result.format('start')}")
        if fails_again:
            append(log, "07:00:02  IPaddr2(r_ip)[4000]:    ERROR: Could not send gratuitous arps: rc=1")
        assert ("arp_sender" in printed(folder)) == fails_again


def test_a_script_is_not_stopped_for_a_test_while_its_service_runs():
    name = "haresources_scripts: a script that fails to stop what is stopped is tested under the path that the log has"
    with folder_of(name) as folder:
        log = (folder / "ha-log.txt").read_text()
        for minute, operation in enumerate(("start", "stop"), 15):
            log += f"ResourceManager[2101]:\t2026/11/23_02:{minute}:00 info: Running /etc/init.d/mysql  {operation}\n"
            assert ("mysql stop" in printed(write(folder, {"ha-log.txt": log}))) == (operation == "stop")


def test_a_hung_node_is_not_fenced_once_it_has_rebooted():
    with folder_of("rules/node-hung/positive-composed") as folder:
        assert "--reboot node01" in printed(folder)
        log = (
            folder / "messages"
        ).read_text() + "Nov 23 10:20:00 node01 kernel: Linux version 6.1.0-13-amd64 (gcc 12) #1 SMP\n"
        assert "--reboot" not in printed(write(folder, {"messages": log}))


def logged(minute, text):
    return f"2026-09-14T03:{minute:02}:00+00:00 elm {text}\n"


def test_a_kernel_bug_puts_no_node_in_standby_that_has_rebooted_or_is_the_last_one(tmp_path):
    bug = logged(1, "kernel: kernel BUG at fs/inode.c:512!")
    boot = logged(9, "kernel: Linux version 6.1.0-13-amd64 (gcc 12) #1 SMP")
    status = "Last updated: Mon Sep 14 03:20:00 2026\nCurrent DC: elm - partition with quorum\n{}\n"
    for number, (log, nodes) in enumerate([(bug, BOTH), (bug + boot, BOTH), (bug, ELM_ALONE)]):
        files = {"messages": log, "crm_mon.txt": status.format(nodes)}
        assert ("standby elm" in printed(write(tmp_path / str(number), files))) == (number == 0)


def machines(folder, words):
    """Return where the first finding says to run the commands with these words."""
    steps = numbered(advice_of(diagnosed(folder)[0]))
    return [str(command.machine) for step in steps for command in step.commands if words in command.text]


def test_the_quorum_server_is_checked_on_that_server(tmp_path):
    log = logged(1, "corosync-qdevice[640]: Can't connect to qnetd host. (-5986): Network address not available")
    write(tmp_path, {"messages": log})
    assert machines(tmp_path, "corosync-q")[:2] == ["on elm", "on the quorum server"]


def test_the_key_of_a_hypervisor_is_compared_on_the_host_too():
    (step,) = numbered([Step.run("", command_of(CommandStep("fence_devices.virtual_fence_key"))).by_default_on("elm")])
    assert step.commands[0].machine == "on the host and each guest"


@pytest.mark.parametrize("idle", ["node01", "node02"])
def test_of_two_nodes_with_different_keys_the_one_without_services_is_stopped(idle):
    with folder_of("rules/split-brain/positive-keys") as folder:
        status = folder / idle / "crm_mon.txt"
        status.write_text(status.read_text().replace(f"Started {idle}", "Stopped"))
        steps = [step for finding in diagnosed(folder) for step in finding.steps]
    assert [command.nodes for command in commands_in(steps) if "systemctl stop" in command.text] == [(idle,)]


@pytest.mark.parametrize(("active", "stray"), [("node01", "node02"), ("node02", "node01")])
def test_an_address_that_is_up_twice_stays_where_the_cluster_runs_it(active, stray):
    with folder_of("rules/ipaddr2-duplicate-address/positive") as folder:
        for cib in folder.glob("*/cib.xml"):
            cib.write_text(re.sub(r"(?s)<status>.*</status>", "<status/>", cib.read_text()))
        status = folder / "node01/crm_mon.txt"
        status.write_text(
            re.sub("node0[12]", lambda name: active if name[0] == "node01" else stray, status.read_text())
        )
        assert machines(folder, "ip addr del") == [f"on {stray}"]


def test_a_ticket_is_not_forced_where_booth_manages_it():
    with folder_of("rules/start-refused/positive-ticket") as folder:
        configuration = folder / "node02/crm_configure.txt"
        configuration.write_text(configuration.read_text() + "primitive site ocf:pacemaker:booth-site\n")
        text = printed(folder)
    assert "crm_ticket --info" in text
    assert "grant" not in text  # without a CIB, another site may hold it


@pytest.mark.parametrize(("option", "is_accepted"), [("OCF_CHECK_LEVEL", True), ("trace_ra", False)])
def test_pcs_is_given_no_option_that_it_refuses(tmp_path, option, is_accepted):
    configuration = f"primitive app ocf:heartbeat:Dummy op monitor interval=10s timeout=20s {option}=1\n"
    with data_of(write(tmp_path, {"crm.txt": configuration})) as data:
        resource = resource_of(data, "app")
    data = data_with("2.1.5", "pcs", (resource,))
    for steps in (
        set_timeout(data, "app", "monitor", 10, 60),
        move_monitor(data, "app", resource.operations[0]),
    ):
        last = lines_of(steps)[-1]
        assert (option in last, "pcs cluster edit" in last) == (is_accepted, not is_accepted)
