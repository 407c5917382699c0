"""A unit that ran on node01 and fails on node02, with its files and the lines of systemd."""

from ha_report.diagnosis.engine import findings_of
from tests.diagnosis.advice.safe_commands import harms_of
from tests.support.cluster_data import data_of

CONFIGURATION = """node 1: node01
node 2: node02
primitive disk Filesystem params device="/dev/drbd0" directory="/srv/books" fstype=xfs
primitive books systemd:books op stop timeout=20s interval=0
property stonith-enabled=true
"""
UNIT, DROP_IN = "/etc/systemd/system/books.service", "/etc/systemd/system/books.service.d/site.conf"
EXITED = "systemd[1]: books.service: Main process exited, code=exited, status={}"
STOPPING = "systemd[1]: Stopping books.service - Cluster Controlled books..."
TIMED_OUT = "systemd[1]: books.service: start operation timed out. Terminating."


def line(second, text, node="node02", minute=5):
    return f"2026-11-23T02:{minute:02}:{second:02}+00:00 {node} {text}\n"


def result(second, operation, answer, node="node02", minute=5):
    text = f"pacemaker-controld[9]:  notice: Result of {operation} operation for books on {node}: {answer}"
    return line(second, text, node, minute)


def failed_start(*said, node="node02"):
    return "".join(line(28, text, node) for text in said) + result(30, "start", "error (failed)", node)


def unit(drop_in="", properties="", own=""):
    return (
        f"# ha-report: units\nId=books.service\nLoadState=loaded\nFragmentPath={UNIT}\n"
        f"DropInPaths={DROP_IN if drop_in else ''}\n{properties}\n\n"
        f"==> {UNIT}\n[Service]\nExecStart=/opt/books/ledgerd \\\n --quiet\n{own}\n\n==> {DROP_IN}\n[Service]\n{drop_in}\n"
    )


def opener(tmp_path):
    """Return the cluster data in which books ran on node01; the log, the drop-in and the further files are of node02.

    `own` are further lines of the unit's own file, on both nodes.
    """

    def opened(log, drop_in="", properties="", on_first="", own="", **files):
        ran = result(30, "start", "ok", "node01", 1) + result(30, "stop", "ok", "node01", 4)
        texts = {
            "node01": {"messages": ran + on_first, "units.txt": unit(own=own)},
            "node02": {"messages": log, "units.txt": unit(drop_in, properties, own)}
            | {name.replace("_", "."): text for name, text in files.items()},
        }
        for node, of_node in texts.items():
            (tmp_path / node).mkdir()
            for name, text in {"crm_configure.txt": CONFIGURATION, **of_node}.items():
                (tmp_path / node / name).write_text(text)
        return data_of(tmp_path)

    return opened


def first_of(opened):
    with opened as data:
        finding = findings_of(data)[0]
    assert list(harms_of(finding)) == []
    return finding


def step(name, status, error):
    at_step = f"(ledgerd)[7]: books.service: Failed at step {name} spawning /opt/books/ledgerd: {error}"
    return at_step, EXITED.format(f"{status}/{name}")
