"""The journal of a node is sent from its end while journalctl writes it, and is no longer than a log may be."""

import sys
import time

import pytest

from collectors.node.program import CollectionScope, program
from tests.collectors.collecting import ALL_SHELLS, statuses

pytestmark = pytest.mark.bulk

BEGIN = 1_766_000_000
# An entry a second, and a second line in some.
JOURNALCTL = f"""#!{sys.executable}
import sys, time
options = sys.argv[1:]
if "short-iso-precise" in options and VERSION < 234:
    sys.exit("Unknown output format 'short-iso-precise'.")
def seconds(text):
    if text[0] == "@" and VERSION < 212:
        sys.exit(f"Failed to parse timestamp: {{text}}")
    return round(float(text[1:]) if text[0] == "@" else time.mktime(time.strptime(text, "%Y-%m-%d %H:%M:%S")))
since, until = (seconds(options[options.index(name) + 1]) for name in ("--since", "--until"))
seconds = range(since, until)[:: -1 if "-r" in options else 1]
if "-n" in options:  # without -r, systemd 219 to 253 count from the oldest entry
    seconds = seconds[: int(options[options.index("-n") + 1])]
for count, second in enumerate(seconds):
    if count == HANGS_AFTER:
        sys.stdout.flush()
        time.sleep(600)
    at = time.strftime("%Y-%m-%dT%H:%M:%S+0000", time.gmtime(second))
    print(at, "node01 corosync[1]:", second, "x" * 960, "eth0\\r:" if "--all" in options else "blob",
          *(["\\n  and more"] if second % 10 == 0 else []))
"""


@pytest.fixture
def journal(tmp_path, run):
    """Return a function that gives the journal of so many seconds, and its status, from a node with little memory."""
    (tmp_path / "bin").mkdir()

    def ask(shell, seconds, cap_bytes=200 << 20, version=252, hangs_after=-1):
        (tmp_path / "bin/journalctl").write_text(
            JOURNALCTL.replace("VERSION", str(version)).replace("HANGS_AFTER", str(hangs_after))
        )
        (tmp_path / "bin/journalctl").chmod(0o755)
        window = CollectionScope(BEGIN, BEGIN + seconds - 1, int(time.time()), cap_bytes=cap_bytes)
        # No file may be longer than 4 MB, in blocks of 512 bytes.
        node = ["sh", "-c", f'ulimit -f 8192; PATH={tmp_path}/bin:$PATH; exec "$@"', "sh", *shell]
        came, _ = run(node, program(window, only={"journal.log"}).replace("bounded 60", "bounded 4"))
        return came["out", "journal.log"].decode().splitlines(), statuses(came)["journal.log"]

    return ask


def entries(lines):
    return [int(line.split()[3]) for line in lines if not line.startswith(" ")]


@pytest.mark.parametrize("shell", ALL_SHELLS)
@pytest.mark.long
def test_a_long_journal_is_streamed_in_full(shell, journal):
    lines, status = journal(shell, 12_000)  # 12 MB
    assert entries(lines) == list(range(BEGIN, BEGIN + 12_000))
    assert status == "0"


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_an_overlong_journal_keeps_its_end(shell, journal):
    lines, status = journal(shell, 9000, cap_bytes=3 << 20)
    came = entries(lines)
    assert came == list(range(came[0], BEGIN + 9000))
    assert (3 << 20) - 2000 < sum(len(line) + 1 for line in lines) <= 3 << 20
    assert status == "truncated"


@pytest.mark.parametrize("version", [233, 211])
def test_an_old_journalctl_is_asked_for_the_form_that_it_has(journal, version):
    lines, status = journal(["dash"], 10, version=version)
    assert (len(entries(lines)), status) == (10, "0")


def test_the_lines_of_an_entry_stay_in_their_order(journal):
    lines, _ = journal(["dash"], 1000)  # two pieces
    assert [int(lines[number - 1].split()[3]) for number, line in enumerate(lines) if line == "  and more"] == list(
        range(BEGIN, BEGIN + 1000, 10)
    )


def test_a_hanging_journal_still_yields_its_newest_entries(journal):
    lines, status = journal(["dash"], 9000, hangs_after=1000)
    came = entries(lines)
    assert came == list(range(came[0], BEGIN + 9000))
    assert (len(came) > 900, status) == (True, "timed-out")


def test_a_message_with_a_carriage_return_comes_as_text(journal):
    lines, _ = journal(["dash"], 3)
    assert sum("eth0␍:" in line for line in lines) == 3
