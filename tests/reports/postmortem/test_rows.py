"""What the rows of the form say, and what they must not."""

import pytest

from reports.postmortem.as_markdown import render
from tests.reports.postmortem.web_cluster import CONFIGURATION, line, logged, report_of, result
from tests.support.all_cases import each_case
from tests.support.outputs import form_row, printed, section
from tests.support.paths import SHARED

pytestmark = pytest.mark.bulk

STATUS = """\
Last updated: Mon Nov 23 02:12:00 2026
Current DC: node01 - partition with quorum
2 nodes configured
1 resource configured

{nodes}

 web\t(ocf::heartbeat:Dummy):\tStopped
"""


def postmortem_on(folder, lines, configuration=CONFIGURATION):
    (folder / "messages").write_text("".join(lines))
    (folder / "crm_configure.txt").write_text(configuration)
    return render(report_of(folder))


def test_a_service_that_was_never_seen_running_did_not_go_down(tmp_path):
    (tmp_path / "crm_mon.txt").write_text(STATUS.format(nodes="Online: [ node01 node02 ]"))
    probes = [result("09:59", "probe", node, "not running") for node in ("node01", "node02")]
    failure = [result("10:00", "start", "node01", "error"), result("10:01", "stop", "node01")]
    text = postmortem_on(tmp_path, [*probes, *failure])
    assert "web has been down for" in form_row(text, "Impact")
    assert [words for words in ("went down", "began", "beginning", "service return") if words in text] == []


def test_fencing_after_a_failed_stop_names_the_other_services_that_it_took_down(tmp_path):
    def for_both(clock, node):
        return [result(clock, "start", node), result(clock, "start", node).replace("web", "mail")]

    lines = [
        *for_both("00:00", "node01"),
        result("10:00", "stop", "node01", "error"),
        line("10:02", "node02", "Peer node01 was terminated (reboot) by node02 on behalf of pacemaker-controld.9: OK"),
        line("10:02", "node02", "Node node01 state is now lost"),
        *for_both("10:05", "node02"),
    ]
    text = postmortem_on(tmp_path, lines, CONFIGURATION + "primitive mail ocf:heartbeat:Dummy\n")
    assert "mail was down" in form_row(text, "Impact")
    assert "node01 was fenced" in form_row(text, "Cause")


def test_the_move_whose_start_failed_is_in_the_cause(tmp_path):
    move = '<rsc_location id="cli-prefer-web" rsc="web" role="Started" node="node02" score="INFINITY"/>'
    diff = (
        "Diff: --- 0.5.0 2",
        "Diff: +++ 0.6.0 (null)",
        "+  /cib:  @epoch=6, @num_updates=0",
        f"++ /cib/configuration/constraints:  {move}",
    )
    applied = (
        "Completed cib_apply_diff operation for section 'all': OK (rc=0, origin=node01/crm_resource/2, version=0.6.0)"
    )
    lines = [
        result("00:00", "start", "node01"),
        result("00:00", "probe", "node02", "not running"),
        *(logged("10:00", "node01", "pacemaker-based", f" info: {text}") for text in (*diff, applied)),
        line("10:00", "node01", "Actions: Move       web   ( node01 -> node02 )", "schedulerd"),
        result("10:01", "stop", "node01"),
        result("10:02", "start", "node02", "error"),
        result("10:03", "stop", "node02"),
        result("10:05", "start", "node01"),
    ]
    text = postmortem_on(tmp_path, lines)
    assert "02:10:01" in form_row(text, "Impact")
    assert "move web to node02" in form_row(text, "Cause")


def test_a_cluster_without_quorum_is_not_said_to_have_had_no_outage(tmp_path):
    status = STATUS.format(nodes="Online: [ node01 ]\nOFFLINE: [ node02 ]").replace("with quorum", "WITHOUT quorum")
    (tmp_path / "crm_mon.txt").write_text(status.replace("1 resource", "0 resources").partition(" web")[0])
    text = postmortem_on(tmp_path, [line("10:00", "node01", "Node node02 state is now lost")], "")
    assert "no outage" not in form_row(text, "Impact")
    assert "quorum" in text


