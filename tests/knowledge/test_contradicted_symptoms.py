"""What a row claims is held against the facts: contradict the fact, and the cause is no longer certain."""

import random
from datetime import UTC, datetime

import pytest

from ha_report.knowledge.base import symptoms
from ha_report.results.finding_wording import Aspect
from parsers.logs.line_headers import LineReader
from tests.support.cluster_data import diagnosed, set_date
from tests.support.each_row import by_id, for_each

pytestmark = pytest.mark.bulk

FAILED_S = int(datetime(2026, 11, 23, 2, 5, 30, tzinfo=UTC).timestamp())
# The examples of these rows name no port, so no fact could contradict them.
WITH_PORT = {
    "agent-port-taken": "bind to 0.0.0.0:8080 failed: Address already in use",
    "postgresql-port-taken": "Is another postmaster already running on port 8080?",
}
# One of its messages states the cause and the other the port, so neither is both certain and open to contradiction.
UNTESTABLE = "mysql-port-taken"
ROOT_MOUNT = "# ha-report: mounts\n/dev/vda1 / ext4 rw 0 0\n"


def examined(folder, agent, said, files=(), more=""):
    """Return the finding on a start that fails on node02 with a message."""
    node = folder / "node02"
    node.mkdir(parents=True)
    (folder / "node01").mkdir()
    probed = "pacemaker-controld[9]:  notice: Result of probe operation for books on node01: not running"
    (folder / "node01/messages").write_text(f"2026-11-23T02:05:00+00:00 node01 {probed}\n")
    (node / "crm_configure.txt").write_text(f"node 1: node01\nnode 2: node02\nprimitive books {agent}\n{more}")
    result = f"Result of start operation for books on node02: error ({said})"
    (node / "messages").write_text(f"2026-11-23T02:05:30+00:00 node02 pacemaker-controld[9]:  notice: {result}\n")
    for name, text in dict(files).items():
        (node / name).write_text(text)
    set_date(folder)
    return next(finding for finding in diagnosed(folder) if finding.resource == "books")


def existing(path, changed_s, owner="root", mode="drwxr-xr-x"):
    """Return paths.txt with a path and the folders above it."""
    above = [path[:end] for end in range(1, len(path)) if path[end] == "/"]
    rows = [*(("drwxr-xr-x", "root", each) for each in above), (mode, owner, path)]
    lines = (f"{mode}\tuid=9({who})\tgid=9({who})\t1\t{changed_s}\t-\t-\t{name}\n" for mode, who, name in rows)
    return "# ha-report: paths\n" + "".join(lines)


def account(name, uid):
    return f"# ha-report: accounts\n{name}\tuid={uid}({name}) gid={uid}({name}) groups={uid}({name})\n"


def df(percent):
    return f"$ df -h\nFilesystem      Size  Used Avail Use% Mounted on\n/dev/vda1  20G  9G  9G  {percent}% /\n"


def memory(available):
    return {"sysstats.txt": f"==> /proc/meminfo <==\nMemTotal: 8000000 kB\nMemAvailable: {available} kB\n"}


def facts(test, subject, chance):
    """Return files that agree with the claim of a test, and files that contradict it."""
    if test == "parameter_unset":
        return {}, {
            "crm_configure.txt": f"node 1: node01\nnode 2: node02\nprimitive books ocf:shop:tally params {subject}=a\n"
        }
    if test == "port_taken":
        head = "Netid State Recv-Q Send-Q Local Address:Port Peer Address:Port Process\n"
        row = 'tcp LISTEN 0 0 0.0.0.0:{} 0.0.0.0:* users:(("other",pid=7,fd=3))\n'
        return {"sockets.txt": head + row.format(subject)}, {"sockets.txt": head + row.format(22)}
    if test == "program_missing" and not subject.startswith("/"):
        return {}, {"paths.txt": existing(f"/usr/sbin/{subject}", FAILED_S, mode="-rwxr-xr-x")}
    if test in ("path_missing", "program_missing"):
        changed_s = FAILED_S + chance.choice((-1, 1)) * chance.randrange(60, 86_400)
        there = {"paths.txt": existing(subject, changed_s), "mounts.txt": ROOT_MOUNT}
        return {"paths.txt": f"# ha-report: paths\nmissing\t{subject}\n"}, there
    if test == "account_missing":
        there = {"accounts.txt": account(subject, chance.randrange(100, 999))}
        peer = {"../node01/accounts.txt": there["accounts.txt"]}
        return {"accounts.txt": f"# ha-report: accounts\n{subject}\tmissing\n", **peer}, there | peer
    if test == "unit_missing":
        others = "# ha-report: unit-files\ncron.service enabled enabled\n"
        return {"unit_files.txt": others}, {"unit_files.txt": f"{others}{subject}.service disabled enabled\n"}
    return {"disks.txt": df(100)}, {"disks.txt": df(chance.randrange(1, 85))}


