"""Where numbers with dots are an address, and where a version or an OID."""

import pytest

from collectors.redaction.pseudonymous_addresses import Addresses


def anonymous(text, elsewhere=""):
    addresses = Addresses(b"key")
    addresses.learn(f"{elsewhere}\n{text}".encode())
    return addresses.pseudonymise(text.encode()).decode()


@pytest.mark.parametrize("word", ["r", "web", "web.", "VIP", "dev", "eth0.", "node01."])
@pytest.mark.parametrize("address", ["192.168.7.9", "10.1.2.3", "85.12.33.44", "5.12.33.44", "5.9.3.4"])
def test_an_address_that_is_joined_to_a_word_gets_its_usual_pseudonym(word, address):
    pseudonym = Addresses(b"key").pseudonymise(address.encode())
    assert pseudonym != address.encode()
    assert Addresses(b"key").pseudonymise(f"{word}{address}".encode()) == word.encode() + pseudonym


@pytest.mark.parametrize("name", [b"v85.12.33.44", b"v5.12.33.44", b"v10.1.2.3", b"rsc_v20.12.3.4", b"web5.12.33.44-1"])
def test_an_address_in_a_name_is_not_taken_for_a_version(name):
    assert Addresses(b"key").pseudonymise(name) != name


@pytest.mark.parametrize("version", [b"v11.5.7.2", b"db2/V9.7.0.11", b"libdb.so.12.1.3.4", b"2.1.4-2ubuntu1.22.10.1"])
def test_a_version_that_is_joined_to_a_name_stays(version):
    assert Addresses(b"key").pseudonymise(version) == version


@pytest.mark.parametrize("word", [b"eth0.", b"web1.", b"bond0.100.", b"vlan1001.", b"web-01.", b"web_1."])
@pytest.mark.parametrize("ending", [b"", b": migration-threshold=3", b"_start_0"])
def test_a_known_address_is_replaced_after_other_numbers(word, ending):
    addresses = Addresses(b"key")
    line = b"  * " + word + b"85.12.33.44" + ending
    addresses.learn(b"ip=85.12.33.44\n" + line)
    assert addresses.pseudonymise(line) == b"  * " + word + addresses.pseudonymise(b"85.12.33.44") + ending


@pytest.mark.parametrize("before", [b"IP ", b"peer=", b'"', b"#012"])
def test_an_address_with_a_port_as_tcpdump_writes_it_is_replaced(before):
    addresses = Addresses(b"key")
    expected = before + addresses.pseudonymise(b"85.12.33.44") + b".5405 > red"
    assert addresses.pseudonymise(before + b"85.12.33.44.5405 > red") == expected


def test_the_end_of_a_long_version_is_no_address():
    addresses = Addresses(b"key")
    addresses.learn(b"Oracle 12.1.0.2.0 on 85.12.33.44")
    assert addresses.pseudonymise(b"Oracle 12.1.0.2.0") == b"Oracle 12.1.0.2.0"


def test_no_ipv4_address_is_seen_in_the_digits_of_a_reversed_ipv6_address():
    name = b"1.2.3.4.a.5.6.7.8.b.1.2.3.4.c.5.6.7.8.d.1.2.3.4.8.b.d.0.1.0.0.2.ip6.arpa"
    for key in range(50):
        replaced = Addresses(b"%d" % key).pseudonymise(name)
        assert replaced != name
        assert [len(part) for part in replaced.split(b".")] == [1] * 32 + [3, 4]


@pytest.mark.parametrize("address", ["192.168.7.21", "10.1.2.3", "85.12.33.44"])
@pytest.mark.parametrize(
    "form",
    [
        "failed to release {}", "{}eth0", "peer runs {}-2", "DHCPRELEASE {}", "Connecting...{}", "vip_{}.443: stopped", "vip-{}.80: stopped",
        "vip{}.443: stopped", "node12.{}: Started", "/var/log/{}.20240101.log", "log-20240101.{}", r"my\040{}", "#033{}", "\x1b[0m{}.5405 > red",
        "id 6a0.{} for this ring", "id 28.{} for this ring",
    ],
)  # fmt: skip
def test_an_address_that_no_other_line_has_is_replaced(form, address):
    assert anonymous(form.format(address)) == form.format(anonymous(address)) != form.format(address)


