"""The reports on a lab's replicated databases agree with the truth.md of each."""

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.paths import ROOT


@pytest.mark.parametrize(
    ("case", "true", "false"),
    [
        ("g-rsync", "needs rsync, which is missing on node02", "mysqld.log, gives the reason"),
        ("g-rsync", "s around 13:37:45", "for at most 2 s"),
        ("p-hba", "13:32:02 /dbfp/pgdata/data/pg_hba.conf was modified", "were changed on node01 13:"),
        ("r-acl", "access rules (ACL) deny commands", "as the agent does"),
        ("g-lock", "ALTER USER `clustercheck`@localhost ACCOUNT UNLOCK", "/etc/sysconfig/clustercheck"),
        ("p-hba", "pg_basebackup -h 192.168.100.51 -p 5432 -U repuser", "do not rebuild it"),
        ("p-stale-crash", "repuser has expired on node01", "pg_basebackup -h"),
        ("r-rename", "after /etc/redis/redis.conf changed", "rename-command"),
        ("r-shutdown", "stopped from outside the cluster", "monitor on node02: the server was not running when"),
        ("p-expired", "No replica to take over", "Down now"),
        ("p-killed", "rm /var/lib/pgsql/tmp/PGSQL.lock", "says: /bin/cp"),
        ("p-healthy", "No failure is listed", "No replica to take over"),
        ("p-maxconn", "promotion of pgsql was still under way on node02", "Check the promotion scores"),
        ("r-rename", "start of redis was still under way on node01, node02 and node03", "Check the promotion scores"),
    ],
)
def test_the_report_agrees_with_what_happened(case, true, false):
    bundle = ROOT / "tests/data/year_end_hardening" / case / "in/bundle.tar.xz"
    result = CliRunner().invoke(main, ["show", "--all", str(bundle)], catch_exceptions=False)
    text = " ".join(result.stdout.split())
    assert true in text
    assert false not in text


@pytest.mark.parametrize(
    ("case", "words"),
    [("r-masterauth", "rejects the replica's login"), ("p-own-logs", "repuser has expired on node01")],
)
def test_a_broken_replication_leads_although_no_operation_failed(case, words):
    bundle = ROOT / "tests/data/year_end_hardening" / case / "in/bundle.tar.xz"
    text = " ".join(CliRunner().invoke(main, ["show", str(bundle)], catch_exceptions=False).stdout.split())
    assert words in text
    assert "Nothing failed" not in text
