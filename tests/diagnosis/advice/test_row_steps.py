"""A row's list becomes steps with their machines and blanks, and a site's commands are subject to the guard on data."""

import pytest

from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import for_this_cluster, networking
from ha_report.diagnosis.advice.symptom_steps import expand_steps
from ha_report.knowledge.actions import Place
from ha_report.knowledge.base import built_in_symptoms
from ha_report.knowledge.row_steps import parse_steps
from ha_report.results.step import Purpose, StepKind, commands_in, lines_of
from tests.copies.lost_replica import LOST
from tests.copies.replicated_clusters import cluster
from tests.diagnosis.advice.all_commands import commands_for, fixed_commands
from tests.diagnosis.advice.clusters import data_with
from tests.diagnosis.advice.safe_commands import has_unmarked_gap
from tests.knowledge.manual import DAEMON, ran, written
from tests.support.timed_logs import line, logs
from tests.vendors.vendor_clusters import result

DISKS = {"run": "system.disks"}
LACKS_VALUE = {"run": "system.disk"}


def expanded(*entries, **names):
    return [*expand_steps(data_with("2.1.5", "pcs"), parse_steps(entries), {"resource": "r_app", **names})]


def test_marked_sentences_give_steps_their_kind_and_purpose():
    steps = expanded({"search": "Look:"}, DISKS, {"caution": "Do not."}, "Fix.", {"prevent": "Watch."})
    assert [(step.kind, step.purpose) for step in steps] == [
        (StepKind.SEARCH, Purpose.REPAIR),
        (StepKind.CAUTION, Purpose.REPAIR),
        (StepKind.TASK, Purpose.REPAIR),
        (StepKind.TASK, Purpose.PREVENT),
    ]


@pytest.mark.parametrize(
    ("command", "lines"), [(DISKS, ("A.", "B:", "$ lsblk", "Or: C.")), (LACKS_VALUE, ("A.", "C."))]
)
def test_an_alternative_joins_its_step_or_takes_its_place(command, lines):
    steps = expanded("A.", "B:", command, {"or": "C."})
    assert (len(steps), lines_of(steps)) == (2, lines)


@pytest.mark.parametrize(
    ("sentence", "entry", "machine"),
    [
        ("Compare the source with the standby:", DISKS, ()),
        ("On {node}, compare with the standby:", DISKS, ("source",)),
        ("Look for {node} on {peer}:", DISKS, ("standby",)),
        ("Look on each node:", DISKS, Place.EACH_NODE),
        ("Look on the remote node:", DISKS, Place.UNKNOWN),
        ("Look on {node}:", DISKS | {"on": "{peer}"}, ("standby",)),
        ("Look on {node}:", DISKS | {"on": "{missing}"}, Place.UNKNOWN),
        ("Look on {node}:", {"advice": "watch"}, Place.ANY_NODE),
        ("Look on {node}:", {"advice": "watch", "on": "each node"}, Place.EACH_NODE),
        ("Look on {node}:", {"advice": "validate", "arguments": ["r_app"]}, ("source",)),
        ("Look for {node}:", {"run": "cluster_daemons.qnetd_clients"}, Place.QUORUM_SERVER),
    ],
)
def test_the_machine_comes_from_the_row_and_not_from_the_names_of_nodes(sentence, entry, machine):
    [command] = commands_in(expanded(sentence, entry, node="source", peer="standby"))
    assert (command.place or command.nodes) == machine


@pytest.mark.parametrize(
    ("name", "value", "blanks"),
    [
        ("a", "gcomm://NODE1,NODE2", ("NODE1", "NODE2")),
        ("a", "NAME|NAME", ("NAME",)),
        ("a", "{nic|INTERFACE}", ("INTERFACE",)),
        ("a", "{node|NODE}", ()),
        ("a", "NO", ()),
        ("SID", "SYSTEM_ID", ("SYSTEM_ID",)),
        ("NAME", "VALUE", ("NAME", "VALUE")),
    ],
)
def test_an_example_is_a_blank_and_a_value_from_the_files_is_not(name, value, blanks):
    entry = {"advice": "set_parameter", "arguments": ["{resource}", name, value]}
    [command] = commands_in(expanded("Set it:", entry, node="NODE1"))
    assert command.blanks == blanks


