"""The actions that we read in a command give the settings that the real tool writes, or else say "unknown".

The commands are drawn from the tools' own usage.  A seed takes every second form, as each takes half a second.
"""

import re
from random import Random

import pytest

from ha_report.knowledge.actions import Verb
from ha_report.knowledge.typed_commands import meaning_of
from tests.transcripts.real_tools.scratch_cluster import (
    CIB,
    LOCAL_NODE,
    NODES,
    PRIMITIVES,
    Location,
    run_each,
    set_value,
    settings_in,
)
from tests.transcripts.real_tools.usage import drawn, forms_in_usage

pytestmark = [pytest.mark.commands, pytest.mark.long]
MAY_BE_UNKNOWN = re.compile(r" (?:rule|clone|promotable|defaults|rsc_defaults)\b")
# Forms that a draw may miss, and that were once read wrongly.
KNOWN_TRAPS = (
    "crm -F resource move web P01APP2",
    "crm resource move web P01APP2",
    "crm resource ban web PT1H",
    "crm -F configure property maintenance-mode=true",
    "crm node online elm",
    "crm node standby elm",
    "crm node standby elm reboot",
    "pcs constraint location web prefers ash=-INFINITY",
    "pcs constraint location web avoids ash=-INFINITY",
    "pcs constraint location web avoids ash=1000000",
    "pcs constraint location db prefers P01APP2",
    "pcs constraint location web rule score=-INFINITY #uname eq ash",
    "pcs resource create new ocf:pacemaker:Dummy --disabled",
    "pcs resource defaults update target-role=Stopped",
)


@pytest.fixture(scope="module")
def forms(tmp_path_factory):
    return forms_in_usage(tmp_path_factory.mktemp("usage"))


def actions_in(words):
    meaning = meaning_of(*words)
    if meaning is None:
        return []
    if meaning.is_local or meaning.is_for_all_nodes:
        nodes = [LOCAL_NODE] if meaning.is_local else NODES
        return [action._replace(node=node) for action in meaning.all_actions for node in nodes]
    return list(meaning.all_actions)


def remove_locations(settings, is_meant):
    for key, value in list(settings.items()):
        if key[0] == "location" and is_meant(key[1], value):
            del settings[key]


def apply_to_locations(settings, action):
    resource, node = action.resource, action.node
    of_move = {"is_for_promoted_role": action.name == "Promoted", "expires": action.value is not None}
    match action.verb:
        case Verb.BAN:
            node = node or LOCAL_NODE  # where all resources run
            settings["location", f"cli-ban-{resource}-on-{node}"] = Location(resource, node, is_ban=True, **of_move)
        case Verb.PREFER:
            settings.pop(("location", f"cli-ban-{resource}-on-{node}"), None)
            settings["location", f"cli-prefer-{resource}"] = Location(resource, node, is_ban=False, **of_move)
        case Verb.ADD_BAN_CONSTRAINT:
            settings["location", action.name] = Location(resource, node, is_ban=True)
        case Verb.CLEAR_BANS if action.value != "expired":
            remove_locations(
                settings, lambda name, row: name.startswith("cli-") and row[:2] == (resource, node or row.node)
            )
        case Verb.REPLACE_LOCATION:
            remove_locations(settings, lambda _, row: row[:2] == (resource, node))
        case Verb.REMOVE_CONSTRAINT:
            settings.pop(("location", action.name), None)
        case Verb.DELETE_RESOURCE:
            remove_locations(settings, lambda _, row: row.resource == resource)


def apply(settings, action):
    """Change `settings` as the comments of `Verb` describe `action`."""
    primitive = PRIMITIVES.get(action.resource, action.resource)
    match action.verb:
        case Verb.SET_NODE_ATTRIBUTE:
            set_value(settings, ("forever", action.node, action.name), action.value)
        case Verb.SET_TRANSIENT_ATTRIBUTE | Verb.DELETE_TRANSIENT_ATTRIBUTE:
            set_value(settings, ("reboot", action.node, action.name), action.value)
        case Verb.END_STANDBY:
            set_value(settings, (action.value, action.node, "standby"), None)
        case Verb.SET_PROPERTY:
            set_value(settings, ("property", action.name), action.value)
        case Verb.SET_META if action.name in ("target-role", "is-managed", "maintenance"):
            set_value(settings, ("meta", primitive, action.name), action.value)
        case Verb.SET_PARAMETER if action.resource == primitive:
            set_value(settings, ("parameter", primitive, action.name), action.value)
        case Verb.DELETE_RESOURCE:
            for key in [key for key in settings if key[1] == primitive]:
                del settings[key]
    apply_to_locations(settings, action)


def difference(words, result):
    """Return how our reading of `words` differs from the tool's `result`; None if it does not."""
    actions, expected = actions_in(words), settings_in(CIB)
    if any(action.verb is Verb.UNKNOWN for action in actions):
        return None if MAY_BE_UNKNOWN.search(" ".join(words)) else "it is not understood"
    if any(action.verb is Verb.DROP_CONFLICTS for action in actions):  # we do not know which of these are left
        for key in expected.keys() - settings_in(result.cib).keys():
            if key[-1] in ("is-managed", "maintenance"):
                del expected[key]
    for action in actions:
        apply(expected, action)
    ours, real = set(expected.items()), set(settings_in(result.cib).items())
    return None if ours == real else f"only we have {ours - real}, only the tool {real - ours}"


def compare(commands, folder):
    """Return how many of the `commands` the tools accept, and fail if we read one of these otherwise."""
    results = zip(commands, run_each(commands, folder), strict=True)
    accepted = [(words, result) for words, result in results if result.status == 0]
    wrong = [f"{' '.join(words)}: {text}" for words, result in accepted if (text := difference(words, result))]
    assert not wrong, "\n".join(wrong)
    return len(accepted)


def test_forms_that_are_easily_misread(tmp_path):
    assert compare([line.split() for line in KNOWN_TRAPS], tmp_path) == len(KNOWN_TRAPS)


@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.sweeps) for seed in range(1, 6))])
def test_a_drawn_command_is_read_as_its_tool_reads_it(forms, seed, tmp_path):
    random = Random(seed)  # noqa: S311 - no secret
    commands = [drawn(form, random) for form in forms[seed % 2 :: 2]]
    assert compare(commands, tmp_path) > len(commands) * 2 / 3
