"""`ha-report diff` compares two bundles of one cluster."""

import json
import shutil

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from reports.difference.changes import (
    FAILURES,
    FINDINGS,
    NODES,
    NOWHERE,
    PLACEMENT,
    RESOURCES,
    ChangedValue,
    ClusterDiff,
    DiffSection,
    Side,
    headline,
)
from tests.placement.cibs import cib, primitive, settings
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

DEMO = ROOT / "ha_report/demo/nic"
KEPT = ("corosync.conf", "corosync.log", "versions.txt", "date.txt", "crm_configure.txt")  # tell of no operation
PARTS = ["Findings", "Failed operations", "Versions", "Configuration", "Cluster and nodes", "Resources", "Placement"]


def diff(*arguments):
    return CliRunner().invoke(main, ["diff", *map(str, arguments)])


def changes(*arguments):
    """Return the changes by part, each as (kind, subject, name, before, after)."""
    done = diff(*arguments, "--format", "json")
    assert done.exit_code == 0, done.output
    document = json.loads(done.stdout)
    return {part["title"]: [tuple(change.values())[:5] for change in part["changes"]] for part in document["parts"]}


def edited(bundle, name, old, new):
    for file in bundle.rglob(name):
        text = file.read_text()
        assert old in text
        file.write_text(text.replace(old, new))


@pytest.fixture
def before(tmp_path):
    """The sample's cluster before its address failed, on an older Pacemaker."""
    bundle = tmp_path / "before"
    shutil.copytree(DEMO, bundle)
    for file in bundle.rglob("*"):
        if file.is_file() and file.name not in KEPT:
            file.unlink()
    edited(bundle, "versions.txt", "2.1.5-1", "2.1.4-1")
    return bundle


def test_a_bundle_and_itself_do_not_differ():
    assert diff(DEMO, DEMO).stdout.startswith("Nothing differs.\n")


def test_a_later_failure_is_listed_as_new(before):
    changed = changes(before, DEMO)
    [(kind, severity, rule, old, new), *_] = changed["Findings"]
    assert (kind, severity, rule, old) == ("new", "error", "ipaddr2-no-route", None)
    assert new.startswith("r_ip could not start on node02")


def test_a_repaired_failure_is_listed_as_gone(before):
    findings = changes(DEMO, before)["Findings"]
    assert ("gone", "error", "ipaddr2-no-route") in {change[:3] for change in findings}
    shown = diff(DEMO, before).stdout
    assert " - error ipaddr2-no-route: r_ip could not start on node02" in " ".join(shown.split())


def test_an_update_is_a_changed_version(before):
    assert changes(before, DEMO)["Versions"] == [
        ("changed", "pacemaker", "version", "2.1.4-1+deb12u1", "2.1.5-1+deb12u1")
    ]


def test_a_version_on_one_node_alone_names_the_nodes(tmp_path):
    shutil.copytree(DEMO, tmp_path / "half")
    file = tmp_path / "half/node02/versions.txt"
    file.write_text(file.read_text().replace("2.1.5-1+deb12u1", "2.1.6-1"))
    [(*_, new)] = changes(DEMO, tmp_path / "half")["Versions"]
    assert new == "2.1.5-1+deb12u1 (node01), 2.1.6-1 (node02)"


def test_a_changed_setting_is_shown_with_both_values(tmp_path):
    shutil.copytree(DEMO, tmp_path / "after")
    edited(tmp_path / "after", "cib.xml", 'name="stonith-enabled" value="false"', 'name="stonith-enabled" value="true"')
    edited(tmp_path / "after", "crm_configure.txt", "stonith-enabled=false", "stonith-enabled=true")
    changed = changes(DEMO, tmp_path / "after")
    assert ("changed", "cluster", "property stonith-enabled", "false", "true") in changed["Configuration"]


def test_where_a_resource_runs_is_compared(tmp_path):
    shutil.copytree(DEMO, tmp_path / "after")
    for file in (tmp_path / "after").rglob("crm_mon.xml"):
        file.unlink()
    edited(tmp_path / "after", "crm_mon.txt", "Started node01", "Started node02")
    assert changes(DEMO, tmp_path / "after")["Placement"] == [("changed", "r_ip", "runs on", "node01", "node02")]


def test_passwords_of_a_configuration_are_masked(tmp_path):
    for name, secret in (("before", "hunter2"), ("after", "swordfish")):
        shutil.copytree(DEMO, tmp_path / name)
        for file in (tmp_path / name).rglob("cib.xml"):
            text = file.read_text()
            place = text.index("<nvpair", text.index("<instance_attributes"))
            file.write_text(f'{text[:place]}<nvpair id="p" name="passwd" value="{secret}"/>{text[place:]}')
    shown = diff(tmp_path / "before", tmp_path / "after", "--format", "json").stdout
    assert "hunter2" not in shown
    assert "swordfish" not in shown


