"""The documentation names what there is, and nothing that there is not."""

import re
import runpy
import shlex

import click
import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.paths import ROOT

DOCS = runpy.run_path(str(ROOT / "tools/commands_page.py"))
SAMPLES = runpy.run_path(str(ROOT / "tools/sample_outputs.py"))
COMMANDS = {context.command_path: context.command for context in DOCS["contexts"](main, "ha-report")}
OPTIONS = [
    (path, option)
    for path, command in COMMANDS.items()
    for option in command.params
    if isinstance(option, click.Option)
]
PAGES = [
    *(ROOT / name for name in ("README.md", "README.ja.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md")),
    *(ROOT / name for name in ("tests/README.md", "tests/lab/README.md")),
    *sorted((ROOT / "docs").rglob("*.md")),
]


@pytest.mark.parametrize("path", COMMANDS)
def test_every_command_has_help_that_ends_as_a_sentence(path):
    first = (COMMANDS[path].help or "").strip().partition("\n\n")[0]
    assert first.endswith((".", ":")), first


@pytest.mark.parametrize("path", [path for path, command in COMMANDS.items() if isinstance(command, click.Group)])
def test_no_summary_of_a_command_is_cut_on_a_terminal_of_80_columns(path):
    done = CliRunner().invoke(main, [*path.split()[1:], "--help"], terminal_width=78)  # click's margin is 2
    _, summaries = done.output.split("Commands:")
    assert "..." not in summaries


def test_every_option_has_help():
    assert [(path, option.name) for path, option in OPTIONS if not option.help] == []


def test_help_shows_no_marks_of_the_formatter():
    r"""click takes the character \b, not a backslash and a b, for a paragraph to be left as it is."""
    assert "\\b" not in DOCS["page"]()


@pytest.mark.parametrize("name", main.list_commands(click.Context(main)))
def test_the_readme_names_every_command(name):
    assert f"ha-report {name}" in (ROOT / "README.md").read_text()


def test_the_page_of_commands_is_current():
    assert DOCS["PAGE"].read_text() == DOCS["page"](), "write it anew: make docs"


def test_the_pages_of_formats_are_current():
    for page, text in runpy.run_path(str(ROOT / "tools/format_pages.py"))["pages"]().items():
        assert page.read_text() == text, "write it anew: make docs"


def test_the_readme_or_the_index_of_the_reference_lists_every_page_of_the_manual():
    indexes = (ROOT / "README.md", ROOT / "docs/reference/README.md")
    listed = {index.parent / link for index in indexes for link in re.findall(r"\]\(([^)#]+)", index.read_text())}
    assert set((ROOT / "docs").rglob("*.md")) - {page.resolve() for page in listed} == set()


def test_the_readme_opens_with_the_picture_what_people_have_at_hand_and_how_to_install_and_test():
    """A screen is 30 lines."""
    screen = "\n".join((ROOT / "README.md").read_text().splitlines()[:30])
    commands = (
        f"ha-report {name}"
        for name in ("show paste", "show ha-log", "analyze", "collect -f", "status", "share", "audit")
    )
    places = [screen.index(part) for part in ("docs/page.png", *commands, "git clone", "pipx install", "make test")]
    assert places == sorted(places)


@pytest.mark.parametrize(
    "page", [page for page in PAGES if SAMPLES["EXAMPLE"].search(page.read_text())], ids=lambda page: page.name
)
def test_the_sample_outputs_are_what_the_program_prints(page):
    assert page.read_text() == SAMPLES["current"](page.read_text()), "write it anew: make docs"


@pytest.mark.long
def test_the_examples_of_the_readme_work_one_after_the_other(tmp_path, monkeypatch):
    """All but `collect` and `status`, which need a cluster."""
    examples = re.findall(r"^    ha-report (?!collect|status)(.*)", (ROOT / "README.md").read_text(), re.MULTILINE)
    assert len(examples) > 5
    monkeypatch.chdir(tmp_path)
    for example in examples:
        result = CliRunner().invoke(main, shlex.split(example, comments=True))
        assert result.exit_code == 0, example + result.output


@pytest.mark.long
def test_the_commands_of_the_manual_work_on_the_samples():
    manual = "".join(page.read_text() for page in (ROOT / "docs").rglob("*.md"))
    examples = re.findall(r"^    ha-report (.*sample:.*)", manual, re.MULTILINE)
    assert examples
    for example in examples:
        assert SAMPLES["output_of"](example), example


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_links_and_named_files_are_there(page):
    """A path in `code` that holds a slash and ends like a file is one of the project."""
    text = re.sub(r"^```.*?^```", "", page.read_text(), flags=re.DOTALL | re.MULTILINE)
    linked = [link for link in re.findall(r"\]\(([^)#]+)", text) if "://" not in link]
    for link in linked:
        assert (page.parent / link).exists(), link
    for target, anchor in re.findall(r"\]\(([\w./-]*\.md|)#([^)]+)\)", text):
        headings = re.findall(r"^#+ (.*)", (page.parent / target if target else page).read_text(), re.MULTILINE)
        assert anchor in [re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings], anchor
    for name in re.findall(r"`([\w.]+/[\w./-]+\.(?:py|md|toml|sh))`", text):
        assert (ROOT / name).exists(), name


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_make_targets_that_are_named_exist(page):
    targets = set(re.findall(r"^([a-z-]+):", (ROOT / "Makefile").read_text(), re.MULTILINE))
    named = set(re.findall(r"`make ([a-z-]+)", page.read_text())) | set(
        re.findall(r"^ *make ([a-z-]+)", page.read_text(), re.MULTILINE)
    )
    assert named <= targets


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_options_that_are_named_exist(page):
    real = {name for _, option in OPTIONS for name in [*option.opts, *option.secondary_opts]} | {"--help"}
    lines = [line for line in page.read_text().splitlines() if line.strip().startswith("ha-report ")]
    named = {word.partition("=")[0] for line in lines for word in line.split() if re.match(r"--?[a-zA-Z]", word)}
    assert named <= real
