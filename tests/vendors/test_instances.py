"""What ended or stalled SAP's central services or a database, and which of a vendor's errors leads."""

import subprocess
import sys

import pytest

from tests.support.cluster_data import diagnosed
from tests.support.timed_logs import CONTROLLER, failed, line, started, write
from tests.vendors.vendor_clusters import NODES, report, result, sudo

pytestmark = pytest.mark.bulk

WORK = "/usr/sap/HA1/ASCS00/work"
ALERT_LOG = "/u01/app/oracle/diag/rdbms/orcl/ORCL/trace/alert_ORCL.log"
BACKUP = line(588, "CRON[4]: (root) CMD (/usr/local/bin/cold-backup)")
KILLED = [f"==> {WORK}/sapstart.log", "2026/11/23 00:09:50 child 77 ended with signal 9"]
STOPPED = [f"==> {WORK}/sapstartsrv.log", "stop request at 2026/11/23 00:09:50"]


def gray(second, process, resource="ascs", node="node01"):
    text = f"SAPInstance({resource})[5]: ERROR: SAP instance service {process} is not running with status GRAY !"
    return line(second, text, node)


def central_services(log=(), traces=(), outcome="not running"):
    history = [
        result(10, "start", "ascs"),
        result(10, "start", "ers", "node02"),
        result(11, "monitor", "ascs"),
        result(11, "monitor", "ers", "node02"),
        result(600, "monitor", "ascs", outcome=outcome),
        result(603, "stop", "ascs"),
        result(610, "start", "ascs", "node02"),
    ]
    if outcome == "not running":
        history.append(gray(599.9, "enq_server"))
    return {
        "cib.txt": [
            NODES,
            "primitive ascs SAPInstance params InstanceName=HA1_ASCS00_as op monitor interval=30 timeout=30",
            "primitive ers SAPInstance params InstanceName=HA1_ERS10_er op monitor interval=30 timeout=30",
        ],
        "node01/messages": sorted([*history, *log]),
        "node01/vendor_traces.txt": ["# ha-report: vendor-traces", *traces],
    }


def first_title(folder, files):
    return diagnosed(write(folder, files))[0].title


@pytest.mark.parametrize(
    ("log", "traces", "words"),
    [
        ([sudo(590, "ha1adm", "sapcontrol -nr 00 -function Stop")], [], "kim stopped it outside the cluster"),
        ([sudo(590, "root", "/bin/pkill -f enq.sapHA1_ASCS00")], [], "kim killed enq.sapHA1_ASCS00"),
        ([sudo(589, "root", "/bin/kill -9 77")], KILLED, "enq_server was killed (SIGKILL), just after kim ran kill"),
        ([sudo(589, "root", "/bin/kill 777")], [KILLED[0], "2026/11/23 00:09:50 child 777 exited"], "kim killed"),
        ([sudo(580, "ha1adm", "stopsap"), sudo(585, "qa1adm", "startsap")], [], "kim stopped it"),
        ([], KILLED, "enq_server was killed (SIGKILL)"),
        ([gray(599.8, "msg_server")], KILLED, "one of its processes was killed"),
        ([BACKUP], STOPPED, "it was stopped outside the cluster, after"),
        ([line(590, "systemd[1]: Stopping SAPHA1_00.service...")], [], "its unit SAPHA1_00 was stopped"),
        ([line(590, "kernel: Out of memory: Killed process 7 (enq.sapHA1_ASCS)")], KILLED, "memory"),
        ([line(580, "kernel: ms.sapHA1_ASCS0[7]: segfault at 0 ip 0")], KILLED, "ms.sapHA1_ASCS0 crashed (SIGSEGV)"),
    ],
)
def test_the_first_end_is_the_cause(tmp_path, log, traces, words):
    assert words in first_title(tmp_path, central_services(log, traces))


@pytest.mark.parametrize(
    ("log", "traces"),
    [
        ([sudo(590, "ha1adm", "sapcontrol -nr 10 -function Stop")], []),
        ([sudo(590, "qa1adm", "stopsap")], []),
        ([sudo(590, "ha1adm", "sapcontrol -nr 00 -function GetProcessList")], []),
        ([sudo(580, "ha1adm", "stopsap"), sudo(585, "ha1adm", "startsap")], []),
        ([], [STOPPED[0], "stop request at 2026/11/23 00:10:00"]),
    ],
    ids=["other instance", "other system", "query", "started again", "the cluster's own stop"],
)
def test_nobody_is_blamed_for_what_did_not_stop_it(tmp_path, log, traces):
    assert "outside the cluster" not in first_title(tmp_path, central_services(log, traces))


def test_a_timeout_quotes_the_silent_file_server(tmp_path):
    log = [line(590, "kernel: nfs: server filer not responding, still trying")]
    assert "filer" in first_title(tmp_path, central_services(log, outcome="Timed Out"))


@pytest.mark.parametrize(
    ("log", "words"),
    [
        ([], "ers kept running on node02 until ascs was back"),
        ([result(300, "stop", "ers", "node02"), result(900, "start", "ers")], "locks were probably lost"),
        (
            [gray(619.9, "enrepserver", "ers", "node02"), result(620, "monitor", "ers", "node02", "not running")],
            "it ended as designed when ascs started there",
        ),
    ],
)
def test_the_enqueue_replica_is_reported(tmp_path, log, words):
    assert words in report(tmp_path, central_services(log))


