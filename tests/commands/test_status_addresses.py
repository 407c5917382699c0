"""The look of `status` at the addresses, and `--try-addresses`.  tests/lab/unnoticed/ does the same on real nodes."""

from collections import defaultdict
from pathlib import Path

import pytest

from collectors import look
from collectors.collect import CollectionRun
from ha_report.commands import status_second_sample
from ha_report.commands.login_options import Login
from ha_report.errors import CHECK_FAILED
from ha_report.files.bundle_format import COMPLETE
from tests.commands import fake_node as fake_node_module
from tests.support.outputs import printed, unwrapped

pytestmark = pytest.mark.bulk

ADDRESS = "192.0.2.50"
MEMBER = 'in_ccm="true" crmd="online" join="member" expected="member"'
VIP = 'id="vip" class="ocf" provider="heartbeat" type="IPaddr2"'
WEB = 'id="web" class="ocf" provider="heartbeat" type="apache"'
START = """<lrm_rsc_op id="NAME_last_0" operation="start" call-id="5" rc-code="0" op-status="0" interval="0"
 transition-key="3:1:0:0f0f0f0f-0000-0000-0000-000000000000" last-rc-change="{time}"/>"""
CIB = f"""<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="4" num_updates="9" have-quorum="1" dc-uuid="1">
<configuration><crm_config/><nodes><node id="1" uname="red"/><node id="2" uname="blue"/></nodes>
<resources><group id="site"><primitive {VIP}><instance_attributes id="a"><nvpair id="b" name="ip" value="{ADDRESS}"/>
</instance_attributes></primitive><primitive {WEB}/></group></resources><constraints/></configuration>
<status><node_state id="1" uname="red" {MEMBER}><lrm id="1"><lrm_resources>
<lrm_resource {VIP}>{START.replace("NAME", "vip")}</lrm_resource>
<lrm_resource {WEB}>{START.replace("NAME", "web")}</lrm_resource>
</lrm_resources></lrm></node_state><node_state id="2" uname="blue" {MEMBER}/></status></cib>
"""


def node(*addresses, flags="UP,LOWER_UP", listeners=""):
    rows = "".join(f"    inet {address}/24 scope global eth0\n" for address in addresses)
    return {
        "ip_addr.txt": "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 state UNKNOWN\n    inet 127.0.0.1/8 scope host lo\n"
        f"2: eth0: <BROADCAST,{flags}> mtu 1500\n    link/ether 02:00:00:00:00:01 brd ff:ff:ff:ff:ff:ff\n{rows}",
        "ip_route.txt": "default via 192.0.2.254 dev eth0\n",
        "listeners.txt": f"# ha-report: listeners\ntcp 0.0.0.0:22 pid=9 program=sshd unit=ssh.service\n{listeners}end\n",
        "firewall.txt": "",
    }


SERVER = "tcp 0.0.0.0:80 pid=40 program=apache2 unit=pacemaker.service resource=web\n"
SOUND = {"red": node("192.0.2.1", ADDRESS, listeners=SERVER), "blue": node("192.0.2.2")}
FLUSHED = SOUND | {"red": node("192.0.2.1", listeners=SERVER)}
NO_LINK = SOUND | {"red": node("192.0.2.1", ADDRESS, flags="NO-CARRIER,UP", listeners=SERVER)}


class Nodes:
    """Answers each look with the next sample, and in the end with the last one."""

    def __init__(self):
        self.samples = [SOUND]
        self.tries = {"red": f"arp {ADDRESS} eth0 unanswered", "blue": f"connect {ADDRESS} 80 connected"}
        self.sessions = defaultdict(list)

    def outputs_by_node(self, items, *_):
        for name, own in items.items():
            self.sessions[name].append(own)
        if any(item.file == "address_tries.txt" for own in items.values() for item in own):
            texts = {name: {"address_tries.txt": f"# ha-report: address-tries\n{self.tries[name]}\n"} for name in items}
        else:
            texts = self.samples.pop(0) if len(self.samples) > 1 else self.samples[0]
        return {name: {file: text.encode() for file, text in texts.get(name, {}).items()} for name in items}

    def commands(self, name):
        return " ".join(item.command for session in self.sessions[name] for item in session)


@pytest.fixture
def nodes(monkeypatch):
    nodes = Nodes()
    monkeypatch.setattr(look, "outputs_by_node", nodes.outputs_by_node)
    return nodes


@pytest.fixture
def run(tmp_path, monkeypatch, nodes):  # noqa: ARG001
    monkeypatch.setattr(fake_node_module, "CIB", CIB)
    monkeypatch.setattr(Login, "node_among", lambda *_: "red")
    monkeypatch.setattr(status_second_sample, "BETWEEN_SAMPLES_S", 0)
    run = fake_node_module.fake_node(tmp_path, monkeypatch)
    install("crmadmin", "echo 'Controller on red in state S_IDLE: ok'")
    return run


