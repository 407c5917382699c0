"""How fast `status` is on a node: beside `cibadmin | show` when all is well, and beside `collect` after a failed start.

    python -m benchmarks.status [--rounds N]

Needs root and Debian's cluster packages (make system-packages).
"""

import argparse
import json
import statistics
import sys
import time

from tests.lab import live

STATUS = "ha-report status"


def run(lab: live.Lab, command: str) -> str:
    """Return what a command prints on the first node."""
    return lab("exec", "node01", "sh", "-c", command)


def compare(lab: live.Lab, other: str, rounds: int, bar: float) -> None:
    """Print the median times of `status` and another command, taken in turns after a round that compiles the modules."""
    seconds: dict[str, list[float]] = {STATUS: [], other: []}
    for _ in range(rounds + 1):
        for command, times in seconds.items():
            began = time.perf_counter()
            run(lab, f"unset PYTHONDONTWRITEBYTECODE; {command}")
            times.append(time.perf_counter() - began)
    ours, theirs = (statistics.median(times[1:]) for times in seconds.values())
    print(f"status {ours:.2f} s, `{other}` {theirs:.2f} s: {ours / theirs:.2f} (bar {bar:.2f})", flush=True)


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
        compare(lab, "cibadmin --query | ha-report show -", rounds, 1.5)
        lab("fail", "nic-none-one")
        compare(lab, "ha-report collect --force /root/bundle", rounds, 0.7)
        headlines = {headline(lab, STATUS), headline(lab, "ha-report show /root/bundle")}
    if len(headlines) > 1:
        sys.exit(f"The headlines differ: {headlines}")
    print(f"Both say: {headlines.pop()}")


if __name__ == "__main__":
    main()
