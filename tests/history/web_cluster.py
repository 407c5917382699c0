"""Logs and statuses of a two-node cluster with one resource, web."""

from tests.support.cluster_data import data_of

RESULT = (
    "May  4 10:{minute}:00 {node} pacemaker-controld[8]:  notice: Result of {operation} for web on {node}: {result}\n"
)
STATUS = """\
Stack: corosync
Current DC: {dc} (version 2.1.5) - partition {quorum} quorum
Last updated: Mon May  4 {time} 2026
2 nodes configured

Online: [ {online} ]
{offline}

Full list of resources:

 web\t(ocf::heartbeat:apache):\t {web}
"""


def log(*results):
    """Return a log of results, one a minute: ("red", "stop operation", "0 (ok)")."""
    return "".join(
        RESULT.format(minute=f"{minute:02}", node=node, operation=operation, result=result)
        for minute, (node, operation, result) in enumerate(results)
    )


def status(web, dc="red", online="red blue", offline="", time="11:00:00", quorum="with"):
    return STATUS.format(web=web, dc=dc, online=online, offline=offline, time=time, quorum=quorum)


def answer(folder, question, **files):
    for name, text in files.items():
        (folder / f"{name}.txt").write_text(text)
    with data_of(folder) as data:
        return question(data)
