"""A line without a time, among lines that have one, gets no invented time."""

from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.history.nodes.dc_and_modes import dc_times
from ha_report.history.periods import history_of
from tests.support.excerpts import controller, seconds, start

TRANSITION_ENDS = (
    "Transition 3 (Complete=2, Pending=0, Fired=0, Skipped=0, Incomplete=0, Source=pe-input-3.bz2): Complete"
)


def pasted(*messages):
    return {"paste.txt": "".join(f"pacemaker-controld[8]: notice: {text}\n" for text in messages)}


def test_a_result_that_the_dc_confirms_counts_once(read):
    paste = pasted("Result of start operation for web on red: 0 (ok)", "Action web_start_0 (5) confirmed on red (rc=0)")
    data = read(start(1), files=paste)
    assert [seconds(result.time_us) for result in history_of(data).results] == [1, None]


def test_the_confirmation_of_a_logged_stop_does_not_end_a_later_run(read):
    stop = controller(5, "red", "Result of stop operation for web on red: 0 (ok)")
    data = read(start(1), stop, start(10), files=pasted("Action web_stop_0 (5) confirmed on red (rc=0)"))
    assert [result.operation for result in history_of(data).results] == ["start", "stop", "start"]


def test_a_stop_is_not_dated_by_the_first_transition_of_another_log(read):
    paste = pasted("Initiating stop operation web_stop_0 on red", TRANSITION_ENDS)
    data = read(controller(0, "red", TRANSITION_ENDS), start(10), files=paste)
    (run,) = facts_of(data, FactKind.RAN)
    assert run.end.latest_us is None


def test_another_dc_still_separates_two_terms(read):
    elections = (
        controller(second, "red", f"Set DC to {node} (3.1.0)")
        for second, node in [(0, "red"), (10, "blue"), (11.5, "red")]
    )
    data = read(*elections, files=pasted("Set DC to blue (3.1.0)"))
    assert [seconds(term.begin_us) for term in dc_times(data, "red", ())] == [0, 11.5]
