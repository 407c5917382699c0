"""A typed command becomes the actions that its tool would carry out, however it is spelt or wrapped."""

import pytest

from ha_report.common.command_effects import Effect
from ha_report.knowledge.actions import Action, Verb
from parsers.text.steps import steps_in
from tests.support.each_row import for_each

STANDBY = Action(Verb.SET_NODE_ATTRIBUTE, node="ash", name="standby", value="on")
DISABLE = Action(Verb.SET_META, "web", name="target-role", value="Stopped")
BAN_HERE = Action(Verb.BAN, "web")
PREFER = Action(Verb.PREFER, "web", "elm")
CLEAN_UP = Action(Verb.CLEAR_FAILURES, "web", "ash")
MAINTENANCE = Action(Verb.SET_PROPERTY, name="maintenance-mode", value="true")


def changes_in(line):
    return [step for step in steps_in([f"[root@elm ~]# {line}"]) if step.is_change]


def deeply(action):
    return [action, action._replace(verb=Verb.SET_META_OF_MEMBERS)]


@for_each(
    [
        ("pcs cluster standby ash", [STANDBY]),
        ("crm node standby ash elm", [STANDBY, STANDBY._replace(node="elm")]),
        ("crm node standby ash reboot", [STANDBY._replace(verb=Verb.SET_TRANSIENT_ATTRIBUTE)]),
        ("crm node standby ash off", [STANDBY._replace(value="off")]),
        ("crm node standby ash on reboot", [STANDBY._replace(verb=Verb.SET_TRANSIENT_ATTRIBUTE)]),
        ("crm node maintenance ash off", [STANDBY._replace(name="maintenance", value="off")]),
        ("crm -wF resource move web elm", [BAN_HERE, PREFER]),
        ("crm_standby -U ash -v on", [STANDBY]),
        ("crm_attribute --node=ash -n standby --update on", [STANDBY]),
        ("crm_attribute -N ash -n standby -v on -l reboot", [STANDBY._replace(verb=Verb.SET_TRANSIENT_ATTRIBUTE)]),
        ("attrd_updater -D -n standby -N ash", [Action(Verb.DELETE_TRANSIENT_ATTRIBUTE, node="ash", name="standby")]),
        ("pcs node attribute ash standby=on", [STANDBY]),
        ("pcs node unmaintenance ash", [STANDBY._replace(name="maintenance", value=None)]),
        ("crm node ready ash", [STANDBY._replace(name="maintenance", value="off")]),
        ("crm -w res stop web", deeply(DISABLE)),
        ("crm_resource -mr web -p target-role -v Stopped", deeply(DISABLE)),
        ("pcs resource update web meta target-role=Stopped", [DISABLE]),
        ("crm resource meta web delete target-role", [DISABLE._replace(value=None)]),
        ("crm resource demote web", deeply(DISABLE._replace(value="Unpromoted"))),
        ("crm resource maintenance web", [DISABLE._replace(name="maintenance", value="true")]),
        ("pcs resource move web", [BAN_HERE]),
        ("crm resource move web force", [BAN_HERE]),
        ("crm_resource -M -r web", [BAN_HERE]),
        ("crm_resource --move -r web -N elm --force", [BAN_HERE, PREFER]),
        ("crm resource migrate web elm PT5M", [PREFER._replace(value="PT5M")]),
        ("pcs resource ban web ash --promoted", [Action(Verb.BAN, "web", "ash", "Promoted")]),
        ("pcs resource clear web --expired", [Action(Verb.CLEAR_BANS, "web", value="expired")]),
        ("crm_resource -U -r web", [Action(Verb.CLEAR_BANS, "web")]),
        ("crm conf del cli-ban-web-on-ash", [Action(Verb.REMOVE_CONSTRAINT, name="cli-ban-web-on-ash")]),
        ("crm configure location no-ash web -inf: ash", [Action(Verb.ADD_BAN_CONSTRAINT, "web", "ash", "no-ash")]),
        (
            "pcs constraint location add no-ash web ash -INFINITY",
            [Action(Verb.ADD_BAN_CONSTRAINT, "web", "ash", "no-ash")],
        ),
        ("pcs resource cleanup web --node ash", [CLEAN_UP]),
        ("pcs resource failcount reset web ash", [CLEAN_UP]),
        ("crm resource failcount web delete ash", [CLEAN_UP]),
        ("crm_failcount -D -r web -N ash", [CLEAN_UP]),
        ("crm_resource -P", [Action(Verb.REPROBE)]),
        ("crm maintenance on", [MAINTENANCE]),
        ("crm_attribute -n maintenance-mode -v true", [MAINTENANCE]),
        ("pcs property unset maintenance-mode", [MAINTENANCE._replace(value=None)]),
    ]
)
def test_a_command_asks_for_what_its_tool_would_do(row):
    line, actions = row
    [step] = changes_in(line)
    assert list(step.meaning.actions) == actions


@pytest.mark.parametrize(
    ("line", "host"),
    [
        ("sudo -u root -- pcs node standby ash", "elm"),
        ("ssh -p 22 oak -- pcs node standby ash 2>&1 | tee -a log", "oak"),
        ("ssh -t root@oak 'date; sudo pcs node standby ash' | head", "oak"),
        ("echo 'a; b' && bash -c \"pcs node standby 'ash'\"", "elm"),
        ("yes | LANG=C pcs node standby ash  # it's a test", "elm"),
    ],
)
def test_a_command_is_found_as_a_shell_would_find_it(line, host):
    assert [(step.host, step.command) for step in changes_in(line)] == [(host, "pcs node standby ash")]


@pytest.mark.parametrize(
    "line",
    [
        "pcs resource relocate run",
        "./failover.sh",
        "pcs node standby $n",
        "crm_resource -r web --new-option",
        "pcs resource disable web --new-option",
        "pcs property set maintenance-mode=true --new-option",
        "pcs constraint location regexp%web.* avoids ash",
        "crm node standby ash --new-option",
        "crm resource move web elm tomorrow",
        "crm -f failover.crm",
        "crm_failcount -r web -v 3",
    ],
)
def test_a_change_that_is_not_understood_is_kept(line):
    assert [step.effect for step in changes_in(line)] == [Effect.UNKNOWN]


@pytest.mark.parametrize(
    "line",
    [
        "echo 'pcs node standby ash'",
        "CIB_file=copy.xml pcs node standby ash",
        "crm_attribute -N ash -n standby -G",
        "crm_resource -r web --meta -g target-role",
        "pcs resource failcount show web",
        "pcs resource config web | grep -i stop",
        "crm st",
        "crm --cib=test node standby ash",
        "pcs node attribute ash --name standby",
        "crm configure show",
    ],
)
def test_a_question_or_a_rehearsal_is_no_change(line):
    assert changes_in(line) == []
