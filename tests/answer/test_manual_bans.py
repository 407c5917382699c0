"""A ban that a move left behind is news, whichever version of crm_resource made it."""

import pytest

from tests.support.excerpts import result, row, start, status, stop
from tests.support.outputs import printed


@pytest.mark.parametrize(
    ("constraint", "is_told"),
    [
        ("cli-ban-db-on-red db -inf: red", True),
        ("cli-standby-db db rule -inf: #uname eq red", True),
        ("never-on-red db -inf: red", False),
    ],
)
def test_a_manual_ban_of_another_service_is_told(tmp_path, constraint, is_told):
    failure = result(3500, "monitor", 7) + stop(3501) + result(3502, "start", 1)
    (tmp_path / "messages").write_text(start(1) + start(1, "db", "blue") + failure)
    (tmp_path / "status.txt").write_text(status(row("web", "Stopped"), row("db", "Started blue")))
    resources = "node 1: red\nnode 2: blue\nprimitive web Dummy\nprimitive db Dummy\n"
    (tmp_path / "crm.txt").write_text(f"{resources}location {constraint}\n")
    assert ("Still banned: db from red" in printed("show", tmp_path)) is is_told
