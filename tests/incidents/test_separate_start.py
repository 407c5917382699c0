"""A split joins an outage without a trouble of its own only if the nodes came back in it, and it leaves no quorum."""

from ha_report.cluster.time_tolerances import SETTLED
from ha_report.incidents.grouping import groups_of
from ha_report.incidents.joining import links_by_separate_start
from tests.support.all_cases import each_case


@each_case(["field/live/addresses-swapped"])
def test_a_split_with_a_quorate_side_or_of_another_time_is_no_part_of_the_outage(case):
    [(outage, split)] = groups_of(case.data)

    def is_linked(split):
        return bool(list(links_by_separate_start(case.data, [outage, split])))

    fact, no_quorum = split.shared
    later = fact._replace(begin=fact.begin._make(time_us + 2 * SETTLED for time_us in fact.begin))
    assert is_linked(split)
    assert not is_linked(split._replace(shared=[fact, no_quorum._replace(others=("node02",))]))
    assert not is_linked(split._replace(trouble=later))
