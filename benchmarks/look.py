"""How much time the look at the addresses adds to `status` on a healthy, busy cluster, beside `pcs status`.

    python -m benchmarks.look [--rounds N]

Needs root and Debian's cluster packages (make system-packages).  The exit status is 1 if the look takes longer.
"""

import argparse
import os
import statistics
import sys

from benchmarks.status import run, seconds_of
from tests.lab.live import UNITLAB, Lab

WITH_LOOK, WITHOUT_LOOK, PCS = "ha-report status", "ha-report status --no-check-addresses", "pcs status"


def median_seconds(lab: Lab, rounds: int) -> dict[str, float]:
    """Run the commands in turns on the first node, after a round that compiles the modules."""
    commands = WITH_LOOK, WITHOUT_LOOK, PCS
    times = [[seconds_of(lab, command, first_line=False) for command in commands] for _ in range(rounds + 1)]
    return dict(zip(commands, map(statistics.median, zip(*times[1:], strict=True)), strict=True))


def main() -> None:
    """Bring up the cluster, check that `status` looks at all of its addresses, and measure."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rounds", type=int, default=9)
    rounds = parser.parse_args().rounds
    lab = Lab(f"/run/halab-look-{os.getpid()}", 2, UNITLAB)
    lab.environment.setdefault("HALAB_TOKEN", "20000")
    try:
        lab("up", "--busy")
        lab.install_on("node01")
        screen = run(lab, WITH_LOOK)
        print(screen, flush=True)
        if not screen.startswith("Nothing is down") or "8 addresses" not in screen or "Not looked at" in screen:
            sys.exit("That is not the all-clear of a whole look.")
        seconds = median_seconds(lab, rounds)
    finally:
        lab("down")
    for command, median in seconds.items():
        print(f"{median:.2f} s  {command}")
    added = seconds[WITH_LOOK] - seconds[WITHOUT_LOOK]
    print(f"The look adds {added:.2f} s: {added / seconds[PCS]:.2f} of `{PCS}` (bar 1.00)")
    if added > seconds[PCS]:
        sys.exit("The bar was missed.")


if __name__ == "__main__":
    main()
