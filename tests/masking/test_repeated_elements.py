"""What the scheduler's inputs repeat is searched for secrets once, and no secret is missed for that."""

import pytest

from collectors.redaction.repeated_elements import RepeatedElements
from ha_report.masking.mask import Mask

DATABASE = b'<primitive id="db"><nvpair value="first" name="password"/></primitive>'
HISTORY = b'<lrm_resource id="db"><lrm_rsc_op id="db_last_0"/></lrm_resource>'


def cib(*elements):
    return b'<cib epoch="1">%b</cib>' % b"".join(elements)


def test_a_changed_element_stays_whole_and_an_unchanged_one_goes():
    repeated, changed = RepeatedElements(), DATABASE.replace(b"first", b"second")
    assert repeated.without_repeats(cib(DATABASE, HISTORY)) == cib(DATABASE, HISTORY)
    assert repeated.without_repeats(cib(changed, HISTORY, b"<tickets/>")) == cib(changed, b"<tickets/>")


def test_a_changed_history_stays_among_repeated_ones():
    repeated, (disk, web) = RepeatedElements(), (HISTORY.replace(b"db", name) for name in (b"disk", b"web"))
    changed = disk.replace(b"/>", b' password="quince"/>')
    repeated.without_repeats(cib(HISTORY, disk, web))
    assert repeated.without_repeats(cib(HISTORY, changed, b"\n", web)) == cib(changed)


@pytest.mark.parametrize("first", [cib(b"<", DATABASE), cib(b"<!--", DATABASE, b"-->"), cib(DATABASE)[:-10]])
def test_an_element_that_the_parser_did_not_reach_is_no_repeat(first):
    repeated = RepeatedElements()
    assert repeated.without_repeats(first) == first
    assert repeated.without_repeats(cib(DATABASE)) == cib(DATABASE)


def test_nested_elements_are_not_cut_in_two():
    repeated, nested = RepeatedElements(), cib(b'<primitive id="outer">', DATABASE, b"</primitive>")
    assert [repeated.without_repeats(nested) for _ in range(2)] == [nested, nested]


def test_a_secret_in_the_history_of_one_input_is_masked_everywhere(read):
    secret = HISTORY.replace(b"/>", b' password="quince-harbour"/>')
    inputs = [cib(DATABASE, history).decode() for history in (HISTORY, secret, HISTORY)]
    data = read(files={f"pe-input-{number}": text for number, text in enumerate(inputs)})
    assert "quince-harbour" not in Mask(data).lines(["it tried quince-harbour"])[0]


def test_a_repeated_configuration_goes_as_a_whole():
    repeated, configuration = RepeatedElements(), b"<configuration><nodes/>%b</configuration>" % DATABASE
    assert repeated.without_repeats(cib(configuration)) == cib(configuration)
    assert repeated.without_repeats(cib(configuration, HISTORY)) == cib(HISTORY)


def test_a_repeated_element_stays_beside_a_new_reference():
    repeated, reference = RepeatedElements(), b'<primitive id="app"><nvpair id-ref="pair" name="password"/></primitive>'
    repeated.without_repeats(cib(DATABASE))
    assert repeated.without_repeats(cib(DATABASE, reference)) == cib(DATABASE, reference)


def test_a_repeated_reference_stays_beside_a_new_value():
    reference = b'<primitive id="app"><nvpair id-ref="pair" name="password"/></primitive>'
    value = b'<primitive id="db"><nvpair id="pair" name="login" value="%b"/></primitive>'
    first, second = (b"<configuration>%b</configuration>" % (reference + value % each) for each in (b"old", b"new"))
    repeated = RepeatedElements()
    repeated.without_repeats(cib(first))
    assert repeated.without_repeats(cib(second)) == cib(second)
    assert repeated.without_repeats(cib(second, HISTORY)) == cib(HISTORY)
