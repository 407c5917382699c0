"""In a lab's order desk, `show` names the cause of each incident."""

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk
CASES = ROOT / "tests/data/order_desk"
CAUSES = {
    "01-planned-standby": ("Nothing failed", "mika put node01 in standby"),
    "02-redis-crash": ("cache failed", "crashed with SIGSEGV"),
    "03-nginx-typo": ("web could not start", 'unknown directive "client_max_bodysize"'),
    "04-stop-hangs": ("orders could not stop on node02", "taking the export lock"),
    "05-power-loss": ("node01 went silent", "lost power"),
    "06-port-taken": ("orders could not start on node01", "port 8080 is already in use by python3"),
    "07-link-loss": ("node01 and node02 lost contact", "in the network"),
    "08-fence-disabled": ("node02 went silent", "the fence device fence was disabled"),
    "09-wrong-stop": ("orders_fs, which must run first, is disabled", "mika stopped orders_fs"),
    "10-spool-full": ("orders could not start on node01", "No space left on device"),
    "11-maintenance-forgotten": ("the cluster is in maintenance", "systemctl stop redis-server"),
    "12-addr-flush": ("node01 has no interface in 192.168.200.0/24", "ip addr flush dev eth1"),
    "14-planned-maintenance": ("Nothing failed", "mika put the cluster in maintenance mode"),
}


def show(case, *options):
    result = CliRunner().invoke(main, ["show", str(CASES / case / "in"), *options], catch_exceptions=False)
    return " ".join(result.stdout.split())


@pytest.mark.parametrize("case", CAUSES)
def test_the_cause_is_named(case):
    shown = show(case)
    assert [words for words in CAUSES[case] if words not in shown] == []


@pytest.mark.parametrize("case", ["10-spool-full", "12-addr-flush"])
def test_after_a_failover_the_lack_of_a_spare_is_about_the_next_one(case):
    assert "It now runs on node02, and has no node left to fail over to" in show(case, "--all")


@pytest.mark.parametrize("case", ["04-stop-hangs", "08-fence-disabled"])
def test_a_short_fence_delay_does_not_explain_a_long_wait(case):
    shown = show(case)
    assert "waiting for fencing" in shown
    assert "pcmk_delay_max" not in shown


def test_a_process_that_outlived_the_stop_needs_no_other_port():
    shown = show("13-nginx-hang")
    assert "nginx (pid 12125) is probably left over from the last run of web on node02" in shown
    assert "another port" not in shown


def test_a_foreign_process_is_no_leftover():
    assert "Stop python3 (pid 4533) on node01, or give it another port" in show("06-port-taken")


def test_a_long_last_message_of_an_agent_is_cut(tmp_path):
    flags = " ".join(f"--with-module-{number}" for number in range(100))
    (tmp_path / "messages").write_text(
        f"2026-12-30T02:26:20+00:00 node02 nginx(web)[190]: INFO: build configuration: {flags}\n"
        "2026-12-30T02:26:40+00:00 node02 pacemaker-controld[131]: error: Result of monitor operation for web"
        " on node02: Timed Out after 20s (Resource agent did not complete within 20s)\n"
    )
    shown = " ".join(CliRunner().invoke(main, ["show", str(tmp_path)], catch_exceptions=False).stdout.split())
    assert "last messages: build configuration: --with-module-0" in shown
    assert "--with-module-20" not in shown
