"""A typed fencing is told as a success only if an output says so."""

import pytest

from tests.transcripts.sessions import BETA_OFFLINE, look, screen_of, typed

OFFLINE = look(2, BETA_OFFLINE), look(3, BETA_OFFLINE)
REBOOT = typed("stonith_admin --reboot beta")
FENCED = "beta was fenced after root ran"


def history(time, command="pcs stonith history"):
    entry = f"reboot of beta successful: delegate=alpha, client=stonith_admin.7, origin=alpha, completed='{time}Z'"
    return typed(command, f"{entry}\n1 event found\n")


def test_the_answer_of_pcs_confirms_a_fencing(tmp_path):
    screen = screen_of(tmp_path, look(0), typed("pcs stonith fence beta", "Node: beta fenced\n"), *OFFLINE)
    assert f'{FENCED} "pcs stonith fence beta", and has not rejoined (certain)' in screen
    assert "If beta is up and has not rejoined, start the cluster there" in screen
    assert "beta went offline after" in screen_of(tmp_path, look(0), typed("pcs stonith fence beta"), *OFFLINE)


@pytest.mark.parametrize("command", ["pcs stonith history", "stonith_admin --history beta"])
@pytest.mark.parametrize("position", range(3))
def test_the_history_dates_a_fencing_wherever_it_is_shown(tmp_path, command, position):
    after = [*OFFLINE[:position], history("2026-05-04 10:00:40", command), *OFFLINE[position:]]
    screen = screen_of(tmp_path, look(0), REBOOT, *after)
    assert FENCED in screen
    assert screen.index("then root ran") < screen.index("10:00:40 beta was fenced") < screen.index("beta was offline")


def test_an_older_fencing_confirms_nothing(tmp_path):
    screen = screen_of(tmp_path, look(0), REBOOT, *OFFLINE, history("2026-05-04 08:00:40"))
    assert "beta went offline after" in screen
    assert "08:00:40 beta was fenced" not in screen


def test_a_fenced_node_that_is_online_again_has_rejoined(tmp_path):
    fence = typed("pcs stonith fence beta", "Node: beta fenced\n")
    screen = screen_of(tmp_path, look(0), fence, history("2026-05-04 10:00:40"), *OFFLINE, look(4))
    assert "10:00:40 beta was fenced" in screen
    assert "2 of 2 nodes online" in screen
    assert "not rejoined" not in screen
