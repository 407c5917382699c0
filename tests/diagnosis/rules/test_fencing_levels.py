"""Each device of a fencing topology gets its own verdict, and a failed fencing that has ended is no alarm."""

import pytest

from tests.support.cluster_data import diagnosed

LOGIN = "Unable to connect/login to fencing device"
PLUG = "Failed: Unable to obtain correct plug status or plug is not available"
LOST = "pacemaker-controld[9]:  notice: Node blue state is now lost"
BACK = "pacemaker-controld[9]:  notice: Node blue state is now member"
RESULT = "pacemaker-fenced[8]:  notice: Operation 'reboot' targeting blue by red for pacemaker-controld.9@red: {}"


def tried(device, agent, pid, words):
    said = [f"pacemaker-fenced[8]:  warning: {agent}[{pid}] stderr: [ {words} ]"] if words else []
    answer = f"Operation 'reboot' [{pid}] targeting blue using {device} returned {1 if words else 0}"
    return [*said, f"pacemaker-fenced[8]:  notice: {answer}"]


def on_fencing(folder, *lines):
    (folder / "messages").write_text("".join(f"May  4 10:00:{5 * n:02} red {line}\n" for n, line in enumerate(lines)))
    return [finding for finding in diagnosed(folder) if finding.rule.startswith("fencing-")]


@pytest.mark.parametrize("second_agent", ["fence_apc", "fence_ipmilan"])
def test_each_device_has_the_words_of_its_own_agent(tmp_path, second_agent):
    levels = *tried("board", "fence_ipmilan", 71, LOGIN), *tried("outlet", second_agent, 72, PLUG)
    [finding] = on_fencing(tmp_path, LOST, *levels, RESULT.format("Error occurred"))
    assert "board and outlet" in finding.title
    assert [part.sentence for part in finding.wording.parts if part.words] == [
        f"board says: {LOGIN}.",
        f"outlet says: {PLUG}.",
    ]


@pytest.mark.parametrize(("agent", "expected"), [("fence_ipmilan", [("warning", "first")]), ("fence_kdump", [])])
def test_a_level_that_failed_before_the_next_worked_is_a_warning_unless_it_is_meant_to(tmp_path, agent, expected):
    levels = *tried("first", agent, 71, LOGIN), *tried("outlet", "fence_apc", 72, None)
    found = on_fencing(tmp_path, LOST, *levels, RESULT.format("OK (complete)"))
    assert [(finding.severity, finding.resource) for finding in found] == expected


@pytest.mark.parametrize(("result", "severity"), [("Error occurred", "warning"), ("No such device", "notice")])
def test_a_failed_fencing_is_an_error_only_until_the_node_joins(tmp_path, result, severity):
    [lasting] = on_fencing(tmp_path, LOST, RESULT.format(result))
    [ended] = on_fencing(tmp_path, LOST, RESULT.format(result), BACK)
    assert (lasting.severity, ended.severity) == ("error", severity)
    assert [any("--confirm" in step for step in each.remedy) for each in (lasting, ended)] == [True, False]
