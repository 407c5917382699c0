"""PostgreSQL's login is broken on two nodes.  Both get the same cause, and a repair that was made is not asked for."""

import pytest

from tests.incidents.pacemaker_lines import said
from tests.reports.postmortem import shop_cluster
from tests.reports.postmortem.shop_cluster import BACK, FAILED_ON_SPARE, failed_restart, operation, sudo
from tests.support.outputs import form_row, printed, unwrapped
from tests.support.timed_logs import line

PGSQL = [text.replace("Dummy", "pgsql") for text in shop_cluster.CONFIGURATION]
REFUSED = 'psql: error: connection to server on socket "/tmp/.s.PGSQL.5432" failed: '
STARTING = "FATAL: the database system is starting up"
LOGIN_FAILS = "fe_sendauth: no password supplied"
NO_QUERY = "Connection error (connection to the server went bad) occurred while executing the psql command."


def start_in_vain(second, node, *answers):
    log = [said(second, f"Requesting local execution of start operation for shop on {node}", node=node)]
    for later, answer in enumerate(answers, second + 2):
        log += [line(later, f"pgsql(shop)[5]: WARNING: {text}", node) for text in (REFUSED + answer, NO_QUERY)]
    timeout = f"Result of start operation for shop on {node}: Timed Out after 20s"
    return [*log, said(second + 20, timeout, node=node), *operation(second + 21, "stop", node)]


def cleared(second, node):
    return said(second, f"Setting fail-count-shop#start_0[{node}]: INFINITY -> (unset)", "attrd", node="node02")


@pytest.mark.parametrize(("answers", "is_login"), [((STARTING, LOGIN_FAILS), True), ((STARTING,), False)])
def test_a_stale_process_id_does_not_hide_the_answers_to_a_waiting_agent(tmp_path, answers, is_login):
    stale = "pgsql(shop)[5]: ERROR: command failed: runuser postgres -c cd /srv/pg; kill -s 0 250 >/dev/null 2>&1"
    ended = "shop start (call 8, PID 5) could not be executed: Timed Out (execution time 20.015s)"
    log = [*operation(990, "stop", "node01"), line(1001, stale, "node02"), *start_in_vain(1000, "node02", *answers)]
    log += [said(1020, text, "execd", node="node02") for text in ("shop_start_0[5] timed out after 20000ms", ended)]
    text = unwrapped(printed("show", shop_cluster.bundle(tmp_path, *log, configuration=PGSQL)))
    assert ("asks for a password that the agent does not have" in text) is is_login
    assert ('pg_hba.conf on every node: "local all postgres peer"' in text) is is_login


@pytest.mark.parametrize("has_started", [True, False])
def test_a_login_that_has_since_worked_needs_no_repair(tmp_path, has_started):
    log = [*operation(990, "stop", "node01"), *start_in_vain(1000, "node01", LOGIN_FAILS), cleared(1198, "node01")]
    log += operation(1200, "start", "node01") * has_started
    text = unwrapped(printed("show", "--all", shop_cluster.bundle(tmp_path, *log, configuration=PGSQL)))
    assert "asks for a password" in text
    assert (".pgpass" in text) is not has_started


@pytest.mark.parametrize("is_spare_repaired", [True, False])
def test_a_spare_that_got_the_repair_is_only_untested(tmp_path, is_spare_repaired):
    error = line(1002, "Dummy(shop)[5]: ERROR: cannot parse /etc/shop.conf", "node01")
    other_error = line(1006, "Dummy(shop)[5]: ERROR: gave up on /etc/shop.conf after 3 attempts", "node02")
    repairs = [sudo(1190, "vi /etc/shop.conf", "node01"), cleared(1198, "node01"), cleared(1220, "node02")]
    repairs += [sudo(1210, "vi /etc/shop.conf", "node02")] * is_spare_repaired
    log = *failed_restart(1000), error, *FAILED_ON_SPARE, other_error, *repairs, *BACK
    row = form_row(shop_cluster.postmortem(shop_cluster.bundle(tmp_path, *log)), "Still open")
    assert ("The repair of shop on node02 is untested" in row) is is_spare_repaired
