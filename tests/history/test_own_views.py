"""What a node believes while it boots or is cut off is not the state of the cluster."""

import pytest

from ha_report.cluster.model.state_causes import Onset
from ha_report.diagnosis.engine import findings_of
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.incidents.service_state import service_state
from ha_report.views.build_summary import build_summary
from tests.support.excerpts import (
    back,
    controller,
    corosync,
    line,
    lost,
    result,
    row,
    seconds,
    stack_started,
    start,
    status,
    stop,
)

WITH_QUORUM = status(row("web", "Started red"), nodes="Online: [ red ]\nOFFLINE: [ blue ]")
UNCLEAN = "Node blue: UNCLEAN (offline)\nNode red: UNCLEAN (offline)"
BOOTING = status(row("web", "Stopped"), second=3605, nodes=UNCLEAN, dc=None)
ALONE = status(row("web", "Stopped"), second=3605, nodes="Online: [ blue ]\nNode red: UNCLEAN (offline)", dc="blue")


def state_lines(data):
    return [each.full_text for each in build_summary(data, findings_of(data), version="1").state_lines]


@pytest.mark.parametrize("own_view", [BOOTING, ALONE.replace("with quorum", "WITHOUT quorum")], ids=["no DC", "alone"])
def test_a_later_status_from_outside_the_quorate_partition_changes_nothing(read, own_view):
    data = read(files={"red/crm_mon.txt": WITH_QUORUM, "blue/crm_mon.txt": own_view})
    assert (data.cluster.dc, data.cluster.quorum) == ("red", True)
    assert service_state(data).outages == ()
    assert not [each.title for each in findings_of(data) if each.rule == "start-refused" or "no DC" in each.title]


@pytest.mark.parametrize("nodes", [UNCLEAN, "OFFLINE: [ blue red ]"])
def test_the_status_of_a_node_that_has_not_joined_shows_nothing_down(read, nodes):
    data = read(files={"status.txt": status(row("web", "Stopped"), nodes=nodes, dc=None)})
    assert state_lines(data)[0] == "Current state not known"
    assert "has not joined a cluster" in findings_of(data)[0].title


def lone_start(*later):
    """Return the log of blue, which starts again at 100 without quorum, and elects itself."""
    waiting = corosync(101, "blue", "[VOTEQ ] Waiting for all cluster members. Current votes: 1 expected_votes: 2")
    elected = controller(120, "blue", "State transition S_TRANSITION_ENGINE -> S_IDLE")
    return (
        start(0, node="blue")
        + stack_started(100, "blue")
        + waiting
        + back(102, "blue", "blue")
        + elected
        + "".join(later)
    )


@pytest.mark.parametrize(
    ("later", "member_since"), [("", 200), (controller(150, "blue", "Quorum acquired"), 150)], ids=["alone", "quorate"]
)
def test_a_node_has_rejoined_when_the_others_see_it_or_it_has_quorum(read, later, member_since):
    idle = controller(150, "blue", "State transition S_TRANSITION_ENGINE -> S_IDLE")
    red = start(1, "db") + lost(50, "blue") + back(200, "blue") + stop(300, "db")
    data = read(files={"red/messages": red, "blue/messages": lone_start(later, idle)})
    (absence,) = facts_of(data, FactKind.ABSENT)
    assert seconds(absence.end.earliest_us) == member_since


def test_a_second_dc_after_a_confirmed_fencing_does_not_prove_that_the_node_kept_running(read):
    confirmed = controller(60, "red", "Peer blue was terminated (off) by a human on behalf of stonith_admin.7@red: OK")
    second_dc = line(201, "red", "pacemaker-controld", "warning: Another DC detected: blue (op=noop)")

    def onset(*between):
        log = start(0) + lost(50, "blue") + "".join(between) + back(200, "blue") + second_dc
        return [fact.onset for fact in facts_of(read(files={"red/messages": log}), FactKind.ABSENT)]

    assert onset(confirmed) == [Onset.LOST]
    assert onset() != [Onset.LOST]


TIMED_OUT = (
    "Result of monitor operation for web on red: Timed Out after 30s (Resource agent did not complete within 30s)"
    " | call=57 key=web_monitor_10000"
)


@pytest.mark.parametrize(("status_second", "is_in_doubt"), [(130, True), (150, False)])
def test_a_service_is_in_doubt_until_its_monitor_could_have_timed_out_again(read, status_second, is_in_doubt):
    log = start(0) + controller(100, "red", TIMED_OUT) + stop(101) + start(102) + result(103, "monitor")
    data = read(files={"red/messages": log, "red/crm_mon.txt": status(row("web", "Started red"), second=status_second)})
    assert state_lines(data)[0].startswith("In doubt: web, running again after a failed check at") is is_in_doubt
    assert service_state(data).outages == ()


def test_an_outage_reaches_back_only_as_far_as_the_timeout_in_the_result(read):
    (outage,) = facts_of(read(files={"red/messages": controller(4000, "red", TIMED_OUT)}), FactKind.UNSEEN)
    assert seconds(outage.begin.earliest_us) == 4000 - 30 - 10 - 1


def test_a_service_on_a_lost_node_without_a_log_is_in_doubt_since_the_loss_and_not_since_its_start(read):
    started = controller(10, "red", "Action web_start_0 (7) confirmed on blue (rc=0)")
    restart = stop(20, "db") + stack_started(100, "red") + back(102, "blue") + start(110, "db")
    shown = status(
        row("web", "Started blue (UNCLEAN)"), second=3010, nodes="Online: [ red ]\nNode blue: UNCLEAN (offline)"
    )
    log = start(0, "db") + started + restart + lost(3000, "blue") + result(3010, "monitor", resource="db")
    (outage,) = service_state(read(files={"red/messages": log, "red/crm_mon.txt": shown})).outages
    assert (outage.name, outage.trouble) == ("web", "unsure")
    assert 2900 < seconds(outage.since_us) <= 3000
