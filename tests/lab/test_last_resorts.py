"""The cluster commands that are labelled "can destroy data" do what their steps say, on one node whose two peers are off."""

import json
import os
import time

import pytest

from ha_report.diagnosis import advice
from ha_report.results.step import commands_in
from tests.diagnosis.advice.clusters import data_with
from tests.lab.live import Lab
from tests.support.cluster_data import data_of
from tests.support.outputs import printed

pytestmark = [pytest.mark.cluster, pytest.mark.sweeps]

INSTALLED = "2.1.5"
ADD_RESOURCE = """cibadmin --create --scope resources --xml-text \\
    '<primitive id="{}" class="ocf" provider="pacemaker" type="Dummy"/>'"""
# Without any device, the scheduler starts nothing.  This one is disabled.
ADD_DEVICE = """cibadmin --create --scope resources --xml-text '<primitive id="idle" class="stonith" type="fence_kdump">
    <meta_attributes id="meta"><nvpair id="off" name="target-role" value="Stopped"/></meta_attributes></primitive>'"""
LOST = '<node_state id="{0}" uname="node0{0}" in_ccm="false" crmd="offline" join="member" expected="member"/>'


def run(lab, code):
    return lab("exec", "node01", "sh", "-ec", code)


def wait_for(lab, condition):
    deadline = time.monotonic() + 240
    while run(lab, f"if {{ {condition}; }} >/dev/null 2>&1; then echo yes; fi") != "yes\n":
        assert time.monotonic() < deadline, (condition, run(lab, "crm_mon -1r"))
        time.sleep(1)


def is_running(name):
    return f"crm_resource --resource {name} --locate | grep node01"


@pytest.fixture
def alone():
    lab = Lab(f"/run/halab-alone-{os.getpid()}", 3)
    try:
        lab("up", "--nodes", 3, "--stopped")
        for node in ("node02", "node03"):
            lab("power", node, "off")
        lab("cluster", "node01", "start")
        wait_for(lab, "crm_mon -1 | grep 'Current DC: node01' && crm_mon -1 | grep node03")
        yield lab
    finally:
        lab("down")


def await_fencing(lab):
    """Add a resource that cannot start before the other nodes are fenced, which no device can do."""
    run(lab, f"{ADD_DEVICE}; crm_attribute --name stonith-enabled --update true; {ADD_RESOURCE.format('app')}")
    wait_for(lab, "crm_mon -1 | grep 'node02: UNCLEAN'")


def destroying(steps):
    return [command.text for command in commands_in(steps) if command.effect == "destroys"]


def test_a_node_runs_alone_once_the_others_are_confirmed_off_and_their_votes_are_gone(alone, tmp_path):
    run(alone, "crm_attribute --name no-quorum-policy --update stop")
    await_fencing(alone)
    (tmp_path / "crm_mon.txt").write_text(run(alone, "crm_mon -1r"))
    plan = json.loads(printed("show", "--format", "json", tmp_path))["plan"]
    choices = [choice for step in plan for choice in (step, *step["alternatives"])]
    offered = [each["command"][2:] for step in choices for each in step["commands"] if each["command"].startswith("# ")]
    with data_of(tmp_path) as data:
        assert destroying(advice.confirm_off(data, "node02")) == offered[:1]
    *confirmations, votes = offered
    run(alone, "\n".join(confirmations))
    wait_for(alone, "! crm_mon -1 | grep UNCLEAN")
    run(alone, f"! {is_running('app')}")
    run(alone, votes)
    wait_for(alone, is_running("app"))


def test_the_replaced_state_of_a_lost_node_ends_the_wait_for_its_fencing(alone):
    """Only Pacemaker 1.0 gets this command, but the installed one takes it too."""
    for number in ("2", "3"):
        run(alone, f"cibadmin --modify --allow-create --scope status --xml-text '{LOST.format(number)}'")
    await_fencing(alone)
    for number in ("2", "3"):
        [command] = destroying(advice.confirm_off(data_with("1.0.12", "crmsh"), f"node0{number}"))
        run(alone, command.replace("UUID", number))
    wait_for(alone, is_running("app"))


def test_a_ticket_that_is_granted_by_hand_starts_its_resource(alone):
    constraint = '<rsc_ticket id="needs" rsc="app" ticket="siteA"/>'
    run(alone, "crm_attribute --name maintenance-mode --update true")
    run(alone, f"{ADD_RESOURCE.format('app')}; cibadmin --create --scope constraints --xml-text '{constraint}'")
    run(alone, f"crm_attribute --name maintenance-mode --delete; crm_resource --wait; ! {is_running('app')}")
    [command] = destroying(advice.grant_ticket(data_with(INSTALLED, "pcs"), "siteA"))
    run(alone, command)
    wait_for(alone, is_running("app"))


def test_a_transient_attribute_is_deleted(alone):
    run(alone, "attrd_updater --name force_new_cluster --update node01; attrd_updater --name revision --update 7")
    wait_for(alone, "crm_mon -1A | grep force_new_cluster")
    run(alone, advice.delete_attribute(data_with(INSTALLED, "pcs"), "node01", "force_new_cluster").text)
    wait_for(alone, "! crm_mon -1A | grep force_new_cluster && crm_mon -1A | grep revision")
