"""Which names and addresses get a pseudonym, and how the map lists them."""

import json

import pytest

from collectors.redaction.pseudonymous_addresses import Addresses
from collectors.redaction.pseudonyms import Pseudonyms


@pytest.mark.parametrize("address", ["2001:db8:17::5", "9a:0c:31:5b:1a:02", "9A-0C-31-5B-1A-02", "192.168.100.101"])
def test_an_address_of_any_kind_is_replaced(address):
    addresses = Addresses(b"key")
    replaced = addresses.pseudonymise(f"from {address} again".encode())
    assert replaced == b"from %b again" % addresses.known[address.encode()]
    assert address.encode() not in replaced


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


def test_names_that_every_machine_has_stay():
    pseudonyms = Pseudonyms()
    pseudonyms.learn("hosts", b"127.0.0.1 localhost\n10.0.0.1 backup kyoto\n")
    pseudonyms.learn("resolv.conf", b"search lan corp.example.org\n")
    assert pseudonyms.pseudonymise(b"localhost backup kyoto lan corp.example.org") == (
        b"localhost backup host1 lan domain1.example"
    )


def test_a_host_whose_name_begins_with_that_of_another_has_its_own_pseudonym():
    pseudonyms = Pseudonyms()
    names = [b"kyoto" + b"-b" * count for count in range(8)]
    for name in names:
        pseudonyms.learn_host(name)
    assert pseudonyms.pseudonymise(b" ".join(names)) == b"host1 host2 host3 host4 host5 host6 host7 host8"


def test_the_map_lists_in_order_what_was_replaced_and_nothing_that_stayed():
    pseudonyms = Pseudonyms(Addresses(b"key"))
    pseudonyms.learn("hosts", b"10.1.2.3 osaka kyoto\n")
    replaced = pseudonyms.pseudonymise(b"10.1.2.3 127.0.0.1").decode().split()[0]
    listed = json.loads(pseudonyms.as_json())
    assert list(listed["hosts"].items()) == [("kyoto", "host2"), ("osaka", "host1")]
    assert listed["addresses"] == {"10.1.2.3": replaced}
