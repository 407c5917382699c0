"""Says which results of operations are failures, and translates the texts of return codes.

Sources: OCF resource agent API 1.1; `determine_op_status()`, `remap_operation()` and `unpack_rsc_op()` in
lib/pengine/unpack.c of Pacemaker 1.0 to 3.0; `services_ocf_exitcode_str()`, `crm_exit_str()` for the texts.
"""

from ha_report.cluster.model.core import CANCELLED, COMPLETE, PENDING, TIMED_OUT, OcfRc

# Text of a return code, lower case, of every version: "unknown error" (to 2.0.2), "error" (2.0.3), "Error occurred" (3.0).
RC_OF_TEXT = {
    "ok": 0,
    "unknown error": 1, "error": 1, "error occurred": 1,
    "invalid parameter": 2,
    "unimplemented feature": 3, "unimplemented": 3,
    "insufficient privileges": 4,
    "not installed": 5,
    "not configured": 6,
    "not running": 7,
    "master": 8, "promoted": 8,
    "master (failed)": 9, "promoted (failed)": 9, "failed in promoted role": 9,
    "degraded": 190, "service is active but might fail soon": 190,
    "promoted (degraded)": 191, "degraded in promoted role": 191, "service is promoted but might fail soon": 191,
    "ocf_signal": 194, "ocf_not_supported": 195, "ocf_pending": 196, "ocf_cancelled": 197, "ocf_timeout": 198, "ocf_other_error": 199,
}  # fmt: skip

# Execution status in the spelling of any version -> the spelling in reports.
_STATUS_SPELLINGS = {
    "done": COMPLETE,
    "complete": COMPLETE,
    "timed out": TIMED_OUT,
    "cancelled": CANCELLED,
    "pending": PENDING,
}

_HARMLESS_RC = {OcfRc.OK, OcfRc.DEGRADED, OcfRc.DEGRADED_PROMOTED}
NO_RESULT_YET = {OcfRc.UNKNOWN, OcfRc.PENDING, OcfRc.CANCELLED}
_NORMAL_PROBE_RCS = {OcfRc.OK, OcfRc.NOT_RUNNING, OcfRc.RUNNING_PROMOTED}
_IGNORED_OPERATIONS = {"notify", "meta-data", "validate-all", "cancel", "delete"}  # the cluster ignores their result


def normalised_status(text: str | None) -> str | None:
    """Return the execution status in the report's spelling; an unknown status stays unchanged."""
    return None if text is None else _STATUS_SPELLINGS.get(text.lower(), text)


def is_failed_result(
    operation: str, interval_ms: int | None, rc: int | None, status: str | None, expected_rc: int | None = None
) -> bool:
    """Say whether an operation with this outcome failed.

    `interval_ms` 0 makes a monitor a probe, which may find the resource running or not; None (not
    in the line) is a recurring one, since Pacemaker writes "probe" for probes where it omits the interval.
    `expected_rc` is the target in the transition key, None if no line has it.
    """
    if operation in _IGNORED_OPERATIONS or status in (CANCELLED, PENDING) or rc in NO_RESULT_YET:
        return False
    if status not in (None, COMPLETE):
        return True
    if rc is None or rc == expected_rc:
        return False
    is_probe = operation == "monitor" and interval_ms == 0
    if is_probe:
        return rc not in _NORMAL_PROBE_RCS and rc not in _HARMLESS_RC
    if operation == "monitor" and rc in (OcfRc.OK, OcfRc.RUNNING_PROMOTED):
        return expected_rc is not None  # it is running, so it has failed only if another result was expected
    return rc not in _HARMLESS_RC


def is_degraded_result(rc: int | None, status: str | None) -> bool:
    """Say whether an agent reported a service that works but might fail soon; the scheduler takes that for a success."""
    return rc in (OcfRc.DEGRADED, OcfRc.DEGRADED_PROMOTED) and status in (None, COMPLETE)


def is_masked_probe(operation: str, interval_ms: int | None, rc: int | None, status: str | None) -> bool:
    """Say whether Pacemaker takes a probe for one that found the resource stopped, and does not list it as failed.

    The node lacks the agent or what it needs.  Source: `pcmk_xe_mask_probe_failure()` in lib/common/probes.c.
    """
    is_missing = rc in (OcfRc.NOT_INSTALLED, OcfRc.INVALID_PARAM) or status == "Not installed"
    return operation == "monitor" and interval_ms == 0 and is_missing
