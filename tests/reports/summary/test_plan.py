"""One plan for an incident: the steps of its findings, merged."""

from ha_report.answer.plan import AccountSteps, plan_of
from ha_report.diagnosis.advice import Command
from ha_report.diagnosis.checks.fence_winner import delay_advice
from ha_report.results.finding import Basis, Claim, ClaimLinks, Finding, Reasoning, Topic
from reports.findings.planned_steps import steps_in
from tests.support.timed_logs import logs

STATUS = Command("crm_mon -1rf")


def clean_up(node):
    return "Clear the failure:", Command(f"crm_resource --cleanup --resource db --node {node}", "changes")


def failure(node, *steps, basis=Basis.CONFIRMED, **changes):
    remedy = *steps, *clean_up(node)
    claim = Claim(outages=("db",), reasoning=Reasoning(basis=basis))
    finding = Finding(resource="db", node=node, remedy=remedy, restore=remedy[-1:], verify=(STATUS,), claim=claim)
    return finding._replace(**changes)


def commands(*findings, others=(), **extra):
    plan = plan_of(findings, others, AccountSteps(**extra))
    return [(step.kind, command.text.split()[-1]) for step in plan for command in step.commands]


def test_every_cause_is_removed_before_any_failure_is_cleared_and_there_is_one_check():
    first, second = (failure(node, "Repair it:", Command(f"repair disk-of-{node}", "changes")) for node in "ab")
    assert commands(first, second) == [
        ("restore", "disk-of-a"),
        ("restore", "disk-of-b"),
        ("restore", "a"),
        ("restore", "b"),
        ("verify", "-1rf"),
    ]


def test_a_shared_step_appears_once_per_node():
    free = "Free some space:", Command("rm /srv/dump", "changes")
    assert [word for _, word in commands(failure("a", *free), failure("a", *free))] == ["/srv/dump", "a", "-1rf"]
    assert [word for _, word in commands(failure("a", *free), failure("b", *free))].count("/srv/dump") == 2


def test_saving_data_comes_first_and_then_the_way_back_that_needs_no_repair():
    online = "End the standby:", Command("crm node online spare", "changes")
    standby = Finding(remedy=online, restore=online, claim=Claim(Topic.HELD_BACK, outages=("db",)))
    saving = [step._replace(kind="protect") for step in steps_in(("Save it:", Command("cp -a data copy", "changes")))]
    broken = failure("a", "Repair it:", Command("repair disk", "changes"))
    assert [word for _, word in commands(broken, standby, saving=saving)] == ["copy", "spare", "disk", "a", "-1rf"]


def test_a_full_disk_that_another_finding_reports_is_emptied_before_the_clean_up():
    full = Finding(node="a", remedy=("Free some space:", Command("du /srv")), claim=Claim(links=ClaimLinks(number=7)))
    effect = failure("a", basis=Basis.NONE)
    effect = effect.with_links(ClaimLinks(caused_by=7))
    assert commands(effect, full)[:2] == [("restore", "/srv"), ("restore", "a")]


def test_nobody_is_sent_to_look_for_a_cause_that_another_finding_names():
    search = failure("a", "Read its log:", Command("tail db.log"), basis=Basis.NONE)
    assert ("restore", "db.log") in commands(search)
    assert ("restore", "db.log") not in commands(search, failure("b", "Repair it:", Command("repair disk", "changes")))


def test_a_clean_up_stays_behind_the_repair_of_a_later_finding():
    crash = failure("a", restore=())
    unregistered = failure("a", "Register it:", Command("register secondary", "destroys"), restore=())
    assert commands(crash, unregistered)[:2] == [("fix", "secondary"), ("fix", "a")]


def test_another_incident_adds_only_its_way_back():
    other = failure("b")
    other = other._replace(remedy=(*other.remedy, "Prevent it:", Command("tune more", "changes")))
    assert [word for _, word in commands(failure("a"), others=[other])] == ["a", "b", "-1rf"]


def test_a_shared_clean_up_follows_the_last_repair_that_needs_it():
    first = failure("a", "Repair it:", Command("repair disk", "changes"))
    second = failure("a", "Register it:", Command("register secondary", "destroys"))
    expected = ["disk", "secondary", "a", "-1rf"]
    assert [word for _, word in commands(first, others=[second])] == expected
    assert [word for _, word in commands(first, second._replace(restore=()))] == expected


def test_a_step_stands_once_although_only_one_finding_names_its_machine():
    start = "Start the cluster on a:", Command("systemctl start pacemaker", "changes")
    lost, waiting = (Finding(node=node, remedy=start, restore=start) for node in ("a", None))
    assert commands(lost, waiting) == [("restore", "pacemaker")]


def test_a_lost_node_is_checked_before_it_is_started_although_another_finding_names_a_cause():
    start = "If it responds, start the cluster:", Command("systemctl start pacemaker", "changes")
    remedy = "Does it respond?", Command("ping a"), *start, "If not, switch it on.", "Why?", Command("last -x")
    lost = Finding(
        node="a", remedy=remedy, restore=start, claim=Claim(Topic.LOST_NODE, reasoning=Reasoning(basis=Basis.NONE))
    )
    plan = plan_of([lost, failure("b")], (), AccountSteps())
    assert [step.sentence for step in plan if step.kind == "restore"][:3] == [remedy[0], start[0], remedy[4]]


def test_two_nodes_without_a_delay_are_advised_a_random_one(tmp_path):
    configuration = [
        "node 1: node01",
        "node 2: node02",
        "primitive fence stonith:fence_ipmilan",
        "primitive web ocf:heartbeat:Dummy",
        "property stonith-enabled=true",
    ]
    with logs(tmp_path, {"crm.txt": configuration}) as data:
        sentence, *steps = delay_advice(data)
    assert sentence.startswith("Add a random delay")
    assert "pcmk_delay_max" in " ".join(steps)
