"""A report on a fencing whose reason is logged has the step for that reason."""

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.small_cases import PASTES, folder_of

STEPS = {
    "termination was requested": "crm node fence",
    "peer has not been seen by the cluster": "on all nodes together",
    "peer process is no longer available": "Read Pacemaker's log",
    "cluster does not have quorum": "why the other nodes were missing",
    "deadman ticket was lost": "why the ticket was revoked",
    "nodedown": "whether it went down",
    "procdown": "why dlm_controld ended",
}


@pytest.mark.parametrize("reason", STEPS)
def test_the_step_follows_from_the_reason(reason):
    (name,) = (name for name in PASTES if name.endswith(f"reason is explained: {reason}"))
    with folder_of(name) as folder:
        output = " ".join(CliRunner().invoke(main, ["show", str(folder)]).stdout.split())
    assert [known for known, words in STEPS.items() if words in output] == [reason]
