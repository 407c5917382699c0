"""The edit of an init script before a failed stop, and its correction after the service is back."""

import pytest

from tests.support.outputs import form_row, printed
from tests.support.timed_logs import CONTROLLER, line, started, write

SCRIPT = "/etc/init.d/shop"


def edit(second, path=SCRIPT, program="sed -i s/a/b/"):
    return line(second, f"sudo[50]:      ann : PWD=/ ; USER=root ; COMMAND=/usr/bin/{program} {path}")


def postmortem(folder, *rows, options=()):
    log = [
        *started(100),
        line(1000, f"{CONTROLLER} Requesting local execution of stop operation for shop on node01"),
        line(1020, f"{CONTROLLER} Result of stop operation for shop on node01: Timed Out after 20s"),
        line(1025, f"{CONTROLLER} Peer node01 was terminated (reboot) by node02 for crmd.90: OK", "node02"),
        *started(1030, "node02"),
        *rows,
    ]
    files = {"syslog": sorted(log), "crm.txt": ["node 1: node01", "node 2: node02", "primitive shop lsb:shop"]}
    printed("analyze", write(folder / "in", files), "-o", folder / "out", *options)
    return (folder / "out" / "postmortem.md").read_text()


@pytest.mark.parametrize(
    ("change", "is_named"), [(edit(900), True), (edit(50), False), (edit(900, "/etc/shop/shop.conf"), False)]
)
def test_only_an_edit_of_the_script_since_the_start_is_named(tmp_path, change, is_named):
    assert ("edited /etc/" in form_row(postmortem(tmp_path, change), "Cause")) == is_named


@pytest.mark.parametrize(
    ("later", "is_repair"),
    [
        ([edit(1100)], True),
        ([edit(1100, "/etc/init.d/books")], False),
        ([edit(1100, program="sed -n 5p")], False),
        ([edit(1100), line(1500, f"{CONTROLLER} Result of start operation for shop on node01: error")], False),
    ],
)
def test_a_later_edit_of_the_same_file_is_a_repair(tmp_path, later, is_repair):
    text = postmortem(tmp_path, edit(900), *later, options=("--incident", "1"))  # a later failed start is another one
    assert "could not stop" in form_row(text, "Cause")
    assert ("/etc/init.d/" in form_row(text, "Repair")) == is_repair
