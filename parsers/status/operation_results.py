"""The names of results that only status outputs and CIBs use; the common ones are in `ha_report.cluster.model.return_codes`.

Sources: Pacemaker's include/crm/services.h (1.1 to 2.1) and lib/common/results.c (3.0) for the
names, lib/pengine/unpack.c (unpack_rsc_op, remap_operation) for which operations failed.
"""

from functools import lru_cache

from ha_report.cluster.model.core import CANCELLED, COMPLETE, PENDING, TIMED_OUT
from ha_report.cluster.model.return_codes import RC_OF_TEXT, is_failed_result
from ha_report.common.safe_regex import lazy_compile

ERROR_STATUS = 4
RC_PENDING = 193
PENDING_RCS = frozenset({14, RC_PENDING})  # of an unfinished operation, in Pacemaker 1.0 and since 1.1.8

STATUS_TEXT = {
    -1: PENDING,
    0: COMPLETE,
    1: CANCELLED,
    2: TIMED_OUT,
    3: "NOT SUPPORTED",
    4: "Error",
    5: "Hard error",
    6: "Fatal error",
    7: "Not installed",
    8: "Internal communication failure",
    9: "Cannot execute now",
    10: "No fence device",
    11: "CIB secrets unavailable",
}

# Names that only crm_mon prints: internal codes, and the OCF_* names of 1.1.8 to 1.1.10.
_RC_OF_RARE_TEXT = {
    "status: unknown": 14,
    "unknown exec error": -2,
    "timeout occurred": 124,
    "master (degraded)": 191,
    "ocf_ok": 0, "ocf_unknown_error": 1, "ocf_invalid_param": 2, "ocf_unimplement_feature": 3, "ocf_insufficient_priv": 4,
    "ocf_not_installed": 5, "ocf_not_configured": 6, "ocf_not_running": 7, "ocf_running_master": 8, "ocf_failed_master": 9,
    "ocf_degraded": 190, "ocf_degraded_master": 191, "ocf_pending": 193, "ocf_not_supported": 194, "ocf_cancelled": 196,
    "ocf_timeout": 198, "ocf_other_error": 199,
}  # fmt: skip
STATUS_WORDS = frozenset(text.lower() for text in STATUS_TEXT.values()) | {
    "done",
    "unsupported",
    "unknown!",
    "no executor connection",
}

KEY = lazy_compile(r"(?P<resource>\S+)_(?P<operation>[a-z]+(?:-[a-z]+)*)_(?P<interval>\d{1,15})")


def rc_of(text: str | None) -> int | None:
    """Return the return code for the name of a result: 1 for "unknown error", "error", "Error occurred"."""
    if text is None:
        return None
    bare = " ".join(text.lower().split())
    return RC_OF_TEXT.get(bare, _RC_OF_RARE_TEXT.get(bare))


def status_text(code: int | None) -> str | None:
    """Return Pacemaker 2.1's name of an execution status, whatever version wrote the CIB."""
    return None if code is None else STATUS_TEXT.get(code, "UNKNOWN!")


@lru_cache(maxsize=1024)  # a history repeats few values thousands of times
def split_key(key: str | None) -> tuple[str, str, int] | None:
    """Return resource, operation and interval (ms) of an operation key such as "r_ip_monitor_10000".

    None for the ids of history entries (r_ip_last_0, r_ip_last_failure_0), which name no operation.
    """
    if key is None:
        return None
    match = KEY.fullmatch(key)
    if match is None or match["operation"] in ("last", "failure"):
        return None
    resource, operation = match["resource"], match["operation"]
    if resource.endswith("_migrate") and operation in ("to", "from"):
        resource, operation = resource.removesuffix("_migrate"), f"migrate_{operation}"
    return (resource, operation, int(match["interval"])) if resource else None


def is_failure(
    operation: str, interval_ms: int | None, rc: int | None, status: int | None, expected: int | None
) -> bool:
    """Return whether the cluster counts this result as a failure.

    `status` is the executor's code, `expected` the result in the transition key; None if unknown.
    """
    if status == ERROR_STATUS and rc is not None:
        status = None  # the return code decides
    return is_failed_result(operation, interval_ms, rc, status_text(status), expected)
