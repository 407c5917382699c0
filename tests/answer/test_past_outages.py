"""The line on past outages gives a total, so it counts all of them or is left out."""

from ha_report.answer.past_outages import recovered_lines
from tests.reports.postmortem.shop_cluster import bundle, operation, stranded
from tests.support.cluster_data import data_of


def failure_on(node):
    return [
        *operation(2000, "monitor", node, "not running"),
        *operation(2002, "stop", node),
        *operation(2004, "start", node),
    ]


def texts(folder):
    with data_of(folder) as data:
        return [line.full_text for line in recovered_lines(data, None, is_healthy=False)]


def test_a_total_of_downtime_includes_the_outages_after_failures(tmp_path):
    [text] = texts(bundle(tmp_path, *stranded(500), *operation(560, "start", "node02"), *failure_on("node02")))
    assert text.startswith("Was down: shop, twice")


def test_outages_after_failures_alone_get_no_line(tmp_path):
    assert not texts(bundle(tmp_path, *failure_on("node01")))
