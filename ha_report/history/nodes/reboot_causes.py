"""Finds why a machine went down before each boot: a request, fencing, the watchdog, a panic, or no logged reason.

Sources: `inquisitor_child()` of sbd, which feeds the watchdog while it has most of its disks or a healthy cluster, and its
`set_servant_health()`; src/core/job.c and src/shutdown/shutdown.c of systemd.
"""

import re
from collections.abc import Iterator, Mapping
from enum import Enum
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import sbd_settings
from ha_report.cluster.configured_tolerances import longest_detection_us, longest_shutdown_us
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, timed_between, written_by
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.model.node_system import Panic
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import (
    CAUSE_TO_EFFECT,
    CLOCK_SKEW,
    LONGEST_BOOT,
    NEW_MEMBERSHIP,
    QUICK_COMMAND,
    ROUNDING,
    SHUTDOWN_DELAY,
)
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.time_bounds import is_later
from ha_report.common.times import DAY
from ha_report.common.translation import Phrase
from ha_report.history.nodes.boots import Boot, boots_by_node, next_boot
from ha_report.history.nodes.departures import Departure, departures
from ha_report.history.nodes.fencing import Fencing, fencings_while_away
from ha_report.logs.lines.message_form import clause_of
from ha_report.logs.reader.job_clauses import cron_job_clause
from ha_report.logs.reader.jobs import (
    cron_job_in,
    finished_unit_in,
    may_report_job,
    unit_job_in,
)
from ha_report.logs.reader.message import LogMessage
from ha_report.logs.reader.node_messages import system_messages

_CLEAN_SHUTDOWN = lazy_compile(
    r"systemd(?:\[1\])?: (?:Reached target .*(?:Shutdown|Final Step)|Shutting down\.)|systemd-shutdown|witching to runlevel: [06]"
)
_REBOOT_COMMAND = lazy_compile(
    r"(?:\S*/)?(?:(?:systemctl (?:-\S+ )*)?(?:reboot|poweroff|halt|kexec)|(?P<timed>shutdown)|(?:tel)?init [06])(?![\w./-])"
)
_CLUSTER_STOP_COMMAND = lazy_compile(
    r"(?:\S*/)?(?:(?:pcs|crm) cluster (?:stop|restart)|systemctl .*\b(?:stop|restart|--now)\b.* (?:pacemaker|corosync)"
    r"|service (?:pacemaker|corosync|heartbeat) (?:stop|restart))"
)
_COMMAND_SEPARATOR = lazy_compile(r"[;&|]+ *|\b(?:sudo|then) +")
_SYSTEM_UNITS = ("systemd-", "user", "pacemaker", "corosync")
_REBOOT_ANNOUNCEMENT = lazy_compile(r"(?i)\brebooting\b|\breboot(?:ing)? now\b|\b(?:will|to) reboot\b|\bpowering off\b")
_SYSTEM_PROGRAMS = ("systemd", "kernel", "shutdown", "sudo", "pacemaker", "crmd", "stonith", "fence_", "sbd")
_REQUESTERS = {
    "key pressed": Phrase("its power key was pressed, or its hypervisor sent that signal"),
    "guest-shutdown": Phrase("its hypervisor requested it"),
    "request received": Phrase("its hypervisor requested it"),
    "reboot-required": Phrase("unattended-upgrades requested it after an upgrade"),
}
_SBD_MESSAGES = {
    "disk": lazy_compile(
        r"Opening device \S+ failed|Short IO|Unable to read|No longer found a valid header|Cancelling IO request|read failed"
        r"|Servant (?:for )?/\S+ (?:is )?outdated|Majority of devices lost"
    ),
    "quorum": lazy_compile(r"Quorum lost(?!: Ignore)|requires both nodes present|qdevice is distrusted"),
    "corosync": lazy_compile(
        r"Cluster connection terminated|cluster health check: UNHEALTHY|Servant cluster is outdated"
    ),
    "Pacemaker": lazy_compile(
        r"(?:pcmk|Pacemaker) health check: UNHEALTHY|(?:Servant pcmk is|Pacemaker state) outdated"
    ),
    "reset": lazy_compile(r"Rebooting system|No liveness for"),
    "message": lazy_compile(r"Received command (?:reset|off|crashdump) from"),
}


