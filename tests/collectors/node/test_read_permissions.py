"""Root collects, and no account gets into the bundle what it could not read itself."""

import os
import pwd
import subprocess
import time
from typing import NamedTuple

import pytest

from collectors.node.item import Item
from collectors.node.program import CollectionScope, assemble_program
from ha_report.errors import PARTIAL
from tests.collectors.collecting import ALL_SHELLS_IN_CI, nodes_of
from tests.support.long_cases import first_is_quick

pytestmark = [pytest.mark.bulk, pytest.mark.skipif(os.geteuid() != 0, reason="files of other accounts need root")]
ACCOUNT = pwd.getpwnam("nobody")
SECRET, OWN = b"only root may read this\n", b"the service wrote this\n"


class Node(NamedTuple):
    owner: int  # of the service's folder, whose group is the account's
    mode: int
    switcher: str
    follows: bool  # links to what the account may read


NODES = {
    "own directory": Node(ACCOUNT.pw_uid, 0o750, "setpriv", follows=True),
    "coreutils alone": Node(ACCOUNT.pw_uid, 0o750, "chroot", follows=True),
    "cannot switch users": Node(ACCOUNT.pw_uid, 0o750, "", follows=False),
    "folder of the group": Node(0, 0o775, "setpriv", follows=False),  # as long as they are new
}


@pytest.fixture(params=NODES)
def node(request):
    return NODES[request.param]


@pytest.fixture
def private(tmp_path):
    (tmp_path / "private").mkdir(0o700)
    (tmp_path / "private/hidden.log").write_bytes(SECRET)
    (tmp_path / "private/hidden.log").chmod(0o600)
    return tmp_path / "private"


@pytest.fixture
def service(tmp_path, node):
    """The folder that the account can write, with a log that it alone may read."""
    folder = tmp_path / "service"
    folder.mkdir()
    (folder / "own.log").write_bytes(OWN)
    (folder / "own.log").chmod(0o600)
    os.chown(folder / "own.log", ACCOUNT.pw_uid, ACCOUNT.pw_gid)
    os.chown(folder, node.owner, ACCOUNT.pw_gid)
    folder.chmod(node.mode)
    return folder


def link(path, target):
    path.symlink_to(target)
    os.lchown(path, ACCOUNT.pw_uid, ACCOUNT.pw_gid)


@pytest.fixture
def read_paths(run, node):
    """Return a function that reads paths in all the ways there are; it gives the files, and the paths that were left out."""

    def collected(shell, folder, *paths, before=""):
        now, named = int(time.time()), " ".join(map(str, paths))
        rows = tuple(Item(f"{how}.txt", f"{how} {named}") for how in ("copy", "copy_all", "last_lines", "list_files"))
        flow = ["phase test", "logs", f"{{ folder below {folder} 9; send_folder_status; }} | compress"]
        text = assemble_program(
            CollectionScope(now - 600, now + 600, now, extra_logs=tuple(map(str, paths))), {"test": rows}, flow
        )
        text = text.replace("in setpriv chroot none", f"in {node.switcher} none")
        text = text.replace("\nmain\n", f'\nlog_paths() {{ echo "$extra_logs"; }}\n{before}\nmain\n')
        came, _ = run(shell, text)
        files = {name: data for (kind, name), data in came.items() if kind == "out"}
        return files, {line.split("\t")[0] for line in came.get(("err", "left-out"), "").splitlines()}

    return collected


def leaks(files):
    return [name for name, data in files.items() if SECRET in data]


