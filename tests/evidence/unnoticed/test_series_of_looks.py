"""What one bundle of a series saw of an outage stays known, although no later one shows it."""

import pytest

from ha_report.cluster.model.state_causes import Onset
from ha_report.diagnosis.engine import findings_of
from ha_report.evidence.unnoticed import as_lapses
from ha_report.evidence.unnoticed.model import PAUSES, Ailment, UnnoticedFault
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.lapses import lapses_of
from tests.evidence.unnoticed.database_bundles import CIB, START, STATUS, bundle, logged, moment, reading, seconds_of
from tests.support.outputs import printed, unwrapped
from tests.support.timed_logs import CONTROLLER, line, started

WELL, FULL = ["connections 3", "result answered"], ["connections 99", "result full"]
READY = logged("LOG:  database system is ready to accept connections", START)
STOPPED = [*READY, *logged("LOG:  received fast shutdown request", 300)]
NO_SERVER = {"node01/sysstats.txt": ["$ ps auxf", "USER PID %CPU %MEM VSZ RSS TTY STAT START TIME COMMAND"]}
NO_SERVER["node01/sysstats.txt"] += [
    f"root {pid} 0.0 0.0 1 1 ? Ss 00:00 0:00 /usr/sbin/pacemakerd" for pid in range(1, 30)
]


def series(folder, answers, server_log=()):
    """Write a bundle for each time and its answer.  Each has all logs so far."""
    return [
        bundle(folder / str(end), end, [each for each in server_log if each[0] <= end], answer=answer)
        for end, answer in answers.items()
    ]


def lapses(bundles):
    with reading(*bundles) as data:
        return [(seconds_of(each.begin), seconds_of(each.end), each.is_certain) for each in lapses_of(data)]


def test_a_fault_lies_between_the_looks_that_do_not_see_it(tmp_path):
    bundles = series(tmp_path, {200: WELL, 300: FULL, 400: FULL, 500: WELL, 600: WELL})
    assert lapses(bundles) == [((200, 300), (400, 500), True)]


def test_a_bundle_that_did_not_look_ends_nothing(tmp_path):
    assert lapses(series(tmp_path, {300: FULL, 400: (), 500: WELL}))[0][1] == (300, 500)


def test_looks_that_are_far_apart_prove_nothing_about_the_time_between(tmp_path):
    found = lapses(series(tmp_path, {300: FULL, 9000: FULL}))
    assert [(begin[1], end and end[0]) for begin, end, _ in found] == [(300, 300), (9000, None)]


def test_the_log_dates_what_a_look_proves_and_the_finding_stays(tmp_path):
    server_log = [*READY, *logged("FATAL:  sorry, too many clients already", *range(250, 351))]
    bundles = series(tmp_path, {300: FULL, 500: WELL}, server_log)
    assert lapses(bundles) == [((None, 250), (350, 351), True)]
    with reading(*bundles) as data:
        [finding] = [each for each in findings_of(data) if "slot" in each.title]
        assert (finding.rule, finding.wording.outcome, finding.steps) == (
            "service-not-serving",
            "resolved by 00:05:51",
            (),
        )


def test_each_fault_of_a_serving_instance_is_a_lapse(tmp_path, monkeypatch):
    with reading(bundle(tmp_path, 300)) as data:
        for ailment in set(Ailment) - {*PAUSES, Ailment.REFUSES_CLIENTS}:
            faults = {("shop", "node01"): UnnoticedFault(ailment, ())}
            monkeypatch.setattr(as_lapses, "unnoticed_faults", lambda _, faults=faults: faults)
            monkeypatch.setattr(as_lapses, "stops_clients", lambda *_: False)
            [lapse] = as_lapses.ailment_lapses(data)
            assert str(lapse.why).startswith("shop ran on node01, but ")
            assert not lapse.is_certain


def monitor(second, result):
    return line(second, f"{CONTROLLER} Result of monitor operation for shop on node01: {result}")


