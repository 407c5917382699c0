"""Lines of a system log around a failure at noon."""

from datetime import UTC, datetime, timedelta

NOON = datetime(2026, 11, 23, 12, tzinfo=UTC)


def line(second, text, program="billing", node="node01"):
    time = (NOON + timedelta(seconds=second)).isoformat(timespec="microseconds")
    return f"{time} {node} {program}[9]: {text}\n"


FAILURE = line(0, " notice: Result of start operation for app on node01: error", "pacemaker-controld")
WITH_UNDATED_LOG = {
    "node01/syslog": line(-5, "hello") + FAILURE,
    "node01/service_logs.txt": "==> /var/log/app.log <==\n2026-11-23 11:59:58 starting\n"
    "==> /var/log/app.err <==\npassword=Qv7undated1\nout of widgets\n",
}


def write_bundle(folder, files):
    for name, text in files.items():
        path = folder / "bundle" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
    return folder / "bundle"


def result(second, resource, operation, outcome):
    """Return the line with the result of an operation on node01."""
    return line(
        second, f" notice: Result of {operation} operation for {resource} on node01: {outcome}", "pacemaker-controld"
    )


def failed_starts(folder, count):
    """Write a bundle in which app1, app2 and so on fail to start, a second apart."""
    log = (result(number, f"app{number}", "start", "error") for number in range(1, count + 1))
    return write_bundle(folder, {"node01/syslog": "".join(log)})


STATUS_OF_TWO_DOWN = """Stack: corosync
Current DC: node01 (version 2.1.5) - partition with quorum
Last updated: Mon Nov 23 23:01:00 2026
1 node configured
Online: [ node01 ]
Full List of Resources:
  * web (ocf:heartbeat:apache): Stopped
  * mail (ocf:heartbeat:postfix): Stopped
  * cache (ocf:heartbeat:redis): Started node01
"""


def two_down(folder, restarts=0):
    """Write a bundle in which web and mail stay down from 23:00, for different reasons.  Earlier, cache is restarted."""
    log = [result(-3600, name, "start", "ok") for name in ("web", "mail", "cache")]
    failures = [(1200 * count, "cache", "ok") for count in range(restarts)]
    for second, name, outcome in (*failures, (39_600, "web", "not configured"), (39_610, "mail", "not installed")):
        log += result(second, name, "monitor", "not running"), result(second + 1, name, "stop", "ok")
        log.append(result(second + 5, name, "start", outcome))
    return write_bundle(folder, {"node01/syslog": "".join(log), "node01/crm_mon.txt": STATUS_OF_TWO_DOWN})
