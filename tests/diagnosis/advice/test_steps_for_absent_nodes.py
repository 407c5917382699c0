"""A node is started, powered on or fenced only if it is away, and a timeout is raised only if that would have helped."""

import pytest

from ha_report.cluster.model.configuration import StackFacts
from ha_report.copies.hana_replication import HanaDatabase, HanaSite
from ha_report.copies.model import Copy
from ha_report.diagnosis.advice import absent_nodes, fencing, hana, missing_votes
from ha_report.diagnosis.advice.adapt_to_cluster import for_this_cluster, heartbeat_restart_steps
from ha_report.diagnosis.advice.membership import copy_corosync_conf
from ha_report.diagnosis.advice.nodes import grant_ticket, lost_node_steps, require_quorum
from ha_report.diagnosis.advice.resources import cleanup
from ha_report.knowledge.actions import Place
from ha_report.results.step import Step
from tests.diagnosis.advice.small_clusters import cluster_of, sentences, texts
from tests.reading.sources import manifest
from tests.support.excerpts import (
    at,
    back,
    corosync,
    fenced,
    line,
    lost,
    result,
    row,
    split,
    stack_started,
    start,
    status,
)

START = "systemctl start pacemaker"
BLUE_OFFLINE = "Online: [ red ]\nOFFLINE: [ blue ]"
BOOT = line(300, "blue", "kernel", "Linux version 6.1.0-9-amd64 (debian-kernel@lists.debian.org) #1 SMP")
AWAY = {"red/crm_mon.txt": status(row("web", "Started red"), nodes=BLUE_OFFLINE)}
UP_BUT_OUTSIDE = AWAY | {"red/messages": lost(100, "blue") + fenced(110, "blue"), "blue/messages": BOOT}

WITH_DEVICE = {
    "red/quorumtool.txt": """Votequorum information
----------------------
Expected votes:   3
Highest expected: 3
Total votes:      2
Quorum:           2
Flags:            Quorate Qdevice

Membership information
----------------------
    Nodeid      Votes    Qdevice Name
         1          1    A,V,NMW red (local)
         0          1            Qdevice
"""
}


def conf(token=3000, more="", quorum=""):
    rows = "".join(f" node {{\n  ring0_addr: {node}\n{more}  name: {node}\n }}\n" for node in ("red", "blue"))
    votes = f"quorum {{\n provider: corosync_votequorum\n {quorum}\n}}\n"
    return {"red/corosync.conf": f"totem {{\n version: 2\n token: {token}\n}}\nnodelist {{\n{rows}}}\n{votes}"}


@pytest.mark.parametrize(
    ("files", "seconds", "advice"),
    [
        (conf(), 8, '"token: 15000"'),
        (conf(), 40, '"token: 60000"'),
        (conf(), 41, "a longer token"),
        (conf(), 3, "a longer token"),
        (conf(), 2, "a longer token"),
        (conf(), None, "a longer token"),
        ({}, 8, "a longer token"),
    ],
)
def test_a_value_for_the_token_is_named_only_for_a_pause_that_it_would_cover(files, seconds, advice):
    with cluster_of(files) as data:
        _, prevention = absent_nodes.stall_steps(data, "red", seconds, at(100))
    assert advice in prevention.sentence


@pytest.mark.parametrize(("seconds", "is_advised"), [(8, False), (20, True), (30, True)])
def test_a_token_that_was_raised_enough_since_the_pause_is_left_alone(seconds, is_advised):
    text = "[TOTEM ] A processor failed, forming new configuration: token timed out (3000ms), waiting 3600ms for consensus."
    with cluster_of(conf(20000) | {"red/messages": corosync(100, "red", text)}) as data:
        assert ("token" in sentences(absent_nodes.stall_steps(data, "red", seconds, at(100)))) is is_advised


