"""The recorder names a process by its program."""

import subprocess
import sys
from pathlib import Path

import pytest

from collectors.recorder.processes import process_of, program_of


@pytest.mark.skipif(sys.platform != "linux", reason="it reads /proc")
def test_a_server_that_sets_its_title_is_not_named_after_a_path_in_it():
    title = "cat: master process /usr/sbin/cat -c /etc/cat/cat.conf"
    with subprocess.Popen([title], executable="cat", stdin=subprocess.PIPE, stdout=subprocess.PIPE) as server:
        server.stdin.write(b"up\n")
        server.stdin.flush()
        server.stdout.readline()
        assert Path(f"/proc/{server.pid}/cmdline").read_text().startswith(title)
        assert program_of(process_of(server.pid)) == "cat"
