"""The deciding line, the look-up of its class, and the trigger, on a unit that no symptom knows."""

import pytest

from ha_report.common.elision import elide_middle
from ha_report.diagnosis.engine import findings_of
from ha_report.diagnosis.findings.title import LONGEST_HEADLINE
from parsers.system.service_files import configurations
from tests.diagnosis.probes.two_units import EXITED, STOPPING, failed_start, first_of, line, opener, result

SECOND_10 = 1795399510  # 02:05:10
FULL = "$ df -h\nFilesystem Size Used Avail Use% Mounted on\n/dev/sda1 9G 1G 8G 12% /\n/dev/sda2 9G 9G 0 99% /data\n"
MISMATCH = "cannot load /etc/books/tls.crt: key values mismatch"


@pytest.fixture
def opened(tmp_path):
    return opener(tmp_path)


def exits(*said):
    return failed_start(*(f"ledgerd[7]: {words}" for words in said), EXITED.format("1/FAILURE"))


def job(name, second=10, *logged):
    lines = f"systemd[1]: Starting {name}.service - Job...", *logged, f"systemd[1]: Finished {name}.service - Job."
    return "".join(line(second, text) for text in lines)


def edited(path):
    return f"# ha-report: paths\n-rw-r--r--\tuid=0(root)\tgid=0(root)\t{SECOND_10}\t{SECOND_10}\t5\t-\t{path}\n"


def culprits(heading, *lines):
    return "\n".join(("# ha-report: culprits", f"==> {heading}", *lines, ""))


@pytest.mark.parametrize(
    ("said", "headline"),
    [
        (["INFO the ledger is of another year"], "the ledger is of another year"),
        (["KeyError: 'BOOKS_URL'"], "BOOKS_URL is not set"),
        (["cannot open /etc/books/rates:", "Permission denied"], "cannot open /etc/books/rates: Permission denied"),
        (["stats: Connection refused, continuing", "FATAL ledger is corrupt"], "ledger is corrupt"),
        (["invalid year in ledger", "cannot remove /run/books.pid: No such file or directory"], "invalid year"),
        (
            ['password authentication failed for user "till"', 'User "till" has an expired password'],
            "the account till or its password has expired",
        ),
        (["illegal keyword at line 2 of /etc/books.d/a.conf.bak"], "line 2 of /etc/books.d/a.conf.bak"),
        (["syntax error in /etc/books/a.conf line 3"], "syntax error in /etc/books/a.conf line 3"),
        (
            ["Traceback (most recent call last):", '  File "/opt/old.py", line 1', "ImportError: no"],
            "/opt/old.py: ImportError",
        ),
        ([], "it exited with status 1"),
    ],
)
def test_the_deciding_line_makes_a_short_headline(opened, said, headline):
    title = first_of(opened(exits(*said))).title
    assert headline in title
    assert len(title) <= LONGEST_HEADLINE


@pytest.mark.parametrize(
    ("said", "files", "headline"),
    [
        (
            "cannot write /data/books/a: No space left on device",
            {"disks_txt": FULL, "culprits_txt": culprits("space /data", "100\t/data", "90\t/data/dumps")},
            "/data is full",
        ),
        (
            "cannot lock /data/a.lock: Resource temporarily unavailable",
            {"culprits_txt": culprits("locks", "77 backup /data/a.lock")},
            "backup holds the lock on /data/a.lock",
        ),
        (
            "cannot open /opt/now/a: No such file or directory",
            {"paths_txt": "# ha-report: paths\nmissing\t/opt/now\n", "culprits_txt": culprits("links", "/opt/now\tv1")},
            "the target of the link /opt/now is missing",
        ),
    ],
)
def test_the_look_up_names_the_culprit(opened, said, files, headline):
    finding = first_of(opened(exits(said), **files))
    assert headline in finding.title
    assert said in next(part for part in finding.wording.parts if part.words).proof[0].text


def test_the_job_that_ran_when_the_file_changed_is_named_but_not_blamed(opened):
    finding = first_of(
        opened(job("renew") + job("mailer", 20) + exits(MISMATCH), paths_txt=edited("/etc/books/tls.crt"))
    )
    assert "renew.service started" in finding.cause
    assert "renew" not in finding.title


def test_of_two_jobs_at_that_time_neither_is_named(opened):
    finding = first_of(opened(job("renew") + job("mailer") + exits(MISMATCH), paths_txt=edited("/etc/books/tls.crt")))
    assert "after tls.crt was changed" in finding.title


