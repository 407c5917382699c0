"""Why systemd did not run a unit, or ended it, and which settings are not to blame."""

import pytest

from ha_report.answer.chosen_evidence import with_evidence
from ha_report.diagnosis.engine import findings_of
from ha_report.results.claim import Basis
from ha_report.results.step import commands_in
from tests.diagnosis.causes.two_nodes import mounts, paths
from tests.diagnosis.probes.two_units import (
    DROP_IN,
    EXITED,
    STOPPING,
    TIMED_OUT,
    failed_start,
    first_of,
    line,
    opener,
    result,
    step,
    unit,
)


@pytest.fixture
def bundle(tmp_path):
    return opener(tmp_path)


PROGRAM = "/opt/books/ledgerd"
REFUSING = "systemd[1]: books.service: Service has {}. Refusing."
SKIPPED = "systemd[1]: Condition check resulted in Cluster Controlled books being skipped."
NO_DEPENDENCY = "systemd[1]: Dependency failed for Cluster Controlled books."
NEEDS_KEYS = {
    "own": "[Unit]\nRequisite=keys.service",
    "properties": "Requisite=keys.service\n\nId=keys.service\nLoadState=loaded\nActiveState=inactive",
}
# The journal, what the bundle has, words of the title, and words of a step.
RUNS = {
    "a setting that systemd refuses": (
        [REFUSING.format("Restart= setting other than no, which isn't allowed for Type=oneshot services")],
        {"own": "Type=oneshot", "drop_in": "Restart=always", "properties": "LoadState=bad-setting"},
        "its unit is not valid: Service has Restart=",
        f"Remove Restart=always from {DROP_IN}",
    ),
    "an invalid unit without a message": (
        [], {"properties": "LoadState=bad-setting"}, "its unit is not valid", "$ systemd-analyze verify books.service",
    ),
    "one of several conditions": (
        [SKIPPED], {"own": "ConditionHost=a\nConditionACPower=yes"}, "a condition of its unit is not met", "find the condition",
    ),
    "a file that a condition needs": (
        [SKIPPED],
        {"own": "ConditionACPower=yes\nConditionPathExists=/etc/books.on", "paths_txt": paths("/etc/books.on")},
        "the condition ConditionPathExists=/etc/books.on is not met",
        "Restore /etc/books.on on node02",
    ),
    "a file that a condition forbids": (
        [SKIPPED],
        {"own": "ConditionPathExists=!/etc/books.off", "paths_txt": paths("/etc/books.off -rw-r--r-- root")},
        "the condition ConditionPathExists=!/etc/books.off is not met",
        "ConditionPathExists=!/etc/books.off holds on node02",
    ),
    "a group that all nodes name": (
        step("GROUP", 216, "No such process"), {"own": "Group=clerks"}, "the group clerks does not exist", "--gid GID clerks",
    ),
    "an account that only this node names": (
        step("USER", 217, "No such process"),
        {"drop_in": "User=clrek", "accounts_txt": "# ha-report: accounts\nclrek\tmissing\n"},
        "the account clrek does not exist",
        f"Remove User=clrek from {DROP_IN}",
    ),
    "the directory of its output": (
        step("STDOUT", 209, "No such file or directory"),
        {"own": "User=clerk\nStandardOutput=append:/var/log/books/out", "paths_txt": paths("/var/log/books")},
        "/var/log/books is missing, which its unit names in StandardOutput=",
        "$ install -d -o clerk /var/log/books",
    ),
    "a missing program": (
        step("EXEC", 203, "No such file or directory"), {"paths_txt": paths(PROGRAM)}, f"{PROGRAM} is missing", f"Restore {PROGRAM}",
    ),
    "a program without its mode": (
        step("EXEC", 203, "Permission denied"),
        {"paths_txt": paths(f"{PROGRAM} -rw-r--r-- root")},
        f"{PROGRAM} is not executable",
        f"$ chmod a+x {PROGRAM}",
    ),
    "a program on a noexec mount": (
        step("EXEC", 203, "Permission denied"),
        {"paths_txt": paths(f"{PROGRAM} -rwxr-xr-x root"), "disks_txt": mounts("rw,noexec")},
        f"{PROGRAM} is on /opt, which is mounted noexec",
        "mount /opt on node02 without noexec",
    ),
    "a file that a dependency lacks": (
        ["cat[5]: cat: /etc/keys: No such file or directory", "systemd[1]: keys.service: Failed with result 'exit-code'.", NO_DEPENDENCY],
        {"paths_txt": paths("/etc/keys")},
        "it depends on keys.service",
        "Restore /etc/keys on node02",
    ),
    "memory without the kernel's log": (
        ["systemd[1]: books.service: Failed with result 'oom-kill'."], {}, "killed books.service for lack of memory", "MemoryMax,MemoryLimit,Slice",
    ),
}  # fmt: skip


@pytest.mark.parametrize(("said", "facts", "title", "words"), RUNS.values(), ids=RUNS)
def test_what_systemd_reports_is_explained_by_the_unit_and_its_node(bundle, said, facts, title, words):
    finding = first_of(bundle(failed_start(*said), **facts))
    assert title in finding.title
    assert any(words in each for each in finding.remedy)


