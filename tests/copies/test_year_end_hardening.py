"""The reports on a lab's replicated databases agree with the truth.md of each."""

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.paths import ROOT


@pytest.mark.parametrize(
    ("case", "true", "false"),
    [
        ("g-rsync", "a failed Galera state transfer", "mysqld.log, gives the reason"),
        ("g-rsync", "s around 13:37:45", "for at most 2 s"),
        ("p-hba", "the last of them at 2026-12-29 13:32:", "were changed on node01 13:"),
        ("r-acl", "first export that password as REDISCLI_AUTH", "as the agent does"),
        ("p-expired", "No replica to take over", "nothing to do"),
        ("p-healthy", "nothing to do", "No replica to take over"),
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