@pytest.fixture
def stopped(tmp_path):
    """A bundle from while shop was in maintenance, and stopped by hand."""
    return bundle(tmp_path / "first", 400, STOPPED, marks=" (unmanaged)", files=NO_SERVER)


def outages(*bundles):
    with reading(*bundles) as data:
        assert len(incidents_of(data)) == 1
        return [(seconds_of(each.begin), seconds_of(each.end)) for each in facts_of(data, FactKind.DOWN)[-1:]]


def test_a_stop_by_hand_keeps_its_time_when_a_monitor_finds_it(tmp_path, stopped):
    recovery = [
        monitor(600, "not running"),
        line(610, f"{CONTROLLER} Result of start operation for shop on node01: ok"),
    ]
    assert outages(stopped, bundle(tmp_path / "second", 700, cluster_log=recovery)) == [((300, 300), (610, 610))]


def test_a_stop_by_hand_stays_an_incident_if_no_log_shows_the_start(tmp_path, stopped):
    later = bundle(tmp_path / "second", 700, cluster_log=[monitor(600, "ok")])
    assert outages(stopped, later) == [((300, 300), (400, 600))]
    assert "though the status shows it as started" in unwrapped(printed("list", stopped, later))


def test_the_end_of_a_bundle_is_no_crash(tmp_path):
    def with_boot(name, since, end):
        times = " ".join(f"{moment(second):%a %F %T} UTC" for second in (since, end))
        files = {
            "node01/boots.txt": ["# ha-report: boots", "$ journalctl --list-boots", f"0 {since:032x} {times}"],
            "node01/journal.log": [
                line(since, "kernel: Linux version 6.1.0"),
                *started(since + 50),
                monitor(end, "ok"),
            ],
        }
        return bundle(tmp_path / name, end, since=since, files=files)

    with reading(with_boot("first", 200, 900), with_boot("second", 50_000, 51_000)) as data:
        assert [each.onset for each in facts_of(data, FactKind.ABSENT)] == [Onset.UNKNOWN]
        assert not any(incident.troubles for incident in incidents_of(data))


def test_a_gap_does_not_shorten_the_known_time_without_a_primary(tmp_path):
    def result(second, operation):
        return line(second, f"{CONTROLLER} Result of {operation} operation for shop on node01: ok")

    first = bundle(tmp_path / "first", 900, cluster_log=[result(200, "promote"), result(600, "demote")])
    second = bundle(tmp_path / "second", 9000, since=8000, cluster_log=[result(8500, "promote")])
    with reading(first, second) as data:
        outage = facts_of(data, FactKind.NOT_PROMOTED)[0]
        assert (seconds_of(outage.begin), seconds_of(outage.end)) == ((600, 600), (900, 8500))


def test_an_address_that_one_bundle_found_missing_stays_an_outage(tmp_path):
    def with_addresses(end, *addresses):
        interface = ["1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 state UNKNOWN", "    inet 127.0.0.1/8 scope host lo"]
        interface += ["2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP group default"]
        files = {
            "node01/cib.xml": [
                CIB.format(agent="IPaddr2").replace('"repuser" value="copier"', '"ip" value="192.0.2.9"')
            ],
            "node01/crm_mon.txt": [STATUS.format(agent="IPaddr2", time=moment(end), marks="")],
            "node01/ip_addr.txt": [*interface, *(f"    inet {each}/24 scope global eth0" for each in addresses)],
        }
        return bundle(tmp_path / str(end), end, files=files)

    bundles = [with_addresses(300, "192.0.2.1"), with_addresses(500, "192.0.2.1", "192.0.2.9")]
    assert [(begin[1], end, is_certain) for begin, end, is_certain in lapses(bundles)] == [(300, (300, 500), True)]
    with reading(*bundles) as data:
        [finding] = [each for each in findings_of(data) if "192.0.2.9" in each.title]
        assert (finding.wording.outcome, finding.steps) == ("resolved by 00:08:20", ())
