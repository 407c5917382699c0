"""The engine: one cause for each failure, the root cause first, repeats folded, fast enough for a large bundle."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from click.testing import CliRunner

from ha_report.cluster.grouping import grouped
from ha_report.commands.show import show
from ha_report.diagnosis import engine
from ha_report.diagnosis.advice import clean_up_step, cleanup
from ha_report.diagnosis.engine import diagnosis_of, findings_of, rules
from ha_report.diagnosis.trace import trace_of
from ha_report.facts.of_failures import failure_ids
from ha_report.history.operations.folded_failures import failures
from ha_report.incidents.account.causal_links import with_causes
from ha_report.incidents.account.link_conditions import CONDITIONS
from ha_report.knowledge.base import causal_links, daemon_symptoms
from ha_report.knowledge.confidence import CAUSE_UNKNOWN
from ha_report.results.claim import Claim, Depth, Repair
from ha_report.results.finding import Finding, Links
from ha_report.results.finding_wording import FindingWording
from ha_report.results.step import Step, lines_of
from tests.support.all_cases import each_case
from tests.support.cluster_data import DATA, copied, data_of
from tests.support.growth import grows_evenly
from tests.support.small_cases import FOLDERS

NOON = datetime(2026, 11, 23, 12, tzinfo=UTC)
PLAIN = Finding(
    "start-failed",
    "error",
    "likely",
    wording=FindingWording("a title", "a cause"),
    resource="r_db",
    node="node01",
    time=NOON,
)


@pytest.fixture
def failed():
    """Cluster data with one failed operation, and a claim that explains it."""
    with copied(DATA / "promote-failed" / "positive") as folder, data_of(folder) as data:
        yield data, Claim(failures=failure_ids(data, failures(data)[:1]))


def diagnosed_with(monkeypatch, data, *findings):
    """Return what the engine makes of `findings`, as if rules had made them."""
    rows = {rule.id: rule for rule in rules()}
    by_rule = grouped(findings, lambda finding: finding.rule)
    made = [rows[name]._replace(find=lambda *_, own=own: iter(own)) for name, own in by_rule.items()]
    monkeypatch.setattr(engine, "all_rules", lambda: tuple(made))
    return [
        finding._replace(claim=Claim(failures=finding.claim.failures), links=Links()).reworded(parts=())
        for finding in findings_of(data)
    ]


def test_the_more_certain_of_two_causes_wins(monkeypatch, failed):
    data, claim = failed
    likely = PLAIN._replace(claim=claim)
    certain = likely._replace(rule="promote-failed", confidence="certain")
    assert diagnosed_with(monkeypatch, data, likely, certain) == [certain]


def test_a_proved_failure_with_an_open_cause_stays_before_a_likely_one_and_is_shown_as_likely(monkeypatch, failed):
    data, claim = failed
    likely = PLAIN._replace(claim=claim)
    proved = likely._replace(rule="promote-failed", confidence=CAUSE_UNKNOWN)
    assert diagnosed_with(monkeypatch, data, likely, proved) == [proved._replace(confidence="likely")]


def test_an_open_cause_does_not_move_a_finding_down(monkeypatch, failed):
    data, _ = failed
    first = PLAIN._replace(rule="node-lost", confidence=CAUSE_UNKNOWN)
    later = PLAIN._replace(confidence="certain", time=NOON + timedelta(minutes=5))
    assert diagnosed_with(monkeypatch, data, later, first) == [first._replace(confidence="likely"), later]


def test_even_a_possible_cause_replaces_unexplained(monkeypatch, failed):
    data, claim = failed
    unexplained = PLAIN._replace(rule="unexplained", confidence="certain", claim=claim)
    possible = PLAIN._replace(confidence="possible", claim=claim)
    assert diagnosed_with(monkeypatch, data, unexplained, possible) == [possible]


def test_a_warning_explains_no_failure(monkeypatch, failed):
    data, claim = failed
    warning = PLAIN._replace(severity="warning", confidence="certain", claim=claim)
    error = PLAIN._replace(claim=claim)
    assert diagnosed_with(monkeypatch, data, warning, error) == [error, warning]


def test_unrelated_causes_stay_separate_in_time_order(monkeypatch, failed):
    data, _ = failed
    later = PLAIN._replace(rule="node-lost", time=NOON + timedelta(minutes=5))
    assert diagnosed_with(monkeypatch, data, later, PLAIN) == [PLAIN, later]


def test_failures_rank_above_risks(monkeypatch, failed):
    data, _ = failed
    risk = PLAIN._replace(rule="risky-configuration", severity="warning", confidence="certain")
    shutdown = PLAIN._replace(rule="node-shutdown", severity="notice")
    assert diagnosed_with(monkeypatch, data, risk, shutdown) == [shutdown, risk]


WARNING = PLAIN._replace(rule="clock-skew", severity="warning", resource=None, node=None)


@pytest.fixture
def degraded(tmp_path):
    """Cluster data in which node02 is offline and r_db stopped, though nothing failed."""
    (tmp_path / "crm_mon.txt").write_text(
        "Online: [ node01 ]\nOFFLINE: [ node02 ]\n\nFull List of Resources:\n"
        "  * r_web\t(ocf:heartbeat:Dummy):\t Started node01\n  * r_db\t(ocf:heartbeat:Dummy):\t Stopped\n"
    )
    with data_of(tmp_path) as data:
        yield data


@pytest.mark.parametrize(
    "explanation",
    [
        WARNING._replace(resource="r_db"),
        WARNING._replace(claim=Claim(resources=("r_db",))),
        WARNING._replace(rule="start-refused"),
        WARNING._replace(rule="node-shutdown", node="node02"),
    ],
    ids=["subject", "affected", "held back", "node"],
)
def test_what_explains_something_that_is_down_leads_other_warnings(monkeypatch, degraded, explanation):
    later = explanation._replace(time=NOON + timedelta(minutes=5)).reworded(title="why it is down")
    advice = later._replace(rule="risky-configuration").reworded(title="advice")
    found = diagnosed_with(monkeypatch, degraded, advice, WARNING._replace(resource="r_web"), later)
    assert [finding.title for finding in found] == ["why it is down", "a title", "advice"]


def test_a_name_in_a_sentence_decides_nothing(monkeypatch, degraded):
    mentioning = WARNING._replace(time=NOON + timedelta(minutes=5)).reworded(title="r_db is in this title")
    assert diagnosed_with(monkeypatch, degraded, mentioning, WARNING) == [WARNING, mentioning]


def test_a_chain_gets_its_cause_although_it_does_not_lead(monkeypatch, degraded):
    offline = WARNING._replace(rule="node-lost", node="node02", claim=Claim(depth=Depth.STATE), steps=(Step("Look."),))
    full = PLAIN._replace(rule="disk-full", resource=None, node="node02", steps=(Step("Make room."),)).reworded(
        title="/var is full"
    )
    first, _, last = diagnosed_with(monkeypatch, degraded, offline, full, PLAIN)
    assert first == PLAIN
    assert "Most likely cause: /var is full." in last.cause
    assert last.remedy == ("Look.",)  # the plan merges the steps


def test_an_error_on_a_node_that_is_up_is_no_cause_of_another_node_being_down(monkeypatch, degraded):
    offline = WARNING._replace(rule="node-lost", node="node02")
    full = PLAIN._replace(rule="disk-full", resource=None)
    assert diagnosed_with(monkeypatch, degraded, offline, full) == [full, offline]


def test_a_warning_on_resources_that_an_error_shows_held_back_is_dropped(monkeypatch, degraded):
    error = PLAIN._replace(rule="start-refused", claim=Claim(resources=("r_db",)))
    same = error._replace(severity="warning").reworded(title="the same")
    other = same._replace(claim=Claim(resources=("r_db", "r_web"))).reworded(title="another")
    found = diagnosed_with(monkeypatch, degraded, same, other, error)
    assert [finding.title for finding in found] == ["a title", "another"]


def test_links_name_rules_symptoms_and_tests_that_exist():
    ids = {rule.id for rule in rules()}
    for link in causal_links():
        assert set(link.effects) <= ids
        assert set(link.causes) <= ids | {row.id for row in daemon_symptoms()}
    assert {link.test for link in causal_links()} == set(CONDITIONS)


def test_the_trace_shows_each_claim_with_its_edges_and_why_it_led_or_lost(monkeypatch, failed):
    data, claim = failed
    likely = PLAIN._replace(claim=claim)
    certain = likely._replace(rule="promote-failed", confidence="certain").reworded(title="the surer one")
    diagnosed_with(monkeypatch, data, likely, certain, WARNING)
    diagnosis = diagnosis_of(data)
    lines = [line for line in trace_of(data, diagnosis, diagnosis.claims) if line.startswith(("#", "  e", "  re"))]
    assert lines == [
        "#2 promote-failed: the surer one",
        "  edge: #2 explains the same failure better than #1",
        "  result: leads",
        "#3 clock-skew: a title",
        "  result: follows #2 by urgency: none",
        "#1 start-failed: a title",
        "  edge: #2 explains the same failure better than #1",
        "  result: dropped",
    ]


def test_show_prints_the_trace_without_secrets(tmp_path):
    reason = "login with password=Kx7.pQ2z-long refused"
    (tmp_path / "crm_mon.txt").write_text(
        "Online: [ node01 ]\n\nFailed Resource Actions:\n"
        f"  * r_db start on node01 returned 'error' ({reason}) at Mon Nov 23 02:00:00 2026\n"
    )
    masked, plain = (CliRunner().invoke(show, [str(tmp_path), "--trace", *more]) for more in ([], ["--no-redact"]))
    assert (masked.exit_code, "  result: leads" in masked.output.splitlines()) == (0, True)
    assert ("Kx7" in masked.output, "Kx7" in plain.output) == (False, True)


def test_a_node_that_is_lost_again_and_again_is_one_finding_with_its_count(monkeypatch, failed):
    data, _ = failed
    losses = [PLAIN._replace(rule="node-lost", time=NOON + timedelta(minutes=number)) for number in range(7)]
    [finding] = diagnosed_with(monkeypatch, data, *losses)
    assert finding.cause == "a cause It happened 7 times."
    assert finding.time == losses[-1].time


def test_a_failure_that_repeats_is_one_finding_with_its_count():
    with copied(DATA / "promote-failed" / "positive") as folder, data_of(folder) as data:
        [once] = data.failed_operations
        again = [once._replace(time=once.time + timedelta(seconds=number)) for number in range(334)]
        [finding] = [
            finding for finding in findings_of(replace(data, failed_operations=again)) if finding.severity == "error"
        ]
    assert "failed on node01 334 times" in finding.cause


def test_the_diagnosis_is_deterministic(failed):
    data, _ = failed
    assert findings_of(data) == findings_of(data)


@each_case(name for name in FOLDERS if name.startswith("rules/"))
@pytest.mark.long
def test_findings_carry_the_name_of_their_rule(case):
    [rule] = [rule for rule in rules() if rule.id == case.name.split("/")[1]]
    assert {finding.rule for finding in rule(case.data)} <= {rule.id}


def test_rule_names_are_unique():
    names = [rule.id for rule in rules()]
    assert len(names) == len(set(names))


def repeated(data, times):
    """Return the data of an incident that happened again and again, an hour apart."""
    events = sorted(
        (
            event._replace(time_us=event.time_us + number * 3_600_000_000)
            for number in range(times)
            for event in data.event_rows
            if event.time_us is not None
        ),
        key=lambda event: (event.time_us, event.file, event.line),
    )
    operations = [
        failure._replace(time=failure.time + timedelta(hours=number))
        for number in range(times)
        for failure in data.failed_operations
    ]
    return replace(data, event_rows=events, failed_operations=operations)


@pytest.mark.in_turns
@pytest.mark.long
@pytest.mark.parametrize("case", ["fencing-failed/positive", "split-brain/positive", "ipaddr2-no-route/positive"])
def test_the_time_of_a_diagnosis_grows_with_the_events_and_no_faster(case):
    with copied(DATA / case) as folder, data_of(folder) as data:
        assert grows_evenly(lambda times: findings_of(repeated(data, times)), 4_000 // len(data.event_rows))


def test_with_only_a_snapshot_current_failures_come_first(tmp_path):
    (tmp_path / "crm_mon.txt").write_text(
        "Online: [ node01 ]\n\nFull List of Resources:\n  * r_old\t(ocf:heartbeat:Dummy):\t Started node01\n"
        "  * r_now\t(ocf:heartbeat:Dummy):\t FAILED node01\n\nFailed Resource Actions:\n"
        "  * r_old 10s-interval monitor on node01 returned 'error' at Mon Nov 23 01:00:00 2026\n"
        "  * r_now 10s-interval monitor on node01 returned 'error' at Mon Nov 23 02:00:00 2026\n"
    )
    with data_of(tmp_path) as data:
        assert [finding.resource for finding in findings_of(data)] == ["r_now", "r_old"]


@pytest.mark.parametrize(
    ("incidents", "seconds", "is_linked"),
    [((1,), 5, True), ((2,), 5, False), ((1,), 7200, True), ((1,), -5, False), ((), 5, True), ((), 7200, False)],
)
def test_nearness_links_two_findings_only_if_their_incidents_cannot_decide(failed, incidents, seconds, is_linked):
    data, _ = failed
    cause = PLAIN._replace(rule="disk-full", resource=None, links=Links(incidents=(1,)))
    claim, links = Claim(depth=Depth.FAILURE), Links(incidents=incidents)
    effect = PLAIN._replace(rule="unexplained", time=NOON + timedelta(seconds=seconds), claim=claim, links=links)
    assert (with_causes(data, {0: cause, 1: effect})[1].links.caused_by == 0) == is_linked


def test_a_claim_that_waits_for_a_failure_takes_the_cure_of_the_winning_claim(monkeypatch, failed):
    data, claim = failed
    steps = (clean_up_step(cleanup(data, failures(data)[0].resource, failures(data)[0].node)),)
    waiting = PLAIN._replace(
        rule="start-refused", steps=steps, claim=Claim(repair=Repair(awaited_failures=claim.failures))
    )
    loser = PLAIN._replace(claim=claim._replace(repair=Repair(cure=(Step("Guess."),))))
    winner = PLAIN._replace(confidence="certain", claim=claim._replace(repair=Repair(cure=(Step("Mend it."),))))
    remedies = {each.rule: each.remedy for each in diagnosed_with(monkeypatch, data, waiting, loser, winner)}
    assert remedies["start-refused"] == ("Mend it.", *lines_of(steps))