@pytest.mark.parametrize(
    "form",
    [
        "/var/log/{}.1.gz",
        "{}.22 ESTABLISHED",
        "{}.8.1",
        "tcpConnState.{0}.22.{0}.40312",
        "version {}",
    ],
)
def test_what_reads_as_a_version_is_replaced_only_if_it_is_an_address_elsewhere(form):
    address = "134.76.10.200"
    text = form.format(address)
    assert anonymous(text) == text
    assert anonymous(text, elsewhere=f"ip={address}") == form.format(anonymous(address)) != text
    assert "192.168.7.21" not in anonymous(form.format("192.168.7.21"))


@pytest.mark.parametrize(
    "text",
    [
        "Enterprise Edition Release 11.2.0.4", "Release: 11.2.0.4", "libfoo-5.5.2.5-2", "ii  foo  5.50.2.5-2", "12.1.0.2.180116", "dump.2026.11.23.10.45.gz", "linux-generic 5.15.0.91.88", "view all included .1.3.6.1",
        ".1.3.6.1.4.1.2021.10.1.3.1", "version 1.1.1.0 of .1.3.6.1.2.1.1.1.0",
    ],
)  # fmt: skip
def test_a_version_or_oid_stays(text):
    assert anonymous(text, elsewhere="ip=85.12.33.44") == text


@pytest.mark.parametrize("text", ["Version: 11.2.0.4", "Release 11.2.0.4.0"])
def test_a_small_version_stays_although_its_numbers_are_replaced_elsewhere(text):
    assert anonymous(text, elsewhere="/u01/product/11.2.0.4/bin") == text


def test_a_small_address_is_replaced_as_the_index_of_an_oid():
    form = ".1.3.6.1.2.1.4.20.1.1.{0} = IpAddress: {0}"
    assert anonymous(form.format("11.0.0.5")) == form.format(anonymous("11.0.0.5"))


@pytest.mark.parametrize("form", ["vlan100.{}: Started", "vlan-100.{}: Started", "vip{}.80: Started"])
def test_the_address_in_a_row_with_two_readings_is_the_one_that_a_later_line_has(form):
    lines = form + "\nip={}"
    assert anonymous(lines.replace("{}", "10.20.30.50")) == lines.replace("{}", anonymous("10.20.30.50"))


@pytest.mark.parametrize("address", ["192.168.7.21", "192.168.7.230", "85.12.33.127"])
@pytest.mark.parametrize("length", [4, 3], ids=["host", "zone"])
def test_a_name_in_reverse_dns_is_that_of_the_pseudonym(address, length):
    def name_of(address):
        return ".".join([*reversed(address.split(".")[:length]), "in-addr.arpa"])

    assert anonymous(name_of(address)) == name_of(anonymous(address)) != name_of(address)


@pytest.mark.parametrize("form", ["{}.IN-ADDR.ARPA", "#012{}.in-addr.arpa", "{}.In-Addr.Arpa", "bind9/{}.in-addr.arpa"])
def test_a_name_in_reverse_dns_is_found_in_capitals_and_after_an_escape(form):
    pseudonym = ".".join(reversed(anonymous("85.12.33.44").split(".")))
    assert anonymous(form.format("44.33.12.85")) == form.format(pseudonym)


@pytest.mark.parametrize("form", ["could not release {}", "Release {} now", "peer runs {}-2", "{}eth0"])
def test_small_numbers_are_no_version_without_a_label_or_a_package(form):
    assert anonymous(form.format("23.20.14.7")) == form.format(anonymous("23.20.14.7")) != form.format("23.20.14.7")
