"""What some commands print, kept in a file that is read in a diff like code.

`make findings` writes tests/data/outputs.txt anew.  Read what changed in it before you commit it.
"""

import os
import shlex
import shutil
import sys
import tempfile
from pathlib import Path

import pytest
from click.testing import CliRunner

from ha_report import __version__, demo
from ha_report.commands.main import main
from tests.support.cluster_data import DATA, set_date
from tests.support.paths import ROOT

RECORDED = ROOT / "tests/data/outputs.txt"
NIC = Path(demo.__file__).with_name("nic")
# The folders that the commands find.
SOURCES = {
    "nic": NIC,
    "heartbeat": NIC.with_name("heartbeat"),
    "ban": DATA / "start-refused/positive-ban",
    "fenced": DATA / "stop-failed/positive-fenced",
    "lost": DATA / "node-lost/positive-two",
    "quiet": DATA / "start-refused/near-miss",
}
COMMANDS = """
why nic r_ip
why nic r_ip node02
why nic r_ip node02 --format json
why nic r_ip --moves
why nic r_ip --moves --format json
why nic r_web
why heartbeat r_ip --moves
why ban r_ip
why ban r_app --moves
why fenced r_ip --moves
diff ban fenced
diff fenced ban --format markdown
diff nic fenced --format json
diff lost quiet
diff nic nic
rules disk-full
rules drbd-split-brain
fleet index nic heartbeat fenced lost --into index --processes 1 -q
fleet query index by-cluster
fleet query index by-agent
fleet query index by-version --format csv
fleet query index top-causes --format json
fleet query index trend
fleet query index after-update
fleet query index similar nic
fleet query index by-cluster --operation start
""".strip().splitlines()


def outputs(folder):
    """Yield each command with what it prints in a folder."""
    for name, source in SOURCES.items():
        shutil.copytree(source, folder / name)
    set_date(folder)
    for command in COMMANDS:
        done = CliRunner().invoke(main, shlex.split(command))
        assert not done.exception or isinstance(done.exception, SystemExit), command
        yield (
            f"$ ha-report {command}\n{done.output.replace(__version__, 'VERSION').replace(str(Path.cwd()), '.')}"
            + f"exit status {done.exit_code}\n" * bool(done.exit_code)
        )


@pytest.fixture(scope="module")
def printed(tmp_path_factory):
    """The outputs, by command."""
    with pytest.MonkeyPatch.context() as patch:
        patch.chdir(tmp_path_factory.mktemp("outputs"))
        return dict(zip(COMMANDS, outputs(Path.cwd()), strict=True))


@pytest.mark.parametrize("command", COMMANDS)
@pytest.mark.long
def test_a_command_prints_what_was_recorded(printed, command):
    texts = RECORDED.read_text(encoding="utf-8").split("\n\n\n")
    [recorded] = [text for text in texts if text.partition("\n")[0] == f"$ ha-report {command}"]
    assert printed[command].rstrip() == recorded.rstrip(), "if the change is right, run: make findings"


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        RECORDED.write_text("\n\n\n".join(text.rstrip() for text in outputs(Path.cwd())) + "\n", encoding="utf-8")
        os.chdir("/")
    sys.exit(0)
