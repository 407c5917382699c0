"""The three answers of the probes of addresses, routes and units."""

from ipaddress import ip_address

import pytest

from ha_report.cluster.model.probe_state import ProbeState
from ha_report.diagnosis.probes.addresses import probe_address, probe_route
from ha_report.diagnosis.probes.can_start import inquiry_into
from ha_report.diagnosis.probes.software import probe_unit
from tests.diagnosis.causes.two_nodes import ADDRESSES, CONFIGURATION, LINK, failed_start
from tests.support.cluster_data import data_of

FILES = {
    "messages": failed_start("node02", "no"),
    "crm_configure.txt": CONFIGURATION.format("color=red"),
    "ip_addr.txt": ADDRESSES.format(2),
    "ip_route.txt": LINK,
    "units.txt": "# ha-report: units\nId=a.service\nLoadState=loaded\n\nId=b.service\nLoadState=not-found\n",
}


@pytest.mark.parametrize(
    ("probe", "sound", "broken"),
    [
        (probe_address, ip_address("192.0.2.2"), ip_address("192.0.2.9")),
        (probe_route, ip_address("192.0.2.9"), ip_address("198.51.100.9")),
        (probe_unit, "a.service", "b.service"),
    ],
)
def test_a_probe_answers_only_for_a_node_whose_files_were_collected(tmp_path, probe, sound, broken):
    (tmp_path / "node02").mkdir()
    for name, text in FILES.items():
        (tmp_path / "node02" / name).write_text(text)
    with data_of(tmp_path) as data:
        collected, other = (inquiry_into(data, "books", node) for node in ("node02", "node01"))
        assert probe(collected, sound).state is ProbeState.SOUND
        assert probe(collected, broken).fault.culprit == str(broken)
        assert probe(other, broken).state is ProbeState.UNKNOWN
