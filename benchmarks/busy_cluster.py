"""The rows of table.py for `status` and `collect` on a node of a busy lab cluster, with several services down."""

import os
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from checkouts import HERE, PACKAGES, Table
from costs import Cost

from ha_report.errors import PARTIAL
from tests.lab.live import PYTHON, UNITLAB, Lab

NODES = ("node01", "node02")
ROUNDS = 3
NO_LOOK = "--no-check-addresses"
PCS = {"`pcs status --full`": "pcs status --full"}
# Four causes keep six of the eight groups down.
FAULTS = """
rm /etc/systemd/system/print.service /usr/local/bin/cache-server
chown -R root /srv/portal
rm -r /san/intranet /san/erp /san/dwh
systemctl daemon-reload
"""
FURTHER_SERVICES = [f"app{number}" for number in range(34)]  # of five resources each; the lab has thirty
INSTALL_SERVICES = r"""
for name; do
    mkdir "/etc/$name"
    for part in 1 2 3 4; do echo "part = $part" >"/etc/$name/$part.conf"; done
    printf '[Service]\nExecStart=/bin/sleep infinity\n' >"/etc/systemd/system/$name.service"
done
"""


def print_rows(table: Table) -> None:
    """Measure with thirty resources, and `status` again with 200."""
    with _broken_cluster() as lab:
        programs = _install(lab, table)
        status = {name: _status_without_look(lab, program) for name, program in programs.items()}
        status["with the look at the addresses"] = f"{programs[HERE]} status"
        collect = {name: f"{program} collect --force /root/bundle" for name, program in programs.items()}
        table.row("`status` on a busy cluster, by the clock", "1.05", _measure(lab, status | PCS, table.seconds))
        table.row("`collect` there, by the clock", "1.05", _measure(lab, collect, table.seconds))
        _add_services(lab)
        table.row("`status` with 200 resources, by the clock", "1.05", _measure(lab, status | PCS, table.seconds))


def _status_without_look(lab: Lab, program: str) -> str:
    """Return a `status` that does the same work in all releases.  look.py measures the look at the addresses."""
    usage = lab("exec", NODES[0], "sh", "-c", f"{program} status --help")
    return f"{program} status {NO_LOOK}" if NO_LOOK in usage else f"{program} status"


@contextmanager
def _broken_cluster() -> Iterator[Lab]:
    lab = Lab(f"/run/halab-bench-{os.getpid()}", len(NODES), UNITLAB)
    lab.environment.setdefault("HALAB_TOKEN", "20000")
    try:
        lab("up", "--busy")
        _set_stopped(lab, "true")
        for node in NODES:
            lab("exec", node, "sh", "-ec", FAULTS)
        _set_stopped(lab, "false")
        yield lab
    finally:
        lab("down")


def _set_stopped(lab: Lab, value: str) -> None:
    lab("exec", NODES[0], "crm_attribute", "--name", "stop-all-resources", "--update", value)
    lab("wait", 300)


def _add_services(lab: Lab) -> None:
    for node in NODES:
        lab("exec", node, "sh", "-ec", INSTALL_SERVICES, "sh", *FURTHER_SERVICES)
    resources = f"<resources>{''.join(map(_group, FURTHER_SERVICES))}</resources>"
    lab("exec", NODES[0], "cibadmin", "--create", "--scope", "resources", "--xml-pipe", data=resources.encode())
    lab("wait", 500)


def _group(name: str) -> str:
    links = "".join(
        f'<primitive id="ln_{name}_{part}" class="ocf" provider="heartbeat" type="symlink">'
        f'<instance_attributes id="{name}-{part}">'
        f'<nvpair id="{name}-{part}-link" name="link" value="/run/{name}-{part}.conf"/>'
        f'<nvpair id="{name}-{part}-target" name="target" value="/etc/{name}/{part}.conf"/>'
        "</instance_attributes></primitive>"
        for part in range(1, 5)
    )
    return f'<group id="grp_{name}">{links}<primitive id="svc_{name}" class="systemd" type="{name}"/></group>'


def _install(lab: Lab, table: Table) -> dict[str, str]:
    """Copy each checkout to the first node, and return the commands that run them."""
    lab.install_on(NODES[0])  # brings the dependencies
    programs = {}
    for number, (name, root) in enumerate(table.roots.items()):
        folder = f"/opt/checkout-{number}"
        packed = subprocess.run(["tar", "-cf", "-", *PACKAGES], cwd=root, check=True, stdout=subprocess.PIPE).stdout
        unpack = f"mkdir {folder}; tar -xf - -C {folder}; {PYTHON} -m compileall -q {folder} /opt/ha-report"
        lab("exec", NODES[0], "sh", "-ec", unpack, data=packed)
        programs[name] = f"PYTHONPATH={folder}:/opt/ha-report {PYTHON} -m ha_report"
    return programs


def _measure(lab: Lab, commands: Mapping[str, str], seconds: float) -> dict[str, list[Cost]]:
    """Run the commands in turn; no round begins after `seconds`."""
    costs: dict[str, list[Cost]] = {name: [] for name in commands}
    deadline = time.monotonic() + seconds
    for _ in range(ROUNDS):
        for name, command in commands.items():
            costs[name].append(_cost(lab, name, command))
        if time.monotonic() > deadline:
            break
    return costs


def _cost(lab: Lab, name: str, command: str) -> Cost:
    """Time a command on the node, so that entering the lab does not count.  An earlier commit may lose items."""
    script = f"date +%s.%N; {command} >/dev/null 2>/root/errors; echo $?; date +%s.%N; cat /root/errors"
    begin, status, end, errors = lab("exec", NODES[0], "sh", "-c", script).split("\n", 3)
    if int(status):
        print(f"{name}: `{command}` ended with status {status}:\n{errors}", file=sys.stderr)
        if name == HERE or int(status) != PARTIAL:
            sys.exit(1)
    return Cost(float(end) - float(begin), 0, int(status), errors)
