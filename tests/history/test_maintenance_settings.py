"""When a maintenance can have begun, and what ends is-managed-default=false.  All lines are made up."""

import csv

import pytest

from ha_report.diagnosis.advice.unmanaged import holds_on
from ha_report.diagnosis.rules.held_back.standby_and_maintenance import maintenance_findings
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import FactKind
from ha_report.history.settings.folds import periods_of
from ha_report.history.settings.model import UNMANAGED_BY_DEFAULT, Kind, SettingKey
from ha_report.history.settings.present import Outcome, settings_of
from ha_report.history.unwatched_periods import unwatched_periods
from ha_report.incidents.planned_work import planned_periods
from ha_report.knowledge.actions import Action, Verb
from tests.reports.postmortem import shop_cluster
from tests.support.outputs import printed
from tests.support.timed_logs import CONTROLLER, at, line, logs, started, write

HEADER = [
    "Current DC: node01 (version 2.1.5-a3f44794f94) - partition with quorum",
    "Last updated: Mon Nov 23 01:00:00 2026",
]
SHOP = ["Full List of Resources:", " shop (ocf:heartbeat:Dummy): Started node01 (unmanaged)"]
OF_CLUSTER = [*HEADER, "*** Resource management is DISABLED ***", "Online: [ node01 node02 ]", *SHOP]
OF_NODE = [*HEADER, "Node node01: maintenance", "Online: [ node02 ]", *SHOP]
PROPERTIES = [
    "node 1: node01",
    "primitive shop ocf:heartbeat:Dummy",
    "property cib-bootstrap-options: \\",
    "    maintenance-mode=false \\",
    "    is-managed-default=false",
]


def result_of(operation, second):
    return line(second, f"{CONTROLLER} Result of {operation} operation for shop on node01: ok")


@pytest.mark.parametrize(
    ("status", "node", "messages", "earliest_us"),
    [
        (OF_CLUSTER, "", started(100), at(102) + 1),
        (OF_CLUSTER, "", [*started(100), result_of("stop", 200)], at(200) + 1),
        (OF_CLUSTER, "", [*started(100), result_of("probe", 200)], at(102) + 1),
        (OF_CLUSTER, "", [result_of("probe", 200)], None),
        (OF_NODE, "node01", [*started(100), *started(200, "node02")], at(102) + 1),
    ],
    ids=["start", "stop", "later probe", "only a probe", "start on another node"],
)
def test_a_maintenance_began_after_the_last_start_or_stop(tmp_path, status, node, messages, earliest_us):
    with logs(tmp_path, {"crm_mon.txt": status, "messages": messages}) as data:
        (period,) = periods_of(data, SettingKey(Kind.MAINTENANCE, node=node))
        assert not planned_periods(data)  # nothing shows when it was asked for
    assert period.begin.earliest_us == earliest_us


def test_a_stop_before_a_maintenance_of_unknown_age_does_not_fall_into_it(tmp_path):
    messages = [*started(100), result_of("stop", 200), *started(800)]
    with logs(tmp_path, {"crm_mon.txt": OF_CLUSTER, "messages": messages}) as data:
        assert not facts_during(data, (at(100), at(802)), FactKind.MAINTENANCE)
        assert unwatched_periods(data, "shop", "node01") == [(at(802) + 1, None)]


def test_is_managed_default_is_cited_and_a_step_ends_it(tmp_path):
    with logs(tmp_path, {"cib.txt": PROPERTIES}) as data:
        (finding,) = maintenance_findings(data, [])
        trial = settings_of(data).tried(Action(Verb.SET_PROPERTY, name="is-managed-default", value="true"))
        assert not trial.settings.is_on(UNMANAGED_BY_DEFAULT)
    assert trial.outcome is Outcome.CHANGES
    assert "is-managed-default=false" in finding.evidence[0].text


@pytest.mark.parametrize(("value", "holds"), [("true", False), ("false", True)])
def test_a_typed_command_decides_is_managed_default(tmp_path, value, holds):
    session = [f"[root@node01 ~]# crm configure property is-managed-default={value}"]
    with logs(
        tmp_path,
        {
            "cib.txt": PROPERTIES,
            "session.txt": ["[root@node01 ~]# crm_mon -1", *HEADER, "Online: [ node01 ]", *SHOP, *session],
        },
    ) as data:
        commands = [command.text for hold in holds_on(data, "shop", None) for command in hold.commands]
        assert bool(list(maintenance_findings(data, []))) is holds
    assert any("is-managed-default" in command for command in commands) is holds


@pytest.mark.parametrize(
    ("status", "node", "messages", "lasts"),
    [
        (OF_CLUSTER, "", started(9000, "node02"), False),
        (OF_CLUSTER, "", started(3601), True),
        (OF_CLUSTER, "", [result_of("probe", 9000)], True),
        (OF_NODE, "node01", started(9000), False),
        (OF_NODE, "node01", started(9000, "node02"), True),
    ],
    ids=["start", "start under way", "probe", "start on the node", "start on another node"],
)
def test_a_later_start_ends_the_maintenance_of_a_status(tmp_path, status, node, messages, lasts):
    with logs(tmp_path, {"crm_mon.txt": status, "messages": messages}) as data:
        assert settings_of(data).is_on(SettingKey(Kind.MAINTENANCE, node=node)) is lasts


@pytest.mark.parametrize(("version", "holds"), [("1.1.18", True), ("2.1.5", False)])
def test_only_pacemaker_1_accepts_a_new_is_managed_default(tmp_path, version, holds):
    status = [row.replace("2.1.5", version) for row in (*HEADER, "Online: [ node01 ]", *SHOP)]
    command = "[root@node01 ~]# crm configure property is-managed-default=false"
    with logs(tmp_path, {"session.txt": ["[root@node01 ~]# crm_mon -1", *status, command]}) as data:
        assert settings_of(data).is_on(UNMANAGED_BY_DEFAULT) is holds


def test_the_list_gives_both_bounds_of_a_maintenance_that_began_between_two_statuses(tmp_path):
    earlier = [HEADER[0], HEADER[1].replace("01:00:00", "00:10:00"), "Online: [ node01 node02 ]"]
    running = [row.removesuffix(" (unmanaged)") for row in SHOP]
    write(tmp_path, {"first.txt": [*earlier, *running], "second.txt": OF_CLUSTER})
    words = " ".join(printed("list", tmp_path).split())
    assert "between 2026-11-23 00:10:00 and 2026-11-23 01:00:00" in words
    [row] = (row for row in csv_of_list(tmp_path) if row["kind"] == "planned")
    assert row["begin_utc"] == ""
    assert (row["begin_earliest_utc"], row["begin_latest_utc"]) == ("2026-11-23 00:10:00", "2026-11-23 01:00:00")


def test_the_csv_gives_the_beginning_of_planned_work_that_was_logged(tmp_path):
    command = shop_cluster.sudo(999, "pcs resource move shop node02")
    plan = shop_cluster.planned(1000, "Move       shop     ( node01 -> node02 )")
    move = *shop_cluster.operation(1000, "stop", "node01"), *shop_cluster.operation(1002, "start", "node02")
    rows = csv_of_list(shop_cluster.bundle(tmp_path, command, *plan, *move))
    assert [row["begin_utc"] for row in rows if row["kind"] == "planned"] == ["2026-11-23 00:16:41"]


def csv_of_list(folder):
    return csv.DictReader(printed("list", folder, "--format", "csv").splitlines())
