"""The laws for steps: each finds its misfit, and the advice keeps to it in variations of the staged incidents."""

import re
from contextlib import contextmanager

import pytest

from ha_report.common.translation import Phrase
from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.shared_volumes import where_mounted
from ha_report.diagnosis.engine import findings_of
from ha_report.knowledge.actions import Action, Place, Verb
from ha_report.results.command import Command
from ha_report.results.step import Step
from tests.diagnosis.advice.small_clusters import cluster_of, interface, sentences, texts
from tests.diagnosis.advice.step_laws import LAWS, broken_laws
from tests.diagnosis.causes.two_nodes import mounts
from tests.support.all_cases import FIELD
from tests.support.cluster_data import copied, data_of, errors, unpack_archives
from tests.support.excerpts import agent, result, row, status

pytestmark = pytest.mark.bulk

MODULE, VOLUME = "live/removed-module-blamed-on-config-line", "live/step-on-node-without-the-mount"
PAIR, KILLED = "live/certificate-without-its-key", "live/killed-by-filesystem-agent"
FENCING, DRBD = "small/fencing-under-way", "small/standalone-with-inconsistent-peer"
DEVICE = "small/qdevice-voted-for-other-side"
SITE = "/etc/apache2/sites-enabled/000-default.conf"


@contextmanager
def varied(name, *edits):
    """Give the data of a case.  Each edit has a glob of files, a pattern that must occur, and its replacement."""
    with copied(FIELD[f"field/{name}"]) as folder:
        unpack_archives(folder)
        for glob, pattern, replacement in edits:
            count = 0
            for path in folder.rglob(glob):
                text, found = re.subn(pattern, replacement, path.read_text(), flags=re.MULTILINE)
                path.write_text(text)
                count += found
            assert count, pattern
        with data_of(folder) as data:
            yield data


def first_error(name, *edits):
    with varied(name, *edits) as data:
        return errors(findings_of(data))[0]


def run(text, node="node02", action=Action(Verb.CHANGE_MACHINE)):  # noqa: B008 - a tuple
    return Step.run("Do it:", Command(text, "system", action, "changes", nodes=(node,)))


MISFITS = [
    ("small/ipaddr2-told-to-set-device", run("set", action=Action(Verb.SET_PARAMETER, "vip", None, "device", "eth0"))),
    (MODULE, Step(f"Correct line 13 of {SITE} on node02.")),
    (VOLUME, run("chown redis /srv/cache/appendonlydir")),
    (PAIR, Step("Copy /etc/ssl/certs/shop.crt from node01.")),
    ("live/own-address-given-to-a-resource", run("ip addr del 2001:db8::102/64 dev eth1")),
    (FENCING, run("stonith_admin --confirm elm", action=Action(Verb.CONFIRM_OFF, node="elm"))),
    (DRBD, Step("Only with that backup, and if crag2 is still Secondary, discard its changes.")),
    (DEVICE, run("corosync-quorumtool -e 1")),
]


@pytest.mark.parametrize(("law", "misfit"), list(zip(LAWS, MISFITS, strict=True)), ids=list(LAWS))
def test_each_law_finds_its_misfit(law, misfit):
    name, step = misfit
    with varied(name) as data:
        assert [broken for _, broken in broken_laws(data, [step], "web")] == [law]


def test_a_module_that_is_only_disabled_is_enabled():
    library = "/usr/lib/apache2/modules/libphp8.4.so"
    finding = first_error(
        MODULE,
        ("node02/paths.txt", f"^missing\t{library}", f"-rw-r--r--\tuid=0(root)\tgid=0(root)\t1\t1\t9\t-\t{library}"),
        ("node02/needs.txt", f"{library} root -", f"{library} root esrw"),
    )
    assert texts(finding.steps)[0] == "a2enmod php8.4"


def test_a_module_of_no_known_package_is_installed_by_hand():
    finding = first_error(MODULE, ("node01/*.txt", "libapache2-mod-php", "other"))
    assert "Install the module php on node02, and load it as node01 does." in sentences(finding.steps)


def test_a_rejected_file_that_works_elsewhere_is_left_alone_also_if_no_difference_is_found():
    finding = first_error(MODULE, ("node01/service_config.txt", "^LoadModule php_module.*", "Timeout 300"))
    assert f"Leave {SITE} as it is" in sentences(finding.steps)
    assert "Correct line" not in sentences(finding.steps)


def test_a_file_that_was_changed_after_the_other_node_had_read_it_is_corrected_on_both():
    finding = first_error(
        MODULE,
        ("node01/service_config.txt", "^LoadModule php_module.*", "Timeout 300"),
        ("node01/paths.txt", rf"\t\d+\t\d+(\t\S+\t\S+\t{SITE})$", r"\t1799058235\t1799058235\1"),
    )
    assert f"Correct line 13 of {SITE} on node02 and node01" in sentences(finding.steps)


def give_away(node):
    sentence = Phrase("Make {account} the owner of the files in {path} on {node}:", account="a", path="b", node=node)
    return Step.run(sentence, advice.repairs.GIVE_TO.fill(owner="redis", path="/srv/cache/dump.rdb").on(node))


