"""Whatever breaks on a node, the manifest, the screen and the report say what is lost."""

import gzip
import os
import random
import re
import shutil
import subprocess
import time

import pytest

from collectors import collect as collection
from collectors.node import collected_items, program
from collectors.node.item import Prints
from ha_report.errors import PARTIAL
from ha_report.files import bundle_format
from ha_report.reading.read_sources import read_cluster_data
from tests.collectors.collecting import ALL_SHELLS

pytestmark = pytest.mark.long

DIE = "die() { read -r own_pid _ </proc/self/stat; kill -$1 $own_pid; }"
FAULTS = ("killed", "emptied", "emptied on the way", None)
ITEMS = [row for phase, rows in collected_items.PHASES.items() for row in rows if phase != "journal"]
OPTIONS = ("-n", "node01", "-f", "1H", "-d", "--no-report", "--item-timeout", "60")


@pytest.fixture
def patch_program(monkeypatch):
    """Return a function that adds shell code to the node's program, and replaces texts in it."""

    def patch(code="", texts=()):
        def patched(*arguments):
            text = program.program(*arguments).replace("\nmain\n", f"\n{DIE}\n{code}\nmain\n")
            for old, new in dict(texts).items():
                assert old in text
                text = text.replace(old, new)
            return text

        monkeypatch.setattr(collection, "program", patched)

    return patch


@pytest.fixture
def only_items(monkeypatch):
    """Return a function that makes these rows the whole collection, beside the logs."""

    def choose(*rows):
        phases = dict.fromkeys(collected_items.PHASES, ()) | {"status": rows}
        monkeypatch.setattr(collected_items, "PHASES", phases)
        monkeypatch.setattr(collected_items, "ITEMS", {row.file: row for row in rows})

    return choose


def node_of(collect):
    (node,) = bundle_format.load(collect.here / "x").nodes
    return node


def with_fault(row, fault, chance):
    """Return an item that meets a fault; without one, or on the way, it only prints something."""
    command = "echo something"
    if fault == "emptied":
        command = "true"
    elif fault == "killed":
        dying = f"{chance.choice(['', 'echo something; '])}die {chance.choice(['KILL', 'TERM'])}"
        title = re.search(r"\bchecked .* (\| titled \S+)$", row.command)
        assert title or "| titled" not in row.command, f"the pipe of {row.file} would hide a crash"
        command = f"checked eval '{dying}' {title[1]}" if title else dying
    return row._replace(command=command, needs="", slow=False)


@pytest.mark.parametrize("turn", range(len(FAULTS)))
def test_each_item_that_is_killed_or_emptied_is_reported(collect, collect_in_process, only_items, patch_program, turn):
    """In four turns, each item meets each fault.  Emptiness at the source shows only if the item always prints."""
    chance = random.Random(1)  # noqa: S311 - reproducible
    rows = chance.sample(ITEMS, len(ITEMS))
    faults = {row.file: FAULTS[(place + turn) % len(FAULTS)] for place, row in enumerate(rows)}
    only_items(*(with_fault(row, faults[row.file], chance) for row in rows))
    on_the_way = "|".join(f"out/{name}" for name, fault in faults.items() if fault == "emptied on the way")
    # A slow node sends in several batches.  Only the files of the current one have been measured, and are on the way.
    patch_program(
        f'tar() {{ for file; do case $file in {on_the_way}) : >"$box/$file" ;; esac; done; command tar "$@"; }}'
    )
    done = collect_in_process(*OPTIONS, "x")
    may_be_empty = {row.file for row in rows if row.prints == Prints.SOMETIMES}
    lost = {name for name, fault in faults.items() if fault and not (fault == "emptied" and name in may_be_empty)}
    derived = {name for source, names in collected_items.DERIVED.items() if source in lost for name in names}
    node = node_of(collect)
    assert {item.name for item in node.items if item.gap} == lost | derived
    assert all(item.gap in done.output for item in node.items if item.gap)
    assert {item.name for item in node.items_to_retry()} == lost | derived
    assert (done.exit_code, node.state) == (PARTIAL, "partial")  # each turn takes the CIB or a status


@pytest.mark.parametrize(("name", "status"), [("ip_addr.txt", 0), ("cib.xml", PARTIAL), ("crm_mon.txt", PARTIAL)])
def test_only_a_lost_cib_or_status_makes_a_bundle_partial(collect, collect_in_process, only_items, log, name, status):
    only_items(collected_items.ITEMS[name]._replace(command="true", needs=""))
    done = collect_in_process(*OPTIONS, "-l", str(log), "x")
    assert f"node01: {name} lost: its command printed nothing" in done.output
    assert ("node01: incomplete" in done.output, done.exit_code) == (bool(status), status)
    with read_cluster_data([str(collect.here / "x")], None, lambda _: None) as (data, _):
        assert [name in sentence for sentence in data.caveats] == [True] * bool(status)
        assert any(name in sentence for sentence in data.notes) != bool(status)


