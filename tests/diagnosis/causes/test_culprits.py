"""The look-ups name the culprit even if the message does not, and the steps work on it."""

import pytest

from ha_report.results.claim import Basis
from reports.findings.labelled_parts import labelled_parts
from tests.diagnosis.causes.two_nodes import SOCKETS, examiner, mounts, paths
from tests.diagnosis.probes.two_units import EXITED, failed_start, first_of, line, opener

NO_FILE = "cannot open /data/books/a: No such file or directory"
MISSING = paths("/data/books/a", "/data/books")
SPOOL = "# ha-report: paths\ndrwxrwx---\tuid=0(root)\tgid=8(tills)\t1\t1\t-\t-\t/data/spool\n"
ACCOUNT = "# ha-report: accounts\nclerk\tuid=9(clerk) gid=9(clerk) groups=9(clerk){}\n"


def exits(words):
    return failed_start(f"ledgerd[7]: {words}", EXITED.format("1/FAILURE"))


def sudo(command):
    return line(10, f"sudo[5]:     mara : PWD=/ ; USER=root ; COMMAND=/usr/bin/{command}")


@pytest.mark.parametrize(
    ("words", "is_named"), [("Address already in use", True), ("cannot bind", True), ("bad ledger year", False)]
)
def test_the_port_is_taken_from_the_command_line(tmp_path, words, is_named):
    opened = opener(tmp_path)(exits(words), own="ExecStart=/opt/books/ledgerd -p 7420", sockets_txt=SOCKETS)
    assert ("port 7420 is already in use by relay" in first_of(opened).title) is is_named


def test_a_lost_group_is_given_back_and_the_directory_keeps_its_owner(tmp_path):
    log = exits("/data/spool: Permission denied")
    opened = opener(tmp_path)(log, own="User=clerk", paths_txt=SPOOL, accounts_txt=ACCOUNT.format(""))
    (tmp_path / "node01/accounts.txt").write_text(ACCOUNT.format(",8(tills)"))
    finding = first_of(opened)
    assert "clerk is in the group tills on node01, but not on node02" in finding.cause
    assert "$ usermod -aG tills clerk" in finding.remedy
    assert not any("chown" in step or "SELinux" in step for step in finding.remedy)


def test_the_command_that_moved_the_target_of_a_link_is_the_trigger(tmp_path):
    links = "# ha-report: culprits\n==> links\n/data/books\t../vol1/books\n"
    opened = opener(tmp_path)(sudo("mv /vol1 /vol2") + exits(NO_FILE), paths_txt=MISSING, culprits_txt=links)
    assert "after mara moved /vol1: the target of the link /data/books is missing" in first_of(opened).title


def test_a_missing_path_is_traced_to_a_file_system_that_is_not_mounted(tmp_path):
    fstab = "# ha-report: fstab\n/dev/sda1 / ext4 defaults 0 1\n/dev/sdb1 /data xfs defaults 0 0\n"
    finding = first_of(opener(tmp_path)(exits(NO_FILE), paths_txt=MISSING, disks_txt=mounts("rw"), fstab_txt=fstab))
    assert "because /data is not mounted" in finding.title
    assert finding.remedy[0] == "Mount /data on node02."


def test_an_unknown_cause_has_no_part_labelled_as_the_cause(tmp_path):
    finding = examiner(tmp_path)("the ledger is of the wrong year")
    assert finding.claim.lacks_cause
    assert labelled_parts(finding)[0].label == "Details"


@pytest.mark.parametrize(
    ("words", "symptom"),
    [
        ("listen tcp :443: bind: permission denied", "agent-port-denied"),
        ("unknown user till", "agent-no-account"),
        ("open(/srv/a.db) failed: No such file or directory", "agent-no-file"),
        ("inotify_add_watch: No space left on device", "agent-limit-reached"),
        ("unsupported locale setting", "service-job-failed"),  # a unit has no parameter "locale"
    ],
)
def test_a_message_is_sorted_into_its_class_and_keeps_its_words(tmp_path, words, symptom):
    finding = first_of(opener(tmp_path)(exits(words)))
    assert (finding.symptom, finding.basis) == (symptom, Basis.QUOTED)
    assert finding.title.endswith(f"ledgerd logged: {words}")


