"""Compares `list`, given all bundles of the staged week, with what a client of each service recorded.

    python -m tests.incidents.client_record [--command HA_REPORT]

Prints each outage of a client with the seconds that no row covers, and each service's totals.  Fails if such seconds
have no reason in `INVISIBLE`, or if a downtime or an availability does not hold the client's figure.
"""

import argparse
import json
import shlex
import subprocess
import sys
from datetime import datetime
from itertools import pairwise
from typing import NamedTuple

from ha_report.common.time_spans import subtract_spans
from tests.support.paths import SHARED

WEEK = SHARED / "field" / "week"
SERVICES = {"db": "pgsql-clone", "reports": "g_reports", "wiki": "g_kb", "billing": "g_billing"}
SLACK_S = 2  # a client asks once a second, and waits for a second
CLIENT_DELAY_S = 90  # a service may have existed for so long before its client was started
# When the outages began that somebody asked for, by actions.txt.
PLANNED = {
    "db": ("10:51:05", "10:57:32"),
    "reports": ("10:57:35",),
    "wiki": ("10:51:03", "10:57:32", "11:01:50"),
    "billing": ("10:51:05", "10:57:34", "11:20:24"),
}
# The times in which no file shows a fault.
INVISIBLE = {
    "db": {
        ("11:14:32", "11:15:56"): "writes waited for a table lock; the server logs nothing until its slots are full",
    },
}


class Verdict(NamedTuple):
    lines: list[str]
    faults: list[str]


def seconds(text):
    """Return the second of the day in a time, which may follow a date.  The week was staged within one hour, in UTC."""
    time = datetime.strptime(text.rpartition("T")[2][:8], "%H:%M:%S")  # noqa: DTZ007
    return 3600 * time.hour + 60 * time.minute + time.second


def clock(second):
    return f"{second // 3600:02}:{second // 60 % 60:02}:{second % 60:02}"


def length(spans):
    return sum(end - begin for begin, end in spans)


def client_record(text, end):
    """Return for each client when its service existed, and its outages.  It existed from its first answer to its last."""
    record = {}
    for part in text.split("== ")[1:]:
        name, *lines = part.splitlines()
        changes = [(seconds(line.split()[0]), line.split()[1] == "ok") for line in lines]
        states = [((begin, until), is_ok) for (begin, is_ok), (until, _) in pairwise([*changes, (end, None)])]
        good = [span for span, is_ok in states if is_ok]
        life = good[0][0], good[-1][1]
        record[name] = life, [span for span, is_ok in states if not is_ok and life[0] < span[0] < life[1]]
    return record


def listed_spans(listing, service):
    """Yield the longest times that the rows of a service may cover."""
    end = listing["period"]["to"]
    for row in (*listing["incidents"], *listing["planned"]):
        if any(each["service"] == service for each in row["services"]):
            yield seconds(row["begin"]["earliest"] or row["begin"]["latest"]), seconds(row["end"] or end)
    for row in listing.get("unnoticed", ()):
        if row["service"] == service:
            until = row["end"] and row["end"]["latest"]
            yield seconds(row["begin"]["earliest"] or row["begin"]["latest"]), seconds(until or end)


def judge_service(listing, client, life, outages):
    service = SERVICES[client]
    listed = [(begin - SLACK_S, end + SLACK_S) for begin, end in listed_spans(listing, service)]
    invisible = {(seconds(begin), seconds(end)): why for (begin, end), why in INVISIBLE.get(client, {}).items()}
    unplanned = [span for span in outages if clock(span[0]) not in PLANNED[client]]
    lines, faults, excused = [service], [], 0
    for begin, end in unplanned:
        missing = list(subtract_spans([(begin, end)], listed))
        unexplained = length(subtract_spans(missing, invisible))
        excused += length(missing) - unexplained
        line = f"  {clock(begin)}  down for {end - begin:3} s, {length(missing):3} s not listed"
        if unexplained:
            faults.append(f"{service}: {unexplained} s from {clock(missing[0][0])} are not listed")
            line += ": NO REASON"
        elif missing:
            line += ": " + "; ".join(why for span, why in invisible.items() if span[0] < end and begin < span[1])
        lines.append(line)

    [totals] = (row for row in listing["services"] if row["service"] == service)
    least, most = totals["seconds"]["least"], totals["seconds"]["most"]
    down, slack, existed = length(unplanned), SLACK_S * len(unplanned), life[1] - life[0]
    if not (least - slack <= down and down - excused <= most + slack):
        faults.append(f"{service}: {least:.0f} to {most:.0f} s do not hold the client's {down} s")
    lowest, highest = totals["availability"]["least"], totals["availability"]["most"]
    at_worst = 100 * (1 - (down + slack) / existed)
    at_best = 100 * (1 - (down - excused - slack) / (existed + CLIENT_DELAY_S))
    measured = 100 * (1 - down / existed)
    if lowest > at_best or highest < at_worst:
        faults.append(f"{service}: {lowest:.1f} to {highest:.1f} % do not hold the client's {measured:.1f} %")
    lines.append(f"  client: {down} s, {measured:.1f} %; no file shows {excused} s of that")
    lines.append(f"  list:   {least:.0f} to {most:.0f} s, {lowest:.1f} to {highest:.1f} %")
    return Verdict(lines, faults)


def judge(listing):
    """Return the verdict on the JSON of `list`."""
    record = client_record((WEEK / "20-whole-period" / "client.txt").read_text(), seconds(listing["period"]["to"]))
    verdicts = [judge_service(listing, client, *record[client]) for client in SERVICES]
    return Verdict(
        [line for each in verdicts for line in each.lines], [fault for each in verdicts for fault in each.faults]
    )


def bundles():
    """Return each bundle once; two cases share one."""
    return list({path.name: str(path) for path in sorted(WEEK.glob("*/in/*.tar.xz"))}.values())


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--command", type=shlex.split, default=[sys.executable, "-m", "ha_report"])
    command = [*parser.parse_args().command, "list", "--format", "json", *bundles()]
    verdict = judge(json.loads(subprocess.run(command, capture_output=True, text=True, check=True).stdout))
    sys.stdout.write("\n".join([*verdict.lines, *(f"FAILED: {fault}" for fault in verdict.faults), ""]))
    return bool(verdict.faults)


if __name__ == "__main__":
    sys.exit(main())
