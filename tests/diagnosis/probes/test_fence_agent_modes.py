"""A fence agent that may not be executed is named and repaired before the node is fenced."""

import pytest

from tests.support.outputs import printed, unwrapped

AGENT = "/usr/sbin/fence_ipmilan"
REFUSED = "Unable to execute fence_ipmilan_{}_1of2: Permission denied"
CHMOD_AT = 1777888680  # 09:58:00
CONFIGURATION = """\
node 1: node01
node 2: node02
primitive bmc stonith:fence_ipmilan params pcmk_host_list=node02
primitive web ocf:heartbeat:nginx
property cib-bootstrap-options: stonith-enabled=true dc-version=2.1.5
"""
LOG = """\
2026-05-04T09:58:00+0000 node01 sudo[70]:    marta : PWD=/home/marta ; USER=root ; COMMAND=/usr/bin/chmod 644 {changed}
2026-05-04T10:00:00+0000 node01 pacemaker-controld[23]:  notice: Node node02 state is now lost
2026-05-04T10:00:01+0000 node01 pacemaker-schedulerd[22]:  warning: Scheduling node node02 for fencing
2026-05-04T10:00:02+0000 node01 pacemaker-fenced[71]:  error: {at_start}
2026-05-04T10:00:03+0000 node01 pacemaker-controld[23]:  notice: Result of start operation for bmc on node01: error
2026-05-04T10:00:04+0000 node01 pacemaker-controld[23]:  notice: Requesting fencing (reboot) of node node02
2026-05-04T10:00:05+0000 node01 pacemaker-fenced[72]:  error: {at_fencing}
2026-05-04T10:00:06+0000 node01 pacemaker-fenced[19]:  error: Operation 'reboot' [72] targeting node02 using bmc returned 4
2026-05-04T10:00:06+0000 node01 pacemaker-controld[23]:  notice: Peer node02 was not terminated (reboot) by node01 on behalf of pacemaker-controld.23: error
"""


def shown(folder, mode="-rw-r--r--", operations=("monitor", "reboot"), changed=AGENT):
    at_start, at_fencing = map(REFUSED.format, operations)
    node = folder / "node01"
    node.mkdir()
    (node / "journal.log").write_text(LOG.format(at_start=at_start, at_fencing=at_fencing, changed=changed))
    (node / "crm_configure.txt").write_text(CONFIGURATION)
    if mode:
        status = f"{mode}\tuid=0(root)\tgid=0(root)\t1000\t{CHMOD_AT}\t-\t-\t{AGENT}"
        (node / "paths.txt").write_text(f"# ha-report: paths\n{status}\n")
    return unwrapped(printed("show", "--all", folder))


def test_the_agent_is_repaired_and_its_device_cleared_before_the_fencing(tmp_path):
    text = shown(tmp_path)
    assert "fence agent fence_ipmilan cannot be executed" in text
    assert f"{AGENT} has the mode 0644 on node01" in text
    assert "Pacemaker said “Unable to execute" in text
    assert "credentials" not in text
    commands = f"chmod 755 {AGENT}", "--cleanup --resource bmc --node node01", "stonith_admin --reboot node02"
    repair, clean_up, fencing = map(text.index, commands)
    assert repair < clean_up < fencing


@pytest.mark.parametrize(("changed", "is_named"), [(AGENT, True), ("/srv/notes.txt", False)])
def test_only_the_command_that_changed_the_agent_is_tied_to_it(tmp_path, changed, is_named):
    assert (f"marta changed the mode of {AGENT}" in shown(tmp_path, changed=changed)) is is_named


@pytest.mark.parametrize("mode", ["-rwxr-xr-x", None])
def test_the_message_alone_does_not_blame_the_mode(tmp_path, mode):
    text = shown(tmp_path, mode)
    assert "fence agent fence_ipmilan cannot be executed" in text
    assert "or a mount option or a security module forbids it" in text
    assert f"Let root execute {AGENT} on node01" in text
    assert "$ chmod" not in text


def test_an_agent_whose_metadata_only_root_can_fetch_is_not_blamed(tmp_path):
    text = shown(tmp_path, "-rwx------", ("metadata", "metadata"))
    assert "The fencing of node02 failed" in text
    assert "cannot be executed" not in text
