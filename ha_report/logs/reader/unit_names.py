"""Finds the unit of a job that systemd names only by its description, as it does on RHEL and SLES.

The unit's settings tell it, if they were collected.  Otherwise the log does: when a service ends, systemd logs the result
under the unit's name, and in the next line the end of the job.  A long job that neither names goes by its description.

Sources: src/core/job.c and unit.c of systemd 239 to 252; units/ of the same; lib/services/systemd.c of Pacemaker.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from itertools import pairwise

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.nodes.unit_setup import unit_described_as
from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.cluster.time_tolerances import QUICK_COMMAND
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.logs.reader.message import LogMessage

_JOB = lazy_compile(
    r"(?P<verb>Start(?:ing|ed)|Stopp(?:ing|ed)|Reloading|Finished|Failed to start) "
    r"(?!\S+\.(?:service|mount|scope|socket|timer|path)\b|Session |target )(?P<description>.{1,200}?)\.{1,3}"
)
_RESULT = lazy_compile(r"(?P<unit>[\w@.:-]+\.service): (?:Succeeded\.|Deactivated successfully\.|Failed with result)")
_ENDING_VERBS = ("Started", "Finished", "Stopped", "Failed to start")
# Sockets, targets, slices and automounts can begin with "Starting", too, but each type has its own words for the end.
_OTHER_END = lazy_compile(
    r"(?:Listening on|Failed to listen on|Closed|Reached target|Stopped target|Created slice|Removed slice|Mounted"
    r"|Failed to mount|Set up automount|Failed to set up automount|Activated swap|Failed to activate swap|Found device"
    r"|Timed out starting|Dependency failed for|Assertion failed for) (?P<description>.{1,200}?)\.{1,3}"
)


def with_units(
    data: ClusterData, node: str, messages: list[LogMessage], systemd_messages: Callable[[], Sequence[LogMessage]]
) -> list[LogMessage]:
    """Set the unit of the messages that only describe it.  `systemd_messages` gives those of their period and after it."""
    descriptions = {job[1] for message in messages if (job := _described_job(message))}
    if not descriptions:
        return messages
    units = {description: unit_described_as(data, node, description) for description in descriptions}
    if not all(units.values()):
        context = systemd_messages()
        logged = {description: f'"{description}"' for description in _long_jobs(context)} | _units_by_results(context)
        units = {description: unit or logged.get(description) for description, unit in units.items()}
    return [
        message._replace(unit=units[job[1]]) if (job := _described_job(message)) else message for message in messages
    ]


def _described_job(message: LogMessage) -> tuple[str, str] | None:
    """Return the verb and the description in a message of the system's manager that has no name of a unit."""
    job = _JOB.fullmatch(message.text, 0, MAX_QUOTE_LENGTH) if message.program == "systemd" else None
    return (job["verb"], job["description"]) if job and message.pid <= 1 else None


def _units_by_results(messages: Sequence[LogMessage]) -> dict[str, str]:
    """Return the unit of each description that always follows the result of the same one."""
    units = defaultdict(set)
    for earlier, later in pairwise(messages):
        result, job = _RESULT.match(earlier.text), _described_job(later)
        if result and job and job[0] in _ENDING_VERBS and later.time_us - earlier.time_us <= SECOND:
            units[job[1]].add(result["unit"])
    return {description: min(names) for description, names in units.items() if len(names) == 1}


def _long_jobs(messages: Iterable[LogMessage]) -> set[str]:
    """Return the descriptions of the services whose start took long, or did not end."""
    began_us: dict[str, int] = {}
    long_jobs = set()
    for message in messages:
        verb, description = _described_job(message) or ("", "")
        if verb == "Starting":
            began_us[description] = message.time_us
        elif verb in _ENDING_VERBS and message.time_us - began_us.pop(description, message.time_us) >= QUICK_COMMAND:
            long_jobs.add(description)
        elif end := _OTHER_END.fullmatch(message.text, 0, MAX_QUOTE_LENGTH):
            began_us.pop(end["description"], None)
    return long_jobs | began_us.keys()
