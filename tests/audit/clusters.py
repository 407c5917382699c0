"""A cluster whose service runs on node01 and could run on node02, and what differs from case to case."""

from ha_report.audit.audit import audit_of
from ha_report.audit.rehearsal import rehearsal_of
from ha_report.cluster.cluster_data import FileFacts
from ha_report.reading.read_sources import read_cluster_data
from tests.placement.cibs import ONLINE, history, operation, settings, started, state

MONITOR = '<operations><op id="m" name="monitor" interval="10s"{}/></operations>'


def service(name="app", agent="Dummy", monitor="", meta=None, **parameters):
    inner = settings(parameters, "instance_attributes") + settings(meta or {}) + MONITOR.format(monitor)
    return f'<primitive id="{name}" class="ocf" provider="heartbeat" type="{agent}">{inner}</primitive>'


def device(name="st", meta=None, **parameters):
    inner = settings(parameters, "instance_attributes") + settings(meta or {})
    return f'<primitive id="{name}" class="stonith" type="fence_ipmilan">{inner}</primitive>'


def ban(node, resource="app", name=None):
    return f'<rsc_location id="{name or f"not-{node}"}" rsc="{resource}" node="{node}" score="-INFINITY"/>'


def running(*names, node="node01", **attributes):
    return state(node, ONLINE, *map(started, names), **attributes)


def promoted(name, node, **attributes):
    return state(
        node, ONLINE, history(name, operation(name, "start"), operation(name, "promote", call=2)), **attributes
    )


APP, DEVICE, APP_RUNS = service(), device(pcmk_host_check="none"), (running("app"),)


def cib(resources=APP, constraints="", states=APP_RUNS, *, count=2, devices=DEVICE, more="", **properties):
    """Return a CIB with a tag on each line; with `states` None, it has no status."""
    nodes = [f"node0{number}" for number in range(1, count + 1)]
    others = [state(name) for name in nodes if f'uname="{name}"' not in "".join(states or ())]
    return (
        f'<cib have-quorum="1" admin_epoch="0" epoch="5" num_updates="1"><configuration><crm_config>'
        f"{settings({'cluster_name': 'shop'} | properties, 'cluster_property_set')}</crm_config><nodes>"
        + "".join(f'<node id="{name[-1]}" uname="{name}"/>' for name in nodes)
        + f"</nodes><resources>{resources}{devices}</resources><constraints>{constraints}</constraints>{more}"
        f"<rsc_defaults>{settings({'resource_stickiness': '100'})}</rsc_defaults></configuration>"
        f"<status>{'' if states is None else ''.join([*states, *others])}</status></cib>"
    ).replace("><", ">\n<")


def corosync_conf(quorum="two_node: 1", count=2):
    nodes = "".join(f"node {{\nname: node0{number}\nnodeid: {number}\n}}\n" for number in range(1, count + 1))
    return f"totem {{\nversion: 2\n}}\nquorum {{\nprovider: corosync_votequorum\n{quorum}\n}}\nnodelist {{\n{nodes}}}\n"


def addresses(**interfaces):
    """Return the output of `ip addr show`."""
    return "".join(
        f"{number}: {name}: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP\n"
        f"    link/ether 02:00:00:00:00:0{number} brd ff:ff:ff:ff:ff:ff\n    inet {address} scope global {name}\n"
        for number, (name, address) in enumerate(interfaces.items(), 2)
    )


def bundle(folder, text, files=None):
    for name, content in {"node01/cib.xml": text, **(files or {})}.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(content)
    return str(folder)


def rehearsed(folder, text, files=None, systems=None):
    """Return the rehearsal; `systems` has the SystemFacts of nodes."""
    with read_cluster_data([bundle(folder, text, files)], None, lambda _line: None) as (data, _):
        data.facts += [FileFacts("node01/cib.xml", node, None, facts) for node, facts in (systems or {}).items()]
        return rehearsal_of(data)


def audited(folder, text, files=None, deviations=()):
    with read_cluster_data([bundle(folder, text, files)], None, lambda _line: None) as (data, _):
        return audit_of(data, deviations)


def problem_texts(rehearsal):
    """Return each problem with its level and its reasons."""
    return [f"{problem.level.value}: {problem.sentence}. {problem.why}" for problem in rehearsal.problems]


def fates(rehearsal, node="node01", resource=None):
    """Return what the loss of a node, or the failure of a resource, does to each service."""
    [scenario] = [
        row for row in rehearsal.scenarios if (resource in row.resources if resource else row.node == node and not row.resources)
    ]  # fmt: skip
    return {fate.service: " ".join((fate.ending.value, *fate.nodes)) for fate in scenario.impacts}
