"""No state is carried across a gap in the logs, and a cut archive claims nothing beyond its cut."""

from datetime import UTC

import pytest
from click.testing import CliRunner

from collectors.archives.unpack import unpack
from ha_report.cluster.cluster_data import ALL_TIMES
from ha_report.commands.share import share
from ha_report.common.times import SECOND
from ha_report.files.cut_record import FILE_NAME, LogCut, parse_cut, record_cut
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.operations.agent_log import begin_of_run
from ha_report.history.operations.folded_failures import failures
from ha_report.incidents.all_incidents import incidents_of
from ha_report.reading.read_sources import read_cluster_data
from ha_report.reporting.sharing.chosen_files import chosen_files
from ha_report.reporting.sharing.period_copy import copy_period
from ha_report.reporting.sharing.shortest_copy import periods_to_try
from ha_report.views.incident_list.entries import incident_entries
from tests.incidents.hindsight.parts import real_names
from tests.incidents.hindsight.row_judge import falsehoods, reference_of
from tests.incidents.hindsight.rows import listing_in
from tests.incidents.pacemaker_lines import idle, result, said
from tests.incidents.small_cluster import cluster
from tests.lab.truth.forms import Form
from tests.lab.truth.forms import unpack as unpack_run
from tests.lab.truth.store import STORED
from tests.support.each_row import for_each
from tests.support.paths import ROOT
from tests.support.timed_logs import at, logs

HOUR_S = 3600


def leaves_blue(second):
    """shop cannot start on blue, so the group goes to red, whose log is missing."""
    return [result(second, "start", "error"), result(second + 1, "stop"), result(second + 2, "stop", name="disk")]


def test_a_part_that_is_out_of_sight_widens_the_downtime_of_its_group(tmp_path):
    lines = [result(99, "stop"), *leaves_blue(100), result(103, "start", name="disk"), result(180, "start")]
    with cluster(tmp_path, *lines) as data:
        [entry] = incident_entries(data, [])
    assert dict(entry.downtimes) == {"store": (SECOND, 81 * SECOND)}
    assert not entry.response


def test_failures_on_both_sides_of_a_gap_are_two_incidents(tmp_path):
    back = result(400, "start", "error", name="disk"), result(401, "stop", name="disk")
    recovery = result(410, "start", name="disk"), result(411, "start")
    with cluster(tmp_path, result(99, "stop"), *leaves_blue(100), *back, *recovery) as data:
        assert [[fact.resource for fact in each.troubles] for each in incidents_of(data)] == [["shop"], ["disk"]]


def cut_during_a_start(folder, failed_at):
    """The log ends at 00:01:45, as shop is started again.  A later status has a failed start at `failed_at`."""
    request = said(105, "Requesting local execution of start operation for shop on blue")
    log = [result(0, "start"), result(90, "stop"), result(100, "start", "error"), result(101, "stop"), request]
    status = [
        "Cluster Summary:",
        "  * Current DC: blue (version 2.1.5) - partition with quorum",
        "  * Last updated: Mon Nov 23 00:10:00 2026",
        "Node List:",
        "  * Online: [ blue ]",
        "Full List of Resources:",
        "  * shop\t(ocf:heartbeat:Dummy):\t Stopped",
        "Failed Resource Actions:",
        f"  * shop_start_0 on blue 'not installed' (5): call=9, last-rc-change='2026-11-23 {failed_at}Z'",
    ]
    return logs(folder, {"blue/messages": log, "blue/crm_mon.txt": status})


@pytest.mark.parametrize(("end_s", "begin_us"), [(130, at(105)), (540, None)])
def test_a_request_before_a_long_gap_does_not_begin_an_attempt_that_ended_after_it(tmp_path, end_s, begin_us):
    with cut_during_a_start(tmp_path, "00:09:00") as data:
        assert begin_of_run(data, failures(data)[-1].first, at(end_s)) == begin_us


