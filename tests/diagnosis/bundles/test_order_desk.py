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
