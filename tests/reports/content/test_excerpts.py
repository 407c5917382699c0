from datetime import timedelta

from ha_report.answer.event_importance import by_column, event_table
from ha_report.incidents.chronicle.model import Chronicle
from ha_report.views.event_excerpt import MAX_REPEATS, MAX_SHOWN, excerpt_of
from ha_report.views.story_steps import ranked_story
from reports.content.report_data import StoryStep
from reports.content.story_parts import shortened_story
from tests.reports.sample_data import BEGIN, FAILED_START, START, crowded, event, nic_none, repeating


def excerpt(*events):
    return excerpt_of(event_table(by_column(events), [FAILED_START]))


def test_a_failure_among_thousands_of_routine_lines_is_shown():
    chosen = excerpt_of(event_table(by_column(crowded().event_rows), crowded().failed_operations))
    assert len(chosen.shown) == MAX_SHOWN
    assert chosen.total == 5_000
    assert [entry.row.resource for entry in chosen.shown if entry.row.severity == "error"] == ["r_ip"]
    assert "r_ip" in [entry.row.resource for entry in chosen.key_events]


def test_shown_events_are_sorted_by_time():
    times = [
        entry.row.time
        for entry in excerpt_of(event_table(by_column(crowded().event_rows), crowded().failed_operations)).shown
    ]
    assert times == sorted(times)


def test_a_repeated_failure_is_described_a_few_times_and_listed_every_time():
    chosen = excerpt_of(event_table(by_column(repeating().event_rows), repeating().failed_operations))
    assert (len(chosen.key_events), len(chosen.shown)) == (MAX_REPEATS, 334)


def test_routine_events_are_not_important():
    chosen = excerpt_of(event_table(by_column(nic_none().event_rows), nic_none().failed_operations))
    kinds = {entry.row.kind for entry in chosen.key_events}
    assert "operation-result" in kinds
    assert kinds.isdisjoint({"controller-state", "operation-requested", "transition-ended"})


def test_the_events_of_an_incident_outweigh_errors_at_other_times():
    noise = [event(3_600 + second, f"error {second}", level="error", kind=f"agent-{second}") for second in range(200)]
    before = event(34, "Quorum lost", kind="quorum", level="warning")
    chosen = excerpt_of(
        event_table(by_column([before, START, *noise]), [FAILED_START]), [(before.time_us, START.time_us + 1)]
    )
    assert [entry.row.text for entry in chosen.key_events] == ["Quorum lost", START.text]


def test_undated_lines_are_not_important():
    assert excerpt(START._replace(time_us=None)).key_events == ()


def test_no_events_make_no_excerpt():
    chosen = excerpt()
    assert (chosen.key_events, chosen.shown, chosen.total) == ((), (), 0)


def step(minute, severity="notice", text="r_ip started on node01"):
    return StoryStep(BEGIN + timedelta(minutes=minute), "node01", severity, "started", text, None)


def chosen(story, most):
    return [
        (part.folded, [step_.sentence for step_ in part.steps])
        for part in shortened_story(ranked_story(story, Chronicle(), None), most)
    ]


def test_a_short_story_is_shown_in_full():
    story = [step(minute) for minute in range(3)]
    assert chosen(story, 3) == [(False, ["r_ip started on node01"] * 3)]


def test_no_steps_make_no_story():
    assert shortened_story([], 3) == []


def test_what_fails_over_and_over_leaves_room_for_another_failure():
    story = [step(minute, "error", "it failed again") for minute in range(50)] + [step(99, "error", "another failed")]
    shown = [text for folded, texts in chosen(story, 4) if not folded for text in texts]
    assert shown == ["it failed again"] * 3 + ["another failed"]


def test_every_step_is_in_one_part():
    story = [step(minute, "error" if minute % 7 == 0 else "notice", f"step {minute}") for minute in range(60)]
    assert [step_ for part in shortened_story(story, 10) for step_ in part.steps] == story


def test_a_long_story_keeps_its_errors_the_steps_of_incidents_and_its_end():
    story = [step(minute, text=f"step {minute}") for minute in range(10)]
    story[0] = step(0, text="asked for")._replace(incidents=(1,))
    story[5] = step(5, "error", "it failed")
    assert [texts for folded, texts in chosen(story, 3) if not folded] == [["asked for"], ["it failed"], ["step 9"]]
