"""The reason in a database's own log, or in its peer's, becomes the cause."""

import pytest

from ha_report.answer.chosen_evidence import with_evidence
from ha_report.diagnosis.engine import findings_of
from tests.copies.replicated_clusters import CRASH, STARTS, cluster, data_status, output
from tests.support.timed_logs import CONTROLLER, line, logs, started

pytestmark = pytest.mark.bulk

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
    assert text.index("--ban --node node02") < text.index("sh rebuild-db-node02.sh") < text.index("data=/srv/pg")


def test_a_promotion_without_a_result_has_the_server_s_reason(tmp_path):
    request = line(1700, f"{CONTROLLER} Requesting local execution of promote operation for db on node01")
    files = cluster("pgsql", "Promoting standby", log=[STARTS[0], request])
    status = "\n".join(files["crm_mon.txt"])
    files["crm_mon.txt"] = [status.replace("Promoting: [ node01 ]", "db\t(ocf:heartbeat:pgsql):\t Promoting node01")]
    error = "DETAIL:  max_connections = 20 is a lower setting than on the primary server, where its value was 90."
    files["node01/service_logs.txt"] = own_log("/var/log/postgresql/db.log", error, [1701])
    text = output(tmp_path, files, "show")
    assert "not finished on node01: a standby must not have lower limits than its primary (max_connections)" in text
    assert "echo max_connections = 90 |" in text


def report_on_gap(tmp_path, standby, primary=()):
    log = [*STARTS, data_status(30, "DISCONNECT", "STREAMING|SYNC"), data_status(900, "STREAMING|SYNC", "DISCONNECT")]
    log.append(line(1750, f"{CONTROLLER} State transition S_TRANSITION_ENGINE -> S_IDLE"))
    files = cluster("pgsql", attributes={"db-data-status": "LATEST DISCONNECT"}, log=log, parameters="repuser=copier")
    for node, messages in (("node01", primary), ("node02", standby)):
        lines = [own_log("", text, [second])[1] for second, text in messages]
        files[f"{node}/service_logs.txt"] = ["==> /var/log/postgresql/db.log", *lines]
    return output(tmp_path, files, "show", "--all")


@pytest.mark.parametrize(("account", "is_cause"), [("copier", True), ("backup", False)])
def test_only_the_standby_s_own_account_explains_its_gap(tmp_path, account, is_cause):
    error = f'DETAIL:  User "{account}" has an expired password. Connection matched line 7: "host replication all"'
    assert ("has expired on node01" in report_on_gap(tmp_path, [], [(1740, error)])) == is_cause


def test_the_steps_cure_the_latest_reason_of_a_gap(tmp_path):
    refusal = "FATAL:  could not connect to the primary server: "
    earlier, latest = "fe_sendauth: no password supplied", "FATAL:  permission denied to start WAL sender"
    text = report_on_gap(tmp_path, [(901, refusal + earlier), (1740, refusal + latest)])
    assert "lacks the REPLICATION attribute" in text
    assert ".pgpass" not in text


def test_a_peer_that_misses_a_server_does_not_hide_its_shutdown(tmp_path):
    failure = line(900, f"{CONTROLLER} Result of monitor operation for shop on node01: not running")
    log = "/var/log/postgresql/db.log"
    files = {
        "node01/cib.xml": [CIB.format("pgsql")],
        "node01/syslog": [*started(0), failure],
        "node02/syslog": started(100, "node02"),
        "node01/service_logs.txt": own_log(log, "LOG:  received fast shutdown request", [897]),
        "node02/service_logs.txt": own_log(log, "FATAL:  could not receive data: Connection reset by peer", [898]),
    }
    with logs(tmp_path, files) as data:
        [finding] = [each for each in with_evidence(data, findings_of(data)) if each.observed]
    request, complaint = finding.observed.said
    assert "shutdown request" in request.text
    assert (request.is_minor, complaint.is_minor) == (False, True)


