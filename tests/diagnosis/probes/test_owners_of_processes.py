"""A process that holds a port or a mount is named with its owner, if the node's list of processes has it."""

import pytest

from ha_report.history.nodes.path_users import describe_processes, path_users
from tests.support.all_cases import Diagnosed
from tests.support.outputs import screen
from tests.support.timed_logs import line, logs, started

HEADER = "    PID    PPID USER     CLS RTPRIO  NI STAT WCHAN  %CPU %MEM   RSS                  STARTED     TIME COMMAND"
ROW = "    {}       1 marigold.heron TS      -   0 Ss   poll  0.2  0.0 18808 Mon Nov 23 00:40:00 2026 00:00:00 python3 app.py"
LISTS = [("node01", 582, ", user marigold.heron"), ("node01", 583, ""), ("node02", 582, "")]


@pytest.mark.parametrize(("node", "pid", "owner"), LISTS)
def test_the_holder_of_a_port(tmp_path, node, pid, owner):
    error = line(3001, "shop[4]: cannot bind socket (Address already in use) for [0.0.0.0:8080]")
    files = {
        "node01/syslog": sorted([error, *started(3000, result="error")]),
        "node01/sockets.txt": [
            "Netid State Recv-Q Send-Q Local Address:Port Peer Address:Port Process",
            'tcp LISTEN 0 9 0.0.0.0:8080 0.0.0.0:* users:(("python3",pid=582,fd=3))',
        ],
        f"{node}/sysstats.txt": ["$ ps axwwf", HEADER, ROW.format(pid)],
    }
    with logs(tmp_path, files) as data:
        assert f"python3 (pid 582{owner}) is using port 8080" in screen(Diagnosed(tmp_path, data))


@pytest.mark.parametrize(("node", "pid", "owner"), LISTS)
def test_the_user_of_a_mount(tmp_path, node, pid, owner):
    files = {
        "node01/syslog": started(3000, result="error"),
        "node01/lsof.txt": [
            "COMMAND PID USER   FD   TYPE DEVICE SIZE/OFF NODE NAME",
            "python3 582 root  cwd    DIR  147,0     4096    2 /srv/scans",
        ],
        f"{node}/sysstats.txt": ["$ ps axwwf", HEADER, ROW.format(pid)],
    }
    with logs(tmp_path, files) as data:
        users = path_users(data, "shop", "node01", "/srv/scans")
        assert describe_processes(data, "node01", users) == f"python3 (pid 582{owner})"
