"""Draws the set-up and the moves of a story from its seed."""

import random
from typing import NamedTuple

NODES = ("node01", "node02")
FAULTS = ("start-fails", "no-interface", "address-removed", "member-fails", "stop-fails", "dies")
ON_A_NODE = (*FAULTS, "standby", "unstandby", "ban", "move", "cluster-stop", "returns", "repair")
ON_THE_SERVICE = ("clear", "disable", "enable")


class Member(NamedTuple):
    """The resource that forms a group with the address."""

    name: str
    agent: str
    test: str  # succeeds on the node on which it runs
    breakage: str


MEMBERS = {
    "Dummy": Member(
        "app",
        "ocf:heartbeat:Dummy",
        "test -e /run/resource-agents/Dummy-app.state",
        "rm /run/resource-agents/Dummy-app.state",
    ),
    "Filesystem": Member(
        "fs",
        "ocf:heartbeat:Filesystem params device=tmpfs directory=/srv/data fstype=tmpfs",
        "grep -q ' /srv/data ' /proc/mounts",
        "umount /srv/data",
    ),
    "anything": Member(
        "app",
        "ocf:heartbeat:anything params binfile=/usr/local/bin/appd pidfile=/run/appd.pid",
        "kill -0 $(cat /run/appd.pid)",
        "kill -9 $(cat /run/appd.pid)",
    ),
    "lsb": Member("app", "lsb:badapp", "test -e /run/badapp", "rm /run/badapp"),
}


class Setup(NamedTuple):
    member: str | None  # a key of MEMBERS
    home: str
    threshold: int | None
    stickiness: int
    fencing: bool


class Move(NamedTuple):
    verb: str
    node: str = ""


class Sketch:
    """Just enough of Pacemaker to know which moves make sense next.  The truth never comes from here."""

    def __init__(self, setup: Setup) -> None:
        self.setup = setup
        self.runs_on: str | None = setup.home
        self.moved_to: str | None = None
        self.blocked_on: str | None = None
        self.is_disabled = False
        self.off: set[str] = set()
        self.left: set[str] = set()
        self.in_standby: set[str] = set()
        self.banned: set[str] = set()
        self.failed: set[str] = set()
        self.without_interface: set[str] = set()

    def sensible_moves(self, *, is_first: bool) -> list[Move]:
        """Return the moves to draw from.  Their order decides which story a seed gets."""
        moves = [Move("start-fails", self.setup.home)] if is_first else []
        if self.runs_on:
            moves += self._moves_against(self.runs_on)
        moves += [Move("returns", node) for node in sorted(self.off | self.left)]
        moves += [Move("unstandby", node) for node in sorted(self.in_standby)]
        moves += [Move("repair", node) for node in sorted(self.failed)]
        if self.banned or self.moved_to:
            moves.append(Move("clear"))
        if self.is_disabled:
            moves.append(Move("enable"))
        return moves

    def _moves_against(self, active: str) -> list[Move]:
        online = [node for node in NODES if node not in self.off | self.left]
        spare = next((node for node in online if node != active), None)
        moves = [Move("address-removed", active), Move("standby", active), Move("ban", active), Move("disable")]
        moves += [Move("no-interface", node) for node in online if node not in self.without_interface]
        if self.setup.member:
            moves.append(Move("member-fails", active))
        if spare and self.setup.member == "lsb":
            moves += [Move("stop-fails", active)] * 3  # few set-ups allow it
        if spare:
            moves += [Move("cluster-stop", active), Move("dies", active), Move("move", spare)]
        return moves

    def apply(self, move: Move) -> None:
        if move.verb in FAULTS:
            self._suffer(*move)
        elif move.verb in ("repair", "returns"):
            self._mend(*move)
        else:
            self._obey(*move)
        self.runs_on = None if self.is_disabled or self.blocked_on else self._start()

    def _suffer(self, verb: str, node: str) -> None:
        if verb in ("start-fails", "no-interface"):
            self.without_interface.add(node)
        elif verb == "dies" or (verb == "stop-fails" and self.setup.fencing):
            self.off.add(node)
        elif verb == "stop-fails":
            self.blocked_on = node
            self.failed.add(node)
        elif self.setup.threshold:
            self.failed.add(node)

    def _mend(self, verb: str, node: str) -> None:
        self.failed.discard(node)
        if verb == "returns":
            self.without_interface -= self.off
            self.off.discard(node)
            self.left.discard(node)
            return
        self.without_interface.discard(node)
        if self.blocked_on == node:
            self.blocked_on = None

    def _obey(self, verb: str, node: str) -> None:
        if verb == "standby":
            self.in_standby.add(node)
        elif verb == "unstandby":
            self.in_standby.discard(node)
        elif verb == "cluster-stop":
            self.left.add(node)
        elif verb == "ban":
            self.banned.add(node)
        elif verb == "move":
            self.moved_to = node
            self.banned.discard(node)
        elif verb == "clear":
            self.moved_to = None
            self.banned.clear()
        else:
            self.is_disabled = verb == "disable"

    def _start(self) -> str | None:
        """Try the nodes in the order of their scores, and return the one on which the service starts."""
        sticks_to = self.runs_on if self.setup.stickiness else None
        for node in (self.moved_to, sticks_to, self.setup.home, *NODES):
            if node is None or node in self.off | self.left | self.in_standby | self.banned | self.failed:
                continue
            if node not in self.without_interface:
                return node
            self.failed.add(node)
        return None


def draw(seed: int) -> tuple[Setup, list[Move]]:
    """Return a story of two or three moves with a fault.  That of an odd seed ends with the service down."""
    dice = random.Random(seed)
    length = dice.choice((2, 3))
    while True:
        setup = Setup(
            member=dice.choice((None, None, *MEMBERS)),
            home=dice.choice(NODES),
            threshold=dice.choice((1, None)),
            stickiness=dice.choice((0, 100)),
            fencing=dice.choice((True, False)),
        )
        sketch = Sketch(setup)
        moves: list[Move] = []
        while len(moves) < length and (choices := sketch.sensible_moves(is_first=not moves)):
            moves.append(dice.choice(choices))
            sketch.apply(moves[-1])
        has_fault = any(move.verb in FAULTS for move in moves)
        is_noticed = sketch.without_interface <= sketch.failed
        ends_as_it_should = (sketch.runs_on is None) == (seed % 2 == 1)
        if len(moves) == length and has_fault and is_noticed and ends_as_it_should:
            return setup, moves
