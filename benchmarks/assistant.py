"""How long the tools of `ha-report mcp` take on a large bundle, as a client sees it.  The bar for a search is two seconds.

python benchmarks/assistant.py [--size 100M]
"""

import argparse
import shutil
import statistics
import sys
import tempfile
import time
from pathlib import Path

import anyio
from generate import generate, size_of
from mcp import Client, StdioServerParameters

from ha_report import demo

MOST_S, RUNS = 2, 3


def calls(middle):
    """Return what is measured; a search that finds nothing reads the most."""
    return {
        "search: a word that is not there": ("search", {"pattern": "no space left"}),
        "search: alternatives and classes": (
            "search",
            {"pattern": r"(denied|refused|expired).*\d+\.\d+\.\d+\.\d+:99999"},
        ),
        "search: nested repetitions": ("search", {"pattern": r"(\w+\s?)+!!$"}),
        "search: every line, with context": ("search", {"pattern": ".", "context": 2}),
        "search: every line of a period": ("search", {"pattern": ".", "since": middle, "until": middle}),
        "around": ("around", {"time": middle}),
        "read: the last lines": ("read", {"file": "messages", "first_line": -100}),
    }


async def seconds(client, tool, arguments):
    """Return how long a call takes."""
    begin = time.perf_counter()
    result = await client.call_tool(tool, arguments)
    if result.is_error or "Stopped after" in result.content[0].text:
        sys.exit(result.content[0].text)
    return time.perf_counter() - begin


async def measure(bundle, middle):
    """Print the times, and return that of the slowest search."""
    server = StdioServerParameters(command=sys.executable, args=["-m", "ha_report", "mcp", str(bundle)])
    slowest = 0
    async with Client(server) as client:
        print(f"{await seconds(client, 'report', {}):6.2f} s  report: the first call, which reads and masks the bundle")
        for name, (tool, arguments) in calls(middle).items():
            times = [await seconds(client, tool, arguments) for _ in range(RUNS)]
            print(f"{statistics.median(times):6.2f} s  {name} (at most {max(times):.2f} s)")
            slowest = max(slowest, *times) if tool == "search" else slowest
    return slowest


def main():
    """Add a large syslog to the sample incident, and ask about it."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--size", type=size_of, default="100M")
    size = parser.parse_args().size
    with tempfile.TemporaryDirectory() as folder:
        bundle = shutil.copytree(Path(demo.__file__).with_name("nic"), Path(folder, "bundle"))
        begin, end = generate("syslog", size, bundle / "node01/messages")
        slowest = anyio.run(measure, bundle, (begin + (end - begin) / 2).isoformat(" ", "seconds"))
    sys.exit(f"A search took more than {MOST_S} s." if slowest > MOST_S else 0)


if __name__ == "__main__":
    main()
