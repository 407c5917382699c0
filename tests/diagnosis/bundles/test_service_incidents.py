"""Incidents of real services on the lab, reduced to the files that matter.  The expectations are model-labelled."""

import re
from functools import cache

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.history.changes.all_changes import changes_of
from ha_report.reading.read_sources import read_cluster_data
from tests.support.cluster_data import clues, data_of
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

# The end of the first finding's title, and words of its first step.
CAUSES = {
    "binlog-owner": (
        "files in /var/lib/beanstalkd belong to root instead of beanstalkd",
        "the owner of the files in /var/lib/beanstalkd",
    ),
    "full-spool-hung-stop": ("/var/spool/shop/journal: No space left on device", "/var/spool/shop"),
    "logrotate-signal": ("each failure came just after the scheduled job logrotate ran", "/etc/logrotate.d/shop"),
    "maintenance-forgotten": ("shows it as started: the cluster is in maintenance", "hand it back to the cluster"),
    "memcached-listen-drift": ("as cache listens on 127.0.0.1 only", "Make cache listen on 192.168.200.50"),
    "nats-new-option": ('unknown field "logfile_max_num"', "line 3 of /etc/nats-server.conf"),
    "nginx-module-removed": ("the package libnginx-mod-stream was removed", "Install libnginx-mod-stream"),
    "order-missing": ("as no order constraint makes it wait", "Make billing start after db"),
    "pg-old-setting-new-edit": ("cannot get the shared memory", "huge_pages = try"),
    "postfix-vip-renumbered": ("ip of vip was changed to 192.168.200.55", "line 4 of /etc/postfix/main.cf"),
    "rsync-port-taken": ("its port 873 is already in use by rsync", "If it has a unit, disable that too"),
    "squid-swap-dirs": ("/var/spool/squid/00 is missing", "the program itself advises: \"Run 'squid -z'"),
}


@cache
def findings(name):
    bundle = ROOT / f"tests/data/services/{name}.tar.xz"
    with read_cluster_data([str(bundle)], None, lambda _line: None, jobs=1) as (data, _):
        return findings_of(data)


@pytest.mark.parametrize("name", CAUSES)
def test_the_first_finding_names_the_cause_and_its_first_step_acts_on_it(name):
    first, (title, step) = findings(name)[0], CAUSES[name]
    assert title in first.title
    assert step in first.remedy[0]
    assert not [step for step in first.remedy if "| less" in step or "--validate" in step or "Fix the error" in step]


def test_a_file_in_the_way_of_a_monitor_and_a_stop_is_one_finding():
    [finding] = [
        each for each in findings("earlier-one-is-over") if each.resource == "conf" and each.severity == "error"
    ]
    assert (finding.symptom, len(finding.claim.failures)) == ("symlink-file-in-the-way", 2)
    assert "conf is blocked on node01" in finding.cause


def test_a_failed_monitor_and_the_stop_that_followed_it_are_one_finding():
    [finding] = [
        each for each in findings("full-spool-hung-stop") if each.resource == "ledger" and each.severity == "error"
    ]
    assert "could not stop" in finding.title
    assert re.search(r"health check[^.]* on node01[^.]*, for the same reason", finding.cause)


def test_an_edit_for_another_resource_is_not_listed():
    cause = findings("earlier-one-is-over")[0].cause
    assert "edited /etc/shop/batch.conf" in cause
    assert "nginx" not in cause


def test_a_recent_edit_is_no_cause_where_a_message_gives_a_reason_and_the_other_file_is_named():
    first = findings("pg-old-setting-new-edit")[0]
    assert "postgresql.conf" not in first.title
    assert "postgresql.auto.conf" in first.remedy[0]


def test_entries_of_one_owner_count_whatever_their_mode_is():
    assert "root owns 2 of the entries" in findings("binlog-owner")[0].cause


def test_the_command_that_stopped_an_unmonitored_service_is_named():
    assert "ran sudo systemctl stop tinyproxy" in findings("maintenance-forgotten")[0].cause


def test_a_start_that_was_repaired_gets_no_steps_of_the_repair():
    [web] = [each for each in findings("earlier-one-is-over") if each.resource == "web" and each.severity == "error"]
    [step] = web.remedy
    assert step == (
        "web has since started on node02. Plan a test on node01, which got the same repair"
        " (oncall edited /etc/nginx/nginx.conf)."
    )


def test_more_time_is_not_advised_for_a_service_that_gave_up():
    assert not [step for each in findings("squid-swap-dirs") for step in each.remedy if "timeout" in step]


def test_a_new_ctime_of_a_directory_of_the_system_is_no_change():
    with read_cluster_data([str(ROOT / "tests/data/services/nats-new-option.tar.xz")], None, print, jobs=1) as (
        data,
        _,
    ):
        changed = {change.subject for change in changes_of(data)}
    assert "/etc/nats-server.conf" in changed
    assert "/etc" not in changed


@pytest.mark.parametrize(
    ("name", "title", "done"),
    [
        ("slapd-schema", "could not start", "corp.schema"),
        ("tomcat-keystore-password", "keystore password was incorrect", "oncall"),
    ],
)
def test_a_change_that_no_message_names_is_evidence_and_no_cause(name, title, done):
    with data_of(ROOT / f"tests/data/services/{name}.tar.xz") as data:
        first = findings_of(data)[0]
        assert title in first.title
        assert not first.basis.names_cause
        assert done in clues(data, first, "done") + clues(data, first, "differs")
