"""Draws an administrator's session from a seed: commands, failures that nobody types, and statuses."""

from datetime import UTC, datetime, timedelta
from random import Random

from tests.transcripts.drawn.cluster import MEMBERS, SINGLE, Cluster, top_of
from tests.transcripts.drawn.statuses import VERSIONS, status_of

START = datetime(2026, 5, 4, 10, tzinfo=UTC)
# For each move: its verb, name and value as the JSON has them, and its command for crm and for pcs.
COMMANDS = {
    "standby": (("set node attribute", "standby", "on"), "crm node standby {node}", "pcs {kind} standby {node}"),
    "unstandby": (("set node attribute", "standby", None), "crm node online {node}", "pcs {kind} unstandby {node}"),
    "ban": (("ban", None, None), "crm resource ban {resource} {node}", "pcs resource ban {resource} {node}"),
    "push": (("ban", None, None), "crm resource migrate {resource} force", "crm_resource -M -r {resource}"),
    "clear": (("clear bans", None, None), "crm resource unmigrate {resource}", "pcs resource clear {resource}"),
    "disable": (
        ("set meta attribute", "target-role", "Stopped"),
        "crm resource stop {resource}",
        "pcs resource disable {resource}",
    ),
    "enable": (
        ("set meta attribute", "target-role", None),
        "crm resource start {resource}",
        "pcs resource enable {resource}",
    ),
    "unmanage": (
        ("set meta attribute", "is-managed", "false"),
        "crm resource unmanage {resource}",
        "pcs resource unmanage {resource}",
    ),
    "manage": (
        ("set meta attribute", "is-managed", "true"),
        "crm resource manage {resource}",
        "pcs resource manage {resource}",
    ),
    "freeze": (
        ("set property", "maintenance-mode", "true"),
        "crm configure property maintenance-mode=true",
        "pcs property set maintenance-mode=true",
    ),
    "thaw": (
        ("set property", "maintenance-mode", "false"),
        "crm configure property maintenance-mode=false",
        "pcs property set maintenance-mode=false",
    ),
    "clean up": (("clear failures", None, None), "crm resource cleanup {resource}", "pcs resource cleanup {resource}"),
    "stop node": (("stop node", None, None), "ssh {node} service corosync stop", "pcs cluster stop {node}"),
    "start node": (("start node", None, None), "ssh {node} service corosync start", "pcs cluster start {node}"),
    "fence": (("fence", None, None), "crm -F node fence {node}", "pcs stonith fence {node}"),
}
UNDOING = ("unstandby", "clear", "enable", "manage", "thaw", "clean up", "start node")


class Session:
    """`text` is the paste, and `cluster` the truth at its end.  One in four sessions ends without a status."""

    def __init__(self, seed):
        self._random = random = Random(seed)  # noqa: S311 - it must be reproducible
        self.version = random.choice(VERSIONS)
        self.shell = "crm" if self.version == "1.0" else random.choice(("crm", "pcs"))
        self.cluster = Cluster(
            ("elm", "oak", "fir")[: random.choice((2, 2, 3))], *(random.random() < 0.5 for _ in "abc")
        )
        self.cluster.cleans_whole_groups = self.version != "1.0"
        self.text, self.moves, self._time = "", [], START
        self.cluster.settle()
        self.show_status()
        for _ in range(random.randint(1, 5)):
            if not self.cluster.unclean:
                self._move(self._possible_moves())
                self.show_status()
        last_moves = [move for move in self._possible_moves() if move[0] in UNDOING]
        self.has_last_status = not (last_moves and random.random() < 0.25)
        if not self.has_last_status:
            self._move(last_moves)

    def type(self, command, node=None):
        """Add a command at the prompt of a node, by default of the first that is up."""
        self._time += timedelta(seconds=40)
        self.text += f"[root@{node or self.cluster.members[0]} ~]# {command}\n"

    def show_status(self):
        self.type("crm_mon -1r")
        self.text += status_of(self.cluster, self.version, self._time)

    def _possible_moves(self):
        """Return the name, resource and node of each move that would change something."""
        cluster = self.cluster
        moves = [("unstandby", None, node) for node in sorted(cluster.standby)]
        moves += [("clear", name, None) for name, _ in sorted(cluster.bans)]
        moves += [("enable", name, None) for name in sorted(cluster.disabled)]
        moves += [("manage", name, None) for name in sorted(cluster.unmanaged)]
        moves += [("clean up", name, None) for name, _ in cluster.failures]
        moves += [("start node", None, node) for node in sorted(cluster.offline)]
        if cluster.maintenance:
            return [("thaw", None, None)]
        if cluster.unmanaged:  # no failure and no shutdown, which the cluster could not deal with
            return [*moves, *(move for move in self._holds() if move[0] in ("standby", "ban"))]
        return [] if cluster.unclean else [*moves, *self._holds(), *self._faults()]

    def _holds(self):
        cluster = self.cluster
        yield "freeze", None, None
        if cluster.runs("vip"):
            yield "unmanage", "vip", None
        yield from (("standby", None, node) for node in cluster.members if node not in cluster.standby)
        for name in cluster.primitives:
            if cluster.runs(name):
                yield "disable", self._random.choice((name, top_of(name))) if name in MEMBERS else top_of(name), None
                if self.version != "1.0" and name != "store":
                    yield "ban", top_of(name), cluster.places[name][0]
                if name != "store" and all(ban[0] != top_of(name) for ban in cluster.bans):
                    yield "push", top_of(name), cluster.places[name][0]
        if not (cluster.offline or cluster.blocked_on(SINGLE)):
            yield from (("stop node", None, node) for node in cluster.nodes[1:])
            yield from (("fence", None, node) for node in cluster.nodes[1:] if cluster.has_fencing)

    def _faults(self):
        cluster = self.cluster
        for name in filter(cluster.runs, cluster.primitives):
            yield from ((kind, name, cluster.places[name][0]) for kind in ("failed monitor", "failed start"))
        if cluster.runs(SINGLE) and not cluster.offline:
            yield "failed stop", SINGLE, cluster.places[SINGLE][0]
        if cluster.has_fencing and not cluster.offline:
            yield from (("crash", None, node) for node in cluster.nodes if node not in cluster.standby)

    def _move(self, moves):
        """Draw a kind of move first, so that all kinds are about as frequent."""
        kind = self._random.choice(list(dict.fromkeys(move[0] for move in moves)))
        _, resource, node = self._random.choice([move for move in moves if move[0] == kind])
        self.moves.append(kind)
        cluster = self.cluster
        if kind in COMMANDS:
            (verb, name, value), with_crm, with_pcs = COMMANDS[kind]
            command = with_crm if self.shell == "crm" else with_pcs
            self.type(command.format(resource=resource, node=node, kind="node" if self.version == "2.1" else "cluster"))
            cluster.apply(verb, resource, node, name, value)
        elif kind == "crash":  # and its fencing fails
            cluster.unclean.add(node)
        elif kind == "failed stop" and cluster.has_fencing:
            cluster.remove_node(node)
        else:
            cluster.failures[resource, node] = kind.removeprefix("failed "), self._time + timedelta(seconds=20)
        cluster.settle()