@pytest.mark.parametrize("names", [{}, {"ip": None}, {"ip": ""}, {"ip": Phrase("its address")}])
def test_a_slot_without_a_value_becomes_a_blank(names):
    command = networking.OTHER_HOLDER.fill(nic="NIC", **names)
    assert (command.text, command.blanks) == ("arping -D -c 3 -I NIC IP", ("IP",))


def test_advice_is_left_out_if_an_argument_is_empty():
    assert expanded("Set it:", {"advice": "set_parameter", "arguments": ["{resource}", "a", "{missing|}"]}) == []


def test_no_command_can_be_pasted_while_it_lacks_a_value():
    rows = [step for symptom in built_in_symptoms() for step in symptom.steps]
    steps = expand_steps(data_with("2.1.5", "pcs"), rows, {"resource": "r_app", "node": "red"})
    commands = (*fixed_commands(), *commands_for("2.1.5"), *commands_in(steps))
    assert [command.text for command in commands if has_unmarked_gap(command)] == []


@pytest.mark.parametrize(("agent", "effect"), [("docker", "side effects"), ("podman", "reads")])
def test_a_query_of_containers_has_the_effect_of_its_program(agent, effect):
    [command] = commands_in(expanded({"run": "containers.containers"}, agent_type=agent))
    assert command.effect == effect


def test_a_sites_command_is_spelt_for_init_scripts():
    steps = expanded("Restart:", {"command": "systemctl restart {unit}", "effect": "changes"}, unit="a b")
    assert lines_of(for_this_cluster(data_with("1.1.7", None), steps)) == ("Restart:", "$ service 'a b' restart")


def newer_copy_on_node01(*log):
    switch = [result(600, "demote", "db"), result(602, "stop", "db"), result(700, "promote", "db", "node02")]
    return cluster("pgsql", "standby Promoted", log=[*LOST, *switch, *log], parameters="pgdata=/srv/db")


@pytest.mark.parametrize(("effect", "label"), [("reads", "reads"), ("changes", "destroys"), ("interrupts", "destroys")])
def test_a_newer_copy_is_saved_before_a_sites_command_that_does_more_than_read(tmp_path, effect, label):
    with logs(tmp_path, newer_copy_on_node01()) as data:
        steps = for_this_cluster(data, expanded("Run:", {"command": "/opt/rejoin", "effect": effect}))
        assert for_this_cluster(data, steps) == steps
    *saving, last = steps
    assert [step.purpose for step in saving] == ([] if effect == "reads" else [Purpose.PROTECT])
    assert last.commands[0].effect == label


def test_the_report_guards_the_command_of_a_sites_file(tmp_path):
    row = DAEMON.replace('"ping -c 3 {peer}", effect = "reads"', '"/opt/rejoin {peer}", effect = "changes"')
    site = written(tmp_path / "site/mirror.toml", row).parent
    for name, lines in newer_copy_on_node01(line(1790, "mirrord[412]: giving up on peer node01", "node02")).items():
        written(tmp_path / "in" / name, "\n".join(lines) + "\n")
    text = " ".join(ran("show", "--all", "--knowledge", site, tmp_path / "in").output.split())
    assert text.index("$ cp -aL /srv/db ") < text.index("[on node02, can destroy data] $ /opt/rejoin node01")


def test_the_command_rules_shows_an_alternative(tmp_path):
    row = DAEMON.replace('"reads" }', '"reads" }, { or = "Ask its owner." }')
    site = written(tmp_path / "mirror.toml", row).parent
    assert "$ ping -c 3 <PEER>\n  Or: Ask its owner.\n" in ran("rules", "--knowledge", site, "mirrord-peer-lost").output
