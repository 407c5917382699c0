"""With --anonymize nobody can tell whose cluster it is, and the diagnosis is the same."""

import ipaddress
import json
import re
import stat

import hypothesis
import hypothesis.strategies as st
import pytest
from click.testing import CliRunner

from collectors.redaction.pseudonymous_addresses import Addresses
from collectors.redaction.pseudonyms import Pseudonyms
from ha_report.commands.main import main
from tests.collectors.redaction.anonymizing import anonymous

PRIVATE = [ipaddress.ip_network(network) for network in ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16")]


def addresses(*boundaries):
    found = Addresses(b"key")
    found.boundaries |= set(boundaries)
    return found


def mapped(found, address):
    return ipaddress.ip_address(found.pseudonymise(str(address).encode()).decode())


@hypothesis.given(st.ip_addresses(v=4), st.integers(0, 2**12 - 1), st.sampled_from([8, 16, 20, 22, 24, 26, 28]))
def test_addresses_in_one_network_stay_in_one_network(address, other, length):
    found = addresses(length)
    network = ipaddress.ip_network(f"{address}/{length}", strict=False)
    second = network[other % network.num_addresses]
    theirs = ipaddress.ip_network(f"{mapped(found, address)}/{length}", strict=False)
    assert mapped(found, second) in theirs
    assert mapped(found, network.network_address) == theirs.network_address
    assert mapped(found, network.broadcast_address) == theirs.broadcast_address
    assert [address in network for network in PRIVATE] == [mapped(found, address) in network for network in PRIVATE]


@hypothesis.given(st.lists(st.ip_addresses(), unique=True, max_size=8))
def test_two_addresses_never_share_a_pseudonym(several):
    found = addresses(24)
    assert len({mapped(found, address) for address in several}) == len(several)


def test_no_network_is_its_own_pseudonym():
    networks = [ipaddress.ip_address(f"192.168.{number}.0") for number in range(1, 255)]
    for key in (b"one", b"two", b"three", b"four"):
        assert not [network for network in networks if mapped(Addresses(key), network) == network]


@pytest.mark.parametrize("kept", ["127.0.0.1", "255.255.255.0", "224.0.0.18", "239.192.1.5", "169.254.1.1", "::1", "ff02::1", "1.1.24-5", "Version 2.1.5.1.2", "02:01:35", "ocf::heartbeat:IPaddr2", "ff:ff:ff:ff:ff:ff"])  # fmt: skip
def test_values_that_identify_nobody_stay(kept):
    assert addresses().pseudonymise(f"x {kept} y".encode()) == f"x {kept} y".encode()


def test_hosts_and_users_are_the_same_everywhere():
    found = Pseudonyms()
    found.learn("node/cib.xml", b'<node id="1" uname="kyoto-db01"/><node id="2" uname="OSAKA"/>')
    found.learn("node/hosts", b"10.1.2.3 kyoto-db01.corp.example.org kyoto-db01\n::1 localhost\n")
    found.learn_anywhere(
        b"sshd[1]: Accepted publickey for tanaka from 10.1.2.9 port 22 ssh2\nsession opened for user root\n"
    )
    replaced = found.pseudonymise(
        b"Nov 23 kyoto-db01 sshd: tanaka on osaka.corp.example.org, fence-kyoto-db01, root, kyoto-db012\n"
    )
    assert replaced == b"Nov 23 host1 sshd: user1 on host2.domain1.example, fence-host1, root, host1x2\n"


CAPTURES = ["nic-missing", "split-brain", "stop-block", "fence-fail", "quorum-loss", "nic-none-one", "start-timeout"]


def diagnosis(source, out):
    done = CliRunner().invoke(main, ["analyze", str(source), "-o", str(out), "-q"])
    assert done.exit_code in (0, 3), done.output
    return json.loads((out / "report.json").read_text())


@pytest.mark.sweeps
@pytest.mark.lab
@pytest.mark.parametrize("name", CAPTURES)
def test_the_diagnosis_of_a_bundle_with_pseudonyms_is_the_same(lab_captures, tmp_path, name):
    done = CliRunner().invoke(main, ["redact", "--anonymize", str(lab_captures / name), str(tmp_path / "clean")])
    assert done.exit_code == 0, done.output
    before, after = (
        diagnosis(lab_captures / name, tmp_path / "before"),
        diagnosis(tmp_path / "clean", tmp_path / "after"),
    )
    for what, key in (
        ("findings", "rule"),
        ("failed_operations", "operation"),
        ("resources", "id"),
        ("timeline", "kind"),
    ):
        assert [row[key] for row in before[what]] == [row[key] for row in after[what]], what
    pseudonyms = json.loads((tmp_path / "clean.map.json").read_text())
    assert stat.S_IMODE((tmp_path / "clean.map.json").stat().st_mode) == 0o600
    hosts = {pseudonyms["hosts"].get(node["name"], node["name"]) for node in before["nodes"]}
    assert hosts == {node["name"] for node in after["nodes"]}
    real = re.compile("|".join(rf"(?<![A-Za-z0-9]){re.escape(host)}(?![A-Za-z0-9])" for host in pseudonyms["hosts"]))
    for path in (tmp_path / "clean").rglob("*"):
        assert not real.search(path.name)
        if path.is_file() and path.suffix != ".bz2":
            assert not real.search(path.read_text("utf-8", "replace"))


@pytest.mark.parametrize(
    "row",
    [
        "host r quillon:5432 /etc/a.conf",
        "host r db.quillon.coop -",
        "binds r quillon-vip:80 -",
        "address - quillon none",
        "user r quillon",
        "account r quillon",
        "group r quillon",
        "no-group - quillon",
        "id - quillon missing",
        "status - /srv/a quillon UNKNOWN 640 1 1",
        "status - /srv/a UNKNOWN quillon 640 1 1",
    ],
)
def test_a_name_that_only_the_needs_have_is_replaced(row, tmp_path):
    (tmp_path / "in").mkdir()
    (tmp_path / "in/needs.txt").write_text("# ha-report: needs\n" + row.replace(" ", "\t", 2) + "\n")
    CliRunner().invoke(main, ["redact", "--anonymize", str(tmp_path / "in"), str(tmp_path / "out")])
    words = (tmp_path / "out/needs.txt").read_text().splitlines()[1].split()
    assert "quillon" not in str(words)
    assert sum(old != new for old, new in zip(row.split(), words, strict=True)) == 1


@pytest.mark.parametrize(
    ("line", "address"),
    [
        ("Created or loaded sequence id 1f4.{} for this ring.", "198.51.100.7"),
        ("Created or loaded sequence id 64.{} for this ring.", "10.20.30.40"),
        ("Created or loaded sequence id 1fc.{} for this ring.", "fd00:1:2::7"),
        ("IP {0}.5405 > {0}.5405: UDP, length 74", "198.51.100.7"),
        ("Result of start operation for vip.{}: ok", "10.20.30.40"),
    ],
)
def test_an_address_next_to_a_dot_gets_its_usual_pseudonym(line, address):
    found = addresses()
    assert found.pseudonymise(line.format(address).encode()).decode() == line.format(mapped(found, address))
    assert str(mapped(found, address)) != address


@pytest.mark.parametrize("line", ["OID 1.3.6.1.2.1.10.7.2.1 is unknown", "Resource 'billing:1' is not active"])
def test_what_only_resembles_an_address_or_an_account_stays(line):
    assert anonymous(line) == line


def test_a_fingerprint_that_starts_with_a_slash_is_masked_and_names_no_host():
    assert anonymous(f"key is SHA256:/{'a' * 42}") == "key is SHA256:******"
