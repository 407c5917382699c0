"""Which service comes first when a failed stop leads to a fencing that takes another service down, too."""

import pytest

from ha_report.answer.past_outages import recovered_lines
from ha_report.incidents.all_incidents import incidents_of
from tests.incidents.pacemaker_lines import idle, result
from tests.incidents.small_cluster import cluster, fenced


@pytest.mark.parametrize(("store_back_at", "service"), [(114, "mail"), (300, "store")])
def test_the_service_that_failed_comes_first_unless_another_was_down_for_longer(tmp_path, store_back_at, service):
    with cluster(
        tmp_path,
        *(result(90, "monitor", name=name) for name in ("disk", "shop", "mail")),
        idle(91),
        result(100, "stop", "error", "mail"),
        fenced(110, "blue", "red"),
        result(111, "start", name="mail", node="red"),
        result(112, "start", name="disk", node="red"),
        result(store_back_at, "start", name="shop", node="red"),
    ) as data:
        [incident] = incidents_of(data)
        assert incident.main_outage.service == service
        [line] = recovered_lines(data, incident, is_healthy=False)
        assert line.full_text.startswith(f"Was down: {service},")
