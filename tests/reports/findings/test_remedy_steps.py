"""The remedy as numbered steps: each command with its machine and its effect."""

import re

import pytest

from ha_report.diagnosis.advice.command_type import Command
from ha_report.knowledge.base import commands
from ha_report.views.build_report import build_report
from reports.findings.remedy_steps import (
    PLACEHOLDERS,
    RemedyStep,
    group_under_headings,
    numbered_steps,
    remedy_steps,
)
from reports.html.page import render
from reports.text.language import language_of
from tests.reports.sample_data import NO_ROUTE, VERSION, nic_none, of_rule

NODES = ("node01", "node02")


def marks(sentence, command):
    [step] = remedy_steps((sentence, command), NODES)
    return step.commands[0].labels


def test_a_sentence_has_the_commands_that_follow_it():
    steps = remedy_steps(("Do this:", Command("a"), Command("b"), "Then that."), NODES)
    assert [(step.sentence, [command.text for command in step.commands]) for step in steps] == [
        ("Do this:", ["a", "b"]),
        ("Then that.", []),
    ]


@pytest.mark.parametrize(
    ("sentence", "command", "expected"),
    [
        ("Look:", Command("df -h", node="node01"), ("on node01", "reads only")),
        ("See on node02 what has the port:", Command("fuser -n tcp 80"), ("on node02", "reads only")),
        ("Start the cluster on each node:", Command("systemctl start x", "changes"), ("on each node", "makes changes")),
        ("See which links are up:", Command("corosync-cfgtool -s"), ("on each node", "reads only")),
        ("From another machine:", Command("ping node"), ("reads only",)),
        ("End the standby of node02:", Command("crm node online node02", "changes"), ("on any online node", "makes changes")),
        ("This powers node02 off:", Command("stonith_admin --reboot node02", "powers off"),
         ("on any online node", "powers a node off")),
    ],
)  # fmt: skip
def test_a_command_names_its_machine_and_its_effect(sentence, command, expected):
    assert marks(sentence, command) == expected


@pytest.mark.parametrize(
    ("rule", "sentence", "command", "machine"),
    [
        ("start-failed", "See what is on the device:", "blkid /dev/sdb1", "on node02"),
        ("start-failed", "This must print HTML:", "curl -s http://localhost/", "on node02"),
        ("start-failed", "On the other node, connect again:", "drbdadm connect r0", None),
        ("start-failed", "From another machine:", "ping -c 3 192.0.2.50", None),
        ("fencing-failed", "See what answers there:", "openssl s_client -connect 192.0.2.9:443", "on any online node"),
        ("fencing-failed", "This must print a path:", "command -v telnet", None),
    ],
)
def test_commands_run_where_it_failed_unless_their_sentence_says_where(rule, sentence, command, machine):
    finding = of_rule(NO_ROUTE, rule, remedy=(sentence, Command(command)))
    step, *_ = numbered_steps(finding, NODES)
    assert step.commands[0].machine == machine


@pytest.mark.parametrize(("code", "label"), [("en", "on node01, reads only"), ("ja", "実行ノード: node01（参照のみ）")])
def test_each_language_joins_machine_and_effect_its_own_way(code, label):
    [step] = remedy_steps(("On node01:", Command("ip address")), NODES)
    assert [language_of(code).text(mark) for mark in step.commands[0].inline_labels] == [label]


def test_a_command_without_an_origin_promises_nothing():
    assert marks("On node01:", "$ rm -rf x") == ()


@pytest.mark.parametrize(
    ("step", "expected"),
    [
        ("crm_resource --cleanup --resource r_ip", "Check that r_ip is running and no failed action is listed."),
        ("crm node online node01", "Check that r_ip is running."),
    ],
)
def test_the_verification_expects_no_failed_action_only_after_a_clean_up(step, expected):
    finding = NO_ROUTE._replace(remedy=("Do:", Command(step, "changes")), verify=(Command("crm_mon -1rf"),))
    assert [step.sentence for step in numbered_steps(finding, NODES)] == ["Do:", expected]


def test_a_finding_with_a_check_of_its_own_has_no_second_one():
    verify = ("It must be free:", Command("ss"), Command("crm_mon -1rf"))
    [step] = numbered_steps(NO_ROUTE._replace(remedy=(), verify=verify), NODES)
    assert (step.sentence, [command.text for command in step.commands]) == ("It must be free:", ["ss"])


@pytest.mark.parametrize(("command", "word"), [("corosync-quorumtool -s", "quorate"), ("readlink -f /srv", "fault")])
def test_a_command_that_comes_alone_gets_a_sentence(command, word):
    remedy, verification = numbered_steps(NO_ROUTE._replace(remedy=(Command("df"),), verify=(Command(command),)), NODES)
    assert remedy.sentence
    assert word in verification.sentence


@pytest.mark.parametrize(
    ("command", "placeholders"),
    [
        ("ip address add ADDRESS/PREFIX dev INTERFACE", ["ADDRESS", "PREFIX", "INTERFACE"]),
        ("pcs resource update db pgdata=PGDATA", ["PGDATA"]),
        ("cat PGDATA/PG_VERSION", ["PGDATA"]),
        ("TZ=UTC grep -E 'ERROR|NAME' /usr/sap/HA1/KEY/x", []),
        ("PATH=/sbin crm_resource --resource DISK --node NAME", []),
    ],
)
def test_a_placeholder_is_marked_and_makes_its_command_a_comment(command, placeholders):
    [step] = remedy_steps(("Do:", Command(command)), ("NAME",), resource="DISK")
    [found] = step.commands
    assert found.pieces[1::2] == placeholders
    assert "".join(found.pieces) == command
    assert found.paste_safe_text == (f"# {command}" if placeholders else command)
    assert any(mark.startswith("replace ") for mark in found.labels) == bool(placeholders)


def test_every_word_that_a_stock_command_has_in_place_of_a_value_is_known_as_a_placeholder():
    words = {word for shell in commands().values() for word in re.findall(r"\|([A-Z_]+)\}", shell.command)}
    assert "DEVICE" in words
    assert words <= PLACEHOLDERS


def test_one_switch_chooses_between_crm_and_pcs():
    both = ("Set it:", Command("crm resource param x", "changes"), Command("pcs resource update x", "changes"))
    page = render(build_report(nic_none(), [NO_ROUTE._replace(remedy=both)] * 2, version=VERSION))
    assert page.count('name="shell"') == 2
    assert page.count('class="command for-crm"') == page.count('class="command for-pcs"') > 0
    alone = render(build_report(nic_none(), [NO_ROUTE._replace(remedy=both[:2])], version=VERSION))
    assert 'name="shell"' not in alone
    assert "for-crm" not in alone[alone.index("<main") :]


@pytest.mark.parametrize(
    ("kinds", "expected"),
    [
        (
            "restore fix restore verify",
            {"To restore the service": 1, "To fix the cause": 1, "Further steps": 1, "Verify": 1},
        ),
        (
            "fix restore fix restore fix verify",
            {"To fix the cause": 1, "To restore the service": 1, "Further steps": 3, "Verify": 1},
        ),
    ],
)
def test_no_heading_repeats_and_no_step_moves(kinds, expected):
    steps = [RemedyStep("Do this.", (), kind, number) for number, kind in enumerate(kinds.split(), 1)]
    assert [(heading, len(run)) for heading, run in group_under_headings(steps)] == list(expected.items())
    assert [step for _, run in group_under_headings(steps) for step in run] == steps
