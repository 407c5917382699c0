"""What a report says of a timeout or a lost node, from the recorder's lines and without them."""

import pytest
from click.testing import CliRunner

import ha_report
from ha_report.commands.main import main
from ha_report.common.times import instant
from ha_report.history.nodes.absences import absences_of
from ha_report.history.nodes.reboot_causes import boot_end_of
from tests.support.cluster_data import data_of

pytestmark = pytest.mark.bulk


def stamp(second):
    return f"2026-03-02T10:{second // 60:02}:{second % 60:02}.000"


def logged(second, text, node="red"):
    return f"{stamp(second)}+00:00 {node} {text}"


def record(*lines):
    return ["# ha-report: recorder", "format 1", *(f"{stamp(second)}Z {text} ;" for second, text in lines)]


def looks(*processes, seconds=(108, 112, 116), heading="resource=till action=monitor"):
    own, *others = processes
    texts = [f"process pid=5 role=own program=ask {own}", *(f"process {other}" for other in others)]
    return [(second, text) for second in seconds for text in (f"operation id=5 {heading} age={second - 100}", *texts)]


RESULT = "pacemaker-controld[9]:  notice: Result of {} operation for till on red: {}"
STARTED = logged(0, RESULT.format("start", "ok"))
TIMED_OUT = logged(120, RESULT.format("monitor", "Timed Out after 20s"))
HOLDER = "pid=6 role=blocker of=5 program=dump"


@pytest.fixture
def show(tmp_path):
    def shown(records=None, log=(STARTED, TIMED_OUT), **others):
        files = {
            "red/messages": log,
            "red/recorder.txt": records,
            "blue/messages": [logged(0, "pacemakerd[1]:  notice: Starting Pacemaker 2.1.5", "blue")],
        }
        for name, lines in (files | others).items():
            if lines:
                (tmp_path / name).parent.mkdir(exist_ok=True)
                (tmp_path / name).write_text("\n".join([*lines, ""]))
        result = CliRunner().invoke(main, ["show", "--all", str(tmp_path)], catch_exceptions=False)
        return " ".join(result.stdout.split())

    return shown


WAITS = {
    "the lock on /srv/a b, which another process held": ["wait=lock object=/srv/a%20b"],
    "which dump held; dump waited for an answer from 10.0.0.9:873": ["wait=lock object=/l blocker=6", HOLDER, "pid=7 role=child of=6 wait=peer object=10.0.0.9:873"],
    "dump was frozen with its cgroup": ["wait=lock object=/l blocker=6", f"{HOLDER} wait=frozen"],
    "dump waited for the lock on /m, which ask held": ["wait=lock object=/l blocker=6", f"{HOLDER} wait=lock object=/m blocker=5"],
    "ask, which was suspended by dump": ["wait=stopped blocker=6", HOLDER],
    "10.0.0.9:80, which had stopped acknowledging": ["wait=peer object=10.0.0.9:80 retransmits=4"],
    "an answer from /run/a or 10.0.0.9:80": ["wait=server object=/run/a others=10.0.0.9:80"],
    "dump at the other end of a pipe": ["wait=pipe blocker=6", HOLDER],
    "the other end of /run/ctl": ["wait=fifo object=/run/ctl"],
    "(which one is not known)": ["wait=mount"],
    "/srv, which was frozen": ["wait=frozen-mount object=/srv"],
    "the device /dev/sdb, under the I/O limit of a.slice": ["wait=device object=/dev/sdb io_limit=a.slice"],
    "processor time, as a.slice had reached": ["wait=cpu-limit object=a.slice"],
    "memory, as a.slice had reached": ["wait=memory-limit object=a.slice"],
    "a free processor; xz used the most processor time": ["wait=cpu"],
    "waiting for free memory": ["wait=memory"],
    "Raise the limit of the cgroup of ask": ["wait=memory channel=mem_cgroup_handle_over_high"],
    "polling; it had /srv/db open, which dump had locked": ["wait=sleep object=/srv/db blocker=6", HOLDER],
    "waiting for a semaphore": ["wait=semaphore"],
    "the kernel, in rtnl_lock": ["wait=kernel object=rtnl_lock"],
    "ask was sleeping or polling": ["", "pid=6 role=child of=5 program=sleep wait=sleep"],
    "db was suspended by a signal": ["wait=sleep", "pid=6 role=neighbour program=db wait=stopped"],
    "ask had not ended": [""],
}  # fmt: skip


@pytest.mark.parametrize("words", WAITS)
def test_each_wait_is_named_and_no_longer_timeout_is_advised(show, words):
    text = show(record((105, "top of=cpu amount=390 program=xz"), *looks(*WAITS[words])))
    assert words in text
    assert "raise its timeout" not in text


