"""Lets the sessions with a node share one login.  Source: ControlMaster, ControlPath and ControlPersist in ssh_config(5)."""

import re
import subprocess
import tempfile
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

from collectors.node.ssh import Access, check_name

_IDLE_S = 5  # an unused connection ends by itself after this long, even if we are killed
# The path of a socket has at most 104 bytes on any system, and ssh appends 17 while it creates one.
# It also expands "%", "$" and "~", and splits an option at spaces.
_USABLE_FOLDER = re.compile(r"/[\w./-]{1,78}", re.ASCII)


@contextmanager
def shared_logins(access: Access, nodes: Collection[str]) -> Iterator[Access]:
    """Yield settings with which each of `nodes` sees one login, and log out afterwards.

    A wrapper of ssh is left alone, and so is a node whose connections `access` or the user's configuration shares already.
    """
    with tempfile.TemporaryDirectory(prefix="ha-report-") as folder:
        can_share = access.command == "ssh" and _USABLE_FOLDER.fullmatch(folder)
        unshared = [
            node for node in nodes if can_share and node not in access.sharing_options and _is_unshared(access, node)
        ]
        sockets = {node: Path(folder, str(number)) for number, node in enumerate(unshared)}
        options = {
            node: ("-o", "ControlMaster=auto", "-o", f"ControlPersist={_IDLE_S}", "-S", str(socket))
            for node, socket in sockets.items()
        }
        try:
            yield replace(access, sharing_options={**access.sharing_options, **options})
        finally:
            for node, socket in sockets.items():
                if socket.exists():
                    _output_of(access, node, "-F", "/dev/null", "-S", str(socket), "-O", "exit")


def _is_unshared(access: Access, node: str) -> bool:
    settings = _output_of(access, node, *access.chosen_options, "-G")
    return b"\ncontrolmaster false\n" in settings and b"\ncontrolpath " not in settings


def _output_of(access: Access, node: str, *options: str) -> bytes:
    """Run ssh with options for which it connects to no node.  If it fails, the real session will say why."""
    argv = [access.command, *options, "--", check_name(node)]
    try:
        return subprocess.run(  # noqa: S603 - the name is validated
            argv, stdin=subprocess.DEVNULL, capture_output=True, timeout=access.timeout_s, check=False
        ).stdout
    except OSError, subprocess.TimeoutExpired:
        return b""
