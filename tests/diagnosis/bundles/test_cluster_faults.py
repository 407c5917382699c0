"""Faults of the cluster itself. The bundles are trimmed ones from tests/lab/kinds, and model-labelled."""

from functools import cache

import pytest
from click.testing import CliRunner

from ha_report.commands.show import show
from parsers.machine import units
from tests.diagnosis.attribute_rules import below, everywhere, measured, rule
from tests.placement.cibs import APP, cib
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

BUNDLES = ROOT / "tests/data/cluster_faults"


@cache
def shown(path, *options):
    done = CliRunner().invoke(show, [*options, str(path)])
    assert done.exit_code == 0, done.output
    return " ".join(done.output.split())


def test_lost_pings_lead_to_the_firewall_and_to_who_loaded_it():
    text = shown(BUNDLES / "pings-blocked.tar.xz")
    assert "the firewall on node01, node02 and node03 blocks pings to 192.168.200.250" in text
    assert "mara ran sudo nft -f" in text
    assert "Bring the ping target back" not in text


def test_a_missing_vote_leads_to_the_firewall_and_not_to_changes_of_resources():
    text = shown(BUNDLES / "quorum-server-blocked.tar.xz")
    assert "on node01 and node02 blocks connections to the quorum server node03" in text
    assert "constraint" not in text.partition("Other incidents")[0]


@pytest.mark.parametrize("falsehood", ["error status", "if one more node is lost"])
def test_an_orderly_stop_that_ends_the_quorum_is_no_crash_and_no_mere_risk(falsehood):
    assert falsehood not in shown(BUNDLES / "quorum-server-blocked.tar.xz", "--all")


def test_missing_capacity_leads_to_the_resource_that_took_it():
    text = shown(BUNDLES / "capacity-taken.tar.xz")
    assert "radio-test has a higher priority, and takes 2 of gsmr_lines on node03" in text
    assert text.count("--show-utilization") == 1
    assert "lost its connection to the ping target" not in text
    others = shown(BUNDLES / "capacity-taken.tar.xz", "--all").partition("Other incidents")[2]
    assert "lost its connection to the ping target" in others
    assert "timetable had nowhere to run: Someone set feed_schema=4.10" in others, "without the scheduler's inputs"


@pytest.mark.parametrize(("heading", "ended"), [("x sbd.service - SBD", ["sbd.service"]), ("sbd, cut off", [])])
def test_an_exit_status_does_not_pass_to_the_unit_above(heading, ended):
    lines = [
        "* pacemaker.service",
        " Main PID: 1 (code=exited, status=0/SUCCESS)",
        heading,
        " Main PID: 2 (code=exited, status=1/FAILURE)",
    ]
    assert [unit for unit, *_ in units.read(lines, "services.txt").ended_units] == ended


def chain(*rules, hook="output"):
    return "\n".join(
        ["table inet t {", "chain c {", f"type filter hook {hook} priority 0; policy accept;", *rules, "}", "}"]
    )


@pytest.mark.parametrize(
    ("rules", "blocks"),
    [
        (chain("ip daddr 10.0.0.0/24 drop"), True),
        (chain("ct state established,related accept", "ip protocol icmp drop"), True),
        ("-A OUTPUT -d 10.0.0.1/32 -p icmp -m icmp --icmp-type 8 -j DROP", True),
        ("-A INPUT -p icmp -m icmp --icmp-type 8 -j DROP", False),
        (chain("icmp type echo-request drop", hook="input"), False),
        (chain("icmp type echo-request counter packets 0 bytes 0 drop"), False),
        (chain("icmp type echo-request limit rate over 9/second drop"), False),
        (chain("ip daddr 10.0.0.1 accept", "icmp type echo-request drop"), False),
        (chain("ip daddr 10.0.0.11 drop"), False),
        (chain("tcp dport { 22, 5403 } drop"), False),
    ],
)
def test_only_a_rule_that_stops_the_pings_is_blamed(tmp_path, rules, blocks):
    folder = tmp_path / "node01"
    folder.mkdir()
    (folder / "cib.xml").write_text(measured("ping", below("pingd"), {"pingd": 0}, host_list="10.0.0.1"))
    (folder / "firewall.txt").write_text(rules + "\n")
    assert ("blocks pings to 10.0.0.1" in shown(tmp_path)) == blocks


@pytest.mark.parametrize(
    ("value", "comparison", "step"),
    [
        ("4.10", 'value="4.9"', "Set type=version"),
        ("10", 'value="9" type="string"', "Set type=integer"),
        ("4.8", 'value="4.9"', "would accept level=4.9"),
        ("4.10", 'value="4.9" type="number"', "would accept level=4.9"),
    ],
)
def test_the_type_of_a_comparison_is_named_where_it_decides(tmp_path, value, comparison, step):
    ban = rule(f'<expression id="e" attribute="level" operation="lt" {comparison}/>')
    (tmp_path / "cib.xml").write_text(cib(APP, ban, everywhere(level=value)))
    assert step in shown(tmp_path)


def test_a_quiet_ban_is_no_query():
    assert "mara banned g_shop" in shown(BUNDLES / "quorum-server-blocked.tar.xz", "--all")
