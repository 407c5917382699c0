"""Faults that strike a running program or a server that it needs, and harmless events that distract from a fault."""

import zlib
from collections.abc import Iterator

from benchmarks.census.faults import LISTEN, Fault
from benchmarks.census.program import Program, write

ADMINISTRATOR = "useradd oncall; echo 'oncall ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/oncall"
SUDO = "setpriv --reuid oncall --regid oncall --clear-groups sudo"
UNITS = "/etc/systemd/system"
UNRELATED_ERRORS = """logger -i -t offsite-sync -p err 'cannot open /mnt/offsite/index: Permission denied'
logger -i -t inventory -p err 'upload failed: connection refused'"""
# A frozen server's kernel still accepts a connection, but nothing closes it.
_AGENT = """#!/bin/sh
case $1 in
meta-data) echo '<resource-agent name="{unit}"><version>1.0</version><parameters/><actions/></resource-agent>' ;;
start | stop) systemctl "$1" {unit} || exit 1 ;;
monitor)
    systemctl -q is-active {unit} || exit 7
    socat -t 600 - TCP:{address}:{port},retry=20 </dev/null >/dev/null 2>&1 || true ;;
*) exit 3 ;;
esac
"""


def _number(program: Program) -> int:
    """Return a number for the program's helper, whose name must not give the program away."""
    return zlib.crc32(program.name.encode()) % 9000


def _drop_in_path(program: Program, name: str) -> str:
    return f"{UNITS}/{program.unit}.service.d/{name}.conf"


def _server(program: Program) -> tuple[str, int, str]:
    """Return the unit and the port of a server for the program, and the code that installs it."""
    name, port = f"store{_number(program)}", 20000 + _number(program)
    unit = f"""[Service]
ExecStartPre=/bin/grep -q . /etc/{name}/volumes
ExecStart=/usr/bin/socat -u TCP4-LISTEN:{port},bind={LISTEN},fork,reuseaddr /dev/null
SuccessExitStatus=143
"""
    return name, port, "\n".join([write(f"{UNITS}/{name}.service", unit), write(f"/etc/{name}/volumes", "main\n")])


def server_faults(program: Program) -> Iterator[Fault]:
    """Yield the faults of a server without which the program does not start."""
    server, port, install = _server(program)
    path = _drop_in_path(program, "store")
    check = write(path, f"[Service]\nExecStartPre=+/usr/bin/socat -u /dev/null TCP:{LISTEN}:{port}\n")
    yield Fault(
        kind="server-stopped",
        told=f"oncall stopped {server}, the server on port {port} to which the unit connects at its start",
        culprits=[server, str(port)],
        code=f"{SUDO} systemctl stop {server}",
        preparation=f"{install}\n{check}\nsystemctl start {server}",
        helper=server,
    )
    requirement = write(path, f"[Unit]\nRequires={server}.service\nAfter={server}.service\n")
    yield Fault(
        kind="server-broken",
        told=f"the unit requires {server}, which cannot start, as /etc/{server}/volumes is removed",
        culprits=[server],
        code=f"systemctl stop {server}; rm /etc/{server}/volumes",
        preparation=f"{install}\n{requirement}",
        helper=server,
    )


def running_faults(program: Program) -> Iterator[Fault]:
    """Yield the faults that end or freeze the program while it runs."""
    unit = program.unit
    no_restart = write(_drop_in_path(program, "cluster"), "[Service]\nRestart=no\nLimitCORE=0\n")
    processes = f"$(cat /sys/fs/cgroup$(systemctl show --value -p ControlGroup {unit})/cgroup.procs)"
    yield Fault(
        kind="killed",
        told="oncall killed its processes with kill -KILL",
        culprits=["SIGKILL", "-KILL", "9/KILL", "signal 9"],
        code=f"{SUDO} kill -KILL {processes} || true",
        preparation=no_restart,
    )
    yield Fault(
        kind="crashed",
        told="its processes got SIGSEGV, as in a crash",
        culprits=["SIGSEGV", "SEGV", "signal 11", "segmentation"],
        code=f"kill -SEGV {processes} || true",
        preparation=no_restart,
    )
    yield Fault("stopped-by-hand", f"oncall ran systemctl stop {unit}", ["oncall"], f"{SUDO} systemctl stop {unit}")
    job = f"nightly{_number(program)}"
    yield Fault(
        kind="stopped-by-job",
        told=f"the job {job} stopped the unit",
        culprits=[job],
        code=f"systemctl start {job}",
        preparation=write(f"{UNITS}/{job}.service", f"[Service]\nType=oneshot\nExecStart=/bin/systemctl stop {unit}\n"),
        helper=job,
    )
    server, _, install = _server(program)
    binding = write(_drop_in_path(program, "store"), f"[Unit]\nBindsTo={server}.service\nAfter={server}.service\n")
    yield Fault(
        kind="server-killed",
        told=f"the unit is bound to {server}, whose process was killed",
        culprits=[server],
        code=f"kill -KILL $(cat /sys/fs/cgroup/system.slice/{server}.service/cgroup.procs)",
        preparation=f"{install}\n{binding}",
        helper=server,
    )
    if program.port and not program.udp:
        agent = f"/usr/lib/ocf/resource.d/site/{unit}"
        text = _AGENT.format(unit=unit, address=LISTEN, port=program.port)
        yield Fault(
            kind="frozen",
            told="oncall froze its processes with kill -STOP, so that it did not answer the monitor",
            culprits=["SIGSTOP", "kill -STOP", "frozen", "suspended"],
            code=f"{SUDO} kill -STOP {processes} || true",
            preparation=f"{write(agent, text)}; chmod 755 {agent}",
            needs_agent=True,
        )


def usual_error(program: Program) -> str:
    """Return code after which the unit logs an error at each start, also at a good one."""
    return write(_drop_in_path(program, "site"), f"[Service]\nExecStartPre=-/bin/cat /etc/site/{program.name}.local\n")


def harmless_change(program: Program, fault: Fault) -> str:
    """Return a command that changes the program's configuration or unit, to no effect."""
    if program.config not in fault.code and _number(program) % 2:
        return f"echo | {SUDO} tee -a {program.config}"
    return f"printf '[Service]\\nLimitNOFILE=16384\\n' | {SUDO} tee {_drop_in_path(program, 'limits')}"


def futile_repair(program: Program) -> str:
    """Return what an administrator might try who has not found the fault."""
    if _number(program) % 3:
        return f"{SUDO} rm -f /run/{program.name}.lock"
    return f"printf '[Service]\\nTasksMax=4096\\n' | {SUDO} tee {_drop_in_path(program, 'tasks')}"
