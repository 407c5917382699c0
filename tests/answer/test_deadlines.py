"""When a pending operation times out, what the cluster then does, and what else that takes down."""

import pytest

from tests.support.outputs import printed, unwrapped

pytestmark = pytest.mark.bulk

BEGIN_S = 1777889040  # 10:04:00
ROLES = {"start": "Starting", "stop": "Stopping", "migrate_to": "Migrating", "monitor": "Started"}
ROLES |= {"promote": "Promoting", "demote": "Demoting"}
DEVICE = '<primitive id="fence" class="stonith" type="fence_ipmilan"/>'
CIB = """<cib validate-with="pacemaker-3.9" epoch="4" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration><crm_config><cluster_property_set id="p">{cluster}</cluster_property_set></crm_config>
<nodes><node id="1" uname="red"/><node id="2" uname="blue"/></nodes>
<resources>{device}<primitive id="web" class="systemd" type="nginx"/>{db}</resources>
<constraints>{constraints}</constraints>
<op_defaults><meta_attributes id="od">{defaults}</meta_attributes></op_defaults>
<rsc_defaults><meta_attributes id="rd"><nvpair id="s" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
</configuration><status>
<node_state id="1" uname="red" {online}><lrm id="1"><lrm_resources>
<lrm_resource id="web" class="systemd" type="nginx">{started}</lrm_resource>
<lrm_resource id="db" class="ocf" provider="heartbeat" type="Dummy">{history}</lrm_resource>
</lrm_resources></lrm></node_state><node_state id="2" uname="blue" {online}/></status></cib>
"""
DB = '<primitive id="db" class="ocf" provider="heartbeat" type="Dummy"><operations>{}</operations></primitive>'
STATUS = """Cluster Summary:
  * Stack: corosync
  * Current DC: red (version 2.1.5-a3f44794f94) - partition with quorum
  * Last updated: Mon May  4 {now} 2026

Node List:
  * Online: [ blue red ]

Full List of Resources:
  * fence\t(stonith:fence_ipmilan):\t Started blue
  * web\t(systemd:nginx):\t Started red
  * db\t(ocf:heartbeat:Dummy):\t {role} red
"""


def pairs(text):
    return "".join('<nvpair id="{0}" name="{0}" value="{1}"/>'.format(*pair.split("=")) for pair in text.split())


def ban(resource):
    return f'<rsc_location id="ban" rsc="{resource}" node="blue" score="-INFINITY"/>'


def entry(operation, call, status, rc, time_s, interval_ms=0):
    key = "1:1:0:c22da654-015f-4444-9f81-b93db59aaafc"
    return (
        f'<lrm_rsc_op id="{operation}_{interval_ms}" operation="{operation}" call-id="{call}" op-status="{status}"'
        f' rc-code="{rc}" interval="{interval_ms}" last-rc-change="{time_s}" transition-key="{key}"'
        f' transition-magic="{status}:{rc};{key}" migrate_source="red" migrate_target="blue"/>'
    )


def screen(folder, operation, settings='timeout="60s"', now="10:04:15", interval_s=0, **parts):
    """Return the screen on a cluster in which red runs web, and began `operation` of db at 10:04:00."""
    started = entry("start", 1, 0, 0, BEGIN_S - 600)
    pending = entry(operation, -1, -1, 193, BEGIN_S, interval_s * 1000)
    db = DB.format(f'<op id="o" name="{operation}" interval="{interval_s}" {settings}/>')
    cib = CIB.format(
        db=f'<clone id="dbs">{db}</clone>' if parts.get("is_cloned") else db,
        history=pending if operation == "start" else started + pending,
        started=started,
        online='in_ccm="true" crmd="online" join="member" expected="member"',
        device=parts.get("device", DEVICE),
        constraints=parts.get("constraints", ""),
        cluster=pairs(parts.get("cluster", "")),
        defaults=pairs(parts.get("defaults", "")),
    )
    (folder / "cib.xml").write_text(cib)
    (folder / "crm_mon.txt").write_text(STATUS.format(now=now, role=ROLES[operation]))
    return unwrapped(printed("show", folder))


AFTER = '<rsc_order id="c" first="db" then="web"/>'


