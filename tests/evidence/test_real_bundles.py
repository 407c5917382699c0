"""The default view shows the line that matters, though ha-report knows nothing of the program that wrote it."""

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.all_cases import FIELD, case_parameter

WORDS = {
    "field/desk/hana-ldap-stall": "failed to bind to LDAP server",
    "field/desk/ascs-stopped-by-hand": "mweber ran",
    "field/desk/ascs-snapshot-freeze": "guest-fsfreeze called",
    "field/services/varnish-host-dropped": "could not be resolved",
}


@pytest.mark.in_turns
@pytest.mark.long
@pytest.mark.parametrize("case", [case_parameter(name) for name in WORDS])
def test_the_cause_is_on_the_first_screen(case):
    screen = CliRunner().invoke(main, ["show", *map(str, FIELD[case].iterdir())], catch_exceptions=False).stdout
    first_screen = " ".join(screen.splitlines()[:40])
    assert WORDS[case] in " ".join(first_screen.split())
    assert len(screen.splitlines()) <= 40
