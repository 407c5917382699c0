"""The program answers at once: what is heavy is loaded by the commands that need it."""

import json
import shlex
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path

import click
import pytest

from ha_report import __version__, demo
from ha_report.commands.main import COMMANDS, main
from tests.support.long_cases import first_is_quick

pytestmark = pytest.mark.bulk

HEAVY = {"pandas", "numpy", "pyarrow", "duckdb", "dask", "distributed", "fsspec"}


def ha_report(*arguments, options=()):
    return subprocess.run(
        [sys.executable, *options, "-m", "ha_report", *arguments], check=True, capture_output=True, text=True
    )


def loaded_for(*arguments):
    traced = ha_report(*arguments, options=("-X", "importtime")).stderr.splitlines()
    return {line.rpartition("|")[2].strip().partition(".")[0] for line in traced}


def test_help_loads_no_command():
    loaded = loaded_for("--help")
    assert "click" in loaded
    assert not loaded & (HEAVY | {"jinja2", "parsers"})


@pytest.mark.parametrize("name", COMMANDS)
def test_the_list_of_commands_says_what_each_command_says_of_itself(name):
    command = main.get_command(click.Context(main), name)
    assert " ".join(command.help.partition("\n\n")[0].split()) == COMMANDS[name]


@pytest.mark.parametrize("command", first_is_quick(["show {}", "--help", "rules", "analyze --help"]))
@pytest.mark.parametrize(
    ("output", "status", "said"),
    [
        (">/dev/full", 1, "Error: the output could not be written: No space left on device.\n"),
        ("| true", 0, ""),
        (">&-", 0, ""),
    ],
)
def test_an_unwritable_output_gets_a_one_line_error(command, output, status, said, tmp_path):
    log = tmp_path / "ha-log"
    log.write_text(
        "Nov 23 02:59:03 node02 crmd: [129]: info: do_state_transition: State transition S_IDLE -> S_ELECTION\n"
    )
    line = f"{shlex.quote(sys.executable)} -m ha_report {command.format(shlex.quote(str(log)))} {output}"
    done = subprocess.run(["bash", "-c", line], check=False, capture_output=True, text=True)
    assert (done.returncode, done.stderr) == (status, said)


# Only large or rare inputs need them.
LATE = {
    "multiprocessing",
    "concurrent.futures",
    "logging",
    "subprocess",
    "dateutil.parser",
    "dateutil.tz",
    "email.parser",
    "publicsuffixlist",
    "chardet",
    "hyperscan",
}
MOST_EXPRESSIONS = 650  # for a small report; each costs up to a millisecond
COUNTED = """
import json, re, sys
compiled, compile = [], re._compile
re._compile = lambda *arguments: compiled.append(arguments) or compile(*arguments)
from ha_report.__main__ import main
try:
    main()
finally:
    print(json.dumps([[*sys.modules], len(set(compiled))]))
"""


@pytest.fixture(scope="module")
def small_report(tmp_path_factory):
    """The modules that a small report loads, and the number of expressions that it compiles."""
    command = [sys.executable, "-c", COUNTED, "demo", "--quiet", tmp_path_factory.mktemp("small") / "report"]
    return json.loads(subprocess.run(command, check=True, capture_output=True).stdout.splitlines()[-1])


def test_a_small_report_loads_no_rare_library_and_compiles_few_expressions(small_report):
    modules, expressions = small_report
    assert not LATE & set(modules)
    assert 100 < expressions <= MOST_EXPRESSIONS


def test_a_report_on_a_log_loads_no_scheduler_and_no_reader_of_documents(tmp_path):
    log = Path(demo.__file__).with_name("nic") / "node02/pacemaker.log"
    command = [sys.executable, "-c", COUNTED, "analyze", "--quiet", log, "-o", tmp_path / "report"]
    modules, _ = json.loads(subprocess.run(command, check=True, capture_output=True).stdout.splitlines()[-1])
    assert "ha_report.diagnosis.engine" in modules
    assert not {"ha_report.placement.schedule", "ha_report.placement.assignment", "parsers.documents"} & set(modules)


@pytest.mark.parametrize(
    ("view", "unused"),
    [
        (
            ["--format", "nagios"],
            [
                "reports.content.event_table",
                "reports.content.report_data",
                "ha_report.answer.proof_lines",
                "reports.findings.remedy_steps",
                "reports.terminal",
                "reports.timeline",
            ],
        ),
        (
            ["--brief"],
            [
                "ha_report.answer.event_importance",
                "reports.content.event_table",
                "ha_report.views.event_excerpt",
                "reports.content.report_data",
                "reports.timeline",
            ],
        ),
        ([], ["reports.html", "reports.markdown", "reports.postmortem"]),
    ],
    ids=["nagios", "brief", "whole"],
)
@pytest.mark.long
def test_a_view_loads_nothing_that_only_others_show(view, unused):
    command = [sys.executable, "-c", COUNTED, "show", *view, demo.path("nic")]
    modules, _ = json.loads(subprocess.run(command, check=True, capture_output=True).stdout.splitlines()[-1])
    assert "reports.summary.summary_data" in modules
    names = set(unused)
    assert all(map(find_spec, names))
    assert not names & set(modules)