@pytest.mark.parametrize(("second", "reads_old_log"), [(100, True), (900, False)])
def test_the_uptime_says_nothing_of_a_pause_before_the_last_boot(second, reads_old_log):
    with cluster_of({"blue/messages": BOOT}) as data:
        search, *_ = absent_nodes.stall_steps(data, "blue", 8, at(second))
    assert any("--since" in text for text in texts(search)) is reads_old_log
    assert any("uptime" in text for text in texts(search)) is not reads_old_log


@pytest.mark.parametrize(
    ("files", "advice"),
    [
        (AWAY | {"red/messages": lost(100, "blue") + fenced(110, "blue")}, "boot it"),
        (
            AWAY | {"red/messages": lost(5, "blue") + back(50, "blue") + lost(100, "blue") + fenced(110, "blue")},
            "boot it",
        ),
        (UP_BUT_OUTSIDE, "Start the cluster on blue"),
        (AWAY | {"red/messages": lost(100, "blue")}, None),
        (AWAY | {"red/messages": lost(10, "blue") + fenced(20, "blue")}, None),
        ({"red/messages": lost(100, "blue") + fenced(110, "blue") + back(200, "blue")}, None),
        (
            AWAY | {"red/messages": lost(100, "blue") + fenced(110, "blue") + back(200, "blue") + lost(900, "blue")},
            None,
        ),
        (AWAY | {"red/messages": lost(100, "blue") + lost(100, "green") + fenced(110, "green")}, None),
    ],
    ids=["off", "also lost before", "booted", "not fenced", "fenced earlier", "back", "lost again", "another node"],
)
def test_a_node_is_brought_back_only_if_it_is_away_since_its_fencing_for_this_failure(files, advice):
    with cluster_of(files) as data:
        steps = list(absent_nodes.rejoin_after_fencing(data, "blue", at(90)))
    assert (START in texts(steps)) is bool(advice)
    assert (advice or "") in sentences(steps)


def test_a_node_that_runs_outside_the_cluster_is_not_enabled_or_unmasked_on_a_guess():
    with cluster_of(UP_BUT_OUTSIDE) as data:
        changes = [
            each.text for step in absent_nodes.rejoin(data, "blue") for each in step.commands if each.effect != "reads"
        ]
        assert changes == [START]
        assert list(absent_nodes.rejoin(data, "red")) == []


@pytest.mark.parametrize(
    ("files", "is_advised"),
    [
        (conf(), True),
        (conf(more="  ring1_addr: 10.0.0.1\n"), False),
        ({"red/messages": corosync(9, "red", "[KNET  ] link: host: 2 link: 0 is down")}, True),
        ({"red/messages": corosync(9, "red", "[KNET  ] link: host: 2 link: 1 is down")}, False),
    ],
)
def test_a_second_link_is_advised_only_to_a_cluster_with_one(files, is_advised):
    with cluster_of(files) as data:
        assert bool(list(absent_nodes.second_link_advice(data))) is is_advised


@pytest.mark.parametrize(
    ("files", "is_off"), [(AWAY, True), (UP_BUT_OUTSIDE, False), (AWAY | {"blue/STOPPED": "now\n"}, False)]
)
def test_a_missing_node_is_powered_on_only_if_nothing_shows_that_it_runs(files, is_off):
    with cluster_of(files) as data:
        steps = list(missing_votes.steps_to_regain_quorum(data, ["blue"], None))
    assert ("Power blue on" in sentences(steps)) is is_off
    assert [(each.text, each.nodes) for step in steps for each in step.commands] == [(START, ("blue",))]


@pytest.mark.parametrize(("is_split", "advice"), [(True, "Repair the network"), (False, "Power the missing nodes on")])
def test_nodes_that_run_apart_are_not_told_to_power_on(is_split, advice):
    log = split(100) + start(200) + start(200, node="blue") if is_split else start(200)
    with cluster_of({"messages": log}) as data:
        assert sentences(missing_votes.steps_to_regain_quorum(data, [], None)).startswith(advice)


