"""The look-ups name the culprit even if the message does not, and the steps work on it."""

import pytest

from reports.findings.labelled_parts import labelled_parts
from tests.diagnosis.investigation.two_nodes import SOCKETS, examiner, mounts, paths
from tests.diagnosis.investigation.two_units import EXITED, failed_start, first_of, line, opener

NO_FILE = "cannot open /data/books/a: No such file or directory"
MISSING = paths("/data/books/a", "/data/books")
SPOOL = "# ha-report: paths\ndrwxrwx---\tuid=0(root)\tgid=8(tills)\t1\t1\t-\t-\t/data/spool\n"
ACCOUNT = "# ha-report: accounts\nclerk\tuid=9(clerk) gid=9(clerk) groups=9(clerk){}\n"
SSHD = SOCKETS.replace("7420", "22").replace("relay", "sshd")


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


def test_without_a_port_a_listener_that_the_peer_lacks_is_only_a_difference(tmp_path):
    finding = examiner(tmp_path)("bind: Address already in use", sockets=(SSHD, SOCKETS))
    assert "relay listens on port 7420 on node02, but not on node01" in finding.cause
    assert "relay" not in finding.title


@pytest.mark.parametrize(
    ("on_peer", "log"), [(",8(tills)", ""), ("", line(10, "gpasswd[5]: user clerk removed by root from group tills"))]
)
def test_a_lost_group_is_given_back_and_the_directory_keeps_its_owner(tmp_path, on_peer, log):
    log += exits("/data/spool: Permission denied")
    opened = opener(tmp_path)(log, own="User=clerk", paths_txt=SPOOL, accounts_txt=ACCOUNT.format(""))
    (tmp_path / "node01/accounts.txt").write_text(ACCOUNT.format(on_peer))
    finding = first_of(opened)
    assert "clerk is not in the group tills" in finding.title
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


def test_with_an_unknown_cause_the_first_step_is_about_what_changed(tmp_path):
    finding = first_of(opener(tmp_path)(sudo("touch /var/lib/books/a") + exits("FATAL ledger year is wrong")))
    assert "What changed" in finding.remedy[0]


@pytest.mark.parametrize(
    ("words", "headline"),
    [
        ("listen tcp :443: bind: permission denied", "permission to open port 443"),
        ("unknown user till", "the account till does not exist"),
        ("open(/srv/a.db) failed: No such file or directory", "/srv/a.db does not exist"),
        ("cannot resolve hostname db7", "db7 cannot be resolved"),
        ("inotify_add_watch: No space left on device", "it has reached a limit"),
        ("locale.Error: unsupported locale setting", "logged: "),  # a unit has no parameter "locale"
    ],
)
def test_a_message_is_sorted_into_its_class(tmp_path, words, headline):
    assert headline in first_of(opener(tmp_path)(exits(words))).title
