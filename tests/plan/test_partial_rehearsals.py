"""Scheduling only the part of a cluster that a step affects gives the same state as scheduling all of it."""

import random
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime
from unittest import mock

import pytest

from ha_report.knowledge.actions import Action, Verb
from ha_report.placement.cib_at_time import scheduled
from ha_report.placement.rehearsal import settled_cluster
from ha_report.placement.rehearsal.settled_cluster import SettledCluster, settled
from ha_report.plan.obstacles import obstacles_on
from parsers.text.xml_tree import parse
from tests.plan.scheduler.outages import pairs, primitive

NODES = ("elm", "fir", "oak")
NOW = datetime(2026, 3, 1, tzinfo=UTC)
FENCE_DEVICE = '<primitive id="fence" class="stonith" type="fence_dummy"/>'
ONLINE = 'in_ccm="true" crmd="online" join="member" expected="member"'


def cib(
    resources: str,
    constraints: str = "",
    failures: Sequence[tuple[str, str]] = (),
    stickiness: int = 0,
    options: dict[str, str] | None = None,
) -> str:
    """Return a CIB in which nothing runs yet, and each of `failures` names a resource that failed to start on a node."""
    nodes = states = ""
    for node in NODES:
        failed = dict.fromkeys(name for name, place in failures if place == node)
        counts = pairs(node, "instance_attributes", {f"fail-count-{name}#start_0": "INFINITY" for name in failed})
        histories = "".join(map(failed_start, failed))
        nodes += f'<node id="{node}" uname="{node}"/>'
        states += (
            f'<node_state id="{node}" uname="{node}" {ONLINE}><transient_attributes>{counts}</transient_attributes>'
            f"<lrm><lrm_resources>{histories}</lrm_resources></lrm></node_state>"
        )
    return (
        f'<cib have-quorum="1"><configuration><crm_config>{pairs("cib", "cluster_property_set", options or {})}'
        f"</crm_config><nodes>{nodes}</nodes><resources>{resources}</resources><constraints>{constraints}</constraints>"
        f"<rsc_defaults>{pairs('defaults', 'meta_attributes', {'resource-stickiness': stickiness})}</rsc_defaults>"
        f"</configuration><status>{states}</status></cib>"
    )


def failed_start(name: str) -> str:
    result = '<lrm_rsc_op id="{}" operation="{}" call-id="{}" rc-code="{}" op-status="0" interval="0" transition-key="1:1:0:0"/>'
    results = result.format(f"{name}_last_failure_0", "start", 1, 1) + result.format(f"{name}_last_0", "stop", 2, 0)
    return f'<lrm_resource id="{name}" class="ocf" provider="pacemaker" type="Dummy">{results}</lrm_resource>'