@pytest.mark.parametrize(
    ("files", "counts_ghosts"),
    [
        (conf(quorum="expected_votes: 3"), True),
        (conf(quorum="expected_votes: 2"), False),
        (conf(), False),
        (WITH_DEVICE, False),
    ],
)
def test_nodes_are_removed_only_if_corosync_counts_more_votes_than_nodes_and_devices_have(files, counts_ghosts):
    with cluster_of(files) as data:
        votes = next(file.facts for file in data.facts if isinstance(file.facts, StackFacts))
        assert (
            "remove them" in sentences(missing_votes.steps_to_regain_quorum(data, ["blue"], votes))
        ) is counts_ghosts


@pytest.mark.parametrize(("files", "missing", "checks_links"), [(AWAY, ["blue"], True), (AWAY, [], True), (UP_BUT_OUTSIDE, ["blue"], False)])  # fmt: skip
def test_the_links_are_suspected_only_if_the_cluster_may_already_run_on_the_awaited_node(files, missing, checks_links):
    with cluster_of(files) as data:
        steps = missing_votes.steps_to_start_other_nodes(data, missing)
    (begin,) = (each for step in steps for each in step.commands if each.text == START)
    assert (begin.nodes or begin.place) == (tuple(missing) or Place.UNKNOWN)
    assert f"Start the cluster on {'blue' if missing else 'the other nodes'}" in sentences(steps)
    assert ("which links are down" in sentences(steps)) is checks_links


@pytest.mark.parametrize(
    ("files", "is_fenced"),
    [
        ({"red/messages": lost(100, "blue")}, True),
        ({"red/crm_mon.txt": status(nodes="Node blue: UNCLEAN (offline)\nOnline: [ red ]")}, True),
        ({"red/crm_mon.txt": status()}, False),
        ({"red/messages": lost(100, "blue") + fenced(110, "blue")}, False),
        (AWAY | {"blue/STOPPED": "now\n"}, False),
    ],
)
def test_a_node_that_is_back_fenced_or_idle_is_neither_fenced_nor_declared_off(files, is_fenced):
    with cluster_of(files) as data:
        commands = texts([*fencing.fence_again(data, "blue"), *fencing.confirm_off(data, "blue")])
    assert commands == ["stonith_admin --reboot blue", "stonith_admin --confirm blue"] * is_fenced


@pytest.mark.parametrize(
    ("reporter", "asked_from"), [("red", ("red",)), ("blue", Place.ANOTHER_NODE), (None, Place.ANOTHER_NODE)]
)
@pytest.mark.parametrize("is_fenced", [True, False])
def test_a_lost_node_is_pinged_from_another_and_started_only_after_a_fencing(reporter, asked_from, is_fenced):
    with cluster_of({}) as data:
        steps = list(lost_node_steps(data, "blue", reporter, fenced=is_fenced))
    assert (steps[0].commands[0].nodes or steps[0].commands[0].place) == asked_from
    assert steps[1].sentence.startswith("If blue does not respond")
    assert texts(steps)[-1] == (START if is_fenced else "systemctl stop pacemaker corosync")


@pytest.mark.parametrize(
    ("files", "needs_setting"), [(conf(quorum="two_node: 1"), False), (WITH_DEVICE, False), (conf(), True)]
)
def test_two_nodes_obey_quorum_only_once_one_of_them_can_have_it(files, needs_setting):
    with cluster_of(files) as data:
        steps = list(require_quorum(data))
    assert ("two_node: 1" in steps[0].sentence) is needs_setting
    assert "no-quorum-policy" in texts(steps)[-1]


@pytest.mark.parametrize(("agent", "is_forced"), [("ocf:pacemaker:booth-site", False), ("apache", True)])
def test_a_ticket_is_not_granted_by_hand_where_booth_runs(agent, is_forced):
    with cluster_of({}, f"primitive site {agent}") as data:
        (step,) = grant_ticket(data, "east")
        assert [each.effect for step in grant_ticket(data, "") for each in step.commands] == ["reads"]
    assert any("--force" in command.text for command in step.all_commands) is is_forced


