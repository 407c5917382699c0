"""A plugin that fails a complete run if the product has a sentence template that no test emits.

A template is emitted when it is built during a test, also in a subprocess that inherits PYTHONPATH; a constant is
emitted when its text is read.  A resumed run is judged together with the runs before it.
"""

import ast
import os
import tempfile
from pathlib import Path

import pytest

from ha_report.common.translation import Phrase
from tests.sentences.recording.template_recorder import PACKAGES, VARIABLE, start_recording
from tests.support.parts import CI_PARTS, PARTS

RECORDING = Path(__file__).with_name("recording")
# What these tests emit depends on timing, on the examples that a version of Hypothesis draws, or on the sample.
UNREPEATABLE = ("cluster", "hypothesis", "sampled")
# `.ci/run` leaves these out, and must reach the same verdict as `make release-check`.
RELEASE_ONLY = tuple(part for part in PARTS if part not in CI_PARTS)
SELECTING_OPTIONS = (
    "keyword",
    "markexpr",
    "deselect",
    "ignore",
    "ignore_glob",
    "lf",
    "stepwise",
    "collectonly",
)
RECORD = pytest.StashKey[str]()  # the file that all processes of a run append to
UNEMITTED = pytest.StashKey[list]()


def templates_of(root):
    """Return the templates of the product, each with a place where it is written."""
    return dict(written_templates(root))


def written_templates(root):
    """Yield each template of the product with its place, as often as it is written."""
    for package in PACKAGES:
        for path in sorted((root / package).rglob("*.py")):
            for call in filter(has_template, ast.walk(ast.parse(path.read_bytes()))):
                yield call.args[0].value, f"{path.relative_to(root)}:{call.lineno}"


def has_template(node):
    is_call_with_literal = isinstance(node, ast.Call) and node.args and isinstance(node.args[0], ast.Constant)
    return is_call_with_literal and ast.unparse(node.func) in ("Phrase", "Phrase.counted")


def unemitted(config):
    """Return a line for each template that this run has not emitted."""
    emitted = set(Path(config.stash[RECORD]).read_text(encoding="ascii").splitlines())
    return [f"{place}: {text!r}" for text, place in templates_of(config.rootpath).items() if ascii(text) not in emitted]


def is_whole_suite(config):
    has_paths = config.args_source is pytest.Config.ArgsSource.ARGS
    is_selection = has_paths or any(config.getoption(name, None) for name in SELECTING_OPTIONS)
    has_all_parts = set(CI_PARTS).issubset(config.getoption("part") or PARTS)
    return config.getoption("complete") and has_all_parts and not is_selection


def pytest_addoption(parser):
    parser.addoption("--unemitted", type=Path, metavar="FILE", help="list the sentence templates that no test emitted")


def pytest_configure(config):
    if hasattr(config, "workerinput"):
        config.stash[RECORD] = config.workerinput[VARIABLE]
    elif journal := config.getoption("journal", None):
        record = journal.resolve() / "emitted-templates.txt"
        if not (config.getoption("resume") and record.exists()):
            record.write_bytes(b"")
        config.stash[RECORD] = str(record)
    elif is_whole_suite(config) or config.getoption("unemitted"):
        file = tempfile.NamedTemporaryFile(prefix="emitted-templates-")  # noqa: SIM115 - open for the whole run
        config.add_cleanup(file.close)
        config.stash[RECORD] = file.name
    else:
        config.stash[RECORD] = ""
    if config.stash[RECORD]:
        start_recording(Phrase)


@pytest.hookimpl(optionalhook=True)
def pytest_configure_node(node):
    """Pass the file on to a worker of pytest-xdist."""
    node.workerinput[VARIABLE] = node.config.stash[RECORD]


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    """Record during a test and its fixtures, also in the processes that they start."""
    if not item.config.stash[RECORD] or any(map(item.get_closest_marker, UNREPEATABLE + RELEASE_ONLY)):
        return (yield)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv(VARIABLE, item.config.stash[RECORD])
        patch.setenv("PYTHONPATH", str(RECORDING), prepend=os.pathsep)
        return (yield)


def pytest_sessionfinish(session):
    """Judge only if every test ran and passed: one that did not may be the one that emits a template."""
    config = session.config
    if hasattr(config, "workerinput") or not config.stash[RECORD]:
        return
    lines = unemitted(config)
    if path := config.getoption("unemitted"):
        path.write_text("".join(f"{line}\n" for line in lines), encoding="utf-8")
    skipped = config.pluginmanager.getplugin("terminalreporter").stats.get("skipped")
    if lines and is_whole_suite(config) and session.exitstatus == pytest.ExitCode.OK and not skipped:
        config.stash[UNEMITTED] = lines
        session.exitstatus = pytest.ExitCode.TESTS_FAILED


def pytest_terminal_summary(terminalreporter, config):
    if lines := config.stash.get(UNEMITTED, None):
        terminalreporter.section("sentence templates that no test emits", red=True)
        terminalreporter.write_line("\n".join(lines))
        terminalreporter.write_line("Add a case that shows each sentence, or delete it: see tests/README.md.", red=True)