@for_each([row for row in symptoms() if row.test and row.id != UNTESTABLE and "stonith" not in row.agents[0]], by_id)
def test_a_certain_cause_is_no_longer_certain_if_its_fact_is_contradicted(row, tmp_path):
    match = row.search(WITH_PORT.get(row.id) or LineReader().read(row.examples[0]).message)
    whole = {"no_space": "/srv/spool/queue: {}", "port_taken": "{}: Address already in use"}
    said = whole.get(row.test, "{}").format(match[0])
    subject = next(
        (value for name, value in match.groupdict().items() if value and f"{{{name}" in row.subject), row.subject
    )
    if subject == "{port}":
        said, subject = match.string, "8080"
    agent = row.agents[0].replace("ocf:*", "ocf:shop:tally").replace("*", subject)
    agreeing, contradicting = facts(row.test, subject, random.Random(row.id))  # noqa: S311
    before = examined(tmp_path / "agrees", agent, said, agreeing)
    after = examined(tmp_path / "contradicts", agent, said, contradicting)
    assert (before.symptom, before.confidence) == (row.id, "certain")
    assert after.confidence != "certain"


def no_datadir(folder, changed_s, mounts=ROOT_MOUNT):
    files = {"paths.txt": existing("/srv/db", changed_s), "mounts.txt": mounts}
    return examined(folder, "ocf:heartbeat:mysql", "Datadir /srv/db doesn't exist", files)


def sentences(finding, aspect):
    return " ".join(part.sentence for part in finding.wording.parts if part.aspect is aspect)


def test_a_path_that_was_there_all_the_time_is_ruled_out_as_missing(tmp_path):
    finding = no_datadir(tmp_path, FAILED_S - 3600)
    assert "does not exist" not in finding.title
    assert "rule out that the data directory /srv/db does not exist" in sentences(finding, Aspect.RULED_OUT)


@pytest.mark.parametrize(
    ("changed_s", "mounts"),
    [(FAILED_S + 60, ROOT_MOUNT), (FAILED_S - 3600, ROOT_MOUNT + "/dev/vdb /srv ext4 rw 0 0\n")],
    ids=["created since", "perhaps mounted since"],
)
def test_a_path_that_may_have_come_later_rules_nothing_out(tmp_path, changed_s, mounts):
    finding = no_datadir(tmp_path, changed_s, mounts)
    assert (finding.confidence, "does not exist" in finding.title) == ("likely", True)
    assert "may have been added since" in sentences(finding, Aspect.CAUSE)


def test_a_user_of_the_same_name_does_not_contradict_a_missing_group(tmp_path):
    files = {"accounts.txt": account("mysql", 27)}
    assert examined(tmp_path, "ocf:heartbeat:mysql", "Group mysql doesn't exist", files).confidence == "certain"


@pytest.mark.parametrize(("available", "is_ruled_out"), [(7_000_000, True), (90_000, False)])
def test_free_memory_rules_out_that_the_node_has_none(tmp_path, available, is_ruled_out):
    finding = examined(tmp_path, "ocf:shop:tally", "mmap: Cannot allocate memory", memory(available))
    assert (finding.symptom, finding.confidence != "certain") == ("agent-no-memory", True)
    assert ("out of memory" in sentences(finding, Aspect.RULED_OUT)) is is_ruled_out


def test_the_kernel_proves_that_memory_ran_out_although_it_is_free_again(tmp_path):
    killed = "2026-11-23T02:05:29+00:00 node02 kernel: Out of memory: Killed process 812 (java)\n"
    files = {**memory(7_000_000), "syslog": killed}
    finding = examined(tmp_path, "ocf:shop:tally", "mmap: Cannot allocate memory", files)
    assert (finding.confidence, "not enough memory" in finding.title) == ("certain", True)


@pytest.mark.parametrize(
    ("said", "symptom"),
    [
        ("java: No such file or directory", None),
        ("Unit other.service not found.", None),
        ("Failed to start app.service: Unit other.service not found.", "service-not-installed"),
        ("app: No such file or directory", "service-not-installed"),
    ],
)
def test_a_missing_unit_is_that_of_the_resource_or_one_that_it_requires(tmp_path, said, symptom):
    assert examined(tmp_path, "systemd:app", said).symptom == symptom


@pytest.mark.parametrize(
    ("found", "setting"),
    [
        ("master-max -le 2, but found unset", "promotable true"),
        ("master-max -le 2, but found 3", "master-max 1"),
        ("clone-max -le 2, but found 3", "clone-max 2"),
    ],
)
def test_the_limit_of_drbd_is_never_set_as_two_primaries(tmp_path, found, setting):
    said = f"meta parameter misconfigured, expected {found}."
    finding = examined(tmp_path, "ocf:linbit:drbd", said, more="clone both books\n")
    assert f"$ crm resource meta both set {setting}" in finding.remedy


@pytest.mark.parametrize(("other_uid", "changes_owner"), [(27, True), (112, False)])
def test_shared_storage_gets_no_new_owner_while_the_user_ids_differ(tmp_path, other_uid, changes_owner):
    files = {
        "../node01/accounts.txt": account("mysql", other_uid),
        "accounts.txt": account("mysql", 27),
        "paths.txt": existing("/srv/db/mysql", 1, "root", "drwx------"),
        "mounts.txt": ROOT_MOUNT + "/dev/vdb /srv/db ext4 rw 0 0\n",
    }
    storage = "primitive disk ocf:heartbeat:Filesystem params device=/dev/vdb directory=/srv/db fstype=ext4\n"
    agent, said = "ocf:heartbeat:mysql params user=mysql", "Directory /srv/db/mysql is not writable by mysql"
    finding = examined(tmp_path, agent, said, files, f"{storage}group all disk books\n")
    assert any(step.startswith("$ chown") for step in finding.remedy) is changes_owner
    assert any("Do not change the owner" in step for step in finding.remedy) is not changes_owner
