"""A small cluster as plain data, which knows the truth of a drawn session.  It shares no code with the product.

`as_cib` lets a test compare its placement with that of Pacemaker's scheduler.
"""

from dataclasses import dataclass, field

GROUP, MEMBERS = "g_shop", ("vip", "web")
SINGLE = "mail"
CLONE, INSTANCE = "ms_store", "store"
PARENTS = {"vip": GROUP, "web": GROUP, INSTANCE: CLONE}


def top_of(name):
    return PARENTS.get(name, name)


@dataclass
class Cluster:
    """The configuration, the settings that people and failures change, and where the primitives run."""

    nodes: tuple[str, ...]
    has_fencing: bool
    has_clone: bool
    is_colocated: bool  # the single primitive runs with the group
    cleans_whole_groups: bool = True  # since Pacemaker 1.1.14
    offline: set[str] = field(default_factory=set)
    unclean: set[str] = field(default_factory=set)  # lost, and not fenced
    standby: set[str] = field(default_factory=set)
    bans: set[tuple[str, str]] = field(default_factory=set)  # outermost resource, node
    disabled: set[str] = field(default_factory=set)
    unmanaged: set[str] = field(default_factory=set)  # at most the group's first member, and only while that runs
    maintenance: bool = False
    failures: dict[tuple[str, str], tuple[str, object]] = field(default_factory=dict)  # their operation and time
    places: dict[str, list[str]] = field(default_factory=dict)  # of the clone, the promoted one is the first

    @property
    def primitives(self):
        return [*MEMBERS, SINGLE, *[INSTANCE] * self.has_clone]

    @property
    def tops(self):
        return list(dict.fromkeys(map(top_of, self.primitives)))

    @property
    def members(self):
        """The nodes on which the cluster runs."""
        return [node for node in self.nodes if node not in self.offline | self.unclean]

    @property
    def settings(self):
        """A copy of all that a command can change."""
        sets = self.offline, self.unclean, self.standby, self.bans, self.disabled, self.unmanaged, self.failures
        return *map(frozenset, sets), self.maintenance

    def blocked_on(self, name):
        """Return the node on which a primitive has failed to stop, if any."""
        return next((node for (each, node), (task, _) in self.failures.items() if (each, task) == (name, "stop")), None)

    def is_disabled(self, name):
        return not self.disabled.isdisjoint({name, top_of(name)})

    def is_wanted(self, name):
        """Say whether neither a primitive nor one that it needs is disabled."""
        needed = {"web": MEMBERS, SINGLE: (*MEMBERS, SINGLE) if self.is_colocated else (SINGLE,)}.get(name, (name,))
        return not any(map(self.is_disabled, needed))

    def runs(self, name):
        return bool(set(self.places.get(name, ())) - self.unclean) and not self.blocked_on(name)

    def settle(self):
        """Place the resources.  They stay where they are, unless more of them can run elsewhere."""
        if self.maintenance or self.unclean:
            return
        chains = [[*MEMBERS, SINGLE]] if self.is_colocated else [[*MEMBERS], [SINGLE]]
        for chain in chains:
            node = max((*self.places.get(chain[0], ()), *self.nodes), key=lambda each: len(self._runnable(chain, each)))
            managed = [name for name in chain if name not in self.unmanaged]
            if managed != chain:  # the first stays, and the others can run only with it
                [node] = self.places[chain[0]]
            self.places |= {name: [node] if name in self._runnable(managed, node) else [] for name in managed}
        if self.has_clone:
            nodes = dict.fromkeys((*self.places.get(INSTANCE, ()), *self.nodes))
            self.places[INSTANCE] = [node for node in nodes if self._may_run(INSTANCE, node)]

    def _runnable(self, chain, node):
        """Return the first primitives of a chain that can run on a node.  Each needs those before it."""
        count = next((index for index, name in enumerate(chain) if not self._may_run(name, node)), len(chain))
        return chain[:count]

    def _may_run(self, name, node):
        is_open = node in self.members and node not in self.standby and (top_of(name), node) not in self.bans
        has_failed = self.failures.get((name, node), ("",))[0] == "start" or self.blocked_on(name)
        return is_open and not (has_failed or self.is_disabled(name))

    def remove_node(self, node):
        """Take a node out, by a clean stop or a fencing.  Its failures go with it."""
        self.unclean.discard(node)
        self.offline.add(node)
        self.failures = {key: failure for key, failure in self.failures.items() if key[1] != node}
        self.places = {name: [each for each in nodes if each != node] for name, nodes in self.places.items()}

    def apply(self, verb, resource=None, node=None, name=None, value=None):
        """Carry out an `action` of the JSON.  Return False if this model has nothing that it could change."""
        match verb:
            case "ban":
                self.bans.add((resource, node))
            case "clear bans":
                self.bans -= {ban for ban in self.bans if ban[0] == resource and node in (None, ban[1])}
            case "remove constraint":
                self.bans -= {
                    ban for ban in self.bans if name in ("cli-ban-{}-on-{}".format(*ban), f"cli-standby-{ban[0]}")
                }
            case "clear failures" | "reprobe":
                scope = top_of(resource) if self.cleans_whole_groups else resource
                cleared = [key for key in self.failures if scope in (None, key[0], top_of(key[0]))]
                self.failures = {k: v for k, v in self.failures.items() if not (k in cleared and node in (None, k[1]))}
            case "start node":
                self.offline.discard(node)
            case "stop node" | "fence" | "confirm off":
                self.remove_node(node)
            case _:
                return self._set(resource or node, name, value)
        return True

    def _set(self, owner, name, value):
        match name:
            case "standby":
                _switch(self.standby, owner, is_on=value == "on")
            case "target-role":
                _switch(self.disabled, owner, is_on=value == "Stopped")
            case "maintenance-mode":
                self.maintenance = value == "true"
            case "is-managed":
                _switch(self.unmanaged, owner, is_on=value == "false")
            case _:
                return name == "maintenance"  # no session sets this, so there is nothing to end
        return True


