"""The system log of node01 and node02 with the resource shop, and the outputs on it.  Times are seconds from midnight."""

from ha_report.diagnosis.engine import findings_of
from ha_report.views.incident_list.entries import incident_entries
from reports.postmortem.as_markdown import render
from tests.incidents.pacemaker_lines import plan, result, said
from tests.reports.postmortem.web_cluster import report_of
from tests.support.cluster_data import data_of
from tests.support.outputs import form_row, printed
from tests.support.timed_logs import line, write

CONFIGURATION = [
    "node 1: node01",
    "node 2: node02",
    "primitive shop ocf:heartbeat:Dummy op monitor interval=10s",
    "property cib-bootstrap-options: stonith-enabled=true",
]


def logged(second, text, daemon="controld"):
    return said(second, text, daemon, node="node02")


def sudo(second, command, node="node02"):
    return line(second, f"sudo[7]:   mara : TTY=pts/0 ; PWD=/home/mara ; USER=root ; COMMAND=/usr/bin/{command}", node)


def operation(second, name, node, outcome="ok", resource="shop"):
    request = said(second, f"Requesting local execution of {name} operation for {resource} on {node}", node=node)
    return [request, result(second + 1, name, outcome, resource, node)]


def planned(second, text):
    return [
        plan(second, text).replace(" blue ", " node02 "),
        logged(second, f"Calculated transition {second}, saving inputs in /tmp/pe-input-{second}.bz2", "schedulerd"),
    ]


def stranded(second):
    """Return the lines in which the cluster stops shop on node01, and starts it nowhere."""
    return [
        *planned(second, "Stop       shop     (  node01 )  due to node availability"),
        *operation(second, "stop", "node01"),
    ]


def power_loss(second):
    return [
        logged(second, "Node node01 state is now lost"),
        logged(second + 1, "Cluster node node01 will be fenced: peer is no longer part of the cluster", "schedulerd"),
        logged(second + 5, "Peer node01 was terminated (reboot) by node02 on behalf of pacemaker-controld.9: OK"),
    ]


def edit(second, epoch, *changes):
    """Return the lines in which the CIB manager logs an edit."""
    texts = f"Diff: --- 0.{epoch - 1}.0 2", f"Diff: +++ 0.{epoch}.0 (null)", f"+  /cib:  @epoch={epoch}", *changes
    return [line(second, f"pacemaker-based[8]:  info: {text}", "node02") for text in texts]


def bundle(folder, *log, configuration=CONFIGURATION, **files):
    """Write a log in which shop has long been running on node01 before `log`."""
    lines = [
        logged(1, "State transition S_INTEGRATION -> S_IDLE"),
        *operation(10, "start", "node01"),
        *log,
        logged(5000, "State transition S_TRANSITION_ENGINE -> S_IDLE"),
    ]
    return write(
        folder, {"messages": sorted(lines, key=lambda text: text.split()[0]), "crm.txt": configuration, **files}
    )


def postmortem(folder):
    return render(report_of(folder))


def title(folder):
    return postmortem(folder).splitlines()[0]


def cause(folder):
    return form_row(postmortem(folder), "Cause")


def review(folder):
    """Return the rows of the review's causes."""
    text = printed("list", "--format", "markdown", "--timezone", "UTC", folder)
    return text.split("## Causes")[1].partition("\n## ")[0].strip().splitlines()[2:]


def failed_restart(second):
    return [
        *operation(second, "stop", "node01"),
        *operation(second + 2, "start", "node01", "error"),
        *operation(second + 4, "stop", "node01"),
    ]


FAILED_ON_SPARE = *operation(1006, "start", "node02", "error"), *operation(1008, "stop", "node02")

BACK = sudo(1198, "pcs resource cleanup shop"), *operation(1200, "start", "node01")


def parameter_edit(second, epoch, value):
    path = "/cib/configuration/resources/primitive[@id='shop']/instance_attributes[@id='shop-params']"
    return edit(second, epoch, f'++ {path}:  <nvpair id="shop-state" name="state" value="{value}"/>')


def agent(second, words, node="node01"):
    return line(second, f"Dummy(shop)[70]: ERROR: {words}", node)


def chain_in(folder):
    with data_of(folder) as data:
        return incident_entries(data, findings_of(data))[-1].chain
