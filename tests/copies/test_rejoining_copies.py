"""A former primary with newer data rejoins in the way that its agent needs."""

import pytest

from ha_report.diagnosis.findings.newer_copies import newer_copy_findings
from ha_report.results.step import commands_in
from tests.copies.replicated_clusters import STARTS, cluster
from tests.support.timed_logs import logs
from tests.vendors.vendor_clusters import result

LOG = [
    *STARTS,
    result(100, "stop", "db", "node02"),
    result(600, "demote", "db"),
    result(602, "stop", "db"),
    result(690, "start", "db", "node02"),
    result(700, "promote", "db", "node02"),
]


@pytest.mark.parametrize(("agent", "is_rebuilt"), [("pgsql", True), ("redis", False)])
def test_only_postgresql_gets_a_base_backup_before_it_rejoins(tmp_path, agent, is_rebuilt):
    with logs(tmp_path, cluster(agent, "standby Promoted", log=LOG, parameters="pgdata=/srv/db")) as data:
        [finding] = newer_copy_findings(data)
    commands = " ".join(command.text for command in commands_in(finding.steps))
    assert ("pg_basebackup" in commands, "PGSQL.lock" in commands) == (is_rebuilt, is_rebuilt)
