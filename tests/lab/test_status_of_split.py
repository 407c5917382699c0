"""`ha-report status` raises the alarm of a split only if the nodes are still apart when they are asked again."""

import os
import time

import pytest

from ha_report.cluster.time_tolerances import USUAL_LOSS_DETECTION
from ha_report.commands import live_cluster
from ha_report.commands.status_collection import collect
from ha_report.common.times import SECOND
from ha_report.history.conflicting_memberships import separated_nodes
from ha_report.reading.read_sources import read_cluster_data
from tests.lab import live
from tests.lab.plans.cluster import until
from tests.support.outputs import printed, unwrapped

pytestmark = [pytest.mark.cluster, pytest.mark.sweeps]

NODES = ("node01", "node02")
TOKEN_S = int(os.environ.get("HALAB_TOKEN", "1000")) / 1000


@pytest.fixture
def lab():
    """A cluster of its own, as the logs of an earlier split would be part of the answer."""
    with live.cluster("split", 2) as cluster:
        cluster("crm", "configure", "primitive", "web", "ocf:pacemaker:Dummy")
        cluster("wait", 40)
        yield cluster


def shows_online(lab, node, members):
    return f"Online: [ {members} ]" in lab("exec", node, "crm_mon", "-1", check=False)


def wait_until_apart(lab):
    # Until then, a node that has just started counts as joining.
    time.sleep(max(USUAL_LOSS_DETECTION / SECOND, 3 * TOKEN_S) + 5)
    assert until(lambda: all(shows_online(lab, node, node) for node in NODES))


def status_with(lab, monkeypatch, after_collection):
    """Return what `status` prints, and for each collection whether it showed the nodes apart."""
    were_apart = []

    def collect_and_go_on(bundle, *arguments):
        manifest = collect(bundle, *arguments)
        with read_cluster_data([str(bundle)], None, lambda _: None) as (data, _):
            were_apart.append(separated_nodes(data) is not None)
        after_collection()
        return manifest

    monkeypatch.setattr(live_cluster, "collect", collect_and_go_on)
    login = "-F", f"{lab.folder}/ssh_config", "--from-node", "node01", "--ssh-timeout", live.SSH_TIMEOUT_S
    return unwrapped(printed("status", *login)), were_apart


def test_a_node_that_rejoins_while_status_runs_is_no_split_brain(lab, monkeypatch):
    def rejoin():
        lab("link", "node02", "up")
        assert until(lambda: all(shows_online(lab, node, "node01 node02") for node in NODES), 60 + 3 * TOKEN_S)
        lab("wait", 40)

    lab("crm", "configure", "property", "no-quorum-policy=stop")
    lab("cluster", "node02", "stop")
    lab("link", "node02", "down")  # its network comes up late
    lab("cluster", "node02", "start")
    wait_until_apart(lab)
    screen, were_apart = status_with(lab, monkeypatch, rejoin)
    assert were_apart == [True, False]
    assert "2 of 2 nodes online" in screen
    for alarm in ("plit brain", "separate clusters", "cannot see each other", "both sides"):
        assert alarm not in screen


def test_a_split_brain_that_lasts_is_reported_from_one_collection(lab, monkeypatch):
    lab("link", "node02", "down")
    wait_until_apart(lab)
    screen, were_apart = status_with(lab, monkeypatch, lambda: None)
    assert were_apart == [True]
    assert "Split brain" in screen
    assert "cannot see each other" in screen