def test_different_clusters_are_not_treated_as_before_and_after(tmp_path):
    shutil.copytree(DEMO, tmp_path / "other")
    for name in ("cib.xml", "corosync.conf", "crm_configure.txt"):
        for file in (tmp_path / "other").rglob(name):
            file.write_text(file.read_text().replace("halab", "other"))
    assert "These are two clusters: halab and other." in diff(DEMO, tmp_path / "other").stdout


def test_in_a_terminal_no_line_is_wider_than_80(before):
    lines = diff(before, DEMO).stdout.splitlines()
    assert max(map(len, lines)) <= 80
    assert [line for line in lines if line in PARTS] == [part for part in PARTS if part in lines]
    assert {"Findings", "Versions", "Placement"} - set(lines) <= {"Placement"}


def test_markdown_has_a_table_for_each_part(before):
    shown = diff(before, DEMO, "--format", "markdown").stdout
    assert "### Findings" in shown
    assert "| ~ | `pacemaker` | version | `2.1.4-1+deb12u1` | `2.1.5-1+deb12u1` |" in shown


def test_the_page_is_one_file_that_runs_nothing(before, tmp_path):
    done = diff(before, DEMO, "-o", tmp_path / "out/changes.html")
    assert done.exit_code == 0, done.output
    page = (tmp_path / "out/changes.html").read_text()
    assert "default-src &#39;none&#39;" in page or "default-src 'none'" in page
    assert "unsafe" not in page
    assert "<script" not in page
    assert " style=" not in page
    assert "2.1.4-1+deb12u1" in page
    assert (tmp_path / "out/changes.html").stat().st_mode & 0o777 == 0o600
    assert [path.name for path in (tmp_path / "out").iterdir()] == ["changes.html"]


def test_an_existing_page_is_replaced_only_on_request(tmp_path):
    page = tmp_path / "changes.html"
    page.write_text("mine")
    assert diff(DEMO, DEMO, "-o", page).exit_code == 1
    assert page.read_text() == "mine"
    assert diff(DEMO, DEMO, "-o", page, "--force").exit_code == 0
    assert page.read_text() != "mine"


def test_hostile_values_are_text_everywhere(tmp_path):
    shutil.copytree(DEMO, tmp_path / "after")
    hostile = "&lt;script&gt;alert(1)&lt;/script&gt;|`x`\u202e"
    edited(
        tmp_path / "after",
        "cib.xml",
        'name="stonith-enabled" value="false"',
        f'name="stonith-enabled" value="{hostile}"',
    )
    for file in (tmp_path / "after").rglob("crm_configure.txt"):
        file.unlink()
    assert diff(DEMO, tmp_path / "after", "-o", tmp_path / "page.html").exit_code == 0
    assert "<script" not in (tmp_path / "page.html").read_text()
    assert "&lt;script&gt;alert(1)" in (tmp_path / "page.html").read_text()
    [row] = [
        line
        for line in diff(DEMO, tmp_path / "after", "--format", "markdown").stdout.splitlines()
        if "alert(1)" in line and line.startswith("| ~")
    ]
    assert row.count("|") - row.count("\\|") == 6
    assert "\u202e" not in diff(DEMO, tmp_path / "after").stdout


def test_unreadable_input_is_reported(tmp_path):
    (tmp_path / "letter").write_text("Dear all")
    done = diff(tmp_path / "letter", DEMO)
    assert done.exit_code == 1
    assert "nothing in it that ha-report can read" in done.output


def test_captures_of_two_eras_differ_in_every_part(lab_captures, lab_eras):
    changed = changes(lab_eras / "2.0.5/monitor-ip", lab_captures / "nic-missing")
    assert set(changed) >= set(PARTS) - {"Cluster and nodes"}


def test_the_worst_change_is_the_headline_and_in_the_other_direction_the_best(before):
    worse, better = diff(before, DEMO).stdout, diff(DEMO, before).stdout
    assert worse.startswith("New: r_ip could not start on node02")
    assert better.startswith("No longer found: r_ip could not start on node02")
    document = json.loads(diff(before, DEMO, "--format", "json").stdout)
    assert document["headline"].startswith("New: r_ip")
    directions = {part["title"]: [change["direction"] for change in part["changes"]] for part in document["parts"]}
    assert directions["Findings"][0] == "worse"
    assert directions["Versions"] == [None]


