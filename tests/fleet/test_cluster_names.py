import pytest

from ha_report.fleet.report_page import short_names

pytestmark = pytest.mark.bulk


def test_the_names_of_many_nodes_become_the_first_and_a_number():
    long = "db01.prod.example.com+db02.prod.example.com+db03.prod.example.com+db04.prod.example.com+3 more"
    assert short_names(["shop", "web1+web2", long]) == {"shop": "shop", "web1+web2": "web1+web2", long: "db01 +6"}


def test_two_clusters_never_have_the_same_name():
    berlin, paris = (f"db01.{city}.example.com+db02.{city}.example.com" for city in ("berlin", "paris"))
    other = "db01.rome.example.com+db09.rome.example.com"
    assert short_names([berlin, paris]) == {berlin: berlin, paris: paris}
    assert short_names([berlin, other]) == {berlin: "db01+db02", other: "db01+db09"}


def test_an_address_is_not_cut_at_its_dots():
    label = "192.168.100.101+192.168.100.102"
    assert short_names([label]) == {label: "192.168.100.101 +1"}
