"""The facts on stalls, dead daemons and lost ping targets, and what belongs to the loss of a node."""

from ha_report.facts.all_facts import facts_of
from ha_report.facts.episodes import episodes, quorum_lost_in
from ha_report.facts.model import FactKind
from ha_report.wording.statements import describe_recurrence
from tests.support.excerpts import (
    controller,
    corosync,
    fenced,
    line,
    lost,
    rejoined,
    seconds,
    split,
    stack_started,
    stack_stopped,
)


def paused(second, length_ms):
    return corosync(second, "red", f"[TOTEM ] Process pause detected for {length_ms} ms, flushing membership messages.")


def lost_corosync(second):
    return line(second, "red", "pacemaker-based", "error: Connection to the CPG API failed: Library error (2)")


def ping(second, before, after):
    return line(second, "red", "pacemaker-attrd", f"notice: Setting pingd[red]: {before} -> {after}")


def periods(data, kind):
    return [(seconds(fact.time_us), fact.end and seconds(fact.end.latest_us)) for fact in facts_of(data, kind)]


def test_overlapping_reports_are_one_stall_that_began_before_they_were_logged(read):
    data = read(paused(20, 5000), paused(23, 8000), paused(60, 900), paused(90, 2000))
    assert periods(data, FactKind.STALLED) == [(15, 23), (88, 90)]


def test_corosync_can_die_again_after_each_start(read):
    data = read(lost_corosync(10), lost_corosync(14), stack_started(30, "red"), lost_corosync(50))
    assert periods(data, FactKind.DAEMON_DIED) == [(10, 10), (50, 50)]


def test_a_clean_stop_before_the_last_start_does_not_hide_a_death(read):
    data = read(stack_stopped(10, "red"), stack_started(30, "red"), lost_corosync(50))
    assert periods(data, FactKind.DAEMON_DIED) == [(50, 50)]


def test_a_ping_target_is_lost_while_the_attribute_is_zero_but_not_by_its_initial_value(read):
    data = read(ping(0, "(unset)", 0), ping(10, 0, 1), ping(20, 1, 0), ping(30, 0, 1), ping(40, 1, 0))
    assert periods(data, FactKind.PING_LOST) == [(20, 30), (40, None)]


def test_the_ping_target_of_a_node_that_has_left_is_not_said_to_be_lost_now(read):
    (loss,) = facts_of(read(ping(10, 1, 0), lost(60, "red", "blue")), FactKind.PING_LOST)
    assert not loss.lasts


def test_a_second_split_within_a_minute_is_a_fact_of_its_own(read):
    data = read(split(10), rejoined(25), split(40), rejoined(55))
    assert periods(data, FactKind.SPLIT) == [(10, 25), (40, 55)]


def test_the_loss_of_quorum_belongs_to_the_last_node_that_left(read):
    data = read(lost(10, "blue"), lost(16, "green"), controller(16, "red", "Quorum lost"))
    assert [each.node for each in episodes(data).values() if quorum_lost_in(data, each)] == ["green"]


def test_repeated_attempts_to_fence_do_not_share_one_time(read):
    data = read(lost(0, "blue"), *(fenced(second, "blue", "Timer expired") for second in (10, 30, 50)))
    text = describe_recurrence(facts_of(data, FactKind.FENCING_FAILED)).text
    assert text == "The fencing of blue failed 3 times, first at 10:00:10"
