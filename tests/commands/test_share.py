"""`share`: what the archive and the text have, and what they must not."""

import gzip
import json
import os
import re
import shlex
import shutil
import stat
import subprocess
import sys
import tarfile
from datetime import UTC, datetime
from itertools import product
from pathlib import Path

import pytest

from ha_report import demo
from ha_report.commands import share_summary
from ha_report.files.bundle_format import COMPLETE, OK, ItemRecord, Manifest, NodeRecord, sha256_of
from ha_report.reporting.sharing.neutral_names import neutral_name
from tests.commands.sharing import FAILURE, STARTED, everything_public, members, run, written

pytestmark = pytest.mark.bulk

ROOT = Path(__file__).parents[2]
RESULTS = ["bug-report.map.json", "bug-report.tar.gz", "bug-report.txt"]


@pytest.fixture(autouse=True)
def _in_an_empty_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def headline(*arguments):
    return json.loads(run("show", "--format", "json", *arguments).stdout)["headline"]


def collected(folder, files):
    """Write a bundle of one node with its manifest."""
    items = []
    for name, text in files.items():
        path = Path(written(f"{folder}/kyoto7/{name}", text))
        items.append(ItemRecord(name, OK, 0, path.stat().st_size, sha256_of([path])))
    begin, end = (datetime(2026, 5, 4, hour, tzinfo=UTC) for hour in (1, 11))
    Manifest("1", "acmeprod", begin, end, end, nodes=[NodeRecord("kyoto7", COMPLETE, items=items)]).save(Path(folder))
    written(f"{folder}/description.txt", "\nBy: ha-report 1, as root@kyoto7\n  window:  01:00 to 11:00\n")
    return folder


@pytest.fixture(scope="module")
def outage(tmp_path_factory):
    """The directory with the results for a sample that is named after a customer, and what was printed."""
    folder = tmp_path_factory.mktemp("shared")
    source = shutil.copytree(demo.path("outage"), tmp_path_factory.mktemp("sources") / "acme-ticket")
    result = run("share", source, "-o", folder)
    assert result.exit_code == 0
    return folder, " ".join(result.stdout.split())


def test_no_name_or_address_of_the_site_is_in_the_archive_or_the_text(outage):
    folder, _ = outage
    names = json.loads((folder / "bug-report.map.json").read_text())
    real = [name for table in ("hosts", "users", "clusters", "addresses") for name in names[table]]
    assert {"node01", "oncall", "halab", "192.168.200.50"} <= set(real)
    public = everything_public(folder)
    assert [name for name in (*real, "acme", str(folder.parent), "ha-report-pseudonyms") if name in public] == []


def test_only_the_owner_may_read_the_three_files(outage):
    folder, _ = outage
    assert {path.name: stat.S_IMODE(path.stat().st_mode) for path in folder.iterdir()} == dict.fromkeys(RESULTS, 0o600)
    with tarfile.open(folder / "bug-report.tar.gz") as tar:
        assert {(member.uid, member.uname, member.gname) for member in tar} == {(0, "", "")}


def test_the_page_links_no_file_that_the_archive_lacks(outage):
    with tarfile.open(outage[0] / "bug-report.tar.gz") as tar:
        [page] = [tar.extractfile(member).read().decode() for member in tar if member.name.endswith("index.html")]
    assert "Made by ha-report" in page
    assert [name for name in ("report.json", "events.csv", "postmortem.md") if f'href="{name}"' in page] == []


def test_the_archive_has_the_files_and_the_page_and_gives_the_same_diagnosis(outage):
    archive = outage[0] / "bug-report.tar.gz"
    assert {"index.html", "report.md", "host2/journal.log", "host1/cib.xml"} <= members(archive).keys()
    assert "This archive has no report.json; index.html offers it" in everything_public(outage[0])
    shown = run("show", archive)
    assert (shown.exit_code, shown.stderr) == (0, "")
    assert "rsc1 failed to start on host2" in shown.stdout
    assert "user1 changed the owner" in shown.stdout
    assert "skipped" not in shown.stdout


