"""Fencing that failed, in the words of each version and agent: a line or two are enough."""

from pathlib import Path

import pytest

from tests.support.cluster_data import DATA, copied, diagnosed, errors

AT = "Nov 23 02:05:03 beta"
STATUS = """Cluster Summary:
  * Stack: corosync
  * Current DC: beta (version 2.1.6) - partition with quorum
  * Last updated: Mon Nov 23 02:06:00 2026 on beta
  * 2 nodes configured

Node List:
  * {alpha}
  * Online: [ beta ]

Full List of Resources:
  * ip\t(ocf:heartbeat:IPaddr2):\t Started alpha (UNCLEAN)
"""


@pytest.fixture
def first(tmp_path):
    """Return a function that gives the first finding on a log, and on a status if there is one."""

    def diagnose(log="", status=""):
        for name, text in (("messages", log), ("pcs_status.txt", status)):
            if text:
                (tmp_path / name).write_text(text + "\n")
        return diagnosed(tmp_path)[0]

    return diagnose


@pytest.mark.parametrize(
    "line",
    [
        f"{AT} stonith-ng[95]: error: remote_op_done: Operation reboot of alpha by <no-one> for crmd.97@beta.e78eb9ba: No such device",
        f"{AT} crmd[97]: notice: Peer alpha was not terminated (reboot) by <anyone> for beta: No such device (ref=4f8c) by client crmd.97",
        f"{AT} crmd[97]: warning: No devices found in cluster to fence alpha, giving up",
        f"{AT} stonith-ng[95]: notice: Couldn't find anyone to fence (reboot) alpha with any device",
        f"{AT} pacemaker-fenced[95]:  error: Operation 'reboot' targeting alpha by unknown node for controld.97@beta: Error occurred (No fence device) | id=f84a",
        f"{AT} pacemaker-controld[97]:  warning: Fence operation 7 for alpha failed: No fence device (aborting transition and giving up for now)",
    ],
)
def test_a_node_without_a_fence_device_is_not_blamed_on_a_device(first, line):
    finding = first(line)
    assert finding.rule == "fencing-unconfigured"
    assert "alpha cannot be fenced: the cluster has no fence device for it" in finding.title
    assert not any("stonith-enabled" in step for step in finding.remedy)


def test_a_device_that_pcs_does_not_see_is_one(first):
    """pcs before 0.11 looks for devices at the top level of the configuration only."""
    warned = "Cluster name: c\n\nWARNINGS:\nNo stonith devices and stonith-enabled is not false\n\n" + STATUS.format(
        alpha="Node alpha: UNCLEAN (offline)"
    )
    assert "no fence device is configured" in first(status=warned).title
    assert "ip cannot be recovered" in first(status=warned).cause
    assert (
        first(status=warned + "  * Resource Group: g:\n    * st\t(stonith:fence_ipmilan):\t Started beta").rule
        != "fencing-unconfigured"
    )


@pytest.mark.parametrize(
    ("lines", "words"),
    [
        ("pacemaker-fenced[95]:  warning: fence_virsh[266] stderr: [ Failed: Unable to obtain correct plug status or plug is not available ]",
         "fence_virsh reports an error on beta: the fence device reports no power state"),
        ("fence_ipmilan: Failed: Unable to obtain correct plug status or plug is not available",
         "fence_ipmilan reports an error on beta: the management board does not report the power state"),
        ("stonith-ng[95]: warning: stderr: [ Failed: Timed out waiting to power OFF ]", "The fence agent reports an error on beta: the machine did not power OFF"),
        ("pacemaker-fenced[95]:  warning: fence_house[266] stderr: [ Failed: the outlet is on fire ]", "fence_house reports an error on beta: the outlet is on fire"),
    ],
)  # fmt: skip
def test_a_fence_agents_line_alone_is_enough(first, lines, words):
    finding = first(f"{AT} {lines}")
    assert (finding.severity, finding.confidence) == ("error", "likely")
    assert words in finding.title


