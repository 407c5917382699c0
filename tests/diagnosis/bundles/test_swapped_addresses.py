"""Two nodes boot with each other's addresses, and never meet."""

import pytest

from ha_report.incidents.all_incidents import incidents_of
from tests.support.cluster_data import data_of
from tests.support.edited_bundles import replace_in, unpacked_bundle
from tests.support.outputs import printed, unwrapped


@pytest.fixture
def bundle(tmp_path):
    return unpacked_bundle("field/live/addresses-swapped/in", tmp_path)


def test_the_swap_is_one_cause_and_no_address_is_given_while_another_node_has_it(bundle):
    screen = unwrapped(printed("show", bundle))
    assert "node01 and node02 have each other's addresses" in screen
    assert "assigns 192.168.100.101 to node01, and 192.168.100.102 to node02" in screen
    steps = "Stop the cluster on node01 and node02", "Take both addresses off", "give node01", "Start it again"
    positions = [screen.index(step) for step in steps]
    assert positions == sorted(positions)


def test_an_address_that_only_one_node_has_taken_is_no_swap(bundle):
    replace_in(bundle / "node02/ip_addr.txt", "192.168.100.101", "192.168.100.103")
    screen = unwrapped(printed("show", bundle))
    assert "each other's addresses" not in screen
    assert "node01 does not have the address 192.168.100.101" in screen


def test_the_outage_and_the_split_in_which_the_nodes_came_back_are_one_incident(bundle):
    with data_of(bundle) as data:
        [incident] = incidents_of(data)
        assert [outage.service for outage in incident.outages] == ["g_archive"]
