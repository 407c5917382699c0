"""Which facts --from and --to leave visible."""

from datetime import UTC

import pytest

from ha_report.cluster.requested_window import AskedWindow
from ha_report.common.times import SECOND
from ha_report.facts.model import FactKind
from ha_report.incidents.rows_in_window import facts_in_window
from ha_report.reading.read_sources import read_cluster_data
from tests.incidents.pacemaker_lines import idle, result
from tests.incidents.small_cluster import CONFIGURATION, edit
from tests.support.timed_logs import at, write


def constraint(second):
    rule = f'<rsc_location id="prefer-{second}" rsc="shop" node="blue" score="1"/>'
    return edit(second, f"++ /cib/configuration/constraints:  {rule}")


@pytest.mark.parametrize(
    ("begin", "end", "changes"),
    [
        pytest.param("00:45", "00:55", [3000], id="a calm time"),
        pytest.param("00:15", "00:17", [700], id="the middle of an incident"),
    ],
)
def test_a_window_shows_the_changes_in_it_and_those_during_its_incidents(tmp_path, begin, end, changes):
    log = [result(0, "start", name="mail"), *constraint(200), result(600, "monitor", "error", "mail")]
    log += [result(601, "stop", name="mail"), *constraint(700), result(1200, "start", name="mail")]
    log += [*constraint(3000), idle(4000)]
    sources = [str(write(tmp_path, {"messages": log, "crm_configure.txt": CONFIGURATION}))]
    with read_cluster_data(sources, UTC, lambda _: None, AskedWindow(begin, end)) as (data, _):
        times = [fact.time_us for fact, _ in facts_in_window(data) if fact.kind is FactKind.CHANGED]
    assert times == pytest.approx([at(second) for second in changes], abs=SECOND)
