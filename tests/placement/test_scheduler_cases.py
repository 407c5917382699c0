"""The evaluation of a CIB agrees with Pacemaker's own scheduler on its test data."""

import re
import tarfile
from collections import Counter, defaultdict
from datetime import UTC, datetime
from functools import cache
from pathlib import PurePath

import pytest

from ha_report.cluster.model.core import base_name
from ha_report.placement.assignment.blocked import find_blocks
from ha_report.placement.cib.nodes import can_fence
from ha_report.placement.cib.values import score_of
from ha_report.placement.model import ResourceKind, Role
from ha_report.placement.schedule import evaluate
from parsers.text import xml_tree

SCORE = re.compile(r"pcmk__primitive_assign: (\S+) allocation score on (\S+): (\S+)")
ACTION = re.compile(r"  \* (Start|Stop|Move|Migrate|Recover|Restart|Promote) +(\S+) +\( *(.*?) *\)(.*)")
PROMOTION_SCORE = re.compile(r"^(\S+) promotion score.* on (?!none:|no node:).+: (\S+)$", re.MULTILINE)
FENCING = re.compile(r"  \* Fence \((?:reboot|off)\) (\S+) '")
ROLES = {"Promoted", "Unpromoted", "Stopped", "Started", "->"}
# The cases in which ha-report is known to differ, and in what.
DIFFERENT = {
    # Its passwords are masked.  The scheduler takes that for a change of the parameters, ha-report does not.
    "remote-connection-shutdown": {"scores", "moves"},
    # Neither promotes the instances of app.  The scheduler prints their scores all the same.
    "bundle-interleave-down": {"promotion scores"},
    # A promotion waits for a colocated resource that cannot start.  ha-report only knows that of orders.
    "promoted-with-blocked": {"promotions"},
}
# The options of cts-scheduler: these cases are evaluated for another time than now.
TIMES = {
    "date-1": datetime(2005, 1, 20, tzinfo=UTC),
    "date-2": datetime(2005, 1, 20, 12, 30, tzinfo=UTC),
    "date-3": datetime(2005, 1, 20, 11, 30, tzinfo=UTC),
}


CASES = 854


@cache
def cases_in(path):
    """Return the name of each case, and its files by their endings."""
    texts = defaultdict(dict)
    with tarfile.open(path) as archive:
        for member in archive:
            if member.isfile():
                name = PurePath(member.name)
                texts[name.stem][name.suffix] = archive.extractfile(member).read()
    return list(texts.items())


def expected_scores(text):
    """Return the score of each instance on each node.

    The scheduler prints a few twice, before and after the other instances have a node: then both count.
    """
    found = defaultdict(set)
    for name, node, score in SCORE.findall(text):
        found[name, node].add(score_of(score))
    return found


def wrong_scores(text, moment, assigner):
    names = {node.id: node.name for node in moment.nodes}
    found = {
        (resource.id, names[node]): score for (resource, node), score in assigner.scores.items() if not resource.removed
    }
    return [
        (pair, found.get(pair), scores)
        for pair, scores in expected_scores(text).items()
        if found.get(pair) not in scores
    ]


def wrong_promotion_scores(text, moment):
    found = {resource.id: resource.promotion_priority for resource in all_resources(moment)}
    return [
        (name, found.get(name), score)
        for name, score in PROMOTION_SCORE.findall(text)
        if found.get(name) != score_of(score)
    ]


def all_resources(moment):
    return [inner for outer in moment.resources for inner in outer.walk()]


def expected_changes(text):
    """Return what changes its node: resource, node before and after; a start that is blocked changes nothing."""
    changes = Counter()
    for kind, name, places, reason in ACTION.findall(text):
        nodes = [word for word in places.split() if word not in ROLES]
        if kind == "Stop":
            changes[base_name(name), nodes[-1], None] += 1
        elif "blocked" in reason and not (kind == "Promote" and "colocation" in reason):  # it starts, and waits then
            continue
        elif kind == "Start" or places.startswith("Stopped ->"):
            changes[base_name(name), None, nodes[-1]] += 1
        elif len(set(nodes)) > 1:
            changes[base_name(name), nodes[0], nodes[1]] += 1
    return changes


def found_changes(moment, blocks):
    changes = Counter()
    for resource in all_resources(moment):
        if resource.kind != ResourceKind.PRIMITIVE:
            continue
        target = resource.assigned_to if resource.next_role != Role.STOPPED and resource not in blocks.starts else None
        name, current = base_name(resource.id), resource.current_node
        if target is None:
            changes.update((name, node.name, None) for node in resource.active_on)
        elif current is not target:
            changes[name, current.name if current else None, target.name] += 1
    return changes


def expected_promotions(text):
    return Counter(
        (base_name(name), places.split()[-1])
        for _, name, places, reason in ACTION.findall(text)
        if "-> Promoted" in places and not places.startswith("Promoted") and "blocked" not in reason
    )


def found_promotions(moment, blocks):
    return Counter(
        (base_name(resource.id), resource.assigned_to.name)
        for resource in all_resources(moment)
        if resource.kind == ResourceKind.PRIMITIVE
        and resource.role != Role.PROMOTED
        and blocks.will_be_promoted(resource)
    )


def wrong_fencings(text, moment):
    """Return the cluster nodes that only one of the two fences."""
    found = {node.name for node in moment.nodes if node.unclean and can_fence(moment, node)}
    return (found ^ set(FENCING.findall(text))) - {node.name for node in moment.nodes if node.is_remote}


def difference(found, expected):
    return (found - expected) + (expected - found)


@pytest.mark.long
def test_all_cases_are_compared(scheduler_cases):
    cases = cases_in(scheduler_cases)
    assert len(cases) == CASES
    assert sum(len(expected_scores(files[".scores"].decode())) for _, files in cases) > 30_000


def differences_from_pacemaker(name, files):
    root = xml_tree.parse(files[".xml"]).root
    root.attrib.pop("crm_feature_set", None)  # the results are those of the newest scheduler, whoever wrote the CIB
    moment, assigner = evaluate(root, TIMES.get(name))
    blocks, scores = find_blocks(moment), files[".scores"].decode()
    actions = files[".summary"].decode().partition("Transition Summary:")[2].partition("\n\n")[0]
    wrong = {
        "scores": wrong_scores(scores, moment, assigner),
        "promotion scores": wrong_promotion_scores(scores, moment),
        "moves": difference(found_changes(moment, blocks), expected_changes(actions)),
        "promotions": difference(found_promotions(moment, blocks), expected_promotions(actions)),
        "fencings": wrong_fencings(actions, moment),
    }
    return {subject: difference for subject, difference in wrong.items() if difference}


@pytest.mark.long
def test_scores_moves_promotions_and_fencings_are_those_of_pacemaker(scheduler_cases):
    found = {name: differences_from_pacemaker(name, files) for name, files in cases_in(scheduler_cases)}
    assert {name: wrong for name, wrong in found.items() if wrong.keys() != DIFFERENT.get(name, set())} == {}
