"""Draws a healthy cluster from a seed, and adds obstacles until the scheduler leaves a service down."""

import random
from contextlib import suppress
from xml.etree import ElementTree as ET

from tests.plan.scheduler.settings import NODE_FORMS, RESOURCE_FORMS, Setting
from tests.plan.scheduler.simulated_cluster import OFFLINE, ONLINE, Restless, SimulatedCluster

PROMOTABLE = "store"


def pairs(owner, tag, values, set_id=None):
    inner = "".join(f'<nvpair id="{owner}-{name}" name="{name}" value="{value}"/>' for name, value in values.items())
    return f'<{tag} id="{set_id or f"{owner}-{tag}"}">{inner}</{tag}>'


def primitive(name, agent="Dummy", inner=""):
    return f'<primitive id="{name}" class="ocf" provider="pacemaker" type="{agent}">{inner}</primitive>'


class Outage:
    """`members` has the primitives of each group and clone, `obstacles` says what was done, and `forms` how."""

    def __init__(self, seed, folder):
        self.draw = random.Random(seed)
        self.cluster = SimulatedCluster(folder / "cib.xml")
        while not self._draw_outage():
            pass

    def _draw_outage(self):
        """Return false if the constraints contradict each other."""
        self.obstacles, self.forms = [], {}
        with suppress(Restless):
            self._draw_cluster()
            if not self.down(self.cluster):
                while not self.down(self.cluster) or self.draw.random() < 0.35:
                    self._add_obstacle()
                return True
        return False

    def down(self, cluster):
        """Return the groups that should run and do not."""
        return [name for name in self.groups if not cluster.nodes_of(self.members[name][-1])]

    def _draw_cluster(self):
        draw = self.draw
        self.nodes = ["elm", "fir", "oak"][: draw.choice([2, 2, 3])]
        self.online = [*self.nodes]
        names = draw.sample(["shop", "crm", "post", "wiki", "jobs"], draw.randint(2, 4))
        self.members = {f"g_{name}": [f"{name}_ip", f"{name}_app"] for name in names}
        self.groups = [*self.members]
        features = ("clone", "promotable", "order", "together", "apart", "capacity", "ticket", "bundle")
        self.features = {name for name in features if draw.random() < 0.3}
        if "together" in self.features:
            self.features.discard("apart")
        self.cluster.path.write_text(self._cib())
        self.cluster.places.clear()
        if "ticket" in self.features:
            self.cluster.tool("crm_ticket", "--ticket", "site", "--grant", "--force")
        self.cluster.settle()

    def _cib(self):
        options = {"node-health-strategy": "migrate-on-red"}
        if "capacity" in self.features:
            options["placement-strategy"] = "utilization"
        state = " ".join(f'{name}="{value}"' for name, value in ONLINE.items())
        nodes = states = ""
        for number, node in enumerate(self.nodes, 1):
            score = pairs(
                node,
                "instance_attributes",
                {f"master-{PROMOTABLE}": self.draw.choice([5, 10, 1000])},
                f"nodes-{number}",
            )
            nodes += f'<node id="{number}" uname="{node}">{score}{pairs(node, "utilization", {"cpu": 2})}</node>'
            states += f'<node_state id="{number}" uname="{node}" {state}/>'
        defaults = pairs("defaults", "meta_attributes", {"resource-stickiness": self.draw.choice([0, 1, 100])})
        return (
            '<cib validate-with="pacemaker-3.7" crm_feature_set="3.16.1" admin_epoch="0" epoch="1" num_updates="0"'
            f' have-quorum="1" dc-uuid="1"><configuration><crm_config>{pairs("cib", "cluster_property_set", options)}'
            f"</crm_config><nodes>{nodes}</nodes><resources>{''.join(self._resources())}</resources>"
            f"<constraints>{''.join(self._constraints())}</constraints><rsc_defaults>{defaults}</rsc_defaults>"
            f"</configuration><status>{states}</status></cib>"
        )

    def _resources(self):
        yield '<primitive id="fence" class="stonith" type="fence_dummy"/>'
        for group in self.groups:
            first, last = self.members[group]
            needs = pairs(first, "utilization", {"cpu": 1})
            yield f'<group id="{group}">{primitive(first, inner=needs)}{primitive(last)}</group>'
        if "clone" in self.features:
            self.members["locks-clone"] = ["locks"]
            yield f'<clone id="locks-clone">{primitive("locks")}</clone>'
        if "bundle" in self.features:
            self.members["box"] = ["box-docker-0"]
            yield '<bundle id="box"><docker image="box" replicas="1"/></bundle>'
        if "promotable" in self.features:
            self.members["store-clone"] = [PROMOTABLE]
            meta = pairs("store-clone", "meta_attributes", {"promotable": "true"})
            yield f'<clone id="store-clone">{meta}{primitive(PROMOTABLE, "Stateful")}</clone>'

    def _constraints(self):
        for group in self.groups:
            if self.draw.random() < 0.5:
                yield f'<rsc_location id="{group}-home" rsc="{group}" node="{self.draw.choice(self.nodes)}" score="50"/>'
        first, then = self.draw.sample(self.groups, 2)
        self.needed_groups = [first] if self.features & {"order", "together"} else []
        main, other = self.groups[0], self.groups[-1]
        by_feature = {
            "order": f'<rsc_order id="order" first="{first}" then="{then}"/>',
            "together": f'<rsc_colocation id="together" rsc="{then}" with-rsc="{first}" score="INFINITY"/>',
            "apart": f'<rsc_colocation id="apart" rsc="{main}" with-rsc="{other}" score="-INFINITY"/>',
            "ticket": f'<rsc_ticket id="needs-site" rsc="{main}" ticket="site" loss-policy="stop"/>',
            "bundle": f'<rsc_order id="after-box" first="box" then="{other}"/>',
            "clone": f'<rsc_colocation id="with-locks" rsc="{first}" with-rsc="locks-clone" score="INFINITY"/>'
            f'<rsc_order id="after-locks" first="locks-clone" then="{first}"/>',
            "promotable": f'<rsc_colocation id="with-store" rsc="{first}" with-rsc="store-clone" score="INFINITY"'
            ' with-rsc-role="Promoted"/>'
            f'<rsc_order id="after-store" first="store-clone" first-action="promote" then="{first}" then-action="start"/>',
        }
        yield from (text for feature, text in by_feature.items() if feature in self.features)

    def _add_obstacle(self):
        top = self.draw.choice([self.groups[0], *self.members])
        member = self.draw.choice(self.members[top])
        hosts = self.cluster.nodes_of(member)
        node = self.draw.choice(hosts if hosts and self.draw.random() < 0.7 else self.online)
        kind = self.draw.choice(KINDS)
        if kind(self, top, member, node):
            self.obstacles.append(f"{kind.__name__} {member} {node}")
            self.cluster.settle()

    def put(self, forms, setting):
        """Make a setting in one of its forms, unless it has been made already."""
        if setting in self.forms:
            return False
        form = self.draw.choice(forms)
        form(self.cluster, setting)
        self.forms[setting] = form.__name__
        return True