def test_the_text_is_plain_and_short(outage):
    text = (outage[0] / "bug-report.txt").read_text()
    assert text.startswith("Subject: rsc1 could not start on host2")
    assert re.search(r"\n  Pacemaker +2\.1\.5", text)
    assert re.search(r"\n  kernel +unknown\n", text)
    assert "rsc1[436]: /usr/local/bin/rsc1: 3: cannot create /var/lib/rsc1/started: Permission denied\n" in text
    assert "  primitive rsc1 systemd:rsc1 \\\n" in text
    assert not re.search(r"<details|```|\*\*|^#|\x1b", text, re.MULTILINE)
    assert text.count("\n") < 75


def test_the_user_learns_what_fits_and_what_to_check(outage):
    _, printed = outage
    assert "Fits GitHub (limit: 25 MB). Fits Bugzilla" in printed
    assert "These names stay, as they are words of the software: fence, vip." in printed
    assert "To make it smaller" not in printed


def test_an_archive_beyond_a_limit_gets_advice(monkeypatch):
    monkeypatch.setattr(share_summary, "TRACKERS", [share_summary.Tracker("Tiny", 1000, "1 kB")])
    printed = run("share", written("messages", FAILURE)).stdout
    assert "Too large for Tiny (limit: 1 kB).\n" in printed
    assert "To make it smaller, add --incident N" in printed


def test_an_incident_makes_the_logs_shorter_and_keeps_its_diagnosis():
    run("share", demo.path("morning"), "--incident", "1")
    command = shlex.split(Path("bug-report.txt").read_text().splitlines()[-1])
    hosts = json.loads(Path("bug-report.map.json").read_text())["hosts"]
    expected = json.dumps(headline(demo.path("morning"), "--incident", "1"))
    users = json.loads(Path("bug-report.map.json").read_text())["users"]
    for name, pseudonym in (hosts | users).items():
        expected = expected.replace(name, pseudonym)
    assert json.dumps(headline(*command[2:])) == expected
    assert len(members()["host1/journal.log"]) < 0.9 * (demo.path("morning") / "node01/journal.log").stat().st_size
    assert 0 < sum("pe-input" in name for name in members()) < len([*demo.path("morning").rglob("pe-input-*")])


EARLY = "2026-05-04T02:00:00+00:00 kyoto7 app[7]: early password=Zq8x7Lm2pW user=mreyes\n  at its second line\n"
LATE = "2026-05-04T09:59:00+00:00 kyoto7 app[7]: mreyes sent Zq8x7Lm2pW\n  and more\n"


def test_from_cuts_the_logs_but_what_they_label_stays_masked():
    source = collected("incident", {"journal.log": EARLY + LATE + FAILURE, "old.log": EARLY * 2})
    result = run("share", source, "--from", "2026-05-04 09:00 UTC")
    assert (result.exit_code, result.stderr) == (0, "")
    files = members()
    assert files["host1/journal.log"].startswith(
        b"2026-05-04T09:59:00+00:00 host1 app[7]: user1 sent ******\n  and more\n"
    )
    assert "host1/old.log" not in files
    assert b"window:  2026-05-04 09:00:00+00:00 to" in files["description.txt"]
    shown = run("show", "bug-report.tar.gz")
    assert (shown.exit_code, shown.stderr) == (0, "")


@pytest.mark.long
def test_a_cut_keeps_no_rest_of_an_earlier_message_in_a_large_log():
    message = "2026-05-04T{:02}:{:02}:{:02}+00:00 kyoto7 app[7]: a trace follows\n"
    trace = "".join(f"  at {'shop.cart.' * depth}add(Cart.java)\n" for depth in range(1, 25))
    times = product(range(9), range(60), (0, 20, 40))  # 5 MB: a smaller log is read whole
    early = "".join(message.format(*time) + trace for time in times)
    run("share", written("messages", early + LATE + FAILURE), "--from", "2026-05-04 09:30 UTC")
    assert members()["messages"].startswith(b"2026-05-04T09:59:00")


