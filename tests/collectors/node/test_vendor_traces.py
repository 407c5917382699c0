"""The traces of SAP and of databases, and the settings of SAP: what is collected, and what is not."""

import os
import subprocess
import time

import pytest

from collectors.node.collected_items import ITEMS
from collectors.node.program import CollectionScope, assemble_program
from tests.collectors.collecting import ALL_SHELLS, statuses
from tests.collectors.node.fake_node import FAILED, NOBODY, ago, facts, needs_root

pytestmark = pytest.mark.bulk

ASCS = {"InstanceName": "HA1_ASCS00_sapas"}
WORK, HANA_TRACES = "usr/sap/HA1/ASCS00/work", "usr/sap/HA1/HDB00/db1/trace"
HANA_TIME = "[7]{-1}[-1/-1] %F %T.000001 e Basis  a.cpp(1) : "
CTIME = "%a %b %e %T %Y\n"
MOVED = ("/usr/sap", "/hana/shared", "/db2/", "/var/log", "/run/systemd", "/etc/oratab", "/etc/services", "/etc/sudoers", "/etc/nsswitch")  # fmt: skip


def configure(node, agent, status=FAILED, **parameters):
    node.configure(f'class="ocf" provider="heartbeat" type="{agent}"', status, **parameters)


def program_for(node, phases, commands, **scope):
    now = int(time.time())
    script = assemble_program(CollectionScope(now - 3600, now + 60, now, **scope), phases, commands)
    for folder in MOVED:
        script = script.replace(folder, f"{node.root}{folder}")
    return script


def collected(node, item="vendor_traces.txt", shell=("dash",), before="", **scope):
    code = f"\nwork={node.root}/work; choose_switcher; local_zone 0\n{before}\n{ITEMS[item].command}\n"
    done = subprocess.run(
        [*shell, "-s"], input=program_for(node, {}, [], **scope).replace("\nmain\n", code),
        capture_output=True, text=True, check=False, env={"TZ": "UTC", "PATH": os.environ["PATH"]},
    )  # fmt: skip
    assert done.stderr == ""
    return done.stdout.replace(str(node.root), "")


@pytest.mark.parametrize(
    ("agent", "parameters", "path", "form"),
    [
        ("SAPInstance", ASCS, f"{WORK}/dev_ms.old", "[Thr 14] %a %b %e %T:123 %Y\n[Thr 14] "),
        ("SAPInstance", ASCS, f"{WORK}/dev_w0", f"M {CTIME}M  "),
        ("SAPStartSrv", ASCS, f"{WORK}/sapstart.log", "Starting at %Y/%m/%d %T\n"),
        ("SAPHanaController", {"SID": "HA1"}, f"{HANA_TRACES}/DB_HA1/indexserver_db1.30003.004.trc", HANA_TIME),
        ("oracle", {"sid": "ORCL"}, "u01/diag/rdbms/site_a/ORCL/trace/alert_ORCL.log", "%FT%T.000001+00:00\n"),
        ("oracle", {"sid": "ORCL"}, "moved/diag/rdbms/orcl/ORCL/trace/alert_ORCL.log", CTIME),
        ("oralsnr", {"sid": "ORCL"}, "u01/diag/tnslsnr/db1/listener/trace/listener.log", "%d-%^b-%Y %T * "),
        ("db2", {"instance": "db2ha1"}, "db2/HA1/db2dump/DIAG0000/db2diag.log", "%F-%H.%M.%S.000001+020 I1E2 LEVEL: Error\n"),
    ],
)  # fmt: skip
def test_only_the_window_of_a_failed_resource_s_trace_is_collected(node, agent, parameters, path, form):
    configure(node, agent, **parameters)
    node.write("etc/oratab", f"ORCL2:/other:N\nORCL:{node.root}/u01/product/19:N\n")
    node.write("u01/product/19/dbs/spfileORCL.ora", f"\0\1\n*.diagnostic_dest='{node.root}/moved'\n\0")
    inside = f"{ago(600, form)}in the window\n"
    node.write(path, f"{ago(7200, form)}too early\n{inside}")
    assert collected(node) == f"# ha-report: vendor-traces\n==> /{path}\n{inside}\n"


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_a_resource_that_was_cleaned_up_counts_but_another_instance_does_not(node, shell):
    configure(node, "SAPInstance", status="", **ASCS)
    failure = f"Setting last-failure-r#monitor_11000[node02]: (unset) -> {int(time.time()) - 600}"
    node.write("var/log/messages", f"{ago(600)} node01 pacemaker-attrd[7]: notice: {failure}\n")
    node.write(f"{WORK}/dev_ms", f"{ago(7200, CTIME)}early\n{ago(600, CTIME)}own\n")
    node.write("usr/sap/HA1/ERS10/work/dev_enqrepl", "other\n")
    assert {"early", "own", "other"}.intersection(collected(node, shell=shell).split()) == {"own"}


def test_a_healthy_resource_gives_no_trace(node):
    configure(node, "SAPInstance", status="", **ASCS)
    node.write(f"{WORK}/dev_ms", "order 4711\n")
    assert collected(node) == ""


@pytest.mark.parametrize("item", ["vendor_traces.txt", "service_logs.txt"])
def test_traces_can_be_left_out(node, item):
    configure(node, "SAPInstance", **ASCS)
    node.write(f"{WORK}/sapstart.log", "order 4711\n")
    assert "4711" not in collected(node, item, vendor_traces=False)
    assert "4711" in collected(node, item)


