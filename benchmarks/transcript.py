"""Times `ha-report show` on a made-up transcript, and on one with ten times as many steps.

Fails if the longer takes more than 13 times as long.  The time to start the program is left out: it would hide the growth.
"""

import argparse
import sys
import tempfile
import time
from datetime import UTC, datetime, timedelta
from itertools import cycle, islice
from pathlib import Path

from click.testing import CliRunner

from ha_report.commands.main import main as commands

LIMIT = 13
BEGIN = datetime(2026, 5, 4, tzinfo=UTC)
BOTH = "Online: [ blue red ]"
# A round of tests.  Each has a command, and the nodes and the place of the service in the status after it.
TESTS = (
    ("pcs node standby red", "Node red: standby\nOnline: [ blue ]", "Started blue"),
    ("pcs node unstandby red", BOTH, "Started blue"),
    ("pcs resource move web red", BOTH, "Started red"),
    ("pcs cluster stop red", "Online: [ blue ]\nOFFLINE: [ red ]", "Started blue"),
    ("pcs cluster start red", BOTH, "Started blue"),
    ("pcs resource disable web", BOTH, "Stopped (disabled)"),
    ("pcs resource enable web", BOTH, "Started blue"),
    ("killall -9 httpd", BOTH, "Started blue"),
    ("pcs resource cleanup web", BOTH, "Started blue"),
    ("pcs resource move web red", BOTH, "Started red"),
)
STATUS = """\
[root@blue ~]# {command}
[root@blue ~]# pcs status
Stack: corosync
Current DC: blue (version 2.1.5) - partition with quorum
Last updated: {time:%a %b %d %H:%M:%S %Y}

{nodes}

 web\t(ocf::heartbeat:apache):\t{place}

"""
FAILURE = """\
Failed Resource Actions:
* web_monitor_10000 on blue 'not running' (7): call={call}, status=complete, exitreason='',
    last-rc-change='{time:%a %b %d %H:%M:%S %Y}', queued=0ms, exec=0ms

"""


def transcript(step_count):
    """Return a session in which every other step is a status."""
    parts = []
    for number, (command, nodes, place) in enumerate(islice(cycle(TESTS), step_count // 2)):
        shown = BEGIN + timedelta(minutes=2 * number)
        parts.append(STATUS.format(command=command, time=shown, nodes=nodes, place=place))
        if command.startswith("killall"):
            parts.append(FAILURE.format(call=number, time=shown - timedelta(seconds=30)))
    return "".join(parts)


def seconds_for(step_count, folder):
    """Return the processor time of one report."""
    path = Path(folder, f"{step_count}.txt")
    path.write_text(transcript(step_count))
    begin = time.process_time()
    result = CliRunner().invoke(commands, ["show", str(path)], catch_exceptions=False)
    seconds = time.process_time() - begin
    if 'root ran "pcs resource move web red"' not in result.output:
        sys.exit(f"The transcript was not read:\n{result.output}")
    return seconds


def main():
    """Measure, and print the result."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--steps", type=int, default=1000, help="of the shorter transcript, in multiples of 20")
    parser.add_argument("--runs", type=int, default=3, help="of each; the fastest counts")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        seconds_for(40, folder)  # loads the modules
        counts = options.steps, 10 * options.steps
        short, long = (min(seconds_for(count, folder) for _ in range(options.runs)) for count in counts)
    print(f"{counts[0]:,} steps: {short:.2f} s; {counts[1]:,} steps: {long:.2f} s; {long / short:.1f} times as long")
    sys.exit(long > LIMIT * short)


if __name__ == "__main__":
    main()
