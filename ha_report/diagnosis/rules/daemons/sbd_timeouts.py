"""Compares how long sbd waited for its disk with the watchdog timeout, which the header of the disk has.

Sources: src/sbd-md.c of sbd, for the output of `sbd dump` and the message on latency; sbd(8), for the watchdog.
"""

import re

from ha_report.diagnosis.investigation.daemon_problems import DaemonProblem
from ha_report.incident.incident import Incident
from ha_report.incident.model import Evidence, Source
from ha_report.translation import Phrase

_LATE = "sbd-disk-late"
_TIMEOUT = re.compile(r"^Timeout \(watchdog\) *: *(\d{1,6})\s*$")
_REACH = 400  # lines from the beginning of a file in which the output of sbd is looked for


def watchdog_verdict(incident: Incident, problem: DaemonProblem) -> tuple[Phrase, Evidence] | None:
    """Return what the watchdog did after the longest wait for a disk, and the line with its timeout; None if it is not known."""
    if problem.symptom.id != _LATE:
        return None
    waits = [match for event in problem.events if (match := problem.symptom.pattern.search(event.text))]
    longest = max((int(match["seconds"]) for match in waits), default=0)
    for file in incident.inputs:
        if file.skipped is not None or problem.node not in (None, file.node or problem.node):
            continue
        for line in incident.quotes.matching(Source(file.path, 1), _REACH, _TIMEOUT):
            timeout = int(_TIMEOUT.search(line.text)[1])  # type: ignore[index]  # the line matches
            return _verdict(longest, timeout), line
    return None


def _verdict(seconds: int, timeout: int) -> Phrase:
    if seconds > timeout:
        return Phrase(
            "{seconds} s, and its watchdog resets the machine after {timeout} s", seconds=seconds, timeout=timeout
        )
    return Phrase("{seconds} s; its watchdog resets the machine after {timeout} s", seconds=seconds, timeout=timeout)
