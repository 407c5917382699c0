"""The second reader masks what the masking has missed, and nothing is written if a secret stays."""

import bz2
import errno
import gzip
import tarfile
from pathlib import Path

import pytest
from click.testing import CliRunner

from collectors.redaction.check import finished_files
from collectors.redaction.check.finished_files import FinalCheck
from collectors.redaction.check.finished_page import check_page
from collectors.redaction.check.searches import NameSearch, SecretSearch
from collectors.redaction.mask_file import Redactor
from ha_report.commands import share
from ha_report.commands.main import main
from reports.html.embedded_data import MAX_UNCOMPRESSED_LENGTH, data_block
from tests.masking.outputs import data_of

pytestmark = pytest.mark.bulk

CIB = """<cib epoch="1"><configuration><nodes><node id="1" uname="kyoto"/></nodes><resources>
<primitive id="f" class="stonith" type="fence_ipmilan"><instance_attributes id="i">
<nvpair id="p" name="{}" value="{}"/></instance_attributes></primitive></resources></configuration></cib>
"""
# The value of this parameter is not in its tag.
UNMASKABLE = '<!DOCTYPE cib [<!ATTLIST nvpair value CDATA "k&#55;Q">]>' + CIB.replace('{}" value="{}', "passwd")


@pytest.fixture(autouse=True)
def _in_an_empty_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("in").mkdir()


@pytest.fixture
def _blind_masking(monkeypatch):
    monkeypatch.setattr(Redactor, "find_and_remember", lambda _self, _text: [])


def run(*words):
    return CliRunner().invoke(main, words, catch_exceptions=False)


@pytest.mark.usefixtures("_blind_masking")
def test_a_missed_parameter_is_masked_in_compressed_files_and_nested_archives():
    Path("in/pe-input-1.bz2").write_bytes(bz2.compress(CIB.format("passwd", "Kx7&amp;pQ2z").encode()))
    Path("log.gz").write_bytes(gzip.compress(b"tried Kx7&pQ2z\n"))
    with tarfile.open("in/node.tar.gz", "w:gz") as tar:
        tar.add("log.gz")
    assert "2 secrets masked in 2 files" in run("redact", "in", "out").output
    assert bz2.decompress(Path("out/pe-input-1.bz2").read_bytes()).decode() == CIB.format("passwd", "******")
    with tarfile.open("out/node.tar.gz") as tar:
        assert gzip.decompress(tar.extractfile("log.gz").read()) == b"tried ******\n"


@pytest.mark.usefixtures("_blind_masking")
@pytest.mark.parametrize(
    "pair", [("passwd_script", "get"), ("secret", "/etc/varnish/secret"), ("passwd", "lrm://"), ("token", "3000")]
)
def test_what_is_no_secret_raises_no_alarm(pair):
    Path("cib.xml").write_text(CIB.format(*pair))
    assert run("redact", "-q", "cib.xml", "out").output == ""
    assert Path("out").read_text() == CIB.format(*pair)


def test_a_plain_word_is_masked_after_an_escape_but_not_in_a_longer_word():
    Path("in/cib.xml").write_text(CIB.format("passwd", "sunflower"))
    Path("in/log").write_text("sent#012sunflower to sunflowers\n")
    run("redact", "in", "out")
    assert Path("out/log").read_text() == "sent#012****** to sunflowers\n"


@pytest.mark.parametrize("words", [("redact", "in", "out"), ("share", "in")])
def test_nothing_is_written_if_a_secret_stays(words):
    Path("in/cib.xml").write_text(CIB.format("ip", ""))
    Path("in/old.xml").write_text(UNMASKABLE)
    done = run(*words)
    assert done.exit_code != 0
    assert "A secret could not be masked in old.xml:1, old.xml:3, so nothing was written." in done.stderr.replace(
        " and old", ", old"
    )
    assert [*Path().iterdir()] == [Path("in")]


