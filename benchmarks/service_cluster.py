"""Makes the bundle of a cluster with groups, constraints and fence devices, in which one service in ten stays down.

python -m benchmarks.service_cluster inputs 400 /tmp/bundle [--seed 2]

The kinds name what grows.  As on a real cluster, something changes from each scheduler input to the next.
"""

import argparse
import bz2
import random
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from datetime import timedelta
from pathlib import Path
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from benchmarks.growing import CONTROLLER, MINUTE, SAVED, SCHEDULER, Cluster
from ha_report.placement.cib.digests import digest_of

NAMES = ("billing", "crm", "dns", "erp", "files", "git", "ldap", "mail", "orders", "portal", "shop", "wiki")
AGENTS = {"ip": "IPaddr2", "fs": "Filesystem", "app": "anything"}  # the members of each group
QUARTER = 15 * MINUTE
NOT_RUNNING = 7
MONITOR_MS = 10_000
# What one change of a node attribute leaves in pacemaker.log, before and after the scheduler's list of resources.
BEFORE_RESOURCES = """\
attrd     [94] (update_attr_on_host) \tnotice: Setting load-{app}[{node}]: {old} -> {new} | from {node}
based     [91] (cib_perform_op) \tinfo: Diff: --- 0.5.{previous} 2
based     [91] (cib_perform_op) \tinfo: Diff: +++ 0.5.{number} (null)
based     [91] (cib_perform_op) \tinfo: +  /cib:  @num_updates={number}
based     [91] (cib_perform_op) \tinfo: +  /cib/status/node_state[@id='1']/transient_attributes[@id='1']\
/instance_attributes[@id='status-1']/nvpair[@id='status-1-load-{app}']:  @value={new}
based     [91] (cib_process_request) \tinfo: Completed cib_modify operation for section status: OK \
(rc=0, origin={node}/attrd/{number}, version=0.5.{number})
controld  [96] (abort_transition_graph) \tinfo: Transition {previous} aborted by status-1-load-{app} doing modify \
load-{app}={new}: Transient attribute change | cib=0.5.{number} complete=true
controld  [96] (do_state_transition) \tnotice: State transition S_IDLE -> S_POLICY_ENGINE | input=I_PE_CALC
"""
AFTER_RESOURCES = """\
schedulerd[95] (pcmk__log_transition_summary) \tnotice: Calculated transition {number}, saving inputs in {input}
controld  [96] (pcmk__execute_graph) \tnotice: Transition {number} (Complete=0, Pending=0, Fired=0, Skipped=0, \
Incomplete=0, Source={input}): Complete
controld  [96] (do_state_transition) \tnotice: State transition S_TRANSITION_ENGINE -> S_IDLE | input=I_TE_SUCCESS
"""
SYLLABLES = [consonant + vowel for consonant in "bdfgklmnprstvz" for vowel in "aeiou"]
MAIL_LINES = (
    ("smtpd", "{id}: client={host}.{domain}[{address}], sasl_method=PLAIN, sasl_username={user}"),
    ("qmgr", "{id}: from=<{user}@{domain}>, size=4711, nrcpt=1 (queue active)"),
    ("smtp", "{id}: to=<{user}@{domain}>, relay={host}.{domain}[{address}]:25, delay=0.4, dsn=2.0.0, status=sent"),
)


