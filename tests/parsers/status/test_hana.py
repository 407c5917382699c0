"""The table of SAPHanaSR-showAttr, whose columns a paste shifts."""

from parsers.recognise import text_format
from parsers.status.hana import FORMAT, read

TABLE = """\
Hosts  clone_state lpa_ha1_lpt node_state roles                            site  sync_state vhost
--------------------------------------------------------------------------------------------------
red PROMOTED    1621690052  online  4:P:master1:master:worker:master SITEA PRIM  red
blue UNDEFINED   10          online     1:S:master1::worker:   SITEB SFAIL      blue
"""


def test_roles_and_sync_states_are_read_under_the_names_of_the_node_attributes():
    assert text_format(TABLE) == FORMAT
    assert read(TABLE.splitlines(), "attributes.txt").attributes == {
        "red": {"hana_ha1_roles": "4:P:master1:master:worker:master", "hana_ha1_sync_state": "PRIM"},
        "blue": {"hana_ha1_roles": "1:S:master1::worker:", "hana_ha1_sync_state": "SFAIL"},
    }


def test_a_host_with_one_of_the_attributes_is_read_and_text_above_the_table_is_not():
    lines = ["SITEA PRIM", "Hosts roles sync_state", "red 4:P:master1::worker:", "", "blue SFAIL", "green"]
    assert read(lines, "attributes.txt").attributes == {
        "red": {"hana_sid_roles": "4:P:master1::worker:"},
        "blue": {"hana_sid_sync_state": "SFAIL"},
    }


ANGI = """\
Global cib-update sid topology
------------------------------
global 0.412.3    HA1 ScaleUp

Site lss mns  srHook srPoll srr
-------------------------------
EAST 4   red         PRIM   P
WEST 1   blue SFAIL  SFAIL  S

Host clone_state score     site
-------------------------------
red  PROMOTED    150       EAST
blue             -INFINITY WEST
"""


def test_the_tables_of_angi_are_read_under_the_names_of_properties_and_node_attributes():
    assert text_format(ANGI) == FORMAT
    snapshot = read(ANGI.splitlines(), "attributes.txt")
    assert snapshot.attributes == {
        "red": {"hana_ha1_clone_state": "PROMOTED", "hana_ha1_site": "EAST"},
        "blue": {"hana_ha1_site": "WEST"},
    }
    assert snapshot.properties["hana_ha1_site_srHook_WEST"] == "SFAIL"
    assert snapshot.properties["hana_ha1_site_srPoll_EAST"] == "PRIM"
    assert "hana_ha1_site_srHook_EAST" not in snapshot.properties


def test_a_shifted_row_of_angi_is_read_only_if_it_has_all_values():
    lines = [" ".join(line.split()) for line in ANGI.splitlines()]
    properties = read(lines, "attributes.txt").properties
    assert properties["hana_ha1_site_srr_WEST"] == "S"
    assert [name for name in properties if name.endswith("EAST")] == []