@pytest.mark.parametrize(
    ("operation", "changes", "response"),
    [
        ("stop", {}, "the cluster fences red, which also takes down web"),
        ("stop", {"constraints": ban("web")}, "which also takes down web. No other node can run web"),
        ("stop", {"cluster": "stonith-enabled=false"}, "db stays blocked on red until the failure is cleared"),
        ("stop", {"settings": 'timeout="60s" on-fail="block"'}, "db stays blocked on red"),
        ("stop", {"defaults": "on-fail=block"}, "db stays blocked on red"),
        ("stop", {"device": ""}, "db stays blocked, as the cluster has no device to fence red"),
        ("stop", {"settings": 'timeout="60s" on-fail="restart"'}, "the cluster treats it as failed"),
        ("stop", {"cluster": "maintenance-mode=true"}, "the cluster treats it as failed"),
        ("start", {"is_cloned": True}, "the cluster stops db on red"),
        ("start", {}, "the cluster stops db and tries blue"),
        ("start", {"cluster": "start-failure-is-fatal=false"}, "the cluster restarts db on red"),
        ("start", {"constraints": ban("db")}, "the cluster stops db, and has no node left to try"),
        ("start", {"settings": 'timeout="60s" on-fail="standby"'}, "puts red in standby, which also takes down web"),
        ("start", {"settings": 'timeout="60s" on-fail="stop"'}, "the cluster stops db until the failure is cleared"),
        ("start", {"settings": 'timeout="60s" on-fail="ignore"'}, "the cluster carries on as if it had succeeded"),
        ("promote", {"settings": 'timeout="60s" on-fail="demote"'}, "the cluster demotes db on red"),
        ("demote", {"settings": 'timeout="60s" on-fail="fence"'}, "the cluster fences red, which also takes down web"),
        ("monitor", {"interval_s": 10}, "the cluster restarts db on red"),
        ("monitor", {"interval_s": 10, "constraints": AFTER}, "restarts db on red, which also takes down web"),
        ("migrate_to", {}, "the cluster stops db on both nodes"),
    ],
)
def test_the_response_follows_from_the_settings(tmp_path, operation, changes, response):
    deadline = screen(tmp_path, operation, **changes).partition("of db times out at 10:05:00; then ")[2]
    assert response in deadline
    assert ("also takes down" in deadline) == ("also takes down" in response)


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"settings": "", "defaults": "timeout=2min"}, "times out at 10:06:00"),
        ({"settings": 'timeout="30"', "defaults": "timeout=2min"}, "times out at 10:04:30"),
        ({"settings": ""}, "times out at 10:04:20"),
        ({"now": "10:05:30"}, "was due to time out at 10:05:00. Once it fails, the cluster fences red"),
    ],
)
def test_the_timeout_is_the_operations_or_a_default(tmp_path, changes, words):
    assert f"Deadline: the stop of db {words}" in screen(tmp_path, "stop", **changes)


def test_an_operation_that_has_only_just_begun_gets_no_deadline(tmp_path):
    assert "Deadline" not in screen(tmp_path, "stop", now="10:04:02")


def test_a_monitor_that_an_old_cib_has_as_pending_gets_no_deadline(tmp_path):
    assert "Deadline" not in screen(tmp_path, "monitor", interval_s=10, now="10:30:00")


def logged(time, text, node="red"):
    return f"May  4 {time} {node} {text}\n"


def request(operation):
    text = f"pacemaker-controld[9]:  notice: Requesting local execution of {operation} operation for db on red"
    return logged("10:04:00", text)


def result(time, operation, outcome):
    return logged(time, f"pacemaker-controld[9]:  notice: Result of {operation} operation for db on red: {outcome}")


def screen_on_log(folder, log, role="Stopping", configuration=""):
    (folder / "ha-log").write_text(result("08:00:00", "start", "ok") + log)
    (folder / "crm_mon.txt").write_text(STATUS.format(now="10:04:25", role=role))
    if configuration:
        (folder / "crm.txt").write_text(configuration)
    return unwrapped(printed("show", folder))


def edit(words):
    return logged("09:30:00", f"sudo[5]:   ann : PWD=/ ; USER=root ; COMMAND=/usr/sbin/pcs resource update db {words}")


TIMED_OUT = result("09:00:00", "stop", "Timed Out after 40s") + result("09:05:00", "start", "ok")
UNKNOWN = "if the stop of db times out, by default the cluster fences red, which also takes down web. Its timeout is not known"


@pytest.mark.parametrize(
    ("earlier", "words"),
    [
        ("", UNKNOWN),
        (
            TIMED_OUT,
            "times out at 10:04:40, by its last logged timeout of 40 s; then by default the cluster fences red",
        ),
        (TIMED_OUT + edit("op stop interval=0s timeout=90s"), "times out at 10:05:30"),
        (TIMED_OUT + edit("op start interval=0s timeout=90s"), "times out at 10:04:40"),
        (TIMED_OUT + edit("meta failure-timeout=90s"), "times out at 10:04:40"),
        (edit("op stop timeout=10s"), UNKNOWN),  # it has already run for longer
    ],
)
def test_without_a_configuration_the_last_logged_timeout_counts(tmp_path, earlier, words):
    assert words in screen_on_log(tmp_path, earlier + request("stop"))


def test_a_start_without_a_configuration_ends_in_a_ban_by_default(tmp_path):
    assert "by default the cluster stops db and bans it from red" in screen_on_log(
        tmp_path, request("start"), "Starting"
    )


def test_a_timeout_on_another_node_shows_the_limit(tmp_path):
    failed = logged(
        "10:03:58",
        "pacemaker-schedulerd[8]:  warning: Unexpected result (error: Resource agent did not complete within 60s)"
        " was recorded for start of db on blue at May  4 10:03:58 2026",
    )
    assert "the start of db times out at 10:05:00" in screen_on_log(tmp_path, failed + request("start"), "Starting")


