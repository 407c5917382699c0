"""DRBD devices that are no longer replicated: the older data is given up, and never the current data."""

import pytest

from tests.support.incidents import diagnosed

HERE = "r0 role:{}\n  disk:{}\n  {} connection:{}\n"


def finding(folder, first, second):
    for node, text in (("node01", first), ("node02", second)):
        (folder / node).mkdir()
        (folder / node / "drbd_status.txt").write_text(text)
    return next((found for found in diagnosed(folder) if found.rule == "drbd-disconnected"), None)


@pytest.mark.parametrize("state", ["StandAlone", "Connecting"])
def test_the_node_with_older_data_gives_it_up(tmp_path, state):
    found = finding(
        tmp_path,
        HERE.format("Primary", "UpToDate", "node02", "StandAlone"),
        HERE.format("Secondary", "Outdated", "node01", state),
    )
    assert "$ drbdadm status r0" in found.remedy
    [step] = [number for number, line in enumerate(found.remedy) if "whose data is older" in line]
    assert found.remedy[step].startswith("On node02") or "node02/drbd_status.txt" in found.remedy[step]
    commands = [line for line in found.remedy[step + 1 :] if line.startswith("$ drbdadm")]
    discard = "$ drbdadm connect --discard-my-data r0"
    disconnect = [] if state == "StandAlone" else ["$ drbdadm disconnect r0"]
    assert commands == [*disconnect, discard, "$ drbdadm connect r0"]


def test_nobody_is_told_which_of_two_current_disks_to_give_up(tmp_path):
    found = finding(
        tmp_path,
        HERE.format("Primary", "UpToDate", "node02", "StandAlone"),
        HERE.format("Secondary", "UpToDate", "node01", "StandAlone"),
    )
    assert any(line.startswith("Decide which node has the data to keep") for line in found.remedy)
    assert found.confidence == "likely"


def test_a_node_that_waits_for_the_other_has_no_split_brain(tmp_path):
    waiting = HERE.format("Primary", "UpToDate", "node02", "Connecting")
    assert finding(tmp_path, waiting, "r0 role:Secondary\n  disk:UpToDate\n  node01 role:Primary\n") is None