def test_a_tool_that_names_the_thing_is_the_trigger(opened):
    log = job("sweep", 10, "userdel[5]: delete user 'till'") + exits("cannot get uid for user 'till'")
    assert "after userdel ran; " in first_of(opened(log)).title


@pytest.mark.parametrize(("words", "is_trigger"), [("rm /opt/rates", True), ("/opt/rates", False), ("rm /opt", False)])
def test_a_script_counts_if_it_changes_the_thing(opened, words, is_trigger):
    log = line(10, "CRON[5]: (root) CMD (/usr/local/bin/tidy)") + exits("open /opt/rates/a: No such file or directory")
    title = first_of(opened(log, culprits_txt=culprits("job tidy", words))).title
    assert ("after cron ran tidy" in title) == is_trigger


@pytest.mark.parametrize(("second", "is_trigger"), [(10, True), (40, False)])
def test_a_command_counts_only_before_the_first_failure(opened, second, is_trigger):
    typed = line(second, "sudo[5]:  ann : PWD=/ ; USER=root ; COMMAND=/usr/bin/timeout 9 cp /root/a /etc/books/tls.crt")
    log = typed + exits(MISMATCH) if is_trigger else exits(MISMATCH) + typed
    assert ("after ann changed" in first_of(opened(log + result(50, "start", "error (failed)"))).title) == is_trigger


def test_an_orderly_stop_outweighs_the_errors_before_it(opened):
    log = result(40, "start", "ok", minute=4) + line(19, "ledgerd[7]: ERROR printer: No route to host")
    finding = first_of(opened(log + job("rotate", 20, STOPPING) + result(30, "monitor", "not running")))
    assert "after rotate.service started" in finding.title
    assert "route" not in finding.title + finding.cause


def test_an_invisible_character_in_a_configuration_is_shown():
    [file] = configurations(["==> /etc/a.conf", "port\u00a0= 1", ""], "f").config_files
    assert file.lines[0].text == "port<U+00A0>= 1"


def test_whoever_changed_the_faulty_file_is_named(opened):
    typed = line(10, "sudo[5]:  ann : PWD=/ ; USER=root ; COMMAND=/usr/bin/vi /etc/books/a.conf")
    log = typed + exits("syntax error in /etc/books/a.conf line 3")
    assert "after ann changed a.conf" in first_of(opened(log, paths_txt=edited("/etc/books/a.conf"))).title


def test_nothing_is_left_to_stop_on_a_node_that_has_booted(opened):
    log = line(29, "Filesystem(disk)[7]: ERROR: umount: /srv/books: target is busy") + result(
        30, "stop", "error"
    ).replace("books", "disk")
    log += result(50, "probe", "not running")
    with opened(log + line(0, "kernel: Linux version 6.1.0-13-amd64 (a@b) (gcc 12) #1 SMP", minute=7)) as data:
        [finding] = [each for each in findings_of(data) if each.symptom]
    assert "node02 has booted since" in " ".join(finding.remedy)


def test_a_user_management_tool_is_not_blamed_for_changing_another_file(opened):
    log = line(10, "userdel[5]: delete user 'till'") + exits(MISMATCH)
    finding = first_of(opened(log, paths_txt=edited("/etc/books/tls.crt")))
    assert "after tls.crt was changed" in finding.title
    assert "userdel" not in finding.cause


def test_a_stop_by_hand_is_named_with_the_verb_of_its_command(opened):
    typed = line(20, "sudo[5]:  ann : PWD=/ ; USER=root ; COMMAND=/usr/bin/systemctl stop books")
    log = result(40, "start", "ok", minute=4) + typed + line(20, STOPPING) + result(30, "monitor", "not running")
    assert "after ann ran systemctl stop: " in first_of(opened(log)).title


def test_the_quotation_of_a_long_output_begins_one_line_before_its_reason():
    output = "probing the till; opening ledger 7; write failed: No space left on device; " + "step undone; " * 20
    assert elide_middle(output, 200) == "opening ledger 7; write failed: No space left on device …"


def test_the_directory_that_fills_a_file_system_is_named(opened):
    files = {"disks_txt": FULL, "culprits_txt": culprits("space /data", "100\t/data", "90\t/data/dumps")}
    finding = first_of(opened(exits("cannot write /data/books/a: No space left on device"), **files))
    assert "/data/dumps holds 90 %" in finding.cause
