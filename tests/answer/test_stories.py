"""Outages of two or three moves that were played on a real cluster, each from three kinds of input."""

from functools import cache

import pytest

from tests.lab.stories.properties import faults_of
from tests.lab.stories.story import VIEWS, Story
from tests.support.outputs import form_row, unwrapped
from tests.support.paths import ROOT, SHARED

pytestmark = pytest.mark.bulk

STORED = {
    folder.name.partition("-")[0]: folder
    for folder in sorted((ROOT / "tests/data/stories").iterdir())
    if folder.is_dir()
}
OUTSIDE = [f"{number:02}" for number in range(1, 30)]
KNOWN_FAULTS = {
    # Without a status, the logs do not show that the failed start and the failed stop are of one group.
    ("01", "dc-log"): {"blame"},
    # Syslog does not say who asked for a move, and a status dates only the last edit.
    ("17", "dc-log"): {"labels"},
    ("20", "dc-log"): {"labels"},
    ("23", "card"): {"labels"},
    ("28", "card"): {"labels"},
    ("28", "dc-log"): {"labels"},
    ("109", "card"): {"labels"},
    ("109", "dc-log"): {"labels"},
    ("113", "dc-log"): {"labels"},
    # Without the log of a node that nobody fenced, it may have run the service to the end.
    ("23", "full"): {"tight"},
    ("23", "dc-log"): {"labels", "tight"},
}


@cache
def card(number):
    return Story(STORED[number], "card")


def assert_properties(number, story):
    faults = faults_of(story)
    assert set(faults) == KNOWN_FAULTS.get((number, story.view), set()), faults


def steps(story, purpose):
    return [step for step in story.report["plan"] if step["purpose"] == purpose]


def commands(story, purpose):
    return [command["command"] for step in steps(story, purpose) for command in step["commands"]]


@pytest.mark.parametrize("number", STORED)
def test_a_stored_story_has_the_properties(number):
    assert_properties(number, card(number))
    assert_properties(number, Story(STORED[number], "dc-log"))


@pytest.mark.in_turns(always=[number for number, _view in KNOWN_FAULTS])
@pytest.mark.field
@pytest.mark.cases
@pytest.mark.parametrize("number", OUTSIDE)
def test_an_outside_story_has_the_properties(number):
    [folder] = (SHARED / "stories/cases").glob(f"{number}-*")
    for view in ("full",) if number in STORED else VIEWS:
        assert_properties(number, Story(folder, view))


def test_the_properties_notice_a_report_on_another_story():
    story = Story(STORED["25"], "card")
    story.source = card("27").source
    assert {"state", "told", "holds"} <= set(faults_of(story))


def test_the_trouble_that_ended_the_last_run_leads_and_the_other_node_has_its_line():
    story = card("25")
    headline, _, on_nodes = story.text.partition("Why no node runs vip")
    assert "address was gone on node02" in headline
    assert "node01" not in headline
    assert on_nodes.index("banned from node02 after failing there") < on_nodes.index("node01 after a failed start")
    assert story.verdict["keeps_down"]["node"] == "node02"


def test_the_page_the_ticket_the_postmortem_and_all_have_the_same_lines_on_the_nodes():
    story = card("25")
    line = "vip is banned from node01 after a failed start: node01 found no interface"
    assert line in story.files["index.html"]
    assert line in story.files["report.md"]
    assert line in form_row(story.files["postmortem.md"], "Still open")
    assert line in unwrapped(story.run("show", "--all"))


def test_the_node_that_needs_no_repair_restores_the_service_and_the_other_is_the_spare():
    story = card("25")
    assert commands(story, "restore") == ["crm_resource --cleanup --resource vip --node node02"]
    assert commands(story, "repair")[-1] == "crm_resource --cleanup --resource vip --node node01"
    assert "may interrupt vip" in story.text.partition("To get the spare back")[2]


def test_a_change_of_parameters_after_the_service_is_restored_may_interrupt_it():
    repair = unwrapped(card("25").text.partition("To get the spare back")[2])
    before_cleanup = repair.partition("Clear the failures")[0]
    assert "cidr_netmask" in before_cleanup
    assert "may interrupt vip" in before_cleanup


def test_a_lost_node_that_the_service_had_survived_is_an_obstacle_but_not_the_headline():
    headline, _, on_nodes = card("03").text.partition("Why no node runs vip")
    assert "crashed" not in headline
    assert "node02 crashed, froze, or lost power or its network" in on_nodes


def test_what_a_status_only_counts_is_named_from_the_logs():
    assert {outage["resource"] for outage in card("03").report["state"]["outages"]} == {"app", "vip"}
    assert ("05:18:34", "vip and app moved from node02 to node01") in card("03").rows


