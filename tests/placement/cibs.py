"""A small cluster of three nodes, and what differs from case to case."""

from datetime import UTC, datetime

from ha_report.cluster.model.core import base_name
from ha_report.placement.model import ResourceKind
from ha_report.placement.reasons.explain import Explainer
from ha_report.placement.schedule import evaluate, scheduler_result
from parsers.text import xml_tree

NOW = datetime(2026, 11, 23, 12, 0, tzinfo=UTC)
ONLINE = 'in_ccm="true" crmd="online" join="member" expected="member"'
OFFLINE = 'in_ccm="false" crmd="offline" join="down" expected="down"'
LOST = 'in_ccm="false" crmd="offline" join="down" expected="member"'
JOINING = 'in_ccm="true" crmd="offline" join="down" expected="down"'
NODES = ("node01", "node02", "node03")
FENCE_DEVICE = '<primitive id="st" class="stonith" type="fence_ipmilan"/>'


def primitive(name, *inner, **meta):
    return f'<primitive id="{name}" class="ocf" provider="pacemaker" type="Dummy">{settings(meta)}{"".join(inner)}</primitive>'


def settings(values, tag="meta_attributes"):
    pairs = "".join(
        f'<nvpair id="{name}" name="{name if tag == "instance_attributes" else name.replace("_", "-")}" value="{value}"/>'
        for name, value in values.items()
    )
    return f'<{tag} id="m">{pairs}</{tag}>' if values else ""


def operation(name, task, rc=0, status=0, call=1, expected=0, interval=0):
    key = f"1:1:{expected}:0"
    return (
        f'<lrm_rsc_op id="{name}_{task}" operation_key="{name}_{task}_{interval}" operation="{task}" interval="{interval}" rc-code="{rc}" op-status="{status}"'
        f' call-id="{call}" transition-key="{key}" transition-magic="{status}:{rc};{key}" last-rc-change="1795435200"/>'
    )


def started(name):
    """Return the history of a resource that runs."""
    return history(name, operation(name, "start"))


def history(name, *operations):
    return (
        f'<lrm_resource id="{name}" class="ocf" provider="pacemaker" type="Dummy">{"".join(operations)}</lrm_resource>'
    )


def state(name, how=ONLINE, *histories, **attributes):
    transient = settings(attributes, "instance_attributes")
    return (
        f'<node_state id="{name[-1]}" uname="{name}" {how}><transient_attributes id="{name[-1]}">{transient}'
        f'</transient_attributes><lrm id="{name[-1]}"><lrm_resources>{"".join(histories)}</lrm_resources></lrm></node_state>'
    )


APP = primitive("app")


def cib(resources=APP, constraints="", states=(), quorum="1", standby=None, **properties):
    """Return a CIB; nodes without a state of their own are online, and fencing is off unless a property says so."""
    properties = {"stonith_enabled": "false"} | properties
    named = "".join(states)
    all_states = [*states, *(state(name) for name in NODES if f'uname="{name}"' not in named)]
    nodes = "".join(
        f'<node id="{name[-1]}" uname="{name}">{settings({"standby": "on"}, "instance_attributes") if name == standby else ""}</node>'
        for name in NODES
    )
    return f"""<cib have-quorum="{quorum}" admin_epoch="0" epoch="5" num_updates="1">
<configuration><crm_config>{settings(properties, "cluster_property_set")}</crm_config>
<nodes>{nodes}</nodes>
<resources>{resources}</resources>
<constraints>{constraints}</constraints></configuration>
<status>{"".join(all_states)}</status></cib>
"""


def situation(text):
    """Return what the cluster decides on a CIB."""
    return scheduler_result(*evaluate(xml_tree.parse(text.encode()).root, NOW))


def answers(text, name="app"):
    """Return the answer for each node."""
    return {answer.node: answer for answer in Explainer(situation(text)).answers(name)}


def decided(text):
    """Return what will run where, such as "app node01 promoted, db node02"."""
    found = situation(text)
    resources = (
        inner for outer in found.cluster.resources for inner in outer.walk() if inner.kind == ResourceKind.PRIMITIVE
    )
    places = (
        f"{base_name(resource.id)} {resource.assigned_to.name}{' promoted' * found.blocks.will_be_promoted(resource)}"
        for resource in resources
        if found.blocks.will_run(resource) or (resource.blocked and resource.active_on)
    )
    return ", ".join(sorted(places))
