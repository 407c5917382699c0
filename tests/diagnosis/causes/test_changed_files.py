"""A file that was changed before the cluster's last start is a weak clue, unless it holds the cluster's settings."""

import pytest

from ha_report.cluster.model.changes import FILE, Change
from ha_report.diagnosis.findings.last_changes import _has_done_no_harm
from tests.support.all_cases import each_case
from tests.support.excerpts import at, line
from tests.support.outputs import screen
from tests.support.timed_logs import logs


@pytest.mark.parametrize(
    ("path", "is_clue"),
    [("/etc/corosync/corosync.conf", True), ("/etc/sysconfig/sbd", True), ("/usr/sbin/fence_dummy", False)],
)
def test_the_settings_of_the_cluster_stay_a_clue_after_its_start(tmp_path, path, is_clue):
    started = line(60, "red", "pacemakerd", "notice: Starting Pacemaker 2.1.5")
    with logs(tmp_path, {"messages": [started]}) as data:
        assert _has_done_no_harm(data, Change(at(10), FILE, "modified", path, node="red"), at(3000)) is not is_clue


@each_case(["field/outlasted/eight-tests"])
def test_another_file_leaves_the_first_screen_but_not_the_finding(case):
    assert "dummy was modified" not in screen(case)
    assert any(
        "dummy" in part.sentence for finding in case.report.findings for part in finding.wording.parts if part.change
    )