def test_a_long_trace_keeps_the_failure_and_the_end(node):
    failure = f'<nvpair id="x" name="last-failure-r#monitor_60000" value="{int(time.time()) - 2000}"/>'
    configure(node, "SAPHana", status=failure, SID="HA1")
    lines = (f"{ago(age, HANA_TIME)}age {age} {'x' * 600}\n" for age in range(3000, 0, -1))
    node.write(f"{HANA_TRACES}/nameserver_db1.30001.000.trc", "".join(lines))
    text = collected(node)
    assert [age for age in (2900, 2050, 1000, 1) if f"age {age} " in text] == [2050, 1]
    assert len(text) < 512 << 10
    assert "too long" in (node.root / "work/left-out").read_text()


@needs_root
def test_a_link_of_the_instance_s_account_does_not_lead_to_a_protected_file(node):
    configure(node, "SAPInstance", **ASCS)
    folder = node.write(f"{WORK}/dev_ms", "own\n").parent
    (folder / "dev_enqsrv").symlink_to(node.write("private", "protected\n", 0o600))
    os.chown(folder, NOBODY.pw_uid, NOBODY.pw_gid)
    assert {"own", "protected"}.intersection(collected(node).split()) == {"own"}


@pytest.mark.long
def test_a_hung_mount_costs_only_the_traces_on_it(node, run):
    configure(node, "SAPHana", SID="HA1")
    hana = (node.root / "work/cib.xml").read_text().replace('id="r', 'id="a').split("<status>")
    configure(node, "SAPInstance", status=FAILED + hana[1], **ASCS)
    cib = node.write("cib.xml", hana[0] + (node.root / "work/cib.xml").read_text())
    node.write(f"{WORK}/dev_ms", "still collected\n")
    hangs = 'stat() { case $* in */HDB*) sleep 600 ;; esac; command stat "$@"; }; measure_pace() { pace=1; }'
    items = {"test": (ITEMS["vendor_traces.txt"]._replace(limit_s=8),)}
    came, _ = run(["dash"], program_for(node, items, [hangs, f'cp {cib} "$work"', "phase test"]))
    assert statuses(came) == {"vendor_traces.txt": "timed-out"}
    assert b"still collected" in came["out", "vendor_traces.txt"]
    assert "traces of a was stopped" in came["err", "vendor_traces.txt"]


def test_the_globs_of_a_service_s_logs_are_expanded_within_a_time_limit(node):
    configure(node, "SAPHana", SID="HA1")
    node.write(f"{HANA_TRACES}/daemon_db1.30000.000.trc", "text\n")
    steps = collected(node, "service_logs.txt", before='step() { echo "$*"; }')
    assert "/trace/daemon_*" in steps
    assert "db1" not in steps


@pytest.mark.parametrize("item", ["vendor_traces.txt", "service_logs.txt"])
def test_a_hung_directory_is_waited_for_once(node, item):
    configure(node, "SAPHana", SID="HA1")
    cib = node.root / "work/cib.xml"
    resources, status = cib.read_text().replace('id="r', 'id="a').split("<status>")
    configure(node, "SAPHanaTopology", status=FAILED + status, SID="HA1")
    cib.write_text(resources + cib.read_text())
    assert collected(node, item, before="step() { echo waited; return 124; }").count("waited") == 1


def settings(node):
    files = facts(collected(node, "sap_settings.txt")).sap_files
    return {file.path.rpartition("/")[2]: [row[:2] for row in file.settings] for file in files}


def test_only_the_checked_keys_of_a_profile_leave_the_node(node):
    configure(node, "SAPInstance", status="", **ASCS)
    node.write("etc/services", "ssh 22/tcp\nsapmsHA1\t3600/tcp # ours\n#sapmsQA1 3601/tcp\n")
    profile = "#Autostart = 0\r\nRestart_Program_01 = local $(_ENQ) -p Zq7\r\nStart_Program_02 = local x\r\nrsdb/key = Zq7\r\nAutostart=1"
    node.write("usr/sap/HA1/SYS/profile/HA1_ASCS00_sapas", profile)
    assert settings(node) == {
        "services": [("sapmsHA1", "3600")],
        "HA1_ASCS00_sapas": [("Restart_Program_01", "local $(_ENQ)"), ("Autostart", "1")],
    }
    assert collected(node, "sap_settings.txt", service_config="none") == ""


@pytest.mark.parametrize(
    ("rule", "answer"),
    [
        ("ha1adm ALL=(ALL) NOPASSWD: /usr/sbin/crm_attribute -n hana_ha1_*", [("ha1adm", "yes")]),
        ("# ha1adm ALL=(ALL) NOPASSWD: /usr/sbin/crm_attribute", [("ha1adm", "no")]),
        ("@include /opt/rules", None),
    ],
)
def test_of_hana_s_hook_the_provider_is_collected_and_whether_sudo_has_a_rule(node, rule, answer):
    configure(node, "SAPHana", status="", SID="HA1")
    node.write("etc/sudoers", "root ALL=(ALL) ALL\n")
    node.write("etc/sudoers.d/hana", f"{rule}\n")
    ini = "[ha_dr_provider_sushanasr]\nprovider = susHanaSR\npath = /x\n[ldap]\nprovider = corp\n"
    node.write("hana/shared/HA1/global/hdb/custom/config/global.ini", ini)
    found = settings(node)
    assert (found["global.ini"], found.get("sudoers")) == ([("provider", "susHanaSR")], answer)