@pytest.mark.parametrize(("account", "borrows_root"), [("check", True), ("root", False)])
def test_no_pasted_step_sets_a_made_up_password(tmp_path, account, borrows_root):
    errors = (
        "You must SET PASSWORD before executing this statement",
        f"Unable to retrieve wsrep_cluster_status, verify check_user '{account}' has permissions to view status",
    )
    failure = line(900, f"{CONTROLLER} Result of monitor operation for shop on node01: error")
    log = [*started(0), *(line(900, f"galera(shop)[77]: ERROR: {error}") for error in errors), failure]
    text = output(tmp_path, {"node01/cib.xml": [CIB.format("galera")], "node01/syslog": log}, "show", "--all")
    assert "IDENTIFIED BY <SECRET>'" in text
    assert "Replace SECRET with the password" in text
    assert ("MYSQL_USERNAME=root" in text) == borrows_root


def test_an_invalidated_slot_is_dropped_and_created_anew(tmp_path):
    log = [*STARTS, data_status(30, "DISCONNECT", "STREAMING|SYNC"), data_status(900, "STREAMING|SYNC", "DISCONNECT")]
    files = cluster("pgsql", attributes={"db-data-status": "LATEST DISCONNECT"}, log=log)
    error = 'FATAL:  could not start WAL streaming: ERROR:  can no longer access replication slot "spare"'
    files["node02/service_logs.txt"] = own_log("/var/log/postgresql/db.log", error, [1700])
    text = output(tmp_path, files, "show")
    assert "invalidated the replication slot spare" in text
    assert text.index("on node01,") < text.index("drop_replication_slot($$spare$$)") < text.index("create_physical")
    assert "Wait until node02 is streaming" in text


def test_a_missing_slot_is_created_on_the_primary_and_the_standby_is_awaited(tmp_path):
    log = [*STARTS, data_status(30, "DISCONNECT", "STREAMING|SYNC"), data_status(900, "STREAMING|SYNC", "DISCONNECT")]
    files = cluster("pgsql", attributes={"db-data-status": "LATEST DISCONNECT"}, log=log)
    error = 'FATAL:  could not start WAL streaming: ERROR:  replication slot "spare" does not exist'
    files["node02/service_logs.txt"] = own_log("/var/log/postgresql/db.log", error, [1700])
    text = output(tmp_path, files, "show")
    assert text.index("replication_slot($$spare$$)") < text.index("Wait until node02 is streaming")
    assert "pg_basebackup" not in text


SENT_TO_STANDBY = {
    "requested starting point 0/7000 is ahead of the WAL flush position of this server 0/6000": "its data is ahead",
    "requested WAL segment 0007 has already been removed": "this standby needs",
    'replication slot "elm" does not exist': "this standby needs",
}


@pytest.mark.parametrize("error", SENT_TO_STANDBY)
@pytest.mark.parametrize(("node", "is_standby"), [("node01", False), ("node02", True)])
def test_an_error_that_both_sides_log_describes_only_the_standby(tmp_path, error, node, is_standby):
    files = cluster("pgsql", log=STARTS)
    files[f"{node}/service_logs.txt"] = own_log("/var/log/postgresql/db.log", f"ERROR:  {error}", range(1700, 1801, 5))
    assert (SENT_TO_STANDBY[error] in output(tmp_path, files, "show", "--all")) == is_standby


@pytest.mark.parametrize("error", SENT_TO_STANDBY)
def test_a_primary_does_not_fail_of_its_standby_s_fault(tmp_path, error):
    files = cluster("pgsql", "Stopped Unpromoted", log=[*STARTS, *CRASH])
    files["node01/service_logs.txt"] = own_log("/var/log/postgresql/db.log", f"ERROR:  {error}", [598])
    assert SENT_TO_STANDBY[error] not in output(tmp_path, files, "show", "--all")
