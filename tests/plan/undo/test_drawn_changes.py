"""After the printed undo, the real pcs and crmsh leave the cluster as it was before a drawn change."""

import pytest

from tests.plan.undo.drawn_changes import KINDS
from tests.plan.undo.judge import flaws_of, started

pytestmark = pytest.mark.commands
SECOND_SET_OF_DEFAULTS = 42  # the seed for which crmsh adds one


@pytest.fixture(scope="module", params=["pcs", "crm"])
def shell(request):
    with started(request.param) as running:
        yield running


@pytest.mark.in_turns(always=(1, SECOND_SET_OF_DEFAULTS))
@pytest.mark.parametrize("seed", [*range(1, len(KINDS) + 1), SECOND_SET_OF_DEFAULTS])
def test_the_undo_restores_the_cluster(seed, shell, tmp_path):
    assert flaws_of(seed, shell, tmp_path) == []


@pytest.mark.long
def test_the_judge_notices_a_change_that_is_not_undone(tmp_path):
    with started("pcs") as pcs:
        flaws = flaws_of(2, pcs, tmp_path, undo_for=lambda _folder, _shell: ([], None))
    assert any(flaw.startswith("is missing") for flaw in flaws)
    assert any(flaw.startswith("is placed differently") for flaw in flaws)
