"""Each check on files: what it must find, what only looks like it, and what it says without the files."""

import re
import runpy
import sys

import pytest

from ha_report.diagnosis.checks import measurements
from ha_report.diagnosis.checks.run import SUBJECTS, checks_in, checks_of, results_of, violations_of
from ha_report.diagnosis.engine import findings_of
from ha_report.knowledge.checks import check_texts
from ha_report.results.check_result import CheckLevel, CheckOutcome
from tests.diagnosis.checks import cases_of_client_paths as client_paths
from tests.diagnosis.checks import cases_of_cluster as cluster
from tests.diagnosis.checks import cases_of_sap as sap
from tests.diagnosis.checks import cases_of_services as services
from tests.diagnosis.checks.healthy import add, cib, data_with, drop, edit
from tests.support.all_cases import case_parameter
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

CASES = [*cluster.CASES, *services.CASES, *client_paths.CASES, *sap.CASES]
SUBJECT_OF = {check: subject for subject in SUBJECTS for check in checks_in(subject)}


def outcomes(folder, *changes):
    with data_with(folder, *changes) as (data, _):
        return {result.id: result for result in checks_of(data)}


def risks(folder, *changes):
    with data_with(folder, *changes) as (data, _):
        return [finding.title for finding in findings_of(data) if finding.rule == "risky-configuration"]


@pytest.mark.parametrize("case", CASES, ids=lambda case: case.fault)
def test_a_fault_is_found_with_its_proof_and_its_near_miss_is_not(case, tmp_path):
    check, kind = case.fault.split(".")
    with data_with(tmp_path / "fault", *case.changes) as (data, _):
        assert {fault.kind for fault in violations_of(data, SUBJECT_OF[check], check)} == {kind}
        result = next(results_of(data, SUBJECT_OF[check], check))
    assert (result.outcome, result.level) == (CheckOutcome.FAILED, CheckLevel(case.level))
    assert case.said in result.sentence
    assert result.proof
    assert result.fix
    texts = check_texts(SUBJECT_OF[check])[check].faults[kind]
    assert [name for name in re.findall(r"\{(\w+)\}", str(texts)) if result.sentence.words.get(name) is None] == []
    with data_with(tmp_path / "near", *case.changes, case.near_miss) as (data, _):
        assert [vars(fault) for fault in violations_of(data, SUBJECT_OF[check], check)] == []


def test_each_check_has_texts_with_a_source_and_each_kind_of_fault_has_a_case():
    texts = {check: text for subject in SUBJECTS for check, text in check_texts(subject).items()}
    assert list(texts) == [check for subject in SUBJECTS for check in checks_in(subject)]
    assert all(text.sources for text in texts.values())
    assert {f"{check}.{kind}" for check, text in texts.items() for kind in text.faults} == {
        case.fault for case in CASES
    }


def test_a_healthy_cluster_has_no_fault_and_what_it_does_not_use_does_not_apply(tmp_path):
    results = outcomes(tmp_path)
    assert [result.sentence for result in results.values() if result.outcome == CheckOutcome.FAILED] == []
    assert {results[name].outcome for name in ("address-network", "two-node", "fence-delay")} == {CheckOutcome.PASSED}
    assert {results[name].outcome for name in ("sbd-msgwait", "drbd-state", "token")} == {CheckOutcome.NOT_APPLICABLE}


@pytest.mark.parametrize(
    ("check", "changes", "file"),
    [
        ("address-network", [drop("node02/ip_addr")], "ip_addr.txt"),
        ("two-node", [drop("corosync.conf")], "corosync.conf"),
        ("monitors", [drop("cib.xml")], "cib.xml"),
        ("parameters", [], "agents.txt"),
        ("sbd-msgwait", [*cluster.SBD, drop("sbd.txt")], "sbd.txt"),
        ("spare-node", [edit("cib.xml", "node_state", "other")], "crm_mon.txt"),
    ],
)
def test_a_check_without_its_file_names_it_and_has_not_passed(check, changes, file, tmp_path):
    result = outcomes(tmp_path, *changes)[check]
    assert (result.outcome, result.lacks) == (CheckOutcome.NOT_MADE, (file,))


