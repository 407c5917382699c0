"""The node program saves work without changing what it sends."""

import hashlib
import os
import subprocess
import time

import pytest

from collectors.node.program import discovery_program, with_block_reads
from tests.collectors.collecting import ALL_SHELLS
from tests.collectors.node.fake_node import FAILED, ago, needs_root

pytestmark = pytest.mark.bulk

SYSTEMCTL = """systemctl() {
    echo call >>"$work/calls"
    while [ "$1" != -- ]; do shift; done
    while shift && [ $# != 0 ]; do
        case $1 in *@*) return 1 ;; esac
        echo LoadState=loaded; echo "User=of-${1%.service}"; [ $# = 1 ] || echo
    done
}"""


def write_cib(node, names, status=""):
    resources = (
        f'<primitive id="{name}" class="systemd" type="{name}">\n'
        f'<nvpair name="file" value="{node.root}/{name}"/>\n</primitive>\n'
        for name in names
    )
    node.write("work/cib.xml", f"{''.join(resources)}<status>\n{status}\n")


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_a_remembered_function_runs_once(node, shell):
    code = 'memory=$work/m; f() { echo ran >>"$work/calls"; echo a; }; remembered f; remembered f; cat "$work/calls"'
    assert node.sh(code, shell).split() == ["a", "a", "ran"]


def test_an_output_that_its_reader_cut_short_is_not_remembered(node):
    code = "memory=$work/m; f() { seq 200000; }; remembered f | head -n 1; remembered f | tail -n 1"
    assert node.sh(code).split() == ["1", "200000"]


@pytest.mark.parametrize("shell", ALL_SHELLS)
@pytest.mark.parametrize(("units", "calls"), [("a b c", 1), ("a b@ c", 4)], ids=["all known", "one refused"])
def test_systemd_is_asked_for_all_units_at_once(node, shell, units, calls):
    (node.root / "run/systemd/system").mkdir(parents=True)
    write_cib(node, units.split())
    said = node.sh(f"{SYSTEMCTL}; agents >/dev/null; unit_needs c.service User; unit_needs a User", shell)
    assert said.split() == ["User=of-c", "User=of-a"]
    assert (node.root / "work/calls").read_text().count("call") == calls


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_an_unconcerned_resource_is_examined_only_if_it_has_failed_meanwhile(node, shell):
    write_cib(node, ["idle", "idle2", "r"], FAILED)
    assert node.sh("unconcerned='idle r'; note_resources; parameter_paths", shell).split() == ["/idle2", "/r"]


@pytest.mark.parametrize("shell", ALL_SHELLS)
@pytest.mark.parametrize("mark", ["cgroup:0::/system.slice/idle.service", "environ:OCF_RESOURCE_INSTANCE=idle"])
def test_of_an_unconcerned_resource_only_the_processes_are_recorded(node, shell, mark):
    write_cib(node, ["idle", "r"], FAILED)
    marks = f'marks_of_processes() {{ echo /proc/$$/{mark}; grep -H "" /proc/$$/stat; }}'
    pid, *rows = node.sh(f"{marks}; echo $$; unconcerned=idle; note_resources; needs", shell).splitlines()
    assert [row.split()[:3] for row in rows if "\tidle\t" in row] == [["process", "idle", pid]]


def test_the_paths_of_a_failed_resource_come_first(node):
    write_cib(node, ["a", "b", "r"], FAILED)
    assert node.sh("max_paths=1; service_paths").startswith("missing\t/r\n")


@pytest.mark.parametrize("outside", [None, 9000, -9000])
def test_a_long_excerpt_keeps_to_the_window(node, outside):
    inside = [f"{ago(60)} hit {number}\n" for number in range(300)]
    lines = [*inside, f"{ago(outside)} hit\n"] if outside else inside
    log = node.write("a.log", "".join(sorted(lines, key=lambda line: line[:19])))
    os.utime(log, (time.time() - min(outside or 0, 0),) * 2)
    assert node.sh(f"recent_lines hit 999 {log}") == "".join(inside)


@needs_root
def test_a_folder_that_others_can_replace_is_not_learnt_as_closed(node):
    for name in ("closed/a", "open/below/a"):
        node.write(name, "")
    (node.root / "open").chmod(0o777)
    reach = f"for name in closed open open/below; do reach {node.root}/$name/a; done"
    assert node.sh(f"closed_folders=' {node.root} '; {reach}; echo $closed_folders").split() == ["/closed"]


def test_ocf_agents_are_listed_before_systemd_is_asked_as_it_may_hang(node):
    (node.root / "run/systemd/system").mkdir(parents=True)
    node.write(
        "work/cib.xml", '<primitive class="systemd" type="a"/>\n<primitive class="ocf" provider="b" type="c"/>\n'
    )
    said = node.sh("exec 7>&1; systemctl() { echo asked >&7; }; agents")
    assert said.splitlines()[:2] == ["ocf:b:c missing", "asked"]


@pytest.mark.parametrize(("age_s", "paths"), [(60, ["/r"]), (2 * 86400, [])])
def test_an_old_failure_does_not_get_an_unconcerned_resource_examined(node, age_s, paths):
    write_cib(node, ["r"], FAILED.replace("/>", f' last-rc-change="{int(time.time()) - age_s}"/>'))
    assert node.sh("unconcerned=r; note_resources; parameter_paths").split() == paths


