"""The plan has steps against a pause only if something is put down to it."""

from ha_report.incidents.claim_subjects import is_pause_without_effect
from tests.support.all_cases import each_case
from tests.support.outputs import full_screen, screen


@each_case(["field/live/fence-map-swapped"])
def test_a_pause_that_the_screen_does_not_mention_has_no_steps_there(case):
    assert "frozen" not in screen(case)
    assert "such pauses" not in screen(case)
    assert "node01 was frozen" in full_screen(case)


@each_case(["field/live/fence-map-swapped"])
def test_a_pause_that_caused_a_loss_keeps_its_steps(case):
    [pause] = [each for each in case.findings if is_pause_without_effect(case.data, each, case.findings)]
    loss = next(each for each in case.findings if each.rule == "node-lost")
    effect = loss.with_links(loss.links._replace(caused_by=pause.number))
    assert not is_pause_without_effect(case.data, pause, [pause, effect])
