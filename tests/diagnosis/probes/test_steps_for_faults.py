"""Each kind of fault gets a step that works on it."""

import pytest

from tests.diagnosis.causes.two_nodes import LINK, SOCKETS, examiner, mounts, paths
from tests.diagnosis.probes.two_units import EXITED, failed_start, first_of, line, opener

FULL = mounts("rw").replace("1G 8G 12%", "9G 0 100%")
ACCOUNT = "# ha-report: accounts\nclerk\tuid=9(clerk) gid=9(clerk) groups=9(clerk)\n"
NO_ACCOUNT = "# ha-report: accounts\nclerk\tmissing\n"
DEFAULT_ROUTE = f"default via 192.0.2.254 dev eth0\n{LINK}"
NEEDS = """# ha-report: needs
begin\t-\tneeds
service\tbooks\tocf
writes\tbooks\t/srv/books process
end\t-\tneeds
access\t-\t/srv root edsrwx
access\t-\t/srv/books root edsrwx
end\t-\ttests
"""
NO_FILE = "cannot open {}: No such file or directory"
ON_LOOPBACK = SOCKETS.replace("0.0.0.0:7420", "127.0.0.1:7420").partition(" users")[0] + "\n"


def settings(*texts):
    return tuple(f"# ha-report: service-config\n==> /etc/tally/tally.conf\n{text}\n\n" for text in texts)


def exits(words):
    return failed_start(f"ledgerd[7]: {words}", EXITED.format("1/FAILURE"))


CASES = {
    "Create the directory /var/log/tally on node02": (NO_FILE.format("/var/log/tally/a.log"), {"paths": (paths(), paths("/var/log/tally"))}),
    "or in /etc/tmpfiles.d": (NO_FILE.format("/run/tally/a.pid"), {"paths": (paths("/run/tally drwxr-xr-x clerk"), paths("/run/tally"))}),
    "Restore or create /var/lib/tally on node02": (NO_FILE.format("/var/lib/tally/a"), {"paths": (paths("/var/lib/tally drwxr-xr-x clerk"), paths("/var/lib/tally"))}),
    "needs access to /var/lib, which others may use too": ("/var/lib/a: Permission denied", {"paths": (paths("/var/lib drwxr-xr-x root"), paths("/var/lib drwx------ root")), "accounts": (ACCOUNT, ACCOUNT)}),
    "Create the account clerk on node02 and node01": ("cannot become clerk", {"accounts": (NO_ACCOUNT, NO_ACCOUNT)}),
    "Make the server listen on 192.0.2.2": ("192.0.2.2:7420: Connection refused", {"sockets": ("", ON_LOOPBACK)}),
    "Remove line 2 of": ("pool_size is invalid", {"service_config": settings("a 1", "a 1\npool_size 9")}),
    'Add "pool_size 9" to': ("pool_size is required", {"service_config": settings("a 1\npool_size 9", "a 1")}),
    "Check line 1 of": ("pool_size is invalid", {"service_config": settings("pool_size 9", "pool_size 9")}),
    "Correct line 2 of /etc/tally/a.bak": ("illegal keyword at line 2 of /etc/tally/a.bak", {}),
    "Free up space in / on node02": ("E41 cannot go on", {"needs": (NEEDS, NEEDS), "disks": (mounts("rw"), FULL)}),
}  # fmt: skip


@pytest.mark.parametrize("step", CASES)
def test_a_fault_gets_its_step(tmp_path, step):
    message, files = CASES[step]
    finding = examiner(tmp_path)(message, "user=clerk", **files)
    assert any(step in text for text in finding.remedy), finding.remedy


def test_a_default_route_does_not_replace_the_route_that_the_peer_has(tmp_path):
    routes = f"{DEFAULT_ROUTE}10.4.0.0/24 via 192.0.2.9 dev eth0\n", DEFAULT_ROUTE
    finding = examiner(tmp_path)("10.4.0.7:80: Connection timed out", ip_route=routes)
    assert "the route to 10.4.0.0/24 is missing" in finding.title


