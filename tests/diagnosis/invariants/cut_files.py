"""Cut any file at any line: a state may become unknown, but never its opposite."""

import random

from ha_report.answer.overall_lines import overall_lines
from ha_report.cluster.model.core import base_name
from ha_report.history.last_state import is_node_up
from ha_report.incidents.present_state import present_state
from ha_report.incidents.service_state import undated_service_state
from tests.support.cluster_data import set_date

CUTS = 3  # of each case


def states(data):
    """Return the statements on the end of the files that are known to be true or false."""
    state = undated_service_state(data)
    is_calm = any(part.kind == "good" for part in overall_lines(data, state, is_sure=True))
    is_down = any(outage.trouble == "down" for outage in state.outages) or any(
        node.is_confirmed_down for node in state.members.down
    )
    found = {f"{base_name(row.id)} is down": present_state(data).is_down(row.id) for row in data.resources}
    found |= {f"{node.name} is up": is_node_up(data, node.name) for node in data.nodes}
    found["nothing is down"] = True if is_calm else False if is_down else None
    return {statement: holds for statement, holds in found.items() if holds is not None}


def states_after_cut(case, file, kept_lines):
    """Return the states after a cut; none if the files now end earlier, and so rightly show the state of that time."""
    with case.copy() as folder:
        path = folder / file.path
        path.write_bytes(b"".join(kept_lines))
        set_date(folder)
        with case.read(folder) as cut:
            if cut.data is None:
                return {}
            end_us, new_end_us = case.data.window_us[1], cut.data.window_us[1]
            is_earlier = new_end_us != end_us if end_us else file.is_log
            return {} if is_earlier and (file.is_log or new_end_us) else states(cut.data)


def reversed_by_cuts(case):
    """Yield each statement that a cut reverses, with the place of the cut."""
    chance, before = random.Random(case.name), states(case.data)  # noqa: S311 - no secret
    files = [
        file for file in case.data.inputs if file.format and file.lines > 1 and (case.folder / file.path).is_file()
    ]
    for file in chance.choices(files, k=CUTS) if files and before else ():
        lines = (case.folder / file.path).read_bytes().splitlines(keepends=True)
        kept = chance.randrange(len(lines))
        for statement, holds in states_after_cut(case, file, lines[:kept]).items():
            if before.get(statement, holds) != holds:
                yield f"{file.path} cut after line {kept}: '{statement}' becomes {holds}"
