"""The command `audit` and its outputs."""

import json
import re
import subprocess
import sys

import jsonschema
import pytest
from click.testing import CliRunner

from ha_report.audit.audit import _OBSTACLES_BY_CHECK, names_of_checks
from ha_report.commands.main import main
from tests.audit.clusters import APP, audited, ban, bundle, cib, device, running, service
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

DEMO = ROOT / "ha_report/demo/nic"
SCHEMA = json.loads((ROOT / "docs/audit.schema.json").read_text())
BANNED = cib(constraints=ban("node02", name="cli-ban-app-on-node02"))
ENTRY = '[[accept]]\ncheck = "failover-no-node"\nreason = "Licensed for one node."\n'


def audit(*arguments, status=0):
    done = CliRunner().invoke(main, ["audit", *map(str, arguments)], catch_exceptions=False)
    assert done.exit_code == status, done.output
    return done


def document(*arguments, status=0):
    found = json.loads(audit(*arguments, "--format", "json", status=status).stdout)
    jsonschema.Draft202012Validator(SCHEMA).validate(found)
    return found


def accepting(folder, entries, text=BANNED):
    (folder / "accepted.toml").write_text(entries)
    return bundle(folder / "bundle", text), "--check", "--accept", folder / "accepted.toml"


def test_the_terminal_has_the_worst_first_with_proof_and_fix_and_then_the_checks(tmp_path):
    text = audit(bundle(tmp_path, BANNED), "--all").stdout
    parts = [
        "A failover will fail", "Will fail: If node01 is lost, app runs nowhere", "node01/cib.xml:",
        "$ crm_resource --resource app --clear", "\nAt risk: ", "Rehearsal", " passed, ", "Not checked for lack of",
    ]  # fmt: skip
    assert sorted(parts, key=text.index) == parts


def test_without_all_a_problem_has_its_name_and_fix_in_six_lines(tmp_path):
    problem = audit(bundle(tmp_path, BANNED)).stdout.split("\n\n")[1]
    assert re.search(r"(?s)\[failover-no-node\].*\$ crm_resource --resource app --clear", problem)
    assert len(problem.splitlines()) <= 6


def test_all_adds_the_failure_of_each_resource(tmp_path):
    source, expected = (
        bundle(tmp_path, cib()),
        "If app fails and cannot restart on node01: app will be tried on node02 (start not checked).",
    )
    assert expected in " ".join(audit(source, "--all").stdout.split())
    assert "If app fails" not in audit(source).stdout


@pytest.mark.parametrize(
    ("text", "status"), [(BANNED, 4), (cib(), 0), (cib("", states=[]), 3)], ids=["ban", "fine", "empty"]
)
def test_check_has_its_own_status_for_a_failover_that_will_fail(text, status, tmp_path):
    audit(bundle(tmp_path, text), "--check", status=status)


def test_a_fault_that_the_rehearsal_shows_is_not_reported_again_by_its_check(tmp_path):
    def rules(text):
        return {problem.rule for problem in audited(tmp_path, text).problems} & {
            "failover-no-node",
            "leftover-constraints",
        }

    assert rules(BANNED) == {"failover-no-node"}
    assert rules(cib(constraints=ban("node02", name="cli-ban-app-on-node02"), count=3)) == {"leftover-constraints"}
    assert _OBSTACLES_BY_CHECK.keys() <= names_of_checks()


def test_json_follows_its_schema_and_links_problems_to_scenarios():
    found = document(DEMO)
    first = next(problem for problem in found["problems"] if problem["scenarios"])
    assert (found["schema"], found["verdict"], first["resources"]) == ("ha-report-audit/1", "will fail", ["r_ip"])
    assert found["scenarios"][first["scenarios"][0]]["services"][0]["ending"] == "runs nowhere"
    assert found["margins"][0]["subject"] == "r_ip"


def test_an_accepted_problem_is_listed_with_its_reason_and_raises_no_alarm(tmp_path):
    found = document(*accepting(tmp_path, ENTRY + 'resource = "app"\nnode = "node01"\nuntil = 2999-01-01\n'))
    assert [problem["reason"] for problem in found["accepted"]] == ["Licensed for one node."]


@pytest.mark.parametrize(
    ("more", "note"),
    [
        ('resource = "db"', "matches no problem"),
        ("until = 2020-01-01", "ended on 2020-01-01"),
        ('cluster = "bank"', ""),
    ],
)
def test_an_entry_for_something_else_accepts_nothing(more, note, tmp_path):
    assert note in "".join(document(*accepting(tmp_path, ENTRY + more), status=4)["notes"])


