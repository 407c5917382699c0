"""The nodes blue and red, with the group store of disk and shop, and with mail.  All begin on blue."""

from ha_report.diagnosis.engine import findings_of
from ha_report.incidents.account.build_account import account_of
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.course import course_of
from ha_report.incidents.their_findings import findings_by_number
from tests.incidents.pacemaker_lines import idle, result, said
from tests.support.timed_logs import line, logs

CONFIGURATION = [
    "node 1: blue",
    "node 2: red",
    *(f"primitive {name} ocf:heartbeat:Dummy op monitor interval=15s timeout=25s" for name in ("disk", "shop", "mail")),
    "group store disk shop",
]


def cluster(folder, *lines, settings=()):
    running = (result(0, "start", name=name) for name in ("disk", "shop", "mail"))
    return logs(folder, {"messages": sorted([*running, *lines]), "crm_configure.txt": [*CONFIGURATION, *settings]})


def links_of(data):
    [incident] = incidents_of(data)
    findings = findings_by_number(data, findings_of(data)).get(incident.number, [])
    return account_of(data, incident, findings, course_of(data, incident)).links


def lost(second, node, seen_by):
    return [
        line(second, "corosync[5]: [TOTEM ] Failed to receive the leave message. failed: 2", seen_by),
        said(second, f"Node {node} state is now lost", node=seen_by),
    ]


def fenced(second, node, by):
    return said(second, f"Peer {node} was terminated (reboot) by {by} on behalf of pacemaker-controld.9: OK", node=by)


def edit(second, text):
    """Return the logged diff of a change to the configuration."""
    texts = f"Diff: --- 0.{second}.0 2", f"Diff: +++ 0.{second + 1}.0 (null)", f"+  /cib:  @epoch={second + 1}", text
    return [line(second + turn / 1000, f"pacemaker-based[7]:  info: {text}", "blue") for turn, text in enumerate(texts)]


def standby(second, node, value="on"):
    path = f"/cib/configuration/nodes/node[@id='{node}']/instance_attributes[@id='nodes-{node}']"
    return edit(second, f"+  {path}/nvpair[@id='nodes-{node}-standby']:  @value={value}")


def recovery(second, name="mail", outcome="error"):
    """Return a failed monitor on blue, and the restart after it."""
    steps = ("monitor", outcome), ("stop", "ok"), ("start", "ok")
    return [result(second + delay, *step, name) for delay, step in enumerate(steps)]


def failed_everywhere(second, name, reason):
    log = [idle(second - 50), result(0, "probe", "not running", name, "red"), result(second, "stop", name=name)]
    for node in ("blue", "red"):
        log += [result(second + 2, "start", f"error ({reason})", name, node)]
        log += [result(second + 3, "stop", name=name, node=node)]
    return log
