"""The text of services' configurations and the summary of their data folders, as the shell on a node prints them."""

import os
import shutil

import pytest

from tests.collectors.collecting import ALL_SHELLS_IN_CI
from tests.collectors.node.fake_node import FAILED, NOBODY, ago, needs_root, with_config

pytestmark = pytest.mark.bulk

COREUTILS = "cat head tail tac tr sort uniq cut stat id env date readlink tee mv chroot true test ls du wc dd"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("# old\na = 1  # was 2\n\n ; b\nc = 3\n", "\na = 1\n\n\nc = 3"),
        ("a = 'x # y' # z\nb = \"#fff\"\nurl = http://h/p#top\n", "a = 'x # y'\nb = \"#fff\"\nurl = http://h/p#top"),
        ('<a><!-- b\n<user password="old"/>\n--><c/><!-- d --></a>\n', "<a>\n\n<c/></a>"),
        ("/* a\n b */\nc { d; }; // e\n// f\ng; /* h */\nroot /srv/*;\n", "\n\nc { d; };\n\ng;\nroot /srv/*;"),
    ],
)
@pytest.mark.parametrize("shell", ALL_SHELLS_IN_CI)
def test_comments_are_removed_and_lines_keep_their_numbers(node, text, expected, shell):
    with_config(node, text)
    assert node.files(shell=shell) == {"/app/app.conf": expected}


def test_includes_are_followed_once_as_each_service_writes_them(node):
    lines = (
        "include conf.d/*.conf;",
        "include_dir = 'more'",
        f"!includedir {node.root}/my/",
        "IncludeOptional up.conf",
    )
    with_config(node, "\n".join([*lines, "# include no.conf"]))
    node.write("app/conf.d/a.conf", 'include "top.inc";\ninclude app.conf;')
    for name in ("app/top.inc", "app/more/b.conf", "app/more/README", "my/c.cnf", "up.conf", "app/no.conf"):
        node.write(name, "x")
    expected = ["/app/app.conf", "/app/conf.d/a.conf", "/app/top.inc", "/app/more/b.conf", "/my/c.cnf", "/up.conf"]
    assert list(node.files()) == expected


def test_a_long_file_is_cut_at_64_kb_of_settings(node):
    with_config(node, "# comment\n" * 9000 + "setting = 1\n" * 9000)
    text = node.files()["/app/app.conf"]
    assert 65000 < text.index("# ha-report: the rest is left out") <= 65536


def test_a_very_long_line_is_left_out_and_the_next_keeps_its_number(node):
    with_config(node, '"a" ' * 50_000 + "# b\nc\n")
    assert node.files() == {"/app/app.conf": "# ha-report: a long line is left out\nc"}


@pytest.mark.parametrize(
    ("status", "choice", "is_collected"),
    [
        ("", "failed", False),
        (FAILED.replace('"1"', '"0"'), "failed", False),
        (FAILED.replace("r_last", "other_last"), "failed", False),
        ('<nvpair id="s" name="fail-count-r#start_0" value="INFINITY"/>', "failed", True),
        ('<nvpair id="s" name="fail-count-r:0" value="0"/>', "failed", False),
        ("", "readable", True),
        ("", "all", True),
        (FAILED, "none", False),
    ],
)
def test_the_option_and_the_failures_decide_whose_files_are_collected(node, status, choice, is_collected):
    with_config(node, "a", status=status)
    assert bool(node.files(service_config=choice)) == is_collected


@pytest.mark.parametrize(("seconds", "is_collected"), [(60, True), (7200, False)])
def test_a_failure_that_was_cleaned_up_counts_within_the_window(node, seconds, is_collected):
    with_config(node, "a", status="")
    line = "node01 pacemaker-attrd[5] notice: Setting fail-count-r#start_0[node01]: (unset) -> INFINITY"
    last = f"{ago(0, '%b %d %H:%M:%S')} node01 pacemaker-based[4] info: idle\n"  # it agrees with the file's mtime
    node.write("var/log/pacemaker/pacemaker.log", f"{ago(seconds, '%b %d %H:%M:%S')} {line}\n{last}")
    assert bool(node.files()) == is_collected


def test_the_agent_names_files_by_its_defaults_its_text_and_its_name(node):
    node.configure(status=FAILED, config=node.write("set.conf", "a"))
    defaults = (("config", node.write("replaced.conf", "b")), ("extra_conf", node.write("default.conf", "c")))
    described = "".join(f'  <parameter name="{name}">\n  <content default="{path}"/>\n' for name, path in defaults)
    node.write("work/agents.txt", f"ocf:acme:ledger installed\n{described}")
    node.write("usr/lib/ocf/resource.d/acme/ledger", f"#!/bin/sh\nrun -c {node.write('named.ini', 'd')}\n")
    node.write("etc/ledger/usual.cfg", "e")
    assert set(node.files()) == {"/set.conf", "/default.conf", "/named.ini", "/etc/ledger/usual.cfg"}