@pytest.mark.parametrize(("runs", "status"), [(0, PARTIAL), (1, 0)])
@pytest.mark.parametrize("name", ["crm_mon.txt", "cib.xml"])
def test_a_tool_may_fail_only_while_pacemaker_is_stopped(
    collect_in_process, only_items, patch_program, log, name, runs, status
):
    only_items(collected_items.ITEMS[name])
    patch_program(f"runs() {{ return {runs}; }}; crm_mon() {{ return 102; }}; cibadmin() {{ return 102; }}")
    done = collect_in_process(*OPTIONS, "-l", str(log), "x")
    assert ("failed, though Pacemaker is running" in done.output, done.exit_code) == (bool(status), status)


@pytest.mark.parametrize(("runs", "status"), [(0, PARTIAL), (1, 0)])
def test_crm_mon_may_be_missing_only_while_pacemaker_is_stopped(
    collect_in_process, only_items, patch_program, log, runs, status
):
    row = collected_items.ITEMS["crm_mon.txt"]
    only_items(row._replace(command=row.command.replace(" crm_mon", " no_crm_mon")))
    patch_program(f"runs() {{ return {runs}; }}")
    done = collect_in_process(*OPTIONS, "-l", str(log), "x")
    assert ("crm_mon was not found, though" in done.output, done.exit_code) == (bool(status), status)


def test_a_remote_node_needs_a_log_too(collect_in_process, only_items, patch_program):
    only_items()
    remote = "name_process() { process_name=pacemaker-remot; }; is_daemon_here() { true; }"
    patch_program(f"{remote}; log_paths() {{ :; }}; journalctl() {{ :; }}; within() {{ :; }}")
    done = collect_in_process(*OPTIONS, "x")
    assert ("neither a log file nor a journal" in done.output, done.exit_code) == (True, PARTIAL)


@pytest.mark.parametrize(
    ("runs", "has_old_log", "journal", "status"),
    [(0, False, "", PARTIAL), (0, True, "", 0), (0, False, "an entry", 0), (1, False, "", 0)],
)
def test_a_running_cluster_needs_a_log_but_may_be_quiet(
    collect_in_process, only_items, patch_program, log, runs, has_old_log, journal, status
):
    only_items()
    os.utime(log, (time.time() - 86400,) * 2)
    paths = f"log_paths() {{ echo {log if has_old_log else '/nowhere'}; }}"
    patch_program(f"runs() {{ return {runs}; }}; {paths}; journalctl() {{ :; }}; within() {{ echo {journal}; }}")
    done = collect_in_process(*OPTIONS, "x")
    assert ("neither a log file nor a journal" in done.output, done.exit_code) == (bool(status), status)


def test_hidden_processes_do_not_prove_that_the_cluster_is_stopped(
    collect, collect_in_process, only_items, patch_program
):
    only_items(collected_items.ITEMS["RUNNING"], collected_items.ITEMS["STOPPED"])
    patch_program("name_process() { return 1; }")
    done = collect_in_process(*OPTIONS, "x")
    assert bundle_format.load(collect.here / "x").stopped_nodes() == []
    assert "RUNNING, STOPPED lost: the processes of other users are hidden" in done.output


@pytest.mark.parametrize(("grep", "has_gap"), [("", False), ("grep() { return 2; }", True)])
def test_a_file_that_cannot_be_opened_is_not_blamed_on_grep(
    collect, collect_in_process, only_items, patch_program, grep, has_gap
):
    only_items(collected_items.ITEMS["needs.txt"]._replace(command=f"{grep}\nlines_of_files /etc/no-such-file"))
    patch_program("runs() { return 1; }")
    collect_in_process(*OPTIONS, "x")
    assert any("needs GNU grep" in (item.gap or "") for item in node_of(collect).items) == has_gap


def test_a_cluster_that_does_not_become_idle_is_no_gap(collect, collect_in_process, only_items, patch_program):
    only_items()
    patch_program("runs() { return 1; }; crm_resource() { echo --wait; return 124; }")
    done = collect_in_process(*OPTIONS, "--wait", "5", "x")
    (wait,) = (item for item in node_of(collect).items if item.name == "wait.txt")
    assert (done.exit_code, wait.exit_status, wait.gap) == (0, 124, None)


