"""The rows that a bundle becomes, and the signatures by which failures of different clusters are compared."""

import pytest

from ha_report.fleet.bundle_analysis import Task, analyse, failed_bundle
from ha_report.fleet.bundle_rows import whole_word_pattern, without_names
from ha_report.fleet.index import opened_for_writing
from tests.fleet.indexing import files_of, index, sql
from tests.fleet.small_bundles import result, small_bundle

pytestmark = pytest.mark.bulk

CRM_MON = """\
Stack: corosync
Current DC: web2 (version 1.1.18-2b07d5c5a9) - partition with quorum
Last updated: Mon Oct  5 02:05:03 2026

Online: [ web2 web3 ]
OFFLINE: [ web10 ]

 r_db\t(ocf::heartbeat:Dummy):\tStarted web2

Failed Actions:
* r_db_stop_0 on web3 'unknown error' (1): call=8, status=Timed Out, exitreason='',
    last-rc-change='Mon Oct  5 02:01:35 2026', queued=0ms, exec=20001ms
* r_db_monitor_10000 on web2 'not running' (7): call=6, status=complete, exitreason='r_db left web2 after 30 s',
    last-rc-change='Mon Oct  5 02:01:35 2026', queued=0ms, exec=56ms
"""


def analysed(folder, known=()):
    return analyse(Task(str(folder), folder.name, "stamp", known))


@pytest.fixture
def status(tmp_path):
    """What becomes of a bundle that is an output of crm_mon."""
    (tmp_path / "crm_mon.txt").write_text(CRM_MON)
    return analysed(tmp_path)


@pytest.mark.parametrize(
    ("names", "text", "plain"),
    [
        ([], "[bind] port 8080 of 10.0.0.5/24 at 0x7f", "[bind] port N of ADDRESS at HEX"),
        (["db", "db.example", "db.example.org"], "db.example.org, db.example and db", "NAME, NAME and NAME"),
        ([f"db{'.x' * dots}" for dots in range(20)], f"db{'.x' * 19}", "NAME"),
        (["db"], "mariadb db-old", "mariadb db-old"),
    ],
)
def test_a_reason_loses_what_differs_between_clusters(names, text, plain):
    assert without_names(text, whole_word_pattern(names)) == plain


def test_the_features_are_the_errors_and_the_failed_operations_in_order(status):
    assert status.rows["bundles"][0].features == (
        "finding operation-timeout Dummy",
        "finding service-died Dummy",
        "operation Dummy recurring monitor rc=7: NAME left NAME after N s",
        "operation Dummy stop rc=1 Timed Out",
    )


def test_the_nodes_are_sorted_as_text_in_the_row_and_in_the_name_of_the_cluster(status):
    assert (status.cluster, status.rows["bundles"][0].nodes) == ("web10+web2+web3", ("web10", "web2", "web3"))


def test_without_a_list_of_packages_the_version_is_what_the_program_says(status):
    assert [row[1:] for row in status.rows["versions"]] == [("pacemaker", "1.1.18-2b07d5c5a9", None, "program")]


def test_the_downtime_is_the_time_until_the_resource_ran_again(tmp_path):
    times = {"02:00:00": "start", "02:01:00": "stop", "02:01:30": "start", "02:05:00": "stop"}
    lines = [
        result(time=time, operation=operation, result="ok", rc=0, call=call)
        for call, (time, operation) in enumerate(times.items(), 1)
    ]
    assert analysed(small_bundle(tmp_path / "shop", *lines)).rows["bundles"][0].downtime_s == 30


def test_events_are_counted_by_node_in_order(tmp_path):
    folder = small_bundle(
        tmp_path / "shop", result(node="web2"), result(time="02:02:00"), result(time="02:03:00", call=7)
    )
    assert [(row.node, row.events) for row in analysed(folder).rows["events"]] == [("web1", 2), ("web2", 1)]


def test_a_bundle_that_is_known_has_neither_rows_nor_an_error(tmp_path):
    folder = small_bundle(tmp_path / "shop", result())
    again = analysed(folder, known=(analysed(folder).bundle,))
    assert (again.is_already_indexed, again.rows, again.error) == (True, {}, None)


def test_a_bundle_without_anything_has_the_message_that_a_user_would_get(tmp_path):
    assert analysed(tmp_path).error.startswith(f"{tmp_path.name}: nothing in it that ha-report can read\n")


def test_a_byte_that_is_no_utf_8_is_stored_as_an_escape(tmp_path):
    with opened_for_writing(tmp_path / "index") as made:
        made.add([failed_bundle(Task("shop", "shop", None), b"caf\xe9 is gone".decode(errors="surrogateescape"))])
    [(error,)] = sql(tmp_path / "index", "SELECT error FROM bundles")
    assert error.startswith("caf\\")
    assert error.endswith("e9 is gone")


def test_an_index_knows_a_bundle_that_stayed_or_moved(tmp_path):
    folder = small_bundle(tmp_path / "shop", result())
    index(tmp_path / "index", folder)
    assert index(tmp_path / "index", folder) == []
    [moved] = index(tmp_path / "index", folder.rename(tmp_path / "moved"))
    assert moved.is_already_indexed


def test_a_failure_of_an_unknown_agent_says_so_in_its_signature(tmp_path):
    [row] = analysed(small_bundle(tmp_path / "shop", result())).rows["bundles"]
    assert row.features[-1] == "operation unknown agent start rc=1"


def test_events_without_a_level_come_last(tmp_path):
    folder = small_bundle(tmp_path / "shop", result().replace("notice: ", ""), result(time="02:02:00", call=7))
    assert [row.level for row in analysed(folder).rows["events"]] == ["notice", None]


def test_the_order_within_one_run_makes_no_difference(tmp_path):
    folders = [small_bundle(tmp_path / f"shop{call}", result(call=call)) for call in (6, 7)]
    index(tmp_path / "forward", *folders)
    index(tmp_path / "backward", *reversed(folders))
    assert files_of(tmp_path / "forward") == files_of(tmp_path / "backward")
