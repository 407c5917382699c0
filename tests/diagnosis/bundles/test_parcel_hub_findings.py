"""The findings on incidents in a lab's parcel hub agree with the truth.md of each."""

import json
import re
import subprocess
from functools import cache

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk


def bundle_of(case):
    [bundle] = ROOT.glob(f"tests/data/parcel_hub/*-{case}/in/bundle.tar.xz")
    return bundle


def run(*arguments):
    return " ".join(CliRunner().invoke(main, list(map(str, arguments)), catch_exceptions=False).output.split())


@pytest.fixture(scope="module")
def written(tmp_path_factory):
    @cache
    def analyze(case):
        folder = tmp_path_factory.mktemp(case) / "out"
        run("analyze", bundle_of(case), "-o", folder)
        return folder

    return lambda case, name="report.md": (analyze(case) / name).read_text(encoding="utf-8")


def test_an_undated_exit_is_not_the_cause_of_a_dated_fencing():
    listing = run("list", bundle_of("readonly-bans"))
    assert "fenced node02" in listing
    assert "Pacemaker exited" not in listing
    assert "Pacemaker exited" in run("show", bundle_of("readonly-bans"), "--incident", 1)


def test_a_kill_is_matched_with_the_process_of_the_last_start(written):
    text = written("bad-dropin-kill")
    assert "tariq signalled its process" in text
    assert "who sent the signal is not known" not in text


@pytest.mark.parametrize(("old", "new"), [("[1796]", "[17960]"), ("==> labeler", "==> sorter")])
def test_the_kill_of_another_process_is_not_blamed(tmp_path, old, new):
    subprocess.run(["tar", "xf", bundle_of("bad-dropin-kill"), "-C", tmp_path], check=True)
    [starts] = tmp_path.rglob("node02/last_starts.txt")
    starts.write_text(starts.read_text().replace(old, new))
    assert "who sent the signal is not known" in run("show", tmp_path)


def test_an_account_that_the_fix_replaces_need_not_exist(written):
    text = written("bad-dropin-kill")
    assert "Set User=hub" in text
    assert "getent passwd labelsvc" not in text


@pytest.mark.parametrize(("case", "dc"), [("quorum-by-two-admins", "node01"), ("power-then-crash", "node02")])
def test_the_story_ends_on_the_dc_that_was_elected_again(written, case, dc):
    assert re.findall(r"(\w+) became the DC", written(case))[-1] == dc


def test_a_changed_file_keeps_its_place_in_the_json(written):
    differences = []
    json.loads(
        written("power-then-crash", "report.json"),
        object_hook=lambda row: differences.append(row.get("differs")) or row,
    )
    assert "routedb.service was replaced" in str(differences)


@pytest.mark.parametrize("command", ["list", "show"])
def test_missing_files_are_mentioned_once(command):
    text = run(command, bundle_of("poweroff-wrong-node"))
    assert text.count("the files of node01 are missing") == 1
    assert "No logs from node01" not in text
    assert "no cluster messages from node02" in run(command, bundle_of("readonly-bans"))
