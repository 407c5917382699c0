"""The plan offers to undo the edit after which a service went down, and no other."""

import pytest

from ha_report.diagnosis.advice.shell_syntax import cluster_command
from ha_report.knowledge.actions import Action, Verb
from ha_report.plan.steps_from_account import still_needed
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
    def plan(log, *cibs, shell="pcs", status=None):
        (tmp_path / "pengine").mkdir()
        for name, text in {
            "messages": log,
            "versions.txt": f"pacemaker\t2.1.5\n{shell}\t9.0\n",
            **inputs(*cibs),
        }.items():
            (tmp_path / name).write_text(text)
        if status:
            (tmp_path / "crm_mon.txt").write_text(status)
        return planned(tmp_path)

    return plan


def undo_in(plan, shell="pcs"):
    choices = (choice for step in plan for choice in (step, *step.alternatives) if choice.sentence.startswith("Undo"))
    return [command.text for choice in choices for command in choice.commands if command.tool in (shell, "pacemaker")]


FULL_DISK = "cannot write /srv/a: No space left on device"
WEB_IS_STOPPED = """\
Cluster Summary:
  * Current DC: red (version 2.1.5) - partition with quorum
Node List:
  * Online: [ red blue ]

Full List of Resources:
  * vip (ocf:shop:tally): Started blue
  * web (ocf:shop:tally): Stopped
"""
RAN = start(2, "vip") + start(3) + stop(101)
OUT_OF_GROUP = ["pcs resource disable extra", "pcs resource group remove shop extra"]


def test_the_undo_names_who_made_the_change(plan_after):
    typed = sudo(99, "pcs resource create extra ocf:shop:tally --group shop --before web")
    plan = plan_after(start(3) + typed + stop(101) + failed("extra"))
    assert any(step.sentence.startswith("Undo alice's change, the quickest way back: disable extra") for step in plan)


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
    log = RAN + start(102, "extra") + failed("web", FULL_DISK)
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


@pytest.mark.parametrize(
    ("command", "shell", "undo"),
    [
        ("pcs constraint order start vip then web", "pcs", "pcs constraint remove order-vip-web-mandatory"),
        ("pcs constraint colocation add web with vip", "pcs", "pcs constraint remove colocation-web-vip-INFINITY"),
        ("crm configure colocation apart -inf: web vip", "crm", "crm configure delete apart"),
        ("pcs constraint location web avoids red", "pcs", None),
        ("pcs constraint colocation add web with vip id=own", "pcs", None),
        ("pcs constraint order start vip then logs", "pcs", None),
    ],
    ids=[
        "order",
        "colocation",
        "crm",
        "it may have replaced another",
        "its options are not read",
        "on other resources",
    ],
)
def test_sudo_alone_gives_the_undo_of_a_new_constraint_whose_id_it_determines(plan_after, command, shell, undo):
    log = start(3) + sudo(100, command) + stop(101)
    plan = plan_after(log, shell="crmsh" if shell == "crm" else shell, status=WEB_IS_STOPPED)
    assert undo_in(plan, shell) == ([undo] if undo else [])


def apart(resource, other):
    return f'<rsc_colocation id="{resource}-not-{other}" rsc="{resource}" with-rsc="{other}" score="-INFINITY"/>'


def pinned(resource, node):
    return f'<rsc_location id="{resource}-on-{node}" rsc="{resource}" node="{node}" score="INFINITY"/>'


@pytest.mark.parametrize(("said", "is_offered"), [("it sulks", True), (FULL_DISK, False)])
def test_a_deleted_constraint_is_not_restored_if_the_failure_has_another_cause(plan_after, said, is_offered):
    resources = primitive("vip") + primitive("web")
    plan = plan_after(
        RAN + failed("web", said), cib(1, resources, constraints=apart("vip", "web")), cib(100, resources)
    )
    assert bool(undo_in(plan)) is is_offered


@pytest.mark.parametrize(("address", "is_offered"), [("10.0.0.5", True), ("10.0.0.55", False)])
def test_a_deleted_member_returns_if_it_provided_what_the_service_lacks(plan_after, address, is_offered):
    vip = primitive("vip", address).replace("password", "ip")
    said = "nginx: [emerg] bind() to 10.0.0.5:80 failed (99: Cannot assign requested address)"
    plan = plan_after(RAN + stop(102, "vip") + failed("web", said), cib(1, group(vip, "web")), cib(100, group("web")))
    assert bool(undo_in(plan)) is is_offered


@pytest.mark.parametrize("is_relied_on", [False, True])
def test_an_undo_does_not_take_down_a_service_that_has_come_to_rely_on_the_change(plan_after, is_relied_on):
    closed = {"properties": FENCING_OFF + CLOSED}
    resources = primitive("web") + primitive("logs")
    logs = pinned("logs", "red") + (apart("logs", "web") if is_relied_on else "")
    versions = (
        cib(1, resources, constraints=ON_RED, **closed),
        cib(100, resources, **closed),
        cib(5000, resources, constraints=logs, **closed),
    )
    plan = plan_after(start(3) + stop(101) + start(5001, "logs"), *versions)
    assert bool(undo_in(plan)) is not is_relied_on


def test_a_new_constraint_is_not_removed_after_the_older_one_that_it_conflicts_with():
    def removal(name):
        return Step.run("Remove it:", cluster_command(f"remove {name}", Action(Verb.REMOVE_CONSTRAINT, name=name)))

    new, newer, older, ban = map(removal, ("new", "newer", "older", "cli-ban-web-on-red"))
    assert still_needed((new, ban), [older]) == (ban,)
    assert still_needed((new, newer), [new]) == (new, newer)


def test_an_undo_of_several_peoples_changes_names_nobody(plan_after):
    created = cib(90, group("vip", "web") + primitive("extra"))
    versions = cib(1, group("vip", "web")), created, cib(100, group("vip", "extra", "web"))
    plan = plan_after(RAN + failed("extra"), *versions)
    assert undo_in(plan) == OUT_OF_GROUP
    assert plan[0].sentence.startswith("Undo the change, the quickest way back")


def test_several_repairs_are_needed_only_if_the_change_stays():
    repairs = tuple(Step(text, purpose=Purpose.RESTORE, restores=("web",)) for text in ("Add a VLAN.", "Add a route."))
    plan = _placed(None, repairs, Step("Undo it."), ["web"])
    assert [step.sentence for step in plan] == [
        "Undo it.",
        "Only if you keep the change: Add a VLAN.",
        "Only if you keep the change: Add a route.",
    ]
