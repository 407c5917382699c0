"""Many reports, one failure: how operation records become failed operations."""

from ha_report.cluster.model.core import TIMED_OUT, OperationRecord, Source
from ha_report.common.times import SECOND
from ha_report.history.operations.execution import RecoveryTimes
from ha_report.history.operations.merge_records import failed_operations
from tests.history.operations.records import BASE, LATER, SNAPSHOT, SYSLOG, operations


def test_reports_from_two_logs_a_snapshot_and_the_scheduler_merge_into_one_failure():
    [failure] = operations(
        {},
        SYSLOG | {"time_us": 1001 * SECOND},
        LATER | {"time_us": 1090 * SECOND},
        SNAPSHOT | {"time_us": 999 * SECOND},
    )
    assert len(failure.sources) == 4
    assert (failure.call, failure.agent) == (6, "ocf:heartbeat:IPaddr2")


def test_the_result_line_is_the_first_proof():
    [failure] = operations(LATER | {"time_us": 1000 * SECOND}, {})
    assert failure.sources[0] == Source("node02/pacemaker.log", 7)


def test_other_calls_are_other_failures():
    assert [failure.call for failure in operations({}, {"call": 9, "time_us": 1010 * SECOND})] == [6, 9]


def test_equal_calls_far_apart_in_time_are_two_failures():
    """Call numbers begin again when the cluster on a node starts."""
    assert len(operations({}, {"time_us": 90_000 * SECOND})) == 2


def test_what_the_scheduler_repeats_at_each_transition_is_no_new_failure():
    repeats = [LATER | {"time_us": time * SECOND} for time in (1000, 1060, 5000, 99_000)]
    assert len(operations({}, *repeats)) == 1


def test_a_scheduler_message_alone_is_enough():
    [failure] = operations(LATER, LATER | {"time_us": 2000 * SECOND})
    assert failure.time.timestamp() == 1000


def test_two_results_in_one_syslog_are_two_failures():
    assert len(operations(SYSLOG, SYSLOG | {"time_us": 1004 * SECOND})) == 2


def test_a_timeout_logged_at_its_end_merges_with_a_status_dated_at_its_start():
    timeout = {"status": TIMED_OUT, "rc": None, "exec_ms": 60_000}
    [failure] = operations(timeout, SNAPSHOT | {"status": TIMED_OUT, "time_us": 940 * SECOND})
    assert (failure.status, failure.rc) == (TIMED_OUT, 1)


def test_a_snapshot_that_calls_a_timeout_complete_is_overruled():
    """crm_mon --as-xml of 1.1.12 does."""
    [failure] = operations({"status": TIMED_OUT, "rc": None}, SNAPSHOT)
    assert failure.status == TIMED_OUT


def test_a_log_in_a_zone_that_is_not_known_is_still_the_same_failure():
    nine_hours = 9 * 3600 * SECOND
    assert len(operations({}, SNAPSHOT | {"reported_by": "cib", "time_us": 1000 * SECOND + nine_hours})) == 1


def test_clone_instances_stay_apart_and_a_name_without_number_fits_any():
    assert len(operations({"resource": "p:0"}, {"resource": "p:1"})) == 2
    assert len(operations({"resource": "p"}, LATER | {"resource": "p:1"})) == 1


def test_a_record_without_a_node_takes_it_from_other_records():
    [failure] = operations({"node": None, "reported_by": "executor"}, {})
    assert failure.node == "node02"


def test_an_agent_s_last_printed_reason_is_the_exit_reason():
    said = {"reported_by": "agent", "rc": None, "status": None}
    [failure] = operations(
        {}, said | {"exit_reason": "first"}, said | {"exit_reason": "last", "time_us": 1001 * SECOND}
    )
    assert failure.exit_reason == "last"


def test_what_an_agent_prints_is_no_failure():
    assert operations({"reported_by": "agent", "rc": None, "exit_reason": "nothing of note"}) == []


def test_undated_failures_come_last():
    assert [failure.call for failure in operations({"time_us": None, "call": 1}, {"call": 2})] == [2, 1]


RECOVERED = LATER | {"operation": "monitor", "interval_ms": None, "rc": 7, "rc_text": "not running"}


def recoveries(started_at):
    place = "node02", "r_ip"
    return RecoveryTimes({place: [started_at * SECOND]}, {place: [1000 * SECOND, 1020 * SECOND]})


def monitor_failures(found):
    records = [OperationRecord(**BASE | RECOVERED | {"time_us": time * SECOND}) for time in (1000, 1000, 1020, 1020)]
    return failed_operations(records, {}, found)


def test_a_resource_started_and_to_be_recovered_once_more_has_failed_again():
    """From 1.1.16 to 2.0.1 syslog has no result line of a failed monitor, only what the scheduler repeats."""
    assert len(monitor_failures(recoveries(started_at=1001))) == 2


def test_without_a_start_in_between_the_scheduler_only_repeats_itself():
    assert len(monitor_failures(recoveries(started_at=900))) == 1
