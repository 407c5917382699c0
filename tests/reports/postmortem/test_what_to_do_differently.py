"""Looking back, the cause has the change behind the fault, and whatever kept the cluster from failing over."""

import pytest

from tests.reports.postmortem.shop_cluster import (
    BACK,
    CONFIGURATION,
    FAILED_ON_SPARE,
    bundle,
    cause,
    edit,
    failed_restart,
    logged,
    operation,
    parameter_edit,
    planned,
    postmortem,
    power_loss,
    review,
    stranded,
    sudo,
    title,
)
from tests.support.outputs import form_row, printed, section, unwrapped, wide_list
from tests.support.timed_logs import line

BACK_ON_SPARE = operation(1200, "start", "node02")
STANDBY = sudo(500, "pcs node standby node02")
UNSTANDBY = sudo(1198, "pcs node unstandby node02")
BAN = sudo(500, "pcs resource ban shop node02")
CLEAR = sudo(1198, "pcs resource clear shop")
OLD_BAN = "Forcing shop away from node02 after 1000000 failures (max=1000000)"


def test_a_lost_node_is_told_with_the_standby_of_its_spare(tmp_path):
    text = postmortem(bundle(tmp_path, STANDBY, *power_loss(1000), UNSTANDBY, *BACK_ON_SPARE))
    assert "node02 was still in standby" in form_row(text, "Cause")
    assert "Why did node01 fail?" in form_row(text, "Cause")
    assert "pcs node standby node02" in section(text, "Timeline")
    assert "no node in standby" in text
    assert section(text, "Timeline").strip().splitlines()[2].startswith("| 00:08:20 | administrator |")
    assert section(text, "Timeline").count("node standby") == 1


def test_a_standby_that_ended_long_before_the_start_is_not_blamed(tmp_path):
    folder = bundle(tmp_path, STANDBY, sudo(600, "pcs node unstandby node02"), *power_loss(1000), *BACK_ON_SPARE)
    assert "standby" not in cause(folder)


@pytest.mark.parametrize(
    ("log", "fault"),
    [
        (
            [BAN, sudo(999, "pcs node standby node01"), CLEAR],
            "A leftover ban kept shop off node02 when node01 was put in standby",
        ),
        (
            [STANDBY, sudo(999, "pcs resource ban shop node01"), UNSTANDBY],
            "node02 was still in standby when shop was moved off node01",
        ),
        (
            [sudo(999, "pcs node standby node01"), sudo(1198, "pcs constraint remove not-there")],
            "The constraint not-there kept shop off node02 when node01 was put in standby",
        ),
        (
            [
                BAN,
                logged(999, "Scheduling shutdown of node node01", "schedulerd"),
                logged(1003, "Node node01 state is now lost"),
                CLEAR,
            ],
            "A leftover ban kept shop off node02 when the cluster was stopped on node01",
        ),
    ],
)
def test_planned_work_is_not_blamed_for_what_took_the_spare_away(tmp_path, log, fault):
    folder = bundle(tmp_path, *log, *stranded(1000), *BACK_ON_SPARE)
    assert fault.partition(" when ")[0].lower() in title(folder).lower()
    assert cause(folder) == f"| Cause | {fault}. |"
    assert fault in wide_list(folder)
    assert fault in unwrapped(printed("show", "--incident", "1", folder))


def test_a_node_that_had_left_before_is_named(tmp_path):
    left = logged(400, "Scheduling shutdown of node node02", "schedulerd"), logged(402, "Node node02 state is now lost")
    left = [text.replace(" node02 pacemaker", " node01 pacemaker") for text in left]
    folder = bundle(
        tmp_path,
        *left,
        sudo(999, "pcs node standby node01"),
        *stranded(1000),
        sudo(1199, "pcs node unstandby node01"),
        *operation(1200, "start", "node01"),
    )
    assert "node02 was still out of the cluster when node01 was put in standby" in cause(folder)
    assert "all nodes online" in postmortem(folder)


def test_a_standby_in_sudos_log_counts_though_the_other_one_was_ended(tmp_path):
    commands = STANDBY, sudo(999, "pcs node standby node01"), sudo(1199, "pcs node unstandby node01")
    folder = bundle(tmp_path, *commands, *stranded(1000), *operation(1200, "start", "node01"))
    assert title(folder).endswith("node02 was still in standby when node01 was put in standby")


