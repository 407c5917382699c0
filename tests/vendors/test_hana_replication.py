"""HANA's replication: why there was a takeover or none, and which steps are safe at the end of the files."""

import re

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.replicas import replica_statements
from ha_report.views.build_report import build_report
from reports.exports.report_json import document_without_events
from reports.postmortem.as_markdown import render
from tests.support.cluster_data import data_of, diagnosed
from tests.support.timed_logs import line, logs, write
from tests.vendors.vendor_clusters import NODES, report, result, sudo

pytestmark = pytest.mark.bulk

SITES = {"node01": "EAST", "node02": "WEST"}
PRIMARY, SECONDARY = ("Promoted", "4:P", "PRIM"), ("Unpromoted", "4:S", "SOK")
FORMER, BEHIND = ("Stopped", "1:P", "SFAIL"), ("Unpromoted", "4:S", "SFAIL")
REGISTER = "procedure for hdbnsutil -sr_register"
STARTS = [result(10, "start", "hana"), result(10, "start", "hana", "node02"), result(20, "promote", "hana")]
CRASH = [result(600, "monitor", "hana", outcome="error"), result(602, "demote", "hana"), result(604, "stop", "hana")]
TAKEOVER = [*CRASH, result(620, "promote", "hana", "node02")]
RESTART = [*CRASH, result(610, "start", "hana"), result(620, "promote", "hana")]
LINK_DOWN = line(280, "kernel: igb 0000:01:00.1 eth2: NIC Link is Down", "node02")


def changed(second, old, new, name="sync_state"):
    return line(second, f"pacemaker-attrd[8]:  notice: Setting hana_ha1_{name}[node02]: {old} -> {new}")


def cluster(first, second, log=(), *, parameters="", angi=False, flag=""):
    """Return the files of a cluster, given the last state of each site."""
    rows, attributes, properties = [], [], []
    for (node, site), (role, roles, sync) in zip(SITES.items(), (first, second), strict=True):
        rows.append(f"    * {role}: [ {node} ]")
        own = {"site": site, "vhost": f"v{node}", "roles": "master1:master:worker:master"}
        if angi:
            values = {"lss": roles[0], "srr": roles[2], "srHook": sync, "srMode": "sync", "opMode": "logreplay"}
            properties += [f"hana_ha1_site_{name}_{site}={value}" for name, value in values.items()]
        else:
            own |= {"roles": f"{roles}:{own['roles']}", "sync_state": sync, "srmode": "sync", "op_mode": "logreplay"}
        attributes += [f"  * Node: {node}:", *(f"    * hana_ha1_{name}  : {value}" for name, value in own.items())]
    agent = "SAPHanaController" if angi else "SAPHana"
    return {
        "cib.txt": [
            NODES,
            f"primitive hana ocf:suse:{agent} params SID=HA1 InstanceNumber=03 {parameters} op monitor interval=60",
            "clone msl hana meta promotable=true",
            f"property cib-bootstrap-options: stonith-enabled=true {' '.join(properties)}",
        ],
        "crm_mon.txt": [
            "Cluster Summary:\n  * Current DC: node01 (version 2.1.5) - partition with quorum",
            "  * Last updated: Mon Nov 23 00:30:00 2026\n\nNode List:\n  * Online: [ node01 node02 ]\n",
            f"Full List of Resources:\n  * Clone Set: msl [hana] (promotable){flag}:",
            *rows,
            "\nNode Attributes:",
            *attributes,
        ],
        "messages": sorted([*STARTS, *log]),
    }


@pytest.mark.parametrize("angi", [False, True])
@pytest.mark.parametrize(
    ("sites", "former", "primary"), [((FORMER, PRIMARY), "node01", "node02"), ((PRIMARY, FORMER), "node02", "node01")]
)
def test_only_the_stopped_former_primary_is_registered(tmp_path, angi, sites, former, primary):
    text = report(tmp_path, cluster(*sites, angi=angi))
    assert f"discards any changes that only {former} has" in text
    assert f"HANA HA1 cannot fail over: {former} is not registered" in text
    assert f"register {former} as the secondary of {primary}, with {SITES[former]} as --name" in text