@pytest.mark.parametrize("program", ["fence_aws[266] stderr: [ {} ]", "st_alpha[266] stderr: [ {} ]", "stderr: [ {} ]"])
def test_a_device_gets_its_agent_s_messages_under_any_log_tag(first, program):
    said = program.format("2026-11-23 02:05:02,370 ERROR: Failed: Incorrect Region.")
    finding = first(
        f"{AT} pacemaker-fenced[95]:  warning: {said}\n"
        f"{AT} pacemaker-controld[97]:  notice: Result of start operation for st_alpha on beta: error"
    )
    assert finding.symptom == "fence-cloud-region"
    assert finding.title.startswith("The fence device st_alpha could not start on beta")


FAILED = f"{AT} pacemaker-fenced[95]:  error: Operation 'reboot' targeting alpha by beta for {{}}@beta: Error occurred ({{}})"
WORKED = "Nov 23 02:05:33 beta pacemaker-fenced[95]:  notice: Operation 'reboot' targeting alpha by beta for pacemaker-controld.97@beta: OK (Done)"


def test_a_later_success_leaves_no_error(first):
    finding = first(f"{FAILED.format('pacemaker-controld.97', 'Done')}\n{WORKED}")
    assert errors([finding]) == []
    assert "alpha was fenced by beta at 02:05:33" in finding.cause


def test_fencing_by_hand_proves_nothing_about_the_node(first):
    finding = first(FAILED.format("stonith_admin.16216", "complete"))
    assert finding.title == "The fencing of alpha failed"
    assert "An administrator requested it" in finding.cause
    assert "cannot be recovered" not in finding.cause


def test_a_timeout_is_named_as_one(first):
    timed_out = FAILED.format("pacemaker-controld.97", "Timed Out: Fencing did not complete within a total timeout")
    assert first(timed_out).title == "The fencing of alpha failed: the fence device did not finish in time"


SUCCEEDED = "Nov 23 02:05:04 alpha pacemaker-fenced[95]:  notice: Operation 'reboot' targeting alpha by beta for pacemaker-controld.97@beta: OK (Done)"
ELIGIBLE = "Nov 23 02:05:03 alpha pacemaker-fenced[95]:  notice: {} is eligible to fence (reboot) alpha: static-list"
NOTIFIED = "Nov 23 02:05:05 alpha pacemaker-controld[99]:  crit: We were allegedly just fenced by beta for beta!"


@pytest.mark.parametrize("device", ["st_scsi", "st_alpha"])
def test_a_success_that_left_the_node_running_has_two_possible_reasons_whatever_the_device_is_called(first, device):
    finding = first("\n".join([ELIGIBLE.format(device), SUCCEEDED, NOTIFIED]))
    assert finding.rule == "fenced-alive"
    assert "not powered off: it kept running" in finding.title
    assert "plug belongs to another machine, or it only cuts a node off from the disks" in finding.cause


def test_a_node_that_was_not_switched_on_again_was_fenced_all_the_same(first):
    """Agents print this as an error, and report a success."""
    said = f"{AT} pacemaker-fenced[95]:  warning: fence_vbox[266] stderr: [ 2026-11-23 02:05:03,168 ERROR: Timed out waiting to power ON ]"
    finding = first(f"{said}\n{WORKED}")
    assert finding.severity == "warning"
    assert finding.title == "alpha was fenced but not powered back on: it may still be off"


def test_a_device_that_could_not_answer_is_named_where_no_other_can_fence(first):
    finding = first(
        f"{AT} pacemaker-fenced[95]:  warning: Assuming st_ipmi cannot fence alpha because list returned error code 1\n"
        f"{AT} pacemaker-fenced[95]:  error: Operation 'reboot' targeting alpha by unknown node for controld.97@beta: Error occurred (No fence device)"
    )
    assert "st_ipmi was not used for it: list returned error code 1." in finding.cause


def test_a_node_that_was_not_unfenced_is_reported(first):
    finding = first(
        f"{AT} pacemaker-controld[97]:  error: Unfencing of beta by alpha failed (error: No such device) with exit status 1"
    )
    assert finding.title == "beta could not be unfenced: No such device"


PROCESSED = f"{AT} pengine[96]: warning: Processing failed {{}} of web:1 on alpha: unknown error"
DECIDED = f"{AT} pengine[96]: warning: Cluster node alpha will be fenced: web:1 failed there"


def test_a_node_that_was_fenced_for_a_failed_monitor_is_part_of_that_finding(first):
    finding = first("\n".join([PROCESSED.format("monitor"), DECIDED]))
    assert finding.title.endswith("; alpha had to be fenced")
    assert "was fenced" not in finding.cause  # the log has only the decision


