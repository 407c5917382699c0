"""How fast `status` is on a node: its first line beside `cibadmin | show`, and its whole answer beside `collect`.

    python -m benchmarks.status [--rounds N]

Needs root and Debian's cluster packages (make system-packages).
"""

import argparse
import json
import statistics
import sys

from tests.lab import live

STATUS = "ha-report status"
FROM_CIB = "cibadmin --query | ha-report show -"


def run(lab: live.Lab, command: str) -> str:
    """Return what a command prints on the first node."""
    return lab("exec", "node01", "sh", "-c", command)


def seconds_of(lab: live.Lab, command: str, *, first_line: bool) -> float:
    """Return how long a command takes on the first node until it ends, or until it has printed a line."""
    clock = "date +%s.%N"
    reader = f"read -r line && {clock}; cat >/dev/null" if first_line else f"cat >/dev/null; {clock}"
    begin, end = run(lab, f"unset PYTHONDONTWRITEBYTECODE; {clock}; {command} | {{ {reader}; }}").split()
    return float(end) - float(begin)


def compare(lab: live.Lab, other: str, rounds: int, bar: float, *, first_line: bool = False) -> bool:
    """Print the median times of `status` and another command, taken in turns after a round that compiles the modules.

    Return whether their ratio is within the bar.
    """
    pairs = [
        (seconds_of(lab, STATUS, first_line=first_line), seconds_of(lab, other, first_line=False))
        for _ in range(rounds + 1)
    ]
    ours, theirs = map(statistics.median, zip(*pairs[1:], strict=True))
    what = "the first line of status" if first_line else "status"
    print(f"{what} {ours:.2f} s, `{other}` {theirs:.2f} s: {ours / theirs:.2f} (bar {bar:.2f})", flush=True)
    return ours / theirs <= bar


def headline(lab: live.Lab, command: str) -> str:
    """Return the headline that a command gives."""
    return json.loads(run(lab, f"{command} --format json"))["headline"]


def main() -> None:
    """Bring up a cluster, and measure before and after a failure."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rounds", type=int, default=5)
    rounds = parser.parse_args().rounds
    with live.cluster("status", 2) as lab:
        lab.install_on("node01")
        run(lab, "crm -F configure primitive idle ocf:pacemaker:Dummy op monitor interval=60s")
        lab("wait", 60)
        met = [compare(lab, FROM_CIB, rounds, 1.3, first_line=True)]
        lab("fail", "nic-none-one")
        met.append(compare(lab, FROM_CIB, rounds, 1.3, first_line=True))
        met.append(compare(lab, "ha-report collect --force /root/bundle", rounds, 0.7))
        headlines = {headline(lab, STATUS), headline(lab, "ha-report show /root/bundle")}
    if len(headlines) > 1:
        sys.exit(f"The headlines differ: {headlines}")
    print(f"Both say: {headlines.pop()}")
    if not all(met):
        sys.exit("A bar was missed.")


if __name__ == "__main__":
    main()