def test_to_cuts_the_end_of_a_compressed_log():
    later = STARTED.format("2026-05-04T18:00:00+00:00", "ok").replace("proxy", "other")
    run("share", written("messages.gz", gzip.compress((FAILURE + later).encode())), "--to", "2026-05-04 11:00 UTC")
    assert gzip.decompress(members()["messages.gz"]).decode() == FAILURE.replace("kyoto7", "host1")


def test_the_logs_reach_back_as_far_as_the_cause():
    result = run("share", written("messages", EARLY + FAILURE), "--from", "2026-05-04 10:00:01 UTC")
    assert "the logs reach beyond the time that you gave" in result.stderr
    assert members()["messages"].decode() == FAILURE.replace("kyoto7", "host1")


def test_logs_that_are_needed_in_full_are_not_cut():
    result = run("share", written("messages", FAILURE), "--from", "2026-05-04 10:00:01 UTC")
    assert "the logs are not cut" in result.stderr
    assert members()["messages"].decode() == FAILURE.replace("kyoto7", "host1")


def test_what_cannot_be_anonymised_is_left_out_and_named():
    source = collected("incident", {"journal.log": FAILURE, "blackbox": b"\0\1\2kyoto7\0" * 99})
    written("incident/old.map.json", '{"schema": "ha-report-pseudonyms/1", "users": {"mreyes": "user1"}}')
    result = run("share", source)
    assert "left out kyoto7/blackbox: not plain text" in result.stderr
    assert "left out old.map.json: a list of pseudonyms" in result.stderr
    assert not re.search("kyoto7|mreyes", everything_public())
    assert run("show", "bug-report.tar.gz").exit_code == 0


def test_a_bundle_in_an_archive_in_a_directory_becomes_the_top():
    source = collected("acme-bundle", {"journal.log": FAILURE})
    run("analyze", source, "-o", "acme-bundle/acme-report")
    shutil.make_archive("downloads/acme/case-4711", "xztar", ".", source)
    assert run("share", "downloads").exit_code == 0
    assert {"manifest.json", "host1/journal.log"} <= members().keys()
    assert not re.search("kyoto7|acme-|case-4711", everything_public())


def test_a_saved_form_is_shared_as_plain_text_under_a_neutral_name():
    written("home/mreyes/acme kyoto7.log", FAILURE.encode("utf-16"))
    result = run("share", "home/mreyes/acme kyoto7.log", "-p", "licence_?key", "--timezone", "Asia/Tokyo")
    assert result.exit_code == 0
    assert members()["host1.log"].decode() == FAILURE.replace("kyoto7", "host1")
    assert not re.search("kyoto7|acme|mreyes", everything_public())
    assert Path("bug-report.txt").read_text().endswith("bug-report.tar.gz --timezone=Asia/Tokyo\n")


def test_a_pipe_is_shared_together_with_directories_and_their_links():
    written("acme/kyoto7/messages", FAILURE)
    Path("acme/ha-log.txt").symlink_to("kyoto7/messages")
    command = [sys.executable, "-m", "ha_report", "share", "-q", "acme", "-"]
    subprocess.run(command, input=FAILURE.encode(), check=True, env=os.environ | {"PYTHONPATH": str(ROOT)})
    with tarfile.open("bug-report.tar.gz") as tar:
        texts = [
            tar.extractfile(f"bug-report/{name}").read()
            for name in ("stdin", "source/ha-log.txt", "source/host1/messages")
        ]
    assert set(texts) == {FAILURE.replace("kyoto7", "host1").encode()}


def test_the_files_of_another_cluster_are_left_out():
    shutil.copytree(demo.path("nic"), "both/one")
    member = "2026-05-04T10:00:00+00:00 {} pacemaker-controld[950]:  notice: Node {} state is now member\n"
    written("both/other/messages", "".join(member.format(*nodes) for nodes in product(("kyoto7", "kyoto8"), repeat=2)))
    result = run("share", "both", "--cluster", "node01")
    assert "left out other/messages: of another cluster" in result.stderr
    assert "kyoto7" not in everything_public()


