"""The reports on a night of faults in replicated databases name each cause, and undo it."""

import tarfile

import pytest

from tests.support.all_cases import each_case
from tests.support.outputs import full_screen, screen

pytestmark = pytest.mark.bulk
FIREWALL = "$ iptables-save\n*filter\n:INPUT ACCEPT [0:0]\n-A INPUT -p tcp -m tcp --dport {} -j DROP\nCOMMIT\n"


def night(*names):
    return each_case(f"database_night/{name}" for name in names)


def screen_with(case, folder, edits):
    """Return the screen after each function of `edits` has rewritten its file."""
    with tarfile.open(case.folder / "bundle.tar.xz") as archive:
        files = {each.name: archive.extractfile(each).read() for each in archive if each.isfile()}
    del files["bundle/manifest.json"]
    for name, edit in edits.items():
        files[f"bundle/{name}"] = edit(files.get(f"bundle/{name}", b"").decode()).encode()
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)
    with case.read(folder) as edited:
        return screen(edited)


@night("01-backend-killed")
def test_a_kill_is_tied_to_the_process_that_the_server_s_own_log_names(case):
    assert 'mkeller ran "kill -9 2513" against a process of' in case.report.headline.sentence
    assert "is not known" not in screen(case)
    assert "cannot stat" not in screen(case)


@night("03-planned-storage")
def test_the_check_in_a_clean_stop_is_no_error(case):
    assert not any("kill -s 0" in finding.title for finding in case.findings)


@night("04-wal-gone")
def test_only_the_standby_is_said_to_lack_the_log(case):
    assert {finding.node for finding in case.findings if "removed" in finding.title} == {"node01"}


@night("06-wal-full")
def test_a_full_volume_is_traced_to_the_owner_of_the_archive(case):
    for words in ("/dbfp/pgwal/pg_wal is full", "archive command failed", "/dbfp/pgarch/arc1 belongs to root"):
        assert words in case.report.headline.sentence
    text = screen(case)
    assert "mkeller changed the owner" in text
    assert text.index("chown postgres:postgres /dbfp/pgarch/arc1") < text.index("sh rebuild-pgsql-node01.sh")


@night("07-standby-tuned-down")
def test_what_changed_is_the_settings_and_not_what_the_server_and_its_agent_write(case):
    text = screen(case)
    assert "postgresql.auto.conf was modified at 19:47:23" in text
    assert "/var/lib/pgsql/tmp was" not in text
    assert "/dbfp/pgarch/arc1/0" not in text


@night("08-connection-leak")
def test_the_holder_of_the_connections_is_named(case):
    text = screen(case)
    assert "192.168.200.101 holds 22 of its 23" in text
    assert "On node01, they belong to /bin/bash /usr/local/bin/report-worker" in text
    assert "pg_terminate_backend(pid) FROM pg_stat_activity WHERE client_addr = $$192.168.200.101$$" in text


@night("09-firewall")
def test_a_routing_rule_on_the_primary_is_found_and_deleted(case):
    text = screen(case)
    assert "a routing rule on node02 blocks port 5432" in text
    assert "mkeller ran sudo ip rule add" in text
    assert "[on node02, makes changes] $ ip rule del priority 32765 type blackhole" in text


@night("09-firewall")
def test_another_rule_of_the_same_priority_is_not_deleted(case, tmp_path):
    rules = "32765:\tfrom all to 10.9.0.0/16 blackhole\n32765:"
    text = screen_with(case, tmp_path, {"node02/ip_route_all.txt": lambda text: text.replace("32765:", rules)})
    assert 'sport 5432 blackhole", but keep the others' in text
    assert "ip rule del" not in text


@night("09-firewall")
@pytest.mark.parametrize(("port", "blocks"), [(5432, True), (80, False)])
def test_a_gap_has_the_firewall_and_the_activity_of_its_primary(case, tmp_path, port, blocks):
    edits = {"node02/ip_route_all.txt": lambda _: "", "node02/firewall.txt": lambda _: FIREWALL.format(port)}
    text = screen_with(case, tmp_path, edits)
    assert ("the firewall on node02 blocks port 5432" in text) == blocks
    assert blocks or "blackhole on node02" in text
    assert "/dbfp/pgwal/pg_wal/0" not in text


@night("10-power-and-hba")
def test_a_line_that_a_reload_rejected_is_corrected_before_the_start(case):
    text = screen(case)
    assert text.index("On node02, correct line 101 of /dbfp/pgdata/data/pg_hba.conf") < text.index("--cleanup")


@night("10-power-and-hba")
def test_a_file_that_was_edited_since_is_not_called_invalid(case, tmp_path):
    text = screen_with(case, tmp_path, {"node02/paths.txt": lambda text: text.replace("1798746804", "1798746850")})
    assert "--cleanup" in text
    assert "correct line" not in text


@night("11-redis-misconf")
def test_a_failed_save_is_told_once_with_the_owner_of_its_directory(case):
    assert "because /var/lib/redis belongs to root" in case.report.headline.sentence
    assert "mkeller changed the owner" in screen(case)
    assert "but it cannot save" not in full_screen(case)


@night("11-redis-misconf")
def test_only_a_recursive_chown_is_undone_recursively(case, tmp_path):
    assert "$ chown -R -h --from=root redis:redis /var/lib/redis" in screen(case)
    text = screen_with(case, tmp_path, {"node02/journal.log": lambda text: text.replace("chown -R", "chown")})
    assert "$ chown redis:redis /var/lib/redis" in text
    assert "--from" not in text
