"""A command whose arguments the collector left out stopped a service if that logged the request at once."""

import pytest

from tests.reports.postmortem.shop_cluster import CONFIGURATION, bundle, operation, postmortem, sudo
from tests.support.outputs import form_row
from tests.support.timed_logs import line

DATABASE = [each.replace("Dummy", "pgsql") for each in CONFIGURATION]


@pytest.mark.parametrize(
    ("second", "command", "is_known"),
    [(995, "pg_ctl ... /srv/shop ...", True), (960, "pg_ctl ... /srv/shop ...", False), (995, "pg_ctl status", False)],
)
def test_a_shortened_command_counts_only_at_the_time_of_the_request(tmp_path, second, command, is_known):
    log = [
        sudo(second, command, "node01"),
        line(995.1, "postgres[60]: LOG:  received fast shutdown request"),
        *operation(998, "monitor", "node01", "not running")[1:],
        *operation(1000, "stop", "node01"),
        *operation(1002, "start", "node01"),
    ]
    row = form_row(postmortem(bundle(tmp_path, *log, configuration=DATABASE)), "Cause")
    assert ("To be completed" not in row) == is_known
    assert ("had stopped it with pg_ctl" in row) == is_known