class ServiceCluster(Cluster):
    """Each service is a group that prefers one node.  Every tenth may run only there, and every fourth needs another."""

    def __init__(self, folder: Path, nodes: int = 2, resources: int = 6, seed: int = 1) -> None:
        """Start all services.  The `seed` chooses names, addresses and pauses."""
        super().__init__(folder, nodes, resources=0, agent=AGENTS["app"])
        self.random = random.Random(seed)  # noqa: S311 - the same bundle each time
        self.network = self.random.randrange(256)
        self.nodes = [*self.logs]
        self.services = [f"{self.random.choice(NAMES)}{number}" for number in range(max(resources // 3, 1))]
        self.apps = [f"app_{name}" for name in self.services]
        self.epoch, self.calls, self.timeouts = 5, Counter(), {}
        self.attributes: dict[str, dict[str, object]] = {node: {} for node in self.nodes}
        self.results: dict[tuple[str, str], dict[str, dict[str, str]]] = {}
        self.parameters = dict(self._parameters())
        for number, node in enumerate(self.nodes):
            self.places[f"fence_{node}"] = self.nodes[(number + 1) % nodes]
        for number, name in enumerate(self.services):
            self.places |= {f"{kind}_{name}": self.nodes[number % nodes] for kind in AGENTS}
        for resource in self.places:
            for node in self.nodes:
                self._record(resource, node, "last_0", "monitor", NOT_RUNNING, NOT_RUNNING)
            self._record_start(resource)
            self._log_result(resource, "start", "ok")
            self.timeouts[resource] = 20
        self.now += 10 * MINUTE

    def _parameters(self) -> Iterator[tuple[str, dict[str, str]]]:
        for number, node in enumerate(self.nodes, 1):
            login = {"ip": f"192.0.2.{number}", "username": "fencer", "password": f"made-up-{number}"}
            yield f"fence_{node}", login | {"pcmk_host_list": node}
        for number, name in enumerate(self.services):
            yield f"ip_{name}", {"ip": f"10.{self.network}.{number // 250}.{number % 250 + 1}", "cidr_netmask": "16"}
            yield f"fs_{name}", {"device": f"/dev/vg{number}/data", "directory": f"/srv/fs_{name}", "fstype": "xfs"}
            yield f"app_{name}", {"binfile": f"/srv/app_{name}/run"}

    def _record(self, resource: str, node: str, entry: str, task: str, rc: int, expected_rc: int = 0) -> None:
        interval_ms = MONITOR_MS if task == "monitor" and expected_rc == 0 else 0
        self.calls[node] += 1
        key = f"{self.calls[node]}:{self.transition}:{expected_rc}:4863814a-0000-4000-8000-000000000000"
        self.results.setdefault((node, resource), {})[entry] = {
            "id": f"{resource}_{entry}",
            "operation_key": f"{resource}_{task}_{interval_ms}",
            "operation": task,
            "transition-key": key,
            "transition-magic": f"0:{rc};{key}",
            "on_node": node,
            "call-id": str(self.calls[node]),
            "rc-code": str(rc),
            "op-status": "0",
            "interval": str(interval_ms),
            "last-rc-change": f"{self.now.timestamp():.0f}",
            "exec-time": str(self.random.randrange(20, 900)),
        }

    def _record_start(self, resource: str) -> None:
        self._record(resource, self.places[resource], "last_0", "start", 0)
        self._record(resource, self.places[resource], f"monitor_{MONITOR_MS}", "monitor", 0)

    def _log_result(self, resource: str, task: str, result: str, after_ms: int = 0) -> None:
        node = self.places[resource]
        self.log(node, CONTROLLER, f" notice: Result of {task} operation for {resource} on {node}: {result}", after_ms)

    def crash(self, app: str, *, saves_input: bool = False) -> None:
        """Let the monitor of `app` fail; the cluster restarts it in place."""
        node, counter = self.places[app], f"fail-count-{app}#monitor_{MONITOR_MS}"
        earlier = int(str(self.attributes[node].get(counter, 0)))
        self._recover(app, earlier)
        self.attributes[node][counter] = earlier + 1
        self._record(app, node, "last_failure_0", "monitor", NOT_RUNNING)
        if saves_input:
            self._save_input()
        self.now += timedelta(seconds=2)
        self._record_start(app)

    def crash_for_good(self, app: str) -> None:
        """Let the monitor of `app` fail, and then its start."""
        node, counter = self.places[app], f"fail-count-{app}#start_0"
        self._log_result(app, "monitor", "not running")
        self.log(self.dc, SCHEDULER, f" notice: Actions: Recover    {app}    ( {node} )", 10)
        self._log_result(app, "stop", "ok", 500)
        self.now += timedelta(seconds=1)
        self.log(node, f"{self.agent}({app})[5000]", f"ERROR: /srv/{app}/run: Permission denied")
        self._log_result(app, "start", "error", 100)
        self.log(self.dc, "pacemaker-attrd[94]", f" notice: Setting {counter}[{node}]: (unset) -> INFINITY", 110)
        self._log_result(app, "stop", "ok", 500)
        self.attributes[node][counter] = "INFINITY"
        del self.results[node, app][f"monitor_{MONITOR_MS}"]
        self._record(app, node, "last_failure_0", "start", 1)
        self._record(app, node, "last_0", "stop", 0)

    def run_scheduler(self, *, saves_input: bool = False) -> None:
        """Log a transition."""
        self.transition += 1
        self.log(self.dc, SCHEDULER, SAVED.format(self.transition))
        if saves_input:
            self._save_input()

    def change_something(self) -> None:
        """Change a node attribute, and at times renew a monitor's result or edit a timeout."""
        app, draw = self.random.choice(self.apps), self.random.random()
        node, name = self.places[app], f"load-{app}"
        earlier = self.attributes[node].get(name, "(unset)")
        self.attributes[node][name] = self.transition
        self.log(self.dc, "pacemaker-attrd[94]", f" notice: Setting {name}[{node}]: {earlier} -> {self.transition}")
        if draw < 0.05:
            self.epoch += 1
            self.timeouts[app] += 1
        elif draw < 0.5:
            self._record(app, node, f"monitor_{MONITOR_MS}", "monitor", 0)

    def _save_input(self) -> None:
        path = self.folder / self.dc / f"pengine/pe-input-{self.transition}.bz2"
        path.write_bytes(bz2.compress(self.cib().encode()))

    def write_dense_log(self, size: int) -> None:
        """Write `size` bytes of pacemaker.log, in which an attribute sets off the scheduler every ten seconds."""
        leaves = "".join(
            f"schedulerd[95] (log_list_item) \tinfo: Leave   {name}\t(Started {node})\n"
            for name, node in self.places.items()
        )
        new = 0
        with (self.folder / self.dc / "pacemaker.log").open("w") as file:
            while size > 0:
                self.now += timedelta(seconds=10)
                self.transition += 1
                app, old, new = self.random.choice(self.apps), new, self.random.randrange(10**6)
                text = (BEFORE_RESOURCES + leaves + AFTER_RESOURCES).format(
                    app=app,
                    node=self.places[app],
                    old=old,
                    new=new,
                    number=self.transition,
                    previous=self.transition - 1,
                    input=f"/var/lib/pacemaker/pengine/pe-input-{self.transition % 4000}.bz2",
                )
                for ms, line in enumerate(text.splitlines()):
                    size -= file.write(f"{self.now:%b %d %H:%M:%S}.{ms:03} {self.dc} pacemaker-{line}\n")

    def log_mail(self, size: int) -> None:
        """Add `size` bytes of a mail server's lines to the syslog, each with people and hosts that no other line has."""
        while size > 0:
            self.now += timedelta(seconds=1)
            first, last, host, domain = ("".join(self.random.choices(SYLLABLES, k=4)) for _ in range(4))
            address = ".".join(str(self.random.randrange(11, 100)) for _ in range(4))
            program, text = self.random.choice(MAIL_LINES)
            queue_id = f"{self.random.getrandbits(40):010X}"
            text = text.format(id=queue_id, user=f"{first}.{last}", host=host, domain=f"{domain}.com", address=address)
            self.log(self.dc, f"postfix/{program}[{self.random.randrange(1000, 9999)}]", text)
            size -= len(self.logs[self.dc][-1])

    def cib(self) -> str:
        """Return the CIB as it is now."""
        root = Element("cib", {"validate-with": "pacemaker-3.9", "crm_feature_set": "3.16.1", "admin_epoch": "0"})
        root.attrib |= {"epoch": str(self.epoch), "num_updates": str(self.transition), "have-quorum": "1"}
        root.attrib |= {"dc-uuid": "1", "execution-date": f"{self.now.timestamp():.0f}"}
        configuration, status = SubElement(root, "configuration"), SubElement(root, "status")
        _add_settings(SubElement(configuration, "crm_config"), "cluster_property_set", "options", {"cluster-name": "a"})
        nodes = SubElement(configuration, "nodes")
        for number, node in enumerate(self.nodes, 1):
            SubElement(nodes, "node", id=str(number), uname=node)
            status.append(self._node_state(str(number), node))
        SubElement(configuration, "resources").extend(self._resources())
        SubElement(configuration, "constraints").extend(self._constraints())
        indent(root)
        return tostring(root, encoding="unicode") + "\n"

    def _resources(self) -> Iterator[Element]:
        for node in self.nodes:
            yield self._primitive(f"fence_{node}")
        for name in self.services:
            group = Element("group", id=f"g_{name}")
            group.extend(self._primitive(f"{kind}_{name}") for kind in AGENTS)
            yield group

    def _primitive(self, name: str) -> Element:
        primitive = Element("primitive", _agent_of(name), id=name)
        _add_settings(primitive, "instance_attributes", f"{name}-parameters", self.parameters[name])
        monitor = {"id": f"{name}-monitor", "name": "monitor", "interval": "10s", "timeout": f"{self.timeouts[name]}s"}
        SubElement(SubElement(primitive, "operations"), "op", monitor)
        return primitive

    def _constraints(self) -> Iterator[Element]:
        for node in self.nodes:
            yield Element("rsc_location", id=f"not-on-{node}", rsc=f"fence_{node}", node=node, score="-INFINITY")
        for number, name in enumerate(self.services):
            group, home = f"g_{name}", self.places[f"app_{name}"]
            yield Element("rsc_location", id=f"{name}-home", rsc=group, node=home, score="100")
            if number % 10 == 0:
                for node in (each for each in self.nodes if each != home):
                    yield Element("rsc_location", id=f"{name}-not-{node}", rsc=group, node=node, score="-INFINITY")
            if number % 4 == 3:
                yield Element("rsc_order", id=f"{name}-order", first=f"g_{self.services[number - 2]}", then=group)

    def _node_state(self, node_id: str, node: str) -> Element:
        state = Element("node_state", id=node_id, uname=node, in_ccm="true", crmd="online", join="member")
        state.set("expected", "member")
        attributes = SubElement(state, "transient_attributes", id=node_id)
        _add_settings(attributes, "instance_attributes", f"status-{node_id}", self.attributes[node])
        histories = SubElement(SubElement(state, "lrm", id=node_id), "lrm_resources")
        for name in self.places:
            history = SubElement(histories, "lrm_resource", _agent_of(name), id=name)
            for result in self.results[node, name].values():
                SubElement(history, "lrm_rsc_op", result | self._digests(name, is_recurring=result["interval"] != "0"))
        return state

    def _digests(self, resource: str, *, is_recurring: bool) -> dict[str, str]:
        """Return the digests in a result of `resource`.  They match the configuration as it is now."""
        parameters = dict(self.parameters[resource])
        if is_recurring:
            parameters["CRM_meta_timeout"] = str(self.timeouts[resource] * 1000)
        digests = {"op-digest": digest_of(parameters)}
        if parameters.pop("password", None):
            digests |= {"op-secure-params": " password ", "op-secure-digest": digest_of(parameters)}
        return digests

    def break_every_tenth(self) -> None:
        """Let the services that have only one node fail for good."""
        self.now += 10 * MINUTE
        for app in self.apps[::10]:
            self.now += timedelta(seconds=2)
            self.crash_for_good(app)


def _agent_of(name: str) -> dict[str, str]:
    agent = AGENTS.get(name.partition("_")[0])
    if agent is None:
        return {"class": "stonith", "type": "fence_ipmilan"}
    return {"class": "ocf", "provider": "heartbeat", "type": agent}


def _add_settings(parent: Element, tag: str, set_id: str, values: Mapping[str, object]) -> None:
    settings = SubElement(parent, tag, id=set_id)
    for name, value in values.items():
        SubElement(settings, "nvpair", id=f"{set_id}-{name.replace('#', '.')}", name=name, value=str(value))


def _crash_every_fifth(cluster: ServiceCluster, _number: int) -> None:
    for app in cluster.apps[1::5]:
        cluster.now += cluster.random.uniform(7, 15) * MINUTE
        cluster.crash(app)


def _crash_each_minute(cluster: ServiceCluster, number: int) -> None:
    for _ in range(number):
        cluster.now += cluster.random.uniform(0.7, 1.3) * MINUTE
        cluster.crash(cluster.apps[0])


def _save_inputs(cluster: ServiceCluster, number: int) -> None:
    for count in range(number):
        cluster.now += QUARTER
        cluster.change_something()
        if count % 20:
            cluster.run_scheduler(saves_input=True)
        else:
            cluster.crash(cluster.random.choice(cluster.apps), saves_input=True)


def _pass_days(cluster: ServiceCluster, number: int) -> None:
    for count in range(number * timedelta(days=1) // QUARTER):
        cluster.now += QUARTER
        if count % 16:
            cluster.run_scheduler()
        else:
            cluster.crash(cluster.random.choice(cluster.apps))


# What happens before the last failures, and the usual number of resources.
KINDS: dict[str, tuple[Callable[[ServiceCluster, int], None], int]] = {
    "dense": (ServiceCluster.write_dense_log, 6),
    "mail": (ServiceCluster.log_mail, 6),
    "failures": (_crash_each_minute, 6),
    "resources": (_crash_every_fifth, 0),
    "nodes": (_crash_every_fifth, 48),
    "inputs": (_save_inputs, 30),
    "days": (_pass_days, 24),
}


def make(kind: str, number: int, folder: Path, *, nodes: int = 2, seed: int = 1, is_calm: bool = False) -> list[str]:
    """Write a bundle with `number` of what `kind` names, and return the resources that stay down.

    With `is_calm`, it is the same cluster before anything happened.
    """
    history, resources = KINDS[kind]
    cluster = ServiceCluster(folder, number if kind == "nodes" else nodes, resources or number, seed)
    if not is_calm:
        history(cluster, number)
        cluster.break_every_tenth()
    cluster.write()
    return [] if is_calm else cluster.apps[::10]


def main() -> None:
    """Make one bundle."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("kind", choices=KINDS)
    parser.add_argument("number", type=int, help="of a log, its bytes")
    parser.add_argument("folder", type=Path)
    parser.add_argument("--nodes", type=int, default=2)
    parser.add_argument("--seed", type=int, default=1, help="chooses names, addresses and pauses")
    parser.add_argument("--calm", action="store_true", help="the same cluster before anything happened")
    given = parser.parse_args()
    make(given.kind, given.number, given.folder, nodes=given.nodes, seed=given.seed, is_calm=given.calm)


if __name__ == "__main__":
    main()
