"""`analyze --anonymize` writes the same report with pseudonyms, in one command."""

import json
import re
import stat

import pytest
from click.testing import CliRunner

from ha_report import demo
from ha_report.commands.main import main
from tests.masking.outputs import files_in
from tests.masking.secret_cib import CIB, HEAD

pytestmark = pytest.mark.bulk

REAL = re.compile(r"(?i)kyoto|osaka|acme|tanaka|172\.20\.7\.9|Qv7")
# These have any three characters by chance: the hashes of the scripts, and the packed blocks, which "data" has unpacked.
BASE64 = re.compile(r"""('sha256-| type="application/gzip\+base64"[^>]*>)[A-Za-z0-9+/=\s]+""")


def analyze(*words):
    return CliRunner().invoke(main, ["analyze", *map(str, words)], catch_exceptions=False)


@pytest.fixture(scope="module")
def public(tmp_path_factory):
    bundle = tmp_path_factory.mktemp("public") / "kyoto1-logs"
    bundle.mkdir()
    device = (
        '<nvpair id="h" name="ipaddr" value="ilo-osaka"/><nvpair id="l" name="login" value="tanaka"/>\n<nvpair id="s1"'
    )
    log = (
        f"{HEAD} Dummy(app)[600]: ERROR: tanaka cannot reach ilo-osaka, www.acme.com or 172.20.7.9 with version 5.5.2.5\n"
        f"{HEAD} pacemaker-controld[9]:  notice: Result of start operation for app on node01: error\n"
    )
    for name, text in (("cib.xml", CIB.replace('<nvpair id="s1"', device)), ("syslog", log)):
        (bundle / name).write_text(text.replace("node01", "kyoto1"))
    assert analyze("--anonymize", bundle, "-o", bundle.with_name("report")).exit_code == 0
    return bundle.with_name("report")


def test_no_file_of_the_report_names_a_host_a_user_or_an_address(public):
    files = files_in(public)
    files["index.html"] = BASE64.sub(r"\1", files["index.html"])
    assert {name: REAL.findall(text) for name, text in files.items()} == {name: [] for name in files}
    assert re.search(
        r"user1 cannot reach host2, host\d\.domain1\.example or 172\.[\d.]+ with version 5\.5\.2\.5", files["report.md"]
    )


def test_the_map_is_private_and_beside_the_report(public):
    path = public.with_name("report.map.json")
    assert stat.S_IMODE(path.stat().st_mode) == 0o600
    assert json.loads(path.read_text())["hosts"] == {
        "kyoto1": "host1", "ilo-osaka": "host2", "www.acme.com": "host3.domain1.example",
    }  # fmt: skip


def test_the_findings_are_the_same_but_for_the_names(tmp_path):
    analyze(demo.path("nic"), "-o", tmp_path / "plain")
    analyze(demo.path("nic"), "-o", tmp_path / "public", "--anonymize")
    listed = json.loads((tmp_path / "public.map.json").read_text())
    real = {made: name for table in ("hosts", "addresses") for name, made in listed[table].items()}
    plain, public = (
        json.loads((tmp_path / name / "report.json").read_text())["findings"] for name in ("plain", "public")
    )
    restored = re.sub("|".join(sorted(real, key=len, reverse=True)), lambda found: real[found[0]], json.dumps(public))
    assert public != plain
    assert json.loads(restored) == plain


def test_a_map_that_is_there_is_replaced_only_by_force(tmp_path):
    (tmp_path / "syslog").write_text(f"{HEAD} Dummy(app)[600]: ERROR: it failed\n")
    (tmp_path / "report.map.json").write_text("earlier")
    words = ("--anonymize", tmp_path / "syslog", "-o", tmp_path / "report")
    assert (analyze(*words).exit_code, (tmp_path / "report").exists()) == (1, False)
    assert analyze(*words, "-Z").exit_code == 0
    assert "node01" in (tmp_path / "report.map.json").read_text()


def test_pseudonyms_without_masking_are_refused(tmp_path):
    assert analyze("--anonymize", "--no-redact", tmp_path).exit_code == 2
