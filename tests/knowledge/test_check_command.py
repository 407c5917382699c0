"""`ha-report rules --check` names each mistake with its line, and finds none in the built-in files."""

import json

import jsonschema
import pytest

from ha_report.commands.validate_symptom_file import check
from ha_report.knowledge.index import symptom_files
from ha_report.knowledge.schema import schema_violations
from ha_report.knowledge.symptom_file import SymptomFile
from ha_report.knowledge.toml_files import DATA, parse_toml
from tests.knowledge.manual import AGENT, DAEMON, ran, written

pytestmark = pytest.mark.bulk

BOTH = f"{AGENT}\n{DAEMON}"
REGEX = r"'licence (?P<file>\S+) expired on (?P<day>[\d-]+)'"
COMMAND = '{ command = "install -m 600 new.key {file}", effect = "changes" }'
# What is replaced in the examples of the manual, by what, and the line that the check prints.
AGAINST_SCHEMA = (
    ('cause = "The', '# cause = "The', "1: cause is missing"),
    ("near_misses", "near_miss", "13: 'near_miss' is not a known key (is 'near_misses' meant?)"),
    ('["ocf:shop:orders"]', '"ocf:shop:orders"', "3: agents must be a list in [ ]"),
    ('["ocf:shop:orders"]', "[]", "3: agents must be filled in"),
    ('["ocf:shop:orders"]', "[1]", "3: each item of agents must be a text in quotes"),
    ('"orders-licence-expired"', '"Licence"', '2: id must be of the form "orders-no-licence"'),
    (', effect = "changes"', "", "9: command needs effect beside it"),
    ('effect = "changes"', 'effect = "harmless"', '9: effect must be one of "reads", "changes", '),
    ('effect = "changes"', 'effect = "changes", on = "all"', '9: on must be of the form "{peer}" or "each node"'),
    ('down = "fault"', "least = 0", "19: least must be at least 1"),
    ('down = "fault"', "least = true", "19: least must be a whole number"),
    ('down = "fault"', 'anchors = ["up"]', "19: each item of anchors must be at least 3 characters long"),
    (BOTH, AGENT.replace("[[symptom]]", "[symptom]"), "1: symptom must be a list"),
)
OTHERS = (
    ('title = "its', "title = its", "5: this is not TOML: "),
    ("agents =", "# agents =", "1: a row needs either agents or programs"),
    ('down = "fault"', "waits = true", "19: waits has no meaning in a row with programs"),
    ('examples = ["ERROR', '# examples = ["ERROR', "1: examples is missing"),
    ("mirrord-peer-lost", "orders-licence-expired", "16: an earlier row has the id"),
    ("mirrord-peer-lost", "daemon-error", "16: daemon-error: a rule has this name"),
    ("its licence", r"its\u0000licence", "5: title has a NUL character"),
    (REGEX, "'licence ('", "4: regex is not a regular expression"),
    (REGEX, "'(?i)licence'", "4: each alternative of regex needs literal text"),
    ('down = "fault"', 'anchors = ["giving in"]', "19: regex can match a message that has none of the anchors"),
    ('down = "fault"', 'stated_in = "why"', "19: regex has no group why"),
    (COMMAND, '"$ reboot"', "9: write a command as"),
    (COMMAND, '{ or = "Look:", run = "system.disks" }', "9: or takes no other key"),
    (COMMAND, '{ or = "$ reboot" }', "9: write a command as"),
    ('"See whether it can be reached:"', '{ or = "Look:" }', "22: an alternative needs a step before it"),
    ('-c 3 {peer}"', '-c 3 {peer}", on = "{pear}"', "22: mirrord-peer-lost: nothing fills {pear}"),
    (COMMAND, "{}", "9: a step needs one of command, run and advice"),
    (COMMAND, '{ run = "system.diks" }', "9: 'system.diks' is not a built-in command (is 'system.disk"),
    (COMMAND, '{ advice = "lines_of" }', "9: advice must be one of"),
    (COMMAND, '{ advice = "cleanup" }', "9: the arguments of cleanup are: resource, node"),
    ("new.key {file}", "new.key '{file}'", "9: a {name} in a command must not be inside quotes"),
    ("key expired on", "key ended on", "12: orders-licence-expired: regex does not match the message of this example"),
    ("key expires on", "key expired on", "13: orders-licence-expired: the row matches this near miss"),
    ("mirrord[412]", "other[412]", "23: mirrord-peer-lost: this example is a line of other, which is not in programs"),
    (
        BOTH,
        f"{DAEMON}\n{DAEMON.replace('-lost', '-gone')}",
        "19: mirrord-peer-gone: the row mirrord-peer-lost comes first",
    ),
    ("-c 3 {peer}", "-c 3 {pear}", "22: mirrord-peer-lost: nothing fills {pear} (is 'peer' meant?)"),
    ("on {day}", "on {day", "5: orders-licence-expired: a { does not begin a name"),
    ("'giving up", r"'\w*!!!|giving up", "18: mirrord-peer-lost: regex takes too long"),
    ("'giving up", "'(?:a+)+bbb|giving up", "18: mirrord-peer-lost: regex takes too long"),
)