class ShutdownKind(Enum):
    """How a machine went down."""

    REQUEST = "request"
    FENCING = "fencing"
    WATCHDOG = "watchdog"
    PANIC = "panic"
    ABRUPT = "abrupt"  # its log just ends
    UNKNOWN = "unknown"  # no log has its last lines


class ShutdownRequest(NamedTuple):
    """A shutdown of a machine, or only of the cluster services there."""

    time_us: int
    is_reboot: bool
    sources: tuple[Source | Event, ...]
    reason: str | None = None  # a clause on who asked for it
    running_job: str | None = None  # a sentence on the job that was running, if no line shows who asked
    job: str | None = None  # the unit that asked, or was running
    of_machine: bool = True


class BootEnd(NamedTuple):
    """How the machine went down before `boot`."""

    boot: Boot
    how: ShutdownKind
    departure: Departure | None  # the matching departure that the other nodes saw
    sources: tuple[Source | Event, ...] = ()
    request: ShutdownRequest | None = None
    panic: Panic | None = None
    sbd_problems: tuple[str, ...] = ()  # what sbd missed: "disk", "quorum", "corosync", "Pacemaker"
    is_cause_logged: bool = True  # False: `how` is inferred from the last lines, and no line states it

    @property
    def time_us(self) -> int:
        """When the shutdown began, or the machine was last heard of."""
        if self.request:
            return self.request.time_us
        return self.boot.last_us or self.boot.time_us


@per_cluster
def boot_ends(data: ClusterData) -> dict[Boot, BootEnd]:
    """Return for each boot how the machine had gone down before."""
    if not boots_by_node(data):
        return {}
    departure_by_boot = {boot: departure for departure in departures(data) if (boot := boot_after(data, departure))}
    return {
        boot: _classify_boot_end(data, boot, departure_by_boot.get(boot))
        for boots in boots_by_node(data).values()
        for boot in boots
    }


def boot_after(data: ClusterData, departure: Departure) -> Boot | None:
    """Return the boot with which the node came up again after `departure`; None if the machine did not reboot.

    The boot may precede the departure's time, as a quick machine is up before its loss is noticed. A boot is unrelated
    if the node had rejoined, or had started the cluster again, before it.
    """
    starts = written_by(data, departure.node, ("stack-started",))
    running = written_by(data, departure.node, ("stack-started", "controller-state"))  # a log can begin after the start
    joined = timed_between(running, departure.time_us - longest_detection_us(data), departure.time_us - NEW_MEMBERSHIP)
    since_us = max(
        [departure.time_us - longest_detection_us(data), departure.since_us, *(start.time_us for start in joined)]
    )
    boot = next_boot(data, departure.node, since_us)
    if boot is None or boot.time_us > (departure.back_us or END_OF_TIME):
        return None
    if timed_between(starts, departure.time_us, boot.time_us - CLOCK_SKEW):
        return None
    return boot


def boot_end_of(data: ClusterData, departure: Departure) -> BootEnd | None:
    """Return how the machine went down at `departure`; None if no boot follows."""
    boot = boot_after(data, departure)
    return boot_ends(data)[boot] if boot else None


def _classify_boot_end(data: ClusterData, boot: Boot, departure: Departure | None) -> BootEnd:
    """Return how the machine went down before `boot`; `departure` is the loss that other nodes saw, if any.

    The first of these that has evidence wins: a kernel panic, a fencing message through sbd, sbd's watchdog, another
    fencing, a requested shutdown. Without any, the end was abrupt if the last lines are known, and else unknown.
    """
    last = tuple(Source(line.file, line.line) for line in boot.tail[-1:])
    how = ShutdownKind.ABRUPT if last or _is_end_logged(data, boot) else ShutdownKind.UNKNOWN
    end = BootEnd(boot, how, departure, last)
    sbd_reports = _final_sbd_reports(data, boot)
    panic = panic_of(data, boot.node, boot.last_us or boot.time_us, boot.time_us)
    # sbd can reset a node by crashing the kernel through sysrq.  The cause is then sbd, and not the panic.
    if panic and not ("sysrq" in panic.reason and sbd_reports.keys() & {"reset", "message"}):
        return end._replace(how=ShutdownKind.PANIC, sources=panic.sources, panic=panic)
    if "message" in sbd_reports:
        return end._replace(how=ShutdownKind.FENCING, sources=(sbd_reports["message"],))
    if sbd_problems := _sbd_reset_reasons(data, boot, sbd_reports):
        return end._replace(
            how=ShutdownKind.WATCHDOG,
            sources=tuple(sbd_reports.values()),
            sbd_problems=sbd_problems,
            is_cause_logged="reset" in sbd_reports,
        )
    request = _request_before(data, boot)
    if (fencing := _fencing_while_running(data, boot, departure)) and not (request and _clean_shutdown_line(boot)):
        return end._replace(how=ShutdownKind.FENCING, sources=fencing.results[:1])
    if request:
        return end._replace(how=ShutdownKind.REQUEST, sources=request.sources, request=request)
    return end