def _switch(names, name, *, is_on):
    if is_on:
        names.add(name)
    else:
        names.discard(name)


def as_cib(cluster):
    """Return the configuration and the settings as a CIB in which nothing runs yet."""

    def pairs(tag, owner, values):
        inner = "".join(f'<nvpair id="{owner}-{i}" name="{k}" value="{v}"/>' for i, (k, v) in enumerate(values.items()))
        return f'<{tag} id="{owner}-{tag}">{inner}</{tag}>'

    def meta(name, **values):
        return pairs("meta_attributes", name, values | ({"target-role": "Stopped"} if name in cluster.disabled else {}))

    def primitive(name):
        return f'<primitive id="{name}" class="ocf" provider="pacemaker" type="Stateful">{meta(name)}</primitive>'

    resources = f'<group id="{GROUP}">{meta(GROUP)}{"".join(map(primitive, MEMBERS))}</group>{primitive(SINGLE)}'
    if cluster.has_clone:
        resources += f'<clone id="{CLONE}">{meta(CLONE, promotable="true")}{primitive(INSTANCE)}</clone>'
    constraints = "".join(
        f'<rsc_location id="{r}-{n}" rsc="{r}" node="{n}" score="-INFINITY"/>' for r, n in cluster.bans
    )
    if cluster.is_colocated:
        constraints += f'<rsc_colocation id="with-shop" rsc="{SINGLE}" with-rsc="{GROUP}" score="INFINITY"/>'
    nodes = states = ""
    for node in cluster.members:
        standby = pairs("instance_attributes", node, {"standby": "on" if node in cluster.standby else "off"})
        nodes += f'<node id="{node}" uname="{node}">{standby}</node>'
        failed = [name for (name, where), (task, _) in cluster.failures.items() if (where, task) == (node, "start")]
        counts = pairs("instance_attributes", f"s-{node}", {f"fail-count-{name}": "INFINITY" for name in failed})
        states += (
            f'<node_state id="{node}" uname="{node}" in_ccm="true" crmd="online" join="member" expected="member">'
            f'<transient_attributes id="{node}">{counts}</transient_attributes></node_state>'
        )
    options = pairs("cluster_property_set", "options", {"stonith-enabled": "false"})
    return (
        '<cib validate-with="pacemaker-3.0" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1"><configuration>'
        f"<crm_config>{options}</crm_config><nodes>{nodes}</nodes><resources>{resources}</resources>"
        f"<constraints>{constraints}</constraints></configuration><status>{states}</status></cib>"
    )
