"""Writes a bundle of `collect` in the other forms in which people bring its files.

logs      the logs of all nodes, without status and configuration
syslog    without pacemaker.log, corosync.log and the scheduler's inputs
seconds   the system log in the traditional format, with whole seconds
skewed    the logs of all nodes, with the clock of the last one behind
rotated   the status, the CIB, and logs that begin just before the last incident that ended
NODE      the files of one node

`logs_with_status` writes what people send most often: the system log of one node, and its crm_mon.
"""

import re
import shutil
from datetime import UTC, datetime, timedelta
from functools import partial

COMPLETE_FORMS = {"logs", "syslog", "seconds"}  # these cover all nodes and the whole period
SKEW_S = 8
SYSTEM_LOGS = {"journal.log", "syslog", "messages", "ha-log.txt"}
DETAIL_LOGS = {"pacemaker.log", "corosync.log"}
LOGS = SYSTEM_LOGS | DETAIL_LOGS
ISO_TIME = re.compile(rb"^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)\S*", re.MULTILINE)
# The labs' logs are in UTC, and lie within one day.
TIME_OF_DAY = re.compile(rb"^(\d{4}-\d\d-\d\dT|\w{3} [ \d]\d )(\d\d:\d\d:\d\d)", re.MULTILINE)


def unchanged(_path, text):
    return text


def in_whole_seconds(path, text):
    if path.name not in SYSTEM_LOGS:
        return text
    return ISO_TIME.sub(lambda time: datetime.fromisoformat(time[1].decode()).strftime("%b %e %T").encode(), text)


def rotated(time_s, path, text):
    if path.name not in LOGS:
        return text
    first = datetime.fromtimestamp(time_s, UTC).strftime("%T").encode()
    return next((text[line.start() :] for line in TIME_OF_DAY.finditer(text) if line[2] >= first), b"")


def with_slow_clock(node, path, text):
    def earlier(line):
        time = datetime.fromisoformat(f"2000-01-02T{line[2].decode()}") - timedelta(seconds=SKEW_S)
        return line[1] + time.strftime("%T").encode()

    return TIME_OF_DAY.sub(earlier, text) if path.parts[0] == node else text


def logs_with_status(bundle, scratch):
    """Yield each node, and a folder with only its system log and its crm_mon."""
    for status in sorted(bundle.glob("*/crm_mon.txt")):
        node = status.parent
        for log in sorted(path for path in node.iterdir() if path.name in SYSTEM_LOGS)[:1]:
            (scratch / node.name).mkdir()
            for path in (log, status):
                shutil.copy2(path, scratch / node.name)
            yield node.name, scratch / node.name


def forms_of(bundle, rotation_s, scratch, without=()):
    """Yield the name and the folder of each form, except those named in `without`."""
    files = [path.relative_to(bundle) for path in sorted(bundle.rglob("*")) if path.is_file()]
    logs = [path for path in files if path.name in LOGS]
    nodes = sorted({path.parts[0] for path in logs if len(path.parts) == 2})
    plain = [path for path in files if path.name not in DETAIL_LOGS and not path.name.startswith("pe-")]
    forms = {"logs": (logs, unchanged), "syslog": (plain, unchanged), "seconds": (files, in_whole_seconds)}
    if rotation_s:
        states = [path for path in files if path.name in ("cib.xml", "crm_mon.txt")]
        forms["rotated"] = logs + states, partial(rotated, rotation_s)
    if len(nodes) > 1:
        forms["skewed"] = logs, partial(with_slow_clock, nodes[-1])
        forms |= {node: ([path for path in files if path.parts[0] == node], unchanged) for node in nodes}
    if not logs:
        del forms["logs"]  # it would have no files
    for name, (paths, rewritten) in forms.items():
        if name in without:
            continue
        for path in paths:
            copy = scratch / name / "bundle" / path
            copy.parent.mkdir(parents=True, exist_ok=True)
            copy.write_bytes(rewritten(path, (bundle / path).read_bytes()))
            shutil.copystat(bundle / path, copy)
        yield name, scratch / name / "bundle"