@pytest.mark.long
def test_collect_leaves_out_what_it_cannot_mask(collect):
    Path("old.xml").write_text(UNMASKABLE)
    (collect.fake / "bin/cibadmin").write_text(f"#!/bin/sh\ncat {Path('old.xml').resolve()}\n")
    (collect.fake / "bin/cibadmin").chmod(0o755)
    said = collect("-n", "node01", "-d", "x").stderr
    assert "left out node01/cib.xml:1, node01/cib.xml:3: a secret there could not be masked" in said.replace(
        " and ", ", "
    )
    kept = (collect.here / "x/node01/cib.xml").read_text()
    assert "k&#55;Q" not in kept
    assert kept.split("\n")[1] == UNMASKABLE.split("\n")[1]


def test_a_file_that_cannot_be_masked_on_a_full_disk_is_emptied(monkeypatch):
    def fail(*_arguments):
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr(finished_files, "write", fail)
    path, check = Path("cib.xml"), FinalCheck()
    path.write_text(CIB.format("passwd", "Kx7pQ2z"))
    with check.emptying_on_error("cib.xml", path):
        check.check_configurations({"cib.xml": path})
    assert (path.read_text(), check.found_values) == ("", {b"Kx7pQ2z"})
    assert [*check.warnings()] == [
        "left out cib.xml: the check for secrets failed ([Errno 28] No space left on device)"
    ]


def test_a_name_that_may_be_part_of_another_word_is_reported():
    Path("in/cib.xml").write_text(CIB.format("ip", ""))
    Path("in/log").write_text("kyoto is up\nkyotoilo is not\n")
    assert "stays in kyotoilo (log:2)" in run("redact", "--anonymize", "in", "out").stderr


def test_a_secret_in_the_name_of_a_file_is_reported():
    Path("in/Kx7pQ2z9.txt").write_text("password=Kx7pQ2z9\n")
    assert "stays in the name of Kx7pQ2z9.txt" in run("redact", "in", "out").stderr


def test_an_address_is_found_in_other_spellings_but_not_in_a_longer_number():
    text = b"3221225991 vip_192_0_2_7 192.0.2.77 enx525400A1B2C3"
    spans = NameSearch([], [b"192.0.2.7", b"52:54:00:a1:b2:c3"]).spans_in(text)
    assert [text[begin:end] for begin, end in spans] == [b"3221225991", b"192_0_2_7", b"525400A1B2C3"]


def test_the_compressed_logs_of_a_page_are_checked_and_its_scripts_stay():
    block, page = data_block("logs", ["tried Kx7pQ2z", "." * MAX_UNCOMPRESSED_LENGTH]), Path("index.html")
    page.write_text(f'<p>Kx7pQ2z</p><script>Kx7pQ2z</script><script type="{block.type}">{block.text}</script>')
    check_page(FinalCheck(), page, SecretSearch([b"Kx7pQ2z"]))
    assert page.read_text().startswith("<p>******</p><script>Kx7pQ2z</script>")
    assert data_of(page.read_text())[0][0] == "tried ******"


@pytest.mark.parametrize("place", ["index.html", "embedded logs", "report.md", "bug-report.txt"])
def test_share_reports_a_real_name_in_what_it_makes_from_the_copy(place, monkeypatch):
    Path("in/cib.xml").write_text(CIB.format("delay", "5"))
    block = data_block("more", ["from Kyoto", "." * MAX_UNCOMPRESSED_LENGTH])
    logs = f'<script type="{block.type}">{block.text}</script>'
    name, leak = ("index.html", logs) if place == "embedded logs" else (place, "<p>Kyoto</p>")
    check_reports = share.check_reports

    def leak_and_check(cleaner, *paths):
        [path] = [path for path in paths if path.name == name]
        path.write_bytes(path.read_bytes() + leak.encode())
        return check_reports(cleaner, *paths)

    monkeypatch.setattr(share, "check_reports", leak_and_check)
    assert f"stays in Kyoto ({name}:" in run("share", "in").stderr


def test_the_markup_of_the_page_is_not_taken_for_a_name():
    hosts = "tbody thead viewport doctype button noscript summary"
    Path("in/cib.xml").write_text(CIB.format("pcmk_host_list", hosts))
    assert "stays in" not in run("share", "in").stderr
    assert "viewport" in Path("bug-report.map.json").read_text()
