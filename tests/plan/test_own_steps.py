"""A panel or a finding has the steps for its own resources, and those that serve several."""

import re
from collections.abc import Iterable
from pathlib import Path

import pytest

from benchmarks.failed_starts import INPUTS
from ha_report.diagnosis.engine import findings_per_resource
from ha_report.plan.joint_ways import CauseGroup, shares_of
from ha_report.results.step import Step, commands_in
from ha_report.views.build_report import build_report
from reports.content.report_data import Report
from reports.html import page
from tests.support.cluster_data import data_of

COUNT = 23  # more than have a search or a panel of their own


def report_on(folder: Path, status: str) -> Report:
    path = folder / "status.xml"
    path.write_text(status)
    with data_of(path) as data:
        return build_report(data, findings_per_resource(data), version="0")


def remedies_in(report: Report) -> dict[str, tuple[str, ...]]:
    references = report.plan_references
    return {each.resource: references.steps_for(each).remedy for each in report.findings if each.resource}


def names_in(lines: Iterable[str]) -> set[str]:
    return set(re.findall(r"\br_\d+", " ".join(lines)))


@pytest.fixture(scope="module")
def many(tmp_path_factory: pytest.TempPathFactory) -> Report:
    return report_on(tmp_path_factory.mktemp("many"), INPUTS["status"](COUNT))


def test_each_finding_has_its_own_cure_and_no_other(many: Report) -> None:
    remedies = remedies_in(many)
    assert len(remedies) == COUNT
    for name, remedy in remedies.items():
        assert names_in(remedy) == {name}
        assert f"$ # crm resource param {name} set ip ADDRESS" in remedy
        assert remedy[-1] == f"$ crm_resource --cleanup --resource {name} --node node02"


def test_each_panel_has_only_the_steps_of_its_service(many: Report) -> None:
    assert 1 < len(many.answer.blocks) < COUNT
    for block in many.answer.blocks:
        assert names_in(command.text for command in commands_in(block.steps)) == set(block.services)


def test_the_page_shows_the_steps_of_a_service_without_a_panel(many: Report) -> None:
    name, *_ = set(remedies_in(many)).difference(*(block.services for block in many.answer.blocks))
    shown = re.sub(r"<(script|template|textarea)\b.*?</\1>|<[^>]+>", "", page.render(many), flags=re.DOTALL)
    assert f"crm_resource --cleanup --resource {name} --node node02" in shown


def test_resources_that_run_elsewhere_do_not_get_each_others_repairs(tmp_path: Path) -> None:
    running = 'role="Started" active="true" managed="true" failed="false"><node name="node01" id="1"/></resource>'
    status = INPUTS["status"](3).replace('role="Stopped" managed="true" failed="false"/>', running)
    remedies = remedies_in(report_on(tmp_path, status))
    assert len(remedies) == 3
    for name, remedy in remedies.items():
        assert names_in(line for line in remedy if "param" in line) == {name}


def test_two_resources_with_one_cause_both_keep_the_one_repair(tmp_path: Path) -> None:
    status = INPUTS["status"](2).replace("[findif] failed", "Setup problem: couldn't find command: ip")
    report = report_on(tmp_path, status)
    [repair] = [step for step in report.answer.plan if "install" in step.sentence.lower()]
    assert repair.restores == ("r_0", "r_1")
    assert [repair.full_sentence in remedy for remedy in remedies_in(report).values()] == [True, True]


def test_a_step_that_no_single_group_asks_for_serves_all(many: Report) -> None:
    first, second = [each for each in many.findings if each.resource][:2]
    before, after = Step("Mend the switch."), Step("End the standby.")
    steps = (first.steps[0], before, second.steps[0], first.steps[-1], after)
    shares = shares_of(steps, [CauseGroup(["a"], [first]), CauseGroup(["b"], [second])])
    assert shares == [
        (before, ["a", "b"]),
        (first.steps[0], ["a"]),
        (first.steps[-1], ["a"]),
        (second.steps[0], ["b"]),
        (after, ["a", "b"]),
    ]