def stranded_by_old_failure(folder, *later, **files):
    old = *operation(2, "start", "node02", "error"), logged(4, OLD_BAN, "schedulerd"), *operation(5, "stop", "node02")
    outage = sudo(999, "pcs node standby node01"), *stranded(1000), sudo(1199, "pcs node unstandby node01")
    return bundle(folder, *old, *outage, *operation(1200, "start", "node01"), *later, **files)


@pytest.mark.parametrize(
    ("later", "state"),
    [
        ([sudo(1300, "pcs resource cleanup shop")], "but the files do not show the result"),
        ([sudo(1300, "pcs resource cleanup shop node=node01")], "Still stands"),
        ([sudo(1300, "pcs resource cleanup shop"), logged(1400, OLD_BAN, "schedulerd")], "Still stands"),
    ],
)
def test_an_old_failure_is_not_said_to_stand_after_a_clean_up_that_only_sudo_shows(tmp_path, later, state):
    [row] = [row for row in review(stranded_by_old_failure(tmp_path, *later)) if row.startswith("| An earlier failure")]
    assert state in row


OLD_FAILURE = [
    "Failed Resource Actions:",
    "* shop_start_0 on node02 'error' (1): call=9, status=complete, last-rc-change='Mon Nov 23 00:00:02 2026'",
]


def status_at(time):
    return [
        "[root@node01 ~]# crm_mon -1",
        "Current DC: node01 (version 2.0.1) - partition with quorum",
        f"Last updated: Mon Nov 23 {time} 2026",
        "Online: [ node01 node02 ]",
        " shop\t(ocf::heartbeat:Dummy):\tStarted node01",
    ]


@pytest.mark.parametrize(
    ("session", "stands"),
    [
        ([*status_at("01:30:00"), *OLD_FAILURE], True),
        ([*status_at("00:21:00"), *OLD_FAILURE, *status_at("01:30:00")], False),
    ],
)
def test_an_old_failure_stands_only_if_a_status_after_the_clean_up_lists_it(tmp_path, session, stands):
    folder = stranded_by_old_failure(tmp_path, sudo(1300, "pcs resource cleanup shop"), **{"session.txt": session})
    [row] = [row for row in review(folder) if row.startswith("| An earlier failure")]
    assert ("Still stands" in row) == stands


def test_an_old_failure_that_still_bans_the_spare_is_a_cause_that_stands(tmp_path):
    folder = stranded_by_old_failure(tmp_path)
    assert "An earlier failure that had not been cleaned up kept shop off node02 when" in cause(folder)
    assert "Clean up each failure" in postmortem(folder)
    assert any("An earlier failure" in row and "Still stands" in row for row in review(folder))


def test_a_spare_that_cannot_start_the_service_is_in_the_cause(tmp_path):
    failure = line(1010, "shop[4]: ERROR: licence has expired", "node02"), *operation(1010, "start", "node02", "error")
    folder = bundle(tmp_path, *power_loss(1000), *failure, sudo(1198, "pcs resource cleanup shop"), *BACK_ON_SPARE)
    assert "network. shop could not start on node02" in cause(folder)


@pytest.mark.parametrize(
    ("change", "undo", "words"),
    [
        ("vi /etc/shop.conf", "vi /etc/shop.conf", "administrator edited /etc/shop.conf"),
        (
            "systemctl mask shop",
            "systemctl unmask shop",
            "after an administrator ran sudo systemctl mask shop on node01",
        ),
        ("pcs resource update shop state=/nowhere", "pcs resource update shop state=/run/shop", "state"),
    ],
)
def test_a_correction_that_ended_the_outage_points_to_the_change(tmp_path, change, undo, words):
    folder = bundle(
        tmp_path,
        sudo(990, change, "node01"),
        *failed_restart(1000),
        *FAILED_ON_SPARE,
        sudo(1190, undo, "node01"),
        *BACK,
    )
    text = postmortem(folder)
    assert words in text.splitlines()[0]
    assert "To be completed" not in form_row(text, "Cause")
    assert "at 00:19:50" in form_row(text, "Repair")
    [row] = review(folder)
    assert "Gone: mara" in row


