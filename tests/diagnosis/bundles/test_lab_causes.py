"""Every incident that the lab made: the first finding is what was done to the cluster, in every era."""

import re

import pytest

from ha_report.diagnosis.engine import findings_of
from tests.diagnosis.advice.safe_commands import harms_of_report
from tests.support.all_cases import LAB, each_case
from tests.support.cluster_data import copied, data_of, diagnosed, errors
from tests.support.true_failures import against_truth

pytestmark = [pytest.mark.long, pytest.mark.lab]

# scenario -> (rule, resource, node) of the first finding; None where a cause has no resource or no one node.
CAUSES = {
    "bad-address-ra4": ("agent-misconfigured", "r_ip", "node02"),
    "clone-anon": ("start-failed", "r_cl", "node02"),
    "clone-fail": ("start-failed", "r_cl:1", "node02"),
    "demote-fail": ("demote-failed", "p_state", "node01"),
    "fence-fail": ("fencing-failed", "st_halab", "node02"),
    "fence-ok": ("node-lost", None, "node02"),
    "group-member": ("start-failed", "r_app", "node01"),
    "ip-nic-missing": ("ipaddr2-nic-missing", "r_ip", "node02"),
    "ip-none-one": ("ipaddr2-no-route", "r_ip", "node02"),
    "ip-none-one-debug": ("ipaddr2-no-route", "r_ip", "node02"),
    "ip-none-one-ra4": ("ipaddr2-no-route", "r_ip", "node02"),
    "ip-none-one-syslog": ("ipaddr2-no-route", "r_ip", "node02"),
    "migrate-fail": ("migrate-failed", "r_vm", "node01"),
    "monitor-ip": ("address-removed-outside", "r_ip", "node01"),
    "monitor-ip-debug": ("address-removed-outside", "r_ip", "node01"),
    "monitor-ip-logd": ("address-removed-outside", "r_ip", "node01"),
    "monitor-timeout": ("operation-timeout", "r_app", "node01"),
    "new-year": ("address-removed-outside", "r_ip", "node01"),
    "nic-missing": ("ipaddr2-nic-missing", "r_ip", "node02"),
    "nic-none-one": ("ipaddr2-no-route", "r_ip", "node02"),
    "node-kill": ("node-lost", None, "node02"),
    "node-return": ("node-lost", None, "node02"),
    "node-stop": ("node-shutdown", None, "node02"),
    "not-configured": ("agent-misconfigured", "r_ip", "node01"),
    "not-installed": ("agent-missing", "r_web", "node01"),
    "ping": ("network-link-lost", None, "node01"),
    "promote-fail": ("promote-failed", "p_state", "node01"),
    "quorum-loss": ("network-link-lost", None, "node03"),
    "remote-fence": ("node-lost", "rem01", "rem01"),
    "split-brain": ("split-brain", "r_ip", None),
    "standby": ("start-refused", None, "node02"),
    "start-timeout": ("operation-timeout", "r_delay", "node01"),
    "stonith-fail": ("fencing-failed", "st_node02", "node02"),
    "stonith-ok": ("node-lost", None, "node02"),
    "stop-block": ("stop-failed", "r_app", "node02"),
    "stop-block-2": ("stop-failed", "r_app", "node02"),
    "story": ("ipaddr2-no-route", "r_ip2", "node02"),  # still down at the end; the other incident is over
}
# Where the same was done to another node or instance, or a resource failed on both nodes and the other was first.
OTHERWISE = {
    "1.0.12-heartbeat/demote-fail": ("demote-failed", "p_state:1", "node01"),
    "1.0.12-heartbeat/promote-fail": ("promote-failed", "p_state:1", "node01"),
    "1.0.12-heartbeat/monitor-timeout": ("operation-timeout", "r_app", "node02"),
    "1.0.12-heartbeat/not-configured": ("agent-misconfigured", "r_ip", "node02"),
    "1.0.12-heartbeat/not-installed": ("agent-missing", "r_web", "node02"),
    "1.1.24/not-installed": ("agent-missing", "r_web", "node02"),
    "2.0.5/not-installed": ("agent-missing", "r_web", "node02"),
}
# What an administrator did, and no failure.
MEANT = {"node-stop", "standby"}
# Incidents in which more than one thing was done: what is still down comes first.
SEVERAL = {"story": ["ipaddr2-no-route", "address-removed-outside"]}

