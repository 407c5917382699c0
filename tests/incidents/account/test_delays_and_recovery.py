"""Why an outage lasted, and who ended it, are told only from records."""

import pytest

from ha_report import demo
from tests.incidents.pacemaker_lines import idle, result, said
from tests.incidents.small_cluster import cluster, fenced, lost, recovery, standby
from tests.support.all_cases import Diagnosed, case_parameter, each_case, staged
from tests.support.cluster_data import data_of
from tests.support.outputs import form_row, postmortem, screen
from tests.support.timed_logs import line

pytestmark = pytest.mark.bulk

WATCHDOG = "Waiting {}s for blue to self-fence (reboot) for client pacemaker-controld.9"
DELAY = "Delaying 'reboot' action targeting blue using bmc for {}s"


def diagnosed(folder, *lines):
    with cluster(folder, *lines) as data:
        case = Diagnosed(folder, data)
        assert case.report  # it needs the open files
    return case


def failover(second):
    return [result(second, "start", name=name, node="red") for name in ("disk", "shop", "mail")]


@pytest.mark.parametrize(
    ("case", "by", "words"),
    [
        case_parameter("incidents/power-loss", "cluster", "fenced node01"),
        case_parameter("incidents/slow-stop-at-move", "cluster", "moved g_lifts"),
        case_parameter("incidents/port-taken-then-freed", "hand", "cleanup sorter"),
        case_parameter("incidents/power-loss-fence-device-disabled", "hand", "start fence"),
        case_parameter("incidents/power-loss-fencing-confirmed-by-hand", "hand", "--confirm"),
        case_parameter("incidents/power-loss-costs-quorum", "hand", "systemctl start pacemaker"),
    ],
    indirect=["case"],
)
def test_the_recovery_names_what_brought_the_service_back(case, by, words):
    [entry] = case.report.incidents
    assert entry.recovery.by == by
    assert words in entry.recovery.text


@staged("disk-full-spare-banned", "crash-in-maintenance")
def test_nobody_is_credited_while_a_service_is_down_or_after_the_cluster_was_kept_from_acting(case):
    assert [entry.recovery for entry in case.report.incidents if entry.downtimes] == [None]


@pytest.mark.parametrize(("second", "by"), [(602, "cluster"), (900, None)])
def test_a_start_after_an_unexplained_pause_is_not_credited_to_the_cluster(tmp_path, second, by):
    [entry] = diagnosed(tmp_path, *recovery(600)[:2], idle(601), result(second, "start", name="mail")).report.incidents
    assert (entry.recovery and entry.recovery.by) == by
    assert not entry.course.delays


def test_a_forgotten_ban_is_on_the_screen_and_once_in_the_postmortem():
    with data_of(demo.path("morning")) as data:
        case = Diagnosed(None, data)
        for text in (screen(case), form_row(postmortem(case), "Cause")):
            assert "A leftover ban kept g_shop off node02" in text
            assert text.count("leftover ban") == 1
            assert "no node could take" not in text
        assert postmortem(case).count("leftover ban") == 1


@pytest.mark.parametrize(
    ("case", "words"),
    [
        case_parameter("incidents/fence-device-left-stopped", "fencing of node02 held up the recovery for 1.8 min"),
        case_parameter("incidents/port-taken-then-freed", "node01 was in standby; the failures of"),
    ],
    indirect=["case"],
)
def test_a_recorded_obstacle_is_on_the_screen_and_once_in_the_postmortem(case, words):
    assert words in screen(case)
    assert postmortem(case).count(words) == 1


def test_the_standby_of_a_spare_is_why_the_loss_of_a_node_lasted(tmp_path):
    loss = [*lost(600, "blue", "red"), fenced(602, "blue", "red")]
    case = diagnosed(tmp_path, *standby(100, "red"), *loss, *standby(700, "red", "off"), *failover(701))
    assert "Why it lasted: red was still in standby" in screen(case)
    assert "blue" in case.report.headline.text


@pytest.mark.parametrize(("message", "words"), [(WATCHDOG, "40 s for the watchdog"), (DELAY, "40 s before fencing")])
@pytest.mark.parametrize(("back", "explains"), [(642, True), (1500, False)])
def test_a_configured_wait_is_told_once_if_it_was_much_of_the_outage(tmp_path, message, words, back, explains):
    request = said(601, "Requesting fencing (reboot) of node blue", node="red")
    wait = line(601, f"pacemaker-fenced[7]:  notice: {message.format(40)}", "red")
    case = diagnosed(tmp_path, *lost(600, "blue", "red"), request, wait, fenced(641, "blue", "red"), *failover(back))
    assert (words in form_row(postmortem(case), "Cause")) is explains
    if explains:
        assert screen(case).count(words) == 1


def test_a_fencing_that_is_the_fault_is_not_counted_again_among_the_responses(tmp_path):
    back = said(615, "Node red state is now member")
    case = diagnosed(tmp_path, fenced(600, "red", "blue"), back, *lost(620, "red", "blue"), fenced(640, "red", "blue"))
    [entry] = case.report.incidents
    facts = [fact for link in entry.account for fact in link.statement.facts if fact.startswith("fenced")]
    assert facts == ["fenced-1", "fenced-2"]


@each_case(["field/busy/04-mount-option-and-key-mismatch"])
def test_a_clean_up_that_did_not_help_is_no_recovery(case):
    [entry] = [each for each in case.report.incidents if "IPv6" in each.title]
    assert any(link.was_in_vain for link in entry.account)
    assert entry.recovery is None
