"""What each basis needs, and what it allows in the title and among the commands."""

import pytest

from ha_report.diagnosis.findings.remedy import changes_node
from ha_report.incident.results.finding import Basis
from tests.diagnosis.investigation.two_nodes import examiner, paths
from tests.diagnosis.investigation.two_units import EXITED, failed_start, first_of, line, opener, result

ACCOUNTS = ("# ha-report: accounts\nclerk\tuid=9(clerk) gid=9(clerk) groups=9(clerk)\n",) * 2
RATES = "/etc/tally/rates.conf"
SOUND = paths(f"{RATES} -rw-r--r-- root")
CLOSED = paths(f"{RATES} -rw------- root")
EMPTY = SOUND.replace("\t5\t", "\t0\t")


def examined(tmp_path, said, statuses):
    return examiner(tmp_path)(said, f"user=clerk rates={RATES}", paths=statuses, accounts=ACCOUNTS)


@pytest.mark.parametrize(
    ("said", "broken", "basis", "title"),
    [
        (f"{RATES}: Permission denied", CLOSED, Basis.CONFIRMED, "has mode 600 instead of 644"),
        (f"syntax error in {RATES}", EMPTY, Basis.CONFIRMED, f"{RATES} is empty"),
        (f"{RATES}: Permission denied", SOUND, Basis.QUOTED, "Permission denied"),
        (f"{RATES} is already loaded", CLOSED, Basis.QUOTED, "is already loaded"),
        (
            "E41 the rates are invalid",
            CLOSED,
            Basis.QUOTED,
            f"the rates are invalid; {RATES} has mode 600 instead of 644",
        ),
        ("E41 the rates are invalid", EMPTY, Basis.QUOTED, f"the rates are invalid; {RATES} is empty"),
    ],
)
def test_a_fault_is_confirmed_only_if_a_message_agrees_on_object_and_kind(tmp_path, said, broken, basis, title):
    finding = examined(tmp_path, said, (SOUND, broken))
    assert finding.basis is basis
    assert finding.title.endswith(title)


@pytest.mark.parametrize(("said", "is_repaired"), [(f"{RATES}: Permission denied", True), ("E41 cannot go on", False)])
def test_a_command_changes_the_node_only_for_a_confirmed_cause(tmp_path, said, is_repaired):
    assert any(map(changes_node, examined(tmp_path, said, (SOUND, CLOSED)).remedy)) is is_repaired


def test_a_shared_directory_is_not_blamed_for_the_one_that_is_missing_in_it(tmp_path):
    statuses = paths("/var/lib drwxr-xr-x root", "/var/lib/tally")
    finding = examined(tmp_path, "mkdir /var/lib/tally: permission denied", (statuses, statuses))
    assert finding.title.endswith("/var/lib/tally is missing")


def test_a_file_that_lost_its_format_is_named(tmp_path):
    statuses = [f"{SOUND}content\t{kind}\t{RATES}\n" for kind in ("text", "binary")]
    assert "holds binary data" in examined(tmp_path, f"syntax error in {RATES}", statuses).title


def test_a_long_quotation_keeps_its_reason_and_the_trigger_gives_way(tmp_path):
    words = f"{'while opening the books: ' * 4}/etc/books/a.db is corrupt"
    typed = line(10, "sudo[5]:  ann : PWD=/ ; USER=root ; COMMAND=/usr/bin/cp /root/a /etc/books/a.db")
    finding = first_of(opener(tmp_path)(typed + failed_start(f"ledgerd[7]: {words}", EXITED.format("1/FAILURE"))))
    assert finding.title == f"books could not start on node02: ledgerd logged: {words}"
    assert "ann " in finding.cause


@pytest.mark.parametrize(("pid", "basis"), [(7, Basis.CONFIRMED), (8, Basis.NONE)])
def test_a_kill_command_is_the_cause_only_if_it_names_a_process_of_the_service(tmp_path, pid, basis):
    log = line(39, "ledgerd[7]: open for business", minute=4) + result(40, "start", "ok", minute=4)
    log += line(20, f"sudo[5]:  ann : PWD=/ ; USER=root ; COMMAND=/usr/bin/kill -STOP {pid}")
    finding = first_of(opener(tmp_path)(log + result(30, "monitor", "Timed Out")))
    assert finding.basis is basis
    assert ("kill -STOP" in finding.title) is basis.names_cause