def test_a_service_that_runs_on_without_quorum_had_no_outage(tmp_path):
    status = STATUS.format(nodes="Online: [ node01 ]\nOFFLINE: [ node02 ]").replace("with quorum", "WITHOUT quorum")
    (tmp_path / "crm_mon.txt").write_text(status.replace("Stopped", "Started node01"))
    lines = [result("00:00", "start", "node01"), line("10:00", "node01", "Node node02 state is now lost")]
    text = postmortem_on(tmp_path, lines, CONFIGURATION.replace("cluster-name=shop", "no-quorum-policy=freeze"))
    assert "web" not in form_row(text, "Impact")


@each_case(["busy_night/07-two-faults"])
def test_the_known_cause_of_a_later_failure_is_told_and_gets_its_safeguard(case):
    text = render(case.report)
    assert "deny intranet access" in form_row(text, "Still open")
    assert "the service's account keeps its access" in section(text, "For the team")


@each_case(["field/small/authkey-gone-on-all-nodes"])
def test_logs_that_show_no_resource_do_not_vouch_for_the_services(case):
    assert form_row(render(case.report), "Impact") == ""


@each_case(["field/week/10-hba-reload"])
def test_refused_clients_have_the_downtime_of_the_list_and_no_unrelated_work(case):
    text = render(case.report)
    assert "pgsql-clone may have been down for at most 60 s so far" in form_row(text, "Impact")
    assert "g_wiki" not in form_row(text, "Cause")


@pytest.mark.in_turns
@pytest.mark.long
@pytest.mark.field
@pytest.mark.parametrize(
    ("name", "said", "unsaid"),
    [
        ("sles-day/full-binlog-volume-called-healthy", "Incident of 2027-01-02 12:18:53", "recorded no outage"),
        ("sles-day/postmortem-misses-a2enmod", "# g_wiki down", "g_wiki down: g_wiki"),
        ("sles-day/double-fence-not-told", "asked for node02 to be fenced", "node02 booted."),
        ("heartbeat/cured-cause-stays-the-headline", "app could not stop", "blocking: app could not be"),
    ],
)
def test_a_draft_says_each_thing_once_and_in_its_own_row(name, said, unsaid):
    text = render(report_of(SHARED / "field" / name / "in"))
    assert said in text
    assert unsaid not in text


SITE_ROW = """[[symptom]]
id = "{name}"
agents = ["ocf:shop:planner"]
regex = 'licence expired on (?P<day>[0-9-]+)'
title = "its licence expired on {{day}}"
cause = "The service does not start without a valid licence."
remedy = ["Install a new licence on {{node}}."]
examples = ["ERROR: licence expired on 2026-11-22"]
"""


def test_the_id_of_a_site_s_symptom_changes_nothing_and_its_declared_defect_adds_a_safeguard(tmp_path):
    error = logged("01:35", "node02", "planner(web)", "ERROR: licence expired on 2026-11-22")
    (tmp_path / "messages").write_text(error + result("01:35", "start", "node02", "error"))

    def draft(name, more=""):
        folder = tmp_path / name
        folder.mkdir()
        (folder / "site.toml").write_text(SITE_ROW.format(name=name) + more)
        printed("analyze", "--knowledge", folder, tmp_path / "messages", "-o", folder / "report")
        return (folder / "report/postmortem.md").read_text()

    text = draft("planner-licence")
    assert "licence expired on 2026-11-22" in form_row(text, "Cause")
    assert "Proposed" not in text
    assert draft("route-no-space") == text
    assert "Proposed: Watch when certificates expire" in draft("planner-key", 'defect = "key-rejected"')


def test_a_refused_login_gets_the_safeguard_on_accounts(tmp_path):
    error = 'ERROR: FATAL:  could not connect to the primary server: FATAL:  role "copier" is not permitted to log in'
    lines = logged("01:35", "node02", "pgsql(web)", error), result("01:35", "start", "node02", "error")
    team = section(postmortem_on(tmp_path, lines, ""), "For the team")
    assert "When an account or its password changes" in team
    assert "software" not in team
