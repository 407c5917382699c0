import dataclasses
import re
from collections import Counter

import pytest

from ha_report import demo
from ha_report.cluster.model.core import Evidence
from ha_report.diagnosis.engine import findings_of
from ha_report.reading.read_sources import read_cluster_data
from ha_report.results.command import Command
from ha_report.results.step import Step
from ha_report.views.build_report import build_report
from reports.markdown.escaping import code, code_in_cell, escaped, row
from reports.markdown.finding import finding_lines
from reports.markdown.ticket import MAX_BYTES, render
from reports.text.language import ENGLISH
from tests.reports.sample_data import (
    NO_ROUTE,
    VERSION,
    hostile,
    hostile_finding,
    large_cluster,
    log,
    nic_none,
    repeating,
)
from tests.support.finding_numbers import with_numbers

pytestmark = pytest.mark.bulk


def outside_fences(text):
    """Return the text less its code fences, as CommonMark reads them."""
    kept, fence = [], None
    for line in text.splitlines():
        if fence is None and (opening := re.match(r"(`{3,})", line)):
            fence = opening[1]
        elif fence is None:
            kept.append(line)
        elif re.fullmatch(f"{fence}`*", line.rstrip()):
            fence = None
    assert fence is None, "a fence is left open"
    return "\n".join(kept)


def test_the_headline_is_the_verdict():
    text = render(build_report(nic_none(), [NO_ROUTE], version=VERSION))
    answer, headline = text.split("\n\n")[:2]
    assert answer.startswith(
        "- **Nothing is down, according to Pacemaker's monitors; client access was not tested**\n- 2 of 2 nodes online\n"
    )
    assert headline.startswith("# r_ip could not start on node02: node02 has no interface in 192.168.200.0/24")


def test_proof_and_commands_are_in_code_fences():
    text = render(build_report(nic_none(), [NO_ROUTE], version=VERSION))
    assert "```sh\ncrm_resource --cleanup --resource r_ip --node node02\n```" in text
    assert "node02/ip_route.txt:1\n    192.168.100.0/24 dev eth0" in text
    assert "192.168.100.0/24 dev eth0 proto" not in outside_fences(text)


def test_what_happened_is_a_list_with_what_went_wrong_in_bold():
    text = render(build_report(nic_none(), [NO_ROUTE], version=VERSION))
    assert (
        "- 02:01:35.575 **r_ip failed to start on node02 (\\[findif\\] failed)** (`node02/pacemaker.log:365`)" in text
    )
    assert "- 02:01:35.699 r_ip started on node01 (`node01/pacemaker.log:503`)" in text


def test_repeats_are_one_row():
    text = render(build_report(repeating(), [], version=VERSION))
    assert "| monitor every 10 s | not running (rc 7) |  | 334 |" in text


def test_backticks_in_a_line_do_not_end_its_fence():
    proof = (Evidence("a", 1, "```\n# not a headline\n````"),)
    text = render(build_report(nic_none(), [NO_ROUTE._replace(evidence=proof)], version=VERSION))
    assert "not a headline" in text
    assert "not a headline" not in outside_fences(text)


def outside_code(text):
    """Return the text without fences and code spans, which show what is in them."""
    return re.sub(r"(?<!`)(`+)(?!`).+?(?<!`)\1(?!`)", "", outside_fences(text))


def test_hostile_words_stay_words():
    text = outside_code(render(build_report(hostile(), [hostile_finding()], version=VERSION)))
    assert "\x1b" not in text
    assert set(re.findall(r"(?<!\\)</?(\w+)", text)) == {"details", "summary"}
    assert "@admin" not in text
    assert "#1" not in text
    assert not re.search(r"^# a headline", text, re.MULTILINE)


def test_every_table_row_has_as_many_cells_as_its_header(report):
    lines = outside_fences(render(report)).splitlines()
    tables = [number for number, line in enumerate(lines) if re.fullmatch(r"\|( --- \|)+", line)]
    assert len(tables) == sum(map(bool, (report.differences, report.failure_groups, report.cards)))
    for number in tables:
        columns = lines[number].count("---")
        rows = [lines[number - 1]]
        rows += [line for line in lines[number + 1 :] if line][: next_gap(lines, number)]
        assert {len(re.findall(r"(?<!\\)\|", row)) for row in rows} == {columns + 1}


def next_gap(lines, number):
    """Return how many rows a table has below its rule."""
    return lines[number + 1 :].index("")


def test_code_spans_hold_any_text():
    assert code("a`b") == "``a`b``"
    assert code("`") == "`` ` ``"
    assert code("a|b") == "`a|b`"
    assert code("") == ""


