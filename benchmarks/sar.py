"""How much a month of sar on each node adds to the time of a report.

python benchmarks/sar.py [--rounds N]

The bundle is the sample `morning`.  Each node gets 30 daily reports, with 16 processors, 8 disks and 4 links, in the
place where a sosreport has them.  The figure is the processor time of `analyze`.
"""

import argparse
import resource
import shutil
import subprocess
import sys
import tempfile
from datetime import date, timedelta
from pathlib import Path

import ha_report

SAMPLE = Path(ha_report.__file__).parent / "demo/morning"
DAYS = 30
LINKS = [f"eth{number}" for number in range(4)]
TABLES = {
    "CPU %usr %nice %sys %iowait %steal %irq %soft %guest %gnice %idle": ["all", *map(str, range(16))],
    "DEV tps rkB/s wkB/s dkB/s areq-sz aqu-sz await %util": [f"sd{letter}" for letter in "abcdefgh"],
    "IFACE rxpck/s txpck/s rxkB/s txkB/s rxcmp/s txcmp/s rxmcst/s %ifutil": LINKS,
    "IFACE rxerr/s txerr/s coll/s rxdrop/s txdrop/s txcarr/s rxfram/s rxfifo/s txfifo/s": LINKS,
    "kbmemfree kbavail kbmemused %memused kbbuffers kbcached": ["1000"],
    "runq-sz plist-sz ldavg-1 ldavg-5 ldavg-15 blocked": ["1"],
    "pswpin/s pswpout/s": ["0.00"],
    "%sio-10 %sio-60 %sio-300 %sio": ["0.00"],
}


def tables_of_day() -> str:
    """Return the tables of a daily report, with a sample every ten minutes."""
    lines = []
    for header, first_cells in TABLES.items():
        lines += ["", f"00:00:01    {header}"]
        for minute in range(10, 24 * 60, 10):
            cells = f"{1 + minute % 7:10.2f}" * header.count(" ")
            lines += [f"{minute // 60:02}:{minute % 60:02}:01   {first:>10}{cells}" for first in first_cells]
    return "\n".join(lines) + "\n"


def add_sosreports(bundle: Path, last_day: date, days: int) -> None:
    """Add a sosreport for each node that has only its name and some days of sar."""
    tables = tables_of_day()
    for node in ("node01", "node02"):
        folder = bundle / f"sosreport-{node}/sos_commands/sar"
        folder.mkdir(parents=True)
        (bundle / f"sosreport-{node}/hostname").write_text(f"{node}\n")
        for day in (last_day - timedelta(days=age) for age in range(days)):
            (folder / f"sar{day:%Y%m%d}").write_text(f"Linux 6.1.0 ({node}) \t{day} \t_x86_64_\t(16 CPU)\n{tables}")


def processor_seconds(bundle: Path) -> float:
    """Write a report beside a bundle, and return what that cost."""
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    subprocess.run([sys.executable, "-m", "ha_report", "analyze", "-qZ", "-o", f"{bundle}.out", bundle], check=True)
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before


def main() -> None:
    """Print the best times with and without sar."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rounds", type=int, default=7)
    rounds = parser.parse_args().rounds
    last_day = ha_report.load(SAMPLE).events["time"].max().date()
    with tempfile.TemporaryDirectory() as folder:
        bundles = {days: Path(folder, f"days-{days}") for days in (0, DAYS)}
        for days, bundle in bundles.items():
            shutil.copytree(SAMPLE, bundle / "cluster")
            add_sosreports(bundle, last_day, days)
        turns = [[processor_seconds(bundle) for bundle in bundles.values()] for _ in range(rounds)]
        if 'id="metrics"' not in Path(f"{bundles[DAYS]}.out/index.html").read_text():
            sys.exit("The report has no charts, so sar was not read.")
    without, with_sar = map(min, zip(*turns, strict=True))
    print(f"{without:.2f} s without sar, {with_sar:.2f} s with it: {with_sar / without:.2f} (bar 1.20)")


if __name__ == "__main__":
    main()
