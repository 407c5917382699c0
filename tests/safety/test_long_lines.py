"""A crafted line holds nobody up: the time that a message row takes grows with the line, and no faster."""

import re

import pytest

from ha_report.common.phrases import join_escaped_lines
from ha_report.common.safe_regex import anchor_leading_runs, required_literals
from ha_report.diagnosis.symptom_match import symptom_in_messages
from ha_report.knowledge.base import patterns, symptoms
from parsers.logs.message_matching import MAX_MESSAGE_LENGTH
from tests.support.cluster_data import diagnosed
from tests.support.growth import grows_evenly, holds_up

pytestmark = pytest.mark.bulk

PATTERNS = patterns()
FILLERS = ["a", "a_", "_", "1", "a ", "a,", "a/", "[", "'a", "(a", "a:", "a-", "=a;"]
SIZE = 20_000
SAID = 8_000  # characters of what an agent says


def repeated(piece, size):
    return (piece * (size // len(piece) + 1))[:size]


def between(before, filler, after=""):
    """Return a function from a size to a text with so many characters of `filler`."""
    return lambda size: before + repeated(filler, size) + after


def crafted(row, filler):
    yield between(row.anchor, filler)
    yield between("", filler, row.anchor)
    yield between("", row.anchor + repeated(filler, 40))
    yield between(row.example.partition(row.anchor)[0] + row.anchor + " ", filler)
    yield between(row.example, filler)
    if filler == FILLERS[0]:  # this one has no filler
        yield between("", f"{row.example} ")
    yield between("", filler, f" {row.example}!")


@pytest.mark.in_turns
@pytest.mark.parametrize("filler", FILLERS)
@pytest.mark.long
def test_no_row_takes_long_for_a_crafted_line(filler):
    """Rows that tried a run of characters from each of them took a second for 4,000, and would take 25 for these."""
    slow = {
        (row.kind, row.regex): text_of(60)
        for row in PATTERNS
        for text_of in crafted(row, filler)
        if holds_up(row.match, text_of, SIZE, above=0.04)
    }
    assert slow == {}


@pytest.mark.parametrize("cut", [1, 2, 4, 12])
def test_no_row_takes_long_for_a_line_that_begins_again_and_again_and_never_ends(cut):
    begun = [(row, row.example[:-cut]) for row in PATTERNS if row.anchor in row.example[:-cut]]
    assert [
        row.regex for row, text in begun if holds_up(row.match, between("", text), MAX_MESSAGE_LENGTH, above=0.25)
    ] == []


@pytest.mark.long
def test_no_row_takes_long_for_blanks_wherever_they_stand():
    """A list of actions took minutes where thousands of blanks followed its parenthesis, and no other."""
    slow = {
        (row.kind, row.regex): end
        for row in PATTERNS
        for end in range(len(row.example) + 1)
        if row.anchor in f" {row.example[:end]} "
        for last in ("", "x")
        if holds_up(row.match, between(f" {row.example[:end]}", " ", last), 1000, above=0.05)
    }
    assert slow == {}


@pytest.mark.long
def test_a_search_that_tries_each_start_is_noticed_and_a_slow_even_one_is_not():
    # A busy machine can slow the short search down, which then looks even.
    assert any(holds_up(re.compile(r"\w+!").search, between("", "a"), SAID, above=0) for _ in range(5))
    assert not holds_up(re.compile(r"\w{1,50}!").search, between("", "a"), SIZE, above=0)


def groups(regex, text):
    found = re.search(regex, text)
    return found and (found.span(), found.groupdict())


@pytest.mark.parametrize(
    "row",
    [row for row in PATTERNS if row.regex != anchor_leading_runs(row.regex)],
    ids=lambda row: f"{row.kind} {row.era}",
)
def test_anchoring_a_regex_at_the_start_of_a_run_keeps_its_matches(row):
    around = ("{}", "x{}", " {} ", "a:b {}", "node01: {}; {}", "({})", "[r_ip_{}", "{}{}", "Node {}", "\t* {}")
    started = anchor_leading_runs(row.regex)
    for other in PATTERNS:
        for text in (frame.format(*[other.example] * frame.count("{}")) for frame in around):
            if row.anchor in text:
                assert groups(started, text) == groups(row.regex, text)


def test_agent_output_is_cleaned_in_linear_time():
    def printed(size):
        return "a" + " " * size + "b#012" + " " * size + r"c\n \n"

    assert join_escaped_lines(printed(SIZE)) == "a" + " " * SIZE + "b; c"
    assert grows_evenly(lambda size: join_escaped_lines(printed(size)), SIZE // 4)


@pytest.mark.parametrize("filler", ["a", "a_", "1", "a ", "a/", "a:", " ", "/"])
def test_no_symptom_takes_long_for_what_a_crafted_agent_says(filler):
    assert not holds_up(lambda text: symptom_in_messages(None, [text]), between("", filler), 100_000, above=1)


@pytest.mark.parametrize(
    "row", [row for row in symptoms() if row.regex != anchor_leading_runs(row.regex)], ids=lambda row: row.id
)
@pytest.mark.long
def test_anchoring_a_symptom_at_the_start_of_a_run_keeps_its_matches(row):
    frames = ("{}", "x{}", " {} ", "a:b {}", "node01: {}; {}", "({})", "[r_ip_{}", "{}{}", "x y{}z {}")
    literals = required_literals(row.regex)
    for other in symptoms():
        for text in (frame.format(*[other.examples[0]] * frame.count("{}")) for frame in frames):
            if any(literal in text for literal in literals):
                assert groups(row.pattern, text) == groups(row.regex, text)


@pytest.mark.parametrize(
    ("regex", "started"),
    [
        (r"a|(?P<x>\S+) b", r"a|(?<!\S)(?P<x>\S+) b"),
        (r"(?:a|(?P<x>\S+)) b", r"(?:a|(?P<x>\S+)) b"),
        (r"a\|[|(](?P<y>\d+)|(?P<z>[\w)|-]+) c", r"a\|[|(](?P<y>\d+)|(?<![\w)|-])(?P<z>[\w)|-]+) c"),
    ],
)
def test_every_alternative_is_tried_from_the_start_of_its_run(regex, started):
    assert anchor_leading_runs(regex) == started


@pytest.mark.parametrize(
    ("regex", "texts"),
    [
        (r"no (?:nic|device) found|lo+st", (" found", "lo")),
        (r"rc=\d+ of \[a\]", (" of [a]",)),
        (r"ab?c{2}d", ("a",)),
        (r"\d+|x", ("", "x")),
        (r"(?i)failed", ("",)),
        (r"\x1b\[0m\u00a0ok\012", ("[0m",)),
    ],
)
def test_what_a_regex_needs_is_the_longest_text_of_each_alternative(regex, texts):
    assert required_literals(regex) == texts


AGENT_SAYS = (
    "Nov 23 02:01:35  IPaddr2(r_ip)[158]:    ERROR: {}\n"
    "Nov 23 02:01:35.575 node02 pacemaker-controld  [96] (log_executor_event) \tnotice: Result of start operation for r_ip on"
    " node02: error ([findif] failed) | CIB update 15, graph action confirmed; call=6 key=r_ip_start_0 rc=1\n"
)


@pytest.mark.parametrize("piece", ["a", "/a.", "IP address [", "primitive.", "findif"])
def test_rules_look_at_no_more_of_a_crafted_line_than_they_can_afford(tmp_path, piece):
    def diagnose(text):
        (tmp_path / "pacemaker.log").write_text(AGENT_SAYS.format(text))
        assert diagnosed(tmp_path)

    assert not holds_up(diagnose, between("", piece), 500_000, above=2)
