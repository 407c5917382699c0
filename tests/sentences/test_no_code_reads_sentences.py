"""Decisions come from typed fields, so that a sentence can be reworded without changing one."""

import subprocess
import sys

import pytest

from tests.support.paths import ROOT

KNOWN = ROOT / "tests/data/phrase_readers.txt"
BUNDLES = (
    "disk-full-old-ban-cleared",
    "power-loss-fencing-confirmed-by-hand",
    "three-nodes-three-obstacles",
    "cluster-interface-taken-down",
    "stop-hangs-on-lock",
    "wrong-nic-parameter",
)
NEW_CODE = """
import re
from ha_report.common.safe_regex import lazy_compile
def searches(text): return "full" in text
def cuts(text): return [each[4:] for each in [text]]
def lowers(text): return "full" in text.lower()
def matches(text): return re.search("full", text)
def matches_lazily(text): return lazy_compile("full").search(text)
def drops_repeats(text): return {text, text} == {text}
"""
DRIVER = """
import runpy, sys
from tests.sentences.phrase_readers import Phrase, readers, watch
watch()
for function in runpy.run_path(sys.argv[1], run_name="reports.new").values():
    if getattr(function, "__module__", None) == "reports.new":
        function(Phrase("the disk is full"))
print(*readers())
"""


def words_from(*arguments):
    return set(subprocess.check_output([sys.executable, *arguments], cwd=ROOT, text=True).split())


@pytest.mark.long
def test_no_new_function_searches_or_cuts_a_phrase():
    known = {line for line in KNOWN.read_text().splitlines() if not line.startswith("#")}
    found = words_from("-m", "tests.sentences.phrase_readers", *(f"tests/data/incidents/{name}/in" for name in BUNDLES))
    assert found
    assert sorted(found - known) == [], f"decide from a typed field; see {KNOWN.name}"


def test_each_way_of_reading_a_phrase_is_seen_and_dropping_a_repeat_is_not(tmp_path):
    (tmp_path / "new.py").write_text(NEW_CODE)
    names = "searches", "cuts", "lowers", "matches", "matches_lazily"
    assert words_from("-c", DRIVER, tmp_path / "new.py") == {f"reports.new:{name}" for name in names}
