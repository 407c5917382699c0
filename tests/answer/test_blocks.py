"""Each service that is down has a block with its cause, its proof and its own steps."""

import re

import pytest

from ha_report.common.sentence_case import capitalised
from ha_report.common.translation import Phrase, translated
from ha_report.incidents.account.model import LinkRole
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Purpose, Step
from reports.findings.block_order import divided_plan
from reports.findings.labelled_parts import LabelledParts
from reports.findings.remedy_steps import numbered
from reports.findings.repeated_messages import without_repeated_messages
from reports.summary.answer_data import Block
from tests.incidents.small_cluster import cluster, failed_everywhere, recovery
from tests.support.all_cases import Diagnosed, case_parameter, each_case
from tests.support.outputs import full_screen, printed, screen, ticket, unwrapped

pytestmark = pytest.mark.bulk

LONG_REASON = (
    "the spool of the converter belongs to an older release of the program, which left a marker in its directory and"
    " never came back to remove it, so the present release declines to touch anything in there"
)


def assert_in_order(text, *pieces):
    assert re.search(".*".join(map(re.escape, pieces)), text, re.DOTALL), text


@pytest.mark.parametrize("output", [screen, ticket])
def test_each_cause_stands_above_its_own_steps(tmp_path, output):
    log = [*failed_everywhere(1500, "mail", "no spool"), *failed_everywhere(3000, "shop", "no stock")]
    with cluster(tmp_path, *log) as data:
        text = output(Diagnosed(tmp_path, data))
    assert_in_order(text, "no stock", "To restore store", "no spool", "To restore mail")


@each_case(["field/services/two-at-once"])
@pytest.mark.parametrize("output", [screen, ticket])
def test_both_causes_stand_above_a_step_that_restores_both_services(case, output):
    text = output(case).replace("\\", "").replace("`", "")
    assert_in_order(
        text,
        "PostgreSQL cannot use its TLS file",
        "private key file",
        "nginx cannot open",
        "open()",
        "To restore g_db and g_web",
        "Take node01 out of standby",
    )
    assert [block.services for block in case.report.answer.blocks] == [("g_db",), ("g_web",)]


@each_case(["field/services/two-at-once"])
def test_the_headline_is_the_cause_alone_and_the_title_keeps_what_failed(case):
    headline = case.report.headline
    assert headline.sentence == f"db could not start on node02: {headline.text}"


@pytest.mark.parametrize(("incident", "restored"), [(1, []), (2, ["mail"]), (3, ["store"])])
def test_a_chosen_incident_has_only_its_own_steps(tmp_path, incident, restored):
    log = [
        *recovery(200, "disk"),
        *failed_everywhere(1500, "mail", "no spool"),
        *failed_everywhere(3000, "shop", "no stock"),
    ]
    with cluster(tmp_path, *log):
        text = printed("show", tmp_path, "--incident", incident)
    assert re.findall(r"^To restore (.*)", text, re.MULTILINE) == restored
    assert text.splitlines()[-1].endswith("Omit --incident for all that is down now.")


def test_a_programs_words_are_quoted_whole_and_once_below_how_the_operation_ended(tmp_path):
    with cluster(tmp_path, *failed_everywhere(600, "mail", LONG_REASON)) as data:
        case = Diagnosed(tmp_path, data)
        assert case.report.headline.text == "mail could not start on blue or red"
        assert screen(case).count(LONG_REASON) == 1


def test_the_fault_is_an_event_even_if_the_headline_tells_it(tmp_path):
    with cluster(tmp_path, *recovery(600)) as data:
        case = Diagnosed(tmp_path, data)
        first, second, *_ = (unwrapped(link.statement.text) for link in case.report.answer.events)
    assert first in screen(case)
    assert second in screen(case)
    assert first in full_screen(case)


def test_a_shared_step_is_told_once_after_all_its_causes_and_no_step_moves():
    blocks = [Block(None, (name,), None, None, resources=(name,)) for name in ("db", "web")]
    restoring = [Step("Do it.", purpose=Purpose.RESTORE, restores=names) for names in (("db",), ("db", "web"), ("db",))]
    plan = divided_plan(blocks, numbered([Step("Save it.", purpose=Purpose.PROTECT), *restoring, Step("Tidy up.")]))
    assert [[step.number for step in steps] for steps in plan.by_block] == [[1, 2], [3, 4]]
    assert [step.heading for step in plan.closing] == ["Further steps"]


def test_a_message_that_another_log_passes_on_is_dropped_but_not_the_same_error_on_another_file():
    messages = [f"cannot open {path}: No such file or directory" for path in ("/srv/a", "/srv/a", "/srv/b")]
    quoted, *others = (Part(Aspect.SAID, "", words=f"[{pid}] {words}") for pid, words in enumerate(messages))
    [group] = without_repeated_messages([LabelledParts(Aspect.SAID, "shop said", tuple(others))], quoted)
    assert group.parts == (others[1],)


