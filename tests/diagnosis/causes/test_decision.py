"""What each basis needs, and what it allows in the title and among the commands."""

import pytest
from click.testing import CliRunner

from ha_report.commands.show import show
from ha_report.results.claim import Basis
from ha_report.results.step import commands_in
from tests.diagnosis.causes.two_nodes import SOCKETS, examiner, paths
from tests.diagnosis.probes.two_units import EXITED, failed_start, first_of, line, opener, result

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
        (f"{RATES}: Permission denied", SOUND, Basis.QUOTED, f"“{RATES}: Permission denied”"),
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
    assert (
        any(command.changes_machine for command in commands_in(examined(tmp_path, said, (SOUND, CLOSED)).steps))
        is is_repaired
    )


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
    assert finding.title == f"books could not start on node02; ledgerd logged: {words}"
    assert "ann " in finding.cause


@pytest.mark.parametrize(("pid", "basis"), [(7, Basis.CONFIRMED), (8, Basis.NONE)])
def test_a_kill_command_is_the_cause_only_if_it_names_a_process_of_the_service(tmp_path, pid, basis):
    log = line(39, "ledgerd[7]: open for business", minute=4) + result(40, "start", "ok", minute=4)
    log += line(20, f"sudo[5]:  ann : PWD=/ ; USER=root ; COMMAND=/usr/bin/kill -STOP {pid}")
    finding = first_of(opener(tmp_path)(log + result(30, "monitor", "Timed Out")))
    assert finding.basis is basis
    assert ("kill -STOP" in finding.title) is basis.names_cause


def test_the_terminal_quotes_a_long_message_whole_and_once(tmp_path):
    opener(tmp_path)(
        failed_start(f"ledgerd[7]: {'while opening the books: ' * 6}ledger is corrupt", EXITED.format("1/FAILURE"))
    )
    shown = " ".join(CliRunner().invoke(show, [str(tmp_path)]).output.split())
    assert shown.count(f"{'while opening the books: ' * 6}ledger is corrupt") == 1
    assert "(unconfirmed)" in shown


@pytest.mark.parametrize(("written", "is_named"), [(1795399510, True), (1, False)])
def test_without_a_peer_an_empty_file_counts_only_if_it_has_just_changed(tmp_path, written, is_named):
    emptied = EMPTY.replace("\t1\t1\t", f"\t{written}\t{written}\t")
    assert ("is empty" in examined(tmp_path, "E41 cannot go on", (paths("/opt/a"), emptied)).title) is is_named


def test_a_stop_that_hangs_takes_the_confirmed_cause_of_the_monitor_before_it(tmp_path):
    log = result(40, "start", "ok", minute=3) + line(8, "ledgerd[7]: cannot read /opt/a/b: No such file or directory")
    log += result(10, "monitor", "not running") + result(50, "stop", "Timed Out after 40s")
    finding = first_of(opener(tmp_path)(log, paths_txt=paths("/opt/a")))
    assert "it had just failed its monitor, as the directory /opt/a is missing" in finding.title


def test_the_output_of_a_configuration_test_is_quoted_as_the_report_of_the_service(tmp_path):
    opened = opener(tmp_path)(failed_start())
    (tmp_path / "node02/service_logs.txt").write_text("$ books -t\nerror: the ledger is corrupt\n")
    finding = first_of(opened)
    assert "On node02, the service reports: error: the ledger is corrupt." in [
        part.sentence for part in finding.wording.parts
    ]


def test_permissions_that_are_as_on_the_peer_need_a_denial(tmp_path):
    assert examined(tmp_path, f"cannot use {RATES}", (CLOSED, CLOSED)).basis is Basis.QUOTED


def test_a_damaged_file_is_not_blamed_on_its_mode(tmp_path):
    finding = examined(tmp_path, f"cannot use {RATES}", (SOUND, CLOSED.replace("\t5\t", "\t0\t")))
    assert finding.title.endswith(f"{RATES} is empty")


@pytest.mark.parametrize(
    ("words", "is_taken"),
    [("gave up listening on", True), ("got nonsense from", False), ("listen: bad lookup of shop at", False)],
)
def test_only_a_port_to_listen_on_can_be_taken(tmp_path, words, is_taken):
    finding = examiner(tmp_path)(f"{words} 192.0.2.2:7420", sockets=(SOCKETS, SOCKETS))
    assert ("already in use" in finding.title) is is_taken


@pytest.mark.parametrize(("verb", "basis"), [("write", Basis.CONFIRMED), ("load", Basis.QUOTED)])
def test_a_file_need_not_be_writable_to_be_read(tmp_path, verb, basis):
    path = "/srv/tally/ledger"
    statuses = paths(f"{path} -rw-r--r-- clerk"), paths(f"{path} -rw-r--r-- root")
    assert examined(tmp_path, f"cannot {verb} {path}", statuses).basis is basis
