"""What people paste without its surroundings is still understood: parts of a status, runs by hand, logs without times."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.incidents.service_state import undated_service_state
from ha_report.results.step import lines_of
from tests.support.cluster_data import data_of, diagnosed, planned

RESULT = (
    "crmd:   notice: process_lrm_event:\tResult of promote operation for p_db on node1: 1 (unknown error) | call=101"
)
PRINTED = "lrmd:   notice: operation_finished:\tp_db_promote_0:3065:stderr [ 2016/11/21_10:19:3{}  {} ]"


def findings(folder, *lines):
    """Return the findings on a text of these lines."""
    (folder / "paste.txt").write_text("".join(f"{line}\n" for line in lines))
    return diagnosed(folder)


def test_the_gravest_message_that_an_agent_printed_is_its_reason(tmp_path):
    lines = ["INFO: p_db is not running, starting it", "INFO: started", "CRIT: can not get current node LSN location"]
    printed = [PRINTED.format(number, line) for number, line in enumerate(lines)]
    [found] = findings(tmp_path, *printed, RESULT)
    assert found.title == "p_db could not be promoted on node1: can not get current node LSN location"


def test_two_lists_of_nodes_that_contradict_each_other_are_two_views(tmp_path):
    first = ["Node List:", "  * Node blue: UNCLEAN (offline)", "  * Online: [ red ]", ""]
    second = ["Node List:", "  * Node red: UNCLEAN (offline)", "  * Online: [ blue ]"]
    found = findings(tmp_path, *first, *second)[0]
    assert found.title.startswith("red and blue are running as separate clusters")
    assert [line.line for line in found.evidence] == [3, 7]


def test_two_lists_that_agree_are_one_state_later_than_the_other(tmp_path):
    lists = ["Node List:", "  * Node blue: UNCLEAN (offline)", "  * Online: [ red ]", "", "Node List:"]
    assert findings(tmp_path, *lists, "  * Online: [ red blue ]") == []


def test_the_reason_below_an_operation_that_was_run_by_hand_is_used(tmp_path):
    result = "Operation start for r_web (ocf:heartbeat:nginx) returned 5"
    reason = " >  stderr: ocf-exit-reason:Setup problem: couldn't find command: nginx"
    found = findings(tmp_path, result, reason)[0]
    assert (found.rule, found.resource) == ("agent-missing", "r_web")
    assert "nginx" in found.title


def test_a_constraint_that_a_move_left_behind_is_why_no_node_may_run_a_resource(tmp_path):
    cannot = "Nov 23 02:01:35 node01 pengine[2345]: info: Resource r_ip cannot run anywhere"
    left = '<rsc_location id="cli-ban-r_ip-on-node02" rsc="r_ip" role="Started" node="node02" score="-INFINITY"/>'
    [found] = findings(tmp_path, cannot, left)
    assert "cli-ban-r_ip-on-node02" in found.cause
    assert "$ crm_resource --resource r_ip --clear" in found.remedy


STATUS = """Full List of Resources:
  * r_db\t(ocf:heartbeat:{}):\t FAILED node01

Failed Resource Actions:
  * r_db_monitor_20000 on node01 'error' (1): call=41, status='complete', exitreason='{}', queued=0ms, exec=183ms
"""


def test_why_a_replication_stopped_is_said_as_the_server_reports_it(tmp_path):
    reason = "MariaDB slave io has failed (1593): The relay log is gone"
    found = findings(tmp_path, STATUS.format("mariadb", reason))[0]
    assert "no longer received changes from its source: The relay log is gone." in found.cause


def test_a_directory_that_no_file_names_is_for_the_reader_to_fill_in(tmp_path):
    """The agent's default holds where the configuration is known and sets no other."""
    status = STATUS.format("pgsqlms", 'Parameter "primary_conninfo" MUST contain application_name')
    pasted = " ".join(findings(tmp_path, status)[0].remedy)
    (tmp_path / "crm.txt").write_text("node 1: node01\nprimitive r_db ocf:heartbeat:pgsqlms params bindir=/usr/bin\n")
    configured = " ".join(diagnosed(tmp_path)[0].remedy)
    assert " PGDATA/postgresql.conf" in pasted
    assert " /var/lib/pgsql/data/postgresql.conf" in configured


