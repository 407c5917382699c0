"""What a paste shows is checked and told, and what it shows to be done is not asked for."""

import pytest

from tests.support.all_cases import Diagnosed
from tests.support.cluster_data import data_of, diagnosed
from tests.support.outputs import printed, screen
from tests.support.timed_logs import write

CONTROLLER = "pacemaker-controld[950]: notice:"
STATUS = [
    "[root@red ~]# pcs status",
    "Stack: corosync",
    "Current DC: red (version 2.1.2) - partition WITHOUT quorum",
    "Last updated: Tue Feb  9 14:20:31 2021",
    "",
    "Online: [ red ]",
    "OFFLINE: [ blue ]",
]
HOSTS = ["[root@red ~]# cat /etc/hosts", "127.0.0.1 localhost red", "192.0.2.1 red", "192.0.2.2 blue"]


def shown(folder, lines, name="paste.txt"):
    with data_of(write(folder, {name: lines})) as data:
        return screen(Diagnosed(folder, data))


def corosync_conf(red, blue):
    nodes = [["node {", f"ring0_addr: {address}", "}"] for address in (red, blue)]
    return ["[root@red ~]# cat corosync.conf", "totem {", "version: 2", "}", "nodelist {", *nodes[0], *nodes[1], "}"]


@pytest.mark.parametrize(
    ("conf", "confidences"),
    [([], ["possible"]), (corosync_conf("red", "blue"), ["likely"]), (corosync_conf("192.0.2.1", "192.0.2.2"), [])],
    ids=["no corosync.conf", "names", "addresses"],
)
def test_a_pasted_loopback_entry_counts_as_far_as_corosync_uses_the_name(tmp_path, conf, confidences):
    findings = diagnosed(write(tmp_path, {"paste.txt": [*conf, *HOSTS, *STATUS]}))
    assert [finding.confidence for finding in findings if "loopback" in finding.title] == confidences


@pytest.mark.parametrize(("hosts", "is_known"), [(HOSTS, True), ([], False)], ids=["loopback", "no cause"])
def test_nothing_is_searched_or_guessed_during_the_restart_that_cures_the_cause(tmp_path, hosts, is_known):
    status = [*STATUS[:-2], "Node blue: UNCLEAN (offline)", "Online: [ red ]", "", "No resources"]
    text = shown(tmp_path, [*corosync_conf("red", "blue"), *hosts, *status])
    assert ("Start it again on red" in text) is is_known
    assert ("stonith_admin --history" in text) is not is_known
    assert ("Power blue on" in text) is not is_known


@pytest.mark.parametrize(
    ("log", "words"),
    [([], "red had no quorum"), ([f"Feb  9 14:10:00 red {CONTROLLER} Quorum lost"], "red lost quorum")],
    ids=["status", "log"],
)
def test_a_status_alone_does_not_show_that_quorum_was_lost(tmp_path, log, words):
    write(tmp_path, {"status.txt": STATUS} | ({"messages": log} if log else {}))
    assert words in printed("show", "--all", tmp_path)


def test_ha_cf_above_a_log_is_read(tmp_path):
    paste = ["root@red:~# cat /etc/ha.d/ha.cf", "deadtime 3", "node red blue", "root@red:~# tail /var/log/ha-log"]
    paste += [f"Apr  2 08:15:4{second} red heartbeat: [3312]: WARN: node blue: is dead" for second in range(5)]
    with data_of(write(tmp_path, {"paste.txt": paste})) as data:
        assert [file.facts.deadtime_s for file in data.facts if hasattr(file.facts, "deadtime_s")] == [3]


@pytest.mark.parametrize(
    ("line", "is_reported"),
    [
        ("location near web infinite: red", True),
        ("location near web rule -INFINTY: not_defined pingd", True),
        ("rsc_defaults resource-stickiness=INFINTY", True),
        ("rsc_defaults resource-stickiness=inf", True),
        ("rsc_defaults resource-stickiness=INFINITY", False),
        ("location near web inf: red", False),
        ("location near web rule pingd: defined pingd", False),
        ("location near web -100: red", False),
    ],
)
def test_a_score_must_be_readable_unless_it_names_an_attribute(tmp_path, line, is_reported):
    configuration = ["primitive web ocf:heartbeat:Dummy \\", "\top monitor interval=10s", line]
    findings = diagnosed(write(tmp_path, {"crm.txt": configuration}))
    assert ("unreadable-score" in {finding.rule for finding in findings}) is is_reported