def _is_end_logged(data: ClusterData, boot: Boot) -> bool:
    """Say whether a collected journal covers the last entry before `boot`, as given in the list of boots.

    In a bundle from before the boot, both end only because they were collected.
    """
    if boot.last_us is None:
        return False
    later = (file for file in data.inputs if not data.series.was_collected_before(file.path, boot.time_us))
    node_files = (file for file in later if file.node == boot.node)
    journals = (file for file in node_files if "journal" in file.path or file.path.endswith("boot_ends.txt"))
    return any(
        file.first_time_us - ROUNDING <= boot.last_us <= file.last_time_us
        for file in journals
        if file.first_time_us is not None and file.last_time_us is not None
    )


def panic_of(data: ClusterData, node: str, alive_us: int, down_us: int) -> Panic | None:
    """Return the kernel panic that `node` saved between about `alive_us` and shortly after `down_us`."""
    later = next_boot(data, node, down_us + longest_detection_us(data))
    since_us, until_us = alive_us - SHUTDOWN_DELAY, down_us + 2 * LONGEST_BOOT  # kdump boots a kernel of its own
    if later and later.last_us:
        until_us = min(until_us, later.last_us - SHUTDOWN_DELAY)
    panics = system_of(data, node).panics
    return next((row for row in panics if row.saved_us is not None and since_us <= row.saved_us <= until_us), None)


def _fencing_while_running(data: ClusterData, boot: Boot, departure: Departure | None) -> Fencing | None:
    """Return the successful fencing that took the running machine down before `boot`; None if there was none.

    A node that crashed is fenced, too, but that fencing is not why it went down. So a fencing counts in two cases:

    - No other node reported a `departure`, as the node had not joined: the fencing was requested before `boot`, and was
      under way at about the time of the node's last line.
    - The `departure` is of the kind "fenced" or "cut off", or the node went on logging after it. Its log must then end
      no later than `SHUTDOWN_DELAY` after the fencing.

    A confirmation by hand never counts, because it resets nothing.
    """
    if departure is None:  # it had not joined, and was fenced as unseen
        if not boot.last_us:
            return None
        near = fencings_while_away(data, boot.last_us, boot.last_us)
        requested = (fencing for fencing in near if fencing.request and fencing.request.time_us < boot.time_us)
        return next(
            (
                fencing
                for fencing in requested
                if fencing.node == boot.node and fencing.succeeded and not fencing.by_hand
            ),
            None,
        )
    if departure.kind not in ("fenced", "cut off") and not is_later(boot.last_us, departure.time_us + CLOCK_SKEW):
        return None
    attempts = fencings_while_away(
        data,
        max(departure.time_us - longest_detection_us(data), departure.since_us),
        departure.back_us or boot.time_us + longest_detection_us(data),
    )
    successes = (
        fencing for fencing in attempts if fencing.node == boot.node and fencing.succeeded and not fencing.by_hand
    )
    return next((fencing for fencing in successes if not is_later(boot.last_us, fencing.end_us + SHUTDOWN_DELAY)), None)


@per_cluster
def _sbd_events(data: ClusterData, node: str) -> list[Event]:
    return [event for event in data.event_rows if event.program == "sbd" and event.writer == node]


