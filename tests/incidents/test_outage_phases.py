"""The phases of an outage fill it, and are explained by the partition that acted."""

from ha_report.diagnosis.engine import findings_of
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.model import total_length
from ha_report.incidents.outage_phases import phases_of
from ha_report.placement.cib_at_time import scheduler_inputs
from ha_report.views.build_report import build_report
from tests.commands.sharing import run
from tests.support.all_cases import FOLDERS, each_case
from tests.support.cluster_data import data_of
from tests.support.paths import ROOT

WATCHDOG = """\
May  4 09:00:00 red pacemaker-controld[9]: notice: Result of start operation for web on red: ok
May  4 10:00:00 blue pacemaker-controld[9]: notice: Node red state is now lost
May  4 10:00:01 blue pacemaker-controld[9]: notice: Requesting fencing (reboot) of node red
May  4 10:00:01 blue pacemaker-fenced[7]: notice: Waiting 40s for red to self-fence (reboot) for client pacemaker-controld.9
May  4 10:00:41 blue pacemaker-controld[9]: notice: Peer red was terminated (reboot) by blue on behalf of pacemaker-controld.9: OK
May  4 10:00:42 blue pacemaker-controld[9]: notice: Result of start operation for web on blue: ok
"""


@each_case(FOLDERS)
def test_the_phases_of_an_outage_add_up_to_its_length(case):
    for incident in incidents_of(case.data) if case.data else ():
        for outage in incident.outages:
            if phases := phases_of(case.data, incident, outage):
                least_us, most_us = total_length(phase.length for phase in phases)
                assert least_us == outage.length.earliest_us
                assert outage.length.latest_us in (None, most_us)


def test_the_wait_for_a_watchdog_is_named(tmp_path):
    (tmp_path / "messages").write_text(WATCHDOG)
    with data_of(tmp_path) as data:
        [entry] = build_report(data, findings_of(data), version="0").incidents
    assert any("40 s for the watchdog to reset red" in delay.text for delay in entry.course.delays)
    assert "red was fenced by blue, after a wait of 40 s for the watchdog" in run("show", tmp_path).output


def test_the_input_of_a_node_that_has_yet_to_join_is_not_the_state_of_the_cluster():
    with data_of(ROOT / "ha_report/demo/morning") as data:
        warnings = [file for _, file in scheduler_inputs(data) if "pe-warn" in file]
    assert warnings == ["node02/pengine/pe-warn-0.bz2"]