def test_a_resource_that_pcs_lists_outside_a_clone_gets_one_by_pcs(tmp_path):
    status = "Cluster name: c\n" + STATUS.format("drbd", "you really should enable notify when using this RA")
    found = findings(tmp_path, status.replace("heartbeat", "linbit").replace("'error' (1)", "'not configured' (6)"))[0]
    commands = [line for line in found.remedy if line.startswith(("$ pcs", "$ crm "))]
    assert commands == ["$ pcs resource promotable r_db meta notify=true"]


def test_lines_of_the_log_below_a_status_explain_its_failure_though_no_time_joins_them(tmp_path):
    failed = (
        "* r_mq_start_0 on node01 'unknown error' (1): call=36, status=complete, exitreason='', last-rc-change='...'"
    )
    boot = "Jun 12 03:12:11 node01 lrmd[100]: notice: r_mq_start_0:2222:stderr [ ERROR: epmd error for host node01: nxdomain ]"
    found = findings(tmp_path, failed, boot)[0]
    assert (found.resource, found.symptom) == ("r_mq", "rabbitmq-epmd")


def test_the_name_of_a_resource_rules_out_rows_of_other_agents(tmp_path):
    """The messages of its service can resemble those of any agent."""
    line = "Jun 12 03:12:11 node01 lrmd[100]: notice: {}_start_0:2222:stderr [ Couldn't find device [/dev/sdb1]. Expected /dev/??? ]"
    [by_name] = findings(tmp_path, line.format("p_rabbitmq"))
    [neutral] = findings(tmp_path, line.format("p_data"))
    assert (by_name.symptom, neutral.symptom) == (None, "filesystem-no-device")


UNMANAGED = """  * Online: [ node01 node02 ]

Full List of Resources:
  * Resource Group: web:
    * fs\t(ocf:heartbeat:Filesystem):\t Started node01
    * vip\t(ocf:heartbeat:IPaddr2):\t Started node01 (unmanaged)
"""


def test_a_stop_waits_for_a_running_resource_that_is_not_managed(tmp_path):
    waits = "     Active: deactivating (stop-sigterm) since Mon 2026-10-17 14:39:36 CST; 4min 51s ago"
    [calm] = findings(tmp_path, *UNMANAGED.splitlines())
    [blocked] = findings(tmp_path, *UNMANAGED.splitlines(), waits)
    assert (calm.severity, blocked.severity) == ("warning", "error")
    assert blocked.title == "node01 cannot finish shutting down: vip is not managed"
    assert "such as fs" in blocked.cause


PRIMARY = """  * Online: [ node01 node02 ]

Full List of Resources:
  * Clone Set: db-clone [db] (promotable):
    * db\t(ocf::heartbeat:pgsqlms):\t FAILED {} node01
    * {}: [ node02 ]

Failed Resource Actions:
  * db_monitor_15000 on node01 'master (failed)' (9): call=27, status='complete', exitreason='', exec=110ms
"""


def test_after_a_primary_failed_it_is_clear_whether_a_replica_took_over(tmp_path):
    [lost, *_] = findings(tmp_path, *PRIMARY.format("Master", "Slaves").splitlines())
    assert "The unpromoted instance of db on node02 has not taken over" in lost.cause
    assert any(step.startswith("Keep the data of every node") for step in lost.remedy)
    [replaced, *_] = findings(tmp_path, *PRIMARY.format("Slave", "Masters").splitlines())
    assert "db is promoted on node02" in replaced.cause
    assert any(step.startswith("Leave node02 promoted") for step in replaced.remedy)


def test_the_errors_below_an_operation_that_was_run_by_hand_are_the_reason(tmp_path):
    printed = [
        "Operation start for r_sql (ocf:mssql:fci) returned: 'invalid parameter' (2)",
        "4711 4712",
        "Jan 04 11:17:32 INFO: mssql_start",
        "Jan 04 11:18:33 ERROR: start: Expected local server name to be r_sql but it was node01",
        "[root@node01 ~]# journalctl",
        "Jan 04 11:18:40 ERROR: something else",
    ]
    found = findings(tmp_path, *printed)[0]
    assert found.title == "r_sql could not start: SQL Server's name is not the one that the cluster expects"
    assert [line.line for line in found.evidence] == [4, 1]