class TwoGroups(Outage):
    """A cluster that has not started anything yet.  g_web starts after g_db."""

    def _draw_outage(self):
        self.nodes, self.features = ["elm", "fir"], set()
        self.members = {"g_db": ["db_ip", "db_app"], "g_web": ["web_ip", "web_app"]}
        self.groups = [*self.members]
        self.cluster.path.write_text(self._cib())
        return True

    def _constraints(self):
        yield '<rsc_order id="order" first="g_db" then="g_web"/>'


def standby(outage, _top, _member, node):
    return outage.put(NODE_FORMS, Setting(node, "standby", "on"))


def ban(outage, top, member, node):
    role = ["--promoted"] if member == PROMOTABLE and outage.draw.random() < 0.5 else []
    resource = outage.draw.choice([top, member]) if top in outage.groups else top
    outage.cluster.tool("crm_resource", "--ban", "--resource", resource, "--node", node, *role)
    return True


def constraint(outage, top, _member, node):
    with outage.cluster.edit() as cib:
        name = f"avoid-{len(outage.obstacles)}"
        ET.SubElement(cib.find(".//constraints"), "rsc_location", id=name, rsc=top, node=node, score="-INFINITY")
    return True


def failed_start(outage, _top, member, node):
    if node not in outage.cluster.nodes_of(member):
        return False
    rc = outage.draw.choice([1, 1, 5, 6])
    outage.cluster.simulate("--op-inject", f"{member}_start_0@{node}={rc}", "--save-input")
    outage.cluster.set_attribute(node, f"fail-count-{member}#start_0", "INFINITY")
    return True


def node_maintenance(outage, _top, _member, node):
    if any(host == node for _, host in outage.cluster.places):
        return False
    return outage.put(NODE_FORMS, Setting(node, "maintenance", "true"))


def unmanaged(outage, top, _member, _node):
    if any(map(outage.cluster.nodes_of, outage.members[top])):
        return False
    name, value = outage.draw.choice([("is-managed", "false"), ("maintenance", "true")])
    return outage.put(RESOURCE_FORMS, Setting(top, name, value))


def disabled_dependency(outage, top, _member, _node):
    if top in outage.groups and top not in outage.needed_groups:
        return False
    return outage.put(RESOURCE_FORMS, Setting(top, "target-role", "Stopped"))


def left_unmanaged(outage, top, member, node):
    """Stop a resource for some work, and forget to give it back to the cluster."""
    with outage.cluster.edit() as cib:
        for each in outage.nodes:
            ET.SubElement(
                cib.find(".//constraints"), "rsc_location", id=f"work-{each}", rsc=top, node=each, score="-INFINITY"
            )
    outage.cluster.settle()
    unmanaged(outage, top, member, node)
    with outage.cluster.edit() as cib:
        constraints = cib.find(".//constraints")
        constraints[:] = [each for each in constraints if not each.get("id").startswith("work-")]
    return True


def bad_health(outage, _top, _member, node):
    outage.cluster.set_attribute(node, "#health-disk", "red")
    return True


def lost_ticket(outage, _top, _member, _node):
    if "ticket" not in outage.features:
        return False
    outage.cluster.tool("crm_ticket", "--ticket", "site", outage.draw.choice(["--revoke", "--standby"]), "--force")
    return True


def stopped_node(outage, _top, _member, node):
    if len(outage.online) == 1:
        return False
    outage.cluster.set_attribute(node, "shutdown", "1")
    outage.cluster.settle()
    outage.cluster.set_membership(node, OFFLINE)
    outage.online.remove(node)
    return True


KINDS = [standby, ban, failed_start, unmanaged, node_maintenance] * 2
KINDS += [constraint, left_unmanaged, disabled_dependency, bad_health, lost_ticket, stopped_node]
