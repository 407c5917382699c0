"""What any release has stored opens whole."""

import json

import pytest

from ha_report import __version__
from tests.contracts.releases import COPIES, INDEX_OPTIONS, SAMPLES, Program

pytestmark = pytest.mark.sweeps


@pytest.fixture(scope="module", params=SAMPLES)
def sample(request, tmp_path_factory):
    return request.param, Program(tmp_path_factory.mktemp("sample")).reading_of(SAMPLES[request.param])


def test_a_bundle_gives_the_same_files_nodes_resources_and_failures(sample, read_then):
    name, now = sample
    assert now["status"] == read_then[name]["status"]
    assert set(read_then[name]["contents"]) - set(now["contents"]) == set()


@pytest.mark.usefixtures("read_then")
def test_the_folder_of_an_old_report_can_be_replaced(program, tmp_path):
    assert program.run("analyze", SAMPLES["demo"], "-q", "-Z", "-o", "report").returncode == 0
    assert __version__ in str(json.loads((tmp_path / "report/report.json").read_text())["generator"])


@pytest.mark.parametrize("copy", COPIES)
def test_a_redacted_bundle_opens_whole(read_then, program, copy):
    now = program.reading_of(f"{copy}.tar.xz", "new-report")
    assert now["status"] in (0, read_then[copy]["status"])
    assert set(read_then[copy]["contents"]) - set(now["contents"]) == set()
    assert program.run("redact", "-q", f"{copy}.tar.xz", "again.tar.xz").returncode == 0


def lost_rows(before, after):
    return [
        (name, row)
        for name, row in before
        if not any(name == other and row.items() <= now.items() for other, now in after)
    ]


def test_a_fleet_s_index_opens_whole_and_can_be_added_to(read_then, program, tmp_path):
    then = read_then["index"]
    assert then["rows"]
    assert lost_rows(then["rows"], program.rows_in("index")) == []
    for question, count in then["answer_rows"].items():
        assert (question, len(program.json("fleet", "query", "index", question))) == (question, count)

    added = program.run("fleet", "index", SAMPLES["collected"], "--into", "index", *INDEX_OPTIONS)
    assert added.returncode in (0, then["status"])
    after = program.rows_in("index")
    assert lost_rows(then["rows"], after) == []
    assert sum(name == "bundles" and not row["error"] for name, row in after) == len(SAMPLES)
    program.run("fleet", "report", "index", "-o", "page", "--reports", "0", "-q")
    assert (tmp_path / "page/fleet.json").exists()
