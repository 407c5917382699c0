"""The possible causes of a symptom are confirmed, ruled out or left open, and only a confirmed one is fixed."""

import json
from itertools import takewhile

import pytest

from ha_report.diagnosis.probes.row_tests import TESTS
from ha_report.knowledge.schema import SCHEMA
from ha_report.results.finding_wording import Aspect
from ha_report.results.step import commands_in
from tests.knowledge.manual import CANDIDATES, ran, written
from tests.support.cluster_data import diagnosed

PROPERTIES = "property cib-bootstrap-options: stonith-enabled=true\n"
RESOURCES = (
    "node 1: node01\nnode 2: node02\n"
    "primitive fs Filesystem params device=/dev/vg/data directory=/srv fstype=xfs\n"
    "primitive db mysql params datadir=/srv/mysql\n"
)
NO_DATA = "Datadir /srv/mysql doesn't exist"
NO_QUERY = "Connection error occurred while executing the psql command."
NO_LOGIN = "psql: error: fe_sendauth: no password supplied"


def result(resource, operation, words, node="node01", second=35):
    return (
        f"Nov 23 02:01:{second} {node} pacemaker-controld[96]:  notice: Result of {operation} operation for {resource}"
        f" on {node}: {words}\n"
    )


def failed(agent, *messages, resource="db", operation="start", node="node01"):
    lines = (f"Nov 23 02:01:35 {node} {agent}({resource})[158]: ERROR: {message}\n" for message in messages)
    return "".join(lines) + result(resource, operation, "error", node)


@pytest.fixture
def found(tmp_path):
    def found(log, **files):
        for name, text in {"messages": log, **files}.items():
            written(tmp_path / "node01" / name, text)
        return next(finding for finding in diagnosed(tmp_path) if finding.symptom)

    return found


def said(finding, aspect):
    return " ".join(part.sentence for part in finding.wording.parts if part.aspect is aspect)


def effects(finding):
    assert any(step.is_clean_up for step in finding.steps)
    return {command.effect for command in commands_in(takewhile(lambda step: not step.is_clean_up, finding.steps))}


def test_words_confirm_a_cause_and_give_its_values(found):
    lines = ("depth=0 CN = pay.example", "verify error:num=10:certificate has expired", "notAfter=Mar 1 08:00:00 2026")
    finding = found(failed("gateway", *lines))
    assert finding.title.endswith("the TLS certificate of pay.example has expired")
    assert "valid until Mar 1 08:00:00 2026" in finding.cause
    assert finding.remedy[0].startswith("Renew the certificate of pay.example")
    assert said(finding, Aspect.OPEN) == ""


def test_without_the_words_no_cause_is_guessed_and_none_is_fixed(found):
    finding = found(failed("gateway", "SSL: certificate verify failed"))
    assert "expired" not in finding.title
    assert said(finding, Aspect.OPEN) == ""
    assert "Renew" not in " ".join(finding.remedy)


def test_another_line_of_the_operation_decides_and_is_quoted(found):
    finding = found(failed("pgsql", NO_LOGIN, NO_QUERY))
    assert (finding.symptom, finding.confidence) == ("pgsql-not-asked", "certain")
    assert "asks for a password" in finding.title
    assert "no password supplied" in finding.cause


def test_more_time_is_not_advised_for_a_cause_that_time_does_not_cure(found):
    log = failed("pgsql", NO_LOGIN, NO_QUERY).replace("node01: error", "node01: Timed Out after 20s")
    finding = found(log)
    assert finding.title.startswith("db could not start on node01: pg_hba.conf asks")


def test_each_node_has_its_own_cause(tmp_path):
    written(tmp_path / "node01/messages", failed("pgsql", NO_LOGIN, NO_QUERY))
    written(tmp_path / "node02/messages", failed("pgsql", "sorry, too many clients already", NO_QUERY, node="node02"))
    titles = {finding.node: finding.title for finding in diagnosed(tmp_path) if finding.symptom}
    assert "password" in titles["node01"]
    assert "all connections are in use" in titles["node02"]


@pytest.mark.parametrize(("later", "is_asked"), [("", True), (result("db", "stop", "ok", second=40), False)])
def test_a_stopped_server_is_not_asked(found, later, is_asked):
    finding = found(failed("pgsql", NO_QUERY, operation="monitor") + later)
    assert ("SELECT 1" in " ".join(finding.remedy)) is is_asked
    assert ("Query the server" in " ".join(finding.remedy)) is is_asked
    assert any("tail" in step for step in finding.remedy)