@pytest.mark.parametrize("shell", ALL_SHELLS)
@pytest.mark.parametrize(
    ("command", "status"),
    [
        ("pacemakerd -f", "0"),
        ("pacemakerd --features", "1"),
        ("pacemakerd -$", "1"),
        ("pacemakerd --version", "1"),
        ("pacemaker-controld", "0"),
        ("pacemaker-controld metadata", "1"),
        ("crmd version", "1"),
        ("pacemakerd -f -V", "0"),  # verbose
        ("heartbeat -V", "1"),
        ("corosync -v", "1"),
    ],
)
def test_a_daemon_that_only_describes_itself_is_not_running(node, shell, command, status):
    name = f"daemon{os.getpid()}"  # no other test may take it for a daemon of the cluster
    daemon = node.write(name, "#!/bin/sh\necho started; read -r _\n", 0o755)
    with subprocess.Popen([daemon, *command.split()], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        process.stdout.readline()
        assert node.sh(f"runs {name}; echo $?", shell).strip() == status


def test_a_node_that_does_not_state_its_end_is_partial(collect, collect_in_process, only_items, patch_program):
    only_items()
    patch_program("send_end() { :; }")
    done = collect_in_process(*OPTIONS, "x")
    assert (done.exit_code, node_of(collect).problem) == (PARTIAL, "its program stopped before the end")


def test_a_retry_closes_a_gap(collect, collect_in_process, only_items, patch_program, log):
    only_items()
    patch_program('stat() { case $* in *pacemaker.log*) return 137 ;; esac; command stat "$@"; }')
    done = collect_in_process(*OPTIONS, "-l", str(log), "x")
    assert (done.exit_code, "logs incomplete: stat was ended by signal 9" in done.output) == (PARTIAL, True)
    assert "To fetch the rest, run: ha-report collect --retry x" in done.output
    patch_program()
    assert collect_in_process("--retry", "x", "--no-report").exit_code == 0
    assert (node_of(collect).state, (collect.here / "x/node01/pacemaker.log").read_text()) == (
        "complete",
        log.read_text(),
    )


# ---- programs that die

PROGRAMS = "stat tar dd head tail cat wc sort cut zstd mkdir mv ln touch grep mktemp mkfifo tee".split()
# Dies at one call, or at all calls from that on, and counts the calls.
DYING = """#!/bin/sh
echo >>{calls}
number=0
while read -r _; do number=$((number + 1)); done <{calls}
[ $number -lt {first} ] || [ $number -gt {last} ] || kill -KILL $$
exec {real} "$@"
"""


@pytest.fixture
def sources(tmp_path, only_items, patch_program, monkeypatch):
    """Make a log of two pieces, a compressed one, a journal and scheduler inputs; return what each file must hold."""
    (journal,) = collected_items.JOURNAL
    only_items(collected_items.ITEMS["cib.xml"])
    collected_items.PHASES["journal"] = (journal,)
    collected_items.ITEMS[journal.file] = journal
    now = time.strftime("%Y-%m-%dT%H:%M:%S%z", time.localtime(time.time() - 60))
    lines = "".join(f"{now} node01 app[1]: line {number} {'.' * 100}\n" for number in range(500)).encode()
    files = {
        "a.log": lines,
        "a.log.1.gz": gzip.compress(lines),
        "pengine/pe-input-1": b"<cib/>\n",
        "cib.xml": b"<cib/>\n",
    }
    for name, content in files.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_bytes(content)
    (tmp_path / "ha.cf").write_text(f"logfile {tmp_path}/a.log\n")
    monkeypatch.setattr(collected_items, "FOLDERS", [collected_items.Folder("pengine", f"{tmp_path}/pengine", 9)])
    patch_program(
        f"piece_bytes=32768; cibadmin() {{ cat {tmp_path}/cib.xml; }}; journalctl() {{ case $* in *' -r'*) tac {tmp_path}/a.log ;; *) cat {tmp_path}/a.log ;; esac; }}",
        texts={"/etc/ha.d/ha.cf /etc/logd.cf": f"{tmp_path}/ha.cf", "/var/log/": "/nowhere/"},
    )
    return files | {"journal.log": lines}


@pytest.mark.in_turns
@pytest.mark.parametrize("name", PROGRAMS)
def test_no_program_can_die_and_lose_a_log_in_silence(collect, collect_in_process, sources, tmp_path, name):
    calls, bundle = tmp_path / "calls", collect.here / "x"
    real = shutil.which(name)

    def collect_with_deaths(first, last):
        calls.write_text("")
        shutil.rmtree(bundle, ignore_errors=True)
        (collect.fake / "bin" / name).write_text(DYING.format(calls=calls, first=first, last=last, real=real))
        (collect.fake / "bin" / name).chmod(0o755)
        done = collect_in_process(*OPTIONS, "--no-sanitize", "x")
        files = {file: bundle / "node01" / file for file in sources}
        return done, [file for file, path in files.items() if not path.exists() or path.read_bytes() != sources[file]]

    done, lost = collect_with_deaths(0, 0)
    assert (done.exit_code, lost) == (0, [])
    count = len(calls.read_text())
    assert count
    for first, last in [(1, count * 2), *((number, number) for number in range(1, count + 1))]:
        done, lost = collect_with_deaths(first, last)
        is_named = lost == ["pengine/pe-input-1"] and "pengine/ " in done.output
        assert not lost or done.exit_code or is_named, f"call {first} to {last} of {name} loses {lost}"