# The journal, what the bundle has, and words that would be wrong.
NEAR_MISSES = {
    "another failure beside an inactive requisite": (
        ["systemd[1]: backup.service: Failed with result 'exit-code'.", NO_DEPENDENCY],
        NEEDS_KEYS,
        "depends on backup",
    ),
    "a directory of its own that systemd cannot make": (
        step("STATE_DIRECTORY", 238, "File exists"),
        {"drop_in": "StateDirectory=books"},
        "Remove StateDirectory",
    ),
    "a command whose failure is ignored": (
        [step("EXEC", 203, "No such file or directory")[0].replace(PROGRAM, "/opt/warm"), EXITED.format("1/FAILURE")],
        {"own": "ExecStartPre=-/opt/warm", "paths_txt": paths("/opt/warm -rwxr-xr-x root")},
        "interpreter",
    ),
    "an old systemd, which does not name the program": (
        [EXITED.format("203/EXEC")],
        {"paths_txt": paths(f"{PROGRAM} -rwxr-xr-x root")},
        "interpreter",
    ),
    "a program that is being written": (
        step("EXEC", 203, "Text file busy"),
        {"paths_txt": paths(f"{PROGRAM} -rwxr-xr-x root")},
        "first line",
    ),
    "a type that waits for nothing": ([TIMED_OUT], {"drop_in": "Type=exec"}, "its unit has Type=exec"),
    "a directory that was created since": (
        step("CHDIR", 200, "No such file or directory"),
        {"own": "WorkingDirectory=/opt/books", "paths_txt": paths("/opt/books drwxr-xr-x root")},
        "Restore /opt/books",
    ),
    "a hidden path that the node lacks, too": (
        ["ledgerd[7]: cannot open /home/books/key: No such file or directory", EXITED.format("1/FAILURE")],
        {"own": "ProtectHome=yes", "paths_txt": paths("/home/books")},
        "hides",
    ),
    "a sandbox on a read-only file system": (
        ["ledgerd[7]: cannot create /var/lib/books/db: Read-only file system", EXITED.format("1/FAILURE")],
        {"own": "ProtectSystem=strict", "disks_txt": mounts("rw").replace("rw", "ro")},
        "ReadWritePaths",
    ),
    "a limit that is high already": (
        ["ledgerd[7]: error: accept: Too many open files", EXITED.format("1/FAILURE")],
        {"own": "LimitNOFILE=500000"},
        "LimitNOFILE=500000",
    ),
}


@pytest.mark.parametrize(("said", "facts", "words"), NEAR_MISSES.values(), ids=NEAR_MISSES)
def test_a_setting_that_does_not_explain_the_error_is_not_blamed(bundle, said, facts, words):
    finding = first_of(bundle(failed_start(*said), **facts))
    assert words not in " ".join((finding.title, *finding.remedy))


def test_a_limit_that_a_command_set_is_raised_by_that_command(bundle):
    text = unit("MemoryMax=41943040").replace(DROP_IN, "/etc/systemd/system.control/books.service.d/50-MemoryMax.conf")
    log = failed_start(
        "kernel: memory: usage 40960kB, limit 40960kB, failcnt 9",
        "kernel: oom-kill:constraint=CONSTRAINT_MEMCG,oom_memcg=/books.service,task_memcg=/books.service,task=a",
    )
    finding = first_of(bundle(log, units_txt=text))
    assert "somebody set MemoryMax=41943040 with systemctl set-property" in finding.cause
    assert "$ systemctl set-property books.service MemoryMax=80M" in finding.remedy


@pytest.mark.parametrize(("limit", "timeout"), [("1min 30s", 100), ("infinity", 50), ("10s", None)])
def test_a_stop_times_out_because_systemd_waits_longer_than_the_cluster(bundle, limit, timeout):
    log = result(10, "start", "ok") + line(30, STOPPING) + result(50, "stop", "Timed Out after 20s")
    finding = first_of(bundle(log, properties=f"TimeoutStopUSec={limit}"))
    steps = " ".join(finding.remedy)
    assert ("it did not exit within 20 s" in finding.title) is bool(timeout)
    assert (f"at least {timeout} s" in steps and "Set TimeoutStopSec=10 " in steps) is bool(timeout)


@pytest.mark.parametrize(
    ("setting", "said", "end"),
    [
        ("User=clerk", "ledgerd[7]: cannot bind to 0.0.0.0:443: Permission denied", EXITED.format("1/FAILURE")),
        ("RuntimeMaxSec=1", "systemd[1]: books.service: Service reached runtime time limit. Stopping.", STOPPING),
        (
            "Type=notify",
            "systemd[1]: books.service: Got notification message from PID 8, but reception is disabled.",
            TIMED_OUT,
        ),
        ("Nice=5", *step("EXEC", 203, "Exec format error")),
    ],
)
def test_an_error_that_no_probe_knows_is_shown_and_changes_no_node(bundle, setting, said, end):
    with bundle(failed_start(said, end), own=setting) as data:
        finding = with_evidence(data, findings_of(data))[0]
    assert finding.basis is not Basis.CONFIRMED
    assert any(said in clue.proof[0].text for clue in finding.observed.said)
    assert not any(command.changes_machine for command in commands_in(finding.steps))