@pytest.mark.parametrize(("failed_at", "count"), [("00:02:10", 1), ("00:09:00", 2)])
def test_a_failure_on_record_bridges_only_the_part_of_a_gap_after_it(tmp_path, failed_at, count):
    with cut_during_a_start(tmp_path, failed_at) as data:
        assert len(incidents_of(data)) == count


@pytest.mark.parametrize(("older", "is_covered"), [("messages.1", True), ("messages.2.gz", False)])
def test_the_silence_between_rotated_files_is_covered_unless_one_is_missing(tmp_path, older, is_covered):
    with logs(tmp_path, {older: [idle(0)], "messages": [idle(HOUR_S)]}) as data:
        assert coverage_of(data).covers("blue", at(0), at(HOUR_S)) is is_covered


@pytest.mark.parametrize(("shift_s", "covered"), [(0, (50, 300)), (2 * HOUR_S, (100, 200)), (-2 * HOUR_S, (100, 200))])
def test_a_recorded_cut_bounds_the_coverage_even_if_it_was_made_in_another_zone(tmp_path, shift_s, covered):
    record_cut(tmp_path, LogCut(at(50 + shift_s), at(300 + shift_s)))
    with logs(tmp_path, {"blue/messages": [idle(100), idle(200)]}) as data:
        assert coverage_of(data).covered_spans("blue") == [tuple(map(at, covered))]


def test_a_second_cut_never_widens_the_first(tmp_path):
    record_cut(tmp_path, LogCut(at(50), at(300)))
    record_cut(tmp_path, LogCut(at(100), None))
    assert parse_cut((tmp_path / FILE_NAME).read_text()) == (at(100), at(300))


@for_each(["", "[]", '{"schema": "ha-report-cut/1"}', '{"schema": "ha-report-cut/1", "from": 1, "to": "noon"}'])
def test_a_damaged_record_is_no_cut(text):
    assert parse_cut(text) is None


@pytest.mark.in_turns
@pytest.mark.long
@pytest.mark.parametrize("records", [(), (FILE_NAME,), (FILE_NAME, "manifest.json")], ids=["new", "0.7", "0.7, loose"])
def test_the_archive_of_an_incident_tells_it_as_the_original_does_and_invents_nothing(tmp_path, records):
    bundle = unpack_run(STORED / "history-10612", Form.WHOLE, tmp_path)
    CliRunner().invoke(share, [str(bundle), "--incident", "1", "--timezone", "UTC", "-o", str(tmp_path / "out")])
    unpack(tmp_path / "out.tar.gz", tmp_path / "archive")
    archive = tmp_path / "archive/out"
    cut_us = parse_cut((archive / FILE_NAME).read_text()).end_us
    for name in records:
        (archive / name).unlink(missing_ok=True)
    whole, shared = listing_in(bundle), listing_in(archive, real_names(tmp_path / "out.map.json"))
    assert shared.rows[0] == whole.rows[0]
    assert [fault for row in shared.rows for fault in falsehoods(row, reference_of(whole))] == []
    if not records:
        assert max(row.begin.latest for row in shared.rows) <= cut_us / SECOND < whole.rows[-1].begin.latest


@pytest.mark.sweeps
def test_a_failure_after_the_cut_has_no_exact_beginning_and_is_apart_from_a_move_before_the_cut(tmp_path):
    bundle = ROOT / "tests/data/busy_night/07-two-faults/in/bundle.tar.xz"
    roots = []
    with read_cluster_data([str(bundle)], UTC, print, on_open=roots.extend) as (data, _):
        period = next(periods_to_try(data, ALL_TIMES, incidents_of(data)[0]))  # `share` would widen it
        copy_period(data, chosen_files(data, roots), period, tmp_path / "cut")
    rows = listing_in(tmp_path / "cut", with_causes=False).rows
    beginnings = {row.fault.resource: str(row.begin) for row in rows if row.fault}
    # From the last start of each to the first stop that the CIB records.  Both were broken at about 00:34:52.
    assert beginnings["svc_print"] == "00:29:51.0..00:34:57.0"
    assert beginnings["svc_intranet"] == "00:32:02.7..00:34:59.0"