@pytest.mark.parametrize(("on_fail", "ending"), [("fence", "fenced: on-fail=fence"), ("restart", "had to be fenced")])
def test_the_setting_that_got_a_node_fenced_is_named(first, tmp_path, on_fail, ending):
    (tmp_path / "crm.txt").write_text(f"primitive web apache \\\n\top monitor interval=10s on-fail={on_fail}\n")
    assert first("\n".join([PROCESSED.format("monitor"), DECIDED])).title.endswith(ending)


@pytest.mark.parametrize("reason", ["peer is no longer part of the cluster", "db failed there"])
def test_a_node_that_was_fenced_for_something_else_is_not(first, reason):
    finding = first("\n".join([PROCESSED.format("monitor"), DECIDED.replace("web:1 failed there", reason)]))
    assert finding.resource == "web:1"
    assert "fenced" not in finding.title + finding.cause


def test_a_fencing_that_follows_a_failed_stop_is_not_blamed_on_the_monitor_before_it(first, tmp_path):
    first("\n".join([PROCESSED.format("monitor"), PROCESSED.format("stop"), DECIDED]))
    causes = {found.title.split(" on ")[0]: found.title + found.cause for found in diagnosed(tmp_path)}
    assert "fenced" in causes["web could not stop"]
    assert "fenced" not in causes["web failed its monitor"]


def test_a_fencing_test_without_a_device_holds_nothing_up(first):
    """Nobody lost the node: an administrator only tried whether fencing works."""
    asked = f"{AT} pacemaker-fenced[95]:  error: Operation 'reboot' targeting alpha by unknown node for {{}}: Error occurred (No fence device) | id=f84a"
    tried = first(asked.format("stonith_admin.1940@beta"))
    assert "An administrator requested it with stonith_admin" in tried.cause
    assert "until alpha is fenced" not in tried.cause
    assert "until alpha is fenced" in first(asked.format("pacemaker-controld.97@beta")).cause


def test_a_node_that_waits_to_be_fenced_comes_first_with_the_fence_device_that_failed(first):
    shown = (
        STATUS.format(alpha="Node alpha: UNCLEAN (offline)") + "  * st_alpha\t(stonith:fence_redfish):\t FAILED beta\n"
    )
    finding = first(status=shown)
    assert finding.title == "alpha is UNCLEAN (offline) and not fenced yet: the fence device st_alpha failed"
    assert "ip cannot be recovered until alpha is fenced or comes back." in finding.cause


def test_fenced_of_cman_reports_in_its_own_words(first):
    lines = [
        "fencing node alpha",
        "fence alpha dev 0.0 agent fence_ipmilan result: error from agent",
        "fence alpha failed",
    ]
    log = "\n".join(f"Mar 10 10:11:0{second} beta fenced[1400]: {line}" for second, line in enumerate(lines))
    assert first(log).title == "The fencing of alpha failed; fence_ipmilan says: error from agent"
    assert first(log.replace("fence alpha failed", "fence alpha success")).title == "alpha was fenced"


def test_a_name_that_no_node_has_cannot_be_fenced_and_no_device_is_to_blame(first):
    shown = STATUS.format(alpha="Online: [ alpha ]").replace(" (UNCLEAN)", "") + (
        "  * st_ping\t(stonith:fence_heuristics_ping):\t Started beta\n\nFailed Fencing Actions:\n"
        "  * reboot of st_apc failed: delegate=, client=stonith_admin.40341, origin=beta, last-failed='2026-11-23 02:05:00Z'\n"
    )
    finding = first(status=shown)
    assert finding.title == "A manual attempt to fence st_apc failed: the cluster has no node with that name"
    assert finding.severity == "warning"


def test_a_status_that_names_no_device_does_not_say_that_the_only_one_failed(first):
    shown = STATUS.format(alpha="Online: [ alpha ]").replace(" (UNCLEAN)", "") + (
        "  * st\t(stonith:fence_ipmilan):\t Started beta\n\nFailed Fencing Actions:\n"
        "  * reboot of alpha failed: delegate=, client=pacemaker-controld.9, origin=beta, last-failed='2026-11-23 02:05:00Z'\n"
    )
    assert first(status=shown).title == "The fencing of alpha failed"


