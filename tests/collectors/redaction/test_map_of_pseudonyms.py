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


@pytest.mark.parametrize("label", ["IPv6:", "addr:", "mac:", "interface:", "vip_db:", "vip_db01:"])
@pytest.mark.parametrize(
    "address", ["2001:db8:17::5", "2001:db8:17:1:2:3:4:5", "9a:0c:31:5b:1a:02", "9A-0C-31-5B-1A-02"]
)
def test_an_address_has_the_same_pseudonym_after_a_label(label, address):
    labelled, bare = Pseudonyms().pseudonymise(f"{label}{address} {address}".encode()).decode().split()
    assert labelled == label + bare
    assert bare != address


@pytest.mark.parametrize("form", ["vip_{}", "vip_{}_start_0", "{}: Connection refused", "addr:{}: Connection refused"])
@pytest.mark.parametrize("address", ["2001:db8:17::5", "2001:db8:17:1:2:3:4:5"])
def test_an_ipv6_address_is_replaced_whole_in_a_name_and_before_a_message(form, address):
    addresses = Addresses(b"key")
    pseudonym = addresses.pseudonymise(address.encode()).decode()
    assert addresses.pseudonymise(form.format(address).encode()).decode() == form.format(pseudonym)


@pytest.mark.parametrize(
    ("form", "address"),
    [
        ("{}:5405", "2001:db8:17:1:2:3:4:5"),
        ("{}:5405", "2001:db8:17:1:2:3::5"),
        ("db01:{}", "2001:db8:17:1:2:3:4:5"),
        ("db01:{}:80", "fd00:db8:17:1:2:3:4:5"),
        ("vip_fe01:{}", "2001:db8:17:1:2:3:4:5"),
        ("vip_{}_start_0", "fdab::a"),
        ("vip_{}", "64:ff9b::c633:6407"),
        ("vip_{}", "abcd:12:34:56:1:2:3:4"),
        ("vip_{}", "2001:db8:12:34:56:78:9a:bc"),
        ("vip_{}", "9a:0c:31:5b:1a:02"),
        ("vip-db01:{}", "9a:0c:31:5b:1a:02"),
        ("mac:{}", "00-15-17-12-34-56"),
        ("mac:{}", "08-00-27-12-34-56"),
    ],
)
def test_an_address_is_replaced_beside_what_looks_like_a_part_of_it(form, address):
    addresses = Addresses(b"key")
    pseudonym = addresses.pseudonymise(address.encode()).decode()
    assert pseudonym != address
    assert addresses.pseudonymise(form.format(address).encode()).decode() == form.format(pseudonym)


@pytest.mark.parametrize("form", ["nic_{}", "nic_{}_start_0", "nic-{}-monitor-10s", "pxelinux.cfg/01{1}{0}"])
@pytest.mark.parametrize("separator", "-_")
def test_a_known_mac_address_is_replaced_in_a_name(form, separator):
    addresses, address = Addresses(b"key"), "9a:0c:31:5b:1a:02"
    addresses.learn(f"link/ether {address}".encode())
    pseudonym = addresses.pseudonymise(address.encode()).decode()
    name, expected = (form.format(each.replace(":", separator), separator) for each in (address, pseudonym))
    assert addresses.pseudonymise(name.encode()).decode() == expected != name


def test_an_ipv6_prefix_before_a_blank_is_replaced():
    assert b"db8:17" not in Addresses(b"key").pseudonymise(b"route 2001:db8:17:: is gone")


@pytest.mark.parametrize(
    "text",
    [
        b"MD5:9a:0c:31:5b:1a:02:77:e1:9a:0c:31:5b:1a:02:77:e1",
        b"postgres:x:26:26::/var/lib/pgsql:/bin/bash",
        b"snap:27-01-10-03-12-45",
        b"snap_01-31-27-03-12-45",
        b"snap:09-01-27-03-12-45",
        b"Sun-03:00:00-04:00:00",
        b"2027-01-10_03:12:45-03:15:00",
        b"10/Jan/2027:03:12:45-04:00:00",
        b"DB::add_node failed",
        b"my_db::add(x)",
        b"0002:c903:0001:0a4e:0002:c903:0001:0a4e:0002",
    ],
)
def test_what_only_resembles_an_address_after_a_label_stays(text):
    assert Addresses(b"key").pseudonymise(text) == text
