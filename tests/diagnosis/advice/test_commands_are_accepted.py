"""Every command that a report can print is one that the tools take: the installed ones, and those of other versions."""

import os
import re
import shlex
import subprocess

import pytest

from ha_report.diagnosis import advice
from ha_report.knowledge.base import built_in_symptoms
from ha_report.knowledge.row_steps import Shell
from ha_report.knowledge.tool_versions import Form
from ha_report.results.step import commands_in
from tests.diagnosis.advice.all_commands import (
    advice_for,
    command_lines,
    commands_for,
    fixed_commands,
)
from tests.diagnosis.advice.clusters import CALLS, CIB, VERSIONS, data_with
from tests.diagnosis.advice.safe_commands import BESIDE_THE_CLUSTER, UNSAFE_SETTING
from tests.support.cluster_data import data_of
from tests.support.paths import ROOT

OPTIONS = ROOT / "tests/data/pacemaker_options.txt"
INSTALLED = "2.1.5"
NO_COMMANDS = {
    "has_pacemaker",
    "is_pacemaker_1_0",
    "clean_up_step",
    "same_for_others_step",
    "lines_of",
    "pacemaker_version",
    "shells",
    "command_of",
    "for_this_cluster",
    "fencing_property",
}


def known_options(version):
    """Return the long options of each tool of Pacemaker in a version."""
    options = {}
    for line in OPTIONS.read_text().splitlines():
        if not line.startswith("#"):
            tool, option, first, last = line.split()
            if numbers(first) <= numbers(version) <= (numbers(last) if last != "-" else (99,)):
                options.setdefault(tool, set()).add(option)
    return options


def numbers(version):
    return tuple(map(int, version.split(".")))


def words_of(command):
    """Return the words of a command, up to where its output goes."""
    words = shlex.split(command.text)
    ends = [place for place, word in enumerate(words) if word in ("|", ">", "&&")]
    return words[: ends[0]] if ends else words


def on_terminal(words):
    """Return a command as it runs on a terminal, where crm asks for one."""
    return ["script", "--quiet", "--return", "--command", shlex.join(words), "/dev/null"] if "edit" in words else words


def long_options(words):
    return {word[2:].partition("=")[0] for word in words if word.startswith("--")}


def test_every_function_of_the_advice_is_called_here():
    functions = {name for name in vars(advice) if callable(getattr(advice, name)) and name.islower()}
    assert functions - NO_COMMANDS == set(CALLS)


def test_rows_of_symptoms_have_no_command_of_their_own():
    """The tests of this file see those of data/commands/."""
    steps = [(row.id, step) for row in built_in_symptoms() for step in row.steps]
    assert [name for name, step in steps if Shell in map(type, step.commands) or step.sentence.startswith("$ ")] == []


@pytest.mark.parametrize("version", VERSIONS)
def test_each_version_of_pacemaker_has_the_options_that_its_commands_use(version):
    options = known_options(version)
    used = [words_of(command) for command in (*commands_for(version), *fixed_commands())]
    wrong = {" ".join(words): long_options(words) - options[words[0]] for words in used if words[0] in options}
    assert len(wrong) > 5
    assert {command: unknown for command, unknown in wrong.items() if unknown} == {}


@pytest.mark.parametrize("form", [form for form in Form if re.fullmatch(r"\w+( --[\w-]+)+", form.value.form)])
def test_the_table_of_forms_agrees_with_pacemakers_options(form):
    tool, *options = form.value.form.replace("--", "").split()
    rows = [line.split() for line in OPTIONS.read_text().splitlines()]
    assert {numbers(row[2]) for row in rows if row[0] == tool and row[1] in options} == {form.value.pacemaker}


def test_no_command_that_needs_a_stopped_resource_appears_alone():
    """Only functions that have the cluster stop the resource give such commands."""
    unsafe = [
        text
        for text in command_lines(fixed_commands())
        if BESIDE_THE_CLUSTER.search(text) or UNSAFE_SETTING.search(text)
    ]
    assert unsafe == []


def test_every_command_can_be_read_by_a_shell():
    lines = [filled(command) for command in fixed_commands()]
    lines += [command.text for command in commands_for(INSTALLED)]
    read = subprocess.run(["bash", "-n"], input="\n".join(lines), text=True, capture_output=True, check=False)
    assert (read.returncode, read.stderr) == (0, "")


def filled(command):
    names = dict.fromkeys(re.findall(r"\{(\w+)", command.template), "a b;c")
    return command.fill_or_none(names).text


