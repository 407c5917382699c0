"""A running service that fails its clients gets one finding, and only the steps that its evidence supports."""

import pytest

from ha_report.diagnosis.engine import findings_of
from tests.evidence.unnoticed.database_bundles import CIB, START, STATUS, bundle, logged, moment, reading

pytestmark = pytest.mark.bulk

RULES = ("service-not-serving", "clients-refused", "service-repeats-error", "service-paused")
READY = logged("LOG:  database system is ready to accept connections", START)
RUN = range(1400, 1461)
NO_ENTRY = 'FATAL:  no pg_hba.conf entry for host "192.0.2.7", user "shop", database "shop", no encryption'
TOO_MANY = "FATAL:  sorry, too many clients already"
NO_SPACE = 'ERROR:  could not extend file "base/5/16384": No space left on device'
PAUSE = logged("LOG:  recovery has paused", 1000)
ANSWERS = ["connections 5", "result answered"]
FULL = ["connections 9", "result full"]


def findings(folder, server_log=(), answer=ANSWERS, end=1460, **options):
    with reading(bundle(folder, end, [*READY, *server_log], answer=answer, **options)) as data:
        return [finding for finding in findings_of(data) if finding.rule in RULES]


@pytest.mark.parametrize(
    ("server_log", "answer", "rules"),
    [
        pytest.param(logged(NO_SPACE, *RUN), ANSWERS, ["service-repeats-error"], id="an error"),
        pytest.param(logged(NO_ENTRY, *RUN), ANSWERS, ["clients-refused"], id="a refusal"),
        pytest.param(logged(NO_ENTRY, *RUN) + logged(NO_SPACE, *RUN), ANSWERS, ["clients-refused", "service-repeats-error"], id="both"),
        pytest.param(logged(TOO_MANY, *RUN), FULL, ["service-not-serving"], id="refusals of a full server"),
        pytest.param(logged(NO_ENTRY, *RUN), FULL, ["clients-refused", "service-not-serving"], id="other refusals of a full server"),
        pytest.param(logged(NO_SPACE, *RUN), ["waiting_commit 7 1"], ["service-not-serving"], id="an error beside waiting commits"),
        pytest.param(logged(NO_SPACE, *RUN), ["result silent"], ["service-not-serving", "service-repeats-error"], id="an error of a silent server"),
        pytest.param(PAUSE, ANSWERS, ["service-paused"], id="a pause"),
        pytest.param(PAUSE, ["replay_paused true"], ["service-not-serving"], id="a pause that the server confirms"),
    ],
)  # fmt: skip
def test_each_fault_is_told_once_and_hides_no_other(tmp_path, server_log, answer, rules):
    assert sorted(finding.rule for finding in findings(tmp_path, server_log, answer)) == rules


@pytest.mark.parametrize(
    ("answer", "severity", "is_live"),
    [
        ("waiting_commit 7 1", "error", True),
        ("result silent", "warning", True),
        ("replay_paused true", "notice", False),
    ],
)
def test_only_a_fault_that_surely_stops_clients_is_an_error(tmp_path, answer, severity, is_live):
    [finding] = findings(tmp_path, answer=[answer])
    assert (finding.severity, finding.claim.at_end.is_live_warning) == (severity, is_live)


@pytest.mark.parametrize(("end", "lasts"), [(1460, True), (1900, False)])
def test_refusals_that_have_ended_need_no_step(tmp_path, end, lasts):
    [finding] = findings(tmp_path, logged(NO_ENTRY, *RUN), end=end)
    assert (finding.claim.at_end.is_live_warning, finding.claim.over_us is None) == (lasts, lasts)
    assert ("pg_hba.conf" in " ".join(finding.remedy)) is lasts


def connections(*clients):
    rows = (f"tcp ESTAB 0 0 10.0.1.1:5432 192.0.2.{host}:{40000 + port}" for port, host in enumerate(clients))
    head = "Netid State Recv-Q Send-Q Local Address:Port Peer Address:Port Process"
    return {
        "node01/sockets.txt": [head, 'tcp LISTEN 0 9 0.0.0.0:5432 0.0.0.0:* users:(("postgres",pid=70,fd=5))', *rows]
    }