def install(name, script):
    Path(name).write_text(f"#!/bin/sh\n{script}\n")
    Path(name).chmod(0o755)


def collect_from(monkeypatch, sample):
    def send(_run, receiver, *_):
        receiver.record.state = COMPLETE
        for name, text in (sample[receiver.record.name] | {"cib.xml": Path("cib.xml").read_text()}).items():
            receiver.adopt(name, text.encode(), 0)

    monkeypatch.setattr(CollectionRun, "run_program", send)


def test_the_all_clear_says_what_was_checked_in_one_session_and_without_a_packet(run, nodes):
    screen = unwrapped(run("status").stdout)
    assert screen.startswith(
        "Nothing is down, according to Pacemaker's monitors (which may not cover vip and web);"
        " client access was not tested 2 of 2 nodes online"
    )
    assert "1 address is up. Listening on red: web (80) No failure is listed The logs" in screen
    assert [len(nodes.sessions[name]) for name in ("red", "blue")] == [1, 1]
    assert "try_" not in nodes.commands("red") + nodes.commands("blue")


def test_a_check_that_only_some_addresses_passed_has_a_count(run, nodes, monkeypatch):
    other = VIP.replace('"vip"', '"bare"')
    parameters = '<instance_attributes id="c"><nvpair id="d" name="ip" value="192.0.2.51"/></instance_attributes>'
    cib = CIB.replace("</group>", f"</group><primitive {other}>{parameters}</primitive>")
    history = f"<lrm_resource {other}>{START.replace('NAME', 'bare')}</lrm_resource></lrm_resources>"
    monkeypatch.setattr(fake_node_module, "CIB", cib.replace("</lrm_resources>", history))
    nodes.samples = [SOUND | {"red": node("192.0.2.1", ADDRESS, "192.0.2.51", listeners=SERVER)}]
    screen = unwrapped(run("status").stdout)
    assert (
        "2 addresses are up. Listening on red: web (80). The firewall could be checked for only 1 of the addresses"
        in screen
    )
    whole = unwrapped(run("status", "--all").stdout)
    assert "Checked for 2 addresses: on the right node," in whole
    assert "Listening on red: web (80)" in whole


def test_the_databases_are_asked_in_the_same_session(run, nodes, monkeypatch):
    monkeypatch.setattr(fake_node_module, "CIB", CIB.replace("apache", "redis"))
    run("status")
    [session] = nodes.sessions["red"]
    assert {"databases.txt", "ip_addr.txt"} <= {item.file for item in session}


@pytest.mark.parametrize("option", ["--no-check-addresses", "--format=nagios", "--format=prometheus", "--format=json"])
def test_only_the_text_format_looks(run, nodes, option):
    nodes.samples = [FLUSHED]
    result = run("status", option)
    assert (result.exit_code, nodes.sessions) == (0, {})
    assert "Checked" not in result.stdout


def test_the_line_for_nagios_keeps_its_counts_when_the_logs_are_read(run, monkeypatch):
    collect_from(monkeypatch, SOUND)
    output = run("status", "--format=nagios", "--from", "1H").stdout
    assert output.startswith("CLUSTER OK - Nothing is down; 2 of 2 nodes online")
    assert "Checked" not in output


def test_without_ssh_only_what_the_own_node_shows_is_claimed(run, nodes):
    nodes.samples = [{"red": SOUND["red"]}]
    result = run("status", "--check")
    screen = unwrapped(result.stdout)
    assert result.exit_code == 0
    assert "1 address is up" in screen
    assert "Not looked at: the addresses on blue (that needs ssh)" in screen


def test_a_fault_in_both_samples_leads_and_missing_logs_change_no_exit_status(run, nodes):
    nodes.samples = [FLUSHED]
    result = run("status")
    assert result.stdout.startswith("Down now: site")
    assert f"red does not have {ADDRESS}" in unwrapped(result.stdout)
    assert "The state has changed" not in result.stdout
    assert (result.exit_code, len(nodes.sessions["red"])) == (0, 2)
    assert run("status", "--check").exit_code == CHECK_FAILED


def test_a_fault_in_the_first_sample_alone_is_no_alarm(run, nodes):
    nodes.samples = [FLUSHED, SOUND]
    result = run("status", "--check")
    assert result.exit_code == 0
    assert "1 address is up" in result.stdout


def is_withheld(result):
    screen = unwrapped(result.stdout)
    is_clear = result.exit_code == 0 and "Nothing is down" in screen and "1 address is up" not in screen
    return is_clear and "Not checked: vip (ask again when the cluster has settled)" in screen


