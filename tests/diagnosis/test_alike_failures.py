"""Many resources that failed alike are one finding, which still names and restores them all."""

import json
import re
from pathlib import Path

import pytest

from benchmarks.failed_starts import INPUTS
from ha_report.diagnosis.claims.alike import MAX_TOLD_APART
from ha_report.diagnosis.engine import diagnosis_of, findings_of, findings_per_resource
from ha_report.results.finding import Finding
from ha_report.results.step import StepKind
from tests.support.cluster_data import data_of
from tests.support.outputs import printed, unwrapped

pytestmark = pytest.mark.bulk

COUNT = 45
NAMES = {f"r_{number}" for number in range(COUNT)}
CLEAN_UP_OF_ALL = "$ crm_resource --cleanup\n"


def status(folder: Path, count: int = COUNT, kind: str = "status", r_7: tuple[str, str] = ("", "")) -> Path:
    """Write the failures of `count` resources, with a replacement in the lines on r_7."""
    lines = [line.replace(*r_7) if re.search(r'"r_7[_"]', line) else line for line in INPUTS[kind](count).splitlines()]
    path = folder / "status.xml"
    path.write_text("\n".join(lines))
    return path


def on_failures(findings: list[Finding]) -> list[Finding]:
    return [finding for finding in findings if finding.claim.failures]


def names_in(text: str) -> set[str]:
    return set(re.findall(r"\br_\d+", text))


@pytest.mark.parametrize(("count", "finding_count"), [(MAX_TOLD_APART, MAX_TOLD_APART), (MAX_TOLD_APART + 1, 1)])
def test_only_a_large_set_becomes_one_finding(tmp_path: Path, count: int, finding_count: int) -> None:
    with data_of(status(tmp_path, count)) as data:
        findings = on_failures(findings_of(data))
        assert len(findings) == finding_count
        assert len({*finding.claim.outages for finding in findings}) == count
        assert len(on_failures(findings_per_resource(data))) == count


@pytest.mark.parametrize("kind", ["status", "cib"])
def test_the_answer_fits_on_one_screen_and_restores_all(tmp_path: Path, kind: str) -> None:
    text = printed("show", status(tmp_path, kind=kind))
    assert len(text.splitlines()) <= 40
    assert "and 37 more failed in the same way as r_0." in unwrapped(text)
    assert "and 37 more what you did for r_0" in unwrapped(text)
    assert CLEAN_UP_OF_ALL in text


def test_the_json_the_page_and_the_full_report_say_for_which_resources_to_repeat_the_repair(tmp_path: Path) -> None:
    path = status(tmp_path)
    printed("analyze", path, "--output", tmp_path / "report")
    findings = json.loads((tmp_path / "report/report.json").read_text())["findings"]
    page = (tmp_path / "report/index.html").read_text()
    [finding] = [each for each in findings if each["resource"]]
    [repeat] = [line for line in finding["remedy"] if line.startswith("Do for")]
    assert names_in(repeat) == NAMES
    assert repeat in unwrapped(printed("show", path, "--all"))
    assert repeat.partition(". ")[2] in re.sub(r"<script\b.*?</script>|<[^>]+>", "", page, flags=re.DOTALL)


@pytest.mark.parametrize("change", [("[findif] failed", "no licence"), ('node="node02"', 'node="node01"')])
def test_a_resource_that_failed_otherwise_keeps_its_finding(tmp_path: Path, change: tuple[str, str]) -> None:
    with data_of(status(tmp_path, r_7=change)) as data:
        outages = {finding.resource: set(finding.claim.outages) for finding in on_failures(findings_of(data))}
    assert outages == {"r_0": NAMES - {"r_7"}, "r_7": {"r_7"}}


def test_a_failure_with_another_cause_is_not_cleared_with_the_rest(tmp_path: Path) -> None:
    path = status(tmp_path, r_7=("[findif] failed", "no licence"))
    text, full_text = printed("show", path), printed("show", path, "--all")
    assert "and 37 more on node02. --all has the commands" in unwrapped(text)
    assert CLEAN_UP_OF_ALL not in text + full_text
    assert set(re.findall(r"--cleanup --resource (\w+)", full_text)) == NAMES


def test_why_answers_with_the_finding_on_the_resource_that_is_asked_about(tmp_path: Path) -> None:
    assert names_in(printed("why", status(tmp_path), "r_7")) == {"r_7"}


def test_failures_without_a_reason_are_one_finding_whose_search_stays_a_search(tmp_path: Path) -> None:
    path = tmp_path / "status.xml"
    path.write_text(INPUTS["status"](COUNT).replace("[findif] failed", "").replace("IPaddr2", "Dummy"))
    with data_of(path) as data:
        [finding] = on_failures(findings_of(data))
    assert set(finding.resources) == NAMES
    assert {step.kind for step in finding.steps if not step.is_clean_up} == {StepKind.SEARCH}


def test_the_list_says_that_the_others_failed_too(tmp_path: Path) -> None:
    assert "and 37 more failed to start on node02" in unwrapped(printed("list", status(tmp_path)))


def test_resources_that_run_elsewhere_fit_on_one_screen_although_each_clean_up_has_its_own_risk(tmp_path: Path) -> None:
    running = 'role="Started" active="true" managed="true" failed="false"><node name="node01" id="1"/></resource>'
    path = status(tmp_path, r_7=("[findif] failed", "no licence"))
    path.write_text(path.read_text().replace('role="Stopped" managed="true" failed="false"/>', running))
    assert len(printed("show", path).splitlines()) <= 60


def test_a_general_rule_looks_only_at_the_first_of_those_whose_cause_is_known(tmp_path: Path) -> None:
    with data_of(status(tmp_path, r_7=("[findif] failed", "no licence"))) as data:
        claims = diagnosis_of(data).claims
    assert {claim.resource for claim in claims if claim.rule == "start-failed"} == {"r_0", "r_7"}