def test_a_capital_letter_changes_no_name_and_keeps_the_translation():
    clause = capitalised(Phrase("{what} was gone", what=Phrase("the address")))
    catalogue = {"{what} was gone": "{what}が消えた", "the address": "アドレス"}
    assert clause == "The address was gone"
    assert translated(clause, lambda template, *_: catalogue.get(template)) == "アドレスが消えた"
    assert capitalised(Phrase("nginx has no key")) == "nginx has no key"
    assert capitalised(Phrase("{node} has no key", node="two")) == "two has no key"


def test_the_difference_that_is_the_cause_is_left_to_the_full_view():
    difference = "and shop:root 755 on node01"
    assert difference not in unwrapped(printed("show", "sample:outage"))
    assert difference in unwrapped(printed("show", "--all", "sample:outage"))


def test_the_headline_on_an_address_names_the_link_that_is_down(tmp_path):
    error = "Failed to add 192.0.2.9 with error down"
    (tmp_path / "messages").write_text(
        f"May  4 10:00:01 red IPaddr2(vip)[20]: ERROR: {error}\n"
        f"May  4 10:00:01 red pacemaker-controld[9]: notice: Result of start operation for vip on red: error ({error})\n"
    )
    text = printed("show", tmp_path)
    assert "link" in text.split("\n\n")[1].splitlines()[0]
    assert "kernel refused" not in text


@each_case(["field/live/daemon-stopped-by-debugger"])
def test_the_headline_on_a_chain_of_waits_is_its_end(case):
    assert case.report.headline.text == "focuserd (focuserd.service) was suspended by gdb (dbg.service)"
    assert "it timed out waiting for focuserd" in screen(case)


@each_case(["field/live/no-capacity-left"])
def test_services_that_one_setting_holds_back_share_a_block(case):
    assert [set(block.services) for block in case.report.answer.blocks] == [{"vm_mail", "vm_files"}]


@each_case(["field/replicated/galera-check-password-rotated"])
def test_a_later_failure_does_not_repeat_its_cause(case):
    assert screen(case).count("rejects the login") == 1
    assert "could not be promoted on node02, for the same reason" in screen(case)


@pytest.mark.parametrize(
    ("case", "fact", "pointer"),
    [
        case_parameter("field/live/recorded-workers-busy", "consider raising", "the program's advice above"),
        case_parameter("field/services/named-cname-clash", "from master file", "node01 and node02, correct the error"),
        case_parameter("field/services/squid-swap-dirs", "squid -z", "the program itself advises"),
        case_parameter("field/live/health-red", "is red", "The attribute is #health-smart"),
        case_parameter("field/live/no-capacity-left", "too little memory", "the same reason applies to vm_files"),
        case_parameter("field/live/fence-map-swapped", "node02 went silent", "Fencing node03 hit node02"),
        case_parameter("field/services/logrotate-signal", "each failure came", "--incident N for one of 2 incidents"),
    ],
    indirect=["case"],
)
def test_a_fact_is_told_once_and_then_only_pointed_to(case, fact, pointer):
    text = screen(case)
    assert text.count(fact) == 1
    assert pointer in text


@pytest.mark.parametrize(
    ("case", "event"),
    [
        case_parameter("field/night/09-firewall", "22:53:37 deploy ran sudo nft -f"),
        case_parameter("field/live/blackhole-route", "13:09:36 mara ran sudo ip route add blackhole"),
    ],
    indirect=["case"],
)
def test_a_command_in_the_headline_is_dated_once_by_its_event(case, event):
    text = screen(case)
    assert text.count(event) == 1
    assert "That change was made" not in text


@each_case(["field/live/recorded-workers-busy"])
def test_a_step_keeps_a_message_that_is_not_shown_above_it(case):
    assert "consider raising" in case.report.answer.plan[0].below({"another message"}).sentence


@each_case(["field/timeouts/node-paused"])
def test_a_file_that_was_touched_long_before_a_loss_is_left_to_the_details(case):
    assert "authkey" not in screen(case)
    assert "authkey" in case.report.headline.cause


@each_case(["field/machines/pgsql-socketdir"])
def test_the_state_is_as_late_as_an_outage_that_only_the_cib_shows(case):
    assert "as of 2026-12-26 17:52:47" in screen(case)


@each_case(["field/week/08-switchover"])
def test_planned_downtime_is_told_beside_that_of_a_failure(case):
    text = screen(case)
    assert "Interrupted on request: pgsql-clone" in text
    assert "Was down: " in text


@each_case(["field/week/10-hba-reload"])
def test_refused_clients_get_the_events_of_their_own_outage(case):
    assert LinkRole.FAULT in [link.role for link in case.report.answer.events]