@pytest.mark.parametrize(
    ("arguments", "unused"),
    [
        (["rules"], "ha_report.commands.validate_symptom_file"),
        (["why", demo.path("nic"), "--moves"], "ha_report.diagnosis.engine"),
        (["lines", demo.path("nic")], "reports.html"),
    ],
    ids=["rules", "moves", "lines"],
)
@pytest.mark.long
def test_a_command_loads_nothing_that_only_its_other_uses_need(arguments, unused):
    command = [sys.executable, "-c", COUNTED, *arguments]
    modules, _ = json.loads(subprocess.run(command, check=True, capture_output=True).stdout.splitlines()[-1])
    assert find_spec(unused)
    assert unused not in modules


LATE_WORK = """
import atexit, sys, threading, time
from ha_report.commands.main import main as commands

def invoke(_context):
    atexit.register(print, "handler", end="")
    threading.Thread(target=lambda: time.sleep(0.1) or print("thread")).start()
    sys.exit(3)

commands.invoke = invoke
from ha_report.__main__ import main
main()
"""


def test_the_quick_exit_waits_for_threads_and_handlers_and_keeps_output_and_status():
    done = subprocess.run([sys.executable, "-c", LATE_WORK, "show"], check=False, capture_output=True, text=True)
    assert (done.returncode, done.stdout, done.stderr) == (3, "thread\nhandler", "")


def test_show_loads_no_template_engine():
    assert "jinja2" not in loaded_for("show", Path(demo.__file__).with_name("nic"))


def test_a_report_loads_nothing_heavy(tmp_path):
    log = tmp_path / "ha-log"
    log.write_text(
        "Nov 23 02:59:03 node02 crmd: [129]: info: do_state_transition: State transition S_IDLE -> S_ELECTION\n"
    )
    loaded = loaded_for("analyze", log, "-o", tmp_path / "report")
    assert "jinja2" in loaded
    assert not loaded & HEAVY
    assert not loaded_for("show", log) & (HEAVY | {"jinja2", "rich"})


def test_the_version_is_printed():
    assert __version__ in ha_report("--version").stdout


FAST = ("ahocorasick_rs", "hyperscan", "indexed_bzip2", "isal")


@pytest.mark.long
def test_the_report_is_the_same_without_the_packages_that_only_make_it_faster(tmp_path):
    plain = f"import sys; sys.modules.update(dict.fromkeys({FAST})); from ha_report.__main__ import main; main()"
    for name, program in (("fast", ["-m", "ha_report"]), ("plain", ["-c", plain])):
        subprocess.run([sys.executable, *program, "demo", "--quiet", tmp_path / name], check=True)
    fast, plain = ({path.name: path.read_bytes() for path in (tmp_path / name).iterdir()} for name in ("fast", "plain"))
    assert fast == plain


EAGER = "import sys; sys.set_lazy_imports = str; from ha_report.__main__ import main; main()"
DECLARED = """
import sys
sys.set_lazy_imports(sys.argv[1])
from ha_report.diagnosis.checks.run import SUBJECTS, checks_in
from ha_report.diagnosis.rule_loading import all_rules
print(*(rule.id for rule in all_rules()), *(name for subject in SUBJECTS for name in checks_in(subject)))
"""


def output_of(*arguments):
    return subprocess.run([sys.executable, *arguments], check=True, capture_output=True, text=True).stdout


@pytest.mark.long
def test_lazy_imports_hide_no_rule_and_no_check():
    assert output_of("-c", DECLARED, "all") == output_of("-c", DECLARED, "normal")


@pytest.mark.long
@pytest.mark.in_turns
@pytest.mark.parametrize("command", ["show --all", "audit", "list", "lines", "why", "diff sample:morning"])
def test_lazy_imports_change_no_output(command):
    arguments = *command.split(), "sample:outage"
    assert ha_report(*arguments).stdout == output_of("-c", EAGER, *arguments) != ""


@pytest.mark.long
def test_lazy_imports_change_no_shared_text(tmp_path):
    log = demo.path("nic") / "node02/pacemaker.log"
    ha_report("share", log, "--output", tmp_path / "lazy")
    output_of("-c", EAGER, "share", log, "--output", tmp_path / "eager")
    assert (tmp_path / "lazy.txt").read_text().replace("lazy.", "eager.") == (tmp_path / "eager.txt").read_text()


def test_a_pasted_line_loads_no_code_that_only_other_inputs_need(tmp_path):
    (tmp_path / "paste").write_text("Nov 23 02:01:35 blue crmd[9]: notice: Result of start operation for db on blue: 1")
    modules, _ = json.loads(output_of("-c", COUNTED, "show", tmp_path / "paste").splitlines()[-1])
    unused = {
        "ha_report.diagnosis.checks.scores",
        "ha_report.diagnosis.advice.hana",
        "ha_report.diagnosis.probes.storage",
    }
    assert all(map(find_spec, unused))
    assert not unused & set(modules)