def test_a_command_on_a_shared_volume_moves_to_the_node_that_has_it():
    with varied(VOLUME) as data:
        assert where_mounted(data, give_away("node02"), "cache") == give_away("node01")
        assert where_mounted(data, give_away("node01"), "cache") == give_away("node01")
        assert where_mounted(data, give_away("node02"), "fs_cache") == give_away("node02")


def test_a_command_on_a_volume_that_no_node_has_names_no_node():
    files = {
        "red/crm_mon.txt": status(row("fs", "Stopped", "ocf::heartbeat:Filesystem")),
        "red/disks.txt": mounts("rw"),
    }
    with cluster_of(files, "primitive fs Filesystem params directory=/srv/cache") as data:
        step = where_mounted(data, give_away("red"), "cache")
    assert [(command.nodes, command.place) for command in step.commands] == [((), Place.UNKNOWN)]
    assert step.full_sentence.startswith("ha-report found /srv/cache mounted on no node.")


def test_without_tables_of_mounts_the_status_tells_where_a_volume_is():
    resources = "primitive fs Filesystem params directory=/srv/cache\nprimitive cache systemd:redis"
    files = {"crm_mon.txt": status(row("fs", "Started blue", "ocf::heartbeat:Filesystem"))}
    with cluster_of(files, resources) as data:
        assert where_mounted(data, give_away("red"), "cache") == give_away("blue")


@pytest.mark.parametrize(("state", "is_removed"), [("Started blue", False), ("Stopped", True)])
def test_a_repair_does_not_follow_a_volume_to_the_running_service(state, is_removed):
    resources = (
        "primitive fs Filesystem params directory=/srv/pg\n"
        "primitive db pgsql params pgdata=/srv/pg/data tmpdir=/srv/pg/tmp\ngroup g fs db"
    )
    refusal = "ERROR: My data may be inconsistent. You have to remove /srv/pg/tmp/PGSQL.lock file to force start."
    rows = row("fs", "Started blue", "ocf::heartbeat:Filesystem"), row("db", state, "ocf::heartbeat:pgsql")
    files = {
        "red/crm_mon.txt": status(*rows),
        "red/messages": agent(0, refusal, "db", program="pgsql") + result(0, "start", 1, "db"),
    }
    with cluster_of(files, resources) as data:
        steps = [step for finding in findings_of(data) for step in finding.steps]
    assert ("rm /srv/pg/tmp/PGSQL.lock" in texts(steps)) is is_removed
    assert ("Leave the files in /srv/pg as they are" in sentences(steps)) is not is_removed


@pytest.mark.parametrize(("own_key", "is_copied"), [("4711", False), ("1707944768", True)])
def test_two_missing_certificates_are_copied_only_to_their_key(own_key, is_copied):
    key, chain = "/etc/ssl/private/shop.key", "/etc/ssl/certs/chain.crt"
    finding = first_error(
        PAIR,
        ("node01/needs.txt", "^(certified\tweb\t\\d+) .*", rf"\g<0>\n\1 {chain}"),
        (
            "node02/paths.txt",
            f"^missing\t{key}",
            f"missing\t{chain}\n-rw-------\tuid=0(root)\tgid=0(root)\t1\t1\t9\t-\t{key}",
        ),
        ("node02/needs.txt", f"{key} root -$", f"{key} root esrw\nkey\tweb\t{own_key} {key}"),
    )
    assert any("tar" in text for text in texts(finding.steps)) is is_copied


def test_a_certificate_is_not_copied_to_a_node_that_has_another_key():
    key = "/etc/ssl/private/shop.key"
    finding = first_error(
        PAIR,
        ("node02/paths.txt", f"^missing\t{key}", f"-rw-------\tuid=0(root)\tgid=0(root)\t1\t1\t9\t-\t{key}"),
        ("node02/needs.txt", f"{key} root -$", f"{key} root esrw\nkey\tweb\t4711 {key}"),
    )
    assert f"as it does not match {key} on node02" in sentences(finding.steps)
    assert not any("tar" in text for text in texts(finding.steps))


def test_a_signal_to_another_program_does_not_explain_the_end_of_a_service():
    finding = first_error(
        KILLED, ("node01/*.log", r"TERM to: redis +736 (.*)/usr/bin/redis-server", r"TERM to: root 99 \1less")
    )
    assert "fs_cache" not in finding.title


def addresses(resource_on, red, blue):
    loopback = interface("lo", "127.0.0.1/8")
    return {
        "red/crm_mon.txt": status(row("vip", resource_on, "ocf::heartbeat:IPaddr2")),
        "red/ip_addr.txt": loopback + interface("eth1", *red),
        "blue/ip_addr.txt": loopback + interface("eth1", *blue),
    }


def advice_on_address(files):
    with cluster_of(files, "primitive vip IPaddr2 params ip=10.0.0.2 cidr_netmask=24") as data:
        finding = errors(findings_of(data))[0]
    return finding.title, sentences(finding.steps), texts(finding.steps)