@pytest.fixture(autouse=True)
def _in_an_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("ha_report.knowledge.slow_expressions._GIVE_UP_S", 0.5)


def checked(tmp_path, text):
    done = ran("rules", "--check", written(tmp_path / "own.toml", text).name)
    return done.exit_code, done.stdout.splitlines()


def test_the_examples_of_the_manual_have_no_mistakes(tmp_path):
    assert checked(tmp_path, BOTH) == (0, ["own.toml: 2 symptoms, no mistakes"])


@pytest.mark.parametrize(("old", "new", "said"), [*AGAINST_SCHEMA, *OTHERS], ids=lambda text: text[:30])
def test_a_mistake_is_named_with_its_line(tmp_path, old, new, said):
    status, [line] = checked(tmp_path, BOTH.replace(old, new))
    assert (status, line[: len(f"own.toml:{said}")]) == (4, f"own.toml:{said}")


def test_another_encoding_is_named_with_its_line(tmp_path):
    assert checked(tmp_path, BOTH.replace("vendor", "vendôr").encode("latin-1")) == (
        4,
        ["own.toml:8: this is not UTF-8"],
    )


def test_an_unknown_name_in_the_row_of_an_agent_gives_a_note(tmp_path):
    status, [note, _] = checked(tmp_path, AGENT.replace("on {day}", "on {dya}"))
    assert status == 0
    assert note.startswith("own.toml:5: note: orders-licence-expired: {dya} is taken for a parameter")


@pytest.mark.parametrize(
    ("arguments", "status"), [("--check", 2), ("--check nowhere.toml", 1), ("--schema x", 2), ("unexplained zzz", 2)]
)
def test_a_wrong_call_is_refused(arguments, status):
    done = ran("rules", *arguments.split())
    assert (done.exit_code, done.stderr.count("Error: ")) == (status, 1)


def test_the_package_jsonschema_judges_files_the_same():
    schema = json.loads(ran("rules", "--schema").stdout)
    jsonschema.Draft7Validator.check_schema(schema)
    is_valid = jsonschema.Draft7Validator(schema).is_valid
    for cases, expected in ((AGAINST_SCHEMA, False), (OTHERS[1:], True)):
        for content in (parse_toml(BOTH.replace(old, new)) for old, new, _ in cases):
            assert (is_valid(content), not any(schema_violations(content))) == (expected, expected)


@pytest.mark.parametrize("speed", [False, pytest.param(True, marks=pytest.mark.sweeps)])
def test_the_built_in_files_have_no_mistakes(speed):
    results = [
        check(SymptomFile(str(DATA / name), (DATA / name).read_bytes()), speed=speed) for name in symptom_files()
    ]
    assert [str(mistake) for result in results for mistake in result.mistakes] == []
    assert all(result.rows for result in results)


def test_a_built_in_file_that_changed_needs_a_new_index():
    path = DATA / "agents/filesystem.toml"
    [mistake] = check(
        SymptomFile(str(path), path.read_bytes().replace(b'title = "', b'title = "x', 1)), speed=False
    ).mistakes
    assert "make knowledge" in mistake.words


@pytest.mark.parametrize("line_end", ["\n", "\r\n", "\r", "\r\r\n"])
@pytest.mark.parametrize("form", ["{}", "\n```toml\n{}\n```\n", "~~~\n{}\n~~~"])
def test_a_file_is_read_with_any_line_ends_and_inside_a_markdown_fence(form, line_end):
    def saved(text):
        return SymptomFile("own.toml", form.format(text).replace("\n", line_end).encode())

    assert [row.id for row in saved(BOTH).symptoms] == ["orders-licence-expired", "mirrord-peer-lost"]
    [mistake] = saved(BOTH.replace('title = "its', "title = its")).mistakes()
    assert mistake.line == 5 + form.partition("{}")[0].count("\n")


@pytest.mark.parametrize(
    ("form", "line"), [("Try this:\n\n```toml\n{}\n```\n", 3), ("```toml\n{}\n```\nGood luck!", 1), ("```\n{}", 1)]
)
def test_markdown_with_more_than_one_block_of_code_is_called_markdown(form, line):
    [mistake] = SymptomFile("own.toml", form.format(BOTH).encode()).mistakes()
    assert (mistake.line, mistake.words.startswith("this is Markdown")) == (line, True)
