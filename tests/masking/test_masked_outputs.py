"""No output shows a secret of its input, or the folder in which the input lies."""

import base64
import csv
import gzip
import io
import json
import re
import shutil

import pytest
from click.testing import CliRunner

import ha_report
from collectors.redaction.mask_file import Redactor
from ha_report import demo
from ha_report.commands.main import main

# By their names, by their looks, and one that only a log names.  The short one is masked only beside its name.
NAMED, ODD, IN_URL, IN_LOG, SHORT = "Qv7named31", 'Qv7<a>&"b\\c31', "Qv7url31", "Qv7log31", "Qv7"
PARAMETERS = (
    f'<nvpair id="s1" name="apikey" value="{NAMED}"/>\n'
    '<nvpair id="s2" name="passwd" value="Qv7&lt;a&gt;&amp;&quot;b\\c31"/>\n'
    f'<nvpair id="s3" name="statusurl" value="http://mon:{IN_URL}@127.0.0.1/status"/>\n'
    f'<nvpair id="s4" name="community" value="{SHORT}"/>\n'
    '<nvpair id="s5" name="passwd_script" value="/usr/local/bin/ask"/>\n'
)
HEAD = "2026-11-23T02:01:35.000000+00:00 node01"
FAILURE = (
    f"{HEAD} Dummy(app)[600]: ERROR: connecting with password={IN_LOG}\n"
    f"{HEAD} pacemaker-controld[9]:  notice: Result of start operation for app on node01: error"
    f" (the server refused {NAMED}, {ODD} and {IN_LOG})\n"
)
UUID = "00000000-0000-0000-0000-000000000001"
CIB = f"""<cib epoch="1" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1"><configuration>
<crm_config><cluster_property_set id="c"><nvpair id="c1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node01"/></nodes>
<resources><primitive id="app" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="a">
{PARAMETERS}</instance_attributes></primitive></resources>
<constraints><rsc_location id="until-{NAMED}-works" rsc="app" node="node01" score="-INFINITY"/></constraints></configuration><status>
<node_state id="1" uname="node01" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources>
<lrm_resource id="app" type="Dummy" class="ocf" provider="pacemaker">
<lrm_rsc_op id="app_last_failure_0" operation_key="app_start_0" operation="start" call-id="3" rc-code="6" op-status="0" interval="0"
 transition-key="1:1:0:{UUID}" transition-magic="0:6;1:1:0:{UUID}" last-rc-change="1795399295" exit-reason="the server refused {NAMED}"/>
</lrm_resource></lrm_resources></lrm></node_state></status></cib>
"""


def run(*words):
    done = CliRunner().invoke(main, [*map(str, words)], catch_exceptions=False)
    assert done.exit_code == 0, done.output
    return done.stdout


def data_of(page):
    """Return the blocks of data in a page, unpacked."""
    blocks = re.findall(r'<script[^>]* type="application/(json|gzip\+base64)"[^>]*>(.*?)</script>', page, re.DOTALL)
    return [json.loads(text if kind == "json" else gzip.decompress(base64.b64decode(text))) for kind, text in blocks]


def files_in(folder):
    texts = {path.name: path.read_text() for path in folder.iterdir()}
    return texts | {"data": json.dumps(data_of(texts["index.html"]))}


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
def test_a_command_prints_secrets_only_if_it_is_told_to(bundle, tmp_path, command):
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


def test_load_gives_what_the_files_say(bundle):
    assert any(IN_LOG in text for text in ha_report.load(bundle).events["text"])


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
    assert not [text for text in (stored, *pages) if "Qv7" in text or "QvN" in text]


MADE_UP = re.compile(r"Zq\w{8}|[0-9a-f]{40}")  # the secrets of the samples from the field


def test_redact_masks_each_secret_of_the_samples(field):
    for line in (field / "samples/secrets/not-masked.txt").read_text().splitlines():
        assert MADE_UP.search(line)
        assert not MADE_UP.search(Redactor().text(line))


def test_the_report_on_the_samples_has_none_of_their_secrets(field, tmp_path):
    sources = [field / "samples/secrets" / name for name in ("cib.xml", "syslog")]
    secrets = {secret for path in sources for secret in MADE_UP.findall(path.read_text())}
    run("analyze", *sources, "-o", tmp_path / "report")
    shown = "".join(files_in(tmp_path / "report").values()).replace("<wbr>", "")
    assert len(secrets) > 20
    assert [secret for secret in secrets if secret in shown] == []
