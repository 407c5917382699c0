"""The same edit on several nodes is told and undone on all of them, in one step."""

import pytest

from tests.diagnosis.causes.failed_restarts import failed, sudo
from tests.reports.postmortem import shop_cluster
from tests.reports.postmortem.shop_cluster import BACK, FAILED_ON_SPARE, failed_restart
from tests.support.excerpts import line, result, start, stop
from tests.support.outputs import printed, unwrapped

EDIT = "vim /etc/tally/main.ini"
SAID = "cannot start: invalid literal for int() with base 10: '8x'"


def screen(folder, *others):
    log = start(2) + stop(3, node="blue") + sudo(50, EDIT) + "".join(others) + stop(101) + failed(102, SAID)
    (folder / "messages").write_text("".join(sorted(log.splitlines(keepends=True))))
    return unwrapped(printed("show", folder))


@pytest.mark.parametrize(
    ("others", "nodes"),
    [
        ([sudo(51, EDIT, node="blue")], "blue and red"),
        ([sudo(51, "vim /etc/motd", node="blue")], "red"),
        ([sudo(51, EDIT, user="bob", node="blue")], "red"),
        ([sudo(51, EDIT, node="blue"), sudo(200, EDIT, node="blue")], "red"),
    ],
    ids=["the same edit", "another file", "another author", "already corrected"],
)
def test_one_step_undoes_the_edit_wherever_it_stands(tmp_path, others, nodes):
    text = screen(tmp_path, *others)
    assert f"1. Undo or correct the edit of /etc/tally/main.ini on {nodes}." in text
    assert "Do one of these" not in text
    assert "correct the error" not in text


@pytest.mark.parametrize("has_message", [True, False])
def test_the_silence_of_an_agent_is_not_told_beside_the_message_of_its_service(tmp_path, has_message):
    ended = "info: web start (call 7, PID 1306) exited with status 1 (execution time 0.020s)"
    log = (
        line(102, "red", "web", SAID) * has_message
        + line(102, "red", "pacemaker-execd", ended)
        + result(102, "start", 1)
    )
    (tmp_path / "messages").write_text(start(2) + stop(101) + log)
    text = unwrapped(printed("show", tmp_path))
    assert ("'8x'" in text) is has_message
    assert ("without a message" in text or "no message or output" in text) is not has_message


@pytest.mark.parametrize(
    ("repaired", "state"),
    [(["node01"], "no later edit of /etc/shop.conf was found on node02"), (["node01", "node02"], "Gone")],
)
def test_looking_back_names_all_nodes_and_those_left_unrepaired(tmp_path, repaired, state):
    edits = [shop_cluster.sudo(990, "vi /etc/shop.conf", node) for node in ("node01", "node02")]
    edits += [shop_cluster.sudo(1190, "vi /etc/shop.conf", node) for node in repaired]
    folder = shop_cluster.bundle(tmp_path, *edits, *failed_restart(1000), *FAILED_ON_SPARE, *BACK)
    assert "/etc/shop.conf on node01 and node02" in shop_cluster.postmortem(folder).splitlines()[0]
    [row] = shop_cluster.review(folder)
    assert state in row
