"""What each part of a paste shows.  Most tests change one thing in a labelled case, to get its near miss."""

import re

import pytest

from tests.support.cluster_data import set_date
from tests.support.outputs import printed, unwrapped
from tests.support.paths import ROOT

CASES = ROOT / "tests/data/field/small"
STALL = "May  4 10:00:00 red corosync[900]:   [TOTEM ] A processor failed, forming new configuration.\n"
MEMBERS = "May  4 10:00:02 red corosync[900]:   [QUORUM] Members[2]: 1 2\n"
FAILED_START = "May  4 {} red pacemaker-controld[95]:  notice: Result of start operation for web on red: error\n"
STATUS = """\
Current DC: red (version 2.1.9) - partition with quorum
Last updated: {} 2026
Online: [ blue red ]
Full List of Resources:
  * web\t(ocf:heartbeat:apache):\t Started red
"""
CIB = """\
<cib validate-with="pacemaker-3.9" epoch="7" num_updates="0" admin_epoch="0">
  <configuration><crm_config/><nodes><node id="1" uname="red"/></nodes><resources>
    <primitive id="web" class="ocf" provider="heartbeat" type="apache"><instance_attributes id="web-a">
      <nvpair id="web-p" name="password" value="Kestrel4419"/>
    </instance_attributes></primitive>
  </resources><constraints/></configuration>
</cib>
"""


@pytest.fixture
def show(tmp_path):
    def screen_for(text, *options):
        (tmp_path / "paste.txt").write_text(text, encoding="utf-8")
        set_date(tmp_path)
        return " ".join(unwrapped(printed("show", *options, tmp_path)).split())

    return screen_for


def paste(name, old="", new=""):
    [path] = (CASES / name / "in").iterdir()
    text = path.read_text(encoding="utf-8")
    assert old in text
    return text.replace(old, new)


# One part hides another


def test_a_message_hours_from_a_failure_is_told_but_one_of_the_same_minutes_is_not(show):
    assert "lost contact with other nodes" in show(FAILED_START.format("06:00:00") + STALL + MEMBERS, "--all")
    assert "lost contact with other nodes" not in show(FAILED_START.format("09:58:00") + STALL + MEMBERS, "--all")


def test_a_message_does_not_take_the_headline_from_a_failure_that_is_understood(show):
    line = "May  4 10:00:00 red pacemaker-schedulerd[94]:  warning: Cluster node blue will be fenced: peer is gone\n"
    text = FAILED_START.format("06:00:00") + line
    assert "decided to fence blue" not in show(text).partition("web could not start")[0]
    assert "decided to fence blue" in show(text, "--all")


def test_only_a_later_status_outdates_a_message(show):
    assert "lost contact" in show(STATUS.format("Mon May  4 09:00:00") + "\n" + STALL + MEMBERS, "--all")
    assert "lost contact" not in show(STALL + MEMBERS + "\n" + STATUS.format("Mon May  4 11:00:00"), "--all")


def test_a_log_that_goes_on_for_days_after_the_status_has_its_year(show):
    lost = "May  4 10:00:00 red pacemaker-controld[95]:  notice: Node blue state is now lost\n"
    assert re.search(r"Node lost: blue.*as of 2026-05-04", show(STATUS.format("Fri May  1 09:00:00") + "\n" + lost))


def test_a_ring_that_has_recovered_is_not_on_the_first_screen(show):
    recovered = "Apr 13 16:44:25 moor1 corosync[1420]:  [TOTEM ] Automatically recovered ring 1\n"
    assert "Ring 1" not in show(paste("lasting-link-fault-not-shown") + recovered)


@pytest.mark.parametrize("order", [1, -1], ids=["above", "below"])
def test_xml_and_a_log_in_one_paste_are_both_read_and_masked(show, order):
    log = "May  4 09:59:59 red apache(web)[90]: ERROR: login with Kestrel4419 failed\n" + FAILED_START.format(
        "10:00:00"
    )
    screen = show("\n".join([CIB, log][::order]), "--all")
    assert "web could not start on red" in screen
    assert "1 of 1 nodes online" in screen  # from the CIB
    assert "login with" in screen
    assert "Kestrel4419" not in screen


def test_a_configuration_beside_a_log_is_read(show):
    addresses = "".join(f"primitive {name} IPaddr2 params ip=192.0.2.10\n" for name in ("vip", "vip2"))
    assert "192.0.2.10" in show(f"{STALL}{MEMBERS}\n{addresses}", "--all")


def test_of_a_log_and_corosyncs_status_the_lower_one_tells_the_quorum(show):
    log = "May  4 10:00:00 red pacemaker-controld[95]:  notice: Quorum acquired\n"
    output = (
        "Quorum information\nQuorum provider:  corosync_votequorum\nQuorate:  No\nExpected votes:  2\nTotal votes:  1\n"
    )
    assert "no quorum" in show(f"{log}\n{output}")
    assert "no quorum" not in show(f"{output}\n{log}")


def test_an_inconsistent_copy_with_a_good_peer_keeps_that_peer_running(show):
    connected = "cs:Connected ro:Secondary/Primary ds:Inconsistent/UpToDate"
    screen = show(
        paste("drbd-refusal-beside-status", "cs:WFConnection ro:Secondary/Unknown ds:Inconsistent/DUnknown", connected)
    )
    assert "Keep the up-to-date node running" in screen
    assert "No copy is known" not in screen


def test_a_side_with_quorum_is_not_said_to_lack_it(show):
    text = paste("both-sides-without-quorum").replace("WITHOUT quorum", "with quorum", 1)
    assert not re.search(r"rill1 (and rill2 have|has) no quorum", show(text, "--all"))


