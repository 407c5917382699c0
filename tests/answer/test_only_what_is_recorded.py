"""Waits, responses, absences and attributions are told only as far as a record states them."""

import pytest

from ha_report.incidents.account.model import LinkRole, Tie, main_links
from tests.incidents.pacemaker_lines import idle, result, said
from tests.incidents.small_cluster import cluster, edit, fenced, links_of, lost, recovery
from tests.support.all_cases import Diagnosed
from tests.support.cluster_data import diagnosed
from tests.support.outputs import full_screen, only_line, screen, wide_list
from tests.support.timed_logs import line


def test_the_events_keep_both_ends_of_the_longest_wait(tmp_path):
    starts = (
        result(second, "start", name=name, node="red") for second, name in ((700, "mail"), (701, "disk"), (702, "shop"))
    )
    log = [
        *lost(600, "blue", "red"),
        fenced(605, "blue", "red"),
        said(620, "Node blue state is now member", node="red"),
    ]
    with cluster(tmp_path, *log, *starts) as data:
        _, before, after, outcome = main_links(links_of(data), 4)
    assert (before.statement.text, after.statement.text) == ("blue rejoined the cluster", "mail moved from blue to red")
    assert outcome.brief == "moved store to red"


def test_a_response_names_the_member_of_a_group_that_was_restarted(tmp_path):
    with cluster(tmp_path, *recovery(600, "shop")) as data:
        assert [link.brief for link in links_of(data) if link.brief] == ["restarted shop on blue"]


def test_an_empty_search_says_where_it_looked_and_quotes_the_last_lines(tmp_path):
    usual = [line(second, "Dummy(mail)[7]: INFO: queue has 3 entries", "blue") for second in range(0, 600, 17)]
    with cluster(tmp_path, *usual, *recovery(600)) as data:
        case = Diagnosed(tmp_path, data)
        text = screen(case)
    assert "Logs searched" not in text
    assert "Logs searched messages" in full_screen(case)
    assert text.partition("Its last lines")[2].count("queue has 3 entries") == 3


@pytest.mark.parametrize("is_start_logged", [True, False])
def test_that_the_cluster_did_not_stop_a_service_needs_its_last_good_result(tmp_path, is_start_logged):
    header = "red pacemaker-controld[95]:  notice: Result of"
    start = f"Nov 23 02:00:00 {header} start operation for mail on red: ok\n"
    failure = f"Nov 23 02:10:00 {header} monitor operation for mail on red: not running\n"
    (tmp_path / "messages").write_text(start + failure if is_start_logged else failure)
    [finding] = (each for each in diagnosed(tmp_path) if each.rule == "service-died")
    assert ("The cluster had not stopped it" in finding.cause) is is_start_logged


BAN = '++ /cib/configuration/constraints:  <rsc_location id="cli-ban-mail-on-blue" rsc="mail" node="blue" score="-INFINITY"/>'
PORT = "+  /cib/configuration/resources/primitive[@id='mail']/instance_attributes[@id='mail-instance_attributes']/nvpair[@id='mail-instance_attributes-port']:  @value=26"


@pytest.mark.parametrize(("change", "tie"), [(BAN, Tie.TIME), (PORT, Tie.OBJECT)], ids=["ban", "parameter"])
def test_a_move_that_uncovers_a_fault_is_not_its_cause(tmp_path, change, tie):
    log = [
        idle(500),
        result(0, "probe", "not running", "mail", "red"),
        *edit(600, change),
        result(601, "stop", name="mail"),
        result(603, "start", "error", "mail", "red"),
        result(604, "stop", name="mail", node="red"),
        result(606, "start", name="mail"),
    ]
    with cluster(tmp_path, *log) as data:
        assert [link.tie for link in links_of(data) if link.role is LinkRole.TRIGGER] == [tie]


def test_a_second_service_that_is_down_is_shown_with_its_last_change(tmp_path):
    log = [idle(500), *edit(600, PORT)]
    for second, name in ((601, "mail"), (700, "shop")):
        log += [result(0, "probe", "not running", name, "red"), result(second, "stop", name=name)]
        for node in ("blue", "red"):
            log += [result(second + 2, "start", f"error ({name} has a bad setting)", name, node)]
            log += [result(second + 3, "stop", name=name, node=node)]
    with cluster(tmp_path, *log) as data:
        text = screen(Diagnosed(tmp_path, data))
    assert "Down now: mail" in text
    assert text.partition("What happened")[2].count("port=26") == 1


def test_the_totals_of_the_list_are_the_sums_of_its_rows(tmp_path):
    with cluster(tmp_path, *recovery(600), result(900, "stop", name="mail"), result(2000, "start", name="mail")):
        rows, totals = wide_list(tmp_path).split("Totals for")
    downtime = only_line(totals, "mail").split(maxsplit=2)[2].partition("  ")[0]
    assert f"  {downtime.replace('–', ' s to ')}  " in rows
    assert totals.count("leaves out up to") == 1