def test_a_change_after_which_the_service_started_is_not_the_cause(tmp_path):
    changes = sudo(5, "vi /etc/shop.conf", "node01"), sudo(1190, "vi /etc/shop.conf", "node01")
    assert "shop.conf" not in cause(bundle(tmp_path, *changes, *failed_restart(1000), *FAILED_ON_SPARE, *BACK))


def test_a_stop_during_maintenance_is_told_with_the_maintenance(tmp_path):
    path = "++ /cib/configuration/crm_config/cluster_property_set[@id='cib-bootstrap-options']:"
    on, off = (f'{path}  <nvpair id="m" name="maintenance-mode" value="{value}"/>' for value in ("true", "false"))
    stop = sudo(1000, "systemctl stop shop", "node01"), line(1000, "systemd[1]: Stopped shop.service - Shop.")
    found = *operation(1200, "monitor", "node01", "not running"), *operation(1202, "stop", "node01")
    configuration = [text.replace("ocf:heartbeat:Dummy", "systemd:shop") for text in CONFIGURATION]
    log = *edit(990, 5, on), *stop, *edit(1199, 6, off), *found, *operation(1204, "start", "node01")
    text = postmortem(bundle(tmp_path, *log, configuration=configuration))
    assert "The cluster was in maintenance mode" in form_row(text, "Cause")
    assert "out of maintenance mode" in section(text, "Timeline")


TWO_SERVICES = [
    *CONFIGURATION[:2],
    'primitive shop ocf:heartbeat:Dummy description="Customer portal"',
    'primitive db ocf:heartbeat:Dummy description="Orders database"',
]


def two_services_lost(folder, db_back_s, *log):
    back = *BACK_ON_SPARE, *operation(db_back_s, "start", "node02", resource="db")
    first = operation(10, "start", "node01", resource="db")
    seen = line(995, "corosync[3]:  [TOTEM ] Token has not been received in 2250 ms", "node02")
    lost = line(996, "corosync[3]:  [TOTEM ] A processor failed, forming new configuration.", "node02")
    return bundle(folder, *first, seen, lost, *power_loss(1000), *back, *log, configuration=TWO_SERVICES)


def test_services_that_were_down_equally_long_share_a_figure_under_their_descriptions(tmp_path):
    folder = two_services_lost(tmp_path, 1200)
    text = postmortem(folder)
    assert text.startswith("# shop and db down for about 3 min: ")
    assert "Customer portal (shop) and Orders database (db) were down for about 3 min" in form_row(text, "Impact")
    assert "Customer portal (shop)" in printed("list", "--format", "markdown", folder)


def test_services_with_different_downtimes_keep_their_own(tmp_path):
    text = postmortem(two_services_lost(tmp_path, 1030))
    assert text.startswith("# shop and db down for up to ")
    assert "Orders database (db) was down" in form_row(text, "Impact")


def test_the_review_links_incidents_with_the_same_cause(tmp_path):
    log = []
    for second in (1000, 2000):
        log += line(second + 2, "shop[4]: ERROR: licence has expired"), *failed_restart(second)
        log += operation(second + 8, "start", "node02")
        log += *operation(second + 500, "stop", "node02"), *operation(second + 502, "start", "node01")
    [row] = [row for row in review(bundle(tmp_path, *log)) if "licence" in row]
    assert " and " in row.split(" | ")[1]
    assert "Gone: shop started on node01" in row


@pytest.mark.parametrize(
    ("after", "state"),
    [
        ([], "Still stands: shop cannot run"),
        (operation(1008, "start", "node02"), "Still stands: shop has not started on node01 since"),
        (
            [*operation(1008, "start", "node02"), sudo(2000, "vi /etc/motd")],
            "May still stand: no repair was found",
        ),
    ],
)
def test_the_review_says_whether_a_cause_still_stands(tmp_path, after, state):
    [row] = review(bundle(tmp_path, *failed_restart(1000), *after))
    assert state in row


def test_a_service_that_came_up_on_another_node_was_moved_though_it_was_restarted_there(tmp_path):
    first = *operation(1000, "monitor", "node01", "not running"), *operation(1002, "stop", "node01")
    second = *operation(1008, "monitor", "node02", "not running"), *operation(1010, "stop", "node02")
    folder = bundle(tmp_path, *first, *operation(1004, "start", "node02"), *second, *operation(1012, "start", "node02"))
    assert "moved shop to node02" in wide_list(folder)