def test_fencing_is_not_promised_if_the_status_shows_no_device(tmp_path):
    status = STATUS.format(now="10:04:25", role="Stopping")
    (tmp_path / "crm_mon.txt").write_text("".join(line for line in status.splitlines(True) if "stonith" not in line))
    assert "the cluster fences red if it can, or else leaves db blocked" in unwrapped(printed("show", tmp_path))


def test_operations_of_two_resources_get_a_line_each(tmp_path):
    status = STATUS.format(now="10:04:25", role="Stopping").replace("nginx):\t Started red", "nginx):\t Stopping blue")
    (tmp_path / "crm_mon.txt").write_text(status)
    text = unwrapped(printed("show", tmp_path))
    assert "stop of db times out, by default the cluster fences red" in text
    assert "stop of web times out, by default the cluster fences blue" in text


def test_no_node_is_predicted_without_a_cib(tmp_path):
    assert "the cluster stops db on red to recover it" in screen_on_log(tmp_path, request("demote"), "Demoting")


def test_an_undated_operation_gets_its_configured_timeout(tmp_path):
    configuration = "primitive db Dummy op stop interval=0 timeout=45s\nproperty stonith-enabled=false\n"
    text = screen_on_log(tmp_path, "", configuration=configuration)
    assert "if the stop of db takes more than 45 s in all, db stays blocked on red" in text


def test_the_stop_of_a_failed_resource_is_pending_until_its_result(tmp_path):
    log = result("10:03:59", "monitor", "not running") + request("stop")
    assert "Deadline: if the stop of db" in screen_on_log(tmp_path, log, "FAILED")
    assert "Deadline" not in screen_on_log(tmp_path, log + result("10:04:20", "stop", "ok"), "FAILED")


RECOVERED = "".join(
    [result("09:00:00", "monitor", "not running"), result("09:00:01", "stop", "ok"), result("09:00:20", "start", "ok")]
)


@pytest.mark.parametrize(
    ("earlier", "step"),
    [("", "End the"), (RECOVERED, "End the"), (edit("op stop timeout=40s"), "Before 10:04:40, end the")],
)
def test_the_first_step_frees_the_file_system_that_the_agent_cannot_unmount(tmp_path, earlier, step):
    busy = logged("10:04:01", "Filesystem(db)[70]: ERROR: Couldn't unmount /srv/a; trying cleanup with TERM")
    text = screen_on_log(tmp_path, earlier + request("stop") + busy)
    assert "has not finished on red: the agent cannot unmount /srv/a" in text
    assert f"1. {step} processes that use /srv/a on red" in text
    assert "$ fuser -vmM /srv/a" in text


def test_the_process_that_would_get_its_node_fenced_is_to_be_ended_in_time(tmp_path):
    (tmp_path / "red").mkdir()
    (tmp_path / "red/journal.log").write_text(request("stop"))
    (tmp_path / "red/pending.txt").write_text("# ha-report: pending\n==> users db\n6 tail - /srv/a\n")
    screen(tmp_path / "red", "stop")
    assert "1. End tail (pid 6) on red before 10:05:00" in unwrapped(printed("show", tmp_path))


def test_the_process_is_not_left_to_finish_if_only_the_time_of_the_fencing_is_unknown(tmp_path):
    (tmp_path / "red").mkdir()
    (tmp_path / "red/pending.txt").write_text("# ha-report: pending\n==> users db\n6 tail - /srv/a\n")
    screen_on_log(tmp_path / "red", request("stop"))
    assert "1. End tail (pid 6) on red now, or the node will be fenced" in unwrapped(printed("show", tmp_path))


@pytest.mark.parametrize(
    ("role", "last", "headline"),
    [
        ("Stopping", "", "The stop operation of db has not finished on red"),
        ("Starting", "", "The start operation of db has not finished on red"),
        ("Starting", "Initiating start operation db_start_0 on red", "db is still starting on red"),
    ],
)
def test_with_only_the_other_nodes_log_a_pending_operation_precedes_an_older_incident(tmp_path, role, last, headline):
    log = result("08:00:00", "start", "ok") + RECOVERED + result("09:30:00", "stop", "ok")
    log = log.replace(" red", " blue") + logged("10:04:00", f"pacemaker-controld[9]:  notice: {last}", "blue")
    (tmp_path / "ha-log").write_text(log)
    (tmp_path / "crm_mon.txt").write_text(STATUS.format(now="10:04:25", role=role))
    text = unwrapped(printed("show", tmp_path))
    assert headline in text.partition("failed its monitor")[0]


@pytest.mark.parametrize(
    ("earlier", "is_down"),
    [
        (result("10:03:00", "start", "error"), True),
        (result("10:02:00", "start", "error") + result("10:02:30", "start", "ok"), False),
        ("", False),
    ],
)
def test_a_service_is_still_down_during_another_try_after_a_failed_start(tmp_path, earlier, is_down):
    log = result("10:01:00", "stop", "ok") + earlier + result("10:03:50", "stop", "ok") + request("start")
    assert ("Down now: db" in screen_on_log(tmp_path, log, "Starting")) == is_down
