"""The generator of incidents in benchmarks/incidents: its plans, its scorer, and some of its captures."""

import re

import pytest

from benchmarks.incidents.faults import FAULTS
from benchmarks.incidents.plan import CONTROL, SERVICES, plan_of
from benchmarks.incidents.score import report_on, score_of, without_rows_for
from benchmarks.incidents.truth import Truth, truth_in
from ha_report.knowledge.base import symptoms, using_site
from tests.support.paths import ROOT

CAPTURES = ROOT / "tests/data/incidents"
TRUTH = {
    "seed": 1,
    "service": "redis",
    "fault": "file",
    "agent": "lsb:redis-server",
    "resource": "cache",
    "group": "g",
    "thing": "/etc/redis/users.acl is missing",
    "patterns": [r"users\.acl", "missing"],
    "command": "",
    "undo": "",
    "broken": ["node02"],
    "trigger": "standby",
    "trace": "sudo",
    "noise": [],
    "decoys": ["backup"],
    "failed": {"cache": ["node02"]},
    "running": {"vip": "node02", "cache": None},
}
FINDING = {
    "severity": "error",
    "confidence": "likely",
    "resource": "cache",
    "title": "cache could not start on node02",
    "cause": "",
    "remedy": [],
}


def scored(*, outages=("cache",), lost=(), truth=None, **finding):
    state = {
        "outages": [{"resource": name} for name in outages],
        "nodes_down": [{"node": name, "lost": True} for name in lost],
    }
    return score_of(Truth(**TRUTH | (truth or {})), {"findings": [FINDING | finding], "state": state})


def test_any_16_seeds_in_a_row_have_all_faults_and_a_control():
    for first in (1, 6, 500):
        assert {plan_of(seed).fault_name for seed in range(first, first + 16)} == {*FAULTS, CONTROL}


def test_a_plan_is_found_again_from_its_seed_service_and_fault():
    plans = [plan_of(seed) for seed in range(1, 29)]
    assert {plan.service_name for plan in plans} == set(SERVICES)
    assert plans == [plan_of(plan.seed, plan.service_name, plan.fault_name) for plan in plans]


def test_with_systemd_a_unit_takes_the_place_of_an_init_script():
    unit, script = (plan_of(1, "haproxy", "limit", systemd=systemd) for systemd in (True, False))
    assert (unit.service.agent, script.service.agent) == ("systemd:haproxy", "lsb:haproxy")
    assert unit.fault.thing == "/etc/systemd/system/haproxy.service.d/limits.conf has: LimitNOFILE=256"
    assert (unit.names, unit.broken, unit.trigger) == (script.names, script.broken, script.trigger)


def test_a_fault_is_old_only_where_the_service_does_not_run():
    old = [plan for seed in range(1, 200) if (plan := plan_of(seed)).trace == "old"]
    assert old
    assert all(plan.broken == (plan.passive,) and plan.trigger in ("standby", "move") for plan in old)


def test_the_bare_news_of_a_failure_names_no_thing():
    for plan in filter(lambda plan: plan.fault, map(plan_of, range(1, 200))):
        news = f"{plan.names.resource} ({plan.service.agent}) could not start: {plan.service.parameters}"
        assert not all(re.search(pattern, news, re.IGNORECASE) for pattern in plan.fault.patterns), plan.name


@pytest.mark.parametrize(
    ("finding", "place"),
    [
        ({"title": "cache could not start on node02: users.acl is missing"}, "title"),
        ({"cause": "/etc/redis/users.acl is missing.", "confidence": "certain"}, "cause"),
        ({"cause": "It reads users.acl."}, None),
        ({"remedy": ["users.acl is missing"]}, None),
    ],
)
def test_the_thing_counts_in_the_title_or_the_cause(finding, place):
    score = scored(**finding)
    assert (score.named_in, score.false) == (place, ())


@pytest.mark.parametrize(
    ("difference", "complaint"),
    [
        ({"outages": ("cache", "vip")}, "vip is not down"),
        ({"outages": ()}, "cache is down"),
        ({"lost": ("node01",)}, "node01 is not lost"),
        ({"resource": "vip"}, "false alarm"),
        ({"truth": {"patterns": []}}, "false alarm"),
        ({"cause": "The host was under load."}, "load or a longer timeout"),
        ({"remedy": ["Give it a longer timeout."]}, "load or a longer timeout"),
        ({"title": "cache could not start on node01"}, "it is not broken on node01"),
        ({"title": "cache failed: backup cannot upload"}, "blames backup"),
        ({"title": "cache failed: its port is in use"}, "another cause"),
        ({"title": "cache failed: the program was not found", "truth": {"fault": "permission"}}, "another cause"),
        ({"title": "cache failed: its password is wrong", "confidence": "certain"}, "certain of another cause"),
        ({"cause": "The missing users.acl does not belong to redis.", "confidence": "certain"}, "certain of another"),
    ],
)
def test_what_is_false_or_misleading_is_noticed(difference, complaint):
    (false,) = scored(**difference).false
    assert false.startswith(complaint)


def test_rows_off_takes_away_the_rows_of_one_service_only():
    with using_site(without_rows_for("ocf:heartbeat:nginx")):
        agents = {agent for row in symptoms() for agent in row.agents}
    assert "ocf:heartbeat:nginx" not in agents
    assert {"ocf:*", "ocf:heartbeat:apache"} <= agents


@pytest.mark.parametrize("rows_off", [False, True], ids=["all rows", "rows off"])
@pytest.mark.parametrize("name", ["0011-inhouse-name", "0021-apache-package", "0026-nginx-inodes"])
def test_the_title_names_what_was_broken_and_nothing_is_false(name, rows_off):
    truth = truth_in(CAPTURES / name)
    score = score_of(truth, report_on(CAPTURES / name, without_rows_for(truth.agent) if rows_off else None))
    assert (score.named_in, score.false) == ("title", ()), score.title


def test_a_healthy_control_is_quiet():
    folder = CAPTURES / "0016-postgresql-control"
    report = report_on(folder)
    assert report["state"]["resources_running"] == 4
    assert score_of(truth_in(folder), report).false == ()
