"""A program that was written against any release keeps working, and what a release has stored opens whole.

The texts for people are no promise.
"""

import json
import re
import shutil
from pathlib import Path

import pytest

from tests.contracts.releases import SAMPLES
from tests.contracts.shapes import broken_fields

pytestmark = pytest.mark.sweeps

FIRST, LAST = SAMPLES
CALLS = [
    ("--version",),
    ("no-such-command",),
    ("show", "no-such-file"),
    ("show", "empty"),
    ("show", "notes.txt"),
    ("show", "--check", FIRST),
    ("show", "--timezone", "No/Where", FIRST),
    ("rules", "no-such-rule"),
    ("show", "--lang", "ja", "-j", "1", "--unpack-limit", "1", "--from", "2000-01-01", FIRST),
    ("demo", "-q", "--sample", "heartbeat", "demo"),
    ("demo", "-q", "demo"),
]
QUESTIONS = ("top-causes", "by-agent", "by-cluster", "by-version", "after-update", "trend")


def section(page, heading):
    found = re.search(rf"(?ms)^{heading}:\n(.*?)(?=^\S|^\s*$|\Z)", page)
    return found[1] if found else ""


def option_entries(page):
    """Yield the names of each option of a help page, the line that has them, and its whole text."""
    for entry in re.split(r"(?m)^  (?=-)", section(page, "Options"))[1:]:
        head = re.split(r"\s{2,}", entry)[0]
        yield re.findall(r"(?<![\w-])--?[A-Za-z][\w-]*", head), head, " ".join(entry.split())


def promises_in(page):
    """Return what a help page says of its options: whether each takes a value, its choices, variable and default."""
    promises = set()
    for names, head, text in option_entries(page):
        facts = ["takes a value" if re.search(r' [A-Z\["]', head) else "is a flag"]
        facts += [f"accepts {word}" for found in re.findall(r"\[([\w|]+\|[\w|]+)\]", head) for word in found.split("|")]
        facts += re.findall(r"env var: \w+|default: [\w.]+(?=[;\]])", text)
        promises |= {f"{name} {fact}" for name in names for fact in facts}
    return promises


def required_in(page):
    return {name for names, _head, text in option_entries(page) if "required]" in text for name in names}


def changed_commands(old, new, *path):
    before, after = (program.run(*path, "--help") for program in (old, new))
    name = " ".join(("ha-report", *path))
    assert before.returncode == 0, before.stderr
    if after.returncode:
        yield f"{name} is gone"
        return
    yield from (f"{name}: no longer {lost}" for lost in promises_in(before.stdout) - promises_in(after.stdout))
    yield from (f"{name} now needs {option}" for option in required_in(after.stdout) - required_in(before.stdout))
    for command in re.findall(r"(?m)^  (\w[\w-]*)  ", section(before.stdout, "Commands")):
        yield from changed_commands(old, new, *path, command)


def test_commands_and_options_stay(old, new):
    assert promises_in(old.run("show", "--help").stdout)
    assert [*changed_commands(old, new)] == []


def test_the_names_of_rules_and_symptoms_stay(old, new):
    before, after = (set(re.findall(r"(?m)^([a-z][a-z0-9-]+) {2,}", each.run("rules").stdout)) for each in (old, new))
    assert before
    assert [name for name in before - after if new.run("rules", name).returncode] == []


def test_the_exit_statuses_stay(old, new):
    def statuses(program):
        (program.folder / "empty").mkdir(exist_ok=True)
        (program.folder / "notes.txt").write_text("Dear all,\nplease see below.\n")
        return {call: program.run(*call).returncode for call in CALLS}

    assert statuses(new) == statuses(old)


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


def columns_in(folder):
    return (folder / "events.csv").read_text().partition("\n")[0].strip().split(",")


@pytest.mark.parametrize("sample", SAMPLES, ids=["demo", "collected"])
def test_a_report_keeps_its_files_fields_and_contents(old, new, sample):
    (old_status, old_folder, before), (status, folder, after) = old.analyze(sample), new.analyze(sample)
    assert (status, after["schema"]) == (old_status, before["schema"])
    assert [*broken_fields(before, after)] == []
    assert contents_of(before) - contents_of(after) == set()
    assert {path.name for path in old_folder.iterdir()} <= {path.name for path in folder.iterdir()}
    assert columns_in(folder)[: len(columns_in(old_folder))] == columns_in(old_folder)


def test_the_folder_of_an_old_report_can_be_replaced(old, new, tmp_path):
    folder = shutil.copytree(old.analyze(FIRST)[1], tmp_path / "report")
    new.run("analyze", FIRST, "-q", "-Z", "-o", folder)
    assert json.loads((folder / "report.json").read_text())["generator"] == new.analyze(FIRST)[2]["generator"]


def test_the_json_of_other_commands_keeps_its_fields(old, new):
    calls = [("diff", FIRST, LAST), *((command, sample) for command in ("show", "list", "audit") for sample in SAMPLES)]
    known = [call for call in calls if old.json(*call)]
    assert known
    assert [call for call in known if not new.json(*call)] == []
    assert [(call[0], line) for call in known for line in broken_fields(old.json(*call), new.json(*call))] == []
    assert old.run(*calls[0], "--format", "json").returncode == new.run(*calls[0], "--format", "json").returncode


def test_diff_writes_to_a_name_without_an_ending(new):
    new.run("diff", FIRST, FIRST, "-o", "changes")
    assert any(new.folder.glob("changes*"))


def test_the_tables_of_load_keep_their_columns_and_types(old, new):
    script = Path(__file__).with_name("loaded_tables.py")
    for before, after in zip(*(json.loads(each.python(script, *SAMPLES).stdout) for each in (old, new)), strict=True):
        assert set(before["names"]) <= set(after["names"])
        assert before["types"].keys() <= after["types"].keys()
        filled = (name for name in before["types"] if name.partition(".")[0] not in before["empty"] + after["empty"])
        types = {name: {before["types"][name], after["types"][name]} for name in filled}
        assert {name: kinds for name, kinds in types.items() if len(kinds) > 1 and kinds != {"object", "str"}} == {}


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
            assert (question, len(new_answer), [*broken_fields(answer, new_answer)]) == (question, len(answer), [])

    index = index.rename(tmp_path / "grown")  # the answers above are remembered by their path
    assert new.run("fleet", "index", *SAMPLES, "--into", index, *options).returncode in (0, made.returncode)
    after = rows_in(new, index)
    assert lost_rows(before, after) == []
    assert sum(name == "bundles" and not row["error"] for name, row in after) == len(SAMPLES)
    new.run("fleet", "report", index, "-o", tmp_path / "page", "--reports", "0", "-q")
    assert (tmp_path / "page/fleet.json").exists()
