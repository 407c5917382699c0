"""Text under "Failed Actions" is read if it has a resource, an operation and a result, and is quoted otherwise."""

from datetime import UTC

import pytest

from parsers.status.text import read
from tests.support.outputs import printed, unwrapped

STATUS = """Current DC: oak - partition with quorum
Online: [ oak elm ]

 data_fs\t(ocf::heartbeat:Filesystem):\tStarted oak

Failed Actions:
"""


def shown(folder, text):
    (folder / "status.txt").write_text(f"{STATUS}{text}\n")
    return unwrapped(printed("show", folder))


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("    data_fs_start_0 (node=elm, rc=1): unknown error", ("start", "elm", 1, "complete")),
        ("* data_fs_monitor_10000 on elm not running", ("monitor", "elm", 7, "complete")),
        ("data_fs start failed on elm: not installed", ("start", "elm", 5, "complete")),
        ("* data_fs start on elm: error", ("start", "elm", 1, "complete")),
        ("* data_fs start on elm returned 'error' twice", ("start", "elm", 1, "complete")),
        ("\ndata_fs stop timed out", ("stop", None, None, "Timed Out")),
        ("data_fs monitor rc=1, no space left on device", ("monitor", None, 1, "complete")),
    ],
)
def test_a_resource_an_operation_and_a_result_are_enough(line, expected, tmp_path):
    [failure] = read(f"{STATUS}{line}".splitlines(), "status.txt", UTC).operations
    assert (failure.resource, failure.operation, failure.node, failure.rc, failure.status) == ("data_fs", *expected)
    assert "no failure" not in shown(tmp_path, line).lower()


@pytest.mark.parametrize(
    "line",
    [
        "* the mount broke on elm",
        "data_fs_start_0 on elm",
        "cannot start, some error",
        "* data_fs monitor on elm: no error",
        "* data_fs start failed on elm, error log is empty",
        "none of the starts worked",
        "The start failed on elm: not installed",
    ],
)
def test_other_text_is_quoted_and_is_no_all_clear(line, tmp_path):
    screen = shown(tmp_path, line)
    assert f"not understood: “{line}”" in screen
    assert "no fail" not in screen.lower()


def test_it_is_also_quoted_beside_a_failure_that_was_read(tmp_path):
    assert "“* and a timeout”" in shown(tmp_path, "* data_fs_start_0 on elm rc=1\n* and a timeout")


def test_the_quotation_is_masked(tmp_path):
    screen = shown(tmp_path, "* the mount broke with password=Zq7canary9")
    assert "the mount broke" in screen
    assert "Zq7canary9" not in screen


@pytest.mark.parametrize("line", ["", "  none", "No failed actions", "[root@oak ~]# exit"])
def test_an_empty_list_has_no_failure(line, tmp_path):
    assert "No failure is listed" in shown(tmp_path, line)


@pytest.mark.parametrize("above", ["Failed Actions:\n", STATUS], ids=["alone", "below a status that omits it"])
def test_the_resource_need_not_be_listed(above, tmp_path):
    (tmp_path / "paste.txt").write_text(f"{above}web start failed on elm: not installed\n")
    screen = unwrapped(printed("show", tmp_path))
    assert "web could not start on elm" in screen
    assert "not understood" not in screen
