"""crm_mon's XML with attributes missing: the rest is read, and a name or a value is always a text."""

from datetime import UTC

import pytest

from ha_report.cluster.model.core import FailCount
from parsers.documents import read_document


def snapshot_of(content):
    [snapshot] = read_document(f"<crm_mon>{content}</crm_mon>".encode(), "crm_mon-xml", "mon.xml", UTC).snapshots
    return snapshot


def history_of(attributes, operations="", node='name="node01"'):
    history = f"<resource_history {attributes}>{operations}</resource_history>"
    return snapshot_of(f"<node_history><node {node}>{history}</node></node_history>")


@pytest.mark.parametrize(
    ("value", "state"), [("true", "online"), ("1", "online"), ("Yes", "online"), ("no", "offline")]
)
def test_a_flag_may_be_spelled_in_several_ways(value, state):
    [node] = snapshot_of(f'<nodes><node name="node01" online="{value}"/></nodes>').nodes
    assert node.state == state


def test_an_attribute_without_a_value_is_empty():
    snapshot = snapshot_of('<node_attributes><node name="node01"><attribute name="site"/></node></node_attributes>')
    assert snapshot.attributes == {"node01": {"site": ""}}


def test_a_resource_without_an_id_has_an_empty_name():
    [resource] = snapshot_of('<resources><resource role="Stopped"/></resources>').resources
    assert (resource.id, resource.role) == ("", "Stopped")


def test_a_history_without_names_keeps_its_fail_count_and_its_failures():
    snapshot = history_of('fail-count="2"', '<operation_history call="6" task="start" rc="1"/>', node="")
    assert snapshot.fail_counts == [FailCount("", "", "2")]
    assert [(record.node, record.resource, record.call) for record in snapshot.operations] == [("", "", 6)]


def test_a_resource_that_never_failed_has_no_fail_count():
    assert history_of('id="r_ip" migration-threshold="3"').fail_counts == []


@pytest.mark.parametrize("attributes", ['call="6"', 'task="start"'])
def test_an_operation_without_its_call_or_its_task_is_left_out(attributes):
    assert history_of('id="r_ip"', f'<operation_history {attributes} rc="1"/>').operations == []


@pytest.mark.parametrize(
    ("attributes", "expected"),
    [
        ('id="r_ip_last_failure_0" task="start"', [("r_ip", "start")]),
        ('id="r_ip_last_failure_0"', []),
        ('task="start"', []),
    ],
)
def test_a_failure_without_a_key_needs_an_id_and_a_task(attributes, expected):
    snapshot = snapshot_of(f'<failures><failure {attributes} node="node01" exitcode="1"/></failures>')
    assert [(record.resource, record.operation) for record in snapshot.operations] == expected
