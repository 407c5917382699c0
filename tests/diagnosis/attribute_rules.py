"""CIBs in which a location rule depends on a node attribute."""

from tests.placement.cibs import APP, NODES, ONLINE, cib, primitive, settings, started, state


def rule(condition, score="-INFINITY"):
    return f'<rsc_location id="guard" rsc="app"><rule id="r" score="{score}" boolean-op="or">{condition}</rule></rsc_location>'


def below(name, least=1):
    unset = f'<expression id="u" attribute="{name}" operation="not_defined"/>'
    return rule(f'{unset}<expression id="e" attribute="{name}" operation="lt" value="{least}"/>')


def agent(kind, meta="", **parameters):
    inner = primitive("probe", settings(parameters, "instance_attributes")).replace("Dummy", kind)
    return f'{APP}<clone id="probes">{meta}{inner}</clone>'


def everywhere(*histories, **attributes):
    return [state(node, ONLINE, *histories, **attributes) for node in NODES]


def measured(kind, constraint, attributes, **parameters):
    states = everywhere(started("probe").replace("Dummy", kind), **attributes)
    resources = agent(kind, settings({"allow_unhealthy_nodes": "true"}), **parameters)
    return cib(resources, constraint, states, node_health_strategy="migrate-on-red")