def test_an_address_beside_the_own_one_of_a_node_is_still_removed():
    files = addresses("Started red", ["10.0.0.1/24", "10.0.0.2/24"], ["10.0.0.3/24", "10.0.0.2/24"])
    assert "ip addr del 10.0.0.2/24 dev eth1" in advice_on_address(files)[2]


def test_a_resource_that_runs_on_the_owner_of_its_address_gets_no_command():
    title, said, commands = advice_on_address(
        addresses("Started blue", ["10.0.0.1/24", "10.0.0.2/24"], ["10.0.0.2/24"])
    )
    assert "is the own address of blue" in title
    assert "Do not stop, move or change vip" in said
    assert commands == []


def test_the_node_that_answers_for_a_new_address_keeps_it():
    files = addresses("Stopped", ["10.0.0.1/24"], ["10.0.0.2/24"])
    collision = agent(0, "ERROR: IPv4 address collision 10.0.0.2 [DAD]", "vip", program="IPaddr2")
    title, said, _ = advice_on_address(files | {"red/messages": collision + result(0, "start", 1, "vip")})
    assert "is the own address of blue" in title
    assert "remove" not in said


@pytest.mark.parametrize(
    "entry",
    ["reboot of elm pending: client=pacemaker-controld.1412, origin=ash", "turning off of elm for crmd.9@ash pending"],
)
def test_each_form_of_a_pending_fencing_is_awaited(entry):
    finding = first_error(FENCING, ("status.txt", "reboot of elm .*", entry))
    assert finding.steps[0].sentence.startswith("Wait for the fencing of elm")
    assert not any(step.actions for step in finding.steps)


@pytest.mark.parametrize(
    "entry",
    [
        "reboot of oak for crmd.9@ash last pending",
        "unfencing of elm for crmd.9@ash last pending",
        r"\g<0>\nFailed Fencing Actions:\n  * reboot of elm for crmd.9@ash last failed at 2027-01-04 03:59:00Z",
    ],
    ids=["another node", "unfencing", "a repeat"],
)
def test_no_other_entry_is_a_reason_to_wait(entry):
    assert "stonith_admin --confirm elm" in texts(first_error(FENCING, ("status.txt", "reboot of elm .*", entry)).steps)


@pytest.mark.parametrize(
    ("agents", "effect", "words"),
    [
        (["fence_scsi"], "interrupts", "cuts blue off from the shared disks"),
        (["fence_ipmilan"], "powers off", "powers blue off"),
        (["fence_scsi", "fence_ipmilan"], "powers off", "powers blue off"),
    ],
)
def test_the_step_to_fence_says_what_the_devices_do(agents, effect, words):
    devices = "\n".join(f"primitive by-{name} stonith:{name}" for name in agents)
    files = {"crm_mon.txt": status(nodes="Node blue: UNCLEAN (offline)\nOnline: [ red ]")}
    with cluster_of(files, devices) as data:
        (step,) = advice.fence_again(data, "blue")
        reset = texts(advice.reset_hung_node(data, "blue"))
    assert words in step.sentence
    assert [command.effect for command in step.commands] == [effect]
    assert ("stonith_admin --reboot blue" in reset) is (effect == "powers off")


@pytest.mark.parametrize(("before", "is_missing"), [("Started blue", False), ("Started red", True)])
def test_an_address_that_arrives_during_the_collection_is_not_missing(before, is_missing):
    files = {
        "red/crm_mon.txt": status(row("vip", before, "ocf::heartbeat:IPaddr2")),
        "red/pcs_status.txt": status(row("vip", "Started red", "ocf::heartbeat:IPaddr2"), second=3608),
        "red/ip_addr.txt": interface("lo", "127.0.0.1/8") + interface("eth1", "10.0.0.1/24"),
    }
    with cluster_of(files, "primitive vip IPaddr2 params ip=10.0.0.2 cidr_netmask=24") as data:
        titles = [finding.title for finding in findings_of(data)]
    assert any("red does not have 10.0.0.2" in title for title in titles) is is_missing


def test_a_pending_fencing_is_read_from_xml():
    history = '<fence_history><fence_event action="reboot" target="node02" status="pending"/></fence_history>'
    with varied(PAIR, ("node01/crm_mon.xml", "<status ", f"{history}<status ")) as data:
        assert {node for snapshot in data.snapshots for node in snapshot.pending_fencings} == {"node02"}


def test_two_complete_copies_of_drbd_may_still_have_diverged():
    finding = first_error(DRBD, ("paste.txt", "Inconsistent", "Outdated"))
    assert "split brain" in finding.title
    assert not any("drbdadm connect" in text for text in texts(finding.steps))


def test_a_quorum_device_without_a_connection_has_voted_for_nobody():
    finding = first_error(DEVICE, ("paste.txt", "Connected", "Connect failed"))
    assert "voted for another" not in finding.cause
    assert "voted for another" in first_error(DEVICE).cause
