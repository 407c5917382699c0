"""Parameters of a costly test, of which `make test` runs the first and a complete run all."""

import pytest


def first_is_quick(cases):
    """Return parameters with all but the first marked `long`; the keys of a dict are their names."""
    named = cases.items() if isinstance(cases, dict) else ((None, case) for case in cases)
    return [
        pytest.param(case, id=name, marks=[pytest.mark.long] if number else [])
        for number, (name, case) in enumerate(named)
    ]