def test_a_missing_order_is_confirmed_and_added(found):
    finding = found(failed("mysql", NO_DATA), crm=RESOURCES + PROPERTIES)
    assert "on node01: the cluster starts db without the file system" in finding.title
    assert "$ crm configure order fs-before-db Mandatory: fs:start db:start" in finding.remedy
    assert "$ crm configure colocation db-with-fs inf: db fs" in finding.remedy


def test_only_the_missing_constraint_is_added(found):
    finding = found(failed("mysql", NO_DATA), crm=f"{RESOURCES}colocation c inf: db fs\n{PROPERTIES}")
    assert [step.split()[3] for step in finding.remedy if step.startswith("$ crm configure")] == ["order"]


def test_a_group_in_the_wrong_order_gets_no_constraint(found):
    finding = found(failed("mysql", NO_DATA), crm=f"{RESOURCES}group g db fs\n{PROPERTIES}")
    assert "Move db after fs" in finding.remedy[0]
    assert effects(finding) == {"reads"}


def test_a_volume_group_provides_a_device(found):
    log = failed("Filesystem", "Couldn't find device [/dev/vg/data]. Expected /dev/??? to exist", resource="fs")
    finding = found(log, crm=f"{RESOURCES}primitive lv LVM-activate params vgname=vg\n{PROPERTIES}")
    assert "lv provides /dev/vg/data, but nothing makes fs wait for it" in finding.cause


@pytest.mark.parametrize(
    ("more", "before", "fact"),
    [
        ("group g fs db\n", "", "db is configured to start after fs"),
        ("", result("fs", "start", "ok", second=10), "fs was running on node01 at that time"),
    ],
)
def test_a_cause_that_a_fact_contradicts_is_ruled_out(found, more, before, fact):
    finding = found(before + failed("mysql", NO_DATA), crm=RESOURCES + more + PROPERTIES)
    assert fact in said(finding, Aspect.RULED_OUT)
    assert "the cluster starts db" not in finding.title + said(finding, Aspect.OPEN)
    assert finding.remedy[1] == "$ namei -l /srv/mysql"


@pytest.mark.parametrize(("operation", "more"), [("probe", ""), ("start", "order o Mandatory: fs db\n")])
def test_a_missing_constraint_is_not_blamed_for_a_probe_or_without_the_runs_of_the_provider(found, operation, more):
    finding = found(failed("mysql", NO_DATA, operation=operation), crm=RESOURCES + more + PROPERTIES)
    assert "the cluster starts db" not in finding.title
    assert not any(step.startswith("$ crm configure") and "fs" in step.split() for step in finding.remedy)


def test_a_part_of_a_configuration_confirms_no_missing_constraint(found):
    finding = found(failed("mysql", NO_DATA), crm=RESOURCES)
    assert "the cluster starts db" in said(finding, Aspect.OPEN)
    assert effects(finding) == {"reads"}


def test_a_path_is_not_wrong_if_it_works_on_another_node(found):
    finding = found(failed("mysql", NO_DATA) + result("db", "start", "ok", "node02", 40))
    assert "works on node02" in said(finding, Aspect.RULED_OUT)
    assert "path is wrong" not in said(finding, Aspect.OPEN)


@pytest.mark.parametrize(("mounted", "is_cause"), [("", True), ("/dev/vdb /srv xfs rw 0 0\n", False)])
def test_a_file_system_of_fstab_is_not_mounted(found, mounted, is_cause):
    fstab = "# ha-report: fstab\n/dev/vda / xfs defaults 0 0\n/dev/vdb /srv xfs defaults 0 0\n"
    finding = found(failed("mysql", NO_DATA), a=fstab, b=f"# ha-report: mounts\n/dev/vda / xfs rw 0 0\n{mounted}")
    assert ("because /srv is not mounted" in finding.title) is is_cause


@pytest.mark.parametrize(("options", "is_cause"), [("defaults", True), ("noauto", False)])
def test_fstab_mounts_what_the_cluster_should(found, options, is_cause):
    log = failed("Filesystem", "mount: /srv: /dev/vdb already mounted or mount point busy.", resource="fs")
    finding = found(log, a=f"# ha-report: fstab\n/dev/vdb /srv xfs {options} 0 0\n")
    assert ("/etc/fstab mounts it at boot" in finding.title) is is_cause


