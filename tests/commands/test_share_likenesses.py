"""`share` keeps the made-up words and the likenesses that the diagnosis reads.  All values are made up."""

import pytest

from tests.commands.sharing import everything_public, run, written

LOG = """\
2026-05-04T10:00:00+00:00 kyoto7 {program}[2200]: cannot start: [Errno 98] Address already in use
2026-05-04T10:00:01+00:00 kyoto7 pacemaker-controld[950]:  notice: Result of start operation for marigold on kyoto7: error
"""


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize(("program", "is_named_after_it"), [("marigoldd", True), ("zinniad", False)])
def test_a_daemon_stays_named_after_its_resource(program, is_named_after_it):
    written("in/messages", LOG.format(program=program))
    printed = run("share", "in").output
    public = everything_public()
    assert ("rsc1d[2200]" in public) == is_named_after_it
    assert program not in public
    assert "another cause" not in printed


def test_a_daemon_follows_a_resource_that_has_the_pseudonym_of_a_login():
    login = "2026-05-04T09:00:00+00:00 kyoto7 sshd[70]: Accepted publickey for marigold from 192.0.2.7 port 22 ssh2\n"
    written("in/messages", login + LOG.format(program="marigoldd"))
    run("share", "in")
    public = everything_public()
    assert "user1d[2200]" in public
    assert "marigold" not in public


@pytest.mark.parametrize("letters", ["edsrwx", "esrw", "eSrw", "edx"])
def test_the_tests_that_a_path_has_passed_stay(letters):
    written("in/kyoto7/messages", LOG.format(program="marigoldd"))
    written("in/kyoto7/needs.txt", f"# ha-report: needs\naccess\t-\t/etc root {letters}\n")
    run("share", "in")
    assert f"/etc root {letters}\n" in everything_public()