@pytest.mark.parametrize(("last_state", "is_saved"), [("SOK", False), ("SFAIL", True)])
def test_a_former_primary_is_backed_up_first_unless_its_secondary_was_in_sync(tmp_path, last_state, is_saved):
    log = [changed(100, "SFAIL", "SOK"), changed(300, "SOK", last_state), *TAKEOVER]
    [registering] = (
        finding
        for finding in diagnosed(write(tmp_path, cluster(FORMER, PRIMARY, log)))
        if REGISTER in str(finding.remedy)
    )
    assert ("Back up its data before it rejoins" in registering.remedy[0]) is is_saved


def test_a_completed_registration_is_reported_but_not_advised(tmp_path):
    log = [
        *TAKEOVER,
        line(629, "SAPHana(hana)[5]: WARNING: LPA: OLD primary needs manual registration (AUTOMATED_REGISTER='false')"),
        result(630, "start", "hana", outcome="not running"),
        result(631, "stop", "hana"),
        result(900, "start", "hana"),
    ]
    text = report(tmp_path, cluster(SECONDARY, PRIMARY, log))
    assert "it had to be registered as a secondary first" in text
    assert "running on node01, in sync (SOK)" in text
    assert "sr_register" not in text


@pytest.mark.parametrize(
    ("files", "words"),
    [
        (cluster(FORMER, FORMER), "hana"),
        (cluster(FORMER, ("Unpromoted", "4:P", "PRIM")), "Not promoted anywhere"),
        (cluster(PRIMARY, ("Unpromoted", "4:P", "SFAIL")), "runs as a primary on both node01 and node02"),
        (cluster(PRIMARY, FORMER, parameters="AUTOMATED_REGISTER=true"), "DUPLICATE_PRIMARY_TIMEOUT"),
        (cluster(PRIMARY, BEHIND), "cannot fail over: node02 is out of sync"),
        (cluster(PRIMARY, ("Stopped", "1:S", "SOK")), "no secondary is running on node02"),
        (cluster(PRIMARY, SECONDARY, parameters="PREFER_SITE_TAKEOVER=never"), "fail over: PREFER_SITE_TAKEOVER=never"),
        (cluster(PRIMARY, SECONDARY, flag=" (unmanaged)"), "the cluster is not managing it"),
    ],
)
def test_other_states_get_no_command_that_discards_data(tmp_path, files, words):
    text = report(tmp_path, files)
    assert words in text
    assert REGISTER not in text
    assert "sr_takeover" not in text


@pytest.mark.parametrize("angi", [False, True])
@pytest.mark.parametrize(
    ("sites", "log", "former", "behind"),
    [((FORMER, BEHIND), CRASH, "node01", "node02"), ((BEHIND, FORMER), TAKEOVER, "node02", "node01")],
)
def test_a_takeover_is_never_forced(tmp_path, angi, sites, log, former, behind):
    text = report(tmp_path, cluster(*sites, log, angi=angi))
    assert f"Repair HANA on {former}, as it has the latest data" in text
    assert f"all changes that {behind} has not received would be lost" in text
    assert "hdbnsutil -sr_takeover" not in text
    assert REGISTER not in text
    assert "1 of 1 resource" not in text


IN_SYNC, LOST = changed(30, "SFAIL", "SOK"), changed(300, "SOK", "SFAIL")