def test_a_resource_has_the_files_of_its_template(node):
    pair = f'<nvpair name="config" value="{node.write("a.conf", "a")}"/>'
    template = f'<template id="t" class="ocf" provider="acme" type="ledger">\n{pair}\n</template>'
    node.write("work/cib.xml", f'{template}\n<primitive id="r" template="t"/>\n<status>\n{FAILED}\n')
    assert node.files() == {"/a.conf": "a"}


@pytest.mark.parametrize(("file_mode", "folder_mode"), [(0o640, 0o755), (0o644, 0o750)])
def test_a_file_that_not_every_account_may_read_is_collected_only_on_request(node, file_mode, folder_mode):
    with_config(node, "a", file_mode)
    (node.root / "app").chmod(folder_mode)
    assert node.files() == {"/app/app.conf (not gathered: not every account may read it)": ""}
    assert node.files(service_config="all") == {"/app/app.conf": "a"}


@pytest.mark.parametrize(
    ("name", "text"),
    [("rndc.key", "hidden"), ("a.conf", "-----BEGIN EC PRIVATE KEY-----\nhidden"), ("b.conf", "hidden\x01\x02")],
)
def test_keys_are_never_collected_not_even_through_a_link(node, name, text):
    with_config(node, "include link.conf")
    (node.root / "app/link.conf").symlink_to(node.write(name, text))
    said = node.sh("service_configurations", service_config="all")
    assert "link.conf (not gathered: " in said
    assert "hidden" not in said


@needs_root
def test_an_account_gets_no_file_into_the_bundle_that_it_cannot_read(node):
    node.write("root/unlisted.conf", "hidden", 0o600)
    with_config(node, f"include {node.root}/root/*.conf\ninclude link.conf\ninclude own.conf")
    (node.root / "app/link.conf").symlink_to(node.root / "root/unlisted.conf")
    node.write("app/own.conf", "its own", 0o600)
    for name in ("app", "app/app.conf", "app/own.conf"):
        os.chown(node.root / name, NOBODY.pw_uid, -1)
    said = node.sh("service_configurations", service_config="all")
    assert "its own" in said
    assert "hidden" not in said
    assert "unlisted" not in said


@needs_root
def test_a_data_folder_is_summed_up_without_the_names_of_its_files(node):
    node.configure(status=FAILED, datadir=node.root / "data")
    for name in ("alice", "sub/bob", "sub/carol"):
        node.write(f"data/{name}", "x", 0o600)
    os.chown(node.root / "data/sub/bob", NOBODY.pw_uid, -1)
    (node.root / "data/elsewhere").symlink_to("/etc")
    heading, *rows = node.sh("data_folders").strip().split("\n")
    assert heading == "==> /data"
    assert sorted(row.split("\t")[:3] for row in rows) == [
        ["1", "-rw-------", f"uid={NOBODY.pw_uid}(nobody)"],
        ["1", "drwxr-xr-x", "uid=0(root)"],
        ["1", "lrwxrwxrwx", "uid=0(root)"],
        ["2", "-rw-------", "uid=0(root)"],
        ["itself", "drwxr-xr-x", "uid=0(root)"],
    ]


@needs_root
def test_a_link_of_another_account_is_not_taken_for_a_data_folder(node):
    node.write("home/a", "x")
    os.chown(node.root / "home", NOBODY.pw_uid, -1)
    (node.root / "home/data").symlink_to("/etc")
    node.configure(status=FAILED, datadir=node.root / "home/data")
    assert "uid=" not in node.sh("data_folders")


@pytest.mark.parametrize("is_busybox", [False, True])
def test_coreutils_or_busybox_are_enough(node, is_busybox):
    (node.root / "bin").mkdir()
    for name in COREUTILS.split():
        (node.root / "bin" / name).symlink_to(
            shutil.which("busybox" if is_busybox else name, path="/usr/bin:/bin:/usr/sbin")
        )
    node.configure(status=FAILED, config=node.write("app/app.conf", "a # b"), datadir=node.root / "app")
    options = {"shell": ("busybox", "ash") if is_busybox else ("dash",), "path": node.root / "bin"}
    assert node.files(**options) == {"/app/app.conf": "a"}
    assert "\n1\t-rw-r--r--\t" in node.sh("data_folders", **options)
