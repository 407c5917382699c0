"""A running lab of any kind, as the driver and the scenarios see it."""

import os
import subprocess
import time
import xml.etree.ElementTree as ET
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from tests.lab.truth.lab import TIMED_OUT, LabBroke, Result, read

LABS = Path(__file__).resolve().parents[1]
PATIENCE_S = 240  # a busy machine is slow, not broken
SETTLE_S = 120


def until(condition: Callable[[], object], limit_s: float = PATIENCE_S) -> bool:
    end = time.monotonic() + limit_s
    while not condition():
        if time.monotonic() > end:
            return False
        time.sleep(1)
    return True


@dataclass(frozen=True)
class Cluster:
    script: str
    folder: Path
    settle_s: float = SETTLE_S

    def attempt(self, *arguments: str, stdin: str = "", timeout_s: float = PATIENCE_S) -> Result:
        """Run a command of the lab's script."""
        environment = {"HALAB_TOKEN": "8000"} | dict(os.environ) | {"HALAB_DIR": str(self.folder)}
        try:
            done = subprocess.run(
                [LABS / self.script, *arguments], input=stdin, env=environment, timeout=timeout_s, check=False,
                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace",
            )  # fmt: skip
        except subprocess.TimeoutExpired:
            return Result(TIMED_OUT)
        return Result(done.returncode, done.stdout)

    def lab(self, *arguments: str, stdin: str = "") -> str:
        """Likewise, for one that must succeed.  The first `up` may have to build an image."""
        result = self.attempt(*arguments, stdin=stdin, timeout_s=4 * PATIENCE_S)
        result.check(" ".join([self.script, *arguments]))
        return result.output

    def on(self, node: str, code: str, stdin: str = "") -> str:
        return self.lab("exec", node, "sh", "-ec", code, stdin=stdin)

    def holds(self, node: str, code: str) -> bool:
        return self.attempt("exec", node, "sh", "-ec", code).status == 0

    def wait_for(self, node: str, code: str) -> None:
        if not until(lambda: self.holds(node, code)):
            raise LabBroke(f"waited in vain on {node} for: {code}")

    @property
    def nodes(self) -> list[str]:
        return read(self.folder / "nodes").split()

    def having(self, code: str) -> list[str]:
        return [node for node in self.nodes if self.holds(node, code)]

    def member(self, but: str | None = None) -> str:
        """Return the first node that runs the cluster, or else just the first."""
        others = [node for node in self.nodes if node != but]
        return next((node for node in others if self.holds(node, "pidof pacemakerd")), others[0])

    def status(self) -> ET.Element:
        result = self.attempt("exec", self.member(), "sh", "-c", "crm_mon --inactive --output-as=xml 2>/dev/null")
        return ET.Element("nothing") if result.status else ET.fromstring(result.output)  # noqa: S314

    def detail_log(self, node: str) -> str:
        """Read it from the node's disk, which outlives a loss of power."""
        hub = read(self.folder / "pid/hub").split()[0]
        return read(Path(f"/proc/{hub}/root{self.folder}/fs/{node}/upper/var/log/pacemaker/pacemaker.log"))

    def is_idle(self) -> bool:
        """Say whether each node that runs Pacemaker has joined, and the DC has nothing to do."""
        status = self.status()
        online = [each for each in status.iterfind("nodes/node[@online='true']") if each.get("pending") != "true"]
        away = set(self.nodes) - {each.get("name") for each in online}
        dc = next((each.attrib["name"] for each in online if each.get("is_dc") == "true"), None)
        if dc is None or any(self.holds(node, "pidof pacemakerd") for node in away):
            return False
        return self.holds(dc, f"crmadmin --status {dc} 2>&1 | grep -q S_IDLE")

    def settle(self) -> None:
        """Give the cluster time to respond.  One that never comes to rest is judged as it is."""

        def stays_idle() -> bool:
            was_idle = self.is_idle()
            time.sleep(1)
            return was_idle and self.is_idle()

        until(stays_idle, self.settle_s)
