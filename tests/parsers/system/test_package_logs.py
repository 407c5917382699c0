import subprocess
from datetime import UTC, datetime, timedelta, timezone
from itertools import combinations
from shutil import which

import pytest

from parsers.readers_by_format import PACKAGE_LOG, system_format
from parsers.system import package_logs
from parsers.system.local_times import NodeTime

TOKYO = timezone(timedelta(hours=9))
NOW = NodeTime(TOKYO, int(datetime(2025, 1, 10, tzinfo=UTC).timestamp()) * 10**6)
LOGS = {
    "dpkg": (
        """2024-11-23 02:01:34 startup archives unpack
2024-11-23 02:01:35 upgrade nginx:amd64 1.22.1-9 1.22.1-10
2024-11-23 02:01:35 status installed nginx:amd64 1.22.1-10
2024-11-23 02:01:36 upgrade libssl3:amd64 3.0.11-1 3.0.11-1~deb12u1
2024-11-23 02:01:37 install redis:all 5:7.0-1 5:7.0-2
2024-11-23 02:01:38 remove haproxy:amd64 2.6-1 <none>
2024-11-23 02:01:39 purge haproxy:amd64 2.6-1 <none>""",
        [
            ("upgraded", "nginx", "1.22.1-9", "1.22.1-10"),
            ("downgraded", "libssl3", "3.0.11-1", "3.0.11-1~deb12u1"),
            ("installed", "redis", None, "5:7.0-2"),
            ("removed", "haproxy", "2.6-1", None),
        ],
    ),
    "apt": (
        """
Start-Date: 2024-11-23  02:01:35
Commandline: apt-get upgrade
Install: redis:all (5:7.0-2, automatic), libx:amd64 (1.0)
Upgrade: nginx:amd64 (1.22.1-9, 1.22.1-10)
Purge: haproxy:amd64 (2.6-1)
End-Date: 2024-11-23  02:01:39""",
        [
            ("installed", "redis", None, "5:7.0-2"),
            ("installed", "libx", None, "1.0"),
            ("upgraded", "nginx", "1.22.1-9", "1.22.1-10"),
            ("removed", "haproxy", "2.6-1", None),
        ],
    ),
    "dnf": (
        """2024-11-22T17:01:30Z INFO --- logging initialized ---
2024-11-22T18:01:35+0100 SUBDEBUG Upgrade: nginx-core-1:1.20.1-14.el9.x86_64
2024-11-22T18:01:36+0100 SUBDEBUG Erase: haproxy-2.4.22-1.el9.x86_64
2024-11-22T18:01:37+0100 SUBDEBUG Upgraded: nginx-core-1:1.20.1-13.el9.x86_64""",
        [("upgraded", "nginx-core", "1.20.1-13.el9", "1.20.1-14.el9"), ("removed", "haproxy", "2.4.22-1.el9", None)],
    ),
    "yum": (
        """Nov 23 02:01:35 Installed: 1:nginx-1.20.1-9.el7.x86_64
Jan 02 02:01:36 Updated: 1:nginx-1.20.1-10.el7.x86_64
Jan 02 02:01:37 Erased: mod-ssl""",
        [
            ("installed", "nginx", None, "1.20.1-9.el7"),
            ("upgraded", "nginx", "1.20.1-9.el7", "1.20.1-10.el7"),
            ("removed", "mod-ssl", None, None),
        ],
    ),
    "zypp": (
        """2024-11-23 02:01:35|install|nginx|1.21.5-3.3|x86_64|root@node01|pool|0a1b|
# 2024-11-23 02:01:36 nginx.rpm installed ok
2024-11-23 02:01:37|install|nginx|1.21.5-3.10|x86_64||updates|0a1c|
2024-11-23 02:01:38|remove |haproxy|2.4-1|x86_64|root@node01|""",
        [
            ("installed", "nginx", None, "1.21.5-3.3"),
            ("upgraded", "nginx", "1.21.5-3.3", "1.21.5-3.10"),
            ("removed", "haproxy", "2.4-1", None),
        ],
    ),
}


@pytest.mark.parametrize("name", LOGS)
def test_the_log_of_each_package_manager_is_recognised_and_read(name):
    text, expected = LOGS[name]
    changes = package_logs.read(text.split("\n"), "log", NOW).package_changes
    assert system_format(text) == PACKAGE_LOG
    assert [change[1:5] for change in changes] == expected
    assert changes[0].time_us == datetime(2024, 11, 23, 2, 1, 35, tzinfo=TOKYO).timestamp() * 10**6


def test_a_log_without_years_may_span_several():
    lines = ["Dec 01 00:00:00 Erased: a", "Mar 01 00:00:00 Erased: b", "Jan 02 00:00:00 Erased: c"]
    changes = package_logs.read(lines, "yum.log", NOW).package_changes
    assert [datetime.fromtimestamp(change.time_us / 1e6, TOKYO).year for change in changes] == [2023, 2024, 2025]


@pytest.mark.skipif(not which("dpkg"), reason="needs dpkg")
def test_upgrades_and_downgrades_are_distinguished_as_by_dpkg():
    for old, new in combinations(["1.0-1", "1.0~rc1-1", "1:0.9", "1.0+b1-1", "1.0a-1", "1.0-1+deb12u1", "1.0.1"], 2):
        is_newer = subprocess.run(["dpkg", "--compare-versions", new, "gt", old], check=False).returncode == 0
        (change,) = package_logs.read([f"2024-11-23 02:01:35 upgrade x {old} {new}"], "log", NOW).package_changes
        assert change.action == ("upgraded" if is_newer else "downgraded"), (old, new)
