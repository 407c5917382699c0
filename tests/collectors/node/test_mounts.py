"""A mount that hangs is named."""

from datetime import UTC, datetime

import pytest

from ha_report.files.bundle_format import COMPLETE, TIMED_OUT, ItemRecord, Manifest, NodeRecord
from tests.collectors.collecting import SHELLS
from tests.collectors.node.fake_node import Node


@pytest.mark.long
@pytest.mark.parametrize("shell", SHELLS.values(), ids=SHELLS)
@pytest.mark.parametrize("kind", ["remote", "shared"])
def test_only_the_mount_that_does_not_answer_is_named(tmp_path, shell, kind):
    errors = Node(tmp_path).run(
        f"""stat() {{ case $3 in /nas/hung) sleep 600 ;; /nas/denied) return 1 ;; esac; }}
        remote_folders='' shared_folders=''
        mounts_are_noted=yes {kind}_folders='/nas/fine /nas/hung /nas/denied' limited_name=disks.txt
        make_box node; begin_lane 0; name_hung_mounts; cat "$box/err/disks.txt"
        """,
        shell,
    )
    now = datetime.now(UTC)
    node = NodeRecord("red", COMPLETE, items=[ItemRecord("disks.txt", TIMED_OUT, problem=errors)])
    missing = Manifest("1", None, now, now, now, nodes=[node]).missing()
    assert [line for line in missing if "mount" in line] == ["red: the mount /nas/hung does not answer"]
