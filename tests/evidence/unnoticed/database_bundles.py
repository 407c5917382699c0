"""Writes small bundles of a node that runs one database, with times in seconds from midnight."""

from contextlib import contextmanager
from datetime import UTC, timedelta
from operator import itemgetter

from ha_report.files.bundle_format import COMPLETE, OK, ItemRecord, Manifest, NodeRecord
from ha_report.reading.read_sources import read_cluster_data
from tests.support.timed_logs import CONTROLLER, MIDNIGHT, line, started, write

LOGS = {
    "pgsql": "/var/log/postgresql/postgresql-15-main.log",
    "mysql": "/var/log/mysql/error.log",
    "redis": "/var/log/redis/redis-server.log",
}
CIB = """<cib epoch="5" num_updates="1" admin_epoch="0" validate-with="pacemaker-3.7" have-quorum="1" dc-uuid="1">
<configuration><crm_config/><nodes><node id="1" uname="node01"/></nodes><resources>
<primitive id="shop" class="ocf" provider="heartbeat" type="{agent}">
<instance_attributes id="a"><nvpair id="b" name="repuser" value="copier"/></instance_attributes>
<operations><op id="m" name="monitor" interval="10s"/></operations></primitive>
</resources><constraints/></configuration></cib>"""
STATUS = """Cluster Summary:
  * Stack: corosync
  * Current DC: node01 (version 2.1.5) - partition with quorum
  * Last updated: {time:%a %b %e %T %Y}
  * 1 node configured
  * 1 resource instance configured

Node List:
  * Online: [ node01 ]

Full List of Resources:
  * shop\t(ocf:heartbeat:{agent}):\t Started node01{marks}"""
START = 100


def moment(second):
    return MIDNIGHT + timedelta(seconds=second)


def logged(text, *seconds):
    return [(second, text) for second in seconds]


def bundle(folder, end, server_log=(), *, agent="pgsql", since=0, answer=(), cluster_log=(), marks="", files=None):
    """Write a bundle whose logs run from `since` to `end`.  `answer` are the lines of both samples of the database."""
    routine = [line(second, f"{CONTROLLER} State transition S_TRANSITION_ENGINE -> S_IDLE") for second in (since, end)]
    own_lines = [
        f"{moment(second):%F %T}.000 UTC [77] {text}" for second, text in sorted(server_log, key=itemgetter(0))
    ]
    contents = {
        "node01/cib.xml": [CIB.format(agent=agent)],
        "node01/crm_mon.txt": [STATUS.format(agent=agent, time=moment(end), marks=marks)],
        "node01/messages": sorted([*routine, *(started(START) if since < START else ()), *cluster_log]),
        "node01/service_logs.txt": [f"==> {LOGS[agent]}", *own_lines],
    }
    if answer:
        contents["node01/databases.txt"] = ["# ha-report: databases", *2 * ["==> shop postgresql", *answer]]
    folder.mkdir(exist_ok=True)
    write(folder, contents | (files or {}))
    nodes = [NodeRecord("node01", COMPLETE, items=[ItemRecord("cib.xml", OK)])]
    Manifest("1", None, moment(since), moment(end), moment(end), nodes=nodes).save(folder)
    return folder


@contextmanager
def reading(*folders):
    with read_cluster_data([*map(str, folders)], UTC, lambda _: None) as (data, _):
        yield data


def seconds_of(bounds):
    """Return the limits of a time in seconds from midnight."""
    origin = MIDNIGHT.timestamp()
    return bounds and tuple(time_us and round(time_us / 1e6 - origin) for time_us in bounds)
