"""Finds the agents that set node attributes, and interprets the attributes' values.

Sources: the agents ping, ifspeed, attribute, SysInfo and Health* of Pacemaker, and ethmonitor of resource-agents.
"""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_type, configured_resources
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.common.phrases import alternatives
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking, system, watch_attributes
from ha_report.diagnosis.reason_chain.blocked_connections import blocked_ping_reasons
from ha_report.knowledge.actions import Place
from ha_report.placement.reasons.reason import Reason
from ha_report.results.step import Step

_PING_AGENTS = ("ping", "pingd")
CONNECTIVITY_AGENTS = (*_PING_AGENTS, "ethmonitor", "ifspeed")
_DEFAULT_NAMES = {
    "ping": "pingd",
    "pingd": "pingd",
    "ifspeed": "ifspeed",
    "ethmonitor": "ethmonitor-{interface}",
    "attribute": "opa-{id}",
    "SysInfo": "#health_disk",
    "HealthCPU": "#health-cpu",
    "HealthIOWait": "#health-iowait",
    "HealthSMART": "#health-smart",
}
_MAX_TARGETS = 3


@per_cluster
def attribute_setters(data: ClusterData) -> dict[str | None, ConfiguredResource]:
    """Return the resource that sets each node attribute."""
    setters: dict[str | None, ConfiguredResource] = {}
    for resource in configured_resources(data):
        agent = agent_type(resource.agent)
        if agent in _DEFAULT_NAMES:
            default = _DEFAULT_NAMES[agent].format(interface=resource.parameters.get("interface", ""), id=resource.id)
            setters.setdefault(resource.parameters.get("name") or default, resource)
    return setters


def reason_for_attribute_value(data: ClusterData, setter: ConfiguredResource, attribute: Reason) -> Reason:
    """Return the condition on the node that made an agent set an attribute to its value."""
    agent, (file, line) = agent_type(setter.agent), setter.source
    text = Phrase("{resource} ({agent}) sets {name}", resource=setter.id, agent=agent, name=attribute.name)
    step = Phrase("Fix what {resource} reports. It then updates {name}:", resource=setter.id, name=attribute.name)
    steps = (Step.by_hand(step, watch_attributes(data)),)
    reason = Reason("set-by-agent", text, line, resource=setter.id, node=attribute.node, file=file, steps=steps)
    if agent in _PING_AGENTS:
        return _ping_reason(data, setter, attribute.value, reason)
    if agent in CONNECTIVITY_AGENTS and attribute.value == "0":
        return _interface_reason(setter, reason)
    if agent == "SysInfo" and "min_disk_free" in setter.parameters:
        return _disk_reason(setter, reason)
    return reason


def _ping_reason(data: ClusterData, setter: ConfiguredResource, value: str | None, reason: Reason) -> Reason:
    """Interpret a ping attribute, whose value is the number of responding targets times the multiplier."""
    hosts, multiplier = setter.parameters.get("host_list", "").split(), setter.parameters.get("multiplier", "1")
    words = {"resource": setter.id, "hosts": alternatives(hosts), "node": reason.node}
    if value == "0":
        clause = Phrase("{node} cannot reach the ping target {hosts|}", **words)
    elif multiplier.isdecimal() and value == str(len(hosts) * int(multiplier[:9])):
        step = Phrase("All ping targets answer. Make the rule agree with the multiplier of {resource}.", **words)
        return reason._replace(steps=(Step(step),))
    else:
        clause = Phrase("{node} cannot reach all ping targets", **words)
    if blocks := tuple(blocked_ping_reasons(data, reason.node, hosts)):
        return reason._replace(kind="no-connectivity", text=clause, clause=clause, steps=(), because=blocks)
    step = Phrase("Bring the ping target back, or correct the host_list of {resource}. Test it on each node:", **words)
    pings = (networking.REACHABLE.fill(ip=host).on(Place.EACH_NODE) for host in hosts[:_MAX_TARGETS] or [""])
    return reason._replace(kind="no-connectivity", text=clause, clause=clause, steps=(Step.by_hand(step, *pings),))


def _interface_reason(setter: ConfiguredResource, reason: Reason) -> Reason:
    interface = setter.parameters.get("interface") or setter.parameters.get("iface")
    clause = Phrase(
        "{resource} finds {interface|its interface} down on {node}",
        resource=setter.id,
        interface=interface,
        node=reason.node,
    )
    sentence = Phrase(
        "Bring {interface|the interface} on {node} back up. Check its link:", interface=interface, node=reason.node
    )
    steps = (Step.by_hand(sentence, networking.INTERFACES.on(reason.node)),)
    return reason._replace(kind="no-connectivity", text=clause, clause=clause, steps=steps)


def _disk_reason(setter: ConfiguredResource, reason: Reason) -> Reason:
    """Interpret SysInfo's disk health. It watches / in addition to its `disks`."""
    watched = list(dict.fromkeys([*setter.parameters.get("disks", "").split(), "/"]))
    words = {"resource": setter.id, "least": setter.parameters["min_disk_free"], "node": reason.node}
    clause = Phrase("{disks} has less than {least} free on {node}", disks=alternatives(watched), **words)
    sentence = Phrase(
        "Free some space on {node}, but delete no transaction logs of a database. {resource} then reports the node as"
        " healthy again:",
        **words,
    )
    steps = (Step.by_hand(sentence, system.FREE_SPACE.on(reason.node)),)
    return reason._replace(kind="disk-space", text=clause, clause=clause, steps=steps)