def test_a_fault_in_the_second_sample_alone_is_no_alarm_and_no_proof_of_health(run, nodes):
    nodes.samples = [FLUSHED, NO_LINK]
    assert is_withheld(run("status", "--check", "--save", "now.tar"))
    assert "Not checked: vip" in printed("show", "now.tar")


def test_a_fault_is_withheld_also_if_the_cib_has_another_name_for_the_asked_node(run, nodes, monkeypatch):
    monkeypatch.setattr(Login, "node_among", lambda *_: "192.0.2.1")
    nodes.samples = [FLUSHED, NO_LINK]
    assert is_withheld(run("status", "--check"))


def test_a_difference_that_only_the_collected_files_show_does_not_withdraw_a_confirmed_fault(run, nodes, monkeypatch):
    nodes.samples = [FLUSHED]
    collect_from(
        monkeypatch, FLUSHED | {"red": FLUSHED["red"] | {"ip_route.txt": "192.0.2.0/24 dev eth0 scope link\n"}}
    )
    result = run("status", "--check")
    assert result.exit_code == CHECK_FAILED
    assert f"red does not have {ADDRESS}" in unwrapped(result.stdout)


@pytest.mark.parametrize(
    "controller", ["echo 'Status of crmd@red: S_TRANSITION_ENGINE (ok)'", "sed -i 's/call-id=.5/&1/' cib.xml"]
)
def test_an_alarm_needs_a_settled_cluster(run, nodes, controller):
    nodes.samples = [FLUSHED]
    install("crmadmin", controller)
    assert is_withheld(run("status", "--check"))


def test_a_fault_in_the_collected_files_needs_a_second_sample_too(run, nodes, monkeypatch):
    collect_from(monkeypatch, FLUSHED)
    assert "does not have" not in run("status", "--from", "1H", "--save", "now.tar").stdout
    assert "Not checked: vip" in printed("show", "now.tar")
    nodes.samples = [SOUND, FLUSHED]
    assert "does not have" in unwrapped(run("status", "--from", "1H").stdout)


@pytest.mark.parametrize(("sample", "words"), [(SOUND, "Listening on"), (FLUSHED, "Down now: site")])
def test_the_look_is_saved(run, nodes, sample, words):
    nodes.samples = [sample]
    run("status", "--save", "now.tar")
    assert words in unwrapped(printed("show", "now.tar"))


def test_the_holder_probes_and_a_peer_connects(run, nodes):
    screen = unwrapped(run("status", "--try-addresses").stdout)
    assert "no other machine answers ARP, another node can connect" in screen
    assert f"{{ try_arp {ADDRESS} eth0 & wait; }}" in nodes.commands("red")
    assert f"{{ try_port {ADDRESS} 80 & wait; }}" in nodes.commands("blue")


@pytest.mark.usefixtures("nodes")
def test_the_result_of_the_tries_is_not_cut_off(run, monkeypatch):
    monkeypatch.setattr("reports.terminal.brief_view.STATE_ROWS", 3)
    assert "another node can connect" in unwrapped(run("status", "--try-addresses").stdout)
    assert "…" in run("status", "--try-addresses", "--brief").stdout


@pytest.mark.parametrize("suffix", ["/24", "%x.example.org", "/$(id)"])
def test_only_the_address_itself_reaches_a_node(run, nodes, monkeypatch, suffix):
    monkeypatch.setattr(fake_node_module, "CIB", CIB.replace(ADDRESS, ADDRESS + suffix))
    run("status", "--try-addresses")
    assert f"try_arp {ADDRESS} eth0" in nodes.commands("red")
    assert f"try_port {ADDRESS} 80" in nodes.commands("blue")


@pytest.mark.parametrize("address", ["127.0.0.5", "fe80::5"])
def test_no_peer_connects_to_an_address_that_means_something_else_there(run, nodes, monkeypatch, address):
    monkeypatch.setattr(fake_node_module, "CIB", CIB.replace(ADDRESS, address))
    red = node("192.0.2.1", address, listeners=SERVER + SERVER.replace("0.0.0.0:", "[::]:"))
    red["ip_addr.txt"] = red["ip_addr.txt"].replace("inet fe80", "inet6 fe80")
    nodes.samples = [SOUND | {"red": red}]
    assert "no running address was found that can be tried" in run("status", "--try-addresses").stderr


def test_a_node_that_has_the_address_instead_is_no_stranger(run, nodes):
    nodes.samples = [FLUSHED | {"blue": node("192.0.2.2", ADDRESS)}]
    nodes.tries["red"] = f"arp {ADDRESS} eth0 answered: 02:00:00:00:00:01"
    screen = unwrapped(run("status", "--try-addresses").stdout)
    assert "blue has it" in screen
    assert "Another machine" not in screen


