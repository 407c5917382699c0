"""Prints as JSON how many seconds a user waits for the page in Chromium, or for the tools of `ha-report mcp`.

python benchmarks/interfaces.py page|mcp CHECKOUT BUNDLE

The bundle is one of service_cluster.py.  table.py runs this for each checkout.
"""

import argparse
import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from statistics import median

import anyio
from mcp import Client, StdioServerParameters
from page import FILTER, ready

from tests.browser.driver import started

ROUNDS = 3
FIRST_PAINT = """
const report = (list) => list.getEntriesByName('first-contentful-paint').forEach((it) => arguments[0](it.startTime));
new PerformanceObserver(report).observe({type: 'paint', buffered: true});
"""
# A search that finds nothing reads the most.
CALLS = {
    "`mcp`: search for a word that is not there": ("search", {"pattern": "no space left"}),
    "`mcp`: search with nested repetitions": ("search", {"pattern": r"(\w+\s?)+!!$"}),
    "`mcp`: search for every line, with context": ("search", {"pattern": ".", "context": 2}),
    "`mcp`: the lines around a time": ("around", {"time": "2026-09-01 00:11:00+00:00"}),
    "`mcp`: the last lines of a file": ("read", {"file": "node01/pacemaker.log", "first_line": -100}),
}


def page_waits(checkout: Path, bundle: Path) -> dict[str, float]:
    """Return the seconds until the page of `bundle` shows something and reacts, and those that a search takes."""
    with tempfile.TemporaryDirectory() as folder:
        output = Path(folder, "report")
        command = [sys.executable, "-m", "ha_report", "analyze", "--quiet", "--output", str(output), str(bundle)]
        subprocess.run(command, check=True, cwd=checkout, env=_environment(checkout))
        driver = started(f"{folder}/profile")
        try:
            loads = [
                (ready(driver, (output / "index.html").as_uri()), driver.execute_async_script(FIRST_PAINT) / 1000)
                for _ in range(ROUNDS)
            ]
            driver.execute_script("haReport.panel.open()")
            time.sleep(1)  # nobody types sooner
            searches = [driver.execute_script(FILTER, "text", words)[0] / 1000 for words in ("denied", "load-", "e")]
        finally:
            driver.quit()
    return {
        "the page's first paint": median(paint for _, paint in loads),
        "the page's controls": median(controls for controls, _ in loads),
        "the page's slowest search": max(searches),
    }


async def mcp_waits(checkout: Path, bundle: Path) -> dict[str, float]:
    """Return the seconds that each call takes; the first reads and masks `bundle`."""
    arguments = ["-m", "ha_report", "mcp", str(bundle)]
    server = StdioServerParameters(command=sys.executable, args=arguments, cwd=checkout, env=_environment(checkout))
    async with Client(server) as client:
        waits = {"`mcp`: the first report": await _seconds(client, "report", {})}
        for name, call in CALLS.items():
            waits[name] = median([await _seconds(client, *call) for _ in range(ROUNDS)])
    return waits


async def _seconds(client: Client, tool: str, arguments: dict[str, object]) -> float:
    begin = time.perf_counter()
    result = await client.call_tool(tool, arguments)
    if result.is_error or "Stopped after" in result.content[0].text:
        sys.exit(result.content[0].text)
    return time.perf_counter() - begin


def _environment(checkout: Path) -> dict[str, str]:
    return os.environ | {"PYTHONPATH": str(checkout)}


def main() -> None:
    """Measure one interface of one checkout."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("interface", choices=("page", "mcp"))
    parser.add_argument("checkout", type=Path)
    parser.add_argument("bundle", type=Path)
    given = parser.parse_args()
    places = given.checkout.resolve(), given.bundle.resolve()
    print(json.dumps(page_waits(*places) if given.interface == "page" else anyio.run(mcp_waits, *places)))


if __name__ == "__main__":
    main()
