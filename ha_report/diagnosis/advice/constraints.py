"""Commands that add or change constraints.  A constraint on a promotable clone is for its promoted instance.

Constraints name the clone of a resource: pcs refuses a resource that is inside one.

Sources: crm(8); pcs(8).
"""

from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import clone_of, is_promotable
from ha_report.cluster.model.configuration import Constraint
from ha_report.cluster.software_versions import accepts
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.exact_settings import cibadmin_text
from ha_report.diagnosis.advice.shell_syntax import cluster_command, for_each_shell
from ha_report.knowledge.actions import Action, Verb
from ha_report.knowledge.tool_versions import Form
from ha_report.placement.cib_at_time import latest_cib
from ha_report.placement.settings import NODE_FIELDS, node_naming_element
from ha_report.results.command import Command


def add_colocation(data: ClusterData, resource: str, primary: str) -> tuple[Command, ...]:
    """Return the commands that colocate a resource with `primary`."""
    resource, primary = clone_of(data, resource), clone_of(data, primary)
    crm_role, pcs_role = "", ""
    if is_promotable(data, primary):
        crm_role = ":Promoted" if accepts(data, Form.PROMOTED_ROLE) else ":Master"
        pcs_role = "Promoted " if accepts(data, Form.PCS_PROMOTED_ROLE) else "master "
    name = quote(f"{resource}-with-{primary}")
    return for_each_shell(
        data,
        Action(Verb.ADD_COLOCATION, resource, name=primary, value="Promoted" if crm_role else None),
        f"crm configure colocation {name} inf: {quote(resource)} {quote(primary + crm_role)}",
        f"pcs constraint colocation add {quote(resource)} with {pcs_role}{quote(primary)}",  # the score defaults to INFINITY
        Phrase("This interrupts {resource} if it has to move.", resource=resource),
    )


def add_order(data: ClusterData, first: str, then: str) -> tuple[Command, ...]:
    """Return the commands that order `then` after `first`."""
    first, then = clone_of(data, first), clone_of(data, then)
    action = "promote" if is_promotable(data, first) else "start"
    name = quote(f"{first}-before-{then}")
    kind = "Mandatory" if accepts(data, Form.CRM_MANDATORY_ORDER) else "inf"
    return for_each_shell(
        data,
        Action(Verb.ADD_ORDER, then, name=first, value=action),
        f"crm configure order {name} {kind}: {quote(f'{first}:{action}')} {quote(f'{then}:start')}",
        f"pcs constraint order {action} {quote(first)} then start {quote(then)}",
        Phrase("This interrupts {resource} if {first} is not running.", resource=then, first=first),
    )


def start_after(data: ClusterData, resource: str, needed: str, kind: str) -> tuple[Command, ...]:
    """Return the commands that make `resource` depend on `needed`. `kind` is "order" or "colocation"."""
    if kind == "order":
        return add_order(data, needed, resource)
    return add_colocation(data, resource, needed)


def move_in_group(data: ClusterData, group: str, resource: str, before: str) -> tuple[Command, ...]:
    """Return the commands that move a member before another.  With crm, it leaves the group for a moment."""
    modgroup, member = f"crm configure modgroup {quote(group)}", quote(resource)
    move = f"{modgroup} remove {member} && {modgroup} add {member} before {quote(before)}"
    return for_each_shell(
        data,
        Action(Verb.MOVE_IN_GROUP, resource, name=before),
        move if accepts(data, Form.CRM_MODGROUP) else f"crm configure edit {quote(group)}",
        f"pcs resource group add {quote(group)} {member} --before {quote(before)}",
    )


def set_constraint_node(data: ClusterData, constraint: Constraint, node: str) -> tuple[Command, ...]:
    """Return the command that corrects the node of a location constraint; none if the element's id is not known."""
    cib = latest_cib(data)
    if cib and (element := node_naming_element(cib.cluster, constraint.id)):
        text = cibadmin_text("modify", element.tag, id=element.attrib["id"], **{NODE_FIELDS[element.tag]: node})
    elif constraint.id and "rule" not in constraint.text.lower() and "#uname" not in constraint.text:
        text = cibadmin_text("modify", "rsc_location", id=constraint.id, node=node)
    else:
        return ()
    return (cluster_command(text, Action(Verb.SET_CONSTRAINT_NODE, node=node, name=constraint.id)),)
