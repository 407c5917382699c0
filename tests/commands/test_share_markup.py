"""Secrets that only XML markup labels stay out of shared and redacted files."""

import re
from pathlib import Path

import pytest

from tests.commands.sharing import FAILURE, everything_public, members, run, written

pytestmark = pytest.mark.bulk


@pytest.fixture(autouse=True)
def _in_an_empty_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def test_a_secret_that_only_the_markup_of_a_file_labels_is_masked():
    written("in/messages", FAILURE.replace("licence", "Kilo5ramu"))
    written("in/ds.xml", '<?xml version="1.0"?>\n<datasource>\n <password>Kilo5ramu</password>\n</datasource>\n')
    run("share", "in")
    assert b"******" in members()["ds.xml"]
    assert "Kilo5ramu" not in everything_public()


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_a_short_or_common_secret_in_xml_is_masked_and_its_neighbours_stay(encoding):
    document = """<?xml version="1.0"?>
<datasource>
 <password>zq1</password>
 <pool>twenty</pool><db:Passwd kind="plain">
   oracle
 </db:Passwd><driver>thin</driver>
 <property name="bind.password">zq2</property>
 <entry key="secret"><value><![CDATA[zq<"]]></value></entry>
 <key>passphrase</key> <string>zq4</string>
 <arg>--password</arg><arg>zq5</arg>
 <apiKey>Kilo5&amp;"ramu</apiKey>
</datasource>
"""
    written("in/messages", FAILURE.replace("licence", 'Kilo5&"ramu'))
    written("in/ds.xml", document.encode(encoding))
    run("share", "in", "--keep", "twenty", "--keep", "thin")
    run("redact", "in", "out")
    for copy in (members(), {path.name: path.read_bytes() for path in Path("out").iterdir()}):
        assert re.findall(rb"zq.|oracle|ramu|twenty|thin", copy["ds.xml"] + copy["messages"]) == [b"twenty", b"thin"]


def test_the_text_after_a_secret_element_stays():
    text = "sent <login><password>zq1</password>\nthe licence has expired\n</login>\n"
    written("notes", text)
    run("redact", "notes", "out")
    assert Path("out").read_text() == text.replace("zq1", "******")


@pytest.mark.parametrize(
    "markup",
    [
        '<p><span name="password">Password:</span> Zq7hhhh81</p>',
        '<a name="password">password</a>=Zq7hhhh81',
        '<span name="password">Zq7password</span>',
        "<password>Zq7<!-- changed in May --></password>",
        "<password><!-- changed in May -->Zq7</password>",
        "<Password>Zq7</password>",
    ],
)
def test_a_secret_keeps_its_label_whatever_the_markup(markup):
    written("in/messages", FAILURE)
    written("in/page.html", f"<!DOCTYPE html>\n<html><body>\n<pre>{FAILURE}</pre>\n{markup}\n</body></html>\n")
    run("share", "in")
    assert b"******" in members()["page.html"]
    assert "Zq7" not in everything_public()
