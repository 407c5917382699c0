"""Lines of a log, status outputs and CIBs of a small cluster.  Times are seconds after BEGIN."""

from datetime import UTC, datetime, timedelta

from ha_report.common.times import SECOND, microseconds

BEGIN = datetime(2026, 5, 4, 10, tzinfo=UTC)
ANSWERS = {0: "ok", 1: "unknown error", 7: "not running", 8: "master"}


def at(second):
    """Return a time as the cluster data has it."""
    return microseconds(BEGIN) + round(second * SECOND)


def seconds(time_us):
    """Return the seconds after BEGIN of a time in the cluster data."""
    return None if time_us is None else (time_us - at(0)) / SECOND


def line(second, node, program, text):
    time = (BEGIN + timedelta(seconds=second)).isoformat(timespec="microseconds")
    return f"{time} {node} {program}[8]: {text}\n"


def controller(second, node, text):
    return line(second, node, "pacemaker-controld", f"notice: {text}")


def scheduler(second, text, node="red"):
    return line(second, node, "pacemaker-schedulerd", f"warning: {text}")


def corosync(second, node, text):
    return line(second, node, "corosync", f"  {text}")


def agent(second, text, resource="web", node="red", program="apache"):
    return line(second, node, f"{program}({resource})", text)


def output(second, text, resource="web", operation="start"):
    """Return a line that an agent printed on red."""
    return line(second, "red", "pacemaker-execd", f"notice: {resource}_{operation}_0[151] error output [ {text} ]")


def result(second, operation, rc=0, resource="web", node="red"):
    return controller(second, node, f"Result of {operation} operation for {resource} on {node}: {rc} ({ANSWERS[rc]})")


def start(second, resource="web", node="red"):
    return result(second, "start", 0, resource, node)


def stop(second, resource="web", node="red"):
    return result(second, "stop", 0, resource, node)


def lost(second, node, writer="red"):
    return controller(second, writer, f"Node {node} state is now lost")


def back(second, node, writer="red"):
    return controller(second, writer, f"Node {node} state is now member")


def split(second):
    """Return the lines in which red and blue lose each other."""
    return lost(second, "blue") + lost(second, "red", "blue")


def rejoined(second):
    return back(second, "blue") + back(second, "red", "blue")


def fenced(second, node, answer="OK", by="red"):
    text = f"notice: Operation reboot of {node} by {by} for pacemaker-controld.95@{by}.1a2b3c4d: {answer}"
    return line(second, by, "pacemaker-fenced", text)


def stack_started(second, node):
    return corosync(second, node, "[MAIN  ] Corosync Cluster Engine 3.1.7 starting up")


def stack_stopped(second, node):
    return corosync(second, node, "[MAIN  ] Corosync Cluster Engine exiting normally")


def row(resource, state, agent="ocf::heartbeat:apache"):
    """Return the line of a resource in a status."""
    return f" {resource}\t({agent}):\t{state}\n"


def status(*rows, second=3600, nodes="Online: [ blue red ]", dc="red"):
    updated = (BEGIN + timedelta(seconds=second)).ctime()
    leader = f"{dc} (version 2.0.1) - partition with quorum" if dc else "NONE"
    heading = f"Stack: corosync\nCurrent DC: {leader}\nLast updated: {updated}\n"
    return f"{heading}\n{nodes}\n\nFull list of resources:\n\n{''.join(rows)}"


def cib(second, properties=None, resources=""):
    """Return a CIB that the scheduler saved."""
    pairs = "".join(
        f'<nvpair id="{name}" name="{name}" value="{value}"/>' for name, value in (properties or {}).items()
    )
    return f"""\
<cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-3.0" execution-date="{at(second) // SECOND}">
  <configuration>
    <crm_config><cluster_property_set id="cib-bootstrap-options">{pairs}</cluster_property_set></crm_config>
    <nodes><node id="1" uname="red"/><node id="2" uname="blue"/></nodes>
    <resources>{resources}</resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
"""