class DrawnCluster:
    """A dozen resources of all kinds, a few constraints between them, and failed starts."""

    def __init__(self, seed: int) -> None:
        self.draw = draw = random.Random(seed)  # noqa: S311 - the same cluster each time
        self.members: dict[str, list[str]] = {}
        self.constraint_ids: list[str] = []
        resources = [self._resource(f"r{number}") for number in range(12)]
        resources.insert(draw.randrange(len(resources)), FENCE_DEVICE)
        constraints = "".join(self._constraints())
        self.primitives = [name for names in self.members.values() for name in names]
        self.failures = [
            (name, node) for name in draw.sample(self.primitives, 5) for node in draw.sample(NODES, draw.randint(1, 3))
        ]
        self.failures.append(("orphan", draw.choice(NODES)))
        text = cib("".join(resources), constraints, self.failures, stickiness=draw.choice([0, 1, 100]))
        scores = pairs("scores", "instance_attributes", {f"master-{name}": 10 for name in self.primitives})
        self.text = text.replace('uname="elm"/>', f'uname="elm">{scores}</node>')

    def _resource(self, name: str) -> str:
        kind = self.draw.choice(["primitive", "primitive", "group", "group", "clone", "promotable"])
        meta = {"priority": 1} if self.draw.random() < 0.15 else {}
        if kind == "primitive":
            self.members[name] = [name]
            return primitive(name, inner=pairs(name, "meta_attributes", meta))
        self.members[name] = [f"{name}_a", f"{name}_b"] if kind == "group" else [f"{name}_a"]
        if kind != "group":
            meta |= {"clone-max": self.draw.choice([2, 3]), "promotable": kind == "promotable", "interleave": True}
        tag, inner = "group" if kind == "group" else "clone", "".join(map(primitive, self.members[name]))
        return f'<{tag} id="{name}">{pairs(name, "meta_attributes", meta)}{inner}</{tag}>'

    def _constraints(self) -> Iterator[str]:
        draw, share_with_homes = self.draw, self.draw.choice([0.3, 0.9])
        for name in self.members:
            if draw.random() < share_with_homes:
                score = draw.choice(["50", "50", "500", "-INFINITY"])
                yield self._constraint("rsc_location", f'rsc="{name}" node="{draw.choice(NODES)}" score="{score}"')
        for _ in range(3):
            first, then = draw.sample([*self.members], 2)
            score = draw.choice(["INFINITY", "INFINITY", "70", "-INFINITY"])
            yield self._constraint("rsc_colocation", f'rsc="{then}" with-rsc="{first}" score="{score}"')
        for _ in range(2):
            first, then = sorted(draw.sample([*self.members], 2))
            yield self._constraint("rsc_order", f'first="{first}" then="{then}"')

    def _constraint(self, tag: str, attributes: str) -> str:
        self.constraint_ids.append(f"c{len(self.constraint_ids)}")
        return f'<{tag} id="{self.constraint_ids[-1]}" {attributes}/>'

    def action(self) -> Action:
        draw = self.draw
        (top, other), node = draw.sample([*self.members], 2), draw.choice(NODES)
        choices = {
            Action(Verb.CLEAR_FAILURES, *draw.choice(self.failures)): 4,
            Action(Verb.CLEAR_FAILURES, draw.choice(self.failures)[0]): 4,
            Action(Verb.BAN, top, node): 3,
            Action(Verb.CLEAR_BANS, top): 1,
            Action(Verb.REMOVE_CONSTRAINT, name=draw.choice(self.constraint_ids)): 3,
            Action(Verb.SET_META, top, name="target-role", value=draw.choice(["Stopped", "Started"])): 2,
            Action(Verb.SET_META, top, name="is-managed", value=draw.choice(["true", "false"])): 1,
            Action(Verb.SET_NODE_ATTRIBUTE, node=node, name="standby", value=draw.choice(["on", "off"])): 1,
            Action(Verb.ADD_COLOCATION, top, name=other): 0.5,
            Action(Verb.CLEAR_FAILURES): 0.2,
        }
        return draw.choices([*choices], [*choices.values()])[0]


def states_after(
    text: str, steps: Sequence[Sequence[Action]], *, in_parts: bool, names: Sequence[str] = ()
) -> tuple[list[object], list[SettledCluster]]:
    """Return all that a plan can learn of the state after each of `steps`, and the states themselves."""
    with mock.patch.object(settled_cluster, "_MANY_RESOURCES", 0 if in_parts else 10**6):
        state = settled(scheduled(parse(text.encode()).root, NOW))
        seen, states = [], []
        for actions in steps:
            before, after = state, state.after(actions)
            state = after or state
            obstacles = [
                obstacles_on(state, [name], node) for name in names if not state.serves(name) for node in NODES
            ]
            seen.append(
                (
                    after is None,
                    after is before,
                    state.is_certain,
                    state.places,
                    state.operations,
                    state.failures,
                    obstacles,
                )
            )
            states.append(state)
        return seen, states


def check_seeds(seeds: range) -> None:
    partial_runs = 0
    for seed in seeds:
        cluster = DrawnCluster(seed)
        steps = [[cluster.action() for _ in range(cluster.draw.choice([1, 1, 2]))] for _ in range(6)]
        expected, _ = states_after(cluster.text, steps, in_parts=False, names=cluster.primitives)
        seen, states = states_after(cluster.text, steps, in_parts=True, names=cluster.primitives)
        assert seen == expected, f"seed {seed}"
        partial_runs += sum(len(state.last_run.cluster.resources) < len(state.resources) for state in set(states))
    assert partial_runs > len(seeds)


