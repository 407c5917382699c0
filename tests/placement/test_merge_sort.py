"""The sort gives Pacemaker's order, also where the comparison is not consistent."""

from itertools import product

from ha_report.placement.merge_sort import merge_sorted


def test_a_consistent_comparison_gives_a_stable_sort():
    for length in range(6):
        for keys in product(range(3), repeat=length):
            items = list(enumerate(keys))
            found = merge_sorted(items, lambda one, other: one[1] - other[1])
            assert found == sorted(items, key=lambda item: item[1])


def test_an_operation_of_unknown_age_stays_after_two_that_change_places():
    calls = {"stop": 15, "monitor": 13}

    def compare(one, other):
        return calls[one] - calls[other] if one in calls and other in calls else 0

    assert merge_sorted(["stop", "monitor", "pending start"], compare) == ["monitor", "stop", "pending start"]
