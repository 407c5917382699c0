"""Everyday mistakes as one node's log and crm_mon show them, after earlier incidents in the same log."""

import tarfile
from contextlib import contextmanager

import pytest

from ha_report.knowledge.actions import Verb
from tests.support.all_cases import Diagnosed, each_case
from tests.support.cluster_data import DATA, data_of
from tests.support.outputs import form_row, postmortem, screen

pytestmark = pytest.mark.long


@contextmanager
def log_view(folder, number, node):
    [bundle] = (DATA.parent / "everyday").glob(f"{number}-*/in/bundle.tar.xz")
    with tarfile.open(bundle) as archive:
        for member in archive:
            if member.name.endswith((f"{node}/ha-log.txt", f"{node}/crm_mon.txt")):
                (folder / member.name.rpartition("/")[2]).write_bytes(archive.extractfile(member).read())
    with data_of(folder) as data:
        yield Diagnosed(folder, data)


def test_a_failed_start_is_apart_from_the_loss_of_its_node_before_a_long_gap(tmp_path):
    with log_view(tmp_path, "09", "node02") as case:
        assert "Incident of 2027-01-05 14:02:14" in postmortem(case)
        dated = [link for link in case.report.answer.events if link.time.time_us]
        assert [link.statement.text for link in dated] == ["portal failed to start on node02"]
        [action] = case.report.answer.plan[0].actions
        assert (action.verb, action.node, action.name) == (Verb.SET_NODE_ATTRIBUTE, "node01", "standby")


def test_all_services_of_a_fenced_node_were_down(tmp_path):
    with log_view(tmp_path, "04", "node02") as case:
        [line] = [line.full_text for line in case.report.answer.news if line.label == "Was down"]
    assert "g_portal" in line
    assert "g_files" in line


def test_the_title_begins_with_the_service_whose_stop_failed(tmp_path):
    with log_view(tmp_path, "04", "node02") as case:
        assert postmortem(case).startswith("# g_portal ")


def test_a_fencing_without_a_device_follows_the_loss_which_is_no_shutdown(tmp_path):
    with log_view(tmp_path, "05", "node01") as case:
        text = postmortem(case)
    assert form_row(text, "Cause").index("lost power") < form_row(text, "Cause").index("node02 cannot be fenced")
    assert "on purpose" not in text
    assert form_row(text, "Cause").count("fence is disabled") == 1


@each_case(["everyday/05-power-loss-fence-device-disabled"])
def test_the_disabling_of_the_fence_device_is_in_the_cause(case):
    assert "stopped fence" in form_row(postmortem(case), "Cause")


@each_case(["everyday/09-port-taken-on-spare"])
def test_an_edit_with_which_another_node_has_started_gets_no_row_beside_a_known_cause(case):
    assert "maria put node01 in standby" in screen(case)
    assert "/etc/init.d/portal" not in screen(case)


@each_case(["everyday/09-port-taken-on-spare"])
def test_an_administrator_begins_a_sentence_with_a_capital(case):
    assert "| An administrator put node01 in standby" in form_row(postmortem(case), "Cause")
