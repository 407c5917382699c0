"""What several changes of one setting add up to."""

from itertools import pairwise

import pytest

from ha_report.cluster.model.changes import ADDED, CHANGED, DELETED, SETTING, Change
from ha_report.history.changes.net_changes import net_changes


def change_of_port(before, after):
    effect = ADDED if before is None else DELETED if after is None else CHANGED
    return Change(1, SETTING, effect, "shop", "params port", before, after)


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ([None, "80", "81"], [(ADDED, None, "81")]),
        ([None, "80", "81", None], []),
        (["80", None, "81"], [(CHANGED, "80", "81")]),
        (["80", None, "81", None], [(DELETED, "80", None)]),
        (["80", None, "80"], []),
        (["80", "81", None], [(DELETED, "80", None)]),
    ],
)
def test_the_net_change_leads_from_the_first_value_to_the_last(values, expected):
    changes = net_changes(change_of_port(before, after) for before, after in pairwise(values))
    assert [(change.effect, change.before, change.after) for change in changes] == expected
