"""What systemd and the kernel report of a unit is joined with its settings, and with those on the other node."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.diagnosis.investigation.faults.start import start_faults
from ha_report.incident.history.stays import stays_of
from ha_report.incident.model import OcfRc
from ha_report.times import utc
from tests.rules.incidents import incident_of
from tests.rules.safe_commands import harms_of
from tests.rules.test_faults import paths

CONFIGURATION = """node 1: node01
node 2: node02
primitive disk Filesystem params device="/dev/drbd0" directory="/srv/books" fstype=xfs
primitive books systemd:books op stop timeout=20s interval=0
property stonith-enabled=true
"""
UNIT, DROP_IN = "/etc/systemd/system/books.service", "/etc/systemd/system/books.service.d/site.conf"
EXITED = "systemd[1]: books.service: Main process exited, code=exited, status={}"


def line(second, text, node="node02", minute=5):
    return f"2026-11-23T02:{minute:02}:{second:02}+00:00 {node} {text}\n"


def result(second, operation, answer, node="node02", minute=5):
    text = f"pacemaker-controld[9]:  notice: Result of {operation} operation for books on {node}: {answer}"
    return line(second, text, node, minute)


def failed_start(*said, node="node02"):
    return "".join(line(28, text, node) for text in said) + result(30, "start", "error (failed)", node)


def unit(drop_in="", properties=""):
    return (
        f"# ha-report: units\nId=books.service\nLoadState=loaded\nFragmentPath={UNIT}\n"
        f"DropInPaths={DROP_IN if drop_in else ''}\n{properties}\n\n"
        f"==> {UNIT}\n[Service]\nExecStart=/opt/books/ledgerd \\\n --quiet\n\n==> {DROP_IN}\n[Service]\n{drop_in}\n"
    )


@pytest.fixture
def bundle(tmp_path):
    """Return the incident in which books ran on node01; the log, the drop-in and the further files are of node02."""

    def opened(log, drop_in="", properties="", on_first="", **files):
        ran = result(30, "start", "ok", "node01", 1) + result(30, "stop", "ok", "node01", 4)
        texts = {
            "node01": {"messages": ran + on_first, "units.txt": unit()},
            "node02": {"messages": log, "units.txt": unit(drop_in, properties)}
            | {name.replace("_", "."): text for name, text in files.items()},
        }
        for node, of_node in texts.items():
            (tmp_path / node).mkdir()
            for name, text in {"crm_configure.txt": CONFIGURATION, **of_node}.items():
                (tmp_path / node / name).write_text(text)
        return incident_of(tmp_path)

    return opened


def first_of(opened):
    with opened as incident:
        finding = findings_of(incident)[0]
    assert list(harms_of(finding)) == []
    return finding


def step(name, status, error):
    at_step = f"(ledgerd)[7]: books.service: Failed at step {name} spawning /opt/books/ledgerd: {error}"
    return at_step, EXITED.format(f"{status}/{name}")


# The drop-in, the journal, words of the title, and words of a command.
SETTINGS = {
    "sandbox": (
        "ProtectSystem=strict",
        ("ledgerd[7]: cannot create /var/lib/books/db: Read-only file system", EXITED.format("1/FAILURE")),
        "/var/lib/books is read-only for it because of ProtectSystem=strict",
        "ReadWritePaths=/var/lib/books",
    ),
    "hidden path": (
        "InaccessiblePaths=/etc/books",
        ("ledgerd[7]: cannot open /etc/books/key: Permission denied", EXITED.format("1/FAILURE")),
        "InaccessiblePaths=/etc/books hides /etc/books/key",
        "InaccessiblePaths *=/d",
    ),
    "low port": (
        "User=clerk",
        ("ledgerd[7]: cannot bind to 0.0.0.0:443: Permission denied", EXITED.format("1/FAILURE")),
        "port 443 because of User=clerk",
        "AmbientCapabilities=CAP_NET_BIND_SERVICE",
    ),
    "open files": (
        "LimitNOFILE=64",
        ("ledgerd[7]: error: accept: Too many open files", EXITED.format("1/FAILURE")),
        "the limit LimitNOFILE=64",
        "LimitNOFILE=65536",
    ),
    "group": ("Group=clerks", step("GROUP", 216, "No such process"), "the group clerks does not exist", "Group *=/d"),
    "late step": (
        "NUMAPolicy=bind",
        step("NUMA_POLICY", 242, "Invalid argument"),
        "cannot apply NUMAPolicy=bind: Invalid argument",
        "NUMAPolicy *=/d",
    ),
    "type": (
        "Type=notify",
        ("systemd[1]: books.service: start operation timed out. Terminating.",),
        "Type=notify, but it never told systemd",
        "Type *=/d",
    ),
    "timeout": (
        "TimeoutStartSec=2",
        ("systemd[1]: books.service: start operation timed out. Terminating.",),
        "not ready within TimeoutStartSec=2",
        "TimeoutStartSec *=/d",
    ),
    "start limit": (
        "StartLimitBurst=1",
        ("systemd[1]: start request repeated too quickly for books.service",),
        "started too often",
        "systemctl reset-failed books.service",
    ),
    "memory": (
        "MemoryMax=40M",
        ("kernel: oom-kill:constraint=CONSTRAINT_MEMCG,oom_memcg=/books.service,task_memcg=/books.service,task=a",),
        "memory limit of books.service (MemoryMax=40M)",
        "MemoryMax *=/d",
    ),
}


@pytest.mark.parametrize(("drop_in", "said", "title", "command"), SETTINGS.values(), ids=SETTINGS)
def test_the_setting_is_named_with_its_file_and_taken_back(bundle, drop_in, said, title, command):
    finding = first_of(bundle(failed_start(*said), drop_in))
    assert title in finding.title
    assert f"{DROP_IN} sets {drop_in}" in finding.cause
    assert f"node01 does not have {drop_in}" in finding.cause
    assert any(command in each and each.node == "node02" for each in finding.remedy if each.startswith("$ "))


@pytest.mark.parametrize("drop_in", ["ProtectSystem=full", "ProtectSystem=strict\nReadWritePaths=/var/lib/books"])
def test_a_sandbox_that_leaves_the_path_writable_is_not_blamed(bundle, drop_in):
    assert "ProtectSystem" not in first_of(bundle(failed_start(*SETTINGS["sandbox"][1]), drop_in)).title


def test_the_memory_of_the_node_is_told_from_the_limit_of_the_unit(bundle):
    said = "kernel: oom-kill:constraint=CONSTRAINT_NONE,global_oom,task_memcg=/system.slice/books.service,task=ledgerd"
    assert "the node ran out of memory" in first_of(bundle(failed_start(said), "MemoryMax=4G")).title


def test_a_failed_dependency_is_named_with_its_own_error(bundle):
    log = failed_start(
        "cat[5]: /bin/cat: /etc/keys: No such file or directory",
        "systemd[1]: keys.service: Failed with result 'exit-code'.",
        "systemd[1]: Dependency failed for Cluster Controlled books.",
    )
    assert "keys.service, which could not start: /bin/cat: /etc/keys" in first_of(bundle(log)).title


DENIALS = {
    "AppArmor": (
        'apparmor="DENIED" operation="open" profile="ledgerd" name="/srv/a/db" comm="ledgerd" denied_mask="wc"',
        "cannot open /srv/a/db",
        '"/srv/a/db w,"',
    ),
    "parent folder": (
        'avc:  denied  { search } for comm="ledgerd" name="a" scontext=u:r:httpd_t:s0 tcontext=u:r:default_t:s0',
        "cannot open /srv/a/db",
        "restorecon -Rv /srv/a",
    ),
    "port": (
        "avc:  denied  { name_bind } for src=8090 scontext=u:r:httpd_t:s0 tcontext=u:r:port_t:s0 tclass=tcp_socket",
        "cannot bind to 0.0.0.0:8090",
        "semanage port -a -t http_port_t -p tcp 8090",
    ),
}


@pytest.mark.parametrize(("record", "said", "remedy"), DENIALS.values(), ids=DENIALS)
def test_a_denial_explains_the_error_beside_it(bundle, record, said, remedy):
    finding = first_of(bundle(failed_start(f"kernel: audit: {record}", f"ledgerd[7]: {said}: Permission denied")))
    assert finding.confidence == "certain"
    assert any(remedy in each for each in finding.remedy)


@pytest.mark.parametrize("record", [DENIALS["parent folder"][0] + " permissive=1", DENIALS["port"][0]])
def test_a_denial_that_was_not_enforced_or_is_of_something_else_explains_nothing(bundle, record):
    log = failed_start(f"kernel: audit: {record}", "ledgerd[7]: cannot open /srv/a/db: Permission denied")
    assert "SELinux" not in first_of(bundle(log)).title


@pytest.mark.parametrize(("disk", "is_below"), [("sdb", True), ("sdc", False)])
def test_a_disk_error_is_followed_over_lvm_and_drbd(bundle, disk, is_below):
    log = failed_start(
        f"kernel: I/O error, dev {disk}, sector 2048",
        "kernel: XFS (drbd0): Log I/O Error Detected. Shutting down filesystem",
        "ledgerd[7]: cannot write /srv/books/db: Input/output error",
    )
    stack = {
        "disks_txt": "$ pvs\n  PV VG Fmt Attr\n  /dev/sdb1 vg-a lvm2 a--\n  /dev/sdc1 other lvm2 a--\n",
        "drbd_conf": "resource r0 {\n device /dev/drbd0;\n disk /dev/vg-a/books;\n}\n",
    }
    title = first_of(bundle(log, **stack)).title
    assert "/srv/books was shut down" in title
    assert (f"after I/O errors on {disk}" in title) is is_below


def test_two_nodes_with_two_causes_get_two_findings(bundle):
    other = failed_start(EXITED.format("1/FAILURE"), node="node01")
    with bundle(failed_start(*SETTINGS["sandbox"][1]), "ProtectSystem=strict", on_first=other) as incident:
        (title,) = (finding.title for finding in findings_of(incident) if "ProtectSystem" in finding.title)
    assert "node01" not in title


@pytest.mark.parametrize("end", [EXITED.format("1/FAILURE"), "systemd[1]: Stopped Cluster Controlled books."])
def test_a_unit_is_down_from_when_systemd_saw_it_end(bundle, end):
    log = result(10, "start", "ok") + line(12, end) + result(50, "monitor", "not running")
    with bundle(log.replace("not running", "not running | call=9 key=books_monitor_40000 rc=7")) as incident:
        assert utc(stays_of(incident, "books")[-1].end_us).second == 12


@pytest.mark.parametrize(
    ("setting", "fails"), [("EnvironmentFile=/etc/books.env", True), ("EnvironmentFile=-/etc/books.env", False)]
)
def test_a_start_is_predicted_to_fail_without_a_file_that_is_not_optional(bundle, setting, fails):
    with bundle(result(10, "probe", "not running"), setting, paths_txt=paths("/etc/books.env")) as incident:
        faults = [(fault.thing, fault.rc) for fault in start_faults(incident, "books", "node02")]
    assert faults == [("/etc/books.env", OcfRc.UNKNOWN_ERROR)] * fails


def test_a_start_that_another_job_canceled_is_not_blamed_on_the_service(bundle):
    sudo = line(28, "sudo[5]:    alice : TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/bin/systemctl stop books")
    answer = "error (systemd start job for books.service failed with result 'canceled')"
    finding = first_of(bundle(sudo + result(30, "start", answer)))
    assert "canceled the start" in finding.title
    assert "systemctl stop books" in finding.cause


def stopped_while_running(*said):
    found = result(50, "monitor", "not running | call=9 key=books_monitor_40000 rc=7")
    return result(10, "start", "ok") + "".join(line(40, text) for text in said) + found


STOPPING = "systemd[1]: Stopping books.service - Cluster Controlled books..."


def test_a_unit_that_systemd_stopped_with_another_names_the_tie(bundle):
    log = stopped_while_running(STOPPING, "systemd[1]: Stopping keys.service - Keys...")
    assert (
        "because of BindsTo=keys.service"
        in first_of(bundle(log, "[Unit]\nBindsTo=keys.service", "BindsTo=keys.service")).title
    )


def test_a_unit_that_an_upgrade_stopped_names_the_package(bundle):
    upgrade = "# ha-report: package-log\n2026-11-23 02:05:39 upgrade books:amd64 1.0 1.1\n"
    finding = first_of(bundle(stopped_while_running(STOPPING), packages_txt=upgrade))
    assert "stopped while the package books was changed" in finding.title


@pytest.mark.parametrize(("end", "words"), [("killed, status=9/KILL", "KILL"), ("dumped, status=11/SEGV", "SEGV")])
def test_the_signal_that_ended_a_unit_is_named(bundle, end, words):
    finding = first_of(bundle(stopped_while_running(f"systemd[1]: books.service: Main process exited, code={end}")))
    assert words in finding.title
    assert "error in its configuration" not in finding.cause


@pytest.mark.parametrize(
    ("said", "words"),
    [
        (("block drbd0: susp( 0 -> 1 )",), "DRBD had suspended the I/O"),
        (("INFO: task xfsaild/drbd0:77 blocked for more than 120 seconds.",), "the I/O to /dev/drbd0 was hanging"),
        (("block drbd0: susp( 0 -> 1 )", "block drbd0: susp( 1 -> 0 )"), None),
        (("block drbd1: susp( 0 -> 1 )", "INFO: task jbd2/sda1-8:77 blocked for more than 120 seconds."), None),
    ],
)
def test_a_stop_that_timed_out_waited_for_the_io_of_its_own_device_only(bundle, said, words):
    log = "".join(line(20, f"kernel: {text}") for text in said) + result(50, "stop", "Timed Out after 20s")
    title = first_of(bundle(log.replace("for books", "for disk"))).title
    assert words in title if words else "I/O" not in title
