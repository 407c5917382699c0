"""An error is followed to a file that it does not name, and from there to the job that is responsible."""

import pytest

from tests.diagnosis.investigation.two_nodes import HOSTS, LINK, examiner
from tests.diagnosis.investigation.two_units import EXITED, failed_start, first_of, line, opener

SECOND_10 = 1795399510  # 02:05:10
DATABASE = "/var/lib/books/a.db"
WRONG_HOSTS = f"{HOSTS}192.0.2.60 till.example\n"


def starting(job):
    return line(10, f"systemd[1]: Starting {job}.service - Job...")


def locked_out(tmp_path, log="", script="run", parent=70, locked=DATABASE):
    processes = f"PID PPID STAT COMMAND\n1 0 S init\n70 1 S /bin/sh /opt/jobs/{script}\n71 {parent} S sqlite3\n"
    opened = opener(tmp_path)(
        log + failed_start("ledgerd[7]: error: database is locked", EXITED.format("1/FAILURE")),
        culprits_txt=f"# ha-report: culprits\n==> locks\n71 sqlite3 {locked}\n",
        needs_txt=f"# ha-report: needs\nnames\tbooks\t{DATABASE} /opt/books/ledgerd\n",
        ps_txt=processes,
    )
    return first_of(opened).title


@pytest.mark.parametrize(("locked", "is_named"), [(DATABASE, True), ("/var/lib/mail/a.db", False)])
def test_only_a_lock_on_a_file_of_the_service_counts(tmp_path, locked, is_named):
    assert ("sqlite3 holds the lock" in locked_out(tmp_path, locked=locked)) is is_named


@pytest.mark.parametrize(("parent", "is_named"), [(70, True), (1, False), (71, False)])
@pytest.mark.parametrize(
    ("log", "script"),
    [
        pytest.param(starting("export") + line(10, "export[70]: here we go"), "run", id="unit that logs"),
        pytest.param(starting("export"), "export.sh", id="silent unit"),
        pytest.param(line(10, "CRON[70]: (root) CMD (/opt/jobs/export)"), "export", id="cron"),
    ],
)
def test_the_job_that_started_the_holder_of_a_lock_is_the_trigger(tmp_path, log, script, parent, is_named):
    title = locked_out(tmp_path, starting("upload") + log, script, parent)
    assert ("export" in title) is is_named
    assert "upload" not in title


def cannot_listen(tmp_path, listen="till.example", hosts=(WRONG_HOSTS, WRONG_HOSTS), **more):
    settings = f"# ha-report: service-config\n==> /etc/books/books.conf\nlisten {listen}:80\n\n"
    return examiner(tmp_path)(
        "bind 192.0.2.60:80: Cannot assign requested address",
        ip_route=(LINK, LINK),
        hosts=hosts,
        service_config=(settings, settings),
        **more,
    )


@pytest.mark.parametrize(("on_node01", "nodes"), [(WRONG_HOSTS, "node02 and node01"), (HOSTS, "node02")])
def test_a_wrong_host_entry_is_corrected_on_every_node_that_has_it(tmp_path, on_node01, nodes):
    finding = cannot_listen(tmp_path, hosts=(on_node01, WRONG_HOSTS))
    assert "/etc/hosts maps till.example to 192.0.2.60" in finding.title
    assert finding.remedy[0] == f"Correct the address of till.example in /etc/hosts on {nodes}."


@pytest.mark.parametrize(
    "case",
    [
        {"listen": "other.example"},
        {"listen": "till.example:81 192.0.2.60"},
        {"others": "primitive vip IPaddr2 params ip=192.0.2.60\n"},
    ],
)
def test_a_host_entry_that_is_unused_or_right_is_not_blamed(tmp_path, case):
    assert "it cannot listen on 192.0.2.60" in cannot_listen(tmp_path, **case).title


@pytest.mark.parametrize(
    ("job", "written", "is_named"),
    [("sync-hosts", SECOND_10, True), ("sync-hosts", SECOND_10 - 5, False), ("sync-maps", SECOND_10, False)],
)
def test_without_the_time_of_a_file_both_the_name_and_the_time_of_a_job_must_fit(tmp_path, job, written, is_named):
    folder = f"# ha-report: paths\ndrwxr-xr-x\tuid=0(root)\tgid=0(root)\t{written}\t{written}\t-\t-\t/etc\n"
    log = starting(job) + line(10, f"systemd[1]: Finished {job}.service - Job.")
    finding = cannot_listen(tmp_path, paths=(folder, folder), earlier_log=log)
    assert (job in finding.title) is is_named
