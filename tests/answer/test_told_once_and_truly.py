"""The answer names things as its state line does, tells each once, and claims no more than the files show."""

import pytest

from ha_report.facts.model import FactKind
from ha_report.facts.of_nodes import all_absence_facts
from ha_report.wording.statements import describe_end
from reports.html.page import render
from tests.reports.html.page_text import of_class, text_lines, tree_of
from tests.support.all_cases import each_case
from tests.support.cluster_data import data_of, diagnosed
from tests.support.excerpts import back, controller, line, lost, result, row, stack_started, start, status, stop
from tests.support.outputs import printed

pytestmark = pytest.mark.bulk

BANNED_GROUP = "busy_night/03-forgotten-ban-standby"
RED_ALONE = "Online: [ red ]\nOFFLINE: [ blue ]"


@each_case([BANNED_GROUP])
def test_the_headline_names_a_group_in_place_of_all_its_members(case):
    assert case.report.headline.sentence.startswith("grp_dwh is not started")


@each_case([BANNED_GROUP])
def test_a_standby_that_an_event_requests_is_no_second_event(case):
    assert [link.kind for link in case.report.answer.events if "standby" in link.statement.text] == [FactKind.CHANGED]


@each_case([BANNED_GROUP])
def test_the_constraint_is_quoted_below_the_headline_and_not_again_in_the_evidence(case):
    screen = of_class(tree_of(render(case.report)), "incident")[0]
    proof, evidence = (" ".join(text_lines(of_class(screen, name)[0])) for name in ("deciding", "explanation"))
    assert '<rsc_location id="cli-ban-grp_dwh' in proof
    assert "cib.xml:400" in proof
    assert "cib.xml:400" not in evidence


@each_case(["busy_night/01-crlf-config"])
def test_a_carriage_return_in_the_proof_is_drawn_as_an_escape(case):
    page = render(case.report)
    [symbol] = of_class(of_class(tree_of(page), "deciding")[0], "cr")
    assert "".join(symbol.itertext()) == "␍"
    assert r'"\\r"' in page.partition(".cr::before")[2].partition("}")[0]


@each_case(["busy_night/13-cron-file-in-way"])
def test_nothing_is_called_missing_where_a_file_is_in_the_way(case):
    finding = case.report.headline.finding
    assert "/etc/cron.d/cache exists but is not a symbolic link" in finding.title
    assert "missing" not in finding.title + finding.cause


def reboot_of_red(second, seen=""):
    boot = line(second, "red", "kernel", "Linux version 6.1.0-18-amd64 (builder@example.org) #1 SMP").replace("[8]", "")
    idle = controller(second + 30, "red", "State transition S_TRANSITION_ENGINE -> S_IDLE")
    return boot + stack_started(second + 10, "red") + seen + idle


def test_repeated_crashes_are_told_together_however_the_last_one_ended(tmp_path):
    with_peer = reboot_of_red(50) + back(81, "blue") + reboot_of_red(100) + back(131, "blue")
    (tmp_path / "messages").write_text(start(1) + with_peer + lost(140, "blue") + reboot_of_red(160))
    (tmp_path / "status.txt").write_text(status(row("web", "Stopped"), nodes=RED_ALONE))
    assert printed("show", tmp_path).count("red went silent") == 1


@pytest.mark.parametrize(
    ("seen", "nodes", "sentence"),
    [("", RED_ALONE, "red came back alone"), (back(311, "blue"), "Online: [ blue red ]", "red rejoined the cluster")],
    ids=["the other node stays away", "the other node is there"],
)
def test_a_rebooted_node_rejoins_only_if_there_is_another(tmp_path, seen, nodes, sentence):
    (tmp_path / "messages").write_text(start(1) + lost(100, "blue") + reboot_of_red(300, seen))
    (tmp_path / "status.txt").write_text(status(row("web", "Stopped"), nodes=nodes))
    with data_of(tmp_path) as data:
        [absence] = [fact for fact in all_absence_facts(data) if fact.node == "red"]
        assert describe_end([absence], None).text == sentence


def test_a_stop_for_lack_of_quorum_is_not_linked_to_a_failure_that_was_over(tmp_path):
    recovered = start(1) + result(10, "monitor", 7) + result(11, "start", 1) + stop(12) + start(20)
    (tmp_path / "messages").write_text(recovered + lost(3000, "blue") + stop(3001))
    shown = status(row("web", "Stopped"), nodes=RED_ALONE).replace("with quorum", "WITHOUT quorum")
    (tmp_path / "status.txt").write_text(shown)
    [finding] = [each for each in diagnosed(tmp_path) if each.rule == "start-refused"]
    assert "no quorum" in finding.title
    assert "failed" not in finding.cause


def test_a_list_without_incidents_does_not_open_with_also(tmp_path):
    (tmp_path / "messages").write_text(
        line(1, "red", "corosync", "  [MAIN  ] parse error in config: No multicast port specified")
    )
    listing = printed("list", tmp_path)
    assert listing.startswith("! ")
    assert "corosync" in listing
    assert "Also found" not in listing