@pytest.mark.parametrize(
    ("name", "neutral"),
    [
        ("acme-0471123-pacemaker.log.2.gz", "pacemaker.log.2.gz"),
        ("sosreport-db-a1-2026-05-04-xkcdq.tar.xz", "sosreport-db-a1-2026-05-04.tar.xz"),
        ("acme.txt", "source.txt"),
        ("顧客", "source"),
        ("acme-messages", "2-messages"),
    ],
)
def test_a_source_keeps_only_common_words_and_nodes_in_its_name(name, neutral):
    assert neutral_name(name, ["db-a1.acme.com"], ["messages"]) == neutral


@pytest.mark.parametrize("existing", RESULTS)
def test_a_file_is_replaced_only_with_force(existing):
    written(existing, "mine")
    refused = run("share", written("messages", FAILURE))
    assert (refused.exit_code, Path(existing).read_text()) == (1, "mine")
    assert sorted(path.name for path in Path().iterdir()) == [existing, "messages"]
    said = run("share", "messages", "--force", "--quiet").output
    assert "saved as bug-report.edited-1.txt" in said if existing.endswith(".txt") else said == ""
    assert Path(existing).read_bytes() != b"mine"


def test_a_failure_at_the_last_step_leaves_the_earlier_files(monkeypatch):
    for name in RESULTS:
        written(name, "mine")
    rename = Path.rename

    def fail_for_the_new_map(path, target):
        if path.name == target.name == "bug-report.map.json":
            raise OSError(28, "No space left on device")
        return rename(path, target)

    monkeypatch.setattr(Path, "rename", fail_for_the_new_map)
    assert run("share", written("messages", FAILURE), "-Z").exit_code == 1
    assert {path.name: path.read_text() for path in Path().iterdir()} == dict.fromkeys(RESULTS, "mine") | {
        "messages": FAILURE,
        "bug-report.edited-1.txt": "mine",
    }


@pytest.mark.parametrize(
    ("arguments", "status", "message"),
    [
        (["log.txt", "-o", "log", "-Z"], 1, "is among the sources"),
        (["log.txt", "-o", "log.txt/new/report"], 1, "log.txt is a file, not a directory"),
        (["log.txt", "-o", "out.tar.xz"], 2, "without a suffix, or with .tar.gz"),
        (["log.txt", "--incident", "7"], 1, "There is no incident 7"),
        (["log.txt", "--from", "2026-06-01"], 1, "no lines of that time"),
        (["nowhere"], 1, "no such file"),
    ],
)
def test_a_mistake_writes_nothing(arguments, status, message):
    written("log.txt", FAILURE)
    result = run("share", *arguments)
    assert result.exit_code == status
    assert message in result.stderr
    assert [(path.name, path.read_text()) for path in Path().iterdir()] == [("log.txt", FAILURE)]


@pytest.mark.parametrize("command", [["share", "messages"], ["redact", "messages", "clean"], ["collect", "--dry-run"]])
def test_a_secret_pattern_that_is_no_regular_expression_is_a_usage_error(command):
    written("messages", FAILURE)
    result = run(*command, "-p", "pin(")
    assert result.exit_code == 2
    assert "this is not a regular expression: missing )" in result.stderr
    assert [path.name for path in Path().iterdir()] == ["messages"]


def test_a_destination_that_cannot_be_written_is_refused_before_the_sources_are_read():
    result = run("share", "nowhere", "-o", "/proc/public/report")
    assert (result.exit_code, "/proc/public/report.tar.gz" in result.stderr) == (1, True)


def test_a_name_that_ends_with_a_slash_is_a_new_directory():
    assert run("share", written("messages", FAILURE), "-o", "public/").exit_code == 0
    assert sorted(path.name for path in Path("public").iterdir()) == RESULTS


def test_the_results_cannot_go_to_standard_output():
    result = run("share", written("messages", FAILURE), "-o", "-")
    assert result.exit_code == 2
    assert 'does not start with "-"' in result.stderr


