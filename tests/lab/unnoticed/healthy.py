"""Counts the false alarms of `status` on healthy clusters that are kept busy, and times it on idle ones.

    python -m tests.lab.unnoticed.healthy FOLDER [--looks 25] [KIND...]

FOLDER gets each screen.  The exit status is 1 after a false alarm.
"""

import argparse
import re
import statistics
import sys
import time
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from itertools import cycle, islice
from pathlib import Path

from tests.lab.plans.cluster import Cluster
from tests.lab.plans.labs import Labs
from tests.lab.plans.of_kinds import REDIS
from tests.lab.plans.scenario import Scenario, nothing
from tests.lab.unnoticed.asking import status
from tests.lab.unnoticed.faults import KINDS, LOCK, PSQL, SHOP
from tests.support.outputs import unwrapped

# In the middle of a move, a service really is down, so "Down now" is no false alarm there.
ALARM = re.compile(
    r"Running, but|Replay paused|has not finished|though the status shows|is out of sync|may be out of sync"
)
TIMINGS = 5
WORK_S = 6
LOOKS_PER_WORK = 3


def repeated(code: str) -> str:
    return f"end=$(($(date +%s) + {WORK_S})); while [ $(date +%s) -lt $end ]; do {code}; done >/dev/null"


def move(resource: str, options: str = "") -> str:
    return f"crm_resource --move -r {resource} {options}; crm_resource --wait; crm_resource --clear -r {resource}"


# What runs on node01.  A former primary of pgsql cannot rejoin without a fresh copy, so only its address restarts.
WORK = {
    "shop": {
        "writes": repeated("dd if=/dev/zero of=/var/lib/shop/data bs=1M count=20 2>&1"),
        "backup": repeated(f"flock {LOCK} tar -cz -C /var/lib shop"),
        "move": move("g_shop"),
    },
    "pgsql": {
        "writes": f"pgbench -U postgres -iq app; pgbench -U postgres -n -N -c 12 -T {WORK_S} app",
        "backup": repeated(
            f"pg_dump -U postgres app; pg_basebackup -U postgres -D - -Ft -X none -c fast; {PSQL} -c checkpoint"
        ),
        "move": "crm_resource --restart -r vip",
    },
    "redis": {
        "writes": repeated("redis-benchmark -h 192.168.200.50 -a Rd5pw2025 -q -t set -n 20000 -r 10000 -d 200"),
        "backup": repeated(f"{REDIS} -h 192.168.200.50 bgsave; sleep 0.5"),
        "move": move("redis-clone", "--promoted"),
    },
    "galera": {
        "writes": repeated(
            "mysql app -e 'create table if not exists bulk(id int primary key); replace bulk select seq from seq_1_to_2000'"
        ),
        "backup": repeated("mysqldump --single-transaction app"),
        "move": move("vip"),
    },
}


def median_seconds(cluster: Cluster) -> dict[str, float]:
    times: dict[str, list[float]] = {"--ask-databases": [], "--no-ask-databases": []}
    for option in [*times] * TIMINGS:
        begin = time.monotonic()
        status(cluster, option)
        times[option].append(time.monotonic() - begin)
    return {option: round(statistics.median(each), 2) for option, each in times.items()}


def screens(cluster: Cluster, kind: str) -> Iterator[tuple[str, str]]:
    """Yield screens without end, each with the work that was running when the look began."""
    with ThreadPoolExecutor(1) as pool:
        for name, code in cycle(WORK[kind].items()):
            work = pool.submit(cluster.on, "node01", code)
            for _ in range(LOOKS_PER_WORK):
                if not work.done():
                    yield name, status(cluster)
            work.result()
            cluster.settle()


def verdict_on(work: str, screen: str) -> str:
    if ALARM.search(unwrapped(screen)):
        return "ALARM"
    if screen.startswith("Nothing is down"):
        return "partly-asked" if "Not looked at" in screen else "clear"
    return "moving" if work == "move" else "ALARM"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("kinds", nargs="*", default=list(WORK))
    parser.add_argument("--looks", type=int, default=25, help="at each kind")
    arguments = parser.parse_intermixed_args()
    arguments.folder.mkdir(parents=True, exist_ok=True)
    alarms = 0
    with closing(Labs()) as labs:
        for kind in arguments.kinds:
            cluster = labs.staged(Scenario(kind, {"shop": SHOP, **KINDS}[kind], nothing, Cluster.is_idle))
            print(kind, "seconds:", median_seconds(cluster), flush=True)  # noqa: T201
            counts: Counter[str] = Counter()
            for number, (work, screen) in enumerate(islice(screens(cluster, kind), arguments.looks), 1):
                verdict = verdict_on(work, screen)
                counts[verdict] += 1
                (arguments.folder / f"{kind}-{number:03}-{work}-{verdict}.txt").write_text(screen)
            print(kind, "looks:", dict(counts), flush=True)  # noqa: T201
            alarms += counts["ALARM"]
    return int(alarms > 0)


if __name__ == "__main__":
    sys.exit(main())