COLOUR = re.compile(r"\x1b\[[0-9;]*m")  # the tools' outputs have them, the page not


def name_of(case):
    return f"{case.parent.name}/{case.name}" if case.parent.name != "captures" else case.name


@each_case(LAB)
def test_the_failures_and_their_cause_are_found_and_nothing_else_is_an_error(case):
    capture, first = LAB[case.name], case.findings[0]
    assert against_truth(capture, case.data) == ([], [], [])
    assert (first.rule, first.resource, first.node) == OTHERWISE.get(name_of(capture), CAUSES[capture.name])
    assert first.confidence in ("certain", "likely")
    expected = [] if capture.name in MEANT else SEVERAL.get(capture.name, [CAUSES[capture.name][0]])
    assert [finding.rule for finding in errors(case.findings)] == expected


@each_case(LAB)
def test_every_quoted_line_is_at_its_place_in_the_file(case):
    assert errors(case.findings) == [] or case.findings[0].evidence
    for quoted in (line for finding in case.findings for line in finding.evidence if not line.file.endswith(".bz2")):
        line = (case.folder / quoted.file).read_bytes().split(b"\n")[quoted.line - 1].decode("utf-8", "replace")
        assert quoted.text == COLOUR.sub("", line).rstrip("\r")[:2000]
        assert quoted.text.strip()


@each_case(LAB)
def test_the_remedy_names_real_things_and_does_no_harm(case):
    """A command with a placeholder is no command to paste; only what no file tells may be left open."""
    assert harms_of_report(case.data, case.findings) == []
    for finding in errors(case.findings):
        assert finding.remedy
        assert finding.verify
        commands = [line for line in (*finding.remedy, *finding.verify) if line.startswith("$ ")]
        assert commands
        assert not [line for line in commands if "None" in line]


def test_a_capture_in_the_table_is_there_to_be_tested():
    assert {case.name for case in LAB.values()} == set(CAUSES)


def test_rules_leave_the_incident_as_it_was():
    cases = [*LAB.values()]
    with copied(cases[0]) as folder, data_of(folder) as data:
        assert findings_of(data) == findings_of(data)


PARTS = {
    "syslog alone": ("syslog", "messages"),
    "detail log alone": ("pacemaker.log", "corosync.log", "ha-log"),
}
ERAS = ("captures", "1.0.12-heartbeat")


@pytest.mark.in_turns
@pytest.mark.parametrize("names", PARTS.values(), ids=PARTS)
@pytest.mark.parametrize(
    "capture",
    [capture for capture in LAB.values() if capture.parent.name in ERAS] or [None],
    ids=lambda capture: name_of(capture) if capture else "none",
)
def test_logs_without_configuration_and_snapshots_give_the_same_cause(capture, names):
    """What is missing makes a finding weaker, and never another one."""
    with copied(capture) as folder:
        for path in [path for path in folder.rglob("*") if path.is_file()]:
            if path.name not in names or "snap" in path.relative_to(folder).parts:
                path.unlink()
        found = errors(diagnosed(folder)) if any(path.is_file() for path in folder.rglob("*")) else []
    expected = OTHERWISE.get(name_of(capture), CAUSES[capture.name])
    if capture.name not in MEANT:
        assert found[0].rule == expected[0]
        assert found[0].node == expected[2]
    assert len(found) == (0 if capture.name in MEANT else len(SEVERAL.get(capture.name, [1])))
