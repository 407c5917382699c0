"""A whole status lists what exists: a resource that it lacks was deleted, and a failure that it lacks is over."""

import pytest

from ha_report.facts.model import FactKind
from ha_report.history.operations.folded_failures import failures_of_resource
from ha_report.history.periods import history_of
from ha_report.history.remaining_effects import is_cleaned_up
from ha_report.incidents.account.build_account import account_of
from ha_report.incidents.account.model import LinkRole
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.course_model import RecoveryCourse
from ha_report.incidents.present_state import present_state
from tests.support.excerpts import controller, lost, result, row, start, status, stop

FULL, ACTIVE = "Full list of resources:", "Active resources:"
WEB = row("web", "Started red")
GROUP = f" Resource Group: shop\n    {row('vip', 'Started red')}    {WEB}"
CLONE = " Clone Set: base-clone [base]\n     Started: [ blue red ]\n\nMigration Summary:\n"
FAILED_TO_START = start(0), result(10, "start", 1, "extra"), stop(11, "extra")


def output(rows, count, heading, changed="10:20:00", version="2.0.1"):
    header = (
        f"Last change: Mon May  4 {changed} 2026 by root via cibadmin on red\n2 nodes configured\n{count}\n\nOnline"
    )
    text = status(rows).replace("\nOnline", header).replace(FULL, heading)
    return {"crm_mon.txt": text.replace("2.0.1", version)}


@pytest.mark.parametrize(
    "files",
    [
        output(WEB, "1 resource configured", FULL),
        output(WEB, "1 resource instance configured", ACTIVE),
        output(GROUP, "2 resource instances configured", ACTIVE),
        output(GROUP, "1 Resources configured.", "", version="1.0.11"),
        output(GROUP, "2 Resources configured", "", version="1.1.12"),
        output(WEB + CLONE, "5 resources configured", FULL),
    ],
)
def test_a_resource_that_a_whole_status_lacks_was_deleted(read, files):
    data = read(*FAILED_TO_START, files=files)
    assert history_of(data).disabled_or_removed("extra") == "removed"
    assert not present_state(data).outages


@pytest.mark.parametrize(
    "files",
    [
        output(WEB, "2 resource instances configured", ACTIVE),
        output(WEB, "2 Resources configured.", "", version="1.0.11"),
        output(GROUP, "2 Resources configured.", "", version="1.0.11"),  # the group counts as one
        output(WEB, "2 resources configured", FULL),  # a line was not pasted
        output(WEB, "", FULL),
        output(WEB, "1 resource configured", FULL, changed="09:00:00"),  # nothing was deleted since it failed
    ],
)
def test_a_status_that_may_omit_stopped_resources_shows_no_deletion(read, files):
    data = read(*FAILED_TO_START, files=files)
    assert history_of(data).disabled_or_removed("extra") is None
    assert "extra" in present_state(data).down


def test_the_unnamed_member_of_a_cloned_group_was_not_deleted(read):
    data = read(start(0), start(1, "dlm"), files=output(WEB + CLONE, "5 resources configured", FULL))
    assert history_of(data).disabled_or_removed("dlm") is None


def test_a_resource_that_was_added_after_the_status_was_not_deleted(read):
    data = read(start(0), result(3700, "start", 1, "extra"), files=output(WEB, "1 resource configured", FULL))
    assert history_of(data).disabled_or_removed("extra") is None


@pytest.mark.parametrize(("count", "is_over"), [("1 resource configured", True), ("", False)])
def test_a_failure_that_a_whole_status_lacks_is_over(read, count, is_over):
    data = read(result(0, "start", 1, node="blue"), stop(1, node="blue"), start(2), files=output(WEB, count, FULL))
    [failure] = failures_of_resource(data, "web")
    assert is_cleaned_up(data, failure) is is_over


@pytest.mark.parametrize(("shown", "is_down"), [("Stopped", True), ("FAILED blue (UNCLEAN)", None)])
def test_a_status_ends_the_doubt_about_a_failed_start_on_a_node_that_was_lost_later(read, shown, is_down):
    failed = controller(10, "red", "Transition 3 action 5 (web_start_0 on blue): expected 'ok' but got 'error'")
    files = {"crm_mon.txt": status(row("web", shown), second=90, nodes="Node blue: UNCLEAN (offline)\nOnline: [ red ]")}
    data = read(result(0, "monitor", 7), failed, lost(40, "blue"), files=files)
    assert present_state(data).is_down("web") is is_down


def test_the_account_of_a_deleted_resource_ends_with_the_deletion_and_gives_it_no_state(read):
    data = read(*FAILED_TO_START, files=output(WEB, "1 resource configured", FULL))
    [incident] = incidents_of(data)
    links = account_of(data, incident, (), RecoveryCourse()).links
    assert (links[-1].role, links[-1].kind) == (LinkRole.REPAIR, FactKind.HELD)
    assert not any(link.holds for link in links)