RESULT = "pacemaker-controld[97]:  notice: Result of {} operation for st on beta: {}"
DEVICE_FAILED = f"{AT} {RESULT.format('monitor', 'error')}"


@pytest.mark.parametrize(
    ("then", "is_broken"),
    [
        ("pacemaker-controld[97]:  notice: State transition S_IDLE -> S_POLICY_ENGINE", True),
        (RESULT.format("start", "ok"), False),
        ("pacemaker-fenced[95]:  notice: Operation 'reboot' [211] targeting alpha using st returned 0", False),
    ],
)
def test_a_device_that_has_worked_since_its_failure_is_not_said_to_need_repair(tmp_path, then, is_broken):
    (tmp_path / "crm.txt").write_text("primitive st stonith:fence_ipmilan op monitor interval=10s\n")
    (tmp_path / "messages").write_text(f"{DEVICE_FAILED}\nNov 23 02:05:19 beta {then}\n")
    [finding] = [each for each in diagnosed(tmp_path) if "fence device st" in each.title]
    assert ("until it is repaired" in finding.cause) == is_broken


def test_a_failed_fencing_is_not_put_down_to_a_loss_that_was_over_long_before(tmp_path):
    state = "beta pacemaker-controld[97]:  notice: Node alpha state is now"
    (tmp_path / "messages").write_text(
        f"Nov 23 01:00:00 {state} lost | nodeid=1 previous=member\n"
        f"Nov 23 01:05:00 {state} member | nodeid=1 previous=lost\n"
        f"Nov 23 02:05:00 {state} lost | nodeid=1 previous=member\n"
        f"{AT} pacemaker-fenced[95]:  error: Operation 'reboot' targeting alpha by beta for pacemaker-controld.97@beta: Timer expired\n"
    )
    [finding] = [each for each in diagnosed(tmp_path) if each.rule == "fencing-failed"]
    assert "beta lost contact with alpha between 01:05:00 and 02:05:00" in finding.cause


@pytest.mark.parametrize(
    ("code", "meaning"),
    [
        (1, "configuration"),
        (2, "login"),
        (3, "parameter"),
        (4, "not know the node"),
        (6, "in time"),
        (7, "switched off"),
    ],
)
def test_the_return_code_of_a_plugin_of_cluster_glue_is_explained(code, meaning):
    with copied(DATA / "fencing-failed/positive-glue") as folder:
        for log in filter(Path.is_file, folder.rglob("*")):
            log.write_text(log.read_text().replace("failed: node01 5", f"failed: node01 {code}"))
        assert meaning in diagnosed(folder)[0].title


def test_a_failed_fencing_names_the_devices_that_had_failed_before(first, tmp_path):
    (tmp_path / "crm.txt").write_text(
        "".join(
            f"primitive st-{node} stonith:fence_ipmilan params pcmk_host_list={node}\n" for node in ("alpha", "beta")
        )
    )
    start = "Nov 23 02:04:00 beta pacemaker-controld[97]: notice: Result of start operation for {} on beta: error\n"
    fencing = f"{AT} pacemaker-fenced[95]: notice: Operation 'reboot' targeting alpha by beta for pacemaker-controld.97@beta: Timer expired"
    finding = first(start.format("st-alpha") + start.format("st-beta") + fencing)
    assert "the start of its fence device st-alpha had already failed" in finding.title
    assert "These fence devices also failed: st-beta." in finding.cause


@pytest.mark.parametrize("category", ["DeprecationWarning", "SyntaxWarning", "UserWarning"])
def test_a_python_warning_and_its_source_line_are_no_error_of_a_fence_agent(first, category):
    said = (f"/usr/sbin/fence_house:5: {category}: this is old", "  from pipes import quote")
    log = "".join(f"{AT} pacemaker-controld[97]:  warning: fence_house[266] stderr: [ {line} ]\n" for line in said)
    error = f"{AT} pacemaker-fenced[95]:  warning: fence_house[266] stderr: [ Failed: the outlet is on fire ]"
    finding = first(log + error)
    assert finding.title.endswith("fence_house reports an error on beta: the outlet is on fire")
    assert [line.line for line in finding.evidence] == [3]
