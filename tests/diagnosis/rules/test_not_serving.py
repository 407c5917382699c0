"""Services whose monitors pass, although they do not work."""

import pytest

from tests.diagnosis.rules.green_cluster import GreenCluster, processes

pytestmark = pytest.mark.bulk

AT_LIMIT = "role master; maxmemory 8388608; used_memory 9000000; maxmemory_policy noeviction"
HELD_UP = "wsrep_flow_control_active true; wsrep_flow_control_requested true; wsrep_last_committed 5"
FAULTS = {
    "waiting_commit 7 1": "Commits of db on red wait for a synchronous standby",
    "waiting_commit 7 1; suspended 8 walsender": "its WAL sender (pid 8) is suspended",
    "suspended 8 server": "$ kill -CONT 8",
    "result full; connections 97": "has no connection slot left",
    "result silent": "did not answer two status queries",
    AT_LIMIT: "config set maxmemory 12mb",
    "aof_last_write_status err": "it cannot save its data",
    "role master; min_slaves_good_slaves 0": "no replica follows",
    HELD_UP: "Flow control holds up all writes to db: red does not apply them",
    "wsrep_flow_control_active true": "longest wsrep_local_recv_queue",
    "wsrep_ready OFF": "refuses queries",
}
SERVER, WAITING = ("Ss", "/usr/bin/postgres"), ("Ss", "postgres: a a [local] COMMIT waiting for 0/1")
TOO_LOW = [
    "10:04:00.000 UTC [7] DETAIL:  max_connections = 50 is a lower setting than on the primary server, where its value was 90.",
    "10:04:00.000 UTC [7] LOG:  recovery has paused",
]


def server_log(lines):
    return "==> /var/log/postgresql/postgresql-15-main.log\n" + "".join(f"2026-05-04 {line}\n" for line in lines)


@pytest.mark.parametrize(("sample", "words"), FAULTS.items())
def test_only_two_bad_samples_raise_an_alarm(tmp_path, sample, words):
    cluster = GreenCluster(tmp_path)
    screen = cluster.answering(sample, sample).says()
    assert screen.startswith("Running, but")
    assert words in screen
    assert cluster.answering(sample).says().startswith("Nothing is down")
    assert cluster.answering(sample, "result answered").says().startswith("Nothing is down")


@pytest.mark.parametrize(
    "samples",
    [
        ("waiting_commit 7 1", "waiting_commit 7 2"),
        (HELD_UP, f"{HELD_UP}0"),
        ("result full; connections 97", "result full; connections 20"),
        [AT_LIMIT.replace("noeviction", "allkeys-lru")] * 2,
        [AT_LIMIT.replace("master", "slave")] * 2,
        [f"{AT_LIMIT}; mem_not_counted_for_evict 2000000"] * 2,
        ["role master; rdb_last_bgsave_status err; errorstat_OOM 4"] * 2,
        ["role master; maxmemory ²; suspended -1 server"] * 2,
    ],
)
def test_a_server_that_is_only_busy_raises_none(tmp_path, samples):
    assert GreenCluster(tmp_path).answering(*samples).says().startswith("Nothing is down")


def test_the_all_clear_says_what_it_rests_on(tmp_path):
    cluster = GreenCluster(tmp_path)
    assert cluster.says().startswith("Nothing is down, according to Pacemaker's monitors; client access was not tested")
    assert "monitors and a status query to db;" in cluster.answering("result answered").says()
    screen = cluster.answering("result unasked: it has no Unix socket").says()
    assert "monitors; client access was not tested" in screen
    assert "Not looked at: db on red (it has no Unix socket)" in screen


@pytest.mark.parametrize(
    ("sample", "level"), [(AT_LIMIT, "CRITICAL"), ("result silent", "WARNING"), ("replay_paused true", "OK")]
)
def test_the_level_of_a_bundle_follows_the_harm(tmp_path, sample, level):
    line = GreenCluster(tmp_path).answering(sample, sample).says("show", "--format", "nagios")
    assert line.startswith(f"CLUSTER {level}")
    assert "db on red" in line


@pytest.mark.parametrize(("state", "is_stuck"), [("Ts", True), ("Ss", False)])
def test_a_waiting_commit_in_one_list_of_processes_needs_a_reason(tmp_path, state, is_stuck):
    files = processes(SERVER, (state, "postgres: walsender r [local] streaming"), WAITING)
    assert ("Commits of db on red wait" in GreenCluster(tmp_path).having(**files).says()) == is_stuck


@pytest.mark.parametrize(("options", "is_fault"), [("noatime", True), ("noatime,ro", False)])
def test_a_file_system_is_read_only_against_its_options(tmp_path, options, is_fault):
    cluster = GreenCluster(tmp_path, "ocf:heartbeat:Filesystem", parameters=f"directory=/srv/a options={options}")
    cluster.having(
        disks="$ df -h\nFilesystem Size Used Avail Use% Mounted on\n/dev/sdb 9G 1G 8G 11% /srv/a\n\n$ cat /proc/mounts\n/dev/sdb /srv/a ext4 ro,noatime 0 0\n"
    )
    assert ("/srv/a, the file system of db, is read-only on red" in cluster.says()) == is_fault


@pytest.mark.parametrize(("minute", "lasts"), [("04", True), ("02", False)])
def test_refused_connections_count_until_they_cease(tmp_path, minute, lasts):
    log = server_log(f"10:{minute}:5{n}.000 UTC [7] FATAL:  sorry, too many clients already" for n in range(5))
    assert ("no connection slot left" in GreenCluster(tmp_path).having(service_logs=log).says()) == lasts


def test_a_setting_pauses_the_replay_until_the_next_start(tmp_path):
    cluster = GreenCluster(tmp_path)
    assert "max_connections is 50 there, but 90" in cluster.having(service_logs=server_log(TOO_LOW)).says()
    ready = "10:04:30.000 UTC [8] LOG:  database system is ready to accept read-only connections"
    assert "paused" not in cluster.having(service_logs=server_log([*TOO_LOW, ready])).says()


@pytest.mark.parametrize("first", ["waiting_commit 7 1", "result silent", "result full; connections 98"])
def test_a_server_that_ends_up_full_gets_no_all_clear(tmp_path, first):
    assert "no connection slot left" in GreenCluster(tmp_path).answering(first, "result full; connections 97").says()


def test_the_limit_in_the_files_does_not_prove_a_server_full(tmp_path):
    samples = "connections 97; limit_in_files 95; result full", "connections 97; result full"
    screen = GreenCluster(tmp_path).answering(*samples).says()
    assert "has all 95 clients that its configuration allows" in screen
    assert "unless its limit was raised" in screen
    assert "no connection slot left" not in screen
    assert "not serving" not in screen


@pytest.mark.parametrize("rows", [[WAITING], [WAITING] * 5, [("T", "gzip")]])
def test_what_may_be_harmless_in_a_list_of_processes_is_no_alarm(tmp_path, rows):
    assert GreenCluster(tmp_path).having(**processes(SERVER, *rows)).says().startswith("Nothing is down")


@pytest.mark.parametrize(("in_top", "words"), [("T", "Running, but"), ("S", "Nothing is down")])
def test_a_suspended_process_must_be_seen_twice(tmp_path, in_top, words):
    files = processes(SERVER, ("Ts", "postgres: checkpointer"))
    files["sysstats"] = files["sysstats"].replace(" T ", f" {in_top} ")
    assert GreenCluster(tmp_path).having(**files).says().startswith(words)
