"""Brings up a healthy cluster with a service, which looks as if it was set up weeks ago."""

import shlex
import textwrap
import time
from concurrent.futures import ThreadPoolExecutor
from xml.etree import ElementTree as ET

from benchmarks.incidents.lab import Lab, LabError, image_of
from benchmarks.incidents.names import GATEWAY, NODES, PEER_PORT
from benchmarks.incidents.plan import Plan

AGE_DAYS = 40
_PEER = f"""
import socket
server = socket.create_server(("", {PEER_PORT}))
while True:
    try:
        with server.accept()[0] as client:
            client.recv(4096)
            client.sendall(b"HTTP/1.0 200 OK\\r\\n\\r\\n<html>alive</html>\\n")
    except OSError:
        pass
"""


def _pairs(parent: ET.Element, tag: str, owner: str, values: dict[str, str]) -> None:
    if values:
        pairs = ET.SubElement(parent, tag, id=owner if owner.endswith("options") else f"{owner}-{tag}")
        for name, value in values.items():
            ET.SubElement(pairs, "nvpair", id=f"{pairs.get('id')}-{name}", name=name, value=value)


def _primitive(
    parent: ET.Element, name: str, agent: str, parameters: dict[str, str], interval_s: int, start_s: int = 20
) -> ET.Element:
    """Add a resource, and return its monitor."""
    standard, *provider, kind = agent.split(":")
    attributes = {"id": name, "class": standard, "type": kind} | ({"provider": provider[0]} if provider else {})
    primitive = ET.SubElement(parent, "primitive", attributes)
    _pairs(primitive, "instance_attributes", name, parameters)
    operations = ET.SubElement(primitive, "operations")
    for action, interval, timeout in (("start", 0, start_s), ("stop", 0, 60), ("monitor", interval_s, 30)):
        times = {"interval": f"{interval}s", "timeout": f"{timeout}s"}
        operation = ET.SubElement(operations, "op", times, id=f"{name}-{action}-{interval}s", name=action)
    return operation


def _add_resources(resources: ET.Element, plan: Plan) -> None:
    names, service = plan.names, plan.service
    _primitive(resources, "fence", "stonith:fence_halab", {"pcmk_host_list": " ".join(NODES)}, 120)
    _primitive(
        resources, names.bystander, "ocf:pacemaker:Dummy", {}, 4 if any(noise.fails for noise in plan.noise) else 60
    )
    group = ET.SubElement(resources, "group", id=names.group)
    _primitive(group, names.address_resource, "ocf:heartbeat:IPaddr2", {"ip": names.address, "cidr_netmask": "24"}, 30)
    monitor = _primitive(group, names.resource, service.agent, service.parameters, 6, service.start_timeout_s)
    if service.monitor_check_level:
        level = {"OCF_CHECK_LEVEL": str(service.monitor_check_level)}
        _pairs(monitor, "instance_attributes", monitor.attrib["id"], level)
    if service.agent.startswith("lsb:"):  # an init script may return before the daemon has written its PID
        monitor.set("start-delay", "1s")


def cib_of(plan: Plan) -> str:
    """Return the configuration with which the cluster starts, so that no log has it as a change."""
    written = time.ctime(time.time() - AGE_DAYS * 86400)
    versions = {"validate-with": "pacemaker-3.9", "epoch": "41", "num_updates": "0", "admin_epoch": "0"}
    cib = ET.Element("cib", versions | {"cib-last-written": written})
    configuration = ET.SubElement(cib, "configuration")
    options = {"stonith-enabled": "true", "dc-deadtime": "3s", "cluster-name": "halab"}
    _pairs(ET.SubElement(configuration, "crm_config"), "cluster_property_set", "cib-bootstrap-options", options)
    nodes = ET.SubElement(configuration, "nodes")
    for number, node in enumerate(NODES, 1):
        ET.SubElement(nodes, "node", id=str(number), uname=node)
    _add_resources(ET.SubElement(configuration, "resources"), plan)
    constraints = ET.SubElement(configuration, "constraints")
    for name in (plan.names.group, plan.names.bystander):
        ET.SubElement(constraints, "rsc_location", id=f"prefer-{name}", rsc=name, node=plan.active, score="50")
    defaults = {"resource-stickiness": "100", "migration-threshold": "2"}
    _pairs(ET.SubElement(configuration, "rsc_defaults"), "meta_attributes", "rsc-options", defaults)
    ET.SubElement(cib, "status")
    return ET.tostring(cib, "unicode")


def _node_script(plan: Plan) -> str:
    names = plan.names
    files = plan.service.files | {
        "/var/lib/pacemaker/cib/cib.xml": cib_of(plan),
        "/etc/sudoers.d/administrators": f"{names.administrator} ALL=(ALL) NOPASSWD: ALL\n",
        "/etc/resolv.conf": "",
        "/etc/fstab": f"/dev/mapper/vg0-{names.app} {names.volume} tmpfs size=96m,nr_inodes=3000,mode=755 0 0\n",
    }
    texts = {path: textwrap.dedent(text).lstrip("\n") if text[:1] == "\n" else text for path, text in files.items()}
    return "\n".join(
        [
            *(f"mkdir -p $(dirname {path}); printf %s {shlex.quote(text)} >{path}" for path, text in texts.items()),
            f"useradd --create-home {names.administrator}; mkdir -p {names.volume}; mount {names.volume}",
            f"printf '%s\\t%s\\n' {names.address} {names.host} {names.peer_address} {names.peer} >>/etc/hosts",
            f"ip route add {names.peer_network} via {GATEWAY}",
            plan.service.setup,
        ]
    )


def install(lab: Lab, plan: Plan) -> None:
    """Boot the nodes and the peer, and configure the service; the cluster stays stopped."""
    lab.halab("up", "--stopped", "--image", image_of(plan.service_name))
    lab.shell("ws", f"ip address add {plan.names.peer_address}/32 dev lo")
    lab.halab("serve", "peer", "/usr/bin/python3", "-Sc", _PEER)
    for node in NODES:
        lab.halab("exec", node, "bash", "-ec", _node_script(plan))


def age(lab: Lab, plan: Plan) -> None:
    """Make all that was done up to now old.  A ctime cannot be set, but it is before the cluster's start and the window."""
    own = f"/opt/{plan.names.company}" if plan.service_name == "inhouse" else ""
    places = f"/etc {own} /usr/lib/ocf /usr/local/bin /usr/sbin /usr/bin /home {plan.names.volume}"
    for node in NODES:
        lab.shell(
            node,
            f"""
            rm -f /var/log/dpkg.log /var/log/alternatives.log; truncate --no-create --size 0 /var/log/auth.log
            find {places} -mtime -{AGE_DAYS} -print0 | xargs -0 touch --no-dereference --date='{AGE_DAYS} days ago'
            {"systemctl daemon-reload" if plan.systemd else ""}
            """,
        )


def start(lab: Lab, plan: Plan) -> None:
    """Start the cluster, and wait until the service runs."""
    with ThreadPoolExecutor() as pool:  # corosync's init script sleeps for 5 s
        list(pool.map(lambda node: lab.halab("cluster", node, "start"), NODES))
    time.sleep(4)  # no cluster is faster, and each look costs processor time
    lab.halab("wait", 180)
    lab.until("the service runs", lambda state: state.failed or all(state.running.values()))
    state = lab.settled()
    if state.failed or state.running[plan.names.resource] != plan.active:
        raise LabError(f"the set-up does not work: {state}")
