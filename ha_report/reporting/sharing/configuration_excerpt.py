"""Chooses the configuration that a bug report quotes, so that `crm configure load` takes it as it is."""

import shlex
from collections.abc import Iterator
from xml.etree.ElementTree import Element

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configurations, stack_facts
from ha_report.cluster.crm_shell.syntax import crm_syntax
from ha_report.cluster.model.configuration import Configuration
from ha_report.cluster.model.core import base_name
from ha_report.facts.all_facts import fact_with_id, facts_of
from ha_report.facts.model import FactKind
from ha_report.reporting.sharing.latest_configuration import as_xml, file_of, latest_configuration
from reports.content.bug_details import ConfigurationExcerpt
from reports.content.report_data import Report

_FENCING = (FactKind.FENCING_REQUESTED, FactKind.FENCED, FactKind.FENCING_FAILED, FactKind.DEVICE_TRIED)
_REFERENCES = ("rsc", "with-rsc", "first", "then", "template", "id-ref")
_REFERRING_TAGS = ("resource_ref", "obj_ref")
_SETTINGS = ("crm_config", "rsc_defaults", "op_defaults")


def configuration_excerpt(data: ClusterData, report: Report, deciding_file: str | None) -> ConfigurationExcerpt:
    """Return the failed resources with what they refer to; for a fencing, also the devices and corosync's settings.

    They are as in the deciding input, since people correct or delete what has failed.
    """
    is_fencing = _is_about_fencing(data, report)
    names = {name for name, _ in report.ticket.agents}
    if finding := report.answer.main_finding:
        names |= {base_name(name) for name in (finding.resource, *finding.claim.resources) if name}
    statements, earlier_file = _statements(latest_configuration(data), names, is_fencing=is_fencing), None
    if found := _configuration_of_the_time(data, finding.resource if finding else None, deciding_file):
        file, earlier = found
        earlier_statements = _statements(as_xml(data, earlier), names, is_fencing=is_fencing)
        if earlier_statements != statements:
            statements, earlier_file = earlier_statements, file
    settings = next((facts.settings for facts in stack_facts(data) if facts.settings and is_fencing), ())
    corosync = [f"{row.name} = {row.value}" for row in settings if not row.name.startswith("logging.")]
    return ConfigurationExcerpt(statements, corosync, earlier_file)


def _configuration_of_the_time(
    data: ClusterData, resource: str | None, file: str | None
) -> tuple[str, Configuration] | None:
    """Return the configuration in `file`, or else the latest one that still has `resource`, after the name of its file."""
    candidates = [
        each
        for each in configurations(data)
        if any(resource is None or row.id == base_name(resource) for row in each.resources)
    ]
    for row in data.facts:
        if row.file == file and isinstance(row.facts, Configuration) and row.facts in candidates:
            return row.file, row.facts
    return (file_of(candidates[0]), candidates[0]) if candidates else None


def _statements(configuration: Element, names: set[str], *, is_fencing: bool) -> list[str]:
    if not (names or is_fencing):
        return []
    if is_fencing:
        names = names | _fence_devices(configuration)
    sections = (*_SETTINGS, "nodes", "fencing-topology") if is_fencing else _SETTINGS
    for primitive in configuration.iter("primitive"):
        _balance_quotes(primitive)
    return crm_syntax(_excerpt(configuration, names, sections), is_exact=True).splitlines()


def _balance_quotes(primitive: Element) -> None:
    """Give a resource a description that ends in a backslash, if crmsh could not load it otherwise.

    crmsh prints and parses again what it has loaded, even XML (cli_use_validate in cibconfig.py).  It escapes no
    backslashes, and gives up if one of them leaves a quote open.  A second one closes it.
    """
    values = [pair.get("value", "").replace('"', r"\"") for pair in primitive.iter("nvpair")]
    try:
        shlex.split(" ".join(f'"{value}"' for value in values if "\\" in value))
    except ValueError:
        primitive.set("description", "lets crm load a value that ends in \\")


def _is_about_fencing(data: ClusterData, report: Report) -> bool:
    if incident := report.main_incident:
        return any(fact_with_id(data, fact).kind in _FENCING for fact in incident.facts)
    return any(facts_of(data, kind) for kind in _FENCING)


def _fence_devices(configuration: Element) -> set[str]:
    devices = {element.get("id", "") for element in configuration.iterfind(".//*[@class='stonith']")}
    return devices | {each.get("id", "") for each in configuration.iter("primitive") if each.get("template") in devices}


def _excerpt(configuration: Element, names: set[str], whole_sections: tuple[str, ...]) -> Element:
    """Return the resources with their groups and constraints, and all that these refer to."""
    objects = [*configuration.iterfind(f"{tag}/*") for tag in ("resources", "constraints", "tags")]
    holders = {part.get("id"): each for each in objects for part in each.iter() if part.tag not in _REFERRING_TAGS}
    failed = {holders[name] for name in names if name in holders}
    constraints = configuration.iterfind("constraints/*")
    pending = [*failed, *(each for each in constraints if failed & set(map(holders.get, _references(each))))]
    kept: set[Element] = set()
    while pending:
        if (element := pending.pop()) not in kept:
            kept.add(element)
            pending += (holders[name] for name in _references(element) if name in holders)
    excerpt = Element("configuration")
    for section in configuration:
        part = Element(section.tag)
        part.extend([child for child in section if child in kept or section.tag in whole_sections])
        if len(part):
            excerpt.append(part)
    return excerpt


def _references(element: Element) -> Iterator[str]:
    for part in element.iter():
        yield from filter(None, map(part.get, ("id",) if part.tag in _REFERRING_TAGS else _REFERENCES))
