"""A remedy has every step that its other steps rely on, and none that the files make needless."""

import pytest

from ha_report.diagnosis.advice.database_clients import with_client_values
from ha_report.diagnosis.advice.logs_and_checks import unread_log_steps
from ha_report.diagnosis.rules.operations.agent_setup_steps import correction_steps
from ha_report.history.operations.folded_failures import failures
from tests.diagnosis.advice.failed_clusters import failed, printed
from tests.reading.sources import write
from tests.support.cluster_data import data_of, diagnosed

PURGED = failed(
    "ocf:heartbeat:mysql",
    "monitor",
    "Got fatal error 1236 from master when reading data from binary log: 'Could not find first log file name",
)
UNREADABLE = failed("ocf:heartbeat:redis", "start", "Bad file format reading the append only file")
EXITED = failed("ocf:heartbeat:mysql", "start", "MySQL server failed to start (rc=1)", "log=/var/log/mysql/error.log")


def remedy(folder, files):
    return "\n".join(line for finding in diagnosed(write(folder, files)) for line in finding.remedy)


@pytest.mark.parametrize("replica", ["FAILED elm", "Stopped"])
def test_a_replica_is_kept_from_running_while_its_data_is_saved(tmp_path, replica):
    text = remedy(tmp_path, PURGED("Master oak", replica))
    assert text.index("node standby elm") < text.index("move its data aside") < text.index("lift the ban or standby")
    assert "node online elm" not in text


def test_a_primary_is_not_rebuilt(tmp_path):
    assert "fresh backup" not in remedy(tmp_path, PURGED("Master elm", "Slave oak"))


@pytest.mark.parametrize("other", ["Master oak", "Stopped"])
def test_redis_starts_empty_only_beside_a_primary(tmp_path, other):
    text = remedy(tmp_path, UNREADABLE(other, "Stopped"))
    assert ("Save and remove the data files" in text) == (other == "Master oak")
    assert ("asks for the size of the data on oak" in text) == (other == "Master oak")
    assert ("redis-check-aof" in text) == (other == "Stopped")


def test_the_first_fence_device_is_then_used(tmp_path):
    status = (
        "WARNING: no stonith devices and stonith-enabled is not false\n"
        "Current DC: oak - partition with quorum\nNode elm: UNCLEAN (offline)\nOnline: [ oak ]\n"
    )
    text = printed(write(tmp_path, {"pcs_status.txt": status}))
    assert text.index("--list-registered") < text.index("--reboot elm") < text.index("--confirm elm")


@pytest.mark.parametrize(
    ("path", "time", "is_needed"),
    [("mysql/error.log", "02:59:58", False), ("mysql/error.log", "03:10:00", True), ("cups/log", "02:59:58", True)],
)
def test_a_log_is_to_be_read_only_if_the_files_lack_it_for_that_time(tmp_path, path, time, is_needed):
    log = {"elm/service_logs.txt": f"==> /var/log/{path}\n2026-09-14 {time} 0 [Note] Loading tables\n"}
    assert ("Read the server log" in remedy(tmp_path, EXITED("Stopped") | log)) == is_needed
    with data_of(tmp_path) as data:
        assert any(unread_log_steps(data, "app", "elm", failures(data)[0].time_us)) == is_needed


@pytest.mark.parametrize(
    ("agent", "parameters"),
    [("pgsql", {"config": "/etc/pg.conf"}), ("pgsqlms", {"start_opts": "-c config_file=/etc/pg.conf -p 5433"})],
)
def test_postgresql_tests_the_file_that_the_agent_gives_it(agent, parameters):
    assert with_client_values(agent, parameters)["config_option"] == "--config-file=/etc/pg.conf"


@pytest.mark.parametrize("has_configuration", [True, False])
def test_the_configuration_is_to_be_shown_only_if_the_files_lack_it(tmp_path, has_configuration):
    files = EXITED("Stopped")
    if not has_configuration:
        del files["crm.txt"]
    with data_of(write(tmp_path, files)) as data:
        sentences = [step.sentence for step in correction_steps(data, "app", None, "Key was rejected")]
    assert sentences == ([] if has_configuration else ["This shows how app is configured:"])
