"""What earlier statuses add to the last: since when a service is down, and the resources that an excerpt leaves out."""

import re
from datetime import UTC

import pytest

from parsers.status.partial_statuses import MAX_COPIED_ROWS
from parsers.transcripts import read_paste
from tests.transcripts.sessions import BOTH, look, screen_of, typed

STOPPED = look(0), typed("pcs resource ban g_web alpha"), look(1, BOTH, "Stopped")
CLEAN_UP = typed("pcs resource cleanup g_web")


def test_an_outage_is_dated_by_the_first_status_that_shows_it(tmp_path):
    later = CLEAN_UP, look(2, BOTH, "Stopped"), look(3, BOTH, "Stopped")
    assert "Down now: g_web, since 10:01:00 or earlier" in screen_of(tmp_path, *STOPPED, *later)


@pytest.mark.parametrize(
    ("between", "minute"),
    [(look(2), 3), (typed("pcs resource clear g_web") + typed("pcs node standby --all"), 3), (CLEAN_UP, 40)],
    ids=["it-ran", "stopped-anew", "long-pause"],
)
def test_an_earlier_status_does_not_count_if_the_service_may_have_run_since(tmp_path, between, minute):
    screen = screen_of(tmp_path, *STOPPED, between, look(minute, BOTH, "Stopped"))
    assert re.search(rf"Down now: g_web, since (some time between \S+ and )?10:{minute:02}:00", screen)


def enabled(count):
    """Return a session that enables many resources, and looks only at each."""
    return "".join(
        typed(f"pcs resource enable r{number}")
        + typed(f"pcs status | grep r{number}", f"  * r{number}\t(ocf:heartbeat:Dummy):\t Started alpha\n")
        for number in range(count)
    )


def statuses_in(text):
    paste = read_paste(text.split("\n"), "session.txt", UTC, has_status=True)
    return [status.snapshot for status in paste.transcript.statuses]


def test_the_rows_of_excerpts_grow_no_faster_than_the_session():
    short, long = (sum(len(each.resources) for each in statuses_in(look(0) + enabled(count))) for count in (200, 800))
    assert long <= 4 * short


@pytest.mark.parametrize("count", [3, 2 * MAX_COPIED_ROWS])
def test_the_last_excerpt_has_all_resources_however_many_they_are(tmp_path, count):
    session = look(0, BOTH, "Started alpha", "Stopped") + enabled(count)
    assert len(statuses_in(session)[-1].resources) == count + 2
    assert "Down now: g_web (at least web)" in screen_of(tmp_path, session)


def test_earlier_resources_are_dropped_after_a_command_that_may_have_stopped_them():
    excerpt = typed("pcs status | grep r0", "  * r0\t(ocf:heartbeat:Dummy):\t Started beta\n")
    session = look(0) + enabled(2 * MAX_COPIED_ROWS) + typed("pcs node standby alpha") + excerpt
    assert [row.id for row in statuses_in(session)[-1].resources] == ["r0"]