@pytest.mark.parametrize("shell", ALL_SHELLS_IN_CI)
def test_links_to_what_only_root_may_read_are_left_out_and_named(shell, read_paths, service, private):
    link(service / "last.log", private / "hidden.log")
    link(service / "middle", private)
    os.link(private / "hidden.log", service / "hard.log")
    paths = [service / name for name in ("last.log", "middle/hidden.log", "hard.log", "own.log")]
    files, left_out = read_paths(shell, service, *paths, before="head() { case $* in '-n 3') cat ;; *) command head \"$@\" ;; esac; }")  # fmt: skip
    assert leaks(files) == []
    assert left_out == {str(service / name) for name in ("last.log", "middle", "hard.log")}
    assert b"middle/hidden" not in files["list_files.txt"]
    assert {name for name, data in files.items() if OWN in data} == {
        "copy.txt", "copy_all.txt", "last_lines.txt", "own.log", "below/own.log",
    }  # fmt: skip


def test_a_link_to_what_the_account_may_read_is_followed_with_its_rights(read_paths, node, service):
    link(service / "current.log", "own.log")
    made = int((service / "current.log").lstat().st_ctime)  # the link stays new, however slow the machine is
    clock = f'date() {{ case $1 in +%s) echo {made} ;; *) command date "$@" ;; esac; }}'
    files, left_out = read_paths(["dash"], service / "none", service / "current.log", before=clock)
    assert (files.get("current.log"), bool(left_out)) == ((OWN, False) if node.follows else (None, True))


# Each runs once, after the path was checked and before the file is opened.
SWAPS = {
    "file for a link": "mv {service}/sub/a.log {service}/was; ln -s {private}/hidden.log {service}/sub/a.log",
    "file for a hard link": "mv {service}/sub/a.log {service}/was; ln {private}/hidden.log {service}/sub/a.log",
    "folder for a link": "mv {service}/sub {service}/was; ln -s {private} {service}/sub",
}


@pytest.mark.parametrize("swap", SWAPS)
@pytest.mark.parametrize("way", first_is_quick({"copy": "copy", "log": "log", "folder": "folder"}))
def test_a_swap_between_the_check_and_the_read_gives_nothing_away(way, swap, run, node, service, private):
    (service / "sub").mkdir()
    os.chown(service / "sub", node.owner, ACCOUNT.pw_gid)
    (service / "sub").chmod(node.mode)
    for path in (service / "sub/a.log", private / "a.log"):
        path.write_bytes(SECRET if path.parent == private else b"-" * len(SECRET))
    now, log = int(time.time()), service / "sub/a.log"
    flow = {"copy": "phase test", "log": "logs", "folder": f"folder below {service} 9 | compress"}[way]
    text = assemble_program(
        CollectionScope(now - 600, now + 600, now), {"test": (Item("a.txt", f"copy {log}"),)}, [flow]
    )
    swapping = f"""
log_paths() {{ echo {log}; }}
choose_rights() {{
    checked || return
    case $reached in */sub/*) [ -e {service}/was ] || {{ {SWAPS[swap].format(service=service, private=private)}; }} ;; esac
}}
main
"""
    text = text.replace("\nchoose_rights() {", "\nchecked() {").replace("\nmain\n", swapping)
    came, _ = run(["dash"], text.replace("in setpriv chroot none", f"in {node.switcher} none"))
    assert (service / "was").exists()
    assert leaks({name: data for (kind, name), data in came.items() if kind == "out"}) == []


@pytest.mark.parametrize("node", [NODES["folder of the group"]])
def test_in_a_folder_of_a_group_roots_logs_come_and_an_old_link_has_its_owners_rights(read_paths, service, private):
    """So it is in /var/log of Ubuntu."""
    (service / "root.log").write_bytes(b"root's\n")
    (service / "root.log").chmod(0o600)
    (service / "moved").symlink_to(private)
    link(service / "theirs.log", private / "hidden.log")
    link(service / "current.log", "own.log")
    paths = [service / name for name in ("root.log", "theirs.log", "moved/hidden.log", "current.log")]
    later = 'date() { case $1 in +%s) echo $(($(command date +%s) + 9)) ;; *) command date "$@" ;; esac; }'
    files, left_out = read_paths(["dash"], service / "none", *paths, before=later)
    assert [files.get(path.name) for path in paths] == [b"root's\n", None, SECRET, OWN]
    assert left_out == {str(service / "theirs.log")}


