"""agreement.py RESULTS COMMAND [FAULT...]: stages failures on a healthy aged lab, one after the other.

For each, it prints how the screen of `COMMAND status` differs from that of the whole scope, which --save reads.
"""

import difflib
import re
import subprocess
import sys
import time
from pathlib import Path
from typing import NamedTuple

HERE = Path(__file__).parent
# Progress, the time of asking, and the numbers of lines in logs, which begin at other times.
VARYING = re.compile(r"(?m)^node0\d: .*\n|^Saved as .*|^Only the logs around .*|as of\s.*|\s+node0\d/\S+:\d+")


class Fault(NamedTuple):
    """A command that breaks a service on both nodes, and one that undoes it."""

    service: str
    command: str
    undo: str
    hours_ago: int = 0
    by_sudo: bool = True
    needs_restart: bool = True


FAULTS = {
    "owner": Fault("portal", "chown -R root /srv/portal", "chown -R portal /srv/portal"),
    "mode": Fault("cache", "chmod 600 /etc/cache/cache.conf", "chmod 644 /etc/cache/cache.conf"),
    "program": Fault("edi", "chmod 644 /usr/local/bin/edi-server", "chmod 755 /usr/local/bin/edi-server"),
    "log-folder": Fault("print", "mv /var/log/print /var/log/was", "mv /var/log/was /var/log/print"),
    "port": Fault("dwh", "sed -i s/8073/22/ /etc/dwh/dwh.conf", "sed -i s/=22/=8073/ /etc/dwh/dwh.conf"),
    "missing": Fault("intranet", "mv /etc/intranet/intranet.conf /root", "mv /root/intranet.conf /etc/intranet"),
    "killed": Fault("erp", "pkill -9 -u erp", "true", needs_restart=False),
    "old-typo": Fault(
        "docs", "sed -i s/168.200/168.201/ /etc/docs/docs.conf", "sed -i s/168.201/168.200/ /etc/docs/docs.conf", 3
    ),
    "old-edit": Fault(
        "edi", "sed -i s/srv/data/ /etc/edi/edi.conf", "sed -i s/data/srv/ /etc/edi/edi.conf", 5, by_sudo=False
    ),
    "old-move": Fault("portal", "mv /srv/portal /srv/portal.old", "mv /srv/portal.old /srv/portal", 8),
}


def on(node: str, script: str) -> None:
    """Run a script on a node."""
    subprocess.run([HERE / "age", "lab", "exec", node, "sh", "-c", script], check=False, stdout=subprocess.DEVNULL)


def dated_back(fault: Fault, node: str) -> str:
    """Return a script that does the damage, and leaves the traces of an earlier hour.  No ctime can be set."""
    then, path = time.gmtime(time.time() - fault.hours_ago * 3600), fault.command.split()[-1]
    hour = time.strftime("%b %e %H", then)
    line = f"{hour}:00:00 {node} sudo[99]:  mkeller : TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/bin/{fault.command}"
    script = f"{fault.command}; touch -d '{time.strftime('%F %H:00', then)}' {path} {Path(path).parent}"
    insert = f"awk '/^{hour}/ && !done++ {{ print \"{line}\" }} 1' /var/log/secure >/tmp/secure"
    return f"{script}; {insert}; cat /tmp/secure >/var/log/secure; rm /tmp/secure" if fault.by_sudo else script


def stage(fault: Fault) -> None:
    """Break a service, and wait until the cluster has given up or recovered it."""
    for node in ("node01", "node02"):
        on(node, dated_back(fault, node) if fault.hours_ago else f"su - mkeller -c 'sudo {fault.command}'")
    for role in ("Stopped", "Started") if fault.needs_restart else ():
        on("node01", f"crm_resource -r svc_{fault.service} --meta -p target-role -v {role}; crm_resource --wait")
    on("node01", f"for _ in $(seq 30); do cibadmin -Q | grep -q {fault.service}_last_failure && break; sleep 2; done")
    on("node01", "crm_resource --wait")


def screen(results: str, label: str, command: str) -> list[str]:
    """Measure a command, and return what it printed."""
    subprocess.run([HERE / "measure.py", results, label, command], check=True)
    return VARYING.sub("", Path(results, f"{label}.txt").read_text()).strip().splitlines()


def main(results: str, command: str, *names: str) -> None:
    """Compare the screens for each fault."""
    for name in names or FAULTS:
        fault = FAULTS[name]
        stage(fault)
        default = screen(results, f"{name}.2", f"{command} status")
        whole = screen(results, f"{name}.1", f"{command} status --save /var/tmp/whole.tar; rm /var/tmp/whole.tar")
        print(*difflib.unified_diff(whole, default, "whole scope", "default", n=0, lineterm=""), sep="\n", flush=True)
        for node in ("node01", "node02"):
            on(node, fault.undo)
        on("node01", f"crm_resource --cleanup --resource svc_{fault.service}; crm_resource --wait")


if __name__ == "__main__":
    main(*sys.argv[1:])