# The cluster does not run


def test_a_status_without_an_answer_is_over_once_the_cluster_is_started_on_that_node(show):
    text = paste("stopped-cluster-hidden-by-log")
    assert "not running on fjord1" not in show(text + "[root@fjord1 ~]# pcs cluster start\n", "--all")
    assert "not running on fjord1" in show(text + "[root@fjord2 ~]# pcs cluster start\n")


def test_a_unit_that_is_enabled_is_only_started(show):
    screen = show(paste("stopped-and-not-enabled", "service; disabled;", "service; enabled;"))
    assert "systemctl start pacemaker" in screen
    assert "boot" not in screen


@pytest.mark.parametrize(
    ("old", "new"),
    [("inactive (dead)", "failed (Result: exit-code)"), ("birch ~]# systemctl", "larch ~]# systemctl")],
    ids=["failed", "of another node"],
)
def test_a_unit_that_is_not_merely_idle_on_that_node_gives_no_start(show, old, new):
    screen = show(paste("stopped-and-not-enabled", old, new))
    assert "journalctl -u pacemaker" in screen
    assert "systemctl start" not in screen
    assert "not enabled" not in screen


def test_the_host_of_a_prompt_gets_a_pseudonym(show):
    assert "birch" not in show(paste("stopped-and-not-enabled"), "--anonymize")


def test_a_failed_job_of_another_unit_is_not_the_clusters(show):
    assert "did not start" not in show(paste("failed-job-is-refused", "corosync.service", "pveproxy.service"))


# Repetition


def test_a_recovery_that_is_planned_again_before_any_start_is_one_failure(show):
    lines = paste("restart-loop-in-dc-log").splitlines(keepends=True)
    screen = show("".join(line for line in lines if "Initiating" not in line))
    assert "relay failed its monitor" in screen
    assert "Flapping" not in screen
    assert "4 times" not in screen


def test_a_list_of_boots_is_enough(show):
    assert "vale2 booted 3 times" in show(paste("boots-in-last-unread").partition("vale2:~ # crm_mon")[0])


def test_old_resets_and_a_single_one_are_no_news(show):
    assert "booted" not in show(paste("boots-in-last-unread", "updated: Tue Jul  8", "updated: Fri Jul 11"))
    lines = paste("boots-in-last-unread").splitlines(keepends=True)
    assert "booted" not in show("".join(lines[:3] + lines[5:]))


def test_two_boots_with_the_same_end_have_no_shutdown_between_them_unless_the_end_has_no_date(show):
    end = "- Tue Jul  8 04:00:00 2025  (00:07)"
    assert "booted 3 times" in show(paste("boots-in-last-unread", "still running", end))
    nightly = "".join(
        f"reboot   system boot  6.4.0 {day} - 03:00  (11:58)\n"
        for day in ("Mon May  4 03:02", "Sun May  3 15:02", "Sun May  3 03:02")
    )
    assert "booted" not in show(nightly + "\n" + STATUS.format("Mon May  4 04:00:00"))


# The subject


def test_a_ping_is_from_the_host_of_its_prompt_and_only_a_clusters_address_can_have_had_no_node(show):
    assert "Seen from holt2, 10.44.0.1 did not answer" in show(paste("ping-of-gateway-misread"), "--all")
    configured = paste("ping-of-gateway-misread") + "\nprimitive vip IPaddr2 params ip=10.44.0.1\n"
    assert "no node had the address" in show(configured, "--all")


def test_a_node_id_without_a_name_is_in_no_command(show):
    screen = show(paste("fence-target-given-by-id", "kiln1 (1) kiln2 (2)", "kiln1 kiln2"))
    assert "The fencing of node 2 failed" in screen
    assert not re.search(r"stonith_admin --(reboot|confirm)", screen)


def test_an_offline_node_that_was_given_by_its_id_is_fenced_by_its_name(show):
    nodes = "Online: [ kiln1 (1) ]\n  * OFFLINE: [ kiln2 (2) ]"
    assert "--reboot kiln2" in show(paste("fence-target-given-by-id", "Online: [ kiln1 (1) kiln2 (2) ]", nodes))


def test_a_process_on_another_drbd_device_is_not_the_holder(show):
    screen = show(paste("drbd-holder-in-paste", "/dev/drbd3", "/dev/drbd30"))
    assert "still in use" in screen
    assert "qemu-nbd" not in screen


def test_an_agent_that_can_promote_is_still_missing_its_promotion(show):
    screen = show(paste("promotable-agent-cannot-promote", "SAPHanaTopology", "Stateful"))
    assert "Not promoted anywhere: topo_Q42" in screen


# What a status or log plainly shows


def test_a_dc_that_is_online_is_not_blamed(show):
    assert "DC" not in show(paste("dc-shown-offline", "Current DC: yarn2", "Current DC: yarn1"))


def test_routine_lines_of_another_program_are_no_cluster_data(show):
    screen = show("Jun 12 08:30:02 wold2 chronyd[700]: Selected source 192.0.2.123\n")
    assert "No cluster data" in screen


def test_a_status_that_lists_fewer_nodes_than_it_counts_does_not_show_that_nothing_is_promoted(show):
    text = paste("status-of-one-node", "[root@ash ~]# crm_mon -1 --node=ash\n")
    assert "1 of 2 nodes known to be online" in show(text)
    assert "promoted" not in show(text)
    assert "Not promoted anywhere: db" in show(text.replace("Online: [ ash ]", "Online: [ ash elm ]"))


def test_a_whole_status_still_shows_that_resources_are_missing(show):
    assert "Down now: 4 resources" in show(paste("status-of-one-resource", " --resource=vip") + "[root@ash ~]# \n")