@pytest.mark.commands
class TestTheInstalledTools:
    """Each runs in a network of its own, on a scratch CIB: nothing can be reached from there."""

    @pytest.fixture
    def cib(self, tmp_path):
        path = tmp_path / "cib.xml"
        empty = subprocess.run(["cibadmin", "--empty"], text=True, capture_output=True, check=True).stdout
        path.write_text(re.sub(r"<configuration>.*</configuration>", lambda _: CIB, empty, flags=re.DOTALL))
        return path

    @pytest.fixture
    def run(self, cib):
        environment = os.environ | {"CIB_file": str(cib), "HOME": str(cib.parent), "EDITOR": "true"}

        def run(words):
            """Return what a program answered, where it refused."""
            done = subprocess.run(
                ["unshare", "--net", *words],
                env=environment, text=True, capture_output=True, check=False, timeout=600, stdin=subprocess.DEVNULL,
            )  # fmt: skip
            return done.stdout + done.stderr if done.returncode else None

        return run

    def test_take_the_options_of_pacemakers_commands(self, run):
        """--help comes last: the options before it are read, and nothing is done."""
        tools = known_options(INSTALLED)
        used = [words_of(command) for command in (*commands_for(INSTALLED), *fixed_commands())]
        refused = {shlex.join(words): run([*words, "--help"]) for words in used if words[0] in tools}
        assert len(refused) > 15
        assert {command: answer for command, answer in refused.items() if answer} == {}

    @pytest.mark.sweeps
    @pytest.mark.parametrize("shell", ["pcs", "crmsh"])
    def test_run_the_commands_of_the_shells(self, run, cib, shell):
        """The commands of one piece of advice follow each other, as people paste them."""
        program = ["crm"] if shell == "crmsh" else ["pcs", "-f", str(cib)]
        original, refused = cib.read_bytes(), {}
        for commands in advice_for(INSTALLED, shell):
            cib.write_bytes(original)
            for words in map(words_of, commands):
                kind = (*words[:3], len(words))
                if words[0] == program[0] and kind not in refused:
                    refused[kind] = run(on_terminal([*program, *words[1:]]))
        assert len(refused) > 12
        assert {command: answer for command, answer in refused.items() if answer} == {}

    def test_do_with_pacemakers_own_tools_what_the_shells_would_do(self, run, cib):
        data = data_with(INSTALLED, None)
        changes = [
            (advice.set_parameter(data, "r_app", "state", "/run/a b"), 'name="state" value="/run/a b"', True),
            (advice.delete_parameter(data, "r_app", "state"), 'name="state"', False),
            (advice.set_meta(data, "r_app", "priority", "5"), 'name="priority" value="5"', True),
            (advice.manage(data, "r_app"), 'name="is-managed" value="true"', True),
            (advice.set_property(data, "maintenance-mode", "false"), 'name="maintenance-mode" value="false"', True),
        ]
        for commands, pair, is_set in changes:
            assert run(shlex.split(commands[0].neutral_text)) is None
            assert (pair in cib.read_text()) is is_set

    def test_set_a_default_with_pacemakers_own_tool(self, run, cib):
        """crm_attribute looks up the local node even for this section, and this machine is not in the CIB."""
        command, *_ = advice.set_default(data_with(INSTALLED, None), "priority", "7")
        assert run([*shlex.split(command.neutral_text), "--node", "node01"]) is None
        assert 'name="priority" value="7"' in cib.read_text().partition("<rsc_defaults>")[2]

    def test_set_and_end_the_standby_of_a_node_that_cannot_be_reached(self, run, cib):
        for verb in ("standby", "unstandby"):
            [command] = advice.node_command(data_with(INSTALLED, "crmsh"), verb, "node01")
            assert run(words_of(command)) is None
            assert ('name="standby" value="on"' in cib.read_text().partition("</nodes>")[0]) == (verb == "standby")

    def test_a_node_whose_state_was_replaced_is_not_fenced(self, run, cib):
        """The way of Pacemaker 1.0, for ids that are not the nodes' names."""
        status = (
            '<status><node_state id="1" uname="node01" in_ccm="true" crmd="online" join="member" expected="member"/>'
            '<node_state id="2" uname="node02" in_ccm="false" crmd="offline" join="down" expected="member"/></status>'
        )
        text = cib.read_text().replace("<status/>", status).replace('enabled" value="false"', 'enabled" value="true"')
        cib.write_text(text.replace("<cib ", '<cib have-quorum="1" '))
        with data_of(cib) as data:
            data.cluster.versions["pacemaker"] = "1.0.12"
            [command] = commands_in(advice.confirm_off(data, "node02"))
        simulate = ["crm_simulate", "--run", "--xml-file", cib]
        assert "Fence (reboot) node02" in subprocess.check_output(simulate, text=True)
        assert run(words_of(command)) is None
        assert "Fence" not in subprocess.check_output(simulate, text=True)

    def test_take_the_forms_for_an_older_or_unknown_pcs(self, run, cib):
        old = data_with("1.1.7", None)
        commands = [
            *advice.set_utilization(old, "r_app", "memory", "512"),
            *advice.set_utilization(old, "node01", "memory", "2048"),
            *advice.node_command(old, "maintenance", "node01"),
        ]
        assert [run(words_of(command)) for command in commands] == [None] * 3
        assert re.findall(r'<utilization .*?value="(\d+)"', cib.read_text(), re.DOTALL) == ["2048", "512"]
        _, pcs = advice.add_colocation(data_with(INSTALLED, None), "r_app", "c_st")
        assert run(["pcs", "-f", str(cib), *words_of(pcs)[1:]]) is None

    def test_take_the_options_for_fence_agents(self):
        commands = [words_of(command) for command in commands_for(INSTALLED) if command.tool == "fence agent"]
        for words in commands:
            shown = subprocess.run([words[0], "--help"], text=True, capture_output=True, check=True).stdout
            assert long_options(words) <= set(re.findall(r"--([\w-]+)", shown))
        assert commands
