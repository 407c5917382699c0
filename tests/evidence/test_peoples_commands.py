"""What a person ran on the failing node before the fault is on the screen, also if we do not know the program."""

import re
import tarfile

import pytest

from tests.support.all_cases import Diagnosed
from tests.support.outputs import full_screen, printed, screen, screen_lines
from tests.support.timed_logs import CONTROLLER, failed, line, logs, started, write


def stopped(second):
    return line(second, f"{CONTROLLER} Result of stop operation for shop on node01: ok")


FAILED_START = [*started(0), stopped(2990), *started(3000, result="error")]
SCRIPT = "/usr/local/sbin/tidy-up"
FAILED_MONITOR = [*started(0), failed(3000)]
DENIED = line(3001, "shop[4]: cannot create /var/lib/shop/started: Permission denied")
CRON_JOB = line(2799, "CRON[8]: (backup) CMD (/usr/local/sbin/nightly)")


def sudo(second, command, user="marigold", *, terminal=True, account="root", node="node01"):
    tty = "TTY=pts/0 ; " if terminal else ""
    return line(second, f"sudo[50]:   {user} : {tty}PWD=/ ; USER={account} ; COMMAND={command}", node)


def files_of(rows):
    return {
        f"{node}/syslog": own
        for node in ("node01", "node02")
        if (own := sorted(r for r in rows if f" {node} " in r[:41]))
    }


def read(folder, rows, output=screen):
    with logs(folder, files_of(rows)) as data:
        return output(Diagnosed(folder, data))


SHOWN = {
    "at a terminal": ([sudo(2800, SCRIPT)], True),
    "passed to ssh": ([sudo(2800, SCRIPT, terminal=False)], True),
    "by root at a terminal": ([sudo(2800, SCRIPT, "root")], True),
    "as another user's cron job began": ([CRON_JOB, sudo(2800, SCRIPT, terminal=False)], True),
    "by a cron job": ([CRON_JOB, sudo(2800, SCRIPT, "backup", terminal=False)], False),
    "by a program of root": ([sudo(2800, SCRIPT, "root", terminal=False)], False),
    "by the agent, as the service's user": ([sudo(3001, SCRIPT, "root", terminal=False, account="shop")], False),
    "on the other node": ([sudo(2800, SCRIPT, node="node02")], False),
    "long before": ([sudo(1000, SCRIPT)], False),
    "before a good start": ([sudo(2500, SCRIPT), stopped(2590), *started(2600)], False),
}


@pytest.mark.parametrize("name", SHOWN)
def test_only_a_persons_recent_command_on_that_node_is_shown(tmp_path, name):
    rows, is_shown = SHOWN[name]
    assert ("tidy-up" in read(tmp_path, [*FAILED_START, *rows])) is is_shown


@pytest.mark.parametrize(
    "command", ["/bin/sh -s", "/var/lib/ha-report/gather", "/usr/bin/ha-report status", "/usr/sbin/crm_mon -1"]
)
def test_our_own_collection_is_nobodys_command(tmp_path, command):
    assert "marigold" not in read(tmp_path, [*FAILED_START, sudo(3001, command, terminal=False)])


@pytest.mark.parametrize(("terminal", "is_shown"), [(True, True), (False, False)])
def test_a_shell_that_somebody_opened_minutes_before_is_shown(tmp_path, terminal, is_shown):
    rows = [*FAILED_START, sudo(2700, "/bin/bash", terminal=terminal)]
    assert ("marigold ran bash as root" in read(tmp_path, rows)) is is_shown


def test_each_of_a_few_commands_is_shown(tmp_path):
    text = read(tmp_path, [*FAILED_START, *(sudo(2600 + 50 * step, f"/opt/site/step{step}") for step in range(4))])
    assert [step for step in range(4) if f"marigold ran sudo step{step} on node01" in text] == [0, 1, 2, 3]
    assert "other commands" not in text


@pytest.mark.parametrize("seconds_apart", [9, 0.2], ids=["over minutes", "within the monitor's period"])
def test_fifty_commands_are_counted_and_fill_no_screen(tmp_path, seconds_apart):
    rows = [sudo(2999 - step * seconds_apart, f"/opt/site/step{step}") for step in range(49)]
    text = read(tmp_path, [*FAILED_MONITOR, *rows, sudo(2450, "/usr/bin/rndc reload shop")], screen_lines)
    [others] = re.findall(r"marigold ran (\d+) other commands with sudo on node01", text)
    assert int(others) + text.count("marigold ran sudo") == 50
    assert "rndc reload shop" in text
    assert "step0" in text
    assert len(text.splitlines()) <= 24


@pytest.mark.parametrize(
    ("rows", "is_trigger"),
    [
        ([*FAILED_MONITOR, sudo(2900, f"{SCRIPT} restart shop")], True),
        ([*FAILED_START, DENIED, sudo(2900, f"{SCRIPT} /var/lib/shop")], True),
        ([*FAILED_START, DENIED, sudo(2900, f"{SCRIPT} /var/lib/other")], False),
        ([*FAILED_MONITOR, sudo(2900, SCRIPT)], False),
        ([*FAILED_MONITOR, sudo(2900, f"{SCRIPT} restart shop", "root", terminal=False)], False),
    ],
    ids=["the service", "the path in the error", "another path", "nothing", "no person's"],
)
def test_a_script_that_names_the_failing_object_is_in_the_chain(tmp_path, rows, is_trigger):
    def chain_text(case):
        return " ".join(link.text for link in case.report.incidents[0].chain.links)

    assert ("tidy-up" in read(tmp_path, rows, chain_text)) is is_trigger


def test_a_secret_among_the_arguments_is_in_no_output(tmp_path):
    rows = [*FAILED_MONITOR, sudo(2900, f"{SCRIPT} restart shop walnutharbor --password=quincetart")]
    folder = write(tmp_path / "in", files_of(rows))
    printed("analyze", folder, "-o", tmp_path / "out")
    texts = [printed("show", folder), printed("show", "--all", folder), printed("list", folder)]
    texts += [
        (tmp_path / "out" / name).read_text() for name in ("report.json", "report.md", "postmortem.md", "index.html")
    ]
    assert all("tidy-up" in text for text in texts)
    assert not any("walnutharbor" in text or "quincetart" in text for text in texts)


def test_share_replaces_the_person_and_the_script(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    printed("share", write(tmp_path / "in", files_of([*FAILED_MONITOR, sudo(2900, "/opt/site/foxglove restart shop")])))
    with tarfile.open("bug-report.tar.gz") as archive:
        public = b"".join(archive.extractfile(member).read() for member in archive if member.isfile())
    assert b" ran sudo " in public
    assert b"marigold" not in public
    assert b"foxglove" not in public


@pytest.mark.parametrize(("path", "is_listed"), [("/srv/data/export", False), ("/srv/other", True)])
def test_the_usual_causes_of_an_error_give_way_to_a_command_on_its_object(tmp_path, path, is_listed):
    error = line(3001, "exportfs(shop)[158]: ERROR: /srv/data/export does not exist")
    rows = [*FAILED_START, error, sudo(2900, f"/usr/bin/rm -r {path}")]
    assert ("Possible cause" in read(tmp_path, rows, full_screen)) is is_listed
