"""While an address waits beside a failed member of Galera, it serves nobody, and the other members still run."""

from tests.reports.timeline.timelines import timeline_of
from tests.support.all_cases import each_case


@each_case(["databases/galera-node-inconsistent"])
def test_the_address_is_drawn_as_failing_its_clients_and_the_clone_is_not(case):
    states = {lane.name: {bar.state for bar in lane.bars} for lane in timeline_of(case.data).lanes}
    assert "unserved" in states["vip"]
    assert states["galera-clone"].isdisjoint({"unserved", "down", "not-promoted"})
