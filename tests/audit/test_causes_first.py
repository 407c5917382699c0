"""A cause precedes its consequence, a repair its clean-up, and each problem has a next step."""

import pytest

from ha_report import demo
from ha_report.audit import planned_fixes
from ha_report.audit.accepted_deviations import Deviation
from ha_report.audit.audit import audit_of
from ha_report.audit.merged_problems import merged_by_check
from ha_report.common.translation import Phrase
from ha_report.results.audit import Problem
from ha_report.results.check_result import CheckLevel
from ha_report.results.step import lines_of
from tests.audit.clusters import APP, APP_RUNS, audited, cib, device, promoted, running
from tests.placement.cibs import ONLINE, settings, state
from tests.support.cluster_data import data_of
from tests.support.paths import ROOT


def audit_on(source):
    with data_of(source) as data:
        return audit_of(data)


def fix_of(problem):
    return "\n".join(lines_of(problem.fix))


def test_a_missing_interface_precedes_the_clean_up_and_its_problem():
    cause, consequence, *_ = audit_on(demo.path("nic")).problems
    assert (cause.rule, consequence.rule) == ("address-network", "failover-no-node")
    assert consequence.why.startswith("First fix the problem [address-network] above.")
    assert fix_of(consequence).index("Give node02 an interface") < fix_of(consequence).index("--cleanup")


def test_a_cause_that_no_check_finds_is_named_and_repaired_before_the_clean_up():
    [banned] = [problem for problem in audit_on(demo.path("outage")).problems if problem.rule == "fail-counts"]
    assert "/var/lib/shop belongs to root:root" in banned.why
    assert banned.why.startswith("First fix the problem [failover-no-node] above.")  # the standby: the way back
    assert fix_of(banned).index("chown") < fix_of(banned).index("--cleanup")


@pytest.mark.parametrize(("sample", "repair"), [("nic", "Give node02 an interface"), ("outage", "chown")])
def test_beyond_the_last_rehearsed_plan_a_problem_still_has_its_repair_and_then_one_clean_up(
    monkeypatch, sample, repair
):
    monkeypatch.setattr(planned_fixes, "MAX_PLANS", 0)
    [fix] = [fix_of(problem) for problem in audit_on(demo.path(sample)).problems if "--cleanup" in fix_of(problem)]
    assert fix.count("--cleanup") == 1
    assert fix.index(repair) < fix.index("--cleanup")


def test_a_fail_count_without_a_known_cause_follows_no_other_problem(tmp_path):
    states = (*APP_RUNS, state("node02", ONLINE, **{"fail-count-app": "INFINITY"}))
    first, *_ = audited(tmp_path, cib(states=states)).problems
    assert first.fix[-1].is_clean_up
    assert "First fix" not in first.why


DISABLED = device("st", {"target-role": "Stopped"}, pcmk_host_list="node01 node02")


def test_a_disabled_device_is_to_be_enabled_and_no_node_to_be_added_to_its_list(tmp_path):
    only_node01 = (*APP_RUNS, state("node02", 'in_ccm="false" crmd="offline" join="down" expected="down"'))
    problems = audited(tmp_path, cib(devices=DISABLED, states=only_node01)).problems
    [disabled] = [problem for problem in problems if problem.rule == "device-for-each-node"]
    assert disabled.level is CheckLevel.WILL_FAIL
    assert disabled.sentence == "The fence device st is disabled, and no other can fence node01 (likewise node02)"
    assert "pcmk_host_list" not in "".join(map(fix_of, problems))


def test_a_site_accepts_a_disabled_last_device_node_by_node(tmp_path):
    (tmp_path / "cib.xml").write_text(cib(devices=DISABLED))
    accepted = [Deviation("device-for-each-node", "Being replaced.", node=node) for node in ("node01", "node02")]
    with data_of(tmp_path / "cib.xml") as data:
        audit = audit_of(data, accepted)
    assert [problem.nodes for problem in audit.accepted] == [("node01",), ("node02",)]
    assert [problem.rule for problem in audit.of_level(CheckLevel.WILL_FAIL) if not problem.scenarios] == []
    assert "device-for-each-node" not in [check.id for check in audit.passed]


def test_a_disabled_device_beside_an_enabled_one_is_only_a_risk(tmp_path):
    problems = audited(tmp_path, cib(devices=DISABLED + device("st2", pcmk_host_list="node01 node02"))).problems
    assert [problem.level for problem in problems if problem.rule.startswith("device-")] == [CheckLevel.AT_RISK]


PROMOTABLE = f'<clone id="c">{settings({"promotable": "true"})}{APP}</clone>'
UNIQUE = f'<clone id="c">{settings({"globally_unique": "true"})}{APP}</clone>'
PRIMARY = promoted("app", "node01", **{"master-app": "10"})


@pytest.mark.parametrize(
    ("text", "step"),
    [
        (cib(count=1), "Add a second node"),
        (cib(PROMOTABLE, states=(PRIMARY, running("app", node="node02"))), "replica on node02"),
        (cib(UNIQUE, states=(running("app:0"), running("app:1", node="node02"))), "what keeps c off the other nodes"),
    ],
    ids=["one node", "no promotion score", "no room for an instance"],
)
def test_each_problem_has_a_next_step(tmp_path, text, step):
    problems = audited(tmp_path, text).problems
    assert all(problem.fix for problem in problems)
    assert step in "".join(map(fix_of, problems))


@pytest.mark.parametrize(
    ("resources", "title"),
    [(("a", "b", "c"), "a: 0 (likewise b and c)"), (("a", "a"), "a: 0 (and 1 more like it)")],
)
def test_faults_of_one_kind_have_one_title_and_keep_their_sentences(resources, title):
    sentences = [Phrase("{label}: {text}", label=name, text=str(number)) for number, name in enumerate(resources)]
    faults = [
        Problem("rule", CheckLevel.ADVICE, text, "Why.", (name,))
        for text, name in zip(sentences, resources, strict=True)
    ]
    [merged] = merged_by_check(faults)
    assert (merged.sentence, merged.alike) == (title, tuple(sentences[1:]))


@pytest.mark.long
@pytest.mark.parametrize(
    ("case", "title", "step"),
    [
        ("busy_night/09-storage-renamed", "fs_docs needs /san/docs", "Restore /san/docs"),
        ("pacemaker3_night/12-dwh-fencing-off-and-crash", "The fence device fence is disabled", "Enable the device"),
        ("database_night/04-wal-gone", "If node02 is lost", "Copy what node01 lacks"),
    ],
)
def test_the_first_problem_of_a_night_is_the_one_to_fix(case, title, step):
    [bundle] = (ROOT / "tests/data" / case / "in").iterdir()
    problems = audit_on(bundle).problems
    assert problems[0].sentence.startswith(title)
    assert step in fix_of(problems[0])
    assert [problem.sentence for problem in problems if not problem.fix or ". " in problem.sentence] == []
