"""What `diff` finds between two bundles, and how Markdown shows it."""

import pytest

from ha_report.cluster.cluster_data import FileFacts
from ha_report.cluster.model.configuration import Configuration, ConfiguredResource, Version, VersionFacts
from ha_report.cluster.model.core import ClusterFacts, FailCount, NodeState, ResourceState, Source
from ha_report.views.compare import compare
from reports.difference import outputs
from reports.difference.changes import ChangedValue
from tests.reports.sample_data import NO_ROUTE, VERSION, cluster_data

LINE = Source("file", 1)
LOST = NO_ROUTE._replace(rule="node-lost", resource=None).reworded(title="node02 was lost")
WEB = ResourceState("web", None, "Started", "node01", managed=True)


def difference(before=None, after=None, old=(), new=()):
    """Compare two bundles, given by what is known of them, with their findings."""
    return compare((cluster_data(**(before or {})), old), (cluster_data(**(after or {})), new), version=VERSION)


def changes(before, after):
    return [outputs.sentence_of(change) for part in difference(before, after).parts for change in part.changes]


def installed(**by_node):
    return [
        FileFacts(f"{node}/sysinfo.txt", node, None, VersionFacts({"resource-agents": Version(version, LINE)}))
        for node, version in by_node.items()
    ]


def configured(nic, stonith):
    address = ConfiguredResource("r_ip", "ocf:heartbeat:IPaddr2", "primitive", {"nic": nic}, {}, (), (), LINE, {})
    facts = Configuration(
        "crm", (address,), properties={"stonith-enabled": stonith}, property_sources={"stonith-enabled": LINE}
    )
    return {"facts": [FileFacts("crm.txt", "node01", None, facts)]}


CHANGES = {
    "versions, by name": (
        {"cluster": ClusterFacts(versions={"pacemaker": "2.1.5", "corosync": "3.1.7", "crmsh": "4.4.1"})},
        {"cluster": ClusterFacts(versions={"pacemaker": "2.1.6", "corosync": "3.1.8", "crmsh": "4.4.1"})},
        ["corosync version: 3.1.7 -> 3.1.8", "pacemaker version: 2.1.5 -> 2.1.6"],
    ),
    "an update of one node": (
        {"facts": installed(node01="4.12", node02="4.12"), "cluster": ClusterFacts(versions={"resource_agents": "4"})},
        {"facts": installed(node01="4.12", node02="4.13")},
        ["resource-agents version: 4.12 -> 4.12 (node01), 4.13 (node02)"],
    ),
    "settings of the cluster and of a resource": (
        configured("eth0", "true"),
        configured("eth1", "false"),
        ["cluster property stonith-enabled: true -> false", "r_ip parameter nic: eth0 -> eth1"],
    ),
    "the quorum": (
        {"cluster": ClusterFacts("lab", quorum=True)},
        {"cluster": ClusterFacts("lab", quorum=False)},
        ["cluster quorum: yes -> no"],
    ),
    "the state of a node": (
        {"nodes": [NodeState("node01", None)]},
        {"nodes": [NodeState("node01", "standby")]},
        ["node01 state: not known -> standby"],
    ),
    "the problems of a resource": (
        {"resources": [WEB]},
        {"resources": [WEB._replace(managed=False, failed=True, blocked=True, orphaned=True)]},
        ["web state: Started -> Started, blocked, failed, orphaned, unmanaged"],
    ),
    "new resources, by name": (
        {},
        {"resources": [WEB, WEB._replace(id="db")], "fail_counts": [FailCount("db", "node01", "0")]},
        [
            "db fail count on node01: 0",
            "db state: Started",
            "web state: Started",
            "db runs on: node01",
            "web runs on: node01",
        ],
    ),
    "the nodes of a clone, by name": (
        {"resources": [WEB]},
        {"resources": [WEB._replace(id=f"web:{number}", node=f"node0{number}") for number in (5, 4, 3, 2, 1)]},
        ["web runs on: node01 -> node01, node02, node03, node04, node05"],
    ),
}


@pytest.mark.parametrize("name", CHANGES)
def test_only_what_differs_is_listed(name):
    before, after, expected = CHANGES[name]
    assert changes(before, after) == expected


def test_findings_are_new_gone_or_still_found():
    died = NO_ROUTE._replace(rule="service-died").reworded(title="r_ip died")
    found = difference(old=[NO_ROUTE, LOST], new=[died, NO_ROUTE.reworded(title="r_ip has no route again")])
    [findings] = found.parts
    assert [(change.kind, change.name) for change in findings.changes] == [
        ("new", "service-died"),
        ("gone", "node-lost"),
    ]
    assert found.common_findings == ("r_ip has no route again",)


def test_the_differences_are_counted():
    assert difference().sentence == "Nothing differs."
    assert difference(after={"resources": [WEB]}, new=[LOST]).sentence == "1 new finding, 2 other changes."


@pytest.mark.parametrize(("name", "notes"), [("lab", ()), (None, ()), ("db", ("These are two clusters: db and lab.",))])
def test_there_is_a_warning_if_the_clusters_have_different_names(name, notes):
    assert difference({"cluster": ClusterFacts("lab")}, {"cluster": ClusterFacts(name)}).notes == notes


def test_markdown_has_the_numbers_once():
    assert outputs.markdown(difference()).startswith("## Nothing differs.\n\n- Before")
    assert outputs.markdown(difference(new=[LOST])).startswith("## New: node02 was lost\n\n1 new finding.\n\n- Before")


@pytest.mark.parametrize(
    ("value", "shown"),
    [("eth0", "`eth0`"), ("a|b", r"`a\|b`"), ("`date`", "`` `date` ``"), ("a``b*", "```a``b*```")],
)
def test_no_value_ends_its_code_span_or_its_cell(value, shown):
    assert outputs.change_row(ChangedValue("web", "ip", value, None), None) == f"| - | `web` | ip | {shown} |  |"