def test_a_remembered_function_that_hangs_holds_up_no_other_caller(node):
    assert node.sh('memory=$work/m; f() { echo a; }; claim "$memory.f"; remembered f; remembered f').split() == [
        "a",
        "a",
    ]


@pytest.mark.parametrize("dd", ["", "dd() { return 1; }\n"], ids=["dd", "no such option"])
def test_bash_defines_the_same_functions_from_blocks(dd):
    def functions(text):
        return subprocess.run(["bash", "--posix", "-s"], input=text, text=True, check=True, capture_output=True).stdout

    text = dd + discovery_program().removesuffix("main\n") + "declare -f\n"
    assert with_block_reads(text) != text
    assert functions(with_block_reads(text)) == functions(text) != ""


@pytest.mark.parametrize("shell", ALL_SHELLS)
@pytest.mark.parametrize(
    ("text", "said"),
    [("a\\n b/c\\nd\\n", "ran\n b/c\nd\n"), ("a\\nb/c", "ran\nb/c\n"), ("a\\nb\\n", ""), ("", "")],
    ids=["in the middle", "in an unfinished line", "nowhere", "no input"],
)
def test_a_filter_is_started_only_at_the_first_line_with_its_text(node, shell, text, said):
    assert node.sh(f"f() {{ echo \"$1\"; cat; }}; printf '{text}' | from_first / f ran", shell) == said


def counted(program):
    """Return shell code after which each call of `program` adds its name to $work/calls, even where `work` is empty."""
    return f'calls=$work/calls; {program}() {{ echo {program} >>"$calls"; command {program} "$@"; }}; '


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_only_the_files_of_a_rotated_log_are_sorted(node, shell):
    first, second = node.write("a.log", "a\n"), node.write("b.log", "b\n")
    code = f': >"$work/calls"; {counted("sort")} (log_facts "{first}\n{second}") | cut -d " " -f 1,5; cat "$work/calls"'
    assert node.sh(code, shell).splitlines() == ["1 /a.log", "2 /b.log"]
    os.utime(node.write("a.log.1", "older\n"), (time.time() - 60,) * 2)
    assert node.sh(code, shell).splitlines() == ["1 /a.log.1", "1 /a.log", "2 /b.log", "sort"]


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_the_shell_reads_a_configuration_of_the_usual_size_itself(node, shell):
    path = node.write("etc/a.conf", "# a comment of the kind that packages have\n" * 150)
    code = f'checksum_key=ab; {counted("head")} echo {path} | statuses | grep a.conf; cat "$work/calls" 2>/dev/null'
    status, content = node.sh(f"closed_folders=' {node.root} {node.root}/etc '; {code}", shell).splitlines()
    assert hashlib.sha256(f"ab {path}\n{path.read_text()}".encode()).hexdigest()[:16] in status
    assert content == "content\ttext\t/etc/a.conf"


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_the_mounts_are_sorted_by_how_they_may_hang(node, shell):
    table = "'/dev/a / xfs rw 0 0' 'nas:/a /srv/a nfs4 rw 0 0' 'auto /net autofs rw 0 0' '/dev/b /san gfs2 rw 0 0'"
    code = f'sort_out_mounts {table}; echo "$remote_folders,$automatic_folders,$shared_folders,$other_mounts"'
    assert node.sh(code, shell) == " /srv/a, /net, /san, /srv/a /net /san \n"


def test_the_work_on_rotated_files_grows_no_faster_than_their_number(node):
    def traced_bytes(count):
        log = node.write(f"{count}/a.log", "")
        for number in range(count):
            os.utime(node.write(f"{count}/a.log.{number}", ""), (0, 0))
        trace = node.root / f"{count}/trace"
        node.sh(f"old_folders=''; (exec 7>{trace}; BASH_XTRACEFD=7; set -x; log_facts {log})", ["bash", "--posix"])
        return trace.stat().st_size

    assert traced_bytes(200) < 2.2 * traced_bytes(100)


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_only_words_with_a_leading_slash_are_taken_apart_as_paths(node, shell):
    code = 'path_of_word() { echo "$2"; false; }; echo start with /etc/a.conf or b/c | like_configurations'
    assert node.sh(code, shell) == "/etc/a.conf\n"


def test_the_text_for_a_checksum_is_not_written_to_a_file(node):
    """Up to version 5.0, bash writes each here-document to a temporary file."""
    path = node.write("etc/server.key", "-----BEGIN PRIVATE KEY-----\n", 0o600)
    node.write(
        "bin/sha256sum",
        f"#!/bin/sh\nstat -L -c %F /dev/stdin >>{node.root}/inputs\ncat >/dev/null; echo 0123456\n",
        0o755,
    )
    code = f"""BASH_COMPAT=50 checksum_key=ab closed_folders=' {node.root} {node.root}/etc '
    echo {path} | statuses >/dev/null; cat {node.root}/inputs"""
    assert node.sh(code, ["bash", "--posix"], path=f"{node.root}/bin:$PATH").splitlines() == ["fifo", "fifo"]
