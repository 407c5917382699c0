"""How long the page of `make web` takes in Chromium, beside `ha-report analyze` on the same input.

    make web && python benchmarks/web.py

Each round opens the page in a new browser, and measures by the page's own clock: until Python has started, and from the
drop to the report in its frame.  The best round counts.  The page has one core and no compiled packages, so the command
is also measured that way.  The exit status is 1 if the page starts too slowly, or misses its bar against the ordinary
run, which has all cores and `fast`.
"""

import argparse
import sys
import tempfile
from pathlib import Path

from checkouts import MB, Table
from measure import ROOT, seconds
from table import DEMO, FAST

sys.path.insert(0, str(ROOT))

from tests.browser.driver import started
from tests.installers.drop_page import DropPage

READY_BAR_S, RATIO_BAR = 6, 3


def page_seconds(page_file, source):
    """Return how long the page takes to start, and then to report on `source`."""
    with tempfile.TemporaryDirectory() as profile, started(profile) as browser:
        page = DropPage(browser, page_file.resolve().as_uri(), Path(profile))
        page.drop(source)
        if page["message"].is_displayed():
            sys.exit(page["message"].text)
        return page.seconds_at("ready"), page.seconds_at("shown") - page.seconds_at("given")


def inputs(table):
    """Yield the name and path of each input."""
    yield "a small bundle", DEMO
    yield "a whole sosreport", next(table.bundle("sos", 10_000).iterdir())
    yield "1,000 failures", table.bundle("failures", 1000)
    yield "100 MB of syslog", table.log("syslog", 100 * MB)


def main():
    """Print a row for each input."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("page", nargs="?", type=Path, default=ROOT / "dist/ha-report.html")
    parser.add_argument("--rounds", type=int, default=3)
    arguments = parser.parse_args()
    is_missed = False
    print(
        "| input | ready | report | × native on one core, without `fast` | × native with `fast` |\n|---|---|---|---|---|"
    )
    with tempfile.TemporaryDirectory() as folder:
        table = Table(Path(folder), commits=[], inputs=Path(folder))
        for name, source in inputs(table):
            plain, fast = table.report("--jobs=1", source, without=FAST), table.report(source)
            rounds = [
                (*page_seconds(arguments.page, source), seconds(plain)[0], seconds(fast)[0])
                for _ in range(arguments.rounds)
            ]
            ready_s, page_s, plain_s, fast_s = map(min, zip(*rounds, strict=True))
            print(f"| {name} | {ready_s:.1f} s | {page_s:.1f} s | {page_s / plain_s:.1f} | {page_s / fast_s:.1f} |")
            is_missed |= ready_s > READY_BAR_S or page_s > RATIO_BAR * fast_s
    sys.exit(int(is_missed))


if __name__ == "__main__":
    main()
