"""The law of times, on every stored case and on its cuts."""

import random

import pytest

from tests.answer.agreeing_times import disagreeing_times
from tests.support.all_cases import FIELD, OWN, each_case, sampled_cases, size_of
from tests.support.cluster_data import set_date
from tests.support.sample import LARGE_FOR_CI

pytestmark = [pytest.mark.bulk, pytest.mark.long]

NAMES = [*OWN, *FIELD]
CUTS = 2  # of each case


@each_case(NAMES)
def test_the_state_lines_agree_with_the_rows_and_the_status(case):
    assert not case.data or list(disagreeing_times(case)) == []


@sampled_cases([name for name in NAMES if size_of(name) <= LARGE_FOR_CI])
def test_they_still_agree_if_a_file_is_cut(case):
    chance = random.Random(case.name)  # noqa: S311 - no secret
    inputs = case.data.inputs if case.data else []
    files = [file for file in inputs if file.format and file.lines > 1 and (case.folder / file.path).is_file()]
    for file in chance.choices(files, k=CUTS) if files else ():
        with case.copy() as folder:
            lines = (folder / file.path).read_bytes().splitlines(keepends=True)
            kept = chance.randrange(len(lines))
            (folder / file.path).write_bytes(b"".join(lines[:kept]))
            set_date(folder)
            with case.read(folder) as cut:
                assert not cut.data or list(disagreeing_times(cut)) == [], f"{file.path} cut after line {kept}"