def test_a_primary_without_a_replica_is_a_warning_if_nothing_shows_why(tmp_path):
    shown = " Master/Slave Set: dbs [db]\n     Masters: [ red ]\n     Stopped: [ blue ]\n web\t(ocf::heartbeat:apache):\tStarted {}"
    [missing] = findings(tmp_path, *shown.format("blue").splitlines())
    assert (missing.severity, missing.resource, missing.node) == ("warning", "db", "blue")
    assert findings(tmp_path, *shown.format("red").splitlines()) == []  # blue may be down


def test_an_instance_that_runs_in_another_role_than_the_cluster_gave_it_works(tmp_path):
    line = "* db_monitor_61000 on red 'master' (8): call=30, status='complete', exitreason='', queued=0ms, exec=2899ms"
    [found] = findings(tmp_path, line)
    assert "running as promoted, but the cluster expects it to be unpromoted" in found.title
    assert "$ crm_resource --refresh --resource db" in found.remedy


def test_a_service_leads_before_fence_devices_that_are_known_only_by_their_names(tmp_path):
    line = (
        "Nov 23 02:01:35 red pengine[12480]:  warning: Processing failed op monitor for {} on blue: unknown error (1)"
    )
    found = findings(tmp_path, line.format("fencing-red"), line.format("db:1"))
    assert [finding.resource for finding in found] == ["db:1", "fencing-red"]


def test_the_log_of_a_database_alone_is_enough(tmp_path):
    stream = "2016-04-14 10:42:21 MSK FATAL:  could not receive data from WAL stream: ERROR:  requested {}"
    [found] = findings(tmp_path, stream.format("WAL segment 000000010000000000000003 has already been removed"))
    assert (found.symptom, found.node) == ("postgresql-wal-removed", None)


def test_what_keeps_a_directory_busy_is_looked_for_in_that_directory(tmp_path):
    line = (
        "Nov 23 02:01:35 node02 lrmd: [2462]: info: RA output: (r_nfs:stop:stderr) umount: /var/lib/nfs: device is busy"
    )
    [found] = findings(tmp_path, line)
    assert found.title == "r_nfs reported an error while stopping on node02: /var/lib/nfs is in use"
    assert "$ fuser -vm /var/lib/nfs" in found.remedy


ACTIVE = """Stack: corosync
2 nodes configured
3 resources configured{}

Online: [ red blue ]

Active resources:

 vip\t(ocf::heartbeat:IPaddr2):\tStarted red
 web\t(ocf::heartbeat:apache):\tStarted red
"""


def test_a_status_of_active_resources_alone_does_not_hide_that_another_one_is_down(tmp_path):
    [found] = findings(tmp_path, *ACTIVE.format("").splitlines())
    assert (found.severity, found.title[:20]) == ("warning", "1 of 3 resource inst")
    [disabled] = findings(tmp_path, *ACTIVE.format(" (1 DISABLED)").splitlines())
    assert disabled.severity == "notice"
    assert findings(tmp_path, *ACTIVE.format("").replace("3 res", "2 res").splitlines()) == []


def test_nothing_starts_before_an_unclean_node_is_fenced(tmp_path):
    shown = "Node blue: UNCLEAN (offline)\nOnline: [ red ]\n\nFull list of resources:\n\n web\t(ocf::heartbeat:apache):\tStopped"
    found = findings(tmp_path, *shown.splitlines())[0]
    assert found.title == "web is not started: blue must be fenced first"


def test_the_script_in_a_shell_error_identifies_the_agent(tmp_path):
    output = "pacemaker-controld[2039]:  notice: r_dlm_start_0@red output [ /usr/lib/ocf/resource.d/pacemaker/controld: line 184: {} ]"
    [found] = findings(tmp_path, output.format("dlm_tool: command not found"))
    assert found.symptom == "agent-no-program"
    assert "dlm_tool" in found.title


def test_a_heading_and_its_first_entry_may_share_a_line(tmp_path):
    entry = (
        "httpd_start_0 on red 'not running' (7): call=190, status=complete, exit-reason='none', queued=0ms, exec=0ms"
    )
    [found] = findings(tmp_path, f"Failed actions: {entry}")
    assert found.title == "httpd could not start on red: it was not running right after its start"


