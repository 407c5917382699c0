"""A value that only the failed node has in its configuration is the cause, if the error is about that value."""

import pytest

from ha_report.results.finding import Basis
from tests.diagnosis.causes.two_nodes import SOCKETS, examiner, paths, result

FILE = "/etc/tally/tally.conf"
MISSING = "cannot open /srv/www: No such file or directory"
BEFORE_ALL, AFTER_LAST_START = 1, 1795399380  # node01 started books at 02:01:30; this is 02:03:00


@pytest.fixture
def examined(tmp_path):
    """Return the finding for a line on node01, where the service ran, and its counterpart on node02."""

    examine = examiner(tmp_path)

    def finding(
        said, lines=("root = /srv/web", "root = /srv/www"), *, edited=BEFORE_ALL, own_edit=BEFORE_ALL, rows=(), **more
    ):
        texts = tuple(f"# ha-report: service-config\n==> {FILE}\nname = books\n{line}\n\n" for line in lines)
        listed = paths("/srv drwxr-xr-x root", "/srv/www", *(rows or ["/srv/web drwxr-xr-x root"]))
        file = "-rw-r--r--\tuid=0(root)\tgid=0(root)\t{0}\t{0}\t5\t-\t" + FILE + "\n"
        statuses = listed + file.format(edited), listed + file.format(own_edit)
        found = examine(said, service_config=texts, paths=statuses, **more)
        finding.differs = examine.differs
        return found

    return finding


def test_the_line_is_corrected_on_that_node_alone(examined):
    finding = examined(MISSING)
    assert finding.headline == f'{FILE} on node02 has "root = /srv/www" in line 2, where node01 has "root = /srv/web"'
    assert finding.basis is Basis.CONFIRMED
    repair, clean_up = finding.steps
    [edit] = repair.commands
    assert edit.nodes == ("node02",)
    assert edit.text.endswith(f"'2s|/srv/www|/srv/web|' {FILE}")
    assert clean_up.is_clean_up


def test_a_port_that_is_taken_is_set_to_that_of_the_working_node(examined):
    finding = examined("bind 0.0.0.0:7420: Address already in use", ("port 7410", "port 7420"), sockets=("", SOCKETS))
    assert finding.steps[0].sentence == f"Replace 7420 with 7410 in line 2 of {FILE} on node02."


@pytest.mark.parametrize(
    ("error", "lines", "is_blamed"),
    [
        ("[Errno 98] Address already in use", ("port 7410", "port 7420"), True),
        ("[Errno 99] Cannot assign requested address", ("listen 192.0.2.60", "listen 192.0.2.66"), True),
        ("[Errno 98] Address already in use", ("workers 4", "workers 8"), False),
        ("[Errno 99] Cannot assign requested address", ("port 7410", "port 7420"), False),
    ],
)
def test_a_bare_error_of_bind_is_about_the_differing_port_or_address(examined, error, lines, is_blamed):
    finding = examined(f"OSError: {error}", lines)
    assert ("in line 2, where node01 has" in finding.headline) is is_blamed


def test_a_host_in_a_url_is_corrected_without_its_password(examined):
    lines = ("db = pg://******@192.0.2.61/books", "db = pg://******@192.0.2.16/books")
    finding = examined("connect to 192.0.2.16:5432: Connection refused", lines)
    assert finding.steps[0].commands[0].text.endswith(rf"'2s|192\.0\.2\.16|192.0.2.61|' {FILE}")


@pytest.mark.parametrize(
    "case",
    [
        {"lines": ("workers = 4", "workers = 8")},
        {"earlier_log": result(0, "node02", "start", "ok") + result(1, "node02", "stop", "ok")},
        {"edited": AFTER_LAST_START},
        {"rows": ["/srv/web"]},
    ],
    ids=[
        "the error names another value",
        "the service has lived with it",
        "the other node has not started with its file",
        "the other node's path is missing here, too",
    ],
)
def test_another_difference_does_not_hide_the_missing_path(examined, case):
    assert examined(MISSING, **case).headline.startswith("/srv/www is missing")


def test_a_difference_says_on_which_node_the_file_changed(examined):
    examined(f"{FILE}: it sulks", ("workers = 4", "workers = 8"), own_edit=AFTER_LAST_START)
    assert "on node01: “workers = 4” (changed on node02 at 02:03:00)" in str(examined.differs)
