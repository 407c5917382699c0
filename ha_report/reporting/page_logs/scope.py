"""Decides which messages bear on a report's incidents.  The others may hold business data, which no pattern can find."""

from collections.abc import Iterator
from functools import lru_cache

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, configured_resources
from ha_report.cluster.model.core import Evidence, base_name
from ha_report.common.safe_regex import lazy_compile
from ha_report.evidence.routine import reports_trouble
from ha_report.evidence.voice import voice_of_resource
from ha_report.files.vendor_traces import is_vendor_trace
from ha_report.logs.reader.merged_logs import log_reader
from ha_report.logs.reader.message import CLUSTER_PROGRAMS, LogMessage
from reports.content.report_data import LineContext, Report

# systemd logs as "(name)" until it runs a unit's program.
_CLUSTER_OR_SYSTEM = lazy_compile(
    rf"(?:/\S*/)?(?:{CLUSTER_PROGRAMS}|corosync-\w+|sbd|booth(?:d[\w-]*)?|pcsd?|crm|crmadmin|crmsh[\w.]*|attrd_updater|stonith(?:_admin)?"
    r"|fence_\w+|fenced|external/[\w-]+|\w+_controld|lvmlockd|clvmd|qdiskd|logd|mgmtd|pingd|ipfail|ResourceManager"
    r"|drbd(?:adm|setup)?|crm-(?:un)?fence-peer[\w.]*|kernel|systemd(?:-[\w-]+)?|\(\S+\))"
)
_SYSLOG_HEADER = lazy_compile(
    r"(?:[A-Z][a-z]{2} [ \d]\d |\d{4}-\d\d-\d\dT)\d\d:\d\d:\d\d\S* [\w.-]+ (?P<program>[\w./-]{1,80})(?:\[\d+\])?: "
)
_OCF_LOG = lazy_compile(r"[\]:]\s+(?:[\d/_:]+ )?(?:DEBUG|INFO|NOTICE|WARNING|ERROR|CRIT): ")
_HEADER_COLUMNS = 160


class LineScope:
    """The lines of the cluster, its agents, the kernel and systemd, and the complaints of the services concerned."""

    def __init__(self, data: ClusterData, report: Report) -> None:
        self._reader = log_reader(data)
        concerned = set(map(base_name, _concerned_resources(report)))
        self._voices = [voice_of_resource(data, resource) for resource in sorted(concerned)]
        names = {resource.id for resource in configured_resources(data)} | {each.id for each in data.resources}
        self._resources = concerned | {base_name(name) for name in names.union(report.events.resource) if name}
        agents = filter(None, (agent_of(data, name) for name in self._resources))
        self._agents = {agent.rpartition(":")[2] for agent in agents if agent.startswith(("ocf", "heartbeat"))}
        self._is_unrelated = lru_cache(maxsize=1024)(self._is_out_of_scope)

    def holds(self, message: LogMessage) -> bool:
        """Say whether a page may hold a message that its report does not quote."""
        if is_vendor_trace(message.origin):
            return False
        if _CLUSTER_OR_SYSTEM.fullmatch(message.program or "") or self._is_from_agent(message):
            return True
        return reports_trouble(message) and any(voice.wrote(message) for voice in self._voices)

    def _is_from_agent(self, message: LogMessage) -> bool:
        if message.resource:
            return base_name(message.resource) in self._resources
        # Old agents name no resource, and some have the name of their service.
        return message.program in self._agents and bool(_OCF_LOG.search(message.lines[0].text, 0, _HEADER_COLUMNS))

    def unrelated_program(self, line: str) -> str | None:
        """Return the program of a syslog line that is plainly out of scope, without parsing the line."""
        header = _SYSLOG_HEADER.match(line)
        if header is None:
            return None
        program = header["program"]
        return program if self._is_unrelated(program) else None

    def _is_out_of_scope(self, program: str) -> bool:
        if _CLUSTER_OR_SYSTEM.fullmatch(program) or program in self._agents:
            return False
        return not any(voice.may_have_written(program) for voice in self._voices)

    def holds_line(self, line: Evidence) -> bool:
        """Like `holds`, for a line of any file, numbered as reports cite it."""
        if line.file not in self._reader.logs:
            return self.unrelated_program(line.text) is None  # the output of a tool may quote the journal
        numbers = self._reader.logs[line.file].open().file.numbers(line.line, line.line)
        if not numbers or not line.text.strip():
            return False
        return self.holds(self._reader.message_of([line._replace(line=numbers[0])], 0))

    def narrowed(self, context: LineContext) -> LineContext:
        """Return the context of a quoted line without the neighbours that are out of scope."""
        lines = (entry for entry in context.lines if entry.quoted or self.holds_line(entry.line))
        return context._replace(lines=tuple(lines))


def _concerned_resources(report: Report) -> Iterator[str]:
    yield from (failed.resource for failed in report.failed_operations)
    for finding in report.findings:
        if not finding.claim.is_about_future:
            yield from filter(None, (finding.resource, *finding.claim.resources))