def test_files_that_wait_for_a_failed_task_are_not_to_be_deleted(tmp_path):
    log = line(1, "ledgerd[7]: ERROR: upload failed for /data/queue/1") + exits(
        "/data/queue/2: No space left on device"
    )
    finding = first_of(opener(tmp_path)(log, disks_txt=FULL))
    assert "is full, after its upload failed" in finding.title
    assert "Do not delete files in /data/queue" in finding.remedy[0]
    assert "Enlarge the file system" in finding.remedy[1]


def test_a_file_system_that_the_kernel_made_read_only_is_the_cause(tmp_path):
    log = line(28, "kernel: EXT4-fs (drbd0): Remounting filesystem read-only") + exits(
        "/srv/books/a: Read-only file system"
    )
    assert "/srv/books went read-only" in first_of(opener(tmp_path)(log)).title


def test_an_exception_is_quoted_with_its_file_and_its_program(tmp_path):
    lines = (
        "Traceback (most recent call last):",
        '  File "/opt/old.py", line 1',
        "ImportError: cannot import name 'Till'",
    )
    finding = first_of(opener(tmp_path)(failed_start(*(f"ledgerd[7]: {text}" for text in lines))))
    [quotation] = [part for part in finding.wording.parts if part.words]
    assert (quotation.speaker, quotation.words[:12]) == ("ledgerd", "/opt/old.py:")


@pytest.mark.parametrize("is_cached", [False, True])
def test_a_library_is_blamed_only_if_the_loader_of_that_node_lacks_it(tmp_path, is_cached):
    cached = NEEDS.replace("end\t-\ttests", "library\t-\tlibtally.so.1 /opt/lib/libtally.so.1\nend\t-\ttests")
    said = (
        "error while loading shared libraries: libtally.so.1: cannot open shared object file: No such file or directory"
    )
    finding = examiner(tmp_path)(said, needs=(cached, cached if is_cached else NEEDS))
    assert finding.title.endswith("the loader does not find the library libtally.so.1") is not is_cached


@pytest.mark.parametrize("port", [7420, 7421])
def test_a_local_server_is_missed_only_if_the_other_node_runs_it(tmp_path, port):
    log = exits(f"cannot connect to 127.0.0.1:{port}: Connection refused")
    opened = opener(tmp_path)(log, ss_txt=SOCKETS.replace("7420", "22"))
    (tmp_path / "node01/ss.txt").write_text(SOCKETS)
    assert first_of(opened).title.endswith("where nothing listens") is (port == 7420)


def test_the_command_of_a_condition_is_named(tmp_path):
    skipped = (
        "books.service: Skipped due to 'exec-condition'.",
        "Condition check resulted in books.service being skipped.",
    )
    log = failed_start(*(f"systemd[1]: {text}" for text in skipped))
    assert "/opt/books/ready" in first_of(opener(tmp_path)(log, "ExecCondition=/opt/books/ready")).title


def test_the_place_of_a_crash_report_is_no_reason(tmp_path):
    aborted = "systemd[1]: books.service: Main process exited, code=killed, status=6/ABRT"
    log = failed_start("ledgerd[7]: An error report was saved as: /tmp/crash.log", aborted)
    assert first_of(opener(tmp_path)(log)).title.endswith("SIGABRT")


@pytest.mark.parametrize(("mode", "more"), [("-rw-r-----", ["chmod 644 /etc/cache/a.conf"]), ("-rw-r--r--", [])])
def test_a_closed_file_is_opened_with_its_directory(tmp_path, mode, more):
    listings = [
        paths(f"/etc/cache {outer} root", f"/etc/cache/a.conf {inner} root")
        for outer, inner in (("drwxr-xr-x", "-rw-r--r--"), ("drwxr-x---", mode))
    ]
    said = "/etc/cache/a.conf: Permission denied"
    *repairs, _ = examiner(tmp_path)(said, "user=clerk", paths=listings, accounts=(ACCOUNT, ACCOUNT)).steps
    assert [each.text for step in repairs for each in step.commands] == ["chmod 755 /etc/cache", *more]
