"""Messages and settings mean what the programs that write or read them do."""

import pytest

from tests.support.cluster_data import diagnosed

FENCED = (
    "Mar  3 08:15:40 red pacemaker-fenced[71]: warning: {agent}[412] stderr: [ 2026-03-03 08:15:40,220 ERROR: Failed: {words} ]\n"
    "Mar  3 08:15:40 red pacemaker-fenced[71]: error: Operation 'off' [412] targeting blue using stone returned 1\n"
    "Mar  3 08:15:40 red pacemaker-fenced[71]: error: Operation 'off' targeting blue by red for pacemaker-controld.75@red: Error occurred (complete)\n"
)
POOL = "send_get_request: HTTPSConnectionPool(host='board', port=443): "
CONFIGURATION = (
    "node 1: red\nnode 2: blue\nprimitive web Dummy op monitor interval=10s\n"
    'primitive stone stonith:fence_ipmilan params ip=192.0.2.9 pcmk_host_list="red blue"\nproperty {}\n'
)


def findings(folder, **files):
    for name, text in files.items():
        (folder / name).write_text(text)
    return diagnosed(folder)


def text_of(finding):
    return "\n".join([finding.title, finding.cause, *finding.remedy])


@pytest.mark.parametrize(
    ("agent", "words", "symptom"),
    [
        ("fence_scsi", "keys cannot be same. You can not fence yourself.", "fence-disk-itself"),
        ("fence_scsi", "key cannot be 0", "fence-disk-key-invalid"),
        ("fence_redfish", f"{POOL}Read timed out. (read timeout=5)", "fence-request-timed-out"),
        ("fence_redfish", f"{POOL}Max retries exceeded (Caused by ConnectTimeoutError())", "fence-request-timed-out"),
        ("fence_redfish", "send_get_request: Expecting value: line 1 column 1 (char 0)", "fence-redfish-request"),
    ],
)
def test_a_fence_device_that_may_be_right_is_not_to_be_changed(tmp_path, agent, words, symptom):
    first = findings(tmp_path, messages=FENCED.format(agent=agent, words=words))[0]
    assert first.symptom == symptom
    assert [line for line in first.remedy if line.startswith(("$ pcs", "$ crm "))] == []


def test_a_setting_that_corosync_cannot_reload_does_not_reject_the_file(tmp_path):
    line = "Mar  3 08:15:40 red corosync[60]:   [CFG   ] Modified entry 'totem.netmtu' in corosync.conf cannot be changed at run-time\n"
    [found] = findings(tmp_path, messages=line)
    assert found.title == "corosync on red ignored the change to totem.netmtu during a reload"


@pytest.mark.parametrize(
    "message",
    [
        "crit: Node 'teal' and 'blue' share the same cluster nodeid 7: assuming 'teal' is correct",
        "crit: Nodes 'teal' and 'blue' share the same cluster nodeid 7: assuming 'teal' is correct",
        "warning: Nodes 'blue' and 'teal' share the same cluster nodeid: 7 teal",
    ],
)
def test_a_shared_node_id_is_known_in_the_words_of_each_version(tmp_path, message):
    [found] = findings(tmp_path, messages=f"Mar  3 08:15:40 red pacemaker-controld[75]: {message}\n")
    assert found.title == "teal and blue share the node ID 7"


@pytest.mark.parametrize(
    ("mount", "counts"),
    [
        ("/", True),
        ("/var/lib", True),
        ("/var/lib/pacemaker", True),
        ("/var/log", True),
        ("/var/lib/snapd/snap/lxd/7", False),
        ("/var/lib/mysql", False),
        ("/var/lib/pace", False),
        ("/var/log/audit", False),
    ],
)
def test_a_full_file_system_counts_only_if_the_cluster_writes_to_it(tmp_path, mount, counts):
    log = "Mar  3 08:15:40 red pacemaker-controld[75]:  notice: Quorum acquired\n"
    disks = f"Filesystem      Size  Used Avail Use% Mounted on\n/dev/vdb  9G  9G  0 100% {mount}\n"
    assert ("disk-full" in {found.rule for found in findings(tmp_path, messages=log, df=disks)}) is counts


@pytest.mark.parametrize(
    ("settings", "kept_out", "cleared"),
    [
        ('SBD_STARTMODE="clean"\n', True, True),
        ('SBD_STARTMODE=always\nSBD_OPTS="-v -S 1"\n', True, True),
        ("SBD_STARTMODE=always\n", False, False),
        ("SBD_PACEMAKER=yes\n#SBD_STARTMODE=clean\n", False, False),
        ("", False, True),
    ],
)
def test_a_message_in_its_slot_keeps_a_node_out_only_in_the_start_mode_clean(tmp_path, settings, kept_out, cleared):
    [found] = findings(tmp_path, slots="0\tred\tclear\n1\tblue\treset\tred\n", sbd=settings)
    assert ("stays out" in found.title) is kept_out
    assert ("message blue clear" in text_of(found)) is cleared


@pytest.mark.parametrize("setting", ["stonith-enabled=false", "stonith-enabled=no", "fencing-enabled=false"])
def test_a_failed_stop_blocks_wherever_fencing_is_off(tmp_path, setting):
    log = "Mar  3 08:15:40 red pacemaker-controld[75]:  notice: Result of stop operation for web on red: error\n"
    found = {each.rule: each for each in findings(tmp_path, messages=log, crm=CONFIGURATION.format(setting))}
    assert "web is blocked on red" in found["stop-failed"].cause
    assert found["risky-configuration"].title == f"Fencing is off ({setting})"


@pytest.mark.parametrize(
    ("settings", "name"),
    [
        ("stonith-action=off", "stonith-action"),
        ("fencing-action=off", "fencing-action"),
        ("stonith-action=off fencing-action=reboot", None),
    ],
)
def test_the_action_of_fencing_is_read_and_changed_under_the_name_that_counts(tmp_path, settings, name):
    steps = [line for found in findings(tmp_path, crm=CONFIGURATION.format(settings)) for line in found.remedy]
    expected = [f"$ crm configure property {name}=reboot"] if name else []
    assert [line for line in steps if "-action" in line] == expected
