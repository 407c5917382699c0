"""The reason in a database's own log, or in its peer's, becomes the cause."""

import pytest

from ha_report.diagnosis.engine import findings_of
from tests.copies.replicated_clusters import STARTS, cluster, data_status, output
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


def test_a_running_standby_is_stopped_before_it_is_rebuilt(tmp_path):
    log = [*STARTS, data_status(30, "DISCONNECT", "STREAMING|SYNC"), data_status(900, "STREAMING|SYNC", "DISCONNECT")]
    files = cluster("pgsql", attributes={"db-data-status": "LATEST DISCONNECT"}, log=log, parameters="pgdata=/srv/pg")
    error = "FATAL:  requested WAL segment 0007 has already been removed"
    files["node02/service_logs.txt"] = own_log("/var/log/postgresql/db.log", error, [1700])
    text = output(tmp_path, files, "show", "--all")
    assert text.index("node standby node02") < text.index("/srv/pg.old") < text.index("out of standby")


def test_a_promotion_without_a_result_has_the_server_s_reason(tmp_path):
    request = line(1700, f"{CONTROLLER} Requesting local execution of promote operation for db on node01")
    files = cluster("pgsql", "Promoting standby", log=[STARTS[0], request])
    status = "\n".join(files["crm_mon.txt"])
    files["crm_mon.txt"] = [status.replace("Promoting: [ node01 ]", "db\t(ocf:heartbeat:pgsql):\t Promoting node01")]
    error = "DETAIL:  max_connections = 20 is a lower setting than on the primary server, where its value was 90."
    files["node01/service_logs.txt"] = own_log("/var/log/postgresql/db.log", error, [1701])
    text = output(tmp_path, files, "show")
    assert "not finished on node01: a standby must not have lower limits than its primary (max_connections)" in text
