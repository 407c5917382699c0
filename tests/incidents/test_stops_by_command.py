"""In a system log, only sudo's line shows that somebody disabled a resource."""

import pytest

from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from tests.incidents.pacemaker_lines import idle, plan, result, said
from tests.incidents.small_cluster import recovery
from tests.support.timed_logs import line, logs

CALCULATED = "Calculated transition 5, saving inputs in /var/lib/pacemaker/pengine/pe-input-3.bz2"


def stop_after_recovery_of_mail(folder, command, back=630):
    lines = [
        *(result(0, "start", name=name) for name in ("shop", "mail")),
        *recovery(600, "mail"),
        line(610, f"sudo[7]:    anna : PWD=/ ; USER=root ; COMMAND=/usr/sbin/{command}", "blue"),
        plan(613, "Stop shop ( blue ) due to node availability"),
        said(613.01, CALCULATED, "schedulerd"),
        result(615, "stop"),
        result(back, "start", node="red"),
        idle(2000),
    ]
    return logs(folder, {"messages": lines})


@pytest.mark.parametrize("back", [630, 1500])
@pytest.mark.parametrize("command", ["crm -w resource stop g_shop", "pcs resource disable shop"])
def test_a_stop_by_command_is_planned_work_and_no_part_of_the_failure_before(tmp_path, command, back):
    with stop_after_recovery_of_mail(tmp_path, command, back) as data:
        [incident], [work] = incidents_of(data), planned_work_of(data)
    assert [outage.service for outage in incident.outages] == ["mail"]
    assert [outage.service for outage in work.outages] == ["shop"]


@pytest.mark.parametrize("command", ["crm resource stop mail", "crm resource start g_shop", "pcs status"])
def test_another_command_does_not_explain_the_stop(tmp_path, command):
    with stop_after_recovery_of_mail(tmp_path, command) as data:
        assert planned_work_of(data) == []
