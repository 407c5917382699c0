"""Compares the failed operations read from a case with its `truth.json`."""

import json

SAME_STATUS = {"done": "complete", "ok": "complete", "timeout": "timed out"}


def status_of(operation):
    text = str(operation.get("status")).replace("-", " ").replace("_", " ").lower()
    return SAME_STATUS.get(text, text)


def reason_of(operation):
    return " ".join(str(operation["exit_reason"]).split()).strip("'\"")


def name_of(operation):
    return " ".join(str(operation.get(key)) for key in ("resource", "operation", "interval_ms", "node", "call", "rc"))


def is_same_operation(true, found):
    """Interval and call count only where both have them."""
    numbers = [key for key in ("interval_ms", "call") if None not in (true.get(key), found[key])]
    has_same_names = all(true[key] == found[key] for key in ("resource", "operation", "node"))
    return has_same_names and all(int(true[key]) == found[key] for key in numbers)


def differences(true, found):
    # A log line of an operation that never finished has no rc; the CIB gives it one (1, or -2 in 1.0).
    is_rc_unknowable = found["rc"] is None and status_of(true) != "complete"
    if true.get("rc") not in (None, found["rc"]) and not is_rc_unknowable:
        yield f"rc {found['rc']} for {true['rc']}"
    if true.get("status") and status_of(true) != status_of(found):
        yield f"status {found['status']!r} for {true['status']!r}"
    if true.get("exit_reason") and reason_of(true) != reason_of(found):
        yield f"exit reason {found['exit_reason']!r} for {true['exit_reason']!r}"


def against_truth(case, data):
    """Return the failures that are missing, those that are invented, and what differs in the others."""
    missing, unlike = [], []
    found = [failure._asdict() for failure in data.failed_operations]
    for true in json.loads((case / "truth.json").read_text())["failed_operations"]:
        candidates = [failure for failure in found if is_same_operation(true, failure)]
        if candidates:
            best = min(candidates, key=lambda failure: len(list(differences(true, failure))))
            found.remove(best)
            unlike += differences(true, best)
        else:
            missing.append(name_of(true))
    return missing, [name_of(failure) for failure in found], unlike
