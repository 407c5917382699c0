"""Which records are of one execution, which reporter gives each field, and to which run a line of an agent belongs."""

import pytest

from ha_report.cluster.model.core import COMPLETE, TIMED_OUT, Event, OperationRecord, Source
from ha_report.common.times import SECOND, microseconds
from ha_report.history.operations.assign_agent_lines import attribute_agent_lines
from ha_report.history.operations.execution import RecoveryTimes
from tests.history.operations import agent_lines as lines
from tests.history.operations.records import BASE, LATER, SNAPSHOT, SYSLOG, operations


def at(second, line=None):
    """Return the time of a record, and its line in the scheduler's log."""
    place = {"source": Source("node01/pacemaker.log", line)} if line else {}
    return {"time_us": None if second is None else round(second * SECOND)} | place


def test_failed_operations_are_in_order_of_time_and_those_without_one_last():
    found = operations({"resource": "a"} | at(None), {"resource": "b"} | at(2000), {"resource": "c"} | at(1000))
    assert [operation.resource for operation in found] == ["c", "b", "a"]


@pytest.mark.parametrize(
    ("records", "failures"),
    [
        pytest.param([{}, SYSLOG | at(1005)], 1, id="syslog lags five seconds"),
        pytest.param([{}, SYSLOG | at(1030), LATER | at(1100)], 2, id="two ends half a minute apart"),
        pytest.param([{}, SNAPSHOT | at(700) | {"exec_ms": 300_000}], 1, id="begin and end of a long run"),
        pytest.param([{}, SNAPSHOT | at(700) | {"exec_ms": 50}], 2, id="a short run long before"),
        pytest.param([{}, SNAPSHOT | at(1900)], 1, id="a status in another zone"),
        pytest.param([{}, SNAPSHOT | at(1900) | {"call": None}], 2, id="no call that proves another zone"),
        pytest.param([at(None), SNAPSHOT], 1, id="a result without its time"),
        pytest.param([{}, LATER | at(None)], 1, id="a repeat without its time"),
        pytest.param([LATER | at(2000), LATER | at(1000)], 1, id="a rotated log that is read later"),
        pytest.param([{"resource": "r_ip:0"}, SNAPSHOT], 1, id="a name without its instance"),
        pytest.param([{"resource": "r_ip:0"}, SNAPSHOT | {"resource": "r_ip:1"}], 2, id="two instances"),
    ],
)
def test_records_are_of_one_failure_if_their_times_and_names_fit(records, failures):
    assert len(operations(*records)) == failures


def test_a_repeat_of_the_scheduler_is_of_the_last_failure_before_it():
    found = operations({}, {"call": 9} | at(2000), LATER | at(1500, line=15), LATER | at(3000, line=30))
    assert [[source.line for source in operation.sources] for operation in found] == [[7, 15], [7, 30]]


@pytest.mark.parametrize(
    ("second", "node"), [(1001, "node02"), (2999, "node01"), (3001, "node01"), (5001, "node02"), (None, "node02")]
)
def test_a_record_without_a_node_is_of_the_node_that_failed_nearest_in_time(second, node):
    with_nodes = [{"call": 9} | at(5000), {}, {"node": "node01"} | at(3000)]
    found = operations(*with_nodes, SYSLOG | {"node": None} | at(second))
    assert [operation.node for operation in found if SYSLOG["source"] in operation.sources] == [node]
    assert len(found) == 3


def test_the_words_of_the_controller_count_more_than_those_of_a_status():
    [failed] = operations(SNAPSHOT | {"rc_text": "unknown error"}, SYSLOG)
    assert (failed.rc_text, failed.call) == ("error", 6)


def test_an_instance_of_a_clone_has_the_agent_of_its_resource():
    [failed] = operations({"resource": "r_ip:1"})
    assert failed.agent == "ocf:heartbeat:IPaddr2"


@pytest.mark.parametrize(("shown", "status"), [(None, COMPLETE), (TIMED_OUT, TIMED_OUT)])
def test_a_status_is_complete_unless_a_reporter_knows_another(shown, status):
    [failed] = operations({}, SNAPSHOT | {"status": shown})
    assert failed.status == status


def test_the_line_with_a_fraction_of_a_second_gives_the_time_and_the_first_proof():
    [failed] = operations({}, SYSLOG | at(1000.25))
    assert microseconds(failed.time) == 1000.25 * SECOND
    assert failed.sources == (SYSLOG["source"], BASE["source"])


@pytest.mark.parametrize(
    ("starts", "recoveries", "again"),
    [
        ([1500], [2000], True),
        ([1500, 10, 20], [3000, 2000, 10], True),
        ([1500], [2001], True),
        ([1500], [2002], False),
        ([1999], [2000], False),
        ([900], [2000], False),
    ],
)
def test_a_repeat_is_a_new_failure_if_the_resource_was_started_and_is_to_be_recovered_again(starts, recoveries, again):
    place = "node02", "r_ip"
    times = RecoveryTimes(*({place: [second * SECOND for second in sorted(kind)]} for kind in (starts, recoveries)))
    repeat = OperationRecord(**BASE | LATER | at(2000))
    assert times.failed_again(repeat, 1000 * SECOND) is again
    assert not times.failed_again(repeat, None)


@pytest.mark.parametrize(
    ("events", "operation"),
    [
        pytest.param([lines.run(3, "start"), lines.run(7, "stop")], "stop", id="by the lines within a second"),
        pytest.param([lines.run(3, "start", file="n1/syslog")], "start", id="by the time in another file"),
        pytest.param(
            [lines.run(3, "start", value="212"), lines.run(1, "stop", value="212", time_us=-9000 * SECOND)],
            "start",
            id="a pid that an older log has, too",
        ),
        pytest.param([lines.run(3, "start", kind="fail-count", value="212")], None, id="a number that is no pid"),
    ],
)
def test_an_error_of_an_agent_is_of_the_run_that_was_begun_last(events, operation):
    assert lines.of_agent(*events, lines.ERROR | {"pid": 212, "line": 9})[1] == operation


def test_a_line_of_a_daemon_gets_no_operation_by_its_pid():
    changes = [lines.run(3, "start", value="212"), {"kind": "quorum", "pid": 212, "line": 9}]
    events = [Event(**lines.BASE | change) for change in changes]
    assert attribute_agent_lines(events, lines.AGENTS) == events
