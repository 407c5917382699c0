"""A node is lost and fenced, and the service then fails to start on the other node until a clean-up."""

import pytest

from tests.incidents.pacemaker_lines import idle, result, said
from tests.incidents.small_cluster import cluster, fenced, lost
from tests.support.all_cases import Diagnosed
from tests.support.outputs import screen, unwrapped, wide_list
from tests.support.timed_logs import line


def fail_count(second, change):
    return line(second, f"pacemaker-attrd[7]:  notice: Setting fail-count-mail#start_0[red]: {change}", "red")


def story(folder, fenced_at):
    """Return the cluster in which blue is lost at 100, and red has no way to start mail for the 20 s after the fencing."""
    return cluster(
        folder,
        idle(50),
        *lost(100, "blue", "red"),
        said(fenced_at - 1, "Requesting fencing (reboot) of node blue", node="red"),
        fenced(fenced_at, "blue", "red"),
        *(result(fenced_at + 1, "start", name=name, node="red") for name in ("disk", "shop")),
        result(fenced_at + 2, "start", "error", "mail", "red"),
        fail_count(fenced_at + 2, "(unset) -> INFINITY"),
        result(fenced_at + 3, "stop", name="mail", node="red"),
        fail_count(fenced_at + 23, "INFINITY -> (unset)"),
        result(fenced_at + 24, "start", name="mail", node="red"),
    )


@pytest.mark.parametrize(("fenced_at", "is_named"), [(130, True), (102, False)])
def test_a_long_wait_for_the_fencing_is_named_beside_the_failed_start(tmp_path, fenced_at, is_named):
    with story(tmp_path, fenced_at) as data:
        text = screen(Diagnosed(tmp_path, data))
    assert "mail could not start on red" in text.partition("Why it lasted")[2]
    assert ("The cluster took at least 30 s to declare blue lost and fence it" in text) is is_named


def test_the_list_names_the_fencing_before_the_failed_start_that_followed(tmp_path):
    with story(tmp_path, 130):
        text = unwrapped(wide_list(tmp_path))
    assert "declare blue lost and fence it. mail could not start on red" in text
