"""Each release of the agent Filesystem shows in other words that a mount is busy."""

import pytest

from tests.support.excerpts import agent, controller, row, status
from tests.support.outputs import printed, unwrapped

TRYING = (0, "INFO: Trying to unmount /srv/a")
NOBODY = "INFO: No processes on /srv/a were signalled. force_unmount is set to 'true'"
SIGNAL = "INFO: sending signal TERM to: root 4711 1 0 09:00 ? D 0:00 tar"
REFUSED = (1, "WARNING: umount: /srv/a: target is busy.")


@pytest.mark.parametrize(
    ("lines", "is_busy"),
    [
        pytest.param([TRYING, (1, "ERROR: Couldn't unmount /srv/a; trying cleanup with TERM")], True, id="4.12"),
        pytest.param([TRYING, (0, NOBODY), (2, NOBODY)], True, id="4.16"),
        pytest.param([TRYING, (0, SIGNAL), (2, SIGNAL)], True, id="4.16, with a process"),
        pytest.param([TRYING, REFUSED], True, id="4.18"),
        pytest.param([TRYING, (0, NOBODY)], False, id="4.13 has not tried yet"),
        pytest.param([TRYING, REFUSED, (2, "INFO: unmounted /srv/a successfully")], False, id="it got free"),
    ],
)
def test_a_stop_waits_for_a_mount_only_after_a_failed_attempt(tmp_path, lines, is_busy):
    log = controller(0, "red", "Requesting local execution of stop operation for data on red")
    log += "".join(agent(second, text, "data", program="Filesystem") for second, text in lines)
    (tmp_path / "messages").write_text(log)
    (tmp_path / "crm_mon.txt").write_text(status(row("data", "Stopping red", "ocf::heartbeat:Filesystem"), second=30))
    screen = unwrapped(printed("show", "--all", tmp_path))
    assert "stop operation of data has not finished on red" in screen
    assert ("the agent cannot unmount /srv/a" in screen) is is_busy