def test_drawn_steps_on_drawn_clusters_end_alike() -> None:
    check_seeds(range(4))


@pytest.mark.long
@pytest.mark.in_turns
@pytest.mark.parametrize("first_seed", range(100, 400, 15))
def test_many_drawn_steps_end_alike(first_seed: int) -> None:
    check_seeds(range(first_seed, first_seed + 15))


def home(name: str, node: str) -> str:
    return f'<rsc_location id="{name}-home" rsc="{name}" node="{node}" score="50"/>'


def last_state(text: str, *actions: Action) -> SettledCluster:
    seen, states = states_after(text, [actions], in_parts=True)
    assert seen == states_after(text, [actions], in_parts=False)[0]
    return states[-1]


ALL_FAILED = [("web", node) for node in NODES]
CLEAN_UP = Action(Verb.CLEAR_FAILURES, "web")
HOMES = home("fence", "elm") + home("db", "fir")


def test_only_connected_resources_are_scheduled_but_the_others_count_as_load() -> None:
    state = last_state(cib(FENCE_DEVICE + primitive("db") + primitive("web"), HOMES, ALL_FAILED), CLEAN_UP)
    assert state.places["web"] == {"oak": False}
    assert [each.id for each in state.last_run.cluster.resources] == ["fence", "web"]
    assert [each.id for each in state.cluster.resources] == ["fence", "db", "web"]


def test_a_later_resource_that_was_placed_by_load_gives_way() -> None:
    resources = FENCE_DEVICE + primitive("web") + primitive("db")
    state = last_state(cib(resources, home("fence", "elm") + home("web", "fir"), ALL_FAILED), CLEAN_UP)
    assert state.operations[-3:] == (("stop", "db", "fir"), ("start", "web", "fir"), ("start", "db", "oak"))


def test_a_rule_on_the_fail_count_of_another_resource_is_followed() -> None:
    rule = '<rule id="r" score="-INFINITY"><expression id="e" attribute="fail-count-web#start_0" operation="defined"/></rule>'
    constraints = f'{HOMES}<rsc_location id="shy" rsc="db">{rule}</rsc_location>'
    text = cib(FENCE_DEVICE + primitive("db") + primitive("web"), constraints, ALL_FAILED)
    assert last_state(text, CLEAN_UP).serves("db")


def test_a_constraint_with_a_pattern_frees_all_that_it_matches() -> None:
    ban = '<rsc_location id="ban" rsc-pattern="^(db|web)$" node="fir" score="-INFINITY"/>'
    text = cib(FENCE_DEVICE + primitive("db") + primitive("web"), HOMES + ban, ALL_FAILED)
    state = last_state(text, CLEAN_UP, Action(Verb.REMOVE_CONSTRAINT, name="ban"))
    assert state.places["db"] == {"fir": False}


def test_a_borrowed_setting_changes_for_all_that_use_it() -> None:
    own, borrowed = (
        pairs("web", "meta_attributes", {"target-role": "Stopped"}, "shared"),
        '<meta_attributes id-ref="shared"/>',
    )
    text = cib(FENCE_DEVICE + primitive("db", inner=borrowed) + primitive("web", inner=own), HOMES)
    assert last_state(text, Action(Verb.SET_META, "web", name="target-role", value="Started")).serves("db")


def test_resources_compete_for_capacity_without_any_constraint() -> None:
    needs = pairs("any", "utilization", {"cpu": 1})
    text = cib(
        FENCE_DEVICE + primitive("db", inner=needs) + primitive("web", inner=needs),
        HOMES,
        options={"placement-strategy": "utilization"},
    )
    text = text.replace('uname="fir"/>', f'uname="fir">{needs}</node>')
    assert last_state(text, Action(Verb.BAN, "db", "fir")).serves("web")
