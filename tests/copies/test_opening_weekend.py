"""The reports on a lab's replicated databases agree with the truth.md of each."""

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.paths import ROOT


@pytest.mark.parametrize(
    ("case", "true", "false"),
    [
        ("r4-replicaof", "Was down: redis-clone, for 23 s to 36 s", "nothing failed"),  # a client measured 32 s
        ("r2-lua-loop", "failed its monitor, as a long-running script blocked the server", "do not show why"),
        ("p3-slot-then-kill", "node02: one of its processes was killed by signal 9", "says: replication slot"),
        ("p3-slot-then-kill", "Once the primary is back, check that node01 follows it", "/base/16386/"),
        ("g1-inconsistent", "Impact galera is promoted on node02", "Impact galera is promoted on node01"),
        ("g2-sst-port", "port 4444 is already in use by python3", "lsblk"),
        ("g3-cold-standby", "Interrupted on request: galera-clone, twice, for 66 s to 70 s", "Interrupted: galera"),
        ("p4-hba", "rm /var/lib/pgsql/tmp/PGSQL.lock", "$ pg_controldata"),
        ("p4-hba", "2.6 min spent stopping, 3.9 s spent promoting", "still recovering from a crash"),
        ("g4-redo-log", "put each node's own file back", "none is marked as safe"),
        ("p1-healthy", "Nothing is down", "/pgarch/arc1/0"),
    ],
)
def test_the_report_agrees_with_what_happened(case, true, false):
    bundle = ROOT / "tests/data/opening_weekend" / case / "in/bundle.tar.xz"
    result = CliRunner().invoke(main, ["show", "--all", str(bundle)], catch_exceptions=False)
    text = " ".join(result.stdout.split())
    assert true in text
    assert false not in text
