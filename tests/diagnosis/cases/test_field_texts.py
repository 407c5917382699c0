"""What people read about a labelled case matches its `expect.txt`."""

import pytest

from benchmarks.field import texts
from benchmarks.field.cases import Program
from tests.support.all_cases import FIELD, case_parameter
from tests.support.exceptions import hold_verdict_to_list
from tests.support.outside import in_current_words

pytestmark = pytest.mark.bulk

LABELLED = [name for name, folder in FIELD.items() if folder.with_name("expect.txt").exists()]


@pytest.mark.parametrize("name", [case_parameter(name) for name in LABELLED])
def test_a_case_says_what_it_must_and_nothing_that_it_must_not(name):
    hold_verdict_to_list("text", name, texts.score(Program(), FIELD[name].parent, in_current_words))