def test_the_inactive_member_of_a_group_is_kept_off_the_node_of_its_partner():
    assert "Why no node runs vip fs is banned from node02" in card("11").text


@pytest.mark.parametrize("number", ["01", "13", "14", "23", "27"])
def test_nodes_get_no_lines_beside_a_failed_stop_a_standby_or_a_running_service(number):
    assert "Why no node" not in card(number).text


def test_a_ban_that_only_the_last_change_dates_is_suspected_and_looked_for():
    story = card("09")
    assert "stopped it on node01 when root changed the configuration with crm_resource (likely)" in story.text
    assert "ha-report could not tell what keeps it off node01" in story.text
    assert commands(story, "restore") == [
        "crm_resource --resource vip --constraints",
        "crm_resource --resource vip --clear --node node01",
    ]


def test_no_ban_is_suspected_where_a_standby_explains_the_stop():
    story = card("13")
    assert ("05:35:27", "root changed the configuration with crm_attribute") in story.rows
    assert "ban from" not in story.text
    assert "is in standby" not in story.text  # the state has it


def test_a_failure_that_is_over_is_not_the_reason_why_a_node_is_down():
    assert "Earlier, recovered: vip's address was gone on node01" in card("14").text
    assert "Earlier, recovered" not in card("27").text


@pytest.mark.parametrize("name", ["index.html", "report.md"])
def test_the_page_and_the_ticket_also_say_that_the_failure_is_over(name):
    assert "Earlier, recovered: vip" in card("14").files[name]
    assert "Earlier, recovered" not in card("27").files[name]


def test_a_service_that_was_disabled_after_a_failure_leads_with_that():
    story = card("17")
    assert story.text.startswith("No service runs, as all are stopped on purpose")
    assert story.text.index("target-role is Stopped") < story.text.index("Earlier: vip failed its monitor")
    assert "To start it again" in story.text


def test_an_unfenced_node_is_checked_before_a_standby_ends():
    check, online = steps(card("23"), "restore")
    assert "node02 is powered off" in check["text"]
    assert online["commands"][0]["action"]["name"] == "standby"


def test_a_stop_or_move_without_a_failure_is_told_as_the_clusters_own():
    assert "The cluster moved vip off node02; ha-report found no reason" in card("23").text
    assert "The cluster stopped vip on node02; ha-report found no reason" in card("27").text
    assert card("27").rows[-1] == ("05:58:46", "vip started again on node02, after being down for 22 s")


def test_from_the_status_alone_a_later_failed_monitor_shows_that_the_failed_start_was_survived():
    story = Story(STORED["25"], "card")
    [story.source] = story.source.glob("*/crm_mon.txt")
    assert story.verdict["keeps_down"]["node"] == "node02"


def test_without_a_status_an_unexplained_stop_gets_a_search_and_the_banned_node_restores():
    story = Story(STORED["09"], "dc-log")
    assert "crm_resource --cleanup --resource vip --node node02" in commands(story, "restore")
    assert "Look for a standby, a ban or a target-role" in Story(STORED["17"], "dc-log").text


def test_the_clean_up_of_a_banned_node_gets_the_spare_back():
    assert "To get the spare back 1. Clear the failures of vip on node01" in card("27").text


def test_the_postmortem_dates_the_failure_that_bars_the_spare_and_calls_its_ban_open():
    text = card("25").files["postmortem.md"]
    assert "vip failed to start on node01" in text.partition("## Timeline")[2]
    assert "banned from node01" in form_row(text, "Still open")


def test_a_failed_stop_that_was_only_cleaned_up_gets_a_reminder():
    assert "Make sure that app can stop on node01" in card("102").text
    assert "Make sure that app can stop" not in card("01").text  # it still has its own steps


def test_a_stop_on_a_node_in_standby_says_so():
    assert "The cluster stopped vip on node02, which is in standby" in card("107").text


def test_a_clean_up_of_a_known_cause_is_preferred_to_the_end_of_a_standby():
    assert commands(card("109"), "restore") == ["crm_resource --cleanup --resource vip --node node01"]


def test_an_earlier_edit_is_suspected_of_barring_the_node_that_it_emptied():
    assert "have been off node01 since root changed the configuration" in card("111").text
    story = card("113")
    assert story.text.index("app failed its monitor on node01") < story.text.index("has been off node02 since root")
    assert "Why no node runs app" in story.text  # vip still runs
    assert "crm_resource --resource g_svc --clear --node node02" in story.text


def test_an_address_that_was_gone_is_proved_by_the_line_of_its_agent():
    evidence = card("25").files["postmortem.md"].partition("## Evidence")[2]
    assert "IP status = no" in evidence
    assert "not running" not in evidence