def test_a_private_name_for_the_results_is_pointed_out():
    result = run("share", written("messages", FAILURE), "-o", "kyoto7-down.tar.gz")
    assert "kyoto7-down has a real name in it" in result.stderr


def test_the_manifest_does_not_name_a_node_in_what_was_masked():
    change = "/cib/configuration/resources/primitive[@id='f']/instance_attributes[@id='i']/nvpair[@id='kyoto7-falcon-passwd']"
    log = f"{FAILURE}2026-05-04T10:00:02+00:00 kyoto7 pacemaker-based[9]: info: +  {change}:  @value=Zq8x7Lm2pW\n"
    collected("in", {"pacemaker.log": log})
    run("share", "in", "--hide", "falcon")
    run("redact", "in", "out", "--hide", "falcon")
    for text in (everything_public(), Path("out/manifest.json").read_text(), Path("out/redaction.json").read_text()):
        assert '"host1-word1-passwd"' in text
        assert "kyoto7" not in text


def test_the_names_of_groups_and_clones_are_among_those_that_stay():
    resources = (
        '<clone id="cl_falcon"><group id="g_web"><primitive id="proxy" class="lsb" type="nginx"/></group></clone>'
    )
    written("in/cib.xml", f'<cib epoch="1"><configuration><resources>{resources}</resources></configuration></cib>')
    written("in/log", FAILURE)
    assert "words of the software: proxy, g_web." in " ".join(run("share", "in").stdout.split())


def test_a_path_named_share_is_still_shown():
    written("share", FAILURE)
    result = run("share")
    assert "Showing the path 'share'" in result.stderr
    assert "licence has expired" in result.stdout


def test_the_versions_that_collect_gets_are_given_by_node_only_where_they_differ():
    system = (
        '$ uname -a\nLinux kyoto7 6.1.0-9-amd64 #1 SMP\n\n$ cat /etc/os-release\nPRETTY_NAME="Debian GNU/Linux 12"\n'
    )
    programs = "\n$ corosync -v\nCorosync Cluster Engine, version '3.1.9'\n"
    packages = "pacemaker\t2.1.5-1\nresource-agents\t1:4.12.0-2\n"
    configuration = "primitive proxy ocf:heartbeat:nginx\nproperty stonith-enabled=true\n"
    files = {
        "journal.log": FAILURE,
        "sysinfo.txt": system + programs,
        "versions.txt": packages,
        "crm.conf": configuration,
    }
    line = "Versions: Pacemaker 2.1.5-1; corosync 3.1.9; resource-agents 1:4.12.0-2; distribution Debian GNU/Linux 12; kernel 6.1.0-9-amd64\n"
    assert line in run("show", "--format", "markdown", collected("incident", files)).stdout
    shutil.copytree(demo.path("nic"), "nic")
    versions = Path("nic/node02/versions.txt")
    versions.write_text(versions.read_text().replace("4.12.0-2", "4.12.0-3"))
    report = run("show", "--format", "markdown", "nic").stdout
    assert "corosync 3.1.7-1+deb12u2; resource-agents 1:4.12.0-2 on node01, 1:4.12.0-3 on node02;" in report
    versions.unlink()
    assert (
        "resource-agents 1:4.12.0-2 on node01, unknown on node02;" in run("show", "--format", "markdown", "nic").stdout
    )


@pytest.mark.parametrize(
    ("agent", "package"),
    [
        ("stonith:fence_vmware_rest", "fence-agents-vmware-rest 4.10-1"),
        ("stonith:fence_sbd", "fence-agents unknown"),
        ("systemd:haproxy", "haproxy 2.6-1"),
        ("lsb:proxy", "lsb:proxy unknown"),
    ],
)
def test_the_package_of_the_failing_agent_is_named(agent, package):
    written("in/messages", FAILURE)
    written("in/crm.conf", f"primitive proxy {agent}\nproperty stonith-enabled=true\n")
    written("in/packages", "pacemaker\t2.1.5-1\nfence-agents-vmware-rest\t4.10-1\nhaproxy\t2.6-1\n")
    assert f"; {package}; distribution unknown" in run("show", "--format", "markdown", "in").stdout
