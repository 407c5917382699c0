"""An edit has proved harmless only if another node got it too, and started the service with it."""

import pytest

from ha_report.common.times import instant
from ha_report.evidence.survived_edits import has_run_with_same_edit
from ha_report.evidence.troubles.from_failures import trouble_of_failure
from ha_report.history.operations.folded_failures import failures
from ha_report.results.trouble_evidence import Clue
from tests.diagnosis.causes.failed_restarts import sudo
from tests.support.cluster_data import data_of
from tests.support.excerpts import at, result, start, stop

EDIT = "vi /etc/web/web.ini"


@pytest.mark.parametrize(
    ("on_blue", "has_run"),
    [
        (sudo(101, EDIT, node="blue") + start(200, node="blue"), True),
        (start(50, node="blue") + sudo(101, EDIT, node="blue"), False),
        (sudo(101, EDIT, node="blue") + result(200, "monitor", node="blue"), False),
        (sudo(101, "vi /etc/motd", node="blue") + start(200, node="blue"), False),
    ],
)
def test_an_edit_is_proved_by_a_later_start_on_a_node_with_the_same_edit(tmp_path, on_blue, has_run):
    log = sudo(100, EDIT) + on_blue + stop(900, node="blue") + result(902, "start", 1)
    (tmp_path / "messages").write_text("".join(sorted(log.splitlines(keepends=True))))
    with data_of(tmp_path) as data:
        [failure] = failures(data)
        edit = Clue("ann edited /etc/web/web.ini", (), instant(at(100)))
        assert has_run_with_same_edit(data, trouble_of_failure(data, failure), edit) is has_run