def test_a_silent_answer_for_which_the_agent_has_one_reason_names_it(tmp_path):
    result = "Operation monitor for r_apache (ocf:heartbeat:apache) returned 1"
    trace = [" >  stderr: + printenv", " >  stderr: OCF_RESKEY_statusurl=http://localhost/server-status"]
    [found] = findings(tmp_path, result, *trace)
    assert found.title == "r_apache failed its monitor: its status page did not answer as expected"
    assert any("http://localhost/server-status" in step for step in found.remedy)


def test_the_output_of_a_start_explains_it_though_a_paste_names_the_resource_otherwise(tmp_path):
    head = "2026-11-23T02:01:35.10{}+05:30, notice, daemon, node01, pacemaker-controld[80]:,  notice: {}"
    [found] = findings(
        tmp_path,
        head.format(7, "Result of start operation for app_vip on node01: error ([findif] failed)"),
        head.format(
            8,
            "vip_start_0@node01 output [ ocf-exit-reason:More than 1 routes match 2001:db8::50/112. Unable to decide which route to use. ]",
        ),
    )
    assert (found.symptom, found.node) == ("ipaddr2-many-routes", "node01")


def test_an_agent_that_no_release_has_is_said_not_to_exist_with_the_name_that_is_meant(tmp_path):
    status = (
        "Stack: openais",
        "Current DC: node01 - partition with quorum",
        "Online: [ node01 ]",
        " web\t(ocf::heartbeat:{}):\tStopped",
        "Failed actions:",
        "    web_monitor_0 (node=node01, call=3, rc=5, status=complete): not installed",
    )
    found = findings(tmp_path, *(line.format("apache2") for line in status))[0]
    assert found.title == "web could not be probed on node01: resource-agents has no agent ocf:heartbeat:apache2"
    assert "ocf:heartbeat:apache." in found.cause
    found = findings(tmp_path, *(line.format("apache") for line in status))[0]
    assert found.title.endswith("its agent returned 5 (not installed)")
    assert "needs httpd or apache2" in found.cause
    assert not found.basis.names_cause


def test_what_ipmitool_answered_explains_a_fencing_of_which_no_result_is_shown(tmp_path):
    (tmp_path / "ipmitool.txt").write_text(
        "Set Chassis Power Control to Cycle failed: Command not supported in present state\n"
    )
    asked = "Nov 23 02:01:35 node01 pacemaker-controld[29]:  notice: Requesting fencing (reboot) targeting node node02"
    found = findings(tmp_path, asked)[0]
    assert (found.rule, found.symptom, found.node) == ("fencing-failed", "fence-power-state", "node02")
    assert found.title.startswith("node02 most likely could not be fenced")


def test_a_fencing_that_failed_is_not_said_to_have_worked_in_a_line_without_its_time(tmp_path):
    failed = "error: remote_op_done: Operation reboot of node02 by node01 for crmd.97@node01.e78eb9ba: No route to host"
    assert findings(tmp_path, failed)[0].title == "node02 could not be fenced: No route to host"
    assert findings(tmp_path, failed.replace("No route to host", "OK"))[0].title == "node02 was fenced"
    cman = "fence node02 dev 0.0 agent none result: error from ccs"
    assert "has no fence device for it" in findings(tmp_path, cman)[0].title


def test_a_file_system_that_no_process_uses_is_held_by_the_kernel(tmp_path):
    """The agent's own lines name no resource, only the directory."""
    lines = (
        "Nov 23 02:01:35 node01 lrmd: [692]: info: RA output: (fs_a:stop:stderr) umount: /srv/a: device is busy.",
        "Nov 23 02:01:35 node01 Filesystem[4065]: ERROR: Couldn't unmount /srv/a; trying cleanup with KILL",
        "Nov 23 02:01:35 node01 Filesystem[4065]: INFO: No processes on /srv/{} were signalled",
    )
    assert findings(tmp_path, *(line.format("a") for line in lines))[0].symptom == "filesystem-held-by-kernel"
    assert findings(tmp_path, *(line.format("b") for line in lines))[0].symptom != "filesystem-held-by-kernel"


