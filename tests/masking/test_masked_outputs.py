"""No output shows a secret of its input, or the folder in which the input lies."""

import csv
import io
import json
import re
import shutil

import pytest

import ha_report
from collectors.redaction.mask_file import Redactor
from ha_report import demo
from tests.masking.outputs import files_in, run
from tests.masking.secret_cib import CIB, HEAD, IN_LOG, IN_URL, NAMED, ODD, PARAMETERS, SHORT

pytestmark = pytest.mark.bulk

FAILURE = (
    f"{HEAD} Dummy(app)[600]: ERROR: connecting with password={IN_LOG}\n"
    f"{HEAD} pacemaker-controld[9]:  notice: Result of start operation for app on node01: error"
    f" (the server refused {NAMED}, {ODD} and {IN_LOG})\n"
)


@pytest.fixture(scope="module")
def bundle(tmp_path_factory):
    folder = tmp_path_factory.mktemp("customer") / "bundle"
    folder.mkdir()
    (folder / "cib.xml").write_text(CIB)
    (folder / "syslog").write_text(FAILURE)
    return folder


@pytest.fixture(scope="module")
def report(bundle):
    run("analyze", bundle / "cib.xml", bundle / "syslog", "-o", bundle.with_name("report"))
    return files_in(bundle.with_name("report"))


@pytest.mark.parametrize("name", ["index.html", "data", "report.json", "report.md", "postmortem.md", "events.csv"])
def test_a_file_of_the_report_has_masks_and_neither_secret_nor_folder(report, bundle, name):
    assert "the server refused" in report[name]
    assert "Qv7" not in report[name]
    assert str(bundle.parent) not in report[name]


def test_all_but_the_secrets_stays_and_the_files_keep_their_syntax(report):
    content = json.loads(report["report.json"])
    masked = "the server refused ******, ****** and ******"
    assert content["sources"] == [entry["path"] for entry in content["inputs"]] == ["cib.xml", "syslog"]
    assert masked in [failed["exit_reason"] for failed in content["failed_operations"]]
    assert masked in [row["reason"] for row in csv.DictReader(io.StringIO(report["events.csv"]))]
    assert "http://mon:******@127.0.0.1/status" in report["index.html"].replace("<wbr>", "")
    assert "/usr/local/bin/ask" in report["index.html"].replace("<wbr>", "")


def test_data_that_the_page_compresses_is_masked(tmp_path):
    lines = (f"{HEAD} Dummy(app)[600]: ERROR: try {number} of {'x' * 200} password={IN_LOG}\n" for number in range(300))
    (tmp_path / "syslog").write_text("".join(lines))
    run("analyze", tmp_path / "syslog", "-o", tmp_path / "report")
    files = files_in(tmp_path / "report")
    assert 'type="application/gzip+base64"' in files["index.html"]
    assert "password=******" in files["data"]
    assert IN_LOG not in files["data"]


@pytest.mark.parametrize(
    "command",
    [
        "show {cib} {log}",
        "show {cib} {log} --lang ja",
        "show {cib} {log} --brief",
        "show {cib} {log} --format json",
        "why {cib} app",
        "why {cib} app --format json",
        "why {other_log} app",
        "diff {empty} {cib}",
        "diff {empty} {cib} --format json",
        "diff {empty} {cib} --format markdown",
    ],
)
def test_a_command_prints_secrets_only_on_request(bundle, tmp_path, command):
    (tmp_path / "empty.xml").write_text(CIB.replace(PARAMETERS, "").replace(NAMED, "it"))
    (tmp_path / "log").write_text(FAILURE.replace(f"{NAMED}, {ODD} and ", ""))
    paths = {"cib": bundle / "cib.xml", "log": bundle / "syslog", "empty": tmp_path / "empty.xml"}
    words = command.format(**paths, other_log=tmp_path / "log").split()
    shown = run(*words)
    assert "Qv7" not in shown
    assert str(bundle) not in shown
    assert "Qv7" in run(*words, "--no-redact")


def test_diff_names_a_changed_secret_but_not_one_that_only_one_side_masks(bundle, tmp_path):
    (tmp_path / "old.xml").write_text(CIB.replace(f'"{SHORT}"', '"other"').replace(IN_URL, "******"))
    run("diff", tmp_path / "old.xml", bundle / "cib.xml", "-o", tmp_path / "page.html")
    page = (tmp_path / "page.html").read_text()
    assert ("community" in page, "statusurl" in page, "Qv7" in page) == (True, False, False)


def test_load_gives_what_the_files_say_only_on_request(bundle):
    assert not any(IN_LOG in text for text in ha_report.load(bundle).events["text"])
    assert any(IN_LOG in text for text in ha_report.load(bundle, redact=False).events["text"])


def test_a_report_without_secrets_is_the_same_with_and_without_masking(tmp_path):
    shutil.copytree(demo.path("nic"), tmp_path / "nic")
    assert run("show", tmp_path / "nic") == run("show", tmp_path / "nic", "--no-redact")


@pytest.mark.long
def test_the_index_of_a_fleet_and_its_outputs_have_no_secret(bundle, tmp_path):
    parquet = pytest.importorskip("pyarrow.parquet")
    run("fleet", "index", bundle, "--into", tmp_path / "index", "--processes", "1")
    stored = str([parquet.ParquetFile(path).read().to_pylist() for path in (tmp_path / "index").rglob("*.parquet")])
    run("fleet", "report", tmp_path / "index", "-o", tmp_path / "page")
    pages = [path.read_text() for path in (tmp_path / "page").rglob("*.*") if path.is_file()]
    asked = run("fleet", "query", tmp_path / "index", "--sql", "SELECT 'password=' || 'Qv7old31' AS stored_earlier")
    assert "the server refused" in stored
    assert "password=******" in asked
    assert len(pages) == 7
    without_hashes = [re.sub(r"sha256-[\w+/]{43}=", "", text) for text in (stored, *pages)]
    assert not [text for text in without_hashes if "Qv7" in text or "QvN" in text]


MADE_UP = re.compile(r"Zq\w{8}|[0-9a-f]{40}")  # the secrets of the samples from the field


def test_redact_masks_each_secret_of_the_samples(field):
    for line in (field / "samples/secrets/not-masked.txt").read_text().splitlines():
        assert MADE_UP.search(line)
        assert not MADE_UP.search(Redactor().mask_text(line))


def test_the_report_on_the_samples_has_none_of_their_secrets(field, tmp_path):
    sources = [field / "samples/secrets" / name for name in ("cib.xml", "syslog")]
    secrets = {secret for path in sources for secret in MADE_UP.findall(path.read_text())}
    run("analyze", *sources, "-o", tmp_path / "report")
    shown = "".join(files_in(tmp_path / "report").values()).replace("<wbr>", "")
    assert len(secrets) > 20
    assert [secret for secret in secrets if secret in shown] == []
