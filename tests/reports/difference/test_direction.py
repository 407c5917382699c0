import pytest

from reports.difference.changes import ChangedValue, DiffSection, direction_of, headline, worst_first


@pytest.mark.parametrize(
    ("part", "subject", "name", "good", "bad"),
    [
        ("Findings", "error", "node-lost", None, "node02 was lost"),
        ("Failed operations", "r_ip on node02", "start: error", None, "1 time"),
        ("Failed operations", "r_ip on node02", "start: error", "9 times", "1,000 times"),
        ("Cluster and nodes", "cluster", "quorum", "yes", "no"),
        ("Cluster and nodes", "node02", "state", "online", "standby"),
        ("Cluster and nodes", "node02", "state", "standby", "UNCLEAN (offline)"),
        ("Resources", "r_ip", "state", "Started", "Stopped"),
        ("Resources", "r_db", "state", "Promoted, Unpromoted", "Unpromoted, failed"),
        ("Resources", "r_ip", "fail count on node02", "3", "INFINITY"),
        ("Placement", "r_ip", "runs on", "node01", "no node"),
    ],
)
def test_a_change_is_worse_and_its_opposite_better(part, subject, name, good, bad):
    assert direction_of(part, ChangedValue(subject, name, good, bad)) == "worse"
    assert direction_of(part, ChangedValue(subject, name, bad, good)) == "better"


@pytest.mark.parametrize(
    ("part", "change"),
    [
        ("Versions", ChangedValue("pacemaker", "version", "2.1.5", "2.1.6")),
        ("Configuration", ChangedValue("r_ip", "parameter nic", "eth0", "eth1")),
        ("Findings", ChangedValue("notice", "node-shutdown", None, "node02 was shut down")),
        ("Cluster and nodes", ChangedValue("node02", "state", "not known", "offline")),
        ("Resources", ChangedValue("r_ip", "state", "role not known", "Stopped")),
        ("Placement", ChangedValue("r_new", "runs on", None, "node01")),
        ("Placement", ChangedValue("r_ip", "runs on", "node01", "node02")),
    ],
)
def test_a_neutral_change_is_neither_better_nor_worse(part, change):
    assert direction_of(part, change) is None


def test_a_new_resource_that_runs_nowhere_is_for_the_worse():
    assert direction_of("Placement", ChangedValue("r_new", "runs on", None, "no node")) == "worse"
    assert direction_of("Placement", ChangedValue("r_old", "runs on", "no node", None)) is None


def test_an_outage_makes_the_headline_before_a_warning_and_what_is_worse_before_what_is_better():
    warning = DiffSection(
        "Findings", (ChangedValue("warning", "quorum", None, "Quorum was lost"), ChangedValue("error", "x", "y", None))
    )
    outage = DiffSection("Placement", (ChangedValue("r_ip", "runs on", "node01", "no node"),))
    assert headline([warning, outage]) == "r_ip is not running now; before, it ran on node01"
    new = DiffSection("Placement", (ChangedValue("r_new", "runs on", None, "no node"),))
    assert headline([new]) == "r_new is new, and is not running"
    assert headline([warning]) == "New: Quorum was lost"
    assert headline([DiffSection("Versions", (ChangedValue("crmsh", "version", "4.4", None),))]) is None


def test_the_changes_for_the_worse_come_first():
    moved, back, down = (
        ChangedValue("a", "runs on", "node01", "node02"),
        ChangedValue("b", "runs on", "no node", "node01"),
        ChangedValue("c", "runs on", "node01", "no node"),
    )
    assert worst_first("Placement", [moved, back, down]) == (down, back, moved)


def test_a_warning_makes_the_headline_before_an_operation_that_failed_more_often():
    failed = DiffSection("Failed operations", (ChangedValue("r_ip on node02", "start: error", None, "1 time"),))
    warning = DiffSection("Findings", (ChangedValue("warning", "quorum", None, "Quorum was lost"),))
    assert headline([failed, warning]) == "New: Quorum was lost"