def test_a_part_of_a_configuration_does_not_prove_that_something_is_missing(tmp_path):
    results = outcomes(
        tmp_path, drop(""), add("node01/crm.txt", "primitive vip IPaddr2 params ip=10.0.1.5 op monitor interval=10\n")
    )
    assert {results[name].outcome for name in ("device-for-each-node", "fencing-enabled")} == {CheckOutcome.NOT_MADE}


def test_the_worst_comes_first(tmp_path):
    with data_with(tmp_path, services.operation("stop", 0, 5), cluster.NO_DELAY, cluster.NO_TWO_NODE) as (
        data,
        _,
    ):
        assert [result.id for result in checks_of(data)[:3]] == ["two-node", "fence-delay", "short-timeouts"]


def test_the_durations_have_each_run_once_with_its_share_of_the_timeout(tmp_path):
    twice = [(1, services.EXECD.format("15s"))] * 2
    with data_with(tmp_path, services.log(*twice)) as (data, _):
        web = [each for each in measurements.durations_of(data) if each.resource == "web"]
    assert [(each.operation, each.seconds, each.share) for each in web] == [("stop", 15, 0.75), ("start", 3, 0.15)]


def test_the_durations_are_checked_without_pandas(tmp_path, monkeypatch):
    monkeypatch.setitem(sys.modules, "pandas", None)
    assert outcomes(tmp_path)["durations"].outcome is CheckOutcome.PASSED


def test_a_report_does_not_advise_against_the_threshold_that_the_guides_for_hana_prescribe(tmp_path):
    assert risks(tmp_path / "5000", services.HANA, cib("defaults", migration_threshold=5000)) == []
    assert risks(tmp_path / "3", services.HANA, cib("defaults", migration_threshold=3)) == [
        "migration-threshold=3 without failure-timeout"
    ]


def test_a_report_shows_a_check_on_a_resource_only_after_that_one_has_failed(tmp_path):
    def failed(name):
        return services.log(
            (1, f"pacemaker-controld[7]: notice: Result of start operation for {name} on node01: error")
        )

    assert risks(tmp_path / "vip", services.FS, services.ORDER, failed("vip")) == []
    assert risks(tmp_path / "web", services.FS, services.ORDER, failed("web")) == [
        "web starts after fs, but no colocation keeps them on one node"
    ]


def test_a_report_shows_the_token_timeout_only_after_a_node_was_lost(tmp_path):
    lost = services.log(
        (1, "corosync[5]: [TOTEM ] A processor failed, forming new configuration."),
        (2, "pacemaker-controld[7]: notice: Node node02 state is now lost"),
    )
    assert risks(tmp_path / "quiet", cluster.AZURE) == []
    assert ["token timeout" in title for title in risks(tmp_path / "lost", cluster.AZURE, lost)] == [True]


def test_a_report_without_a_risk_reads_no_texts_of_checks(tmp_path):
    check_texts.cache_clear()
    assert risks(tmp_path) == []
    assert check_texts.cache_info().currsize == 0


def test_the_page_of_checks_is_up_to_date():
    page = runpy.run_path(str(ROOT / "tools/checks_page.py"))
    assert page["PAGE"].read_text() == page["page"]()


@pytest.mark.parametrize(
    ("case", "said"),
    [
        case_parameter("field/whole/cib-dlm-drbd-healthy", []),
        case_parameter("field/whole/cib-osp13-healthy", []),
        case_parameter("field/services/control-maintenance", []),
        case_parameter("field/live/control-healthy-switchover", ["node01 is in standby"]),
        case_parameter("field/live/control-node-dies", ["node02 is offline"]),
    ],
    indirect=["case"],
)
def test_a_healthy_cluster_from_the_field_will_fail_only_if_its_one_spare_node_is_away(case, said):
    assert [result.sentence for result in checks_of(case.data) if result.level == CheckLevel.WILL_FAIL] == said