@pytest.mark.parametrize(
    ("above", "is_asked"),
    [
        ([], True),
        (["[root@red ~]# pcs property set stonith-enabled=false"], False),
        (["[root@red ~]# pcs property", "Cluster Properties:", " stonith-enabled: false"], False),
    ],
)
def test_nobody_is_asked_about_fencing_that_is_off(tmp_path, above, is_asked):
    assert ("stonith_admin --history" in shown(tmp_path, [*above, *STATUS])) is is_asked


@pytest.mark.parametrize(
    ("later", "time", "is_named"),
    [("p_libvirtd", "05:12:44", True), ("p_nfs", "05:12:44", False), ("p_libvirtd", "05:32:44", False)],
    ids=["what it missed", "something else", "much later"],
)
def test_a_missing_order_needs_the_missed_daemon_to_start_just_afterwards(tmp_path, later, time, is_named):
    log = [
        "Mar 14 05:12:41 red VirtualDomain(vm)[25]: ERROR: Failed to connect socket to '/run/libvirt/libvirt-sock'",
        f"Mar 14 05:12:41 red {CONTROLLER} Result of start operation for vm on red: error",
        f"Mar 14 {time} red {CONTROLLER} Result of start operation for {later} on red: ok",
    ]
    assert (f"was started before {later}" in shown(tmp_path, log, "messages")) is is_named


@pytest.mark.parametrize(("program", "is_named"), [("shop", True), ("mailsync", False)])
def test_another_programs_error_shows_no_missing_order(tmp_path, program, is_named):
    log = [
        f"Mar 14 05:12:40 red {CONTROLLER} Requesting local execution of start operation for shop on red",
        f"Mar 14 05:12:41 red {program}[77]: ERROR: Connection refused by redis",
        f"Mar 14 05:12:41 red {CONTROLLER} Result of start operation for shop on red: error",
        f"Mar 14 05:12:44 red {CONTROLLER} Result of start operation for redis on red: ok",
    ]
    assert ("was started before redis" in shown(tmp_path, log, "messages")) is is_named


def test_a_missing_order_gets_its_command_if_the_configuration_is_known(tmp_path):
    configuration = [
        "primitive vg LVM-activate \\",
        "\tparams vgname=data",
        "primitive locks lvmlockd",
        "clone all-locks locks",
    ]
    log = [
        "Mar 14 05:12:41 red LVM-activate(vg)[25]: ERROR: lvmlockd daemon is not running!",
        f"Mar 14 05:12:41 red {CONTROLLER} Result of start operation for vg on red: error",
        f"Mar 14 05:12:44 red {CONTROLLER} Result of start operation for locks on red: ok",
    ]
    write(tmp_path, {"crm.txt": configuration})
    assert "all-locks:start vg:start" in shown(tmp_path, log, "messages")


CLEANED_UP = [
    "[root@red ~]# journalctl -b",
    "Mar 14 05:12:41 red LVM-activate(vg)[25]: ERROR: lvmlockd daemon is not running!",
    f"Mar 14 05:12:41 red {CONTROLLER} Result of start operation for vg on red: error",
    "Mar 14 05:12:41 red pacemaker-attrd[948]: notice: Setting fail-count-vg#start_0[red]: (unset) -> INFINITY",
    f"Mar 14 05:12:42 red {CONTROLLER} Result of stop operation for vg on red: ok",
    f"Mar 14 05:12:44 red {CONTROLLER} Result of start operation for lvmlockd on red: ok",
    "Mar 14 05:32:40 red pacemaker-attrd[948]: notice: Setting fail-count-vg#start_0[red]: INFINITY -> (unset)",
    f"Mar 14 05:32:42 red {CONTROLLER} Result of start operation for vg on red: ok",
]