def _final_sbd_reports(data: ClusterData, boot: Boot) -> dict[str, TimedEvent]:
    """Return sbd's first line about each problem in the last minute of the machine's uptime before `boot`.

    The keys are those of `_SBD_MESSAGES`. With a disk problem, the `CAUSE_TO_EFFECT` before it is searched as well. A
    loss of quorum in that time is added. If the disk is the only problem and had already failed in that time, the
    result is empty: the node had survived without the disk, so that does not explain the reset.
    """
    events = timed_between(_sbd_events(data, boot.node), boot.previous_us or START_OF_TIME, boot.time_us - 1)
    recent = timed_between(
        events, (boot.last_us or boot.time_us - longest_detection_us(data)) - SHUTDOWN_DELAY, boot.time_us
    )
    sbd_reports = {
        name: event for name, regex in _SBD_MESSAGES.items() for event in reversed(recent) if regex.search(event.text)
    }
    if "disk" in sbd_reports:  # the cluster may have been unhealthy for a long time, which sbd reports once
        earlier = timed_between(events, sbd_reports["disk"].time_us - CAUSE_TO_EFFECT, sbd_reports["disk"].time_us - 1)
        if quorum_losses := [event for event in earlier if _SBD_MESSAGES["quorum"].search(event.text)]:
            sbd_reports.setdefault("quorum", quorum_losses[-1])
        if sbd_reports.keys() == {"disk"} and any(_SBD_MESSAGES["disk"].search(event.text) for event in earlier):
            return {}  # it had already survived without the disk
    return sbd_reports


def _sbd_reset_reasons(data: ClusterData, boot: Boot, sbd_reports: Mapping[str, Event]) -> tuple[str, ...]:
    """Return why sbd stopped feeding the watchdog before `boot`; empty if `sbd_reports` do not show that sbd did.

    - sbd lost its disk: "disk", and the cluster's problem if there is one, as in ("disk", "quorum"). Empty if sbd
      logged that it survives on Pacemaker and had no other problem, or if the machine shut down cleanly.
    - sbd logged a reset: the cluster's problem, or ("",) if it named none.
    - Neither: the cluster's problem, but only if sbd runs without disks and the machine did not shut down cleanly.
    """
    cluster_reasons = tuple(name for name in ("quorum", "corosync", "Pacemaker") if name in sbd_reports)[:1]
    if "disk" in sbd_reports:
        survives = sbd_reports.keys() == {"disk"} and any("surviving on pacemaker" in line.text for line in boot.tail)
        if survives or _clean_shutdown_line(boot):
            return ()
        return "disk", *cluster_reasons
    if "reset" in sbd_reports:
        # The empty name stands for a reset whose reason sbd did not log.
        return cluster_reasons or ("",)
    settings = sbd_settings(data, boot.node)
    is_diskless = bool(settings) and not ("SBD_DEVICE" in settings and settings["SBD_DEVICE"].value)
    return cluster_reasons if is_diskless and not _clean_shutdown_line(boot) else ()


def _clean_shutdown_line(boot: Boot) -> Source | None:
    """Return the line before `boot` that shows an orderly shutdown: init's last steps, or the logger's exit."""
    lines = [line for line in boot.tail if _CLEAN_SHUTDOWN.search(line.text)]
    has_booted_soon = boot.last_us is not None and boot.time_us - boot.last_us <= LONGEST_BOOT
    # The logger may be stopped before the last steps, or on its own long before a crash.
    if has_booted_soon or any("Stopped target " in line.text for line in boot.tail):
        lines += (line for line in boot.tail[-1:] if "syslogd" in line.text and "exiting on signal 15" in line.text)
    return Source(lines[0].file, lines[0].line) if lines else None


def _request_before(data: ClusterData, boot: Boot) -> ShutdownRequest | None:
    """Return the shutdown that led to `boot`, from the line that announces the shutdown or else from the last lines."""
    since_us = boot.previous_us or START_OF_TIME
    if boot.last_us:
        since_us = max(since_us, boot.last_us - longest_shutdown_us(data))
    request = shutdown_between(data, boot.node, since_us, boot.time_us)
    line = _clean_shutdown_line(boot)
    if request is None and line and boot.last_us:
        is_reboot = any("eboot" in line.text for line in boot.tail[-20:])
        return with_requester(data, boot.node, ShutdownRequest(boot.last_us, is_reboot, (line,)))
    return request


def shutdown_between(data: ClusterData, node: str, begin_us: int, end_us: int) -> ShutdownRequest | None:
    """Return the last shutdown of `node` that began between `begin_us` and `end_us`, with the requester."""
    stops = timed_between(written_by(data, node, ("machine-stopping",)), begin_us, end_us)
    if not stops:
        return None
    request = ShutdownRequest(stops[-1].time_us, "reboot" in stops[-1].value_text, (stops[-1],))
    return with_requester(data, node, request)


