"""A cause is named by its fault, not by how the operation ended, and leads to each bundle that has it."""

import ast
import json
from datetime import date
from pathlib import Path

import pytest
from click.testing import CliRunner

import ha_report
from ha_report.commands.main import main
from ha_report.common.translation import Phrase
from ha_report.fleet.cause_names import fault_in_words, fault_names
from ha_report.fleet.report_page import short_sources
from ha_report.knowledge.base import symptoms
from ha_report.results.claim import Basis, Claim, Reasoning
from ha_report.results.claim import Tested as Considered
from ha_report.results.finding import Finding
from tests.diagnosis.causes.two_nodes import paths
from tests.diagnosis.probes import two_units
from tests.fleet.indexing import ask, index, sql
from tests.fleet.small_bundles import bundle_in, result, small_bundle
from tests.support.all_cases import each_case

pytestmark = pytest.mark.bulk
MISSING_FOLDER = Phrase("the directory {path} is missing", path="/run/shop")
FULL = Phrase("the file system {mount} is full", mount="/srv")


@pytest.mark.parametrize(
    ("kind", "basis", "clause", "name"),
    [
        ("probe", Basis.CONFIRMED, MISSING_FOLDER, "a directory is missing"),
        ("probe", Basis.CONFIRMED, Phrase("{title}, because {why}", title=FULL, why=MISSING_FOLDER), "a file system is full"),
        ("probe", Basis.CONFIRMED, Phrase("{path} has mode {own} instead of {good}", path="/a", own="600", good="644"),
         "the permissions of a path are wrong"),
        ("probe", Basis.CONFIRMED, Phrase("{path} is {odd}", path="/a", odd="new to us"), None),
        ("machine", Basis.CONFIRMED, Phrase.joined([Phrase("it was starved of memory"), "java used the most"], "; "),
         "a node was short of memory"),
        ("earlier", Basis.QUOTED, "journal /srv/j: No space left on device", "a resource ran out of disk space"),
        ("earlier", Basis.STATED, Phrase("it had just failed its monitor, as {why}", why=FULL), "a file system is full"),
        ("message", Basis.QUOTED, "giving up on job 7", None),
        ("job", Basis.NONE, Phrase("a job ran before each failure"), None),
        ("rule", Basis.STATED, MISSING_FOLDER, None),
    ],
)  # fmt: skip
def test_a_fault_is_named_without_the_values_of_its_case(kind, basis, clause, name):
    rejected = Considered("probe", "possible", FULL, is_chosen=False)
    reasoning = Reasoning(basis=basis, tested=(rejected, Considered(kind, "certain", clause, is_chosen=True)))
    assert fault_in_words(Finding(rule="agent-missing", claim=Claim(reasoning=reasoning))) == name


def syntax_of(folder):
    return [*ast.walk(ast.parse(file.read_text("utf-8"))) for file in folder.rglob("*.py")]


def templates_in(nodes):
    calls = (node for node in nodes if isinstance(node, ast.Call) and getattr(node.func, "id", None) == "Phrase")
    return {call.args[0].value for call in calls if isinstance(call.args[0], ast.Constant)}


def test_each_fault_that_a_probe_finds_has_a_name_and_each_name_a_fault():
    package = Path(ha_report.__file__).parent
    assignments = (node for node in syntax_of(package / "diagnosis/probes") if isinstance(node, ast.Assign))
    titles = templates_in(*ast.walk(node.value) for node in assignments if ast.unparse(node.targets[0]) == "title")
    assert titles - fault_names().keys() == {"{title}, because {why}", "the file system {state}"}  # named by a part
    assert fault_names().keys() - templates_in(syntax_of(package)) == set()


def test_a_stop_that_hangs_on_a_full_disk_is_counted_as_a_full_disk(tmp_path):
    lines = (
        result(resource="ledger", time="02:00:00", result="ok", rc=0),
        "2026-10-05T02:01:33+00:00 web1 ledgerd[7]: journal /srv/journal: No space left on device, will retry\n",
        result(resource="ledger", operation="monitor", call=7).replace("monitor_0", "monitor_5000"),
        result(resource="ledger", time="02:01:52", operation="stop", result="Timed Out after 12s", call=8),
    )
    index(tmp_path / "index", small_bundle(tmp_path / "shop", *lines))
    assert [row["cause"] for row in ask(tmp_path / "index", "top-causes")] == ["a resource ran out of disk space"]
    rows = sql(tmp_path / "index", "SELECT rule, symptom, fault FROM findings WHERE severity = 'error'")
    assert rows == [("operation-timeout", None, "a resource ran out of disk space")]


