"""Which claims replace others: an error that quotes a message, and a failed start that repeats a failed monitor."""

from datetime import timedelta

import pytest

from ha_report.cluster.model.core import Evidence
from ha_report.diagnosis.cause import CauseKind
from ha_report.diagnosis.claims.graph import covered_message_edges, preceding_monitor_edges
from ha_report.facts.of_failures import failure_ids
from ha_report.history.operations.folded_failures import failures
from ha_report.results.claim import Basis, Claim, Reasoning, Topic
from ha_report.results.claim import Tested as ConsideredCause
from ha_report.results.finding import Finding, Links
from tests.support.timed_logs import CONTROLLER, MIDNIGHT, failed, line, logs, started

MESSAGE = Finding("daemon-error", symptom="qdevice-unreachable", claim=Claim(Topic.MESSAGE))
DAY = 86_400


def is_covered(message, error):
    return bool([*covered_message_edges({0: error, 1: message})])


@pytest.mark.parametrize(("pid", "expected"), [(7, True), (8, False)])
def test_an_error_covers_a_message_that_it_quotes_from_another_log(pid, expected):
    in_syslog = Evidence("messages", 3, "Nov 23 02:00:00 node01 corosync-qdevice[7]: Connect timeout")
    in_journal = Evidence("journal.log", 9, f"2026-11-23T02:00:00+0000 node01 corosync-qdevice[{pid}]: Connect timeout")
    assert is_covered(MESSAGE._replace(evidence=(in_syslog,)), Finding("node-lost", evidence=(in_journal,))) is expected


def test_an_error_without_a_time_covers_a_message_that_it_is_known_to_cause():
    error = Finding("qdevice-missing", evidence=(Evidence("quorum.txt", 4, "Quorate: No"),))
    assert is_covered(MESSAGE._replace(time=MIDNIGHT), error)


def test_a_message_of_unknown_meaning_follows_nothing():
    assert not is_covered(MESSAGE._replace(symptom=None), Finding("qdevice-missing"))


@pytest.fixture
def data(tmp_path):
    """Two failed monitors of shop with different results, and then a failed start."""
    stopped = line(150, f"{CONTROLLER} Result of monitor operation for shop on node01: not running")
    with logs(tmp_path, {"messages": [*started(0), failed(100), stopped, *started(160, result="error")]}) as data:
        yield data


def claim_on(data, part, second, reasoning, *, incident=1, symptom=None):
    claim = Claim(failures=failure_ids(data, failures(data)[part]), reasoning=reasoning)
    time = MIDNIGHT + timedelta(seconds=second)
    return Finding(node="node01", time=time, symptom=symptom, claim=claim, links=Links(incidents=(incident,)))


def is_replaced(data, of_monitor, of_start, *, monitors=slice(1, 2), delay_s=10, incident=1, symptom=None):
    monitor = claim_on(data, monitors, 150, of_monitor, symptom=symptom)
    start = claim_on(data, slice(2, 3), 150 + delay_s, of_start, incident=incident, symptom=symptom)
    return bool([*preceding_monitor_edges(data, {0: monitor, 1: start})])


def considered(kind, basis=Basis.STATED, *, is_chosen=True):
    return Reasoning(basis=basis, tested=(ConsideredCause(kind.value, "likely", "it was killed", is_chosen),))


FULL_DISK = Reasoning(faulty_object="/srv")


@pytest.mark.parametrize(
    ("delay_s", "incident", "expected"),
    [(10, 2, True), (DAY, 1, True), (DAY, 2, False)],
    ids=["soon after", "in the same incident", "in a later incident"],
)
def test_a_failed_start_replaces_a_recent_failed_monitor_with_its_cause(data, delay_s, incident, expected):
    assert is_replaced(data, FULL_DISK, FULL_DISK, delay_s=delay_s, incident=incident) is expected


def test_a_claim_on_several_failed_monitors_stays(data):
    assert not is_replaced(data, FULL_DISK, FULL_DISK, monitors=slice(0, 2))


def test_the_same_symptom_on_another_object_is_another_cause(data):
    assert is_replaced(data, Reasoning(), Reasoning(), symptom="no-space")
    assert not is_replaced(data, FULL_DISK, Reasoning(faulty_object="/var"), symptom="no-space")


@pytest.mark.parametrize("is_chosen", [True, False])
def test_a_start_inherits_the_cause_of_the_monitor_only_if_that_was_chosen(data, is_chosen):
    assert is_replaced(data, FULL_DISK, considered(CauseKind.EARLIER, is_chosen=is_chosen)) is is_chosen


@pytest.mark.parametrize(("basis", "expected"), [(Basis.STATED, True), (Basis.QUOTED, False)])
def test_equal_ends_of_an_instance_are_one_cause_unless_they_are_only_quoted(data, basis, expected):
    ending = considered(CauseKind.INSTANCE, basis)
    assert is_replaced(data, ending, ending) is expected
