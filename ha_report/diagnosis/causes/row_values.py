"""Finds the values for the placeholders in the texts of a symptom."""

import re
from collections.abc import Mapping, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type, known_nodes
from ha_report.cluster.model.configuration import OpenFile
from ha_report.cluster.nodes.service_config_differences import key_of
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import TROUBLE_ONSET
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase, words_in
from ha_report.copies.agent_tables import TABLES
from ha_report.diagnosis.advice.database_clients import with_client_values
from ha_report.diagnosis.advice.real_paths import real_paths
from ha_report.diagnosis.messages.program_messages import messages_of
from ha_report.diagnosis.probes.httpd_config import local_status_url
from ha_report.diagnosis.probes.identical_files import leave_file_sentence, node_that_accepts, nodes_with_same_file
from ha_report.diagnosis.probes.inquiry import Inquiry
from ha_report.diagnosis.probes.service_config import service_lines
from ha_report.diagnosis.symptom_match import (
    FoundSymptom,
    fill_sentence,
    placeholder_values_in,
    values_in,
)
from ha_report.evidence.said import in_own_logs
from ha_report.evidence.troubles.from_failures import UNKNOWN_FENCE_AGENT
from ha_report.evidence.troubles.model import Trouble
from ha_report.history.changes.earlier_settings import parameters_at
from ha_report.knowledge.model import Symptom
from ha_report.knowledge.row_steps import RowStep
from ha_report.knowledge.templates import concrete_values, fill_template
from ha_report.logs.lines.message_form import clause_of
from ha_report.results.command import Blank
from ha_report.results.step import Step, Steps
lazy from ha_report.evidence.vendors.instances import sap_names
lazy from ha_report.history.nodes.path_users import describe_processes, path_users, signalled_processes

_ABOUT_LINE = lazy_compile(r"\{(?:faulty_)?line[|}]")  # in the template of a step
_DEFAULTS = {"pgdata": "/var/lib/pgsql/data"}  # agents' defaults, used only if the parameters are known


def placeholder_values(
    data: ClusterData, trouble: Trouble, symptom_match: FoundSymptom, nodes: str | None
) -> dict[str, str]:
    """Return the values for the placeholders in a symptom's texts."""
    symptom = symptom_match.symptom
    is_about_resource = symptom.agents or (symptom.is_site_specific and trouble.resource)
    names = resource_values(data, trouble, nodes) if is_about_resource else {}
    if symptom.error_class:  # a parameter with such a name can be about something else
        names = {name: value for name, value in names.items() if name not in ("name", "path", "address", "account")}
        names |= placeholder_values_in(clause_of(symptom_match.message))
    names |= {**symptom_match.groups, **trouble.named}
    names |= _rejected_setting_values(data, trouble, symptom_match)
    names = real_paths(data, trouble.node, trouble.agent, symptom) | names  # only where there is no value yet
    if trouble.agent_type in TABLES and trouble.node and trouble.time_us:
        logged = in_own_logs(data, trouble, trouble.node, TimeRange(trouble.time_us - TROUBLE_ONSET, trouble.time_us))
        if logged and logged[-1].origin:
            names["server_log"] = logged[-1].origin
    if trouble.agent_type == "apache" and trouble.node:
        names |= _httpd_values(Inquiry(data, trouble, trouble.node))
    if "InstanceName" in names:
        names = sap_names(names) | names
    if sap_sid := names.get("sap_sid") or names.get("SID"):
        names["sid"] = sap_sid.lower()  # as in the name of SAP's account
    if users := processes_using_path(data, trouble, symptom, names):
        names["users"] = Phrase(" by {processes}", processes=describe_processes(data, trouble.node, users))
    if symptom.in_use and (signalled := signalled_processes(data, trouble.reports)):
        names["signalled"] = Phrase(
            ", such as {processes}, which the agent tried to end,",
            processes=describe_processes(data, trouble.node, signalled),
        )
    subject = fill_template(symptom.subject, concrete_values(names))
    is_path_of_any_program = symptom.error_class and symptom.subject == "{path}"
    if is_path_of_any_program and subject and not subject.startswith("/"):
        names["full_path"] = Blank("FULL_PATH")  # only the program knows its working directory
    return {**names, "subject": subject} if subject else names


