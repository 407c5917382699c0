"""Each command that is labelled "can destroy data" has a test that runs it with the real program.

For one that cannot have such a test, the report points to its maker's procedure instead.
"""

import ast
import subprocess

import pytest

from ha_report.diagnosis import advice
from ha_report.knowledge.base import built_in_symptoms, commands
from ha_report.knowledge.recipes import RECIPE_FILES, recipe_for
from ha_report.knowledge.row_steps import CommandStep
from ha_report.results.step import commands_in
from tests.diagnosis.advice.clusters import data_with
from tests.support.paths import ROOT

LABEL = "destroys"
HERE = "diagnosis/advice/test_destroying_commands.py"
LAYOUTS = "plan/layouts/test_layouts.py"
LAST_RESORTS = "lab/test_last_resorts.py"
REBUILDS = f"{LAYOUTS}::test_the_standby_is_right_and_keeps_its_layout"
WITHOUT_DEAD_NODES = (
    f"{LAST_RESORTS}::test_a_node_runs_alone_once_the_others_are_confirmed_off_and_their_votes_are_gone"
)
PLANS = "lab/plans/test_plans_followed.py::test_the_plan_works"
# By the name of a built-in command, of a script, or of the function or constant that gives the label.
RUN_BY = {
    "databases.remove_postgresql_lock": PLANS,  # recipe-pgsql-both-locked
    "rebuild-galera": REBUILDS,
    "rebuild-postgresql": REBUILDS,
    "rebuild-redis": REBUILDS,
    "fencing.confirm_off": WITHOUT_DEAD_NODES,
    "fencing._replace_node_state": f"{LAST_RESORTS}::test_the_replaced_state_of_a_lost_node_ends_the_wait_for_its_fencing",
    "nodes.grant_ticket": f"{LAST_RESORTS}::test_a_ticket_that_is_granted_by_hand_starts_its_resource",
    "repair_by_hand._RECOVER_POSTGRESQL": f"{LAYOUTS}::test_a_crashed_primary_is_recovered_without_a_server",
    "repair_by_hand.repair_file_system": f"{HERE}::test_fsck_repairs_what_the_agent_gave_up_on_and_keeps_the_files",
    "replicas.choose_etcd_seed": f"{LAST_RESORTS}::test_a_transient_attribute_is_deleted",
    "without_dead_nodes._commented_out": WITHOUT_DEAD_NODES,
    # These two label an ordinary clean-up or the like, after which an agent overwrites data.
    "hana_states._unregistered": PLANS,
    "save_copies._labelled": PLANS,
}


def labelling_code(tree):
    """Yield the functions and constants that use the label for anything but a comparison."""
    for definition in tree.body:
        compared = {
            id(each) for node in ast.walk(definition) if isinstance(node, ast.Compare) for each in ast.walk(node)
        }
        if any(getattr(node, "value", None) == LABEL and id(node) not in compared for node in ast.walk(definition)):
            yield getattr(definition, "name", None) or ast.unparse(definition).partition(" =")[0]


def destroying_commands():
    sources = {path: path.read_text() for path in (ROOT / "ha_report").rglob("*.py")}
    found = {
        f"{path.stem}.{name}"
        for path, text in sources.items()
        if f'"{LABEL}"' in text
        for name in labelling_code(ast.parse(text))
    }
    entries = (entry for row in built_in_symptoms() for step in row.steps for entry in step.commands)
    in_rows = {entry.name for entry in entries if isinstance(entry, CommandStep)}
    for name, command in commands().items():
        constant = name.partition(".")[2].upper()
        if command.effect == LABEL and (name in in_rows or any(constant in text for text in sources.values())):
            found.add(name)
    steps = (step for agent in RECIPE_FILES for steps in recipe_for(agent).steps.values() for step in steps)
    found |= {step.script.file for step in steps if step.script and step.script.effect == LABEL}
    return found - {"actions.Effect"}


def test_each_destroying_command_names_the_test_that_runs_it():
    assert destroying_commands() == set(RUN_BY)


def test_each_named_test_exists():
    places = (test.split("::") for test in RUN_BY.values())
    assert [name for file, name in places if f"\ndef {name}(" not in (ROOT / "tests" / file).read_text()] == []


@pytest.mark.commands
def test_fsck_repairs_what_the_agent_gave_up_on_and_keeps_the_files(tmp_path):
    def run(code, answers=""):
        return subprocess.run(
            ["sh", "-ec", code], cwd=tmp_path, input=answers, text=True, capture_output=True, check=False
        )

    made = run("""mkdir -p files/orders; echo 17 >files/orders/last; echo x >files/lost
        mke2fs -q -t ext4 -d files disk 4M; debugfs -w -R 'unlink lost' disk; debugfs -w -R 'ssv state 2' disk""")
    assert made.returncode == 0, made.stderr
    assert "RUN fsck MANUALLY" in run("fsck -p $PWD/disk 2>&1").stdout
    steps = advice.repair_file_system(data_with("2.1.5", "pcs"), "r_app", "node01", str(tmp_path / "disk"))
    [repair] = (each.text for each in commands_in(steps) if each.effect == LABEL)
    asked = run(f"timeout 300 script --quiet --return --command '{repair}' /dev/null", "y" * 50)  # it needs a terminal
    assert asked.returncode == 1, asked.stdout  # errors were corrected
    assert run("fsck -fn $PWD/disk").returncode == 0
    assert run("debugfs -R 'cat orders/last' disk").stdout == "17\n"