def test_a_move_in_sudos_log_is_planned_work(tmp_path):
    move = sudo(999, "pcs resource move shop node02"), *planned(1000, "Move       shop     ( node01 -> node02 )")
    folder = bundle(tmp_path, *move, *operation(1000, "stop", "node01"), *operation(1002, "start", "node02"))
    assert "found no incident" in wide_list(folder)


def meta_edit(second, epoch, name, value):
    path = "/cib/configuration/resources/primitive[@id='shop']/meta_attributes[@id='shop-meta']"
    return edit(second, epoch, f'++ {path}:  <nvpair id="shop-{name}" name="{name}" value="{value}"/>')


def test_a_parameter_that_was_put_right_is_certainly_the_cause(tmp_path):
    outage = *parameter_edit(999, 5, "/nowhere"), *failed_restart(1000), *FAILED_ON_SPARE
    folder = bundle(tmp_path, *outage, *parameter_edit(1199, 6, "/run/shop"), *operation(1200, "start", "node01"))
    assert "state=/nowhere" in title(folder)
    assert "To be completed" not in cause(folder)
    assert "at 00:19:59" in form_row(postmortem(folder), "Repair")


def test_a_parameter_that_nobody_put_right_still_stands(tmp_path):
    [row] = review(bundle(tmp_path, *parameter_edit(999, 5, "/nowhere"), *failed_restart(1000), *FAILED_ON_SPARE))
    assert "Still stands: the setting has not been changed since" in row


def test_a_failure_of_an_unmanaged_resource_is_told_with_that(tmp_path):
    log = *meta_edit(900, 5, "is-managed", "false"), *operation(1000, "monitor", "node01", "not running")
    back = *meta_edit(1197, 6, "is-managed", "true"), *operation(1198, "stop", "node01")
    folder = bundle(tmp_path, *log, *back, *operation(1200, "start", "node01"))
    assert "The cluster had been told not to manage shop" in cause(folder)


def test_a_fencing_that_failed_is_in_the_cause(tmp_path):
    refusal = logged(1004, "Peer node01 was not terminated (reboot) by node02 on behalf of pacemaker-controld.9: Error")
    fenced = logged(1195, "Peer node01 was terminated (reboot) by node02 on behalf of pacemaker-controld.9: OK")
    folder = bundle(tmp_path, *power_loss(1000)[:2], refusal, fenced, *BACK_ON_SPARE)
    assert "fencing of node01" in cause(folder)


def test_a_standby_that_only_a_later_status_shows_is_not_called_old(tmp_path):
    status = [
        "Last updated: Mon Nov 23 01:23:20 2026",
        "Current DC: node02 - partition with quorum",
        "2 nodes configured",
        "Node node02: standby",
        "OFFLINE: [ node01 ]",
        " shop\t(ocf::heartbeat:Dummy):\tStopped",
    ]
    assert "node02 was in standby" in cause(bundle(tmp_path, *power_loss(1000), **{"crm_mon.txt": status}))


CIB_WITH_RULE = """\
<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.2" epoch="9" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="2">
<configuration><crm_config><cluster_property_set id="cib-bootstrap-options">
<nvpair id="fencing" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node01"/><node id="2" uname="node02"/></nodes>
<resources><primitive id="shop" class="ocf" provider="heartbeat" type="Dummy"/></resources>
<constraints><rsc_location id="only-ready" rsc="shop"><rule id="rule" score="-INFINITY">
<expression id="test" attribute="ready" operation="not_defined"/></rule></rsc_location></constraints></configuration>
<status><node_state id="1" uname="node01" in_ccm="false" crmd="offline" join="down" expected="down"/>
<node_state id="2" uname="node02" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>
"""


def test_a_rule_that_excludes_the_spare_is_in_the_cause(tmp_path):
    folder = bundle(tmp_path, *power_loss(1000), configuration=[], **{"cib.xml": [CIB_WITH_RULE]})
    row = cause(folder)
    assert "ready is not set on node02" in row
    assert "No other node could take" not in row


def test_a_setting_that_was_put_right_after_a_failover_is_gone(tmp_path):
    outage = *parameter_edit(999, 5, "/nowhere"), *failed_restart(1000), *operation(1006, "start", "node02")
    [row] = review(bundle(tmp_path, *outage, *parameter_edit(3000, 6, "/run/shop")))
    assert "Gone: Someone set state=/run/shop" in row
