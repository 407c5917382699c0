"""Lines of cron and of logins before, between and after the lines of a log change no conclusion.

A seeded sample of the cases is run; with HA_REPORT_ALL_CASES=1, all of them.
"""

import os
import random
import re

import pytest

from ha_report.errors import NothingToRead
from tests.conftest import SHARED
from tests.rules.incidents import copied, diagnosed, set_date
from tests.rules.small_cases import FOLDERS as SMALL_FOLDERS
from tests.rules.small_cases import PASTES

ALL = bool(os.environ.get("HA_REPORT_ALL_CASES"))
SAMPLE = 300  # cases, of which those with lines of syslog are run
LARGEST = 300_000  # bytes of a case
UNRELATED = (
    "CRON[{pid}]: (root) CMD (command -v debian-sa1 > /dev/null && debian-sa1 1 1)",
    "CRON[{pid}]: pam_unix(cron:session): session closed for user root",
    "sshd[{pid}]: Accepted publickey for backup from 192.0.2.77 port {pid} ssh2",
    "sshd[{pid}]: pam_unix(sshd:session): session opened for user backup(uid=34) by (uid=0)",
    "sshd[{pid}]: Failed password for invalid user guest from 198.51.100.9 port {pid} ssh2",
    "systemd-logind[611]: New session {pid} of user backup.",
    "systemd[1]: Started Session {pid} of user backup.",
)
# Time and host of a line of syslog.  The new lines take them from a neighbour: a later time or another host is news.
SYSLOG = re.compile(
    rb"(?:[A-Z][a-z]{2} [ \d]\d [\d:]{8}|\d{4}-\d\d-\d\dT\S+) [A-Za-z][\w.-]* (?=[\w./()-]+(?:\[\d+\])?: )"
)
# Cases in which a conclusion does change.
KNOWN_CHANGES = {
    # The new lines come between the parts of a line that was broken.
    "small/read-mail-wrap",
    "small/read-terminal-wrap",
    # "No cluster runs here" is recognised as the answer of a command only in a file of less than 2000 characters.
    "service_logs: the journal below a command that got no answer says why corosync does not run",
}

FOLDERS = SMALL_FOLDERS | {
    f"{case.parts[-3]}/{case.parts[-2]}": case
    for case in sorted(SHARED.glob("field/*/*/in"))
    if sum(path.stat().st_size for path in case.rglob("*") if path.is_file()) <= LARGEST
}


def with_unrelated_lines(text, chance):
    """Return a text with runs of unrelated lines, some longer than any reach of a rule, beside its lines of syslog."""
    lines = text.splitlines(keepends=True)
    logged = [number for number, line in enumerate(lines) if SYSLOG.match(line)]
    if not logged:
        return text

    def run(number, length):
        head = SYSLOG.match(lines[number])[0]
        messages = (chance.choice(UNRELATED).format(pid=chance.randrange(40_000, 60_000)) for _ in range(length))
        return b"".join(head + message.encode() + b"\n" for message in messages)

    before = {number: chance.choice((0, 0, 1, 3)) for number in logged} | {chance.choice(logged): 150, logged[0]: 450}
    changed = [run(number, before[number]) + line if number in before else line for number, line in enumerate(lines)]
    if logged[-1] == len(lines) - 1:
        changed.append(b"\n" * (not text.endswith(b"\n")) + run(logged[-1], 450))
    return b"".join(changed)


def conclusions(folder):
    set_date(folder)
    try:
        findings = diagnosed(folder)
    except NothingToRead:
        return []
    return [(each.rule, each.severity, each.confidence, each.symptom, each.title, each.cause) for each in findings]


def changes(folder, seed):
    """Return the conclusions on a folder before and after unrelated lines are added to its logs."""
    before, chance = conclusions(folder), random.Random(seed)  # noqa: S311 - no secret
    for path in sorted(path for path in folder.rglob("*") if path.is_file() and not path.is_symlink()):
        path.write_bytes(with_unrelated_lines(path.read_bytes(), chance))
    return before, conclusions(folder)


def has_syslog(name):
    if name in PASTES:
        texts = (content.encode() for content in PASTES[name].files.values())
    else:
        case = FOLDERS[name]
        texts = (path.read_bytes() for path in (case, *case.rglob("*")) if path.is_file())
    return any(SYSLOG.match(line) for text in texts for line in text.splitlines())


NAMES = sorted([*FOLDERS, *PASTES])
DRAWN = NAMES if ALL else random.Random(7).sample(NAMES, SAMPLE)  # noqa: S311 - no secret


@pytest.mark.long
@pytest.mark.parametrize("name", list(filter(has_syslog, DRAWN)))
def test_unrelated_lines_change_no_conclusion(name, tmp_path):
    if name in PASTES:
        for file, content in PASTES[name].files.items():
            (tmp_path / file).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / file).write_text(content, encoding="utf-8")
        before, after = changes(tmp_path, name)
    else:
        with copied(FOLDERS[name]) as folder:
            before, after = changes(folder, name)
    if name in KNOWN_CHANGES:
        assert after != before, "it holds now: take the case off the list"
    else:
        assert after == before
