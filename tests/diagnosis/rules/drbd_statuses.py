"""Statuses of DRBD, and the commands that change its connections."""

from tests.reading.sources import write
from tests.support.cluster_data import diagnosed

ALONE = "StandAlone"
WAITING = "Connecting"
UP = "Connected"


def status(host, role, disk="UpToDate", **peers):
    prompt = f"[root@{host} ~]# drbdadm status\n" if host else ""
    return f"{prompt}r0 role:{role}\n  disk:{disk}\n" + "".join(
        f"  {peer} connection:{state}\n" for peer, state in peers.items()
    )


def changes(folder, files):
    lines = (line for finding in diagnosed(write(folder, files)) for line in finding.remedy)
    return [f"{line.node}: {line.text}" for line in lines if line.startswith("$ ") and "connect" in line]


OAK = status("oak", "Primary", elm=ALONE)
