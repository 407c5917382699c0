"""Runs the commands of ha-report against a lab."""

import subprocess
import sys

from tests.lab.plans.cluster import Cluster
from tests.support.paths import ROOT


def run(*arguments: object) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [sys.executable, "-m", "ha_report", *map(str, arguments)],
        cwd=ROOT, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=900, check=False,
    )  # fmt: skip


def ha_report(*arguments: object) -> str:
    done = run(*arguments)
    assert done.returncode in (0, 3), done.stderr  # on a busy machine, an item can time out
    return done.stdout


def login(cluster: Cluster) -> tuple[object, ...]:
    return "--from-node", "node01", "--ssh-timeout", 60, "--ssh-config", cluster.folder / "ssh_config"


def status(cluster: Cluster, *options: object) -> str:
    return ha_report("status", *login(cluster), *options)
