"""The page's views of the cluster and of the files, and its text for a ticket."""

from dataclasses import replace

import pytest

from ha_report.cluster.model.core import InputFile
from reports.html.file_list import file_list
from reports.html.page import render
from reports.html.service_table import Health, service_rows
from tests.reports.html.page_text import tree_of
from tests.support.all_cases import each_case

pytestmark = pytest.mark.bulk

TWO_FAULTS = ["busy_night/07-two-faults"]


@each_case(TWO_FAULTS)
def test_the_table_has_one_row_for_each_service_and_what_is_down_first(case):
    rows = service_rows(case.report)
    down = {name for block in case.report.answer.blocks for name in block.services}
    assert {row.name for row in rows[: len(down)]} == down == {row.name for row in rows if row.health is Health.DOWN}
    running = [resource.id for row in rows for cell in row.cells if cell for resource in cell.running]
    assert sorted(running) == sorted(resource.id for card in case.report.cards for resource in card.resources)
    assert any(len(cell.running) > 1 for row in rows for cell in row.cells if cell)


@each_case(TWO_FAULTS)
def test_the_files_begin_with_the_logs_of_each_node_and_only_a_loss_is_a_warning(case):
    files = file_list(case.report)
    assert [own.node for own in files.by_node if own.period_us] == sorted(case.report.node_names)
    assert files.rows[0].file.is_log
    assert {row.node for row in files.rows} <= {*case.report.node_names, None}
    assert not any(row.is_lost for row in files.rows)


@each_case(TWO_FAULTS)
def test_a_file_that_could_not_be_read_comes_first(case):
    damaged = InputFile("node01/messages.gz", skipped="damaged")
    [first, *_] = file_list(replace(case.report, inputs=(*case.report.inputs, damaged))).rows
    assert (first.file, first.is_lost) == (damaged, True)


@each_case(TWO_FAULTS)
def test_the_text_for_a_ticket_is_the_first_screen_without_hints_on_options(case):
    text = "".join(tree_of(render(case.report)).find(".//template[@id='first-screen']").itertext())
    assert text.startswith("```text Down now: ")
    assert all(f"To restore {name}" in text for block in case.report.answer.blocks for name in block.services)
    assert "--all" not in text
    assert "mermaid" not in text