def test_a_stranger_is_an_error_that_explains_a_failed_connection(run, nodes):
    nodes.tries = {"red": f"arp {ADDRESS} eth0 answered: 02:00:00:00:00:99", "blue": f"connect {ADDRESS} 80 failed: x"}
    result = run("status", "--try-addresses", "--check", "--all")
    screen = unwrapped(result.stdout)
    assert result.exit_code == CHECK_FAILED
    assert screen.startswith("Running, but may not work: vip on red")
    assert f"Another machine (02:00:00:00:00:99) also answers for {ADDRESS}" in screen
    assert f"arping -U -c 3 -I eth0 {ADDRESS}" in screen
    assert "cannot connect" not in screen


def test_a_peer_that_cannot_connect_is_a_warning(run, nodes):
    nodes.tries["blue"] = f"connect {ADDRESS} 80 failed: No route to host"
    result = run("status", "--try-addresses", "--check")
    assert result.exit_code == 0
    assert f"blue cannot connect to port 80 of {ADDRESS}: No route to host" in unwrapped(result.stdout)
    assert "another node can connect" not in unwrapped(result.stdout)


def test_what_was_not_tried_is_said_and_not_claimed(run, nodes):
    nodes.tries["red"] = f"arp {ADDRESS} eth0 untried: arping is not installed"
    result = run("status", "--try-addresses")
    assert "red: an ARP probe was not tried: arping is not installed" in result.stderr
    assert (result.exit_code, "ARP" in result.stdout) == (0, False)


def test_tries_during_a_move_count_for_nothing(run, nodes):
    nodes.tries["blue"] = f"connect {ADDRESS} 80 failed: Connection refused"
    install("crmadmin", "echo 'Controller on red in state S_TRANSITION_ENGINE: ok'")
    result = run("status", "--try-addresses")
    assert "the cluster is not settled" in result.stderr
    assert "connect" not in result.stdout


def test_a_bundle_keeps_the_tries_for_show_and_audit(run, nodes, monkeypatch):
    nodes.tries["red"] = f"arp {ADDRESS} eth0 answered: 02:00:00:00:00:99"
    collect_from(monkeypatch, SOUND)
    monkeypatch.setattr("collectors.live_status.remote_output", lambda *_: Path("cib.xml").read_bytes())
    run("collect", "--try-addresses", "-n", "red blue", "--no-report", "--no-compress", "bundle")
    for command in ("show", "audit"):
        assert "02:00:00:00:00:99" in printed(command, "bundle")


@pytest.mark.parametrize("arguments", ["status --no-check-addresses", "audit cib.xml", "collect --retry tmp"])
def test_options_that_exclude_the_tries_are_refused(run, arguments):
    result = run(*arguments.split(), "--try-addresses")
    assert result.exit_code == 2
    assert "--try-addresses" in result.stderr


TWICE = SOUND | {"blue": node("192.0.2.2", ADDRESS)}


@pytest.mark.parametrize(("later", "is_told"), [(SOUND, False), (TWICE, True)], ids=["moved", "lasts"])
def test_an_address_that_is_started_nowhere_needs_a_second_sample_to_be_held_twice(
    run, nodes, monkeypatch, later, is_told
):
    monkeypatch.setattr(fake_node_module, "CIB", CIB.replace('operation="start"', 'operation="stop"'))
    collect_from(monkeypatch, TWICE)
    nodes.samples = [later]
    assert ("at once" in unwrapped(run("status", "--all").stdout)) is is_told


def test_an_address_is_not_held_twice_while_its_service_is_being_started(tmp_path):
    finished = START.replace("NAME", "web")
    pending = finished.replace('call-id="5" rc-code="0" op-status="0"', 'call-id="-1" rc-code="193" op-status="-1"')
    for name, files in TWICE.items():
        (tmp_path / name).mkdir()
        (tmp_path / name / "ip_addr.txt").write_text(files["ip_addr.txt"])
    for operation, is_told in ((finished, True), (pending, False)):
        (tmp_path / "cib.xml").write_text(CIB.replace(finished, operation).format(time=1800000000))
        assert ("at once" in unwrapped(printed("show", "--all", tmp_path))) is is_told


def test_a_full_file_system_is_found_in_the_same_session_and_is_a_warning(run, nodes):
    disks = "$ df -h\nFilesystem Size Used Avail Use% Mounted on\n/dev/b 9G 9G 0 100% /srv\n\n$ cat /proc/mounts\n/dev/b /srv xfs rw 0 0\n"
    nodes.samples = [SOUND | {"red": SOUND["red"] | {"disks.txt": disks}}]
    result = run("status", "--check")
    assert "The file system /srv is full on red" in result.stdout
    assert look.SPACE_ITEM in nodes.sessions["red"][0]
    assert (result.exit_code, len(nodes.sessions["red"])) == (0, 1)
