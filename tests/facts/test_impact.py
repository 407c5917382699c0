"""The impact of a finding tells what followed from its facts, and nothing else."""

from ha_report.diagnosis.engine import findings_of
from ha_report.results.finding_wording import Aspect
from ha_report.views.build_report import build_report
from reports.markdown import ticket
from tests.support.excerpts import fenced, line, result, row, scheduler, start, status, stop

CONFIGURATION = (
    "".join(f"primitive {name} ocf:heartbeat:Dummy\n" for name in ("web", "app", "other")) + "group g web app\n"
)


def impact(data):
    return [part for part in findings_of(data)[0].wording.parts if part.aspect is Aspect.IMPACT]


def test_a_resource_that_needs_the_failed_one_is_affected_and_a_bystander_is_not(read):
    names = ("web", "app", "other")
    lines = [*(start(0, name) for name in names), result(100, "monitor", 1)]
    lines += [*(stop(101, name) for name in names), *(start(105, name, "blue") for name in names)]
    [part] = impact(read(*lines, files={"crm_configure.txt": CONFIGURATION}))
    assert part.sentence.startswith("g (web and app) moved from red to blue")


def test_the_result_of_a_fencing_replaces_its_request(read):
    lines = [
        start(0),
        result(100, "stop", 1),
        scheduler(101, "Cluster node red will be fenced: web failed there", "blue"),
    ]
    facts = {name for part in impact(read(*lines, fenced(110, "red", by="blue"))) for name in part.facts}
    assert "fenced-1" in facts
    assert "fencing-requested-1" not in facts


def test_a_node_s_return_is_listed_before_the_move_that_follows_it(read):
    lost, back = (
        line(second, "blue", "pacemaker-controld", f"notice: Node red state is now {state}")
        for second, state in ((100, "lost"), (150, "member"))
    )
    parts = impact(read(start(0), lost, fenced(110, "red", by="blue"), back, start(170, "web", "blue")))
    assert [part.facts[0] for part in parts][-2:] == ["absent-1", "moved-1"]


def test_bans_from_two_nodes_are_one_sentence(read):
    lines = []
    for second, node in ((0, "red"), (60, "blue")):
        lines += [
            result(second, "start", 1, node=node),
            scheduler(second + 1, f"Forcing web away from {node} after 1000000 failures (max=1)"),
        ]
    assert ("banned-1", "banned-2") in [part.facts for part in impact(read(*lines))]


def test_a_ticket_names_the_agent_and_has_what_the_kernel_of_that_node_said_before(read):
    kernel = [line(80, "red", "kernel", "sd 2:0:0:1: alua: port group 01"), line(81, "blue", "kernel", "eth7: renamed")]
    noise = [line(90, "red", "cron", f"job {number}") for number in range(9)]
    data = read(*kernel, *noise, result(100, "start", 1), files={"crm_mon.txt": status(row("web", "Stopped"))})
    text = ticket.render(build_report(data, findings_of(data), version="0"))
    assert "ocf:heartbeat:apache" in text.partition("Agent: web")[2].partition("\n")[0].replace("\\", "")
    assert "alua: port group 01" in text
    assert "eth7" not in text
