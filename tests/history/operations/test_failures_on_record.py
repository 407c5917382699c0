"""A failed monitor from before a node's log does not hide the cause of a later one that the log has."""

import pytest

from ha_report.history.operations.folded_failures import failures
from tests.support.all_cases import Diagnosed
from tests.support.outputs import screen
from tests.support.timed_logs import CONTROLLER, line, logs, started

ON_RECORD = (
    "pacemaker-schedulerd[89]:  warning: Unexpected result (not running) was recorded for monitor of shop on node01"
    " at Nov 23 00:45:00 2026"
)
NOT_RUNNING = f"{CONTROLLER} Result of monitor operation for shop on node01: not running"
KILLED = "systemd[1]: shop.service: Main process exited, code=killed, status=9/KILL"
CIB = """<cib><configuration><nodes><node id="1" uname="node01"/></nodes><resources>
<primitive id="shop" class="systemd" type="shop"><operations><op id="m" name="monitor" interval="10s"/></operations>
</primitive></resources></configuration></cib>"""


def bundle(*rows):
    later = [line(2900, ON_RECORD), line(2999, KILLED), line(3000, NOT_RUNNING)]
    return {"node01/syslog": [*rows, *later], "node01/cib.xml": [CIB]}


@pytest.mark.parametrize(("earlier", "counts"), [([], [1, 1]), ([*started(2600), line(2700, NOT_RUNNING)], [2])])
def test_the_failures_are_one_only_if_the_log_has_both(tmp_path, earlier, counts):
    with logs(tmp_path, bundle(*earlier)) as data:
        assert [failure.count for failure in failures(data)] == counts


def test_the_kill_is_the_cause(tmp_path):
    with logs(tmp_path, bundle()) as data:
        assert "killed with SIGKILL" in screen(Diagnosed(tmp_path, data))


def test_a_clone_that_is_banned_for_a_failed_probe_has_not_failed_itself(tmp_path):
    scheduler = [
        "warning: Processing failed probe of db:0 on node01: invalid parameter",
        "notice: If it is not possible for db:0 to run on node01, see the resource-discovery option",
        "error: Preventing ms_db from re-starting on node01: operation monitor failed 'invalid parameter' (2)",
    ]
    with logs(tmp_path, {"messages": [line(100, f"pengine[89]: {text}") for text in scheduler]}) as data:
        assert [failure.resource for failure in failures(data)] == ["db"]
