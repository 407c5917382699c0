"""A cluster of the lab, and a workstation in its network that collects from it over a real sshd."""

import importlib.metadata
import importlib.util
import io
import json
import os
import subprocess
import sys
import tarfile
from contextlib import contextmanager
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
HALAB = Path(__file__).with_name("halab")
UNITLAB = Path(__file__).with_name("unitlab")  # the same commands, and systemd on the nodes
# A node has a file system of its own: the program is copied there, with what it needs.
PACKAGES = ("ha_report", "collectors", "parsers", "reports")
NEEDED = ("click", "jinja2", "markupsafe", "dateutil", "publicsuffixlist", "chardet")
PYTHON = Path(sys.executable).resolve()  # outside the virtual environment; Debian's own is too old
PROGRAM = f"""#!{PYTHON}
import sys
sys.path.insert(0, "/opt/ha-report")
from ha_report.__main__ import main
main()
"""
INSTALL = (
    "mkdir -p /opt/ha-report && tar -xf - -C /opt/ha-report && install -m 755 /opt/ha-report/program /usr/bin/ha-report"
)
ADD_USER = """
id gatherer 2>/dev/null || useradd -m -p "*" gatherer
mkdir -p /home/gatherer/.ssh
cp /root/.ssh/authorized_keys /home/gatherer/.ssh/
chown -R gatherer: /home/gatherer
rm -f /etc/sudoers.d/gatherer"""
ALLOW_SUDO = "echo 'gatherer ALL=(root) NOPASSWD: /bin/sh -s' >/etc/sudoers.d/gatherer"
SSH_TIMEOUT_S = 120  # nodes that share a busy machine take long to let somebody in


class Lab:
    """A cluster, and a workstation in its network."""

    def __init__(self, folder: str, nodes: int, script: Path = HALAB) -> None:
        self.folder = folder
        self.nodes = nodes
        self.script = script
        self.installed = set()
        self.environment = os.environ | {"HALAB_DIR": folder, "PYTHONPATH": str(ROOT)}

    def __call__(self, *command, check=True, data=None):
        done = subprocess.run(
            [self.script, *map(str, command)],
            check=False,
            capture_output=True,
            timeout=600,
            env=self.environment,
            input=data or b"",
        )
        assert not check or done.returncode == 0, done.stdout + done.stderr
        return done.stdout.decode()

    def collect_command(self, *arguments):
        """Return the command line on the workstation, over the lab's network."""
        ssh = ["-F", f"{self.folder}/ssh_config.ws", "--ssh-timeout", str(SSH_TIMEOUT_S)]
        return [self.script, "exec", "ws", sys.executable, "-m", "ha_report", "collect", *ssh, *map(str, arguments)]

    def collect(self, *arguments):
        """Run it, and return how it ended."""
        return subprocess.run(
            self.collect_command(*arguments), check=False, capture_output=True, text=True, timeout=600,
            env=self.environment, stdin=subprocess.DEVNULL,
        )  # fmt: skip

    def written_on(self, node):
        """Return the paths that a node has written, each with its place in the upper layer of its disk.

        The lower layer is all of this machine, which takes long to list, and changes with what others do here.
        """
        hub = Path(self.folder, "pid/hub").read_text().split()[0]
        upper = f"/proc/{hub}/root{self.folder}/fs/{node}/upper"
        places = [Path(folder, name) for folder, folders, files in os.walk(upper) for name in (*folders, *files)]
        written = {str(place).removeprefix(upper): place for place in places}
        assert "/etc/halab.node" in written
        return written

    def clear(self):
        """Reset the cluster, unless it has no resources."""
        if "<primitive" in self("exec", "node01", "cibadmin", "--query", "--scope", "resources"):
            self("reset")

    def install_on(self, node):
        """Install ha-report on a node, once.  Its bytecode comes along: an ordinary user would compile it at every call."""
        if node in self.installed:
            return
        self._provide_python(node)
        packed = io.BytesIO()
        with tarfile.open(fileobj=packed, mode="w") as tar:
            for name in PACKAGES:
                tar.add(ROOT / name, name)
            for name in NEEDED:
                tar.add(Path(importlib.util.find_spec(name).origin).parent, name)
            for file in importlib.metadata.files("chardet"):
                if len(file.parts) == 1:  # its compiled code lies beside the package
                    tar.add(file.locate(), file.name)
            program = tarfile.TarInfo("program")
            program.size = len(PROGRAM)
            tar.addfile(program, io.BytesIO(PROGRAM.encode()))
        self("exec", node, "sh", "-c", INSTALL, data=packed.getvalue())
        self.installed.add(node)

    def _provide_python(self, node):
        """Copy Python to a node that does not see it: one with a root of its own, or any if Python is below /root."""
        if self("exec", node, "find", PYTHON, check=False):
            return
        packed = subprocess.run(["tar", "-cPf", "-", PYTHON.parents[1]], check=True, capture_output=True).stdout
        self("exec", node, "tar", "-xPf", "-", data=packed)

    def run_on(self, node: str, *arguments: str, user: str = "root") -> subprocess.CompletedProcess[str]:
        """Run ha-report on a node, as a user, and return how it ended."""
        self.install_on(node)
        return subprocess.run(
            [self.script, "exec", node, "runuser", "-u", user, "--", "ha-report", *map(str, arguments)], check=False, capture_output=True, text=True,
            timeout=600, env=self.environment, stdin=subprocess.DEVNULL,
        )  # fmt: skip


@contextmanager
def cluster(name, nodes, script=HALAB):
    """Bring a cluster up, and take down what there is of it in the end."""
    lab = Lab(f"/run/halab-{name}-{os.getpid()}", nodes, script)
    try:
        lab("up", "--nodes", nodes)
        yield lab
    finally:
        lab("down")


def nodes_of(folder):
    return {node["name"]: node for node in json.loads((folder / "manifest.json").read_text())["nodes"]}
