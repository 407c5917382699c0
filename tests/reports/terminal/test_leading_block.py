"""The leading block keeps its headline whole, and its steps out of other blocks."""

from ha_report.results.step import Purpose, Step
from reports.findings.block_order import divided_plan
from reports.findings.remedy_steps import numbered
from reports.summary.answer_data import Block
from reports.terminal.brief_view import state_and_headline
from reports.terminal.style import Terminal
from tests.incidents.pacemaker_lines import result
from tests.incidents.small_cluster import cluster
from tests.support.all_cases import Diagnosed


def test_its_steps_stand_apart_if_the_plan_restores_it_last():
    blocks = [Block(None, (name,), None, None, resources=(name,)) for name in ("web", "db")]
    steps = [Step("Do it.", purpose=Purpose.RESTORE, subject=name, restores=(name,)) for name in ("db", "web", "web")]
    plan = divided_plan(blocks, numbered(steps))
    assert [[step.number for step in own] for own in plan.by_block] == [[], [1]]
    assert [(step.number, step.heading) for step in plan.closing] == [(2, "To restore web"), (3, "To restore web")]


def test_a_summary_leaves_out_a_long_message_instead_of_cutting_it(tmp_path):
    reason = " and ".join(f"the spool number {number} has a marker" for number in range(6))
    with cluster(tmp_path, result(600, "start", f"error ({reason})", "mail")) as data:
        lines = state_and_headline(Diagnosed(tmp_path, data).report, Terminal(width=300))
    assert lines[-1] == "mail could not start on blue (unconfirmed)"
