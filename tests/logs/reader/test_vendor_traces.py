"""The traces of SAP and of databases are read as messages, with their times and the nodes that wrote them."""

import pytest

from ha_report.common.times import instant
from ha_report.files.vendor_traces import is_trace_of, is_vendor_trace
from ha_report.logs.reader.merged_logs import log_reader
from tests.diagnosis.checks.healthy import add, cib, data_with, primitive
from tests.support.cluster_data import data_of

WORK, HANA = "/usr/sap/HA1/ASCS00/work", "/usr/sap/HA1/HDB00/vdb/trace"
ALERT = "/u01/diag/rdbms/orcl/ORCL/trace/alert_ORCL.log"
RESULT = "2026-03-02T{}+01:00 {node} pacemaker-controld[7]: notice: Result of {} operation for ascs on {node}: ok\n"
STARTED = RESULT.format("10:00:00", "start", node="node01")


def of_traces(data, *nodes):
    return [message for message in log_reader(data).messages(nodes=nodes) if is_vendor_trace(message.origin)]


def trace(path, text, node="node01"):
    return add(f"{node}/vendor_traces.txt", f"# ha-report: vendor-traces\n==> {path}\n{text}\n\n")


@pytest.mark.parametrize(
    ("path", "text", "entries"),
    [
        (f"{WORK}/dev_ms", "[Thr 14] Mon Mar  2 10:20:30:123 2026\n[Thr 14] built 2019-01-01 01:02:03\n\n[Thr 14] *** ERROR => no port",
         [("built 2019-01-01 01:02:03", None), ("*** ERROR => no port", "error")]),
        (f"{WORK}/dev_w0", "M Mon Mar  2 10:20:30 2026\n" + "M\n" * 700 + "B  no database", [("no database", None)]),
        (f"{WORK}/sapstart.log", "(7) **** 2026/03/02 10:20:30 it ended", [("it ended", None)]),
        (f"{HANA}/DB_HA1/indexserver_vdb.30003.000.trc", "[1234567]{300123}[164/21545235812345] 2026-03-02 10:20:30.296454 f Disk   a.cpp(00878) : full\n$ more",
         [("full\n$ more", "crit")]),
        (ALERT, "2026-03-02T04:20:30.000001-05:00\nopening\nORA-01157: one\nLinux-x86_64 Error: 2: two", [("opening", None), ("ORA-01157: one\nLinux-x86_64 Error: 2: two", "error")]),
        (ALERT, "Mon Mar 32 10:20:30 2026\nMon Mar 02 10:20:30 2026\nopening", [("opening", None)]),
        ("/u01/diag/tnslsnr/vdb/listener/trace/listener.log", "02-MAR-2026 10:20:30 * stop * 0", [("stop * 0", None)]),
        ("/home/db2inst1/sqllib/db2dump/db2diag.log", "2026-03-02-14.50.30.973000+330 I27F6  LEVEL: Severe\nPID     : 3  TID : 8\nMESSAGE : full", [("MESSAGE : full", "crit")]),
    ],
    ids=["dev_ms", "dev_w0", "sapstart", "hana", "alert", "old-alert", "listener", "db2"],
)  # fmt: skip
def test_each_format_gives_entries_with_their_time_and_level(path, text, entries, tmp_path):
    with data_with(tmp_path, add("node01/messages", STARTED), trace(path, text)) as (data, _):
        messages = of_traces(data, "node01")
    assert [(message.text, message.level) for message in messages] == entries
    assert {f"{instant(message.time_us):%F %T}" for message in messages} == {"2026-03-02 09:20:30"}


@pytest.mark.parametrize(("mounted", "writers"), [("ASCS00", ["node01", "node02"]), ("ERS10", ["node02", "node02"])])
def test_a_line_on_a_file_system_that_has_moved_is_of_the_node_that_ran_the_resource(mounted, writers, tmp_path):
    changes = [
        cib("resources", primitive("ascs", "ocf:heartbeat:SAPInstance", InstanceName="HA1_ASCS00_sapas")),
        cib("resources", primitive("fs", "ocf:heartbeat:Filesystem", directory=f"/usr/sap/HA1/{mounted}")),
        add("node01/messages", STARTED + RESULT.format("10:21:00", "stop", node="node01")),
        add("node02/messages", RESULT.format("10:22:00", "start", node="node02")),
        trace(f"{WORK}/dev_ms", "Mon Mar  2 10:20:30 2026\nending\nMon Mar  2 10:21:40 2026\nstarting", "node02"),
    ]
    with data_with(tmp_path, *changes) as (data, _):
        assert [message.node for message in of_traces(data)] == writers
        assert len(of_traces(data, "node01")) == writers.count("node01")


SOS = {
    "hostname": "node01\n",
    "sos_commands/host/hostname": "node01\n",
    "var/log/messages": STARTED,
    "usr/sap/HA1/DVEBMGS00/work/dev_w0": "M Mon Mar  2 10:20:30 2026\nM  it is gone\n",
}
SUPPORTCONFIG = {
    "basic-environment.txt": "#==[ Command ]====#\n# /bin/uname -a\nLinux node01 5.14\n",
    "messages.txt": STARTED,
    "plugin-ha_sap.txt": f"#==[ Command ]====#\n# /usr/bin/cat {HANA}/nameserver_suschksrv.trc\n2026-03-02 10:20:30.000001 it is gone\n",
}


@pytest.mark.parametrize("files", [SOS, SUPPORTCONFIG], ids=["sos", "supportconfig"])
def test_the_traces_of_other_collectors_are_read(files, tmp_path):
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    with data_of(tmp_path) as data:
        assert [message.text for message in of_traces(data, "node01")] == ["it is gone"]


@pytest.mark.parametrize(
    ("agent", "key", "own", "other", "path"),
    [
        ("SAPInstance", "InstanceName", "HA1_ASCS00_a", "HA1_ERS10_b", f"{WORK}/sapstart.log"),
        ("SAPHana", "SID", "HA1", "QA1", f"{HANA}/daemon_vdb.30000.000.trc"),
        ("oracle", "sid", "ORCL", "ORC", ALERT),
        ("db2", "instance", "db2ha1", "db2qa1", "/db2/HA1/db2dump/db2diag.3.log"),
    ],
)
def test_a_trace_belongs_to_one_instance(agent, key, own, other, path):
    assert [is_trace_of(agent, {key: value}, path) for value in (own, other)] == [True, False]
