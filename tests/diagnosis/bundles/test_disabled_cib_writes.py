"""After one failed write, Pacemaker saves no configuration until it is restarted."""

import pytest

from tests.support.cluster_data import diagnosed, errors
from tests.support.edited_bundles import append_to, replace_in, unpacked_bundle
from tests.support.outputs import printed, unwrapped

RESTART = "restart Pacemaker on node01"
DISKS = """\
$ df -h
Filesystem      Size  Used Avail Use% Mounted on
/dev/vda1        12G  2.8G  9.2G  24% /
/dev/vdb1       600M  600M     0 100% /var/lib/pacemaker

$ cat /proc/mounts
/dev/vda1 / xfs rw 0 0
/dev/vdb1 /var/lib/pacemaker xfs rw 0 0
"""


@pytest.fixture
def bundle(tmp_path):
    folder = unpacked_bundle("field/live/var-full/in", tmp_path)
    (folder / "node01/disks.txt").write_text(DISKS)
    return folder


def test_disabled_writes_are_stated_and_need_a_restart(bundle):
    screen = unwrapped(printed("show", bundle))
    assert "Pacemaker stopped saving" in screen
    assert screen.index("Free up space") < screen.index(RESTART)
    details = unwrapped(printed("show", "--all", bundle))
    assert "saves no further changes until it is restarted" in details
    [error] = errors(diagnosed(bundle))
    assert any("Disabling CIB disk writes" in line.text for line in error.evidence)


def test_a_full_disk_alone_needs_no_restart(bundle):
    for path in bundle.glob("node01/*log"):
        lines = path.read_text().splitlines(keepends=True)
        path.write_text("".join(line for line in lines if "Disabling CIB" not in line))
    screen = unwrapped(printed("show", bundle))
    assert "may not be able to save" in screen
    assert RESTART not in screen


def test_no_restart_is_asked_for_twice(bundle):
    append_to(
        bundle / "node01/pacemaker.log",
        "Dec 18 21:23:40.000 node01 pacemakerd          [487] (main) \tnotice: Starting Pacemaker 2.1.5",
        "Dec 18 21:23:42.000 node01 pacemaker-controld  [494] (do_state_transition) \tnotice:"
        " State transition S_PENDING -> S_NOT_DC",
    )
    screen = unwrapped(printed("show", bundle))
    assert "Free up" in screen
    assert RESTART not in screen


def test_the_restart_does_not_belong_to_another_full_file_system(bundle):
    replace_in(bundle / "node01/disks.txt", "/var/lib/pacemaker", "/srv/files")
    screen = unwrapped(printed("show", bundle))
    assert "/srv/files is full" in screen
    assert RESTART not in screen