def test_no_failure_of_hana_is_cleared_unless_one_is_known():
    with cluster_of({"crm_mon.txt": status(nodes=BLUE_OFFLINE)}) as data:
        repair, caution = hana.steps_without_primary(data, "hana", Copy("red"), None)
    assert repair.sentence.startswith("Repair HANA on the former primary")
    assert not texts([repair, caution])


BOOTH_CIB = """<cib epoch="1" validate-with="pacemaker-3.9"><configuration><crm_config/><nodes><node id="1" uname="red"/></nodes>
<resources><primitive id="site" class="ocf" provider="pacemaker" type="booth-site"/></resources><constraints/></configuration>
<status><node_state id="1" uname="red" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>
"""


@pytest.mark.parametrize(
    ("files", "command"), [({"cib.xml": BOOTH_CIB}, "booth grant east"), ({}, "crm_ticket --info")]
)
def test_booth_is_asked_for_a_ticket_only_if_a_cib_would_show_its_holder(files, command):
    with cluster_of(files, "primitive site ocf:pacemaker:booth-site") as data:
        (step,) = grant_ticket(data, "east")
    assert [each.text for each in step.all_commands] == [command]


@pytest.mark.parametrize(("nodes", "former", "is_started"), [(BLUE_OFFLINE, "blue", True), ("Online: [ red blue ]", "blue", False)])  # fmt: skip
def test_the_former_primary_of_hana_is_brought_back_and_no_takeover_is_forced(nodes, former, is_started):
    with cluster_of({"crm_mon.txt": status(nodes=nodes)}) as data:
        steps = list(hana.steps_without_primary(data, "hana", Copy("red"), former))
    (command,) = texts(steps)
    assert (command == START) is is_started
    assert ("cleanup" in command) is not is_started
    assert steps[-1].sentence.startswith("Do not force a takeover")


@pytest.mark.parametrize(
    ("later", "is_cleaned"),
    [({}, True), ({"blue/crm_mon.txt": status(row("hana", "Started blue", "ocf::suse:SAPHana"))}, False)],
)
def test_the_failures_of_a_former_primary_of_hana_are_cleared_unless_they_are_over(later, is_cleaned):
    log = result(100, "start", 1, "hana", "blue") + (
        fenced(110, "blue") + back(190, "blue") + start(200, "hana", "blue") if later else ""
    )
    former, primary = (HanaSite(node, None, None, None, None, None, None, ()) for node in ("blue", "red"))
    with cluster_of({"messages": log, **later}, "primitive hana ocf:suse:SAPHana") as data:
        steps = list(hana.registration_steps(data, HanaDatabase("ha1", "hana"), former, primary))
    assert [("hana" in text and "blue" in text) for text in texts(steps) if "cleanup" in text] == [True] * is_cleaned


@pytest.mark.parametrize(("resource", "state", "is_restarted"), [("web", "Started red", False), ("web", "Stopped", True), ("other", "Started red", True), (None, "Started red", True)])  # fmt: skip
def test_heartbeat_is_not_restarted_for_a_resource_that_runs(resource, state, is_restarted):
    with cluster_of({"crm_mon.txt": status(row("web", state))}) as data:
        assert ("restart it on blue" in sentences(heartbeat_restart_steps(data, resource, "blue"))) is is_restarted