def test_a_name_without_an_ending_gets_html_and_a_folder_gets_diff_html(tmp_path):
    assert diff(DEMO, DEMO, "-o", tmp_path / "changes").exit_code == 0
    assert [path.name for path in tmp_path.iterdir()] == ["changes.html"]
    (tmp_path / "v1.2").mkdir()
    assert diff(DEMO, DEMO, "-o", tmp_path / "v1.2").exit_code == 0
    assert (tmp_path / "v1.2/diff.html").is_file()


def test_another_file_under_the_name_with_html_is_in_the_way(tmp_path):
    (tmp_path / "changes.html").write_text("mine")
    assert diff(DEMO, DEMO, "-o", tmp_path / "changes").exit_code == 1
    assert [path.read_text() for path in tmp_path.iterdir()] == ["mine"]


def test_text_markdown_and_page_are_translated_but_json_is_not(before, tmp_path):
    diff(before, DEMO, "--lang", "ja", "-o", tmp_path / "page.html")
    page = (tmp_path / "page.html").read_text()
    assert '<html lang="ja">' in page
    for text in (page, *(diff(before, DEMO, "--lang", "ja", "--format", form).stdout for form in ("text", "markdown"))):
        assert "できません" in "".join(text.split())  # in the title of the new finding
    assert (
        diff(before, DEMO, "--lang", "ja", "--format", "json").stdout == diff(before, DEMO, "--format", "json").stdout
    )


@pytest.mark.parametrize(("options", "is_paged"), [((), True), (("--no-pager",), False)])
def test_long_output_goes_to_the_pager(before, monkeypatch, options, is_paged):
    paged = []
    monkeypatch.setattr("ha_report.commands.screen.needs_pager", lambda _rows: True)
    monkeypatch.setattr("click.echo_via_pager", paged.append)
    printed = diff(before, DEMO, *options).stdout
    assert ("Findings" in "".join(paged), "Findings" in printed) == (is_paged, not is_paged)


@pytest.mark.parametrize(
    ("old", "new", "differs"),
    [
        ("--password ******~uibx1", "--password ******~uxjk1", False),
        ("--password ******~uibx1", "--password ******~uxjk2", False),
        ("--password ******~uibx1", "--password Summer2026x", False),
        ("--password ******~uibx1", "--password ******~uibx2", True),
        ("--password ******~uibx1", "--password ******~uxjk1 --verbose", True),
    ],
)
def test_the_numbers_of_masks_count_only_within_one_run(tmp_path, old, new, differs):
    for name, value in (("old.xml", old), ("new.xml", new)):
        (tmp_path / name).write_text(cib(primitive("app", settings({"cmdline_options": value}, "instance_attributes"))))
    assert ("Configuration" in changes(tmp_path / "old.xml", tmp_path / "new.xml")) == differs


@pytest.mark.parametrize(
    ("section", "change", "sentence"),
    [
        (FINDINGS, ("error", "start-failed", None, "web failed"), "New: web failed"),
        (FINDINGS, ("error", "start-failed", "web failed", None), "No longer found: web failed"),
        (PLACEMENT, ("web", "runs on", NOWHERE, "oak"), "web runs again, on oak"),
        (PLACEMENT, ("web", "runs on", "oak", NOWHERE), "web is not running now; before, it ran on oak"),
        (PLACEMENT, ("web", "runs on", None, NOWHERE), "web is new, and is not running"),
        (NODES, ("cluster", "quorum", "yes", "no"), "The cluster lost quorum"),
        (NODES, ("cluster", "quorum", "no", "yes"), "The cluster has quorum again"),
        (NODES, ("oak", "state", "online", "offline"), "oak is offline now; before, it was online"),
        (NODES, ("oak", "state", None, "offline"), "oak is offline now"),
        (FAILURES, ("web", "start: error", "1 time", "2 times"), "web failed more often: start: error"),
        (FAILURES, ("web", "start: error", "1 time", None), "web failed less often: start: error"),
        (RESOURCES, ("web", "fail count on oak", None, "2"), "The fail count on oak of web rose to 2"),
        (RESOURCES, ("web", "fail count on oak", "2", None), "The fail count on oak of web fell to 0"),
    ],
)
def test_each_kind_of_change_has_a_headline(section, change, sentence):
    assert headline([DiffSection(section, (ChangedValue(*change),))]) == sentence


def test_the_summary_counts_findings_and_warns_of_two_clusters():
    findings = DiffSection(FINDINGS, (ChangedValue("error", "a", None, "new"), ChangedValue("error", "b", "old", None)))
    difference = ClusterDiff(Side("a", "shop", ""), Side("b", "mail", ""), (findings,), (), "1")
    assert difference.sentence == "1 new finding, 1 finding no longer reported."
    assert difference.notes == ("These are two clusters: mail and shop.",)