@pytest.mark.parametrize(
    ("heading", "wait", "words"),
    [
        ("", "busy", "raise its timeout"),
        ("phase=stop-sigterm", "sleep", "ask did not exit"),
        ("behind=keys.service", "semaphore", "keys.service, which waited for a semaphore"),
    ],
)
def test_work_a_slow_exit_and_another_job_are_reported(show, heading, wait, words):
    assert words in show(record(*looks(f"wait={wait}", heading=f"resource=till action=monitor {heading}")))


LOCK = "wait=lock object=/srv/lock"
UNRELATED = {
    "another resource": record(*looks(LOCK, heading="resource=web action=monitor")),
    "another operation": record(*looks(LOCK, heading="resource=till action=stop")),
    "an earlier run": record(*looks(LOCK, seconds=(103, 105))),
    "a passing wait": record(*looks("wait=sleep"), *looks(LOCK, seconds=[118])),
    "lines cut short": [line.replace("/lock ;", "/lo") for line in record(*looks(LOCK))],
    "a later format": [line.replace("format 1", "format 2") for line in record(*looks(LOCK))],
    "nonsense": [
        *record((110, "operation age=nan"), (111, "sample span=1e999 steal=²")),
        "2026-13-45T10:00:00.000Z sample a ;",
    ],
}


@pytest.mark.parametrize("name", UNRELATED)
def test_unrelated_records_name_no_wait(show, name):
    assert "the monitor timed out" in (text := show(UNRELATED[name])) or "sleeping" in text
    assert "/srv/lo" not in text


def test_a_bare_password_in_a_command_line_is_masked(show):
    text = show(record(*looks("wait=server object=/run/db blocker=6 -- ask Kx7pQ2zz", f"{HOLDER} -- dump quarkling")))
    assert "process was: dump" in text
    assert "Kx7pQ2zz" not in text
    assert "quarkling" not in text


def ticks(first, last, fields="corosync=ran"):
    return [(second, f"sample span=2 {fields}") for second in range(first, last + 1, 2)]


WELL, BOOT = ticks(60, 98), (200, "start uptime=5")
TOPS = [(97, f"top of={resource} amount=900 program=hog") for resource in ("cpu", "io", "memory")]
LOSS = {
    "blue/corosync.conf": ["totem {", "  token: 10000", "}"],
    "blue/messages": [
        logged(120, "corosync[5]:   [TOTEM ] Failed to receive the leave message. failed: 1", "blue"),
        logged(120, "pacemaker-controld[9]:  notice: Node red state is now lost", "blue"),
    ],
}
LOSSES = {
    "kept running, but was cut off": ticks(100, 124),
    "was frozen for 26 s": ticks(126, 126, "lateness=26 cpu_pressure=99"),
    "starved of processor time; hog": ticks(118, 118, "lateness=18 queued=17"),
    "starved of disk I/O; hog": ticks(118, 118, "lateness=18 io_pressure=95"),
    "starved of memory; hog": [*ticks(100, 100, "memory_pressure=80"), BOOT],
    "corosync did not run from 10:01:40": ticks(100, 120, "corosync=still"),
    "but corosync was suspended": [*ticks(100, 120, "corosync=stopped"), *looks("wait=stopped", heading="by=corosync")],
    "ended abruptly": [(112, "start uptime=5"), *ticks(114, 124)],
    "hung or lost power": [(900, "start uptime=5")],
}
UNEXPLAINED_LOSSES = {
    "the record was collected too early": [],
    "only the recorder restarted": [(200, "start uptime=9000")],
    "its disk was full": [(99, "stop reason=disk-full"), BOOT],
    "its clock had stood still": [*ticks(100, 124), *ticks(126, 126, "corosync=ran jump=30")],
    "the recorder was throttled": ticks(140, 140, "lateness=0 throttled=40"),
}


@pytest.mark.parametrize("words", LOSSES)
def test_the_kinds_of_loss_are_distinguished(show, words):
    text = show(record(*WELL, *TOPS, *LOSSES[words]), [STARTED], **LOSS)
    assert words in text
    assert "it crashed, froze" not in text


@pytest.mark.parametrize("name", UNEXPLAINED_LOSSES)
def test_a_doubtful_record_names_no_kind_of_loss(show, name):
    assert "it crashed, froze" in show(record(*WELL, *UNEXPLAINED_LOSSES[name]), [STARTED], **LOSS)


def test_a_node_is_not_cut_off_if_the_one_that_missed_it_stood_still(show):
    paused = {"blue/recorder.txt": record(*ticks(120, 120, "lateness=20"))}
    assert "blue, which reported the loss, had stalled" in show(record(*ticks(60, 124)), [STARTED], **LOSS, **paused)


def test_samples_are_metrics(show, tmp_path):
    show(record(*ticks(100, 102, "steal=40")))
    assert (
        ha_report.load(tmp_path).metrics[["node", "measure", "value"]].to_numpy().tolist() == [["red", "steal", 40]] * 2
    )


