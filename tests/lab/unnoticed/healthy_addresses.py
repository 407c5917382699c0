"""Counts the false alarms of `status` on sound addresses: at rest and during moves, without and with look-alikes of faults.

    python -m tests.lab.unnoticed.healthy_addresses FOLDER [--looks 100]

FOLDER gets each screen.  The exit status is 1 after a false alarm.

The look-alikes are workers without a port, a backend on loopback, a firewall that admits only the client, a cloned
address, and that of a load balancer.
"""

import argparse
import re
import sys
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from itertools import cycle, islice
from pathlib import Path

from tests.lab.plans.cluster import Cluster, until
from tests.lab.plans.labs import Labs
from tests.lab.truth.lab import LabBroke
from tests.lab.unnoticed.addresses import (
    ADDRESS,
    ALARM,
    CLIENT,
    PORT,
    SOUND,
    configure,
    install_unit,
    is_served,
    server,
)
from tests.lab.unnoticed.asking import login, run
from tests.lab.unnoticed.healthy import move
from tests.support.outputs import unwrapped

ALL_CLEAR = re.compile(
    r"Nothing is down, [^:]* 2 of 2 nodes online, (\d+) of \1 resources running"
    r" \d+ addresses are up(?:\. Listening on \w+: [^.:]*)*(?:\. The firewall could be checked for only \d+ of the addresses)?"
    r" No failure is listed[^.]* The logs were not read\.[^.]*\. exit status 0"
)
PROXIED, BALANCED, CLONED = "192.168.200.61", "192.168.220.64", "192.168.200.62"
LOOKS_AT_REST, LOOKS_PER_MOVE = 3, 2

UNITS = {
    "worker": "/bin/sleep infinity",
    "backend": server(9061, "127.0.0.1"),
    "proxy": f"/usr/bin/socat TCP-LISTEN:8061,bind={PROXIED},reuseaddr,fork TCP:127.0.0.1:9061",
    "mirror": server(8062),
    "portal": server(8064),
}
LOOK_ALIKES = f"""
primitive worker systemd:worker
primitive proxy-ip IPaddr2 params ip={PROXIED} cidr_netmask=24
primitive backend systemd:backend
primitive proxy systemd:proxy
group g_proxy proxy-ip backend proxy
primitive mirror-ip IPaddr2 params ip={CLONED} cidr_netmask=24 unique_clone_address=true
clone mirror-ips mirror-ip meta globally-unique=true clone-max=2 clone-node-max=1
primitive mirror systemd:mirror
clone mirrors mirror
primitive portal-ip IPaddr2 params ip={BALANCED} cidr_netmask=32 nic=eth1
primitive portal-probe azure-lb params port=61000 nc=/usr/bin/socat
primitive portal systemd:portal
group g_portal portal-ip portal portal-probe
"""
ONLY_CLIENTS = f"""table inet filter {{
    chain input {{
        type filter hook input priority 0
        ip saddr {CLIENT} tcp dport {PORT} accept
        tcp dport {PORT} drop
    }}
}}"""


def add_look_alikes(cluster: Cluster) -> None:
    """Add workers without a port, a backend on loopback, a cloned address, that of a load balancer, and a strict firewall."""
    for name, command in UNITS.items():
        install_unit(cluster, name, command)
    for node in cluster.nodes:
        cluster.on(node, "nft -f -", stdin=ONLY_CLIENTS)
    configure(cluster, LOOK_ALIKES)
    cluster.on("ws", f"ip route add {BALANCED}/32 dev eth1")
    services = (ADDRESS, PORT), (PROXIED, 8061), (CLONED, 8062), (BALANCED, 8064)
    if not until(lambda: all(is_served(cluster, *service) for service in services)):
        raise LabBroke("a look-alike does not serve its client")


def screen_of(cluster: Cluster) -> str:
    done = run("status", *login(cluster), "--check")
    return f"{done.stdout}{done.stderr}exit status {done.returncode}\n"


def screens(cluster: Cluster, services: list[str]) -> Iterator[tuple[str, str]]:
    """Yield screens without end, each with what the cluster did when the look began."""
    with ThreadPoolExecutor(1) as pool:
        for number, service in enumerate(cycle(services)):
            cluster.settle()
            yield from (("rest", screen_of(cluster)) for _ in range(LOOKS_AT_REST))
            # The delay lets the move begin at another point of the look each time.
            work = pool.submit(cluster.on, "node01", f"sleep {number % 7 * 0.2:.1f}; {move(service)}")
            for _ in range(LOOKS_PER_MOVE):
                if not work.done():
                    yield "move", screen_of(cluster)
            work.result()


def verdict_on(work: str, screen: str) -> str:
    """In the middle of a move a service really is down, so only a word on an address is a false alarm there."""
    text = unwrapped(screen)
    if ALL_CLEAR.fullmatch(text):
        return "clear"
    return "moving" if work == "move" and not ALARM.search(text) else "ALARM"


def count_verdicts(cluster: Cluster, name: str, services: list[str], looks: int, folder: Path) -> Counter[str]:
    counts: Counter[str] = Counter()
    with closing(screens(cluster, services)) as endless:
        for number, (work, screen) in enumerate(islice(endless, looks), 1):
            verdict = verdict_on(work, screen)
            counts[f"{work}: {verdict}"] += 1
            (folder / f"{name}-{number:03}-{work}-{verdict}.txt").write_text(screen)
    print(name, dict(sorted(counts.items())), flush=True)  # noqa: T201
    return counts


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--looks", type=int, default=100)
    arguments = parser.parse_args()
    folder, plain_looks = arguments.folder, arguments.looks // 3
    folder.mkdir(parents=True, exist_ok=True)
    with closing(Labs()) as labs:
        cluster = labs.staged(SOUND)
        counts = count_verdicts(cluster, "plain", ["web-ip", "g_shop"], plain_looks, folder)
        add_look_alikes(cluster)
        services = ["g_proxy", "g_portal", "web-ip"]
        counts += count_verdicts(cluster, "look-alikes", services, arguments.looks - plain_looks, folder)
    alarms = counts["rest: ALARM"] + counts["move: ALARM"]
    print(f"{alarms} false alarms in {counts.total()} looks")  # noqa: T201
    return int(alarms > 0)


if __name__ == "__main__":
    sys.exit(main())