def test_a_pipe_does_not_end_a_cell():
    assert row([code("a|b"), "c"]) == "| `a\\|b` | c |"
    assert row([code_in_cell("a\\|b")]) == "| a\\\\\\|b |"


def test_plain_text_is_no_markup():
    assert escaped("*a* [b](c) <d> p_ip _e_") == "\\*a\\* \\[b\\](c) \\<d\\> p_ip \\_e\\_"
    assert escaped("- a") == "\\- a"
    assert escaped("1. a") == "1\\. a"
    assert escaped("---") == "\\---"


@pytest.mark.parametrize(
    "word",
    ["@admin", "#12", "GH-12", "ocf:heartbeat:IPaddr2", "https://example.com/a_b", "www.example.com", "a@b.example"],
)
def test_text_that_github_would_alter_is_in_code_spans(word):
    assert escaped(f"see ({word}), please") == f"see (`{word}`), please"
    assert escaped(f"see {word}.") == f"see `{word}`."


def test_times_and_sizes_are_no_emoji():
    assert escaped("at 03:12:04, 2026-11-23 03:12:04") == "at 03:12:04, 2026-11-23 03:12:04"


def test_a_command_in_a_sentence_stays_as_it_is_typed():
    assert escaped("Run `crm_resource -r a_b | less` on `node_1`.") == "Run `crm_resource -r a_b | less` on `node_1`."
    assert escaped("the shell printed `foo'") == "the shell printed `` `foo ``'"
    assert escaped("`a`@b") == "`a` `@b`"


def sentences(text):
    """Return the sentences of paragraphs and headlines, without their numbers."""
    lines = [re.sub(r"^[#*\d. ]+", "", line) for line in outside_fences(text).splitlines() if not line.startswith("|")]
    return [part for line in lines for part in re.split(r"(?<=[.]) ", line) if len(part.split()) > 4]


@pytest.mark.parametrize("name", demo.SAMPLES)
def test_no_sentence_is_repeated(name):
    with read_cluster_data((str(demo.path(name)),), None, lambda *_: None) as (data, _):
        text = render(build_report(data, findings_of(data), version=VERSION))
    marks = re.compile("(on|reads|makes) .*:$")  # of commands
    counts = Counter(part for part in sentences(text) if not marks.match(part))
    assert len(counts) > (20 if name == "timeout" else 25)  # that sample has a single finding
    assert [part for part, count in counts.items() if count > 1] == []


def test_the_proof_is_not_folded_away():
    proof = tuple(Evidence("a.log", number, f"line {number}") for number in range(1, 13))
    text = render(build_report(nic_none(), [NO_ROUTE._replace(evidence=proof)], version=VERSION))
    visible = text.partition("<details>")[0]
    assert re.findall(r"^a.log:(\d+)$", visible, re.MULTILINE) == [str(number) for number in range(1, 13)]


def test_paths_are_without_the_folder_of_all_files():
    files = [log(f"case-7/{name}/pacemaker.log", name) for name in ("node01", "node02")]
    files.append(dataclasses.replace(log("case-7/node01/core", "node01"), skipped="binary"))
    proof = (Evidence("case-7/node02/pacemaker.log", 3, "case-7/node02 stays"),)
    read = dataclasses.replace(nic_none(), inputs=files)
    text = render(build_report(read, [NO_ROUTE._replace(evidence=proof)], version=VERSION))
    assert "\nnode02/pacemaker.log:3\n    case-7/node02 stays\n" in text
    assert "- node01/core: skipped, binary" in text
    assert text.count("case-7") == 1


def test_a_finding_alone_is_complete_though_the_report_has_its_sentences_already():
    report = build_report(nic_none(), [NO_ROUTE], version=VERSION)
    first, second = ("\n".join(finding_lines(NO_ROUTE, report, ENGLISH)) for _ in range(2))
    assert first == second
    assert "crm_resource --cleanup --resource r_ip --node node02" in first


@pytest.mark.parametrize("length", [1_000, pytest.param(20_000, marks=pytest.mark.long)])
def test_the_text_is_short_enough_for_a_ticket(length):
    proof = tuple(Evidence("a.log", number, "`x" * length) for number in range(20))
    step = Step.run("Run:", *(Command(f"echo {number} {'x' * (length // 10)}", "system") for number in range(50)))
    long = NO_ROUTE._replace(evidence=proof, steps=(step,)).reworded(title="*" * length, cause="a_ " * length)
    report = build_report(
        large_cluster()[0],
        with_numbers([long, *[long.reworded(title=str(number)) for number in range(30)]]),
        version=VERSION,
    )
    text = render(report)
    assert 20_000 < len(text) < MAX_BYTES == 60_000
    assert "are in report.json" in text
    assert outside_fences(text).count("<details>") == outside_fences(text).count("</details>") > 2