@pytest.mark.parametrize("node", [NODES["own directory"]])
def test_a_name_with_a_line_break_forges_no_line(read_paths, service, tmp_path):
    """The sizes and times of the list of logs get into $((...)), where bash runs commands."""
    (service / f"own.log.1\n9 {int(time.time())} 1:1 x").write_bytes(OWN)
    files, left_out = read_paths(["bash", "--posix"], service, service / "own.log")
    assert {name for name in files if not name.endswith(".txt")} == {"own.log", "below/own.log"}
    assert {path.partition("?")[0] for path in left_out} == {f"{tmp_path}/service/own.log.1"}


def test_a_configuration_is_not_tested_with_roots_rights(run, node, service, private, tmp_path):
    """A test quotes the lines that it does not understand."""
    link(service / "haproxy.cfg", private / "hidden.log")
    now = int(time.time())
    row = Item("a.txt", f"test_file {service}/haproxy.cfg cat {service}/haproxy.cfg; test_file {private} ls {private}")
    text = assemble_program(CollectionScope(0, now, now), {"test": (row,)}, ["phase test"])
    came, _ = run(["dash"], text.replace("in setpriv chroot none", f"in {node.switcher} none"))
    assert SECRET not in came["out", "a.txt"]
    assert came["out", "a.txt"].endswith(f"$ ls {tmp_path}/private\nhidden.log\n\n".encode())
    assert came["err", "left-out"].startswith(f"{service}/haproxy.cfg\t")


@pytest.mark.parametrize("node", [NODES["own directory"], NODES["folder of the group"]])
def test_a_configuration_that_others_can_replace_is_tested_without_privileges(run, service, private):
    (private / "checker").write_text("#!/bin/sh\nid -u\n")
    (private / "checker").chmod(0o755)
    now, row = int(time.time()), Item("a.txt", f"PATH={private}:$PATH; test_file {service}/absent.cfg checker")
    came, _ = run(["dash"], assemble_program(CollectionScope(0, now, now), {"test": (row,)}, ["phase test"]))
    assert came["out", "a.txt"].split() == [b"$", b"checker", b"%d" % ACCOUNT.pw_uid]


@pytest.mark.parametrize("node", [NODES["own directory"]])
@pytest.mark.long
def test_the_manifest_and_the_command_name_what_was_left_out(collect, service, private):
    link(service / "x.log", private / "hidden.log")
    done = collect("-n", "node01", "-E", service / "x.log", "-d", "--no-report", "x")
    why = "the user nobody could have put it there, and may not read it"
    assert done.returncode == PARTIAL
    assert f"node01: left out {service}/x.log: {why}" in done.stderr
    assert "copy it to a directory owned by root, and collect again with -E" in done.stderr
    assert nodes_of(collect.here / "x")["node01"]["left_out"] == [{"path": f"{service}/x.log", "why": why}]
    assert subprocess.run(["grep", "-rq", SECRET.strip(), collect.here], check=False).returncode == 1


@pytest.mark.parametrize(
    ("etc", "closed"),
    [("0:drwxr-xr-x", "/ /etc /etc/default"), ("0:drwxrwxr-x", "/"), ("7:drwxr-xr-x", "/"), ("0:lrwxrwxrwx", "/")],
)
def test_a_folder_is_known_to_be_closed_only_if_those_above_it_are(etc, closed, run):
    stat = f"stat() {{ echo 0:drwxr-xr-x:/ {etc}:/etc 0:drwxr-xr-x:/etc/default; }}"
    row = Item("a.txt", f"{stat}; note_closed_folders; echo $closed_folders")
    came, _ = run(["dash"], assemble_program(CollectionScope(0, 0, 0), {"test": (row,)}, ["phase test"]))
    assert came["out", "a.txt"].decode().strip() == closed
