"""Cut any file at any line: a state may become unknown, but never its opposite.

A seeded sample of the cases is run; with HA_REPORT_ALL_CASES=1, all of them.  tests/data/reversed_by_cuts.txt has the cases
that fail today.
"""

import os
import random

import pytest

from ha_report.errors import UserError
from ha_report.incident.history.last_state import is_down_now, is_node_up
from ha_report.incident.history.service_state import service_state
from ha_report.incident.model.core import base_name
from reports.summary.state_lines import overall_parts
from tests.support import small_cases
from tests.support.all_cases import FIELD, folder_of
from tests.support.incidents import incident_of, set_date
from tests.support.known_failures import listed_in, marks_for

SHARE = 1 if os.environ.get("HA_REPORT_ALL_CASES") else 0.08  # of the cases
CUTS = 3  # of each case
KNOWN = listed_in("reversed_by_cuts.txt")
NAMES = [name for name in (*small_cases.NAMES, *FIELD) if random.Random(name).random() < SHARE]  # noqa: S311 - no secret


def states(incident):
    """Return the statements on the end of the files that are known to be true or false."""
    state = service_state(incident)
    is_calm = any(part.kind == "good" for part in overall_parts(incident, state, is_sure=True))
    is_down = any(outage.trouble == "down" for outage in state.outages) or any(
        node.is_known for node in state.members.down
    )
    found = {f"{base_name(row.id)} is down": is_down_now(incident, row.id) for row in incident.resources}
    found |= {f"{node.name} is up": is_node_up(incident, node.name) for node in incident.nodes}
    found["nothing is down"] = True if is_calm else False if is_down else None
    return {statement: holds for statement, holds in found.items() if holds is not None}


def reversed_by_cuts(folder, chance):
    """Yield each statement that a cut reverses, with the place of the cut."""
    with incident_of(folder) as whole:
        before, end_us = states(whole), whole.window_us[1]
        files = [file for file in whole.inputs if file.format and file.lines > 1 and (folder / file.path).is_file()]
    for file in chance.choices(files, k=CUTS) if files and before else ():
        path = folder / file.path
        data = path.read_bytes()
        lines = data.splitlines(keepends=True)
        kept = chance.randrange(len(lines))
        path.write_bytes(b"".join(lines[:kept]))
        set_date(folder)
        try:
            with incident_of(folder) as part:
                # If the files now end earlier, they rightly show the state of that time.
                is_earlier = part.window_us[1] != end_us if end_us else file.is_log
                after = {} if is_earlier and (file.is_log or part.window_us[1]) else states(part)
        except UserError:
            after = {}
        path.write_bytes(data)
        for statement in after:
            if before.get(statement, after[statement]) != after[statement]:
                yield f"{file.path} cut after line {kept}: '{statement}' becomes {after[statement]}"


@pytest.mark.long
@pytest.mark.parametrize("name", [pytest.param(name, marks=marks_for(name, KNOWN)) for name in NAMES])
def test_a_cut_reverses_no_state(name):
    with folder_of(name) as folder:
        try:
            assert list(reversed_by_cuts(folder, random.Random(name))) == []  # noqa: S311
        except UserError:
            pytest.skip("nothing in it can be read")


def test_the_known_failures_are_cases():
    assert {name for name in KNOWN if not name.startswith("field/")} <= set(small_cases.NAMES)