def with_requester(data: ClusterData, node: str, request: ShutdownRequest) -> ShutdownRequest:
    """Return `request`, a shutdown of `node` or of the cluster there, with the user or job that asked."""
    boots = boots_by_node(data).get(node, ())
    booted_us = max((boot.time_us for boot in boots if boot.time_us < request.time_us), default=START_OF_TIME)
    messages = _messages_before(data, node, request, booted_us)
    pattern = _REBOOT_COMMAND if request.of_machine else _CLUSTER_STOP_COMMAND
    requests = [*_shutdown_requests(data, node, booted_us, request.time_us, pattern)]
    requests += [
        (message.time_us, cron_job_clause(job), message.source)
        for message in messages
        if (job := cron_job_in(message)) and any(map(pattern.match, _COMMAND_SEPARATOR.split(job.command)))
    ]
    if requests:
        _, reason, source = max(requests, key=lambda item: item[0])
        return request._replace(reason=reason, sources=(source, *request.sources))
    return _with_likely_requester(request, messages)


def _with_likely_requester(request: ShutdownRequest, messages: list[LogMessage]) -> ShutdownRequest:
    """Return `request` with the program that announced a reboot in `messages`, or else with the running job."""
    finished = set()
    for message in reversed(messages):
        program, is_near = message.program or "systemd", message.time_us >= request.time_us - QUICK_COMMAND
        if (
            is_near
            and request.of_machine
            and _REBOOT_ANNOUNCEMENT.search(message.text)
            and not program.startswith(_SYSTEM_PROGRAMS)
        ):
            reason = Phrase('{program} logged "{words}"', program=program, words=clause_of(message.text))
            unit = next((unit for unit in map(_started_job, messages) if unit == f"{program}.service"), None)
            return request._replace(reason=reason, sources=(message.source, *request.sources), job=unit)
        finished.add(finished_unit_in(message))
        if (unit := _started_job(message)) and unit not in finished:
            sentence = Phrase("The job {unit} was running at that time.", unit=unit)
            return request._replace(running_job=sentence, sources=(*request.sources, message.source), job=unit)
    return request


def _started_job(message: LogMessage) -> str | None:
    """Return the unit that `message` reports as starting, except a unit of the system or the cluster."""
    job = unit_job_in(message)
    if job is None or job.verb != "Starting" or job.unit.startswith(_SYSTEM_UNITS):
        return None
    return None if "Cluster Controlled" in message.text else job.unit


def _messages_before(data: ClusterData, node: str, request: ShutdownRequest, booted_us: int) -> list[LogMessage]:
    """Return the jobs and reboot announcements that `node` logged in the last minute before the shutdown `request`."""
    period = TimeRange(max(request.time_us - SHUTDOWN_DELAY, booted_us), request.time_us)
    messages = system_messages(
        data, node, period, lambda line: may_report_job(line) or _REBOOT_ANNOUNCEMENT.search(line)
    )
    stop = request.sources[0]
    return [message for message in messages if not message.follows(request.time_us, {stop.file: stop.line})]


def _shutdown_requests(
    data: ClusterData, node: str, booted_us: int, time_us: int, pattern: re.Pattern[str]
) -> Iterator[tuple[int, Phrase, Source]]:
    """Yield (time, who asked, line) for each request that can have shut `node` down at `time_us`.

    shutdown(8) and an upgrade can schedule a shutdown for later.

    `booted_us` is the node's last boot. `pattern` matches the commands that stop either the machine or the cluster.
    """
    since_us = max(booted_us, time_us - DAY)
    for event in timed_between(written_by(data, node, ("shutdown-asked",)), since_us, time_us + ROUNDING):
        asked_us = event.time_us
        if pattern is _REBOOT_COMMAND and (asked_us >= time_us - SHUTDOWN_DELAY or event.value == "reboot-required"):
            yield asked_us, _REQUESTERS[event.value_text], Source(event.file, event.line)
    for row in system_of(data, node).sudo_commands:
        if row.time_us is None or not since_us <= row.time_us <= time_us + ROUNDING:
            continue
        match = pattern.match(row.command)
        if match and (
            row.time_us >= time_us - SHUTDOWN_DELAY or (match.groupdict().get("timed") and " -c" not in row.command)
        ):
            command = row.command.partition(" ")[0].rpartition("/")[2] + "".join(row.command.partition(" ")[1:])
            yield row.time_us, Phrase("{user} ran {command}", user=row.user, command=command), row.source
