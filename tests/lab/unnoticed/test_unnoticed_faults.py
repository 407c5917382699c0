"""`status` names a fault that Pacemaker does not see, and the commands of its plan end it."""

import json
import re
from contextlib import closing

import pytest

from ha_report.errors import CHECK_FAILED
from tests.lab.live import UNITLAB, Lab
from tests.lab.plans.driver import Driver
from tests.lab.plans.labs import Labs
from tests.lab.unnoticed import addresses
from tests.lab.unnoticed.asking import ha_report, login, run, status
from tests.lab.unnoticed.faults import FAULTS
from tests.support.outputs import unwrapped
from tests.support.sample import Turn, Turns

pytestmark = pytest.mark.cluster

# CI takes one of these, as they need three different labs.
IN_CI = ("held-by-stranger", "firewall-on-spare", "start-waits-for-lock", "redis-at-maxmemory")


@pytest.fixture(scope="module")
def labs():
    with closing(Labs()) as labs:
        yield labs


def parameter(fault):
    name = fault.scenario.name
    turn_in_ci = Turn(IN_CI.index(name), len(IN_CI)) if name in IN_CI else None
    return pytest.param(*fault, id=name, marks=Turns(turn_in_ci).mark)


@pytest.fixture(scope="module")
def web(labs):
    return labs.staged(addresses.SOUND)


@pytest.fixture
def sound_web(web):
    yield web
    addresses.undo(web)


@pytest.mark.parametrize(addresses.AddressFault._fields, list(map(parameter, addresses.ADDRESS_FAULTS)))
def test_a_fault_of_an_address_is_named_and_the_plan_lets_the_client_through(
    scenario, patterns, options, is_error, sound_web, tmp_path_factory
):
    cluster, folder = sound_web, tmp_path_factory.mktemp(scenario.name, numbered=False)
    reader, bundle = Driver(cluster, scenario, "pcs", folder), folder / "bundle.tar.xz"
    scenario.stage(cluster)
    assert not scenario.answers(cluster)

    done = run("status", *login(cluster), "--check", "--save", bundle, *options)
    reader.note(done.stdout + done.stderr)
    assert [pattern for pattern in patterns if not re.search(pattern, unwrapped(done.stdout))] == [], done.stdout
    assert addresses.ALARM.search(unwrapped(done.stdout))  # by which false alarms are counted
    assert (done.returncode == CHECK_FAILED) == is_error, done.stderr
    assert not (is_error and re.search("Nothing is (reported )?down", done.stdout)), done.stdout

    plan = json.loads(ha_report("show", "--format", "json", bundle))["plan"]
    for step in plan:
        printed = [command["command"] for command in step["commands"] if command["command"] in done.stdout]
        assert printed or not step["commands"] or step["purpose"] not in ("restore", "repair"), done.stdout
    assert list(reader.flaws_of(plan)) == [], (folder / "transcript.txt").read_text()


@pytest.mark.sweeps
def test_no_packet_goes_to_an_address_unless_it_is_to_be_tried(sound_web):
    def packets():
        rules = (sound_web.on(node, "nft list ruleset") for node in sound_web.nodes)
        return [int(count) for text in rules for count in re.findall(r"counter packets (\d+)", text)]

    counter = "table {0} count {{ chain input {{ type filter hook input priority 0; {1} counter; }}; }}\n"
    connections = counter.format("ip", f"ip daddr {addresses.ADDRESS} tcp flags & (syn | ack) == syn")
    probes = counter.format("arp", f"arp saddr ip 0.0.0.0 arp daddr ip {addresses.ADDRESS}")
    for node in sound_web.nodes:
        sound_web.on(node, "nft -f -", stdin=connections + probes)
    assert "2 addresses are up. Listening on" in status(sound_web)
    assert packets() == [0, 0, 0, 0]

    assert "no other machine answers ARP, another node can connect" in unwrapped(status(sound_web, "--try-addresses"))
    connections_to_holder, _, _, probes_seen_by_peer = packets()
    assert connections_to_holder == 1
    assert probes_seen_by_peer


@pytest.mark.sweeps
def test_the_look_at_addresses_takes_one_login_and_does_without_ssh(sound_web):
    def logins():
        return [sound_web.on(node, "journalctl -q -t sshd").count("Accepted") for node in sound_web.nodes]

    before = logins()
    status(sound_web)
    assert logins() == [count + 1 for count in before]

    lab = Lab(str(sound_web.folder), 2, UNITLAB)
    sound_web.on("node01", "mv /root/.ssh/id_ed25519 /root/key")
    try:
        sound = lab.run_on("node01", "status", "--check")
        sound_web.on("node01", f"ip address del {addresses.ADDRESS}/24 dev eth1")
        flushed = lab.run_on("node01", "status")
    finally:
        sound_web.on("node01", "mv /root/key /root/.ssh/id_ed25519")
    assert (sound.returncode, flushed.returncode) == (0, 0), sound.stderr + flushed.stderr
    assert "Not looked at: the addresses on node02" in sound.stdout
    assert flushed.stdout.startswith("Down now: web")


@pytest.mark.sweeps
def test_collect_and_audit_try_the_addresses(sound_web, tmp_path):
    addresses.plug_in_stranger(sound_web)
    ha_report("collect", *login(sound_web), "--try-addresses", "--quick", "--from=1min", "--no-report", tmp_path / "b")
    assert addresses.STRANGER_MAC in ha_report("show", tmp_path / "b")
    assert addresses.STRANGER_MAC in ha_report("audit", *login(sound_web), "--try-addresses")


@pytest.mark.parametrize(("scenario", "patterns"), list(map(parameter, FAULTS)))
def test_the_culprit_is_named_and_the_plan_ends_the_fault(scenario, patterns, labs, tmp_path_factory):
    cluster, folder = labs.staged(scenario), tmp_path_factory.mktemp(scenario.name, numbered=False)
    reader, bundle = Driver(cluster, scenario, "pcs", folder), folder / "bundle.tar.xz"
    screen = status(cluster, "--save", bundle, "--scripts", folder / "scripts")
    reader.note(screen)
    assert "Nothing is down" not in screen
    assert [pattern for pattern in patterns if not re.search(pattern, unwrapped(screen))] == [], screen
    assert not scenario.answers(cluster)

    plan = json.loads(ha_report("show", "--format", "json", bundle))["plan"]  # that of `status` would ask no database
    # The JSON may have this command only in the forms of crm and pcs.
    first_command = re.search(r"(?m)^ +\$ (.*)", ha_report("show", bundle))[1]
    assert plan[0]["commands"], screen
    assert first_command in screen
    assert list(reader.flaws_of(plan)) == [], (folder / "transcript.txt").read_text()
