"""Drives tests/lab/unitlab or halab: images with the services' packages, commands in the nodes, and the cluster's state."""

import fcntl
import hashlib
import os
import subprocess
import textwrap
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree as ET

from benchmarks.incidents.names import NODES
from benchmarks.incidents.services import IMAGES

ROOT = Path(__file__).resolve().parents[2]
HALAB = ROOT / "tests/lab/halab"
UNITLAB = ROOT / "tests/lab/unitlab"
CACHE = Path("/var/cache/ha-report-incidents")  # the nodes do not see /tmp and /run
# pcs takes more processor time than all else that is gathered.  The kernel's log is the machine's, with the links of other
# labs going down.  hello-world is there to be removed as noise.
ALL_IMAGES = """
    rm -f /etc/apt/apt.conf.d/docker-clean; dpkg --remove --force-depends pcs; ln -sf true /usr/bin/dmesg
    mkdir -p /run/spare/DEBIAN; cd /run/spare
    printf '%s\\n' 'Package: hello-world' 'Version: 1.0' 'Architecture: all' 'Maintainer: lab' 'Description: unused' >DEBIAN/control
    dpkg-deb --build . /run/spare.deb; dpkg --install /run/spare.deb
"""


class LabError(Exception):
    """The lab did not do what an incident needs."""


def run(*command: object, environment: dict[str, str] | None = None, text: str = "") -> str:
    """Return the output of a command that gets `text` as its input."""
    words = [str(part) for part in command]
    try:
        done = subprocess.run(
            words,
            input=text,
            env=environment,
            cwd=ROOT,
            capture_output=True,
            text=True,
            timeout=600,
            check=False,
            start_new_session=True,  # a signal for this program must not end the daemons of a lab that is kept
        )
    except subprocess.TimeoutExpired:
        raise LabError(f"no end of: {' '.join(words)[-300:]}") from None
    if done.returncode:
        raise LabError(f"{' '.join(words)[-300:]}: {(done.stdout + done.stderr).strip()[-600:]}")
    return done.stdout


def _download(packages: tuple[str, ...], folder: Path) -> None:
    (folder / "partial").mkdir(parents=True, exist_ok=True)
    options = ["--yes", "--reinstall", "--download-only", "--no-install-recommends"]
    run("apt-get", "install", *options, "-o", f"Dir::Cache::archives={folder}", *packages)


def image_of(service: str) -> Path:
    """Return the image with a service's packages, which is built when it is first needed."""
    image, debs = IMAGES[service], CACHE / service
    # With the packages in apt's cache, a remedy can install them again although the nodes have no network.
    install = f"dpkg --install --force-unsafe-io {debs}/*.deb; cp {debs}/*.deb /var/cache/apt/archives/"
    script = "\n".join([install if image.packages else "", image.script, ALL_IMAGES])
    path = CACHE / f"{service}-{hashlib.sha256(repr((image, script)).encode()).hexdigest()[:8]}.tar"
    CACHE.mkdir(exist_ok=True)
    with (CACHE / "lock").open("w") as lock:  # one for all, as apt runs only once at a time
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not path.exists():
            if image.packages:
                _download(image.packages, debs)
            run(HALAB, "image", path, "env", "DEBIAN_FRONTEND=noninteractive", "sh", "-ec", script)
    return path


@dataclass(frozen=True)
class State:
    """What crm_mon says."""

    running: dict[str, str | None]
    failed: dict[str, list[str]]
    online: bool  # all nodes are, and none was fenced
    fencing: bool


@dataclass(frozen=True)
class Lab:
    """A cluster of two nodes."""

    folder: Path
    script: Path  # HALAB or UNITLAB, which have the same commands

    def halab(self, *arguments: object, text: str = "") -> str:
        """Run a command of the lab."""
        environment = {"HALAB_TOKEN": "8000", **os.environ, "HALAB_DIR": str(self.folder)}
        return run(self.script, *arguments, environment=environment, text=text)

    def shell(self, node: str, script: str) -> str:
        """Run a script as root; it ends at the first error."""
        return self.halab("exec", node, "bash", "-ec", textwrap.dedent(script))

    def state(self) -> State:
        """Return the cluster's state."""
        status = ET.fromstring(self.halab("exec", NODES[0], "crm_mon", "--output-as=xml", "--inactive", "-m2"))  # noqa: S314  # our own lab's
        running = {
            resource.attrib["id"]: next((node.get("name") for node in resource.iter("node")), None)
            if resource.get("role") == "Started" and resource.get("failed") == "false"
            else None
            for resource in status.iterfind("resources//resource")
        }
        failed: dict[str, list[str]] = {}
        for node in status.iterfind("node_history/node"):
            for history in node.iterfind("resource_history[@fail-count]"):
                failed.setdefault(history.attrib["id"], []).append(node.attrib["name"])
        online = len(status.findall("nodes/node[@online='true']")) == len(NODES)
        fenced = status.find(".//fence_event") is not None
        fencing = status.find("summary/cluster_options[@stonith-enabled='true']") is not None
        return State(running, {name: sorted(nodes) for name, nodes in failed.items()}, online and not fenced, fencing)

    def until(self, what: str, holds: Callable[[State], object], seconds: int = 60) -> None:
        """Wait for a state."""
        end = time.monotonic() + seconds
        while not holds(state := self.state()):
            if time.monotonic() > end:
                raise LabError(f"waited in vain until {what}: {state}")
            time.sleep(1.5)

    def settled(self) -> State:
        """Return the state once the cluster has nothing left to do."""
        self.halab("exec", NODES[0], "crm_resource", "--wait", "--timeout=120")
        return self.state()
