"""Sentences that a report once got wrong, or left out."""

import json
import re
from pathlib import Path

import pytest

from tests.commands.sharing import written
from tests.faults.inputs import output_of, result_of
from tests.support.outputs import printed

pytestmark = pytest.mark.bulk


def whole_bundle(*row):
    return pytest.param(*row, marks=pytest.mark.sweeps, id=row[0])


def small(*row):
    return pytest.param(*row, id=row[0])


@pytest.mark.parametrize(
    ("name", "command", "true", "false"),
    [
        small("audit-cut-cib-all-clear", "audit cut.xml", "cut", "(?m)^Nothing was found that stands"),
        small("audit-files-of-one-node", "audit in", "(?i)failover", "(?m)^Will fail: If"),
        small("cut-crm-mon-nothing-is-down", "show -b crm_mon.txt", "state not known", "(?m)^Nothing is down"),
        small("firewall-allow-list-blamed", "show in", "node02", "A firewall rule on|Remove that rule"),
        small("from-in-other-zone-than-shown", "list in --from 2026-12-30T08:55", r"\+09|UTC", "no incident in these"),
        small("hana-automatic-register-no-cleanup", "show -a in", r"\$ .*(cleanup|refresh)", "nothing to do"),
        small("manual-confirmation", "show messages", "(?i)confirm|by hand", " a fenced it"),
        small("pacemaker-env-quoted-as-log", "show -b in", r"(?m)^Down now: .*\(only shop\)", "(log says|said): .?#"),
        small("path-cut-at-space", "show -a nginx", "nginx", "[ \"']/nginx.conf"),
        small("path-cut-at-space", "show -a unit", "read-only", "ReadWritePaths=/var/lib[^/]|/var/lib (is )?read-only"),
        small("timeout-raised-since", "show cib.xml", "timed out", "after 600 s|timeout=1200s"),
        whole_bundle(
            "busy/01-vip-no-subnet",
            "show in",
            "vip_portal_ext",
            "ln_portal_conf ngx_portal vip_portal_ext|vip_portal_ext[^.]{0,40}(after ngx_portal|(at|to) the end of)",
        ),
        whole_bundle("desk/hana-sfail-no-takeover", "list in", "out of sync", r"12:20:56 +\d\d s .*was out of sync"),
        whole_bundle("standbys/06-pg-setting-raised-on-primary-only", "show in", "max_locks", "(?m)^ +09:5[67]:"),
    ],
)
def test_the_screen_says_what_is_true_and_not_what_is_false(given, name, command, true, false):
    given(name)
    screen = result_of(*command.split()).output
    assert re.search(true, screen), screen
    assert not re.search(false, screen), screen


def test_files_with_the_line_ends_of_windows_give_the_same_cause(given):
    given("crlf-paths-ignored")
    screen = output_of("show", "--brief", "in")
    for path in Path("in").glob("*/*"):
        path.write_bytes(path.read_bytes().replace(b"\n", b"\r\n"))
    assert "instead of shop:root" in screen
    assert "instead of shop:root" in output_of("show", "--brief", "in")


@pytest.mark.parametrize(
    "line",
    [
        "pacemaker-controld[1510]: error: Local feature set (3.19.5) is incompatible with DC's (3.20.1)",
        "pacemaker-fenced[1506]: error: Ignoring watchdog fence device without fencing-watchdog-timeout set",
        "pacemaker-fenced[1506]: error: pcmk_host_map: Malformed mapping 'node01'",
        "pacemaker-schedulerd[1509]: error: Ignoring <primitive> resource 'web' because configuration is invalid",
        "sbd[800]: /dev/sdb:    error: servant_md: Node entry on /dev/sdb changed since start-up!",
    ],
)
def test_an_error_of_a_daemon_that_names_its_cause_is_explained_and_not_only_quoted(line):
    screen = output_of("show", written("one.log", f"Nov 23 02:01:30 node01 {line}\n"))
    assert "unconfirmed" not in screen
    assert re.search(r"(?m)^ *1\. ", screen)


def test_the_failed_operations_of_pacemaker_1_0_are_in_the_json(given):
    given("failures-missing-from-json")
    result_of("analyze", "in", "-o", "report")
    assert len(json.loads(Path("report/report.json").read_text())["failed_operations"]) == 2