def failed_start(agent, errors, alerts=()):
    return {
        "cib.txt": [NODES, f"primitive db ocf:heartbeat:{agent} params sid=ORCL instance=db2inst1"],
        "node01/messages": [
            line(590, f"{CONTROLLER} Requesting local execution of start operation for db on node01"),
            *(line(598 + index / 10, f"{agent}(db)[5]: ERROR: {error}") for index, error in enumerate(errors)),
            result(600, "start", "db", outcome="error"),
        ],
        "node01/vendor_traces.txt": [
            "# ha-report: vendor-traces",
            f"==> {ALERT_LOG}",
            "2026-11-23T00:09:55.100000+00:00",
            *alerts,
        ],
    }


ON_THE_WAY = ["could not create OCFMON oracle user", "sqlplus output: ORA-01109: database not open"]


@pytest.mark.parametrize(
    ("files", "words"),
    [
        (failed_start("oracle", [*ON_THE_WAY, "oracle instance ORCL not started: ORA-10873: file 1"]), "backup mode"),
        (failed_start("oracle", ON_THE_WAY, ["ORA-01113: file 4 needs media recovery"]), "ORA-01113"),
        (
            failed_start(
                "oracle",
                ["oracle ORCL can not be mounted (status: ORA-01034: ORACLE not available)"],
                ["ORA-00210: cannot open the specified control file", "ORA-00202: control file: '/u02/c.ctl'"],
            ),
            "cannot open /u02/c.ctl",
        ),
        (failed_start("oracle", ["oracle process not running: no output"]), "the instance ORCL is not open"),
        (
            failed_start(
                "oralsnr",
                [
                    "tnsping ORCL failed: TNS-12541: TNS:no listener",
                    "Listener LISTENER appears to have started, but is not running properly: TNS-01150: bad address",
                ],
            ),
            "TNS-01150",
        ),
        (failed_start("db2", ["DB2 database db2inst1(0)/S didn't start: SQL1036C An I/O error occurred"]), "SQL1036C"),
    ],
)
def test_the_fatal_error_leads(tmp_path, files, words):
    assert words in first_title(tmp_path, files)


@pytest.mark.parametrize(
    ("error", "words"), [("ORA-01555: snapshot too old", "LGWR"), ("ORA-00600: [kcrf]", "ORA-00600")]
)
def test_an_error_that_the_instance_survived_is_not_why_it_ended(tmp_path, error, words):
    files = failed_start(
        "oracle", [], [error, "Instance Critical Process (pid: 9, ospid: 842, LGWR) died unexpectedly"]
    )
    files["node01/messages"] = [result(10, "start", "db"), result(600, "monitor", "db", outcome="not running")]
    assert words in first_title(tmp_path, files)


@pytest.mark.parametrize(
    ("kind", "account", "command", "is_blamed"),
    [
        ("ORA", "oracle", "dbshut", True),
        ("ORA", "ha1adm", "stopdb", True),
        ("DB6", "db2ha1", "db2stop force", True),
        ("DB6", "db2qa1", "db2stop force", False),
        ("HDB", "ha1adm", "HDB stop", True),
        ("SYB", "root", "saphostctrl -function StopDatabase -dbname HA1", True),
        ("SYB", "root", "saphostctrl -function StopDatabase -dbname QA1", False),
    ],
)
def test_the_database_of_sap_can_be_stopped_with_its_own_tools(tmp_path, kind, account, command, is_blamed):
    files = {
        "cib.txt": [NODES, f"primitive db SAPDatabase params SID=HA1 DBTYPE={kind} op monitor interval=30"],
        "node01/messages": [
            result(10, "start", "db"),
            sudo(590, account, command),
            line(599, "SAPDatabase(db)[5]: ERROR: SAP database service Database is not running with status Stopped !"),
            result(600, "monitor", "db", outcome="not running"),
        ],
    }
    assert ("kim stopped it outside the cluster" in first_title(tmp_path, files)) is is_blamed


def test_the_alert_log_explains_a_failed_start_of_the_database_of_sap(tmp_path):
    files = failed_start("SAPDatabase", ["SAP database HA1 start failed: "], ["ORA-01113: file 4 needs media recovery"])
    files["cib.txt"][1] = "primitive db SAPDatabase params SID=HA1 DBTYPE=ORA"
    files["node01/vendor_traces.txt"][1] = "==> /oracle/HA1/saptrace/diag/rdbms/ha1/HA1/trace/alert_HA1.log"
    assert "ORA-01113" in first_title(tmp_path, files)


@pytest.mark.parametrize(
    ("trace", "words"), [("*** ERROR => cannot read the profile", "cannot read the profile"), ("", "sapstartsrv")]
)
def test_the_log_of_the_start_service_explains_its_failed_start(tmp_path, trace, words):
    files = failed_start("SAPStartSrv", ["error during start of systemd unit SAPHA1_00.service!"])
    files["cib.txt"][1] = "primitive db ocf:suse:SAPStartSrv params InstanceName=HA1_ASCS00_as"
    files["node01/vendor_traces.txt"][1:] = [f"==> {WORK}/sapstartsrv.log", "Mon Nov 23 00:09:55 2026", trace]
    assert words in first_title(tmp_path, files)


def test_other_clusters_load_no_vendor_module(tmp_path):
    write(tmp_path, {"messages": [*started(10), failed(600), *started(610)]})
    command = [sys.executable, "-X", "importtime", "-m", "ha_report", "show", "--all", tmp_path]
    imports = subprocess.run(command, capture_output=True, text=True, check=True).stderr
    assert "causes.decide" in imports
    assert "ha_report.evidence.vendors" not in imports
