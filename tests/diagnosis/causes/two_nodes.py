"""A resource of an unknown agent that ran on node01 and fails on node02, with the files of both."""

from ha_report.cluster.nodes.node_differences import differences_of
from ha_report.diagnosis.engine import findings_of
from tests.diagnosis.advice.safe_commands import harms_of
from tests.support.cluster_data import clues, data_of

CONFIGURATION = (
    "node 1: node01\nnode 2: node02\nprimitive books ocf:shop:tally params {}\nproperty stonith-enabled=true\n"
)
ADDRESSES = "2: eth0: <BROADCAST,UP,LOWER_UP> mtu 1500 state UP\n    inet 192.0.2.{}/24 scope global eth0\n"
LINK = "192.0.2.0/24 dev eth0 proto kernel scope link\n"
HOSTS = "127.0.0.1 localhost\n192.0.2.1 node01\n192.0.2.2 node02\n"
PACKAGES = "coreutils 9.1-1\npacemaker 2.1.5-1+deb12u1\ncorosync 3.1.7-1\nresource-agents 1:4.12.0-2\n"
SOCKETS = 'Netid State Recv-Q Send-Q Local Address:Port Peer Address:Port Process\ntcp LISTEN 0 5 0.0.0.0:7420 0.0.0.0:* users:(("relay",pid=77,fd=3))\n'
UNKNOWN_WORDS = "wants {} and sulks"


def result(minute, node, operation, answer):
    line = f"pacemaker-controld[9]:  notice: Result of {operation} operation for books on {node}: {answer}"
    return f"2026-11-23T02:{minute:02}:30+00:00 {node} {line}\n"


def failed_start(node, said, minute=5):
    return f"2026-11-23T02:{minute:02}:29+00:00 {node} tally(books)[7]: ERROR: {said}\n" + result(
        minute, node, "start", "error"
    )


def paths(*rows):
    """Return paths.txt; a row is a missing path, or the path with its mode, its owner and perhaps a checksum."""
    lines = ["# ha-report: paths"]
    for row in rows:
        path, *status = row.split()
        mode, owner, checksum = [*status, None, None, None][:3]
        ids = f"uid=9({owner})\tgid=9({owner})\t1\t1\t5"
        lines.append(f"{mode}\t{ids}\t{checksum or '-'}\t{path}" if status else f"missing\t{path}")
    return "\n".join(lines) + "\n"


def examiner(tmp_path):
    """Return the first finding on books, which ran on node01 and fails on node02; each file has a text for each node."""

    def examined(said, parameters="color=red", more_log=("", ""), others="", earlier_log="", **files):
        logs = (
            result(1, "node01", "start", "ok") + result(4, "node01", "stop", "ok"),
            earlier_log + failed_start("node02", said),
        )
        files = {"ip_addr.txt": (ADDRESSES.format(1), ADDRESSES.format(2))} | {
            name if name == "hosts" else f"{name}.txt": texts for name, texts in files.items()
        }
        files["messages"] = [log + more for log, more in zip(logs, more_log, strict=True)]
        for number, node in enumerate(("node01", "node02")):
            (tmp_path / node).mkdir(exist_ok=True)
            (tmp_path / node / "crm_configure.txt").write_text(CONFIGURATION.format(parameters) + others)
            for name, texts in files.items():
                (tmp_path / node / name).write_text(texts[number])
        with data_of(tmp_path) as data:
            findings = findings_of(data)
            examined.differs = clues(data, findings[0], "differs")
            quoted = {(line.file, line.line) for finding in findings for line in finding.evidence}
            examined.differences = differences_of(data, quoted)
        assert list(harms_of(findings[0])) == []
        return findings[0]

    return examined


def mounts(options):
    """Return disks.txt, in which /opt is mounted with some options."""
    free = "$ df -h\nFilesystem Size Used Avail Use% Mounted on\n/dev/sda1 9G 1G 8G 12% /\n\n"
    return f"{free}$ cat /proc/mounts\n/dev/sda1 / ext4 rw 0 0\n/dev/sda2 /opt ext4 {options} 0 0\n"
