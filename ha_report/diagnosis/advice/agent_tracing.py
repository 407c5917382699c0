"""Steps that show where a shell agent fails if it gives no reason.

Sources: ocf_start_trace() in ocf-shellfuncs of resource-agents; do_trace() in crmsh/ui_resource.py.  Pacemaker runs a
monitor anew when its definition changes, but restarts the resource when a parameter changes, or the definition of its
start, promote or migrate_from.
"""

from collections.abc import Iterator
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type, parameters_of
from ha_report.cluster.software_versions import accepts
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.shell_syntax import cluster_command
from ha_report.diagnosis.advice.tools_and_versions import is_heartbeat, shells
from ha_report.history.operations.agent_traces import trace_of
from ha_report.history.operations.model import Failure
from ha_report.knowledge.actions import Action, Tool, Verb
from ha_report.knowledge.tool_versions import Form
from ha_report.results.step import Step, StepKind

_TRACE_FOLDER = "/var/lib/heartbeat/trace_ra"
# Agents in Perl, Python or C, and the connection that the controller itself keeps.
_NOT_IN_SHELL = ("pgsqlms", "remote", "IPv6addr", "azure-events", "gcp-pd-", "gcp-vpc-move-route", "gcp-vpc-move-vip")


def trace_steps(data: ClusterData, failure: Failure) -> Iterator[Step]:
    """Yield the step to read the agent's trace if the files have it, or else the steps to make one."""
    if path := trace_of(data, failure):
        yield Step(
            Phrase(
                "Read the agent's trace of that run from its end, to find the command that failed: {path}", path=path
            ),
            kind=StepKind.SEARCH,
        )
    elif _can_trace(data, failure.resource) and failure.knows_operation and not failure.is_probe:
        yield from _steps_to_trace(data, failure)


def _can_trace(data: ClusterData, resource: str) -> bool:
    agent = agent_of(data, resource) or ""
    is_in_shell = agent.startswith("ocf:") and not (agent_type(agent) or "").startswith(_NOT_IN_SHELL)
    return is_in_shell and accepts(data, Form.AGENT_TRACE) and not is_heartbeat(data)


def _steps_to_trace(data: ClusterData, failure: Failure) -> Iterator[Step]:
    resource, operation = failure.resource, failure.operation
    parameters = parameters_of(data, resource) or {}
    folder = f"{parameters.get('trace_dir', _TRACE_FOLDER)}/{agent_type(agent_of(data, resource))}"
    words = {"resource": resource, "operation": operation, "folder": folder}
    if parameters.get("trace_ra") in ("1", "true", "yes", "on"):
        yield Step(
            Phrase(
                "Read the agent's trace of that {operation} in {folder} on {node|the node}.", node=failure.node, **words
            ),
            kind=StepKind.SEARCH,
        )
        return
    tool: Tool = "crm" if "crm" in shells(data) and accepts(data, Form.CRM_TRACE) else "pacemaker"
    if tool == "crm":
        action = Action(Verb.CHANGE_CLUSTER, resource, name="trace_ra")
        restarts = operation != "monitor"
        switch_on = f"crm resource trace {quote(resource)} {quote(operation)}"
        switch_off = f"crm resource untrace {quote(resource)} {quote(operation)}"
    else:  # pcs cannot set it for one operation
        action = Action(Verb.SET_PARAMETER, resource, name="trace_ra", value="1")
        restarts = True
        switch_on = f"crm_resource --resource {quote(resource)} --set-parameter trace_ra --parameter-value 1"
        switch_off = f"crm_resource --resource {quote(resource)} --delete-parameter trace_ra"
    if restarts:
        sentence = Phrase(
            "To find the reason, trace the agent's next {operation} into {folder}. Switching the trace on, and later off"
            " with {command}, can restart {resource} wherever it runs, and so interrupt it:",
            command=switch_off,
            **words,
        )
    else:
        sentence = Phrase(
            "To find the reason, trace the agent's next {operation} into {folder}. This restarts nothing, and {command}"
            " ends it:",
            command=switch_off,
            **words,
        )
    yield Step.run(sentence, cluster_command(switch_on, action, "interrupts" if restarts else "changes", tool=tool))