def _rejected_setting_values(data: ClusterData, trouble: Trouble, symptom_match: FoundSymptom) -> dict[str, str]:
    """Return the setting of `symptom_match` with its value, and with the file that another line of the same row names."""
    groups = symptom_match.groups
    values: dict[str, str] = {}
    if not (symptom_match.is_from_service and "setting" in groups):
        return {}
    if "value" in groups:
        values["rejected"] = f"{groups['setting']} = {groups['value']}"
    matches = filter(None, (symptom_match.symptom.search(line.text) for line in messages_of(data, trouble)))
    files = {file for match in matches if (file := values_in(match).get("file"))}
    if len(files) == 1:
        values["setting_in_file"] = Phrase("{setting} in {path}", setting=groups["setting"], path=files.pop())
    return values


def _httpd_values(inquiry: Inquiry) -> dict[str, str]:
    url = local_status_url(service_lines(inquiry))
    return {"local_status_url": url} if url else {}


def resource_values(data: ClusterData, trouble: Trouble, nodes: str | None) -> dict[str, str]:
    """Return placeholder values for a resource: its parameters, what failed, and a fence device's agent and plug."""
    configured = parameters_at(data, trouble.resource, trouble.time_us) if trouble.resource else None
    parameters = {} if configured is None else with_client_values(trouble.agent_type, {**_DEFAULTS, **configured})
    names = {name: value for name, value in parameters.items() if value and not re.search(r"[{}\0]", value)}
    if trouble.has_agent_of("stonith") and trouble.agent != UNKNOWN_FENCE_AGENT:
        plug = names.get("plug") or names.get("port") or names.get("pcmk_host_list", "").split(" ")[0]
        names |= {"agent": trouble.agent_type, "plug": plug}
    node = trouble.node or Phrase("the node")
    agent = agent_of(data, trouble.resource) if trouble.resource else None
    return names | {
        "resource": trouble.resource or Phrase("the resource"),
        "node": node,
        "nodes": nodes or node,
        "operation": trouble.operation or "operation",
        "agent_type": agent_type(agent) or "",
        "time_us": str(trouble.time_us or ""),
    }


def processes_using_path(
    data: ClusterData, trouble: Trouble, symptom: Symptom, names: Mapping[str, str]
) -> list[OpenFile]:
    """Return the processes that use the path which a symptom reports as busy."""
    if not symptom.in_use:
        return []
    for path in symptom.in_use.split(" or "):
        if users := path_users(data, trouble.resource, trouble.node, str(fill_sentence(path, names))):
            return users
    return []


def with_faulty_line(inquiry: Inquiry) -> Mapping[str, str]:
    """Add the line that a message rejects, and the other nodes whose file is the same."""
    named = dict(inquiry.named)
    path, number = _faulty_position(inquiry)
    if path:
        named["faulty_line"] = Phrase("line {line} of {path}", line=number, path=path) if number else path
    failed = words_in([named["nodes"]]) if isinstance(named.get("nodes"), Phrase) else [inquiry.node]
    others = nodes_with_faulty_file(inquiry)
    # A long list of nodes ends with a count instead of names, and so cannot be extended.
    if others and set(failed) <= set(known_nodes(inquiry.data)):
        named["nodes"] = listed([*failed, *others])
    return named


def nodes_with_faulty_file(inquiry: Inquiry) -> list[str]:
    """Return the other nodes that have the very file which a message rejects."""
    path, _ = _faulty_position(inquiry)
    return nodes_with_same_file(inquiry, [path]) if path else []


def without_edits_of_sound_file(inquiry: Inquiry, steps: Sequence[RowStep]) -> tuple[Sequence[RowStep], Steps]:
    """Drop the steps about a rejected line, and return one in their place, if another node accepts the same file."""
    path, _ = _faulty_position(inquiry)
    peer = node_that_accepts(inquiry, path) if path else None
    kept = [step for step in steps if not _ABOUT_LINE.search(step.sentence)]
    if path is None or peer is None or len(kept) == len(steps):
        return steps, ()
    return kept, (Step(leave_file_sentence(inquiry, path, peer)),)


def _faulty_position(inquiry: Inquiry) -> tuple[str | None, str | int | None]:
    """Return the file and line that a message names, or else the only one with the setting that it rejects."""
    named = inquiry.named
    if "config" in named and "line" in named:
        return named["config"], named["line"]
    if "link" in named and named["link"] == named.get("file"):
        return named["link"], None
    name = named.get("setting", "").partition("=")[0].lstrip("-")
    lines = [line for line in service_lines(inquiry) if key_of(line) == name] if name else []
    if len({line.path for line in lines}) != 1:
        return None, None
    number = lines[0].number if len(lines) == 1 else None
    return lines[0].path, number
