"""What a tool says about itself while it goes on to work is no trouble of the cluster."""

import pytest

from tests.transcripts.sessions import (
    ALPHA_IN_STANDBY,
    ALPHA_OFFLINE,
    BOTH,
    NOT_RUNNING,
    ON_BETA,
    look,
    screen_of,
    status,
    typed,
)

OF_PCS = "Warning: Unable to read the known-hosts file: No such file or directory: '/var/lib/pcsd/known-hosts'\n"
OF_SUDO = "sudo: unable to resolve host alpha: Name or service not known\n"
MOVED = look(0), typed("pcs node standby alpha"), look(1, ALPHA_IN_STANDBY, ON_BETA)
NO_LAUNCHER = NOT_RUNNING.replace("\n", "\n  error: Could not connect to launcher: Connection refused\n", 1)
ALL = ("show", "--all")


@pytest.mark.parametrize("before", [(), MOVED], ids=["alone", "in-session"])
@pytest.mark.parametrize("remark", [OF_PCS, OF_SUDO, OF_SUDO + OF_PCS], ids=["pcs", "sudo", "both"])
def test_a_remark_above_a_status_is_not_reported(tmp_path, before, remark):
    screen = screen_of(tmp_path, *before, typed("sudo pcs status", remark + status(2, BOTH, ON_BETA)), arguments=ALL)
    assert "Nothing is down" in screen
    assert "known-hosts" not in screen
    assert "resolve" not in screen


def test_a_warning_with_no_status_below_it_is_reported(tmp_path):
    warning = "Warning: Unable to read the key: No such file or directory: '/etc/shop/key'\n"
    assert "/etc/shop/key" in screen_of(tmp_path, *MOVED, typed("shopctl check", warning))


def test_an_error_below_a_remark_is_reported(tmp_path):
    error = "curl: (7) Failed to connect to 192.0.2.50 port 80: Connection refused\n"
    screen = screen_of(tmp_path, *MOVED, typed("sudo curl http://192.0.2.50/", OF_SUDO + error))
    assert "Connection refused" in screen
    assert "resolve" not in screen


@pytest.mark.parametrize("remark", [OF_PCS, OF_SUDO.replace("alpha", "kitty")], ids=["pcs", "sudo"])
def test_a_remark_is_no_refusal_but_an_error_below_it_is(tmp_path, remark):
    assert 'ran "pcs node standby' in screen_of(tmp_path, look(0), typed("pcs node standby alpha", remark), look(1))
    refused = typed("pcs node standby alpha", f"{remark}Error: unable to get cib\n")
    assert 'tried "pcs node standby' in screen_of(tmp_path, *MOVED, refused, look(2))


def test_no_answer_after_a_stop_is_over_once_the_node_has_rejoined(tmp_path):
    stop = look(0), typed("pcs cluster stop"), typed("pcs status", NO_LAUNCHER)
    back = look(1, ALPHA_OFFLINE, ON_BETA, host="beta"), typed("pcs cluster start"), look(2, BOTH, ON_BETA)
    screen = screen_of(tmp_path, *stop, *back, arguments=ALL)
    assert "The paste shows no failure" in screen
    assert "Connection refused" not in screen
    assert "is not running on" in screen_of(tmp_path, *stop, *back, typed("pcs status", NO_LAUNCHER), arguments=ALL)