@pytest.mark.parametrize("has_pacemaker", [True, False])
def test_heartbeat_without_pacemaker_is_restarted_in_place_of_a_clean_up(has_pacemaker):
    log = line(1, "red", "heartbeat", "info: Status update for node blue: status active")
    log += line(2, "red", "ResourceManager", "info: Acquiring resource group: red IPaddr::192.0.2.50/24 web")
    files = {"red/ha.cf": "node red blue\nbcast eth0\ndeadtime 30\n", "red/ha-log": log}
    if not has_pacemaker:
        files["crm.txt"] = None
    with cluster_of(files) as data:
        steps = for_this_cluster(data, [Step("Repair it."), Step.run("Clean up:", cleanup(data, "web", "red"))])
    assert steps[0].sentence == "Repair it."
    assert bool(texts(steps)) is has_pacemaker
    assert ("restart it on red" in sentences(steps)) is not has_pacemaker


@pytest.mark.parametrize(
    ("state", "verbs"), [("enabled", ["start"]), ("disabled", ["start", "enable"]), ("masked", ["unmask", "start"])]
)
def test_pacemaker_is_unmasked_or_enabled_only_if_its_unit_needs_that(state, verbs):
    units = f"# ha-report: unit-files\ncorosync.service enabled enabled\npacemaker.service {state} enabled\n"
    with cluster_of(UP_BUT_OUTSIDE | {"blue/unit_files.txt": units}) as data:
        assert [text.split()[1] for text in texts(absent_nodes.rejoin(data, "blue"))] == verbs


def test_a_node_that_has_only_just_started_is_neither_powered_on_nor_started_again():
    files = AWAY | {
        "red/messages": start(10),
        "blue/crm_mon.txt": status(row("web", "Stopped"), nodes="Online: [ blue ]\nOFFLINE: [ red ]", dc="blue"),
        "blue/messages": stack_started(3598, "blue"),
    }
    with cluster_of(files) as data:
        (step,) = missing_votes.steps_to_start_other_nodes(data, ["blue"])
        assert list(missing_votes.steps_to_regain_quorum(data, ["blue"], None)) == [step]
    assert "Wait a minute" in step.sentence


def test_a_node_in_a_cluster_of_its_own_is_started_without_blaming_the_links():
    sample = "totem {\n version: 2\n cluster_name: debian\n}\nnodelist {\n node {\n  ring0_addr: 127.0.0.1\n  name: node1\n }\n}\n"
    files = {
        **AWAY,
        "red/corosync.conf": conf()["red/corosync.conf"].replace("version: 2", "version: 2\n cluster_name: shop"),
        "red/messages": stack_started(10, "red"),
        "blue/messages": stack_started(10, "blue"),
        "blue/corosync.conf": sample,
        "blue/crm_mon.txt": status(nodes="Online: [ node1 ]", dc="node1"),
    }
    with cluster_of(files) as data:
        assert texts(missing_votes.steps_to_start_other_nodes(data, ["blue"])) == [START]
        assert next(copy_corosync_conf(data, "red", ["blue"])).sentence.startswith("Stop the cluster on blue.")


def test_a_pause_whose_system_log_was_read_is_looked_for_in_the_hypervisor():
    with cluster_of({"red/messages": start(-9000) + start(200)}) as data:
        search, *_ = absent_nodes.stall_steps(data, "red", 8, at(100))
    assert "hypervisor" in search.sentence
    assert search.commands == ()


@pytest.mark.parametrize(
    ("asked", "files", "must_wait"),
    [
        ("blue", AWAY, True),
        ("red", AWAY, False),
        ("blue", AWAY | {"blue/messages": BOOT}, False),
        ("blue", {"red/crm_mon.txt": status()}, False),
    ],
    ids=["down", "not asked", "has files", "up"],
)
def test_only_a_node_that_a_collection_could_not_reach_has_to_be_up_first(asked, files, must_wait):
    collection = {name: text.replace("node02", asked) for name, text in manifest().items()}
    with cluster_of(collection | files) as data:
        steps = list(absent_nodes.previous_boot_steps(data, "blue", at(100)))
    assert ("Once blue is up" in sentences(steps)) is must_wait
    assert (texts(steps) == ["ha-report status --from '2026-05-04 09:51'"]) is must_wait
