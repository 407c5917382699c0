"""The look of `status` at the file systems, as the shell on a node takes it."""

import os
import shutil
from datetime import UTC

import pytest

from collectors.look import SPACE_ITEM, outputs_by_node
from collectors.node.collected_items import ITEMS
from collectors.node.ssh import Access
from parsers.documents import read_document
from tests.collectors.collecting import ALL_SHELLS
from tests.collectors.node.fake_node import Node

pytestmark = pytest.mark.bulk

LEFT_OUT = "nas:/a /nas nfs4 rw 0 0\n/dev/b /gfs gfs2 rw 0 0\nc /ssh fuse.sshfs rw 0 0\n/dev/d /old ext4 ro 0 0\n"


@pytest.mark.parametrize("shell", [shell for shell in ALL_SHELLS if "busybox" not in str(shell)])  # it has its own df
def test_two_calls_of_df_cover_all_local_mounts_and_no_other(shell, tmp_path):
    node, folders = Node(tmp_path), [f"/srv/my vol {number}" for number in range(300)]
    rows = ("/dev/a {} xfs rw,noatime 0 0\n".format(folder.replace(" ", "\\040")) for folder in folders)
    table = node.write("mounts", LEFT_OUT + "".join(rows))
    node.write("bin/df", f'#!/bin/sh\nIFS=:; shift 2; echo "$*" >>{tmp_path}/calls\n', 0o755)
    node.run(f"local_space {table}", shell, path=f"{tmp_path}/bin:{os.environ['PATH']}")
    assert (tmp_path / "calls").read_text().splitlines() == [":".join(folders)] * 2


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_the_real_df_is_read_although_a_mount_is_gone(shell, tmp_path):
    node = Node(tmp_path)
    table = node.write("mounts", f"/dev/a {tmp_path}/gone xfs rw 0 0\n/dev/b {tmp_path} xfs rw 0 0\n")
    text = node.run(f"local_space {table} && echo", shell)
    space, system = read_document(text.encode(), "disks", "disks.txt", UTC).facts
    assert text.endswith(" 0 0\n\n")
    assert (space.file_systems[0].of_inodes, len(system.mounts)) == (False, 2)


def test_a_df_that_hangs_costs_only_its_own_file(tmp_path, monkeypatch):
    items = {"here": [SPACE_ITEM, ITEMS["hosts"]]}
    assert set(outputs_by_node(items, "here", Access())["here"]) == {"disks.txt", "hosts"}
    Node(tmp_path).write("bin/df", f"#!/bin/sh\nexec {shutil.which('sleep')} 600\n", 0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}/bin:{os.environ['PATH']}")
    assert set(outputs_by_node(items, "here", Access())["here"]) == {"hosts"}
