"""What a node prints to name the culprit of a failure."""

import fcntl
import os
from contextlib import ExitStack

import pytest

from tests.collectors.node.fake_node import FAILED, OpenNode

pytestmark = pytest.mark.bulk


@pytest.fixture
def node(tmp_path):
    return OpenNode(tmp_path)


def test_only_a_script_s_known_commands_and_existing_paths_are_kept(node):
    node.write("spool/a", "x")
    script = node.write("tidy", f"#!/bin/sh\n# kill\nlogin hunter2 /S3cr3t/x\nrm {node.root}/spool/t0ken\n")
    assert node.sh(f"what_it_acts_on {script}").split() == ["/spool", "/tidy", "rm"]


def test_a_link_without_a_target_is_found_on_the_way_to_a_path(node):
    (node.root / "now").symlink_to("v1")
    assert node.sh(f"echo {node.root}/now/a/b | dangling_links") == "/now\tv1\n"


def test_the_holder_of_a_lock_is_named(node):
    with (node.root / "a.lock").open("w") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        said = node.sh(f"grep ' {os.getpid()} ' /proc/locks | held_locks 2>/dev/null")
    assert [str(os.getpid()), "/a.lock"] in [line.split()[::2] for line in said.splitlines()]


@pytest.mark.parametrize(("share", "is_listed"), [("99%", True), ("50%", False)])
def test_only_a_full_file_system_is_measured(node, share, is_listed):
    node.write("data/dumps/alice", "x" * 100_000)
    said = node.sh(f"echo disk 9 9 0 {share} {node.root}/data | largest_of_full space -k")
    assert ("\t/data/dumps\n" in said) == is_listed
    assert "alice" not in said


def test_changes_in_a_data_folder_are_listed_without_names(node):
    node.write("data/alice", "x")
    second = int((node.root / "data/alice").stat().st_ctime)
    assert node.sh(f"echo {node.root}/data | changed_data").startswith(f"{second}\t/data\n")


def test_the_jobs_of_the_window_are_described_after_a_failure(node):
    node.configure(status=FAILED, datadir=node.root / "data")
    node.write("data/a", "x")
    script = node.write("tidy", f"#!/bin/sh\ngzip {node.root}/data/*\n")
    (node.root / "run/systemd/system").mkdir(parents=True, exist_ok=True)
    fakes = f"""
        df() {{ :; }}; held_locks() {{ :; }}
        journalctl() {{ echo 'MESSAGE=Starting Tidy...'; echo UNIT=tidy.service; }}
        systemctl() {{ echo Type=oneshot; echo 'ExecStart={{ path={script} ; argv[]={script} }}'; }}
    """
    said = node.sh(f"{fakes}\nculprits")
    assert "==> job tidy.service\n/data/ /tidy" in said
    assert " gzip\n" in said


def test_the_descriptions_of_started_services_are_collected_unless_they_are_command_lines(node):
    said = node.sh("""
        journalctl() { printf 'UNIT=%s\\n' tidy.service run-u7.service web.service data.mount; }
        systemctl() { echo "$*"; }
        descriptions_of_started ' web.service '
    """)
    assert said.split() == "--no-pager -p Id,Description show -- tidy.service".split()


def test_a_process_with_many_locks_is_listed_once_and_its_list_is_marked_as_cut(node):
    with ExitStack() as stack:
        for number in range(120):
            fcntl.flock(stack.enter_context((node.root / f"t{number}.ibd").open("w")), fcntl.LOCK_EX)
        said = node.sh(f"""
            stat() {{ echo >>{node.root}/calls; command stat "$@"; }}
            culprit_locks() {{ grep ' {os.getpid()} ' /proc/locks | held_locks; }}
            look_up locks 2>/dev/null""")
    assert (node.root / "calls").read_text() == "\n"
    assert said.count(".ibd\n") > 90
    assert said.endswith("==> incomplete locks\na process holds more than 100 locks\n")


@pytest.mark.parametrize(
    ("error", "expected"),
    [("Input/output error", "==> incomplete space\nInput/output error\n"), ("No such file or directory", "")],
)
def test_a_look_up_that_fails_says_so_without_naming_files(node, error, expected):
    assert node.sh(f"df() {{ echo 'df: /srv/alice: {error}' >&2; }}; look_up space 2>/dev/null") == expected
