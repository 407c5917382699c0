"""Reads the outputs that count only in a paste: there they are what a person chose to show, and a prompt names their host."""

from collections.abc import Sequence

from ha_report.cluster.model.configuration import Configuration, MachineFacts
from ha_report.cluster.model.core import Snapshot
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.shell_prompt import parse_any_prompt
from parsers.machine import cluster_services, resets
from parsers.readers_by_format import reader_of
from parsers.recognise import formats_in
from parsers.system.local_times import NodeTime

_STATUS_COMMAND = lazy_compile(r"\bcrm_mon\b|\b(?:pcs|crm) (?:resource )?status\b")
_FILTER = lazy_compile(r"\bcrm_mon\b[^|;]* --(?P<kind>node|resource)[= ](?!['\"]?\*)")


def session_facts(head: str, file: str, time: NodeTime) -> list[MachineFacts]:
    """Return what the beginning of a paste shows of the cluster's services and of boots."""
    lines = head.split("\n")
    all_facts = [cluster_services.read(lines, file), resets.read(lines, file, time)]
    return [facts for facts in all_facts if any(facts)]


def configuration_in(head: str, file: str) -> Configuration | None:
    """Return the configuration that was pasted beside a log or another output."""
    for name in formats_in(head, ("crm-configure", "pcs-config")):
        configuration: Configuration = reader_of(name)(head.split("\n"), file)
        # Prose may begin with "order" or "location", but not with the headings of pcs.
        if configuration.resources or (configuration.constraints and name == "pcs-config"):
            return configuration
    return None


def mark_filtered_status(head: str, statuses: Sequence[Snapshot]) -> None:
    """Note in the last status of a paste that crm_mon was told to show only one node or resource."""
    if not statuses or "crm_mon" not in head:
        return
    for line in reversed(head.split("\n")):
        prompt = parse_any_prompt(line.strip())
        if prompt and _STATUS_COMMAND.search(prompt.command):
            option = _FILTER.search(prompt.command)
            statuses[-1].limited_to = option["kind"] if option else None
            return
