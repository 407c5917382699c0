"""A word that a change and a message share by chance does not make that change the cause."""

import pytest

from tests.diagnosis.causes.failed_restarts import MISSING, restarted
from tests.support.outputs import printed, unwrapped


@pytest.mark.parametrize(
    ("command", "said", "is_blamed"),
    [
        ("pcs resource update web debug=1", "cannot write /srv/a: No space left on device, exit status 1", False),
        (
            "pcs resource update web loglevel=error",
            "error while loading shared libraries: libssl.so.1: not found",
            False,
        ),
        ("pcs resource update web spool=/srv", "cannot write /srv/a: No space left on device", True),
        ("pcs resource update web workers=0", "workers is 0, so No space left on device", True),
        ("sed -i /tally/d /etc/hosts", MISSING, False),
    ],
)
def test_a_change_is_blamed_only_if_the_message_is_about_that(tmp_path, command, said, is_blamed):
    (tmp_path / "messages").write_text(restarted(command, said=said))
    assert ("after ann" in unwrapped(printed("show", tmp_path))) is is_blamed