def sessions(state):
    begun = "db TS - 0 Ss - 0.0 0.0 9 Mon Nov 23 00:01:42 2026 00:00:00"
    return {
        "node01/needs.txt": ["# ha-report: needs", "process\tshop\t70 db"],
        "node01/sysstats.txt": [
            "$ ps axwwf",
            " PID PPID USER CLS RTPRIO NI STAT WCHAN %CPU %MEM RSS STARTED TIME COMMAND",
            f" 70 1 {begun} /usr/bin/postgres",
            f" 71 70 {begun} postgres: shop shop 192.0.2.7(40000) {state}",
        ],
    }


@pytest.mark.parametrize(
    ("files", "is_blamed", "is_ended"),
    [
        (connections(*[7] * 8, 8) | sessions("idle in transaction"), True, True),
        (connections(*[7] * 8, 8) | sessions("SELECT"), True, False),
        (connections(*[7] * 5, *[8] * 5) | sessions("idle in transaction"), False, False),
    ],
)
def test_only_idle_transactions_of_the_client_with_most_connections_are_ended(tmp_path, files, is_blamed, is_ended):
    [finding] = findings(tmp_path, answer=FULL, files=files)
    assert ("192.0.2.7 holds 8 of its 9" in finding.title) is is_blamed
    assert ("pg_terminate_backend" in " ".join(finding.remedy)) is is_ended


def test_the_client_that_is_no_node_is_named_by_its_address(tmp_path):
    [finding] = findings(tmp_path, answer=FULL, files=connections(*[7] * 9) | sessions("idle"))
    assert "On 192.0.2.7, make the application close" in finding.remedy[0]


def test_a_pause_that_began_with_no_job_blames_none(tmp_path):
    [finding] = findings(tmp_path, PAUSE)
    assert "Check whether clients can use shop" in finding.remedy[0]
    assert "began with the pause" not in " ".join(finding.remedy)


@pytest.mark.parametrize(
    ("error", "is_fault"),
    [(NO_SPACE, True), ('ERROR:  duplicate key value violates unique constraint "orders"', False)],
)
def test_an_error_that_fills_the_whole_log_counts_only_if_no_healthy_server_has_it(tmp_path, error, is_fault):
    assert len(findings(tmp_path, logged(error, *range(START + 5, 300, 5)), end=300)) == is_fault


@pytest.mark.parametrize(("is_requested", "nodes"), [("true", ["node02"]), ("false", ["node01", "node02"])])
def test_flow_control_is_told_only_of_the_member_that_asks_for_it(tmp_path, is_requested, nodes):
    held_up = ["wsrep_flow_control_active true", "wsrep_last_committed 5"]
    sample = ["==> shop galera", *held_up, f"wsrep_flow_control_requested {is_requested}"]
    status = STATUS.format(agent="galera", time=moment(1460), marks="").replace("[ node01 ]", "[ node01 node02 ]")
    clone = [
        status.rpartition("\n")[0],
        "  * Clone Set: shop-clone [shop] (promotable):",
        "    * Promoted: [ node01 node02 ]",
    ]
    files = {
        "node01/cib.xml": [CIB.format(agent="galera")],
        "node01/crm_mon.txt": clone,
        "node02/crm_mon.txt": clone,
        "node02/databases.txt": ["# ha-report: databases", *sample, *sample],
    }
    found = findings(tmp_path, answer=held_up, agent="mysql", files=files)
    assert sorted(finding.node for finding in found) == nodes
    assert any("does not apply them" in finding.title for finding in found) is (is_requested == "true")


@pytest.mark.parametrize(
    ("server_log", "is_quoted"),
    [([], False), (logged("# Failed opening the temp RDB file temp-7.rdb (in server root dir /var/lib/redis) for saving: Permission denied", *RUN), True)],
)  # fmt: skip
def test_a_cache_that_cannot_save_is_told_once_with_its_own_reason(tmp_path, server_log, is_quoted):
    [finding] = findings(tmp_path, server_log, ["aof_last_write_status err"], agent="redis")
    assert "cannot save its data" in finding.title
    assert ("Permission denied" in finding.cause) is is_quoted
