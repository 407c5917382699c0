"""The steps take account of what people and jobs did before and after a failure."""

import pytest

from tests.audit.clusters import ban, bundle, cib
from tests.placement.cibs import ONLINE, history, operation, state
from tests.support.timed_logs import line
from tests.vendors.vendor_clusters import NODES, report, result, sudo

pytestmark = pytest.mark.bulk

ALERT_LOG = "/u01/app/oracle/diag/rdbms/orcl/ORCL/trace/alert_ORCL.log"


def failed_restart(agent, log, traces=()):
    history = [result(10, "start", "app"), result(590, "stop", "app"), result(600, "start", "app", outcome="error")]
    return {
        "cib.txt": [NODES, f"primitive app {agent}"],
        "node01/messages": sorted([*history, *log]),
        "node01/vendor_traces.txt": ["# ha-report: vendor-traces", *traces],
    }


def oracle(log, *alerts):
    gave_up = line(599, "oracle(app)[5]: ERROR: oracle process not running: no output")
    traces = [f"==> {ALERT_LOG}", "2026-11-23T00:09:58.100000+00:00", *alerts]
    return failed_restart("oracle params sid=ORCL", [*log, gave_up], traces)


def job(second, name):
    return line(second, f"systemd[1]: Started {name}.service - Nightly work.")


@pytest.mark.parametrize(("writer", "is_of_agent"), [("tally(app)", True), ("tally", False)])
def test_only_the_agent_asks_for_a_parameter_of_the_resource(tmp_path, writer, is_of_agent):
    said = line(599, f"{writer}[5]: ERROR: parameter 'ledger' is not set")
    text = report(tmp_path, failed_restart("ocf:shop:tally", [said]))
    assert ("set ledger <VALUE>" in text) is is_of_agent
    assert ("in the service's own configuration" in text) is not is_of_agent


@pytest.mark.parametrize(("directory", "is_blamed"), [("/data/ora", True), ("/data/mail", False)])
def test_a_locked_data_file_leads_to_the_job_that_names_its_directory(tmp_path, directory, is_blamed):
    files = oracle(
        [job(500, "vault"), line(501, f"vault[8]: reading {directory}")],
        "ORA-01157: cannot identify/lock data file 7",
        "ORA-01110: data file 7: '/data/ora/shop.dbf'",
        "ORA-27086: unable to lock file - already in use",
        "Linux-x86_64 Error: 11: Resource temporarily unavailable",
    )
    text = report(tmp_path, files)
    assert "another process holds the lock on /data/ora/shop.dbf" in text
    assert "can read and write" not in text
    assert ("Review what vault.service did" in text) is is_blamed


@pytest.mark.parametrize(("directory", "is_named"), [("dev/shm", True), ("mnt", False)])
def test_a_change_that_is_typical_of_an_error_is_named(tmp_path, directory, is_named):
    remount = sudo(300, "root", f"/usr/bin/mount -o remount,size=1G /{directory}")
    text = report(tmp_path, oracle([remount], "ORA-00845: MEMORY_TARGET not supported on this system"))
    assert ("What changed kim ran sudo mount" in text) is is_named


@pytest.mark.parametrize(("units", "is_blamed"), [(["tidy"], True), (["tidy", "sweep"], False)])
def test_the_output_of_rm_belongs_to_the_only_running_unit(tmp_path, units, is_blamed):
    log = [
        *(job(300, unit) for unit in units),
        line(300.5, "rm[8]: removed '/srv/books/ledger'"),
        line(599, "tally(app)[5]: ERROR: cannot open /srv/books/ledger: No such file or directory"),
    ]
    assert ("Review what" in report(tmp_path, failed_restart("ocf:shop:tally", log))) is is_blamed


@pytest.mark.parametrize(("address", "is_explained"), [("192.0.2.5", True), ("192.0.2.50", False)])
def test_no_search_is_advised_for_a_known_removal_of_an_address(tmp_path, address, is_explained):
    log = [
        result(10, "start", "vip"),
        sudo(595, "root", f"/usr/sbin/ip addr del {address}/24 dev eth0"),
        result(600, "monitor", "vip", outcome="not running"),
    ]
    configuration = [NODES, "primitive vip IPaddr2 params ip=192.0.2.5 op monitor interval=10"]
    text = report(tmp_path, {"cib.txt": configuration, "node01/messages": log})
    assert ("only through the cluster" in text) is is_explained
    assert ("promote_secondaries" in text) is not is_explained


def cleaned_up(second, node):
    return line(second, f"pacemaker-attrd[9]:  notice: Setting fail-count-app#start_0[{node}]: INFINITY -> (unset)")


@pytest.mark.parametrize(("mode", "step"), [("750", "Plan a test on node02"), ("700", "Check that the same repair")])
def test_a_repair_that_the_logs_show_on_both_nodes_only_needs_a_test(tmp_path, mode, step):
    repair = [sudo(650, "root", "/usr/bin/chmod 750 /srv/books"), cleaned_up(660, "node01"), cleaned_up(660, "node02")]
    error = "tally(app)[5]: ERROR: cannot open /srv/books: Permission denied"
    files = failed_restart("ocf:shop:tally", [line(599, error), *repair, result(665, "start", "app")])
    files["node02/messages"] = [
        line(604, error, "node02"),
        result(605, "start", "app", "node02", "error"),
        result(606, "stop", "app", "node02"),
        sudo(652, "root", f"/usr/bin/chmod {mode} /srv/books").replace("node01", "node02"),
    ]
    assert step in report(tmp_path, files)


@pytest.mark.parametrize("has_run_since", [True, False])
def test_the_end_of_a_ban_is_offered_if_the_node_has_overcome_its_failure(tmp_path, has_run_since):
    failed, count = history("app", operation("app", "start", rc=1)), {"fail-count-app#start_0": "INFINITY"}
    states = [state("node01", ONLINE, failed, **count), state("node02", ONLINE)]
    bundle(tmp_path, cib(constraints=ban("node02", name="cli-ban-app-on-node02"), states=states))
    log = [result(10, "start", "app", "node02", "error"), cleaned_up(60, "node02")]
    if has_run_since:
        log.append(result(70, "start", "app", "node02"))
    log += [result(9000, "stop", "app", "node02"), result(9005, "start", "app", outcome="error")]
    log.append(result(9006, "stop", "app"))
    text = report(tmp_path, {"node01/messages": log})
    assert ("crm_resource --resource app --clear" in text) is has_run_since