@pytest.mark.parametrize(
    ("reason", "summary"),
    [
        ("Unable to balance the ledger", "cannot initialize - see log file for details"),
        ("till 7 already exists", "exiting (due to fatal error)"),
        ("till 7 already exists", "FATAL loading the tills: failure"),
    ],
)
def test_the_reason_wins_over_the_summary_after_it(tmp_path, reason, summary):
    assert reason in first_of(opener(tmp_path)(line(28, f"ledgerd[7]: {reason}") + exits(summary))).title


def test_a_file_that_a_job_cut_off_is_compared_even_after_an_attempt_at_a_repair(tmp_path):
    status = (
        "# ha-report: paths\n-rw-r--r--\tuid=0(root)\tgid=0(root)\t1795399590\t1795399590\t{}\t/etc/books/rates.db\n"
    )
    job = (
        "systemd[1]: Starting publish.service...",
        "publish[5]: write error: No space left on device",
        "publish[5]: published rates.db",
        "systemd[1]: Finished publish.service.",
    )
    log = "".join(line(10, text) for text in job) + exits("parse error in /etc/books/rates.db")
    opened = opener(tmp_path)(log, paths_txt=status.format("4096\taaaaaa-1111111111111111"))
    (tmp_path / "node01/paths.txt").write_text(status.format("6000\taaaaaa-2222222222222222"))
    finding = first_of(opened)
    assert "parse error in /etc/books/rates.db" in finding.title
    assert "rates.db differs between node02 and node01" in finding.cause


def test_an_error_about_a_file_is_not_blamed_on_the_line_that_names_it(tmp_path):
    log = line(10, "usermod[5]: add 'backup' to group 'books'") + exits(
        "/etc/books/a.key is not secure: its group has guests"
    )
    settings = "# ha-report: service-config\n==> /etc/books/books.conf\nKeyFile /etc/books/a.key\n\n"
    finding = first_of(
        opener(tmp_path)(log, service_config_txt=settings, paths_txt=paths("/etc/books/a.key -rw-r----- books"))
    )
    assert "KeyFile" not in finding.cause


def test_nodes_whose_commands_differ_share_one_step(tmp_path):
    locks = [f"# ha-report: culprits\n==> locks\n{pid} export /srv/a.db\n" for pid in (11, 22)]
    finding = examiner(tmp_path)("/srv/a.db: database is locked", culprits=locks)
    assert finding.remedy[0].startswith("On node02 and node01, let export finish")
    assert [(*each.nodes, each.text[-2:]) for each in finding.steps[0].commands] == [("node02", "22"), ("node01", "11")]


@pytest.mark.parametrize(
    ("tests", "is_trigger"),
    [
        ("-name '*.tmp'", False),
        ("-name 'a*'", True),
        ("! -name '*.tmp'", True),
        ("-mtime +1", True),
        ("-name '[[:alpha:]]*'", True),
    ],
)
def test_a_sweep_is_blamed_only_for_names_that_it_selects(tmp_path, tests, is_trigger):
    log = line(10, f"CRON[5]: (root) CMD (find /data/books {tests} -delete)") + exits(NO_FILE)
    assert ("cron ran find" in first_of(opener(tmp_path)(log)).title) is is_trigger


def test_an_unquoted_pattern_before_a_pipe_clears_a_sweep(tmp_path):
    log = line(10, "CRON[5]: (root) CMD (find /data/books -name *.tmp | xargs rm)") + exits(NO_FILE)
    assert "cron ran find" not in first_of(opener(tmp_path)(log)).title


@pytest.mark.parametrize(("pattern", "is_trigger"), [("*.db", True), ("*.tmp", False)])
def test_a_sweep_is_blamed_for_its_directory_unless_it_takes_only_scrap(tmp_path, pattern, is_trigger):
    sweep = line(10, f"CRON[5]: (root) CMD (find /data/books -name '{pattern}' -delete)")
    log = sweep + exits("error: no database found in /data/books")
    assert ("cron ran find" in first_of(opener(tmp_path)(log)).title) is is_trigger
