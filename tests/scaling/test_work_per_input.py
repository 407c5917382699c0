"""A further scheduler input costs the work for what has changed in it, not for the whole cluster."""

import pytest

from tests.scaling.line_counts import lines_run
from tests.support.cluster_data import data_of
from tests.support.scheduler_inputs import history, node, primitive, scheduler_input, write_inputs

NAMES = [f"app{number}" for number in range(30)]


def restarted_in_turn(count, rc):
    """Yield inputs that all differ: in each, another resource has been started again, with the result `rc`."""
    calls = dict.fromkeys(NAMES, 1)
    for number in range(count):
        calls[NAMES[number]] = number + 2
        histories = [history(name, call=call, rc=rc) for name, call in calls.items()]
        yield scheduler_input(
            "".join(map(primitive, NAMES)), node("red", *histories), node("blue"), after_s=99 + number
        )


def lines_for(folder, count, rc, *files):
    with lines_run() as counts, data_of(write_inputs(folder, restarted_in_turn(count, rc))):
        pass
    return sum(lines for code, lines in counts.items() if any(part in code.co_filename for part in files))


@pytest.mark.parametrize("rc", [0, 1], ids=["healthy", "failures on record"])
def test_further_inputs_need_little_of_the_scheduler_and_no_configuration(tmp_path, rc):
    files = "/placement/cib/", "/cib_configuration.py"
    lines_for(tmp_path / "loading", 1, rc)
    one, eleven = (lines_for(tmp_path / str(count), count, rc, *files) for count in (1, 11))
    assert eleven < 3 * one
