"""`--hide`, and what `share` and `--anonymize` do with descriptions."""

import bz2
import json
import subprocess
from pathlib import Path

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main

pytestmark = pytest.mark.bulk

CIB = """<cib epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>
<nodes><node id="1" uname="kyoto7"/></nodes><resources>
<primitive id="falcon" class="ocf" provider="heartbeat" type="anything">
<instance_attributes id="i"><nvpair id="i1" name="cmdline_options" value="--password Kx7.pQ2z"/></instance_attributes>
<meta_attributes id="m"><nvpair id="m1" name="description" value="Payroll, ask Ilka"/></meta_attributes>
</primitive></resources><constraints/></configuration><status/></cib>
"""
LOG = (
    "2026-05-04T10:00:01+00:00 kyoto7 pacemaker-controld[950]:  notice: "
    "Result of start operation for falcon on kyoto7: error\n"
)


@pytest.fixture(autouse=True)
def _with_a_bundle(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("in").mkdir()
    Path("in/cib.xml").write_text(CIB)
    Path("in/falcon.log").write_text(LOG)
    Path("in/pe-input-1.bz2").write_bytes(bz2.compress(CIB.encode()))


def run(*arguments):
    return CliRunner().invoke(main, arguments, catch_exceptions=False)


def names_and_contents(folder):
    files = [path for path in Path(folder).rglob("*") if path.is_file()]
    texts = [bz2.decompress(path.read_bytes()) if path.suffix == ".bz2" else path.read_bytes() for path in files]
    return f"{files} {b' '.join(texts).decode()}".lower()


def test_share_hides_a_word_everywhere_and_keeps_the_diagnosis():
    result = run("share", "in", "--hide", "FALCON")
    subprocess.run(["tar", "-xf", "bug-report.tar.gz"], check=True)
    text = Path("bug-report.txt").read_text()
    assert (result.exit_code, result.stderr) == (0, "")
    assert "word1 could not start on host1" in text
    assert "falcon" not in text + names_and_contents("bug-report")
    assert json.loads(Path("bug-report.map.json").read_text())["words"] == {"falcon": "word1"}


def test_redact_hides_a_word_without_being_asked_to_anonymise():
    assert run("redact", "in", "out", "--hide", "falcon").exit_code == 0
    assert "falcon" not in names_and_contents("out")
    assert "for word1 on host1" in Path("out/word1.log").read_text()


@pytest.mark.parametrize("command", [["share", "in"], ["redact", "in", "out"]])
def test_a_word_that_replaces_nothing_is_named(command):
    result = run(*command, "--hide", "falcon", "--hide", "osprey")
    assert result.exit_code == 0
    assert '--hide replaced nothing for "osprey"' in result.stderr
    assert "falcon" not in result.stderr


@pytest.mark.parametrize("word", ["", "ab", "2026", "2026-11-23", "1000000", "192.168.10", "Monitor", "two\nlines"])
def test_a_word_whose_loss_would_ruin_the_files_is_refused(word):
    result = run("share", "in", "--hide", word)
    assert result.exit_code == 2
    assert "cannot be hidden" in result.stderr


def test_the_text_has_the_settings_in_crm_syntax_without_descriptions_or_numbers_of_masks():
    run("share", "in")
    text = Path("bug-report.txt").read_text()
    assert 'primitive rsc1 anything \\\n      params cmdline_options="--password ******"' in text
    assert "description" not in text


def test_an_anonymous_report_has_no_description():
    run("analyze", "--anonymize", "in", "-o", "out")
    assert "description1" in names_and_contents("out")
    assert "payroll" not in names_and_contents("out")
