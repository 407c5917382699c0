"""What `list` and `show` make of the few lines that people paste."""

import pytest

from ha_report.common.elision import elide_middle
from tests.support.outputs import printed, unwrapped


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("ocf-exit-reason:Setup problem: couldn't find command: rsync", "The program rsync"),
        ("ocf-exit-reason:the moon is in its third quarter", "third quarter"),
        ("May  4 10:00:00 red Filesystem[300]: [301]: ERROR: Couldn't mount filesystem /dev/sdc1 on /srv", "/dev/sdc1"),
        ("May  4 10:00:00 red Filesystem[300]: [301]: ERROR: the moon is in its third quarter", "third quarter"),
        ("May  4 10:00:00 red IPaddr(IPaddr_192.0.2.5)[300]: ERROR: Setup problem: couldn't find command: arp", "arp"),
    ],
)
def test_an_error_that_names_no_resource_has_a_row_and_a_step(tmp_path, line, words):
    (tmp_path / "messages").write_text(f"{line}\n")
    assert words in unwrapped(printed("list", tmp_path))
    shown = unwrapped(printed("show", tmp_path, "--incident", "1"))
    assert words in shown
    assert " 1. " in shown


@pytest.mark.parametrize("reason", ["access denied by policy", "request timed out"])
@pytest.mark.parametrize("length", [45, 60, 80])
def test_a_shortened_message_keeps_the_reason_in_its_middle(reason, length):
    message = (
        f"[worker 17] [tenant north-east] [session 4711] {reason} for /srv/shop/public/catalogue/autumn/index.html"
    )
    short = elide_middle(message, length)
    assert reason in short
    assert len(short) <= length


@pytest.mark.parametrize(
    ("agent", "message", "advice"),
    [
        (
            "LVM-activate",
            "Volume group [data] doesn't contain any logical volume!",
            "If data is new, create the volume",
        ),
        ("VirtualDomain", "Unable to determine domain name.", "put the machine's name into"),
        ("podman", "failed to pull image example.org/app:7", "pull example.org/app:7"),
        ("IPaddr2", "IP 192.0.2.5 available, but device has status down", "restore the link"),
        ("IPaddr2", "Interface label [enp129s0f1.400:db] exceeds maximum character limit of 15", "parameter iflabel"),
        ("nfsserver", "Failed to unmount a bind mount", "fuser -vm /var/lib/nfs"),
    ],
)
def test_an_error_gets_a_fitting_step_without_the_configuration(tmp_path, agent, message, advice):
    (tmp_path / "messages").write_text(f"May  4 10:00:00 red {agent}(app)[300]: ERROR: {message}\n")
    assert advice in unwrapped(printed("show", tmp_path))
