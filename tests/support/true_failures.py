"""Compares the failed operations of an incident with the `truth.json` of its case, as `score.py` beside the cases does."""

import importlib.util
import json
from functools import cache

from tests.support.paths import SHARED


@cache
def scorer():
    """Return the module score.py."""
    spec = importlib.util.spec_from_file_location("score", SHARED / "score.py")
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def against_truth(case, incident):
    """Return the failures that are missing, those that are invented, and what differs in the others."""
    score, missing, unlike = scorer(), [], []
    found = [failure._asdict() for failure in incident.failed_operations]
    for true in json.loads((case / "truth.json").read_text())["failed_operations"]:
        candidates = [failure for failure in found if score.matches(true, failure)]
        if candidates:
            best = min(candidates, key=lambda failure: len(list(score.differences(true, failure))))
            found.remove(best)
            unlike += score.differences(true, best)
        else:
            missing.append(score.name(true))
    return missing, [score.name(failure) for failure in found], unlike