def test_a_site_s_symptom_may_use_the_commands_of_an_early_release(given):
    given("knowledge-commands-removed")
    assert "does not start without a valid licence" in output_of(
        "show", "--brief", "--knowledge", "knowledge", "messages"
    )


def test_a_site_s_file_with_another_ending_is_not_skipped_silently(given):
    given("knowledge-file-silently-skipped")
    result = result_of("show", "--brief", "--knowledge", "knowledge", "messages")
    assert "orders.TOML" in result.stderr or "valid licence" in result.stdout


@pytest.mark.sweeps
def test_the_headline_of_a_past_incident_has_its_known_cause(given):
    given("night/15-whole-period")
    _state, headline, *_ = output_of("show", "--incident", "22:38", "in").split("\n\n")
    assert re.match("nginx.*(certificate|key)", headline)


@pytest.mark.sweeps
def test_the_postmortem_on_a_diverged_standby_tells_the_outage_that_led_to_it(given):
    given("standbys/03-pg-lock-removed-timeline-diverged")
    result_of("analyze", "in", "-o", "report")
    assert "09:54:" in Path("report/postmortem.md").read_text()


@pytest.mark.sweeps
def test_the_archive_of_one_incident_invents_no_second_primary(given):
    given("week/20-whole-period")
    result_of("share", "in", "--incident", "11:12")
    assert not re.search("promoted on both|data may differ", " ".join(Path("bug-report.txt").read_text().split()))


@pytest.mark.sweeps
def test_the_bounds_of_a_beginning_include_the_time_at_which_clients_first_failed(given):
    given("replicated/galera-no-bootstrap")
    result_of("analyze", "in", "-o", "report")
    draft = Path("report/postmortem.md").read_text()
    assert "galera failed" in draft
    assert not re.search(r"began at some time between 08:25:(0[4-9]|[1-5]\d)", draft)


def test_a_failed_script_is_a_failed_operation_in_a_log_without_host_names(given):
    given("haresources-start-not-counted")
    result_of("analyze", "-q", "in", "-o", "out")
    [failure] = json.loads(Path("out/report.json").read_text())["failed_operations"]
    assert (failure["resource"], failure["operation"], failure["node"]) == ("IPaddr2_10.0.0.50", "start", None)


LOST_PRIMARY = """Current DC: elm (version 2.1.5) - partition with quorum
  * Node oak: UNCLEAN (offline)
  * Online: [ elm ash ]

Full List of Resources:
  * Clone Set: pg-clone [pg] (promotable):
    * pg\t(ocf:heartbeat:pgsql):\t {on_oak} oak (UNCLEAN)
    * {on_elm}: [ elm ]
    * Unpromoted: [ ash ]
"""


@pytest.mark.parametrize(("on_oak", "on_elm"), [("Promoted", "Unpromoted"), ("Unpromoted", "Promoted")])
def test_a_primary_on_a_lost_node_may_be_down_and_a_lost_standby_is_no_outage(tmp_path, on_oak, on_elm):
    (tmp_path / "status.txt").write_text(LOST_PRIMARY.format(on_oak=on_oak, on_elm=on_elm))
    first_line = printed("show", "--format", "nagios", tmp_path).splitlines()[0]
    assert ("May be down: pg" in first_line) is (on_oak == "Promoted")
    assert ("resources_running=0" in first_line) is (on_oak == "Promoted")


@pytest.mark.parametrize(
    ("ending", "row"),
    [("Failed to start", "systemd tried to start billing.service"), ("Started", "billing.service started")],
)
def test_a_unit_is_said_to_have_started_only_if_its_start_did_not_fail(tmp_path, ending, row):
    (tmp_path / "messages").write_text(
        "Jan  7 02:01:35 oak systemd[1]: Starting billing.service - Billing API...\n"
        f"Jan  7 02:01:35 oak systemd[1]: {ending} billing.service - Billing API.\n"
        "Jan  7 02:01:37 oak pacemaker-controld[96]:  notice: Result of start operation for billing on oak: error\n"
    )
    assert re.findall(r"02:01:35  (.*)", printed("show", tmp_path)) == [row]
