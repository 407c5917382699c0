"""Paths that are examined together get the same lines as one by one, and neither wait nor follow links."""

import hashlib

import pytest

from tests.collectors.collecting import ALL_SHELLS
from tests.collectors.node.fake_node import KEY, NOBODY, needs_root

pytestmark = [pytest.mark.bulk, needs_root, pytest.mark.parametrize("shell", ALL_SHELLS)]

CONTENTS = {
    "empty": b"",
    "lines": b" a\\b %s *\t\n\n\n",
    "unended": b"a\nb",
    "null": b"a\0b\n",
    "control": b"a\x01\x7f\x81\n",
    "pem": b"-----BEGIN X\n",
    "long": b"a\n" * 5000,
    "a b*": b"a\n",
}


def closed(node):
    """Return code that makes the node's directory count as a closed one of the root file system."""
    return f"closed_folders=' {node.root} ' other_mounts=' '; note_other_mounts() {{ other_mounts=' '; }}"


def test_the_lines_are_those_of_single_paths(node, shell):
    for name, content in CONTENTS.items():
        node.write(f"etc/{name}", "").write_bytes(content)
    (node.root / "etc/link").symlink_to("lines")
    paths = [f"{node.root}/etc/{name}\n" for name in (*CONTENTS, "link", "absent", "absent/below", "lines/below")]
    listed = node.write("list", "".join(f"?{path}" * 9 + path for path in paths))
    code = f"{closed(node)}; statuses <{listed} | grep {node.root}/"
    together = node.run(code, shell)
    singly = "read_arrived() { read -r arrived; }; stat_batch() { :; }; read_short_text() { false; }"
    assert together == node.run(f"{singly}; {code}", shell)
    for name, content in CONTENTS.items():
        assert hashlib.sha256(f"{KEY} {node.root}/etc/{name}\n".encode() + content).hexdigest()[:16] in together


def test_a_batch_keeps_out_of_links_mounts_and_what_others_can_change(node, shell):
    for folder in ("etc", "mount", "open", "theirs"):
        node.write(f"{folder}/a", "")
    (node.root / "link").symlink_to("etc")
    (node.root / "open").chmod(0o777)
    start = f"{closed(node)}; other_mounts=' {node.root}/mount '; chown {NOBODY.pw_uid} {node.root}/theirs"
    said = node.sh(f'{start}; stat_batch {node.root}/*/a {node.root}/absent; printf %s "$batch"', shell)
    assert [line.split()[0] for line in said.splitlines()] == ["/etc", "/etc/a", "/open", "/theirs", "/absent"]


def test_a_path_does_not_wait_for_the_next(node, shell):
    source = '{ printf "/absent\\n/abs"; timeout 60 cat "$work/answered" && echo ent2; }'
    reader = '{ read -r line; echo "$line"; timeout 60 tee "$work/answered" </dev/null; cat; }'
    said = node.sh(f'mkfifo "$work/answered"; {source} | statuses | {reader}', shell)
    assert said == "missing\t/absent\nmissing\t/absent2\n"


def test_the_errors_of_uutils_also_show_that_a_path_is_missing(node, shell):
    node.write("etc/file", "")
    wording = r"s/No such file or directory$/& (os error 2)/; s/Not a directory$/& (os error 20)/"
    node.write("uutils/stat", f'#!/bin/sh\n/usr/bin/stat "$@" 2>&1 | sed "{wording}"\n').chmod(0o755)
    listed = node.write("list", f"{node.root}/etc/absent\n{node.root}/etc/file/below\n")
    said = node.sh(f"PATH={node.root}/uutils:$PATH; {closed(node)}; statuses <{listed}", shell)
    assert {"missing\t/etc/absent", "missing\t/etc/file/below"} <= set(said.splitlines())