@pytest.mark.parametrize(
    ("log", "preference", "words"),
    [
        ([IN_SYNC, *TAKEOVER], "true", "node02 took over; it was in sync (SOK since 00:00:30)"),
        ([LOST, *TAKEOVER], "true", "although it had been out of sync (SFAIL since 00:05:00)"),
        ([LOST, *RESTART], "true", "could not take over, because it was out of sync (SFAIL since 00:05:00)"),
        ([LINK_DOWN, LOST, *RESTART], "true", "Shortly before the replication failed, kernel on node02 logged"),
        ([changed(300, "4:P:x", "1:P:x", "roles"), *RESTART], "true", "because it was not registered"),
        ([IN_SYNC, *RESTART], "false", "PREFER_SITE_TAKEOVER=false prefers a restart"),
        ([changed(608, "SOK", "SFAIL"), *RESTART], "true", "replication did not prevent a takeover"),
    ],
)
def test_a_past_recovery_is_judged_by_the_state_of_its_time(tmp_path, log, preference, words):
    sites = (SECONDARY, PRIMARY) if TAKEOVER[-1] in log else (PRIMARY, SECONDARY)
    text = report(tmp_path, cluster(*sites, log, parameters=f"PREFER_SITE_TAKEOVER={preference}"))
    assert words in text
    assert "force a takeover" not in text


@pytest.mark.parametrize(
    ("parameters", "sites", "log"),
    [
        pytest.param("", (PRIMARY, SECONDARY), RESTART, id="it is not set"),
        pytest.param("PREFER_SITE_TAKEOVER=false", (FORMER, SECONDARY), CRASH, id="nothing was restarted"),
    ],
)
def test_a_preference_is_blamed_only_for_a_restart_that_it_asks_for(tmp_path, parameters, sites, log):
    with logs(tmp_path, cluster(*sites, [IN_SYNC, *log], parameters=parameters)) as data:
        [statement] = replica_statements(data, incidents_of(data)[0])
    assert "replication did not prevent a takeover" in statement.text


def test_a_site_that_took_over_is_not_said_to_have_been_unable_to(tmp_path):
    with logs(tmp_path, cluster(SECONDARY, PRIMARY, [changed(300, "4:P:x", "1:P:x", "roles"), *TAKEOVER])) as data:
        assert not [each for each in replica_statements(data, incidents_of(data)[0]) if "could not" in each.text]


def test_the_past_state_of_angi_is_read_from_logged_diffs(tmp_path):
    pair = "cluster_property_set[@id='SAPHanaSR']/nvpair[@id='SAPHanaSR-hana_ha1_site_srHook_WEST']"
    diff = (
        "Diff: --- 0.7.0 2",
        "Diff: +++ 0.8.0 (null)",
        "+  /cib:  @epoch=8",
        f"+  /cib/configuration/crm_config/{pair}:  @value=SFAIL",
    )
    log = [line(300 + index / 100, f"pacemaker-based[6]:  info: {text}") for index, text in enumerate(diff)]
    text = report(tmp_path, cluster(PRIMARY, SECONDARY, [*log, *RESTART], angi=True))
    assert "because it was out of sync (SFAIL since 00:05:00)" in text


def test_a_replication_gap_is_reported_unless_the_secondary_was_stopped(tmp_path):
    log = [LINK_DOWN, LOST, changed(500, "SFAIL", "SOK")]
    text = report(tmp_path, cluster(PRIMARY, SECONDARY, log))
    assert "node02 was out of sync (SFAIL) from 00:05:00 to 00:08:20" in text
    assert "eth2: NIC Link is Down" in text
    log += [result(290, "stop", "hana", "node02"), result(450, "start", "hana", "node02")]
    assert "out of sync" not in report(tmp_path, cluster(PRIMARY, SECONDARY, log))


@pytest.mark.parametrize(
    ("command", "words"),
    [("HDB stop", "kim stopped it"), ("hdbnsutil -sr_disable", "kim ran hdbnsutil -sr_disable")],
)
def test_a_command_behind_the_back_of_the_cluster_is_named(tmp_path, command, words):
    log = [sudo(580, "ha1adm", f"/usr/sap/HA1/HDB03/{command}"), *TAKEOVER]
    assert f"{words} outside the cluster" in report(tmp_path, cluster(SECONDARY, PRIMARY, log))


