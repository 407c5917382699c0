"""An error is followed to a file that it does not name."""

import pytest

from tests.diagnosis.probes.two_units import EXITED, failed_start, first_of, line, opener

SECOND_10 = 1795399510  # 02:05:10
DATABASE = "/var/lib/books/a.db"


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