@pytest.mark.parametrize(("state", "is_cause"), [("enabled", True), ("disabled", False)])
def test_systemd_starts_the_server_at_boot(found, state, is_cause):
    log = failed("galera", "master galera instance started outside of the cluster's control")
    finding = found(log, a=f"# ha-report: unit-files\nmariadb.service {state}\nmysqld-exporter.service enabled\n")
    assert ("$ systemctl disable mariadb.service" in finding.remedy) is is_cause


@pytest.mark.parametrize(("more", "is_cause"), [("", True), ("postgresql@.service indirect\n", False)])
def test_the_unit_of_postgresql_that_debian_always_enables_is_not_blamed(found, more, is_cause):
    log = failed("pgsql", 'FATAL:  lock file "postmaster.pid" already exists')
    finding = found(log, a=f"# ha-report: unit-files\npostgresql.service enabled\n{more}")
    assert ("$ systemctl disable postgresql.service" in finding.remedy) is is_cause


@pytest.mark.parametrize(("name", "is_cause"), [("state", True), ("other", False)])
def test_a_denial_counts_only_for_the_same_file(found, name, is_cause):
    denial = f'Nov 23 02:01:35 node01 kernel: audit: avc:  denied  {{ write }} for comm="app" name="{name}"\n'
    finding = found(denial + failed("app", "open(/var/lock/state): Permission denied"))
    assert ("because SELinux" in finding.title) is is_cause


def test_the_row_of_a_daemon_states_no_cause_that_its_line_leaves_open(found):
    head = "Jun 18 10:15:12 node01 corosync[2799]:   [KNET  ] pmtud: "
    finding = found(f"{head}Aborting PMTUD process: Too many attempts.\n")
    assert "different MTUs" in said(finding, Aspect.OPEN)
    assert "Set the same MTU" not in " ".join(finding.remedy)
    finding = found(
        f"{head}possible MTU misconfiguration detected. kernel is reporting MTU: 9000 bytes for host 2 link 0\n"
    )
    assert finding.remedy[0].startswith("Set the same MTU on the interfaces of link 0")


def test_the_words_of_a_fence_agent_decide(found):
    head = "Nov 23 02:07:18 node01 pacemaker-fenced[90]:  warning: fence_ipmilan[266] stderr: "
    finding = found(
        f"{head}[ > RAKP 2 HMAC is invalid ]\n{head}[ Error: Unable to establish IPMI v2 / RMCP+ session ]\n"
    )
    assert finding.title.endswith("because the password is wrong")


@pytest.mark.parametrize(("more", "step"), [(["queue is locked by pid 7"], "$ kill 7"), ([], "$ fuser -v /srv/q")])
def test_the_candidates_of_the_manual_work(tmp_path, more, step):
    written(tmp_path / "own/orders.toml", CANDIDATES)
    log = written(tmp_path / "messages", failed("orders", *more, "cannot open queue /srv/q"))
    shown = ran("show", "--knowledge", tmp_path / "own", log).stdout
    assert [each for each in ("$ kill 7", "$ fuser -v /srv/q") if each in shown] == [step]


@pytest.mark.parametrize(
    ("old", "new", "line"),
    [
        ("", "", " 1 symptom, no mistakes"),
        ("'locked by", "'(locked by", "13: words is not a regular expression"),
        ('"queue is locked', '"queue is held', "14: orders-no-queue: words does not match this example"),
        ('"reads"', '"changes"', "16: a check must only read"),
        ('"provider_not_first"', '"nothing"', "20: test must be one of"),
        ('test = "provider_not_first"', "", "21: fix needs words or a test"),
        ("after {provider}", "after {pid}", "21: note: orders-no-queue: {pid} is taken for a parameter"),
        (CANDIDATES[CANDIDATES.index("\n[[symptom.c") :], 'candidates = "x"', "10: the built-in lists of candidates"),
    ],
    ids=lambda text: text[:20],
)
def test_a_mistake_in_a_candidate_is_named_with_its_line(tmp_path, old, new, line):
    path = written(tmp_path / "own.toml", CANDIDATES.replace(old, new))
    assert ran("rules", "--check", path).stdout.startswith(f"{path}:{line}")


def test_the_schema_names_all_tests():
    assert json.loads(SCHEMA.read_text())["definitions"]["candidate"]["properties"]["test"]["enum"] == [*TESTS]
