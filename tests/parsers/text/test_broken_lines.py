"""Lines of logs and of XML that a terminal or a mail program broke are joined, and no others."""

import pytest

from tests.parsers.text.saved_texts import CIB, LINES, restored_in

WRAPPED = ("lines wrapped at a fixed width",)
HEADER = "Nov 23 02:01:35 node02 app[7]: "
PRIMITIVE = '<primitive id="r_ip" class="ocf" provider="heartbeat" type="IPaddr2" description="address of the shop"/>'


def line_of(length):
    """Return a line of a log with so many characters."""
    return f"{HEADER}the ".ljust(length, "x")


def text_of(*lines):
    return "".join(f"{line}\n" for line in lines)


@pytest.mark.parametrize(
    ("first", "rest", "between"),
    [
        (line_of(80), "yz failed", ""),  # a terminal breaks inside words
        (line_of(72), "has failed", " "),  # none is as narrow as that
        (line_of(80), " has failed", ""),
        (line_of(71) + " ", "has failed", ""),
    ],
)
def test_one_line_that_is_broken_at_a_usual_width_is_joined(tmp_path, first, rest, between):
    assert restored_in(tmp_path, text_of(first, rest)) == (WRAPPED, [first + between + rest], [1])


def test_one_line_of_an_unusual_length_is_not_joined_with_the_next(tmp_path):
    assert restored_in(tmp_path, text_of(line_of(91), "has failed")) is None


def test_a_line_as_long_as_the_width_is_not_joined_with_another_entry_or_an_empty_line(tmp_path):
    full = line_of(80)
    found = restored_in(tmp_path, text_of(full, "yz", full, full, "", HEADER + "done"))
    assert found == (WRAPPED, [full + "yz", full, full, "", HEADER + "done"], [1, 3, 4, 5, 6])


def test_a_line_is_joined_with_a_word_that_would_just_have_filled_it(tmp_path):
    found = restored_in(tmp_path, text_of(line_of(72), line_of(65), "failed again"))
    assert found == (WRAPPED, [line_of(72), line_of(65) + " failed again"], [1, 2])


def test_a_short_line_is_joined_with_a_path_that_did_not_fit_behind_it(tmp_path):
    path = "/var/lib/pacemaker/pengine/pe-input-12.bz2"
    found = restored_in(tmp_path, text_of(line_of(72), HEADER + "saved in", path))
    assert found == (WRAPPED, [line_of(72), f"{HEADER}saved in {path}"], [1, 2])


def test_a_blank_at_the_end_joins_a_line_of_a_log_with_its_rest_and_nothing_else(tmp_path):
    others = [HEADER + "waiting ", HEADER + "done ", "", "Kind ", "regards"]
    found = restored_in(tmp_path, text_of(*(line.replace("]: ", "]: \n", 1) for line in LINES), *others))
    assert found == (("lines wrapped by a mail client",), LINES + others, [1, 3, 5, 7, 9, 10, 11, 12, 13])


@pytest.mark.parametrize("tag", [PRIMITIVE, PRIMITIVE.replace("shop", "shop" + " and its database" * 5)])
def test_tags_that_a_terminal_broke_are_joined(tmp_path, tag):
    full = '<group id="g_shop" description="'.ljust(78, "x") + '">'
    lines = ["<cib>", full, tag, tag, "</group>", "</cib>"]
    saved = text_of(*(line[begin : begin + 80] for line in lines for begin in range(0, len(line), 80)))
    found = restored_in(tmp_path, saved)
    assert (found.forms, found.lines) == (("XML wrapped at a fixed width",), lines)


def test_a_tag_that_fills_several_lines_shows_the_width_by_itself(tmp_path):
    tag = '<cib description="'.ljust(170, "x") + '"/>'
    found = restored_in(tmp_path, text_of(tag[:80], tag[80:160], tag[160:]))
    assert found == (("XML wrapped at a fixed width",), [tag], [1])


def test_long_lines_of_text_between_whole_tags_are_not_joined(tmp_path):
    assert restored_in(tmp_path, text_of("<snip>", *["-" * 80] * 3, "<snip>")) is None


def test_xml_in_one_long_line_gets_a_line_for_each_element(tmp_path):
    lines = ["<cib>", *[PRIMITIVE] * 50, "</cib>"]
    assert restored_in(tmp_path, "".join(lines)) == (("XML without line breaks",), lines, [1] * 52)


@pytest.mark.parametrize("document", [CIB, '<?xml version="1.0"?>\n' + CIB], ids=["bare", "with a declaration"])
def test_text_below_a_document_is_left_out(tmp_path, document):
    found = restored_in(tmp_path, document + "Is anything wrong with it?\n")
    assert (found.forms, found.lines) == (("XML embedded in other text",), document.splitlines())
