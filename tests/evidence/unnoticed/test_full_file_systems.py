"""A full file system is a warning; with a service's own complaint, it is that service's fault."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.views.build_report import build_report
from tests.diagnosis.checks.healthy import add, data_with
from tests.reports.postmortem.form_law import differences_from_list
from tests.reports.sample_data import VERSION

STATUS = """Cluster Summary:
  * Stack: corosync
  * Current DC: node01 (version 2.1.5) - partition with quorum
  * Last updated: Mon Mar  2 10:00:00 2026

Node List:
  * Online: [ node01 node02 ]

Active Resources:
  * vip\t(ocf:heartbeat:IPaddr2):\t Started node01
  * web\t(ocf:heartbeat:apache):\t Started node01
"""
START = (
    "2026-03-02T09:00:00+00:00 node01 pacemaker-controld[7]: notice: Result of start operation for web on node01: ok\n"
)
WARNING = ("warning", "The file system /srv is full on node01")


def disks(free="0", mount="xfs rw", heading="Size Used Avail Use%", folders=("/srv",)):
    rows = "".join(f"/dev/b 9G 9G {free} 100% {folder}\n" for folder in folders)
    mounts = "".join(f"/dev/b {folder} {mount} 0 0\n" for folder in folders)
    text = f"$ df\nFilesystem {heading} Mounted on\n{rows}\n$ cat /proc/mounts\n/dev/a / xfs rw 0 0\n{mounts}"
    return add("node01/disks.txt", text)


def complaint(path="/srv/upload", time="09:58:00"):
    line = f"[Mon Mar 02 {time}.000000 2026] [core:error] [pid 7] (28)No space left on device: cannot write {path}"
    return add("node01/service_logs.txt", f"==> /var/log/apache2/error.log\n{line}\n")


def uses(kind, path):
    rows = f"begin\t-\tneeds\nservice\tweb\tocf\n{kind}\tweb\t{path} process\nend\t-\tneeds\n"
    return add("node01/needs.txt", f"# ha-report: needs\n{rows}")


SHORT_WRITE = add(
    "node01/service_logs.txt",
    "==> /var/log/apache2/error.log\n[Mon Mar 02 09:58:00.000000 2026] [core:error] [pid 7] Short write to the cache\n",
)
ONLY_DF = add("node01/disks.txt", "$ df\nFilesystem Size Used Avail Use% Mounted on\n/dev/b 9G 9G 0 100% /srv\n")
WITH_WRITER = ("warning", "The file system /srv is full on node01, and web writes to it")
CANNOT_WRITE = ("error", "web on node01 cannot write to /srv, which is full")

CASES = {
    "a writer": ([disks(), uses("writes", "/srv/cache")], [WITH_WRITER]),
    "a writer without a table of mounts": ([ONLY_DF, uses("writes", "/srv/cache")], [WITH_WRITER]),
    "neither": ([ONLY_DF], []),
    "a reader": ([disks(), uses("reads", "/srv/cache")], [WARNING]),
    "a writer elsewhere": ([disks(), uses("writes", "/srv2/cache")], [WARNING]),
    "a short write": ([ONLY_DF, uses("writes", "/srv/cache"), SHORT_WRITE], [CANNOT_WRITE]),
    "one in the working directory": ([disks(), uses("cwd", "/srv/cache"), SHORT_WRITE], [CANNOT_WRITE]),
    "one with space left": ([disks("80M"), uses("writes", "/srv/cache"), SHORT_WRITE], []),
    "no space": ([disks()], [WARNING]),
    "some kilobytes": ([disks("20K")], [WARNING]),
    "a bind mount": ([disks(folders=("/srv", "/export"))], [WARNING]),
    "a folder of the cluster without its CIB": ([disks(folders=("/var/log",))], [("warning", "The file system /var/log is full on node01")]),
    "no inodes": ([disks(heading="Inodes IUsed IFree IUse%")], [("warning", "The file system /srv has no inodes left on node01")]),
    "rounded up": ([disks("80M")], []),
    "read-only": ([disks(mount="xfs ro")], []),
    "not local": ([disks(mount="nfs4 rw")], []),
    "a complaint": ([disks(), complaint()], [CANNOT_WRITE]),
    "one on another file system": ([disks(), complaint("/home/upload")], [WARNING]),
    "one before the start": ([disks(), complaint(time="08:00:00")], [WARNING]),
    "one after which space was freed": ([disks("80M"), complaint()], []),
}  # fmt: skip


COLLECTED = (
    add("node01/crm_mon.txt", STATUS),
    add("node01/syslog", START),
    add("node01/sysinfo.txt", "Platform: Linux\n"),
)


@pytest.mark.parametrize(("changes", "is_outage"), [([disks(), complaint()], True), ([disks()], False)])
def test_the_postmortem_has_the_outage_from_the_time_of_the_complaint(changes, is_outage, tmp_path):
    with data_with(tmp_path, *COLLECTED, *changes) as (data, _):
        report = build_report(data, findings_of(data), version=VERSION)
    assert ("may have been down" in report.postmortem.form[0].contents) is is_outage
    assert ("09:58:00" in report.postmortem.opening) is is_outage
    assert list(differences_from_list(report)) == []


@pytest.mark.parametrize("name", CASES)
def test_what_is_said_of_a_file_system(name, tmp_path):
    changes, expected = CASES[name]
    with data_with(tmp_path, *COLLECTED, *changes) as (data, _):
        own = (
            each for each in findings_of(data) if each.rule in ("disk-full", "file-system-full", "service-not-serving")
        )
        assert [(each.severity, each.title) for each in own] == expected
