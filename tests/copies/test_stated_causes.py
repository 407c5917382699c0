"""The reason in a database's own log, or in its peer's, becomes the cause."""

import pytest

from ha_report.diagnosis.engine import findings_of
from tests.support.timed_logs import CONTROLLER, line, logs, started

CIB = """<cib><configuration><nodes><node id="1" uname="node01"/><node id="2" uname="node02"/></nodes><resources>
<master id="shops"><primitive id="shop" class="ocf" provider="heartbeat" type="{}"/></master></resources></configuration></cib>"""


def own_log(path, text, seconds):
    return [f"==> {path}", *(f"2026-11-23 00:{at // 60:02}:{at % 60:02} {text}" for at in seconds)]


def titles(tmp_path, agent, files):
    with logs(tmp_path, {"node01/cib.xml": [CIB.format(agent)], **files}) as data:
        return " / ".join(finding.title for finding in findings_of(data))


@pytest.mark.parametrize(
    ("node", "message", "words", "is_cause"),
    [
        ("node02", "WSREP_SST: [ERROR] 'socat' not found in path", "needs socat, which is missing on node02", True),
        ("node01", "[ERROR] WSREP: Inconsistency detected: 7", "its data differs", True),
        ("node02", "[ERROR] WSREP: Inconsistency detected: 7", "its data differs", False),
    ],
)
def test_a_peer_s_fault_counts_only_if_its_row_names_that_node(tmp_path, node, message, words, is_cause):
    files = {
        "node01/syslog": started(900, result="error"),
        "node02/syslog": started(100, "node02"),
        f"{node}/service_logs.txt": own_log("/var/log/mysql/error.log", message, [901]),
    }
    assert (words in titles(tmp_path, "galera", files)) == is_cause


@pytest.mark.parametrize(("last", "warns"), [(1000, True), (800, False)])
def test_a_fault_that_fills_the_whole_log_is_a_warning_while_it_lasts(tmp_path, last, warns):
    error = "# Write error saving DB on disk: Input/output error"
    files = {
        "node01/syslog": [*started(0), line(1000, f"{CONTROLLER} Result of monitor operation for shop on node01: ok")],
        "node01/service_logs.txt": own_log("/var/log/redis/kv.log", error, range(700, last, 6)),
    }
    assert ("but it cannot save its data to disk" in titles(tmp_path, "redis", files)) == warns
