"""The cluster's settings lengthen the time tolerances, and never shorten them."""

import pytest

from ha_report.cluster import configured_tolerances as configured
from ha_report.common.times import SECOND
from tests.support.timed_logs import failed, logs

DATABASE = "primitive shop ocf:heartbeat:Dummy op monitor interval=10s"


def corosync_conf(totem, nodes=2):
    members = [f"node {{\nname: node0{number}\nnodeid: {number}\n}}" for number in range(1, nodes + 1)]
    return {"node01/corosync.conf": ["totem {", "version: 2", *totem, "}", "nodelist {", *members, "}"]}


def crm_configuration(*lines):
    return {"node01/cib.txt": ["node 1: node01", "node 2: node02", *lines]}


def cluster_property(setting):
    return crm_configuration(DATABASE, f"property cib-bootstrap-options: {setting}")


def heartbeat_conf(deadtime):
    return {"node01/ha.cf": ["keepalive 2", f"deadtime {deadtime}", "bcast eth0", "node node01", "node node02"]}


@pytest.mark.parametrize(
    ("tolerance", "files", "seconds"),
    [
        (configured.loss_detection_us, {}, 30),
        (configured.loss_detection_us, corosync_conf(["token: 1000"]), 30),
        (configured.loss_detection_us, corosync_conf(["token: 30000"]), 30 + 36 + 2),
        (configured.loss_detection_us, corosync_conf(["token: 30000", "consensus: 50000"]), 30 + 50 + 2),
        (configured.loss_detection_us, corosync_conf(["token: 28700"], nodes=4), 30 + 36 + 2),
        (configured.loss_detection_us, corosync_conf(["token: 30000", "token_coefficient: 0"], nodes=4), 30 + 36 + 2),
        (configured.loss_detection_us, corosync_conf(["token: 999999999"]), 3600),
        (configured.loss_detection_us, heartbeat_conf(60), 60 + 2),
        (configured.longest_detection_us, corosync_conf(["token: 30000"]), 180),
        (configured.longest_detection_us, corosync_conf(["token: 100000"]), 100 + 120 + 2),
        (configured.consensus_wait_us, corosync_conf(["token: 30000"]), 90),
        (configured.consensus_wait_us, heartbeat_conf(120), 120 + 5),
        (configured.longest_shutdown_us, cluster_property("shutdown-escalation=20min"), 1800),
        (configured.longest_shutdown_us, cluster_property("shutdown-escalation=45min"), 2700),
        (configured.one_fencing_us, cluster_property("stonith-watchdog-timeout=-1"), 120),
        (configured.one_fencing_us, cluster_property("stonith-watchdog-timeout=240s"), 240 + 5),
        (configured.one_fencing_us, cluster_property("stonith-timeout=900"), 120),
        (configured.fence_agent_run_us, cluster_property("stonith-timeout=900"), 900 + 30),
        (configured.fence_agent_run_us, cluster_property("fencing-timeout=5min"), 300 + 30),
        (configured.fence_agent_run_us, cluster_property("stonith-timeout=soon"), 60 + 30),
        (configured.attribute_reaction_us, crm_configuration("primitive p ocf:pacemaker:ping"), 60 + 5),
        (configured.attribute_reaction_us, crm_configuration("primitive p ocf:pacemaker:ping params dampen=2m"), 180),
    ],
)
def test_a_tolerance_grows_with_its_settings(tmp_path, tolerance, files, seconds):
    with logs(tmp_path, {"node01/messages": [failed(0)], **files}) as data:
        assert tolerance(data) == seconds * SECOND


@pytest.mark.parametrize(("timeout", "seconds"), [("20s", 600), ("30min", 1800)])
def test_a_stop_may_take_until_its_timeout(tmp_path, timeout, seconds):
    with logs(tmp_path, crm_configuration(f"{DATABASE} op stop interval=0 timeout={timeout}")) as data:
        assert configured.longest_stop_us(data, "shop") == seconds * SECOND
        assert configured.longest_stop_us(data, "unknown") == 600 * SECOND