def test_a_missing_directory_is_counted_as_such_whatever_the_operation_returned(tmp_path):
    log = two_units.result(40, "start", "ok", minute=3)
    log += two_units.line(8, "ledgerd[7]: cannot read /opt/a/b: No such file or directory")
    log += two_units.result(10, "monitor", "not running") + two_units.result(50, "stop", "Timed Out after 40s")
    finding = two_units.first_of(two_units.opener(tmp_path)(log, paths_txt=paths("/opt/a")))
    assert (finding.rule, fault_in_words(finding)) == ("operation-timeout", "a directory is missing")


def causes_of(folder, *lines):
    index(folder / "index", small_bundle(folder / "shop", *lines))
    return [row["cause"] for row in ask(folder / "index", "top-causes")]


NOT_INSTALLED = "a program, or the agent itself, is not installed on the node"
TIMED_OUT = "an operation did not finish within its timeout"


@pytest.mark.parametrize(
    ("ending", "rc", "name"),
    [
        ("not installed (The licence of the ledger was revoked)", 5, "an error that a resource reported"),
        ("error (The licence of the ledger was revoked)", 1, "an error that a resource reported"),
        ("not installed (ledger package not found)", 5, NOT_INSTALLED),
        ("not installed", 5, NOT_INSTALLED),
        ("Timed Out after 12s (Resource agent did not complete within 12s)", 1, TIMED_OUT),
    ],
)
def test_an_exit_reason_outranks_the_exit_code(ending, rc, name, tmp_path):
    assert causes_of(tmp_path, result(result=ending, rc=rc)) == [name]


@pytest.mark.parametrize(
    ("words", "name"),
    [("FATAL: keystore password was incorrect", "an error that ledgerd reported"), ("opening the keystore", TIMED_OUT)],
)
def test_a_quoted_error_outranks_the_timeout(words, name, tmp_path):
    line = f"2026-10-05T02:01:30+00:00 web1 ledgerd[7]: {words}\n"
    assert causes_of(tmp_path, line, result(resource="ledger", result="Timed Out after 12s")) == [name]


def test_a_known_message_names_the_stop_that_hangs_after_it():
    row = next(symptom for symptom in symptoms() if symptom.id == "postfix-no-folder")
    clause = Phrase("it had just failed its monitor, as {why}", why=Phrase(row.title, part="data", path="/a"))
    reasoning = Reasoning(basis=Basis.STATED, tested=(Considered("earlier", "likely", clause, is_chosen=True),))
    finding = Finding(rule="operation-timeout", claim=Claim(reasoning=reasoning))
    assert fault_in_words(finding) == "one of Postfix's directories does not exist"


@pytest.mark.parametrize(("restates", "name"), [(True, "a file system is full"), (False, None)])
def test_a_symptom_names_the_fault_unless_it_only_restates_the_failure(restates, name):
    row = next(symptom for symptom in symptoms() if symptom.restates == restates)
    reasoning = Reasoning(basis=Basis.CONFIRMED, tested=(Considered("probe", "certain", FULL, is_chosen=True),))
    finding = Finding(rule="start-failed", symptom=row.id, claim=Claim(failures=("1",), reasoning=reasoning))
    assert fault_in_words(finding) == name


@each_case(["field/services/postfix-vip-renumbered", "field/services/tomcat-keystore-password"])
def test_no_error_of_a_program_is_counted_under_the_exit_code(case):
    finding = case.findings[0]
    name = "postfix-settings-rejected" if "postfix" in case.name else "an error that catalina.out reported"
    assert (fault_in_words(finding) or finding.symptom) == name


def test_sources_are_shortened_only_as_far_as_they_can_be_told_apart():
    sources = {"/a/x/in/b.tgz": "x/in/b.tgz", "/a/y/in/b.tgz": "y/in/b.tgz", "s3://cases/other/": "other"}
    assert short_sources(sources) == sources


def test_a_cause_leads_to_all_its_bundles(tmp_path):
    bundles = [bundle_in(tmp_path, f"day{day}/bundle", day=date(2026, 10, day)) for day in (5, 6, 7)]
    index(tmp_path / "index", *bundles)
    done = CliRunner().invoke(main, ["fleet", "report", str(tmp_path / "index"), "-o", str(tmp_path / "page")])
    assert done.exit_code == 0, done.output
    [cause] = json.loads((tmp_path / "page/fleet.json").read_text())["causes"]
    assert cause["bundles"] == [{"cluster": "shop", "source": str(bundle)} for bundle in bundles]
    page = (tmp_path / "page/index.html").read_text()
    for way in ("the report on day5/bundle<", f"ha-report analyze {bundles[1]}<", "the report on day7/bundle<"):
        assert way in page
