"""A made-up bundle in which Pacemaker shows the resource db, of the group g, as started on red at 10:05."""

from datetime import UTC, datetime

from ha_report.files.bundle_format import COMPLETE, Manifest, NodeRecord
from tests.support.outputs import printed, unwrapped

CIB = """<cib validate-with="pacemaker-3.9" epoch="4" num_updates="0" admin_epoch="0"><configuration>
<crm_config><cluster_property_set id="p">{cluster}</cluster_property_set></crm_config>
<nodes><node id="1" uname="red"/></nodes>
<resources><group id="g"><meta_attributes id="m">{group}</meta_attributes>
<primitive id="db" {agent}><instance_attributes id="i">{parameters}</instance_attributes>
<operations><op id="o" name="monitor" interval="10s"/></operations></primitive></group></resources><constraints/>
<rsc_defaults><meta_attributes id="d">{defaults}</meta_attributes></rsc_defaults></configuration><status/></cib>
"""
STATUS = """Cluster Summary:
  * Stack: corosync
  * Current DC: red (version 2.1.5-a3f44794f94) - partition with quorum
  * Last updated: Mon May  4 10:05:00 2026
{banner}
Node List:
  * Online: [ red ]

Full List of Resources:
  * Resource Group: g:
    * db\t({agent}):\t {state}
"""
BANNER = """
              *** Resource management is DISABLED ***
  The cluster will not attempt to start, stop or recover services
"""
PS_HEADER = "$ ps axwwf\n PID PPID USER CLS RTPRIO NI STAT WCHAN %CPU %MEM RSS STARTED TIME COMMAND\n"


def logged(time, text):
    return f"2026-05-04T{time}.000000+00:00 red {text}\n"


def processes(*rows):
    """Return the files for rows of a state and a command.  They get the IDs from 70 on, and belong to db."""
    lines = (
        f" {pid} {1 if pid == 70 else 70} db TS - 0 {state} - 0.0 0.0 9 Mon May  4 09:00:00 2026 00:00:00 {command}\n"
        for pid, (state, command) in enumerate(rows, 70)
    )
    top = (f" {pid} db 20 0 9 9 9 {state[0]} 0.0 0.0 0:00.00 db\n" for pid, (state, _) in enumerate(rows, 70))
    return {
        "sysstats": "".join([PS_HEADER, *lines, "$ top -b -n 1\n", *top]),
        "needs": "# ha-report: needs\nprocess\tdb\t70 db\n",
    }


class GreenCluster:
    def __init__(self, folder, agent="ocf:heartbeat:pgsql", state="Started red", log="", **settings):
        """`settings` are pairs such as group="maintenance=true"."""
        self.folder = folder
        (folder / "red").mkdir()
        pairs = dict.fromkeys(("cluster", "group", "parameters", "defaults"), "")
        for place, text in settings.items():
            pairs[place] = "".join(
                '<nvpair id="{0}" name="{0}" value="{1}"/>'.format(*pair.split("=")) for pair in text.split()
            )
        standard, *provider, kind = agent.split(":")
        attributes = f'class="{standard}" type="{kind}"' + "".join(f' provider="{name}"' for name in provider)
        (folder / "red/cib.xml").write_text(CIB.format(agent=attributes, **pairs))
        start = logged("10:00:00", "pacemaker-controld[9]:  notice: Result of start operation for db on red: ok")
        (folder / "red/journal.log").write_text(start + log + logged("10:05:00", "cron[3]: tick"))
        banner = BANNER if "maintenance-mode=true" in settings.get("cluster", "") else ""
        self.having(crm_mon=STATUS.format(agent=agent, state=state, banner=banner))
        begin, end = (datetime(2026, 5, 4, hour, 5, tzinfo=UTC) for hour in (9, 10))
        nodes = [NodeRecord("red", state=COMPLETE)]
        Manifest(version="0.7.0", cluster="c", begin=begin, end=end, created=end, asked={}, nodes=nodes).save(folder)

    def having(self, **files):
        for name, text in files.items():
            (self.folder / f"red/{name}.txt").write_text(text)
        return self

    def answering(self, *samples):
        sections = (f"==> db kind\n{sample.replace('; ', chr(10))}\n" for sample in samples)
        return self.having(databases="# ha-report: databases\n" + "".join(sections))

    def says(self, *command):
        return unwrapped(printed(*(command or ["show"]), self.folder))
