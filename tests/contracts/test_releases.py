"""What any release has stored opens whole."""

import json
import shutil

import pytest

from tests.contracts.releases import SAMPLES

pytestmark = pytest.mark.sweeps

FIRST = SAMPLES[0]
QUESTIONS = ("top-causes", "by-agent", "by-cluster", "by-version", "after-update", "trend")


def contents_of(report):
    """Return the files that were read, and the nodes, resources and failures."""
    # Some releases took files of settings for logs.
    logs = (each for each in report["inputs"] if not (each["path"].endswith(".env") and each["format"] == "headless"))
    return {
        *(("file", each["path"]) for each in logs if each["format"] and not each["skipped"]),
        *(("node", each["name"]) for each in report["nodes"]),
        *(("resource", each["id"]) for each in report["resources"]),
        *((each["resource"], each["operation"], each["node"], each["rc"]) for each in report["failed_operations"]),
    }


@pytest.mark.parametrize("sample", SAMPLES, ids=["demo", "collected"])
def test_a_bundle_gives_the_same_files_nodes_resources_and_failures(old, new, sample):
    (old_status, _, before), (status, _, after) = old.analyze(sample), new.analyze(sample)
    assert status == old_status
    assert contents_of(before) - contents_of(after) == set()


def test_the_folder_of_an_old_report_can_be_replaced(old, new, tmp_path):
    folder = shutil.copytree(old.analyze(FIRST)[1], tmp_path / "report")
    new.run("analyze", FIRST, "-q", "-Z", "-o", folder)
    assert json.loads((folder / "report.json").read_text())["generator"] == new.analyze(FIRST)[2]["generator"]


@pytest.mark.parametrize("options", [[], ["--anonymize"]], ids=["masked", "anonymous"])
def test_a_redacted_bundle_opens_whole(old, new, options, tmp_path):
    bundle = tmp_path / "redacted.tar.xz"
    old.run("redact", "-q", *options, FIRST, bundle)
    (old_status, _, before), (status, _, after) = old.analyze(bundle), new.analyze(bundle)
    assert status in (0, old_status)
    assert contents_of(before) - contents_of(after) == set()
    assert new.run("redact", "-q", bundle, tmp_path / "again.tar.xz").returncode == 0


def rows_in(program, index):
    tables = sorted(path.name for path in index.iterdir() if path.is_dir())
    sql = " UNION ALL ".join(f"SELECT '{name}' AS name, to_json(x)::VARCHAR AS row FROM {name} x" for name in tables)  # noqa: S608
    return [(each["name"], json.loads(each["row"])) for each in program.json("fleet", "query", index, "--sql", sql)]


def lost_rows(before, after):
    return [
        (name, row)
        for name, row in before
        if not any(name == other and row.items() <= now.items() for other, now in after)
    ]


def test_a_fleet_s_index_opens_whole_and_can_be_added_to(old, new, tmp_path):
    index, options = tmp_path / "index", ("--processes", "1", "-q")
    made = old.run("fleet", "index", FIRST, "--into", index, *options)
    before = rows_in(old, index)
    assert before
    assert lost_rows(before, rows_in(new, index)) == []
    for question in QUESTIONS:
        if (answer := old.json("fleet", "query", index, question)) is not None:
            new_answer = new.json("fleet", "query", index, question)
            assert (question, len(new_answer)) == (question, len(answer))

    index = index.rename(tmp_path / "grown")  # the answers above are remembered by their path
    assert new.run("fleet", "index", *SAMPLES, "--into", index, *options).returncode in (0, made.returncode)
    after = rows_in(new, index)
    assert lost_rows(before, after) == []
    assert sum(name == "bundles" and not row["error"] for name, row in after) == len(SAMPLES)
    new.run("fleet", "report", index, "-o", tmp_path / "page", "--reports", "0", "-q")
    assert (tmp_path / "page/fleet.json").exists()
