"""The plan offers to undo the edit after which a service went down, and no other."""

import pytest

from ha_report.knowledge.actions import Verb
from ha_report.plan.undo import _placed
from ha_report.results.step import Purpose, Step, commands_in
from tests.history.changes.logged_changes import inputs, sudo
from tests.plan.undo.small_cibs import CLOSED, FENCING_OFF, ON_RED, cib, group, primitive
from tests.support.cluster_data import planned
from tests.support.excerpts import agent, result, start, stop


def failed(name, said="it sulks"):
    return "".join(
        agent(second, f"ERROR: {said}", name, node=node, program="tally") + result(second, "start", 1, name, node=node)
        for second, node in ((105, "red"), (106, "blue"))
    )


@pytest.fixture
def plan_after(tmp_path):
    def plan(log, *cibs, shell="pcs"):
        (tmp_path / "pengine").mkdir()
        for name, text in {
            "messages": log,
            "versions.txt": f"pacemaker\t2.1.5\n{shell}\t9.0\n",
            **inputs(*cibs),
        }.items():
            (tmp_path / name).write_text(text)
        return planned(tmp_path)

    return plan


def undo_in(plan, shell="pcs"):
    choices = (choice for step in plan for choice in (step, *step.alternatives) if choice.sentence.startswith("Undo"))
    return [command.text for choice in choices for command in choice.commands if command.tool in (shell, "pacemaker")]


RAN = start(2, "vip") + start(3) + stop(101)
OUT_OF_GROUP = ["pcs resource disable extra", "pcs resource group remove shop extra"]


def test_a_new_member_that_fails_is_disabled_and_taken_out(plan_after):
    plan = plan_after(RAN + failed("extra"), cib(1, group("vip", "web")), cib(100, group("vip", "extra", "web")))
    assert undo_in(plan) == OUT_OF_GROUP
    assert plan[0].sentence.startswith("Undo")


def test_a_later_member_stays(plan_after):
    versions = cib(1, group("vip", "web")), cib(100, group("vip", "extra", "web"))
    plan = plan_after(RAN + failed("extra"), *versions, cib(200, group("vip", "extra", "web", "logs")))
    assert undo_in(plan) == OUT_OF_GROUP


def test_a_new_resource_that_keeps_nothing_else_down_is_not_undone(plan_after):
    log = start(2, "vip") + start(3) + failed("extra")
    assert undo_in(plan_after(log, cib(1, group("vip", "web")), cib(100, group("vip", "web", "extra")))) == []


def test_a_new_member_that_works_is_not_blamed_for_a_known_fault_of_another(plan_after):
    log = RAN + start(102, "extra") + failed("web", "cannot write /srv/a: No space left on device")
    assert undo_in(plan_after(log, cib(1, group("vip", "web")), cib(100, group("vip", "extra", "web")))) == []


@pytest.mark.parametrize(("secret", "is_offered"), [(None, True), ("******", False)])
def test_a_deleted_member_is_created_again_unless_a_value_is_masked(plan_after, secret, is_offered):
    before = cib(1, group(primitive("vip", secret), "web"))
    plan = plan_after(RAN + stop(102, "vip") + failed("web"), before, cib(100, group("web")))
    verbs = [action.verb for step in plan for action in step.actions if action.verb is not Verb.CLEAR_FAILURES]
    assert verbs == [Verb.RESTORE_RESOURCE, Verb.JOIN_GROUP, Verb.SET_META] * is_offered
    assert not any("******" in command.text for command in commands_in(plan))


def test_a_deleted_constraint_that_left_no_node_is_restored(plan_after):
    versions = (
        cib(second, primitive("web"), properties=FENCING_OFF + CLOSED, constraints=constraints)
        for second, constraints in ((1, ON_RED), (100, ""))
    )
    plan = plan_after(start(3) + stop(101), *versions)
    assert undo_in(plan) == ["pcs constraint location add on-red web red 50"]
    assert plan[0].outcome.sentence.startswith("The cluster then starts web on red")


def test_a_change_just_before_the_stop_is_left_alone_if_its_undo_would_not_help(plan_after):
    before = cib(1, primitive("web"), constraints=ON_RED)
    after = cib(
        100,
        primitive("web"),
        properties=FENCING_OFF + CLOSED.replace("symmetric-cluster", "stop-all-resources").replace("false", "true"),
    )
    plan = plan_after(start(3) + stop(101), before, after)
    assert not any(command.action.verb is Verb.RESTORE_CONSTRAINT for command in commands_in(plan))


def test_fencing_is_not_switched_off_again(plan_after):
    after = cib(100, primitive("web"), properties=FENCING_OFF.replace("false", "true"))
    assert undo_in(plan_after(start(3) + stop(101), cib(1, primitive("web")), after)) == []


@pytest.mark.parametrize(
    ("commands", "shell", "undo"),
    [
        (["pcs resource create extra ocf:shop:tally --group shop --before web"], "pcs", OUT_OF_GROUP),
        (
            ["crm configure primitive extra ocf:shop:tally", "crm configure modgroup shop add extra before web"],
            "crm",
            ["crm resource stop extra", "crm configure modgroup shop remove extra"],
        ),
        (["pcs -f draft.xml resource create extra ocf:shop:tally --group shop --before web"], "pcs", []),
        (["pcs resource group add shop extra --before web"], "pcs", []),
    ],
    ids=["pcs", "crm", "only in a file", "its earlier group is not known"],
)
def test_sudo_alone_gives_the_undo_if_the_command_determines_it(plan_after, commands, shell, undo):
    package = "crmsh" if shell == "crm" else shell
    typed = "".join(sudo(second, command) for second, command in enumerate(commands, 98))
    assert undo_in(plan_after(start(3) + typed + stop(101) + failed("extra"), shell=package), shell) == undo


def test_an_undo_of_several_peoples_changes_names_nobody(plan_after):
    created = cib(90, group("vip", "web") + primitive("extra"))
    versions = cib(1, group("vip", "web")), created, cib(100, group("vip", "extra", "web"))
    plan = plan_after(RAN + failed("extra"), *versions)
    assert undo_in(plan) == OUT_OF_GROUP
    assert plan[0].sentence.startswith("Undo the change, the quickest way back")


def test_several_repairs_are_needed_only_if_the_change_stays():
    repairs = tuple(Step(text, purpose=Purpose.RESTORE, restores=("web",)) for text in ("Add a VLAN.", "Add a route."))
    plan = _placed(None, repairs, Step("Undo it."), ["web"], is_first_choice=True)
    assert [step.sentence for step in plan] == [
        "Undo it.",
        "Only if you keep the change: Add a VLAN.",
        "Only if you keep the change: Add a route.",
    ]