def test_a_problem_of_two_services_is_not_accepted_for_one(tmp_path):
    together = '<rsc_colocation id="with" rsc="web" with-rsc="app" score="INFINITY"/>'
    text = cib(APP + service("web"), together + ban("node02", name="cli-ban-app"), [running("app", "web")])
    audit(*accepting(tmp_path, ENTRY + 'resource = "app"', text), status=4)


@pytest.mark.parametrize(
    ("entries", "said"),
    [
        ("[[accept", "is not valid TOML"),
        ("accept = 1", "only [[accept]] tables"),
        ('[[accept]]\ncheck = "token"', "entry 1: reason is missing"),
        (ENTRY.replace("no-node", "no-nodes"), "there is no check 'failover-no-nodes'"),
        (ENTRY + 'resorce = "app"', "unknown key 'resorce'"),
        (ENTRY + 'until = "soon"', "until must be a date"),
    ],
)
def test_a_mistake_in_the_file_of_deviations_is_named(entries, said, tmp_path):
    assert said in audit(*accepting(tmp_path, entries), status=1).output


def test_no_output_has_a_secret_or_markup_from_the_files(tmp_path):
    secret = device(pcmk_host_list="node02", password="tiger-lily-77")  # noqa: S106 - made up
    text = cib(service("&lt;b&gt;app"), states=[running("&lt;b&gt;app")], devices=secret).replace("\n", "")
    source, page = bundle(tmp_path / "bundle", text), tmp_path / "audit.html"
    outputs = [audit(source, "-o", page).stdout, audit(source, "--format", "json").stdout, page.read_text()]
    assert "tiger-lily-77" in audit(source, "--no-redact", "--format", "json").stdout
    assert not any("tiger-lily-77" in output or str(tmp_path / "bundle") in output for output in outputs)
    assert "<b>app" not in outputs[2]


def test_the_page_links_each_bad_cell_to_its_problem_and_plots_the_times(tmp_path):
    audit(DEMO, "-o", tmp_path)
    page = (tmp_path / "audit.html").read_text()
    [target] = set(re.findall(r'class="bad">\s*<span.*\s*<a href="#([\w-]+)">stays down', page))
    assert "fail count INFINITY" in page.partition(f'id="{target}"')[2].partition("</article>")[0]
    assert "<circle" in page
    assert "already exists" in audit(DEMO, "-o", tmp_path, status=1).output


@pytest.mark.parametrize(
    ("dest", "page"), [("audit", "audit/audit.html"), ("v1.2", "v1.2/audit.html"), ("new/Page.HTML", "new/Page.HTML")]
)
def test_the_output_is_a_directory_unless_its_name_is_that_of_a_page(dest, page, tmp_path):
    audit(bundle(tmp_path / "bundle", cib()), "-o", tmp_path / dest)
    assert (tmp_path / page).read_text().startswith("<!doctype html>")


def test_a_file_that_is_no_page_is_not_replaced(tmp_path):
    (tmp_path / "notes").write_text("mine")
    done = audit(bundle(tmp_path / "bundle", cib()), "-Z", "-o", tmp_path / "notes", status=1)
    assert "is not a directory" in done.output
    assert (tmp_path / "notes").read_text() == "mine"


def test_an_outage_alarms_though_the_other_services_can_fail_over(tmp_path):
    source = bundle(tmp_path, cib(APP + service("db"), ban("node01", "db") + ban("node02", "db")))
    found = document(source, "--check", status=4)
    assert [(outage["name"], outage["state"]) for outage in found["outages"]] == [("db", "down")]
    assert "CRITICAL" in audit(source, "--format", "nagios", status=2).stdout


@pytest.mark.translations
def test_terminal_and_page_support_japanese(tmp_path):
    text = audit(bundle(tmp_path, BANNED), "--lang", "ja", "--all", "-o", tmp_path).stdout
    for output in (text, (tmp_path / "audit.html").read_text()):
        assert "フェイルオーバーは失敗します" in output
        assert not re.search("is lost|runs nowhere|Will fail", output)


def test_show_does_not_load_the_audit():
    command = [sys.executable, "-X", "importtime", "-m", "ha_report", "show", DEMO]
    assert "audit" not in subprocess.run(command, check=True, capture_output=True, text=True).stderr.replace(
        str(ROOT), ""
    )