def test_the_downtime_covers_a_slow_monitor(tmp_path):
    last = line(599.5, "SAPHana(hana)[5]: INFO: RA ==== end action monitor_clone with rc=1 (0.162.5) (200s)====")
    text = report(tmp_path, cluster(SECONDARY, PRIMARY, [sudo(380, "ha1adm", "HDB stop"), last, *TAKEOVER]))
    assert "Was down: msl, for 20 s to 5 min" in text
    assert "kim stopped it" in text


def test_the_downtime_covers_the_timeout_of_a_monitor_whose_run_time_is_not_known(tmp_path):
    files = cluster(SECONDARY, PRIMARY, TAKEOVER)
    files["cib.txt"] = [text.replace("interval=60", "interval=60 timeout=400") for text in files["cib.txt"]]
    assert "Was down: msl, for 20 s to 8.3 min" in report(tmp_path, files)


def test_the_postmortem_begins_with_the_reason_for_the_takeover(tmp_path):
    log = [sudo(580, "ha1adm", "HDB stop"), *TAKEOVER, result(610, "start", "hana", outcome="not running")]
    with data_of(write(tmp_path, cluster(FORMER, PRIMARY, log))) as data:
        text = render(build_report(data, findings_of(data), version=""))
    assert text.index("stopped it outside") < text.index("is not registered")


@pytest.mark.parametrize(
    ("level", "ending", "words"),
    [
        ("e", "signal 6", "allocation limit reached"),
        ("e", "status 1", "allocation limit reached"),
        ("e", "signal 11", "hdbindexserver crashed (SIGSEGV)"),
        ("i", "status 1", "hdbindexserver exited"),
    ],
)
def test_an_error_in_the_traces_explains_an_exit_but_not_a_crash(tmp_path, level, ending, words):
    files = cluster(SECONDARY, PRIMARY, TAKEOVER)
    files["node01/messages"] = files.pop("messages")
    files["node01/vendor_traces.txt"] = [
        "# ha-report: vendor-traces",
        "==> /usr/sap/HA1/HDB03/node01/trace/daemon_node01.30300.000.trc",
        f"[12]{{-1}}[-1/-1] 2026-11-23 00:09:40.100000 {level} Basis  A.cpp(00100) : allocation limit reached",
        f"[12]{{-1}}[-1/-1] 2026-11-23 00:09:42.100000 i Daemon  B.cpp(00100) : hdbindexserver exited with {ending}",
    ]
    assert words in diagnosed(write(tmp_path, files))[0].title


def test_a_link_without_a_carrier_is_named_but_not_an_idle_bridge(tmp_path):
    links = [
        f"{number}: {name}: <NO-CARRIER,BROADCAST,UP> mtu 1500\n    inet 10.0.{number}.1/24 scope global {name}"
        for number, name in ((2, "eth2"), (3, "virbr0"))
    ]
    text = report(tmp_path, cluster(PRIMARY, BEHIND) | {"node02/ip_addr.txt": links})
    assert "eth2 on node02 has no carrier" in text
    assert "virbr0 on" not in text


def test_the_export_has_the_periods_of_each_site(tmp_path):
    with data_of(write(tmp_path, cluster(PRIMARY, SECONDARY, [LOST, changed(500, "SFAIL", "SOK")]))) as data:
        periods = document_without_events(build_report(data, [], version=""))["copies"]
    (lapse,) = (row for row in periods if row["reported"] == "SFAIL")
    assert (lapse["node"], lapse["from"][11:19], lapse["to"][11:19]) == ("node02", "00:05:00", "00:08:20")
    last = [(row["node"], row["state"]) for row in periods if row["lasts"]]
    assert last == [("node01", "primary"), ("node02", "in sync")]