@pytest.mark.parametrize(
    ("typed", "is_asked"),
    [
        ([], True),
        (["[root@red ~]# pcs constraint order start dlm-clone then vg"], True),
        (["[root@red ~]# pcs constraint order start vg then lvmlockd-clone"], True),
        (["[root@red ~]# pcs constraint order start lvmlockd then vg", "Error: lvmlockd is a clone resource"], True),
        (["[root@red ~]# pcs constraint order start lvmlockd-clone then vg"], False),
        (["[root@red ~]# crm configure order locks-first Mandatory: lvmlockd:start vg:start"], False),
    ],
    ids=["nothing", "another order", "reversed", "rejected", "pcs", "crm"],
)
def test_a_missing_order_is_asked_for_after_a_clean_up_until_it_is_added(tmp_path, typed, is_asked):
    text = shown(tmp_path, [*CLEANED_UP, *typed])
    assert "vg was started before lvmlockd" in text
    assert ("orders vg after lvmlockd" in text) is is_asked
    assert "--cleanup" not in text


def test_a_ban_in_the_second_of_the_failure_is_not_dated_by_the_stop_after_it(tmp_path):
    assert "05:12:41 After its failed start, vg was banned" in shown(tmp_path, CLEANED_UP)


def test_a_volume_group_without_cluster_locking_missed_clvmd(tmp_path):
    error = (
        "connect() failed on local socket: No such file or directory Internal cluster locking initialisation failed."
    )
    log = [
        f"Mar 14 05:12:41 red LVM(vg)[25]: ERROR: {error}",
        f"Mar 14 05:12:41 red {CONTROLLER} Result of start operation for vg on red: error",
        f"Mar 14 05:12:45 red {CONTROLLER} Result of start operation for p_clvm on red: ok",
    ]
    assert "vg was started before p_clvm" in shown(tmp_path, log, "messages")


@pytest.mark.parametrize("cure", ["pcs property set stonith-enabled=false", "pcs stonith create bmc fence_ipmilan"])
def test_a_cure_below_the_last_status_keeps_the_cause_and_is_not_asked_for(tmp_path, cure):
    status = [
        STATUS[0],
        "Cluster name: lab",
        "WARNING: no stonith devices and stonith-enabled is not false",
        *STATUS[1:5],
    ]
    status += [
        "Online: [ red blue ]",
        "",
        "Full list of resources:",
        "",
        " share\t(ocf::heartbeat:Filesystem):\tStopped",
    ]
    text = shown(tmp_path, [*status, f"[root@red ~]# {cure}"])
    assert "fencing was on without a fence device" in text
    assert "Configure a fence device" not in text


def test_a_shutdown_has_the_time_at_which_it_was_complete(tmp_path):
    log = [
        "Mar  3 10:00:01 red pacemaker-attrd[948]: notice: Setting shutdown[blue]: (unset) -> 1614765601",
        f"Mar  3 10:00:03 red {CONTROLLER} do_shutdown of peer blue is complete",
        f"Mar  3 10:00:39 red {CONTROLLER} Node blue state is now lost",
    ]
    assert "blue left the cluster cleanly at 10:00:03" in shown(tmp_path, log, "messages")


def test_a_lost_token_is_told_with_the_stall_before_it(tmp_path):
    log = [
        "Nov  4 04:02:17 red corosync[18]:  [MAIN  ] Corosync main process was not scheduled for 14231.2 ms",
        "Nov  4 04:02:17 red corosync[18]:  [TOTEM ] A processor failed, forming new configuration.",
    ]
    assert "frozen for about 14 s" in shown(tmp_path, log, "messages")


@pytest.mark.parametrize(("parameter", "is_asked"), [("device=/dev/sdb1", False), ("fstype=xfs", True)])
def test_a_parameter_that_was_just_set_is_not_asked_for(tmp_path, parameter, is_asked):
    reason = "Couldn't find device [/dev/sdc1]. Expected /dev/??? to exist"
    paste = [
        *STATUS,
        " share\t(ocf::heartbeat:Filesystem):\tStopped",
        "Failed Resource Actions:",
        f"* share_start_0 on red 'not installed' (5): call=12, status=complete, exitreason='{reason}',",
        f"[root@red ~]# pcs resource update share {parameter}",
    ]
    findings = diagnosed(write(tmp_path, {"paste.txt": paste}))
    steps = [step for finding in findings if "/dev/sdc1" in finding.title for step in finding.steps]
    assert steps
    assert any("is mistyped" in step.sentence for step in steps) is is_asked