@pytest.mark.parametrize(("usual_s", "begin_s", "is_named"), [(1, 95, True), (25, 95, False), (1, 110, False)])
def test_a_job_counts_if_it_ran_throughout_and_far_longer_than_usual(show, usual_s, begin_s, is_named):
    runs = {10: "CMD", 10 + usual_s: "CMDEND", begin_s: "CMD", 125: "CMDEND"}
    jobs = [logged(second, f"CROND[{second}]: (root) {mark} (/opt/sweep)") for second, mark in runs.items()]
    text = show(log=sorted([STARTED, TIMED_OUT, *jobs]))
    assert ("throughout the monitor" in text) is is_named
    assert "10:01:50 cron ran" not in text


@pytest.mark.parametrize(("copy_s", "is_named"), [(11, False), (95, True)])
def test_a_start_that_syslog_dates_later_than_the_journal_is_no_second_run(show, copy_s, is_named):
    starting, finished = (f"systemd[1]: {verb} sweep.service - Sweep..." for verb in ("Starting", "Finished"))
    journal = [logged(10, starting), logged(11, finished)]
    text = show(log=sorted([STARTED, TIMED_OUT, logged(copy_s, starting)]), **{"red/journal.log": journal})
    assert ("throughout the monitor" in text) is is_named


@pytest.mark.parametrize(("usual", "is_advised"), [("18.100s", True), ("90ms", False)])
def test_a_longer_timeout_is_only_for_what_is_usually_slow(show, usual, is_advised):
    good = logged(
        30, f"pacemaker-execd[7]: notice: till monitor (call 9, PID 8) exited with status 0 (execution time {usual})"
    )
    text = show(log=[STARTED, good, TIMED_OUT])
    assert ("raise its timeout" in text) == is_advised


def test_a_failed_fencing_has_what_its_agent_waited_for(show):
    log = [
        logged(0, "pacemakerd[1]:  notice: Starting Pacemaker 2.1.5"),
        logged(120, "pacemaker-fenced[8]:  warning: fence_ipmilan_reboot_1[5] timed out after 20000ms"),
        logged(120, "pacemaker-fenced[8]:  error: Operation 'reboot' [5] targeting blue using bmc could not be executed: Timed Out (Fence agent did not complete within 20s)"),
        logged(120, "pacemaker-fenced[8]:  warning: Operation 'reboot' targeting blue by red for pacemaker-controld.9@red: Timer expired"),
    ]  # fmt: skip
    records = record(*looks("wait=peer object=10.0.0.9:623", heading="by=fencer agent=fence_ipmilan"))
    text = show(records, log, **{"red/crm.txt": ["primitive bmc stonith:fence_ipmilan"]})
    assert "fence_ipmilan waited for an answer from 10.0.0.9:623" in text


def test_the_trouble_of_an_earlier_boot_is_not_that_of_a_reset(show):
    earlier = [*ticks(92, 104, "corosync=stopped"), (106, "start uptime=1")]
    boot = [logged(111, "app[3]: working"), logged(114, "kernel: Linux version 6.1.0-13-amd64 (gcc)")]
    text = show(record(*earlier, *ticks(108, 110), (116, "start uptime=2")), [STARTED, *boot], **LOSS)
    assert "ended abruptly" in text


def test_a_suspended_process_does_not_wait_for_itself(show):
    assert "ask waited for ask" not in show(record(*looks("wait=stopped")))


def test_a_loss_is_not_dated_by_the_boots_before_the_node_s_log(show, tmp_path):
    boots = [
        "# ha-report: boots",
        "$ journalctl --list-boots",
        f"-2 {'a' * 32} Mon 2026-03-02 09:40:00 UTC Mon 2026-03-02 09:58:30 UTC",
        f"-1 {'b' * 32} Mon 2026-03-02 09:59:00 UTC Mon 2026-03-02 10:01:35 UTC",
        f" 0 {'c' * 32} Mon 2026-03-02 10:03:00 UTC Mon 2026-03-02 10:04:00 UTC",
    ]
    idle = logged(5, "pacemaker-controld[9]:  notice: State transition S_TRANSITION_ENGINE -> S_IDLE")
    log = [
        "2026-03-02T09:58:00.000+00:00 blue app[3]: working",
        *LOSS["blue/messages"],
        logged(240, "app[3]: done", "blue"),
    ]
    show(None, [STARTED, idle], **LOSS | {"blue/messages": log, "red/boots.txt": boots})
    with data_of(tmp_path) as data:
        [absence] = absences_of(data, "red")
        ends = [*absence.boots, boot_end_of(data, absence.departure)]
    assert [f"{instant(end.boot.time_us):%H:%M}" for end in ends] == ["10:03", "10:03"]
