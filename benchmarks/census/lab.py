"""Drives tests/lab/unitlab: its image, its nodes and its cluster."""

import json
import shlex
import subprocess
import tempfile
import time
from collections.abc import Iterable, Sequence
from pathlib import Path
from xml.etree import ElementTree as ET

from benchmarks.census.program import Program

SCRIPT = Path(__file__).resolve().parents[2] / "tests/lab/unitlab"
_QUIET_S = 15  # without a new failure; a unit of Type=simple fails after its start has succeeded
_INSTALL = """tar -C /tmp -x --no-overwrite-dir
printf '#!/bin/sh\\nexit 101\\n' >/usr/sbin/policy-rc.d; chmod 755 /usr/sbin/policy-rc.d
rm -f /var/lib/man-db/auto-update
export DEBIAN_FRONTEND=noninteractive
dpkg --force-unsafe-io -i /tmp/*.deb || dpkg -iE /tmp/*.deb  # twice, for Pre-Depends
"""
_TRY_AGAIN = """systemctl stop "$@" 2>/dev/null || true
systemctl reset-failed
for unit; do (
    timeout 100 systemctl start "$unit" 2>/dev/null || { echo "$unit"; exit; }
    for _ in {1..20}; do
        sleep 2
        state=$(systemctl show -p ActiveState,NRestarts "$unit")
        [[ $state = *=active* && $state = *NRestarts=0* ]] || { echo "$unit"; exit; }
    done
) & done
wait"""


def run(*arguments: str, text: str = "") -> str:
    """Run a command of the lab with `text` as its input, and return its output."""
    return subprocess.run([SCRIPT, *arguments], input=text, stdout=subprocess.PIPE, text=True, check=True).stdout


def on(node: str, *code: str) -> str:
    """Run lines of shell code on a node."""
    return run("exec", node, "bash", "-e", text="\n".join(["{", *code, "} </dev/null"]))


def make_image(programs: Iterable[Program], image: Path) -> None:
    """Install the programs' packages into a tar file, and not on this machine."""
    packages = ["openssl", "socat", *(name for program in programs for name in program.packages)]
    image.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as debs:
        Path(debs, "partial").mkdir()
        options = ["-o", f"Dir::Cache::archives={debs}", "--no-install-recommends", "--download-only"]
        subprocess.run(["apt-get", "install", "-qy", *options, *packages], check=True)
        with subprocess.Popen(["tar", "-C", debs, "-c", "."], stdout=subprocess.PIPE) as tar:
            subprocess.run([SCRIPT, "image", image.resolve(), "sh", "-ec", _INSTALL], stdin=tar.stdout, check=True)


def settle() -> None:
    """Wait until the cluster has nothing left to do."""
    on("node01", "sleep 1; timeout 300 crm_resource --wait >/dev/null 2>&1 || true")


def configure(xml: str) -> None:
    """Merge sections into the cluster's configuration."""
    text = shlex.quote(f"<configuration>{xml}</configuration>")
    on("node01", f"cibadmin --modify --allow-create --scope configuration --xml-text {text}")
    settle()


def _status() -> ET.Element:
    return ET.fromstring(on("node01", "crm_mon -1 --output-as=xml --fence-history=3"))


def failures() -> dict[tuple[str, str], str]:
    """Return the failed action, by resource and node."""
    rows = (failure.attrib for failure in _status().iter("failure"))
    return {(row["op_key"].rsplit("_", 2)[0], row["node"]): row["task"] for row in rows}


def has_fenced() -> bool:
    """Say whether the cluster has tried to fence a node, which no fault calls for."""
    return _status().find(".//fence_event") is not None


def final_failures() -> dict[tuple[str, str], str]:
    """Return the failures, once no more are added."""
    while True:
        settle()
        before = failures()
        time.sleep(_QUIET_S)
        if failures() == before:
            return before


def await_ports(node: str, programs: Iterable[Program]) -> None:
    """Wait until each program listens or has ended, for 60 seconds at most."""
    waits = (
        f"until [[ $SECONDS -gt 60 || $(ss -Hltunp sport = {program.port} | grep -v socat) ]] ||"
        f" ! systemctl -q is-active {program.unit}; do sleep 1; done"
        for program in programs
        if program.port
    )
    on(node, "true", *waits)


def failing_again(node: str, units: Sequence[str]) -> list[str]:
    """Return the units that also fail when they are started without the cluster."""
    on("node01", "crm_attribute --name maintenance-mode --update true")
    return on(node, shlex.join(["set", "--", *units]), _TRY_AGAIN).split()


def processes_by_unit(node: str) -> dict[str, set[int]]:
    """Return the processes that run or have written to the journal, by the name of their service."""
    processes: dict[str, set[int]] = {}
    for line in on(node, "journalctl -o json --output-fields=_PID,_SYSTEMD_UNIT").splitlines():
        entry = json.loads(line)
        if "_PID" in entry and "_SYSTEMD_UNIT" in entry:
            processes.setdefault(entry["_SYSTEMD_UNIT"].removesuffix(".service"), set()).add(int(entry["_PID"]))
    for line in on(node, "ps --no-headers -e -o pid,unit:200").splitlines():
        pid, unit = line.split()
        processes.setdefault(unit.removesuffix(".service"), set()).add(int(pid))
    return processes
