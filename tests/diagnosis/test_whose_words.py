"""A quotation is a program's words, whole, and of a program that has to do with the trouble."""

import pytest

from tests.support.all_cases import Diagnosed
from tests.support.cluster_data import data_of, diagnosed
from tests.support.outputs import full_screen, screen
from tests.support.timed_logs import write

START = "Apr 12 09:15:00 red crmd[911]: notice: Initiating start operation db_start_0 locally on red"
RESULT = "Apr 12 09:15:02 red crmd[911]: notice: Result of start operation for db on red: 1 (unknown error)"
ERROR = "Apr 12 09:15:02 red anything(db)[3011]: ERROR: ledger daemon refuses the journal"
LOSS = [
    "Mar  3 10:00:05 red corosync[900]:  [TOTEM ] A processor failed, forming new configuration.",
    "Mar  3 10:00:09 red corosync[900]:  [TOTEM ] Failed to receive the leave message. failed: 2",
    "Mar  3 10:00:09 red pacemaker-controld[950]: notice: Node blue state is now lost",
]
BY_HAND = [
    "[root@red ~]# pcs resource debug-start db",
    "Operation start for db (ocf:heartbeat:pgsql) returned: 'not installed' (5)",
    " >  stderr: ocf-exit-reason:Setup problem: couldn't find command: pg_ctl",
]


def screens(folder, files):
    with data_of(write(folder, files)) as data:
        case = Diagnosed(folder, data)
        return screen(case), full_screen(case)


@pytest.mark.parametrize(
    "own_text",
    [
        ["I guess that the quince is not found."],
        ["", "Perhaps quince: permission denied, my colleague says"],
        ["-------", "The quince is not missing, and the permission looks right."],
        ["The quince is not missing, and the permission looks right."],
    ],
)
def test_the_text_around_an_excerpt_is_not_quoted(tmp_path, own_text):
    first, whole = screens(tmp_path, {"mail.txt": [START, RESULT, ERROR, *own_text]})
    assert "ledger daemon refuses the journal" in first
    assert "quince" not in whole


@pytest.mark.parametrize(("name", "is_quoted"), [("notes.txt", False), ("output.txt", True)])
def test_a_file_of_notes_is_not_quoted(tmp_path, name, is_quoted):
    first, _ = screens(tmp_path, {"messages": [START, RESULT], name: ["cannot open /srv/quince: Permission denied"]})
    assert ("quince" in first) is is_quoted


@pytest.mark.parametrize("name", ["last_10_minutes.txt", "notes.log"])
def test_a_log_is_not_taken_for_notes_by_a_word_in_its_name(tmp_path, name):
    first, _ = screens(tmp_path, {"messages": [START, RESULT], name: ["cannot open /srv/quince: Permission denied"]})
    assert "quince" in first


def test_the_output_of_a_program_is_quoted_amid_prose(tmp_path):
    mail = ["I ran it myself, and got this:", "ledgerd: /srv/quince: Permission denied", "", START, RESULT]
    assert "/srv/quince" in screens(tmp_path, {"mail.txt": mail})[0]


def test_a_wrapped_line_is_joined_although_the_prose_is_wider(tmp_path):
    mail = [
        "the mount fails on the second node, and the reason is not clear. This is what its log has in it:",
        "",
        "Jun  2 08:04:31 homes-a Filesystem(fs_home)[4100]: ERROR: Couldn't find",
        "device [/dev/sdb1]. Expected /dev/??? to exist",
    ]
    assert "The block device /dev/sdb1 does not exist" in screens(tmp_path, {"mail.txt": mail})[0]


def test_a_line_that_is_wrapped_after_its_level_is_joined_and_ends_at_a_divider(tmp_path):
    excerpt = ["Jun  2 08:04:31 homes-a nfsserver(nfsd)[4100]: ERROR:", "rpc-statd is not running"]
    mail = ["this is all that we get:", "-" * 70, *excerpt, "-" * 70, "Afterwards the quinces vanish for a minute."]
    first, whole = screens(tmp_path, {"mail.txt": mail})
    assert "systemctl status nfs-server" in first
    assert "quince" not in whole


@pytest.mark.parametrize(
    ("message", "is_shown"),
    [("quince: this option is not supported any more", False), ("XFS (quince): Filesystem has duplicate UUID", True)],
)
def test_a_notice_of_the_kernel_needs_a_subject_that_can_hinder_a_start(tmp_path, message, is_shown):
    first, _ = screens(tmp_path, {"messages": [START, f"Apr 12 09:15:01 red kernel: {message}", ERROR, RESULT]})
    assert ("quince" in first) is is_shown


@pytest.mark.parametrize(
    ("message", "is_shown"),
    [
        ("postfix/smtp[411]: error: connect to quince[192.0.2.9]:25: Connection refused", False),
        ("apcupsd[411]: error: battery of quince exhausted", True),
    ],
)
def test_an_error_is_a_clue_to_a_lost_node_only_if_it_concerns_the_machine(tmp_path, message, is_shown):
    own = ["Mar  3 09:59:01 blue pacemaker-controld[950]: notice: State transition S_PENDING -> S_NOT_DC"]
    own.append(f"Mar  3 10:00:02 blue {message}")
    first, _ = screens(tmp_path, {"red/messages": LOSS, "blue/messages": own})
    assert ("quince" in first) is is_shown


def test_a_run_by_hand_makes_no_cause_certain(tmp_path):
    finding = diagnosed(write(tmp_path, {"paste.txt": BY_HAND}))[0]
    assert "pg_ctl" in finding.title
    assert finding.confidence == "possible"


def test_the_same_words_in_the_clusters_own_attempt_do(tmp_path):
    log = [START, "Apr 12 09:15:02 red pgsql(db)[3011]: ERROR: Setup problem: couldn't find command: pg_ctl", RESULT]
    findings = diagnosed(write(tmp_path, {"messages": log, "paste.txt": BY_HAND}))
    assert "certain" in {finding.confidence for finding in findings if "pg_ctl" in finding.title}