def test_a_failure_without_a_time_is_older_than_the_status_that_lists_it(tmp_path):
    found = findings(
        tmp_path,
        "Last updated: Mon Nov 23 02:01:35 2026",
        "Current DC: node02 - partition with quorum",
        "Node node02: standby",
        "Online: [ node01 ]",
        " fs_a\t(ocf::heartbeat:Filesystem):\tStopped",
        "Failed actions:",
        "    fs_a_start_0 (node=node01, call=14, rc=1, status=complete): unknown error",
    )[0]
    assert "fs_a is not running anywhere. node02 is in standby." in found.cause
    assert "$ crm node online node02" in lines_of(planned(tmp_path))


def test_a_clone_that_the_status_names_alone_does_not_run_twice(tmp_path):
    findings(
        tmp_path,
        "Online: [ node01 node02 ]",
        " Master/Slave Set: ms_data",
        "     Masters: [ node01 ]",
        "     Slaves: [ node02 ]",
        "ms ms_data g_data",
    )
    with data_of(tmp_path) as data:
        assert {outage.trouble for outage in undated_service_state(data).outages} <= {"not monitored"}


def test_a_fence_agent_that_was_run_by_hand_is_known_by_its_command(tmp_path):
    printed = "2026-11-23 02:01:35,123 ERROR: Failed: Unable to obtain correct plug status or plug is not available"
    found = findings(tmp_path, "[root@node01 ~]# fence_ipmilan -a 192.0.2.9 -l admin -o status", printed)[0]
    assert found.symptom == "fence-board-no-state"
    assert findings(tmp_path, printed)[0].symptom == "fence-plug"


def test_an_error_of_the_shell_in_a_script_of_haresources_needs_no_other_line(tmp_path):
    paste = tmp_path / "paste.txt"
    paste.write_text("/etc/ha.d/resource.d/drbddisk: line 12: drbdadm: command not found\n")
    with data_of(paste) as data:
        assert findings_of(data)[0].symptom == "agent-no-program"


def test_a_part_of_the_configuration_does_not_prove_that_there_is_no_fence_device(tmp_path):
    (tmp_path / "part.crm").write_text('primitive p_ping ocf:pacemaker:ping \\\n  params host_list="192.0.2.1"\n')
    status = ["Online: [ red blue ]", "", "Full list of resources:", "", " p_ping\t(ocf::pacemaker:ping):\tStopped", ""]
    failed = "    p_ping_monitor_0 on red 'invalid parameter' (2): call=23, status=complete, queued=200ms, exec=0ms"
    rules = [found.rule for found in findings(tmp_path, *status, "Failed actions:", failed)]
    assert (rules[0], "fencing-unconfigured" in rules) == ("agent-misconfigured", False)
    with (tmp_path / "part.crm").open("a") as whole:
        whole.write("property cib-bootstrap-options: dc-version=1.1.10 stonith-enabled=true\n")
    assert "fencing-unconfigured" in [found.rule for found in findings(tmp_path, *status, "Failed actions:", failed)]


@pytest.mark.parametrize(("routed", "asked"), [(["eth1"], "eth1"), (["eth1", "eth2"], "INTERFACE")])
def test_another_holder_of_an_address_is_asked_for_on_the_only_interface_in_its_segment(tmp_path, routed, asked):
    (tmp_path / "red").mkdir()
    (tmp_path / "red/crm.txt").write_text("primitive vip IPaddr2 params ip=192.0.2.50 op monitor interval=10s\n")
    routes = [f"192.0.2.0/24 dev {name} proto kernel scope link src 192.0.2.1{name[-1]}\n" for name in routed]
    (tmp_path / "red/ip_route.txt").write_text("".join(routes))
    (tmp_path / "red/messages").write_text(
        "Nov 23 02:05:00 red IPaddr2(vip)[158]: ERROR: IPv4 address collision 192.0.2.50 [DAD]\n"
        "Nov 23 02:05:00 red pacemaker-controld[95]: notice: Result of start operation for vip on red: error\n"
    )
    assert f"$ arping -D -c 3 -I {asked} 192.0.2.50" in diagnosed(tmp_path)[0].remedy