def scale_out(second, states):
    """Return two sites with a worker each, and the properties of SAPHanaSR-ScaleOut."""
    files = cluster(PRIMARY, second, angi=True)
    states += " site_mns_EAST=node01 site_mns_WEST=node02"
    kept = re.sub(r" hana_ha1_site_(srHook|srMode|opMode)\S+", "", files["cib.txt"].pop())
    files["cib.txt"] += [" hana_ha1_".join([kept, *states.split()]), "node 3: node03", "node 4: node04"]
    status = "\n".join(files["crm_mon.txt"]).replace("node01 node02 ]", "node01 node02 node03 node04 ]")
    files["crm_mon.txt"] = [status.replace("(promotable):", "(promotable):\n    * Unpromoted: [ node03 node04 ]")]
    for node, site in (("node03", "EAST"), ("node04", "WEST")):
        files["crm_mon.txt"].append(f"  * Node: {node}:\n    * hana_ha1_site  : {site}")
    return files


@pytest.mark.parametrize(
    ("second", "states", "words"),
    [
        (SECONDARY, "glob_sync_state=SOK", "running on node02, in sync (SOK)"),
        (BEHIND, "glob_sync_state=SOK glob_srHook=SFAIL", "spare: hana on node02 may be out of sync (srHook: SFAIL"),
        (BEHIND, "glob_sync_state=SFAIL site_srHook_WEST=SWAIT", "cannot fail over: node02 is out of sync"),
        (FORMER, "glob_sync_state=SFAIL", "with WEST as --name"),
    ],
)
def test_a_scale_out_site_is_judged_once_by_its_name_server(tmp_path, second, states, words):
    assert words in report(tmp_path, scale_out(second, states))


def test_a_refused_takeover_does_not_pass_for_the_reason_why_the_primary_was_lost(tmp_path):
    lost = line(600, "pacemaker-controld[9]:  notice: Node node01 state is now lost", "node02")
    files = cluster(("Stopped", "4:P", "PRIM"), BEHIND, [changed(300, "SOK", "SFAIL"), lost])
    offline = "Online: [ node02 ]\n  * OFFLINE: [ node01 ]"
    status = "\n".join(files["crm_mon.txt"]).replace("Online: [ node01 node02 ]", offline)
    files["crm_mon.txt"] = [status.replace("DC: node01", "DC: node02")]
    with data_of(write(tmp_path, files)) as data:
        text = render(build_report(data, findings_of(data), version="1"))
    fault, _, rest = text.partition("No instance of hana is promoted: node02 is out of sync")
    assert "| Cause | node02 lost contact with node01" in fault
    assert "out of sync" not in fault
    assert "To be completed" in rest.splitlines()[0]


def test_a_hook_that_the_polling_contradicts_is_no_all_clear(tmp_path):
    files = cluster(PRIMARY, BEHIND)
    files["cib.txt"][-1] += "hana_ha1_site_srHook_WEST=SOK"
    text = report(tmp_path, files)
    assert "may be out of sync (srHook: SOK, sync_state: SFAIL)" in text
    assert "The cluster may still promote it" in text


def test_an_automatic_registration_needs_the_failed_start_cleaned_up(tmp_path):
    log = [*TAKEOVER, result(630, "start", "hana", outcome="not running"), result(631, "stop", "hana")]
    files = cluster(FORMER, PRIMARY, log, parameters="AUTOMATED_REGISTER=true")
    failed = "  * hana start on node01 returned 'not running' at Mon Nov 23 00:10:30 2026"
    files["crm_mon.txt"] += ["\nFailed Resource Actions:", failed]
    assert "can destroy data] $ crm_resource --cleanup --resource hana --node node01" in report(tmp_path, files)


def test_a_secondary_in_sync_that_may_not_be_promoted_is_not_called_a_spare(tmp_path):
    files = cluster(PRIMARY, SECONDARY)
    assert "Secondary of HANA HA1: running on node02" in report(tmp_path, files)
    files["crm_mon.txt"].append("    * master-hana  : -INFINITY")
    text = report(tmp_path, files)
    assert "No replica to take over: hana" in text
    assert "Secondary of HANA HA1" not in text
