"""An address that is up outside the network of its interface, and when another one is proposed."""

import pytest

from ha_report.diagnosis.rules.addresses.unreachable import address_outside_network
from tests.diagnosis.checks.healthy import data_with, edit

ETH1 = "3: eth1: <BROADCAST,UP,LOWER_UP> mtu 1500\n"


def inet(address, scope="global"):
    return f"    inet6 {address} scope {scope}\n" if ":" in address else f"    inet {address} scope {scope} eth0\n"


def on_eth1(*addresses):
    return ETH1 + "".join(inet(each).replace("eth0", "eth1") for each in addresses)


@pytest.mark.parametrize(
    ("address", "lines", "severities", "proposed"),
    [
        pytest.param("10.0.11.5", inet("10.0.11.5/24"), ["error"], "10.0.1.5", id="a digit too many"),
        pytest.param("172.16.9.5", inet("172.16.9.5/24"), ["warning"], None, id="no likeness"),
        pytest.param("fd01::5", inet("fd00::1/64") + inet("fd01::5/64"), ["warning"], None, id="IPv6"),
        pytest.param("10.0.1.5", inet("10.0.1.5/24"), [], None, id="inside"),
        pytest.param("10.0.11.5", inet("10.0.11.5/32"), [], None, id="routed to the node"),
        pytest.param("10.0.11.5", on_eth1("10.0.11.5/24"), [], None, id="alone on its interface"),
        pytest.param("10.0.11.5", inet("10.0.11.5/24") + on_eth1("10.0.11.1/24"), [], None, id="in the network of another interface"),
        pytest.param("fd01::5", inet("fe80::1/64", "link") + inet("fd01::5/64"), [], None, id="the only global one of its family"),
    ],
)  # fmt: skip
def test_only_a_likely_typo_is_an_error_with_a_correction(tmp_path, address, lines, severities, proposed):
    changes = edit("cib.xml", "10.0.1.5", address), edit("node01/ip_addr.txt", "global eth0\n", f"global eth0\n{lines}")
    with data_with(tmp_path, *changes) as (data, _):
        findings = list(address_outside_network(data))
    assert [finding.severity for finding in findings] == severities
    for finding in findings:
        advice = " ".join(finding.remedy)
        assert f"If {proposed} was meant" in advice if proposed else f"which network {address} belongs" in advice
