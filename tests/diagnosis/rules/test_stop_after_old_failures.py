"""A service that stops in order is not explained by failures from which it, or another service, has recovered."""

from ha_report.diagnosis.engine import findings_of
from ha_report.incidents.all_incidents import incidents_of
from tests.reading.sources import write
from tests.support.cluster_data import data_of

STATUS = """\
Cluster Summary:
  * Stack: corosync
  * Current DC: red (version 2.1.5-a3f44794f94) - partition with quorum
  * Last updated: Mon May  4 10:03:00 2026
  * 2 nodes configured
  * 2 resource instances configured

Node List:
  * Node red: standby
  * Online: [ blue ]

Full List of Resources:
  * db	(ocf:heartbeat:Dummy):	 Stopped
  * shop	(ocf:heartbeat:Dummy):	 Started blue
"""


def result(time, operation, resource, outcome="ok"):
    text = f"Result of {operation} operation for {resource} on blue: {outcome}"
    return f"2026-05-04T{time}+00:00 blue pacemaker-controld[93]:  notice: {text}"


def fail_count(time, resource, before, after):
    text = f"Setting fail-count-{resource}#start_0[blue]: {before} -> {after}"
    return f"2026-05-04T{time}+00:00 blue pacemaker-attrd[91]:  notice: {text}"


def failed_start(time, resource, cleaned_up):
    return [
        result(time, "start", resource, "error"),
        fail_count(time, resource, "(unset)", "INFINITY"),
        result(time, "stop", resource),
        fail_count(cleaned_up, resource, "INFINITY", "(unset)"),
    ]


def cluster(folder, *, db_runs_again):
    log = [*failed_start("10:00:00", "db", "10:00:20"), *failed_start("10:01:00", "shop", "10:01:30")]
    if db_runs_again:
        log += [result("10:00:25", "start", "db"), result("10:02:00", "stop", "db")]
    log.append(result("10:02:50", "start", "shop"))
    write(folder, {"messages": "\n".join(sorted(log, key=lambda line: line[:19])) + "\n", "crm_mon.txt": STATUS})
    return data_of(folder)


def rules_that_keep_down(data):
    return [finding.rule for finding in findings_of(data) if "db" in finding.claim.outages]


def test_a_failed_start_is_over_once_a_start_has_worked_there(tmp_path):
    with cluster(tmp_path, db_runs_again=True) as data:
        assert rules_that_keep_down(data) == ["start-refused"]


def test_a_failed_start_without_a_later_start_still_explains_the_outage(tmp_path):
    with cluster(tmp_path, db_runs_again=False) as data:
        assert rules_that_keep_down(data) == ["unexplained"]


def test_a_stop_on_an_unknown_node_joins_no_other_incident(tmp_path):
    with cluster(tmp_path, db_runs_again=True) as data:
        lasting = [incident for incident in incidents_of(data) if incident.lasts]
        assert [{fact.resource for fact in incident.facts} - {None} for incident in lasting] == [{"db"}]
