"""Operation records as different programs report them."""

from ha_report.cluster.model.core import COMPLETE, OperationRecord, Source
from ha_report.common.times import SECOND
from ha_report.history.operations.merge_records import failed_operations

BASE = {
    "node": "node02", "resource": "r_ip", "operation": "start", "interval_ms": 0, "call": 6, "rc": 1, "rc_text": "error",
    "status": COMPLETE, "exit_reason": None, "time_us": 1000 * SECOND, "exec_ms": None, "expected_rc": None,
    "reported_by": "controller", "source": Source("node02/pacemaker.log", 7), "moment": "end",
}  # fmt: skip
LATER = {"reported_by": "scheduler", "call": None, "moment": "reported", "source": Source("node01/pacemaker.log", 9)}
SNAPSHOT = {"reported_by": "crm_mon", "moment": "start", "source": Source("node01/crm_mon.txt", 3)}
SYSLOG = {"call": None, "interval_ms": None, "source": Source("node02/syslog", 5)}


def operations(*changes):
    return failed_operations(
        [OperationRecord(**BASE | change) for change in changes], {"r_ip": "ocf:heartbeat:IPaddr2"}
    )
