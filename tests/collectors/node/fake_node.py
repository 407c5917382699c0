"""A folder that stands in for a node's file system, in which the node program's functions run."""

import os
import pwd
import shutil
import subprocess
import time
from datetime import UTC

import pytest

from collectors.node.program import CollectionScope, assemble_program
from parsers.documents import read_document
from parsers.readers_by_format import system_format

KEY = "0f" * 32
NOBODY = pwd.getpwnam("nobody")
needs_root = pytest.mark.skipif(os.geteuid() != 0, reason="files of other accounts need root")


class Node:
    """A node whose /etc, /var/log and agents are in a folder."""

    def __init__(self, root):
        self.root = root
        (root / "work").mkdir()
        (root / "var/log").mkdir(parents=True)

    def write(self, name, text, mode=0o644):
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        path.chmod(mode)
        return path

    def configure(self, agent='class="ocf" provider="acme" type="ledger"', status="", **parameters):
        pairs = "".join(f'<nvpair id="{name}" name="{name}" value="{value}"/>\n' for name, value in parameters.items())
        self.write("work/cib.xml", f'<primitive id="r" {agent}>\n{pairs}</primitive>\n<status>\n{status}\n')

    def run(self, code, shell=("dash",), key=KEY, path=None, real=()):
        now = int(time.time())
        script = assemble_program(CollectionScope(now - 3600, now + 60, now), {}, [], key)
        for folder in {"/var/log", "/usr/lib/ocf/resource.d", "/etc/$usual_name", "/run/systemd"}.difference(real):
            script = script.replace(folder, f"{self.root}{folder}")
        start = f"work={self.root}/work; choose_switcher; local_zone {now}"
        environment = {"TZ": "UTC", "PATH": str(path or os.environ["PATH"])}
        script = script.replace("\nmain\n", f"\n{start}\n{f'PATH={path}' if path else ''}\n{code}\n")
        done = subprocess.run(
            [shutil.which(shell[0]), *shell[1:], "-s"], input=script, capture_output=True, text=True, check=False, env=environment
        )  # fmt: skip
        return done.stdout

    def paths(self, *arguments, **options):
        return {row.path: row for row in facts(self.run("service_paths | titled paths", *arguments, **options)).paths}


def facts(text):
    (found,) = read_document(text.encode(), system_format(text), "file", UTC).facts
    return found


def ago(seconds, form="%Y-%m-%d %H:%M:%S"):
    return time.strftime(form, time.gmtime(time.time() - seconds))


FAILED = '<lrm_rsc_op id="r_last_failure_0" operation="start" rc-code="1"/>'
MOVED = ("/var/log", "/var/lib", "/var/crash", "/usr/lib/ocf/resource.d", "/etc/$usual_name", "/run/systemd", "/sys/fs")


class OpenNode(Node):
    """A node in a folder that every account may enter."""

    def sh(self, code, shell=("dash",), path=None, service_config="failed"):
        (self.root / "work/configurations").unlink(missing_ok=True)  # a collection reads them once
        now = int(time.time())
        script = assemble_program(CollectionScope(now - 3600, now + 60, now, service_config=service_config), {}, [])
        for folder in MOVED:
            script = script.replace(folder, f"{self.root}{folder}")
        start = f"work={self.root}/work; choose_switcher; local_zone {now}; PATH={path or '$PATH'}"
        done = subprocess.run(
            [shutil.which(shell[0]), *shell[1:], "-s"], input=script.replace("\nmain\n", f"\n{start}\n{code}\n"),
            capture_output=True, text=True, check=False, env={"TZ": "UTC", "PATH": os.environ["PATH"]},
        )  # fmt: skip
        assert done.stderr == ""
        return done.stdout.replace(str(self.root), "")

    def files(self, **options):
        """Return the text below each heading."""
        parts = ("\n" + self.sh("service_configurations", **options)).split("\n==> ")[1:]
        return {name: text.rstrip("\n") for name, _, text in (part.partition("\n") for part in parts)}


def with_config(node, text, mode=0o644, status=FAILED):
    node.configure(status=status, config=node.write("app/app.conf", text, mode))
