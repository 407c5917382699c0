"""Starts the collector on a node over the user's ssh, or on this machine.

The user's ssh configuration, agent, jump hosts and known hosts apply, and no security check is weakened.  Sources:
ssh(1), ssh_config(5), sudo(8).  login_errors.py explains failures.
"""

import contextlib
import os
import re
import shlex
import subprocess
import tempfile
import threading
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import IO, cast

from collectors.node import sudo_password
from collectors.node.ssh_password import PasswordLogin, SshPassword, without_mark
from collectors.node.sudo_password import SudoDialogue, SudoPassword
from ha_report.common.safe_regex import lazy_compile
from ha_report.errors import UserError
from ha_report.files.destination import NoTemporaryDirectory

# Rejects names that ssh could take for an option, or that a shell could interpret.
NODE_NAME = lazy_compile(r"[A-Za-z0-9_][A-Za-z0-9_.:%-]{0,252}")
SHELL = "/bin/sh -s"
_SSH_FAILED = 255  # any other exit status is that of the remote command
_MAX_ERROR_BYTES = 1_000_000
IDLE_TIMEOUT_FACTOR = 15  # the idle timeout, in multiples of the connect timeout
LOST_NODE_TIMEOUT_S, LOST_NODE_IDLE_FACTOR = 3, 4  # the same for a node that is probably off, frozen or cut off
PROGRESS_LINE = lazy_compile(r"^ha-report-waits: (.{1,200})\n", re.MULTILINE)  # on standard error; see node.sh


@dataclass(frozen=True)
class Access:
    """How to connect to nodes."""

    command: str = "ssh"  # words, as a shell would split them
    config: str | None = None
    user: str | None = None
    options: tuple[str, ...] = ()  # of -X, each split as a shell would
    timeout_s: int = 6  # to connect
    sudo: bool = False
    sudo_password: SudoPassword | None = None
    ssh_password: SshPassword | None = None
    addresses: Mapping[str, str] = field(default_factory=dict)  # of remote nodes, for names that do not resolve
    # The cluster has lost these or is about to fence them, so nobody waits long for them.
    lost_nodes: frozenset[str] = frozenset()
    idle_factor: int = IDLE_TIMEOUT_FACTOR
    sharing_options: Mapping[str, tuple[str, ...]] = field(default_factory=dict)  # by node; see shared_login.py

    def for_node(self, node: str | None) -> Access:
        """Return the settings for one node."""
        if node not in self.lost_nodes:
            return self
        return replace(self, timeout_s=min(self.timeout_s, LOST_NODE_TIMEOUT_S), idle_factor=LOST_NODE_IDLE_FACTOR)

    @property
    def idle_timeout_s(self) -> int:
        """How long a node that has accepted the connection may show no progress, at the login or later."""
        return self.timeout_s * self.idle_factor

    @property
    def chosen_options(self) -> list[str]:
        """The options of ssh that the user chose."""
        words = ["-F", self.config] if self.config else []
        words += [*shlex.split(option) for option in self.options]
        return [*words, "-l", self.user] if self.user else words

    @property
    def asks_password(self) -> bool:
        """Whether ssh may ask for a password, which our askpass then gives."""
        return self.ssh_password is not None


class Session:
    """One run of the program."""

    def __init__(
        self,
        argv: list[str],
        environment: Mapping[str, str],
        error_output: IO[bytes],
        login: PasswordLogin | None = None,
    ) -> None:
        self._login = login  # until it is known how it went
        self._dialogue: SudoDialogue | None = None
        self._writer: threading.Thread | None = None
        self.error_output = error_output  # standard error, which is read at the end
        self.stderr_offset = 0  # bytes of it that `waits_for` has read
        self.process = subprocess.Popen(  # noqa: S603 - argv is built below from validated names
            argv,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=self.error_output,
            env={**os.environ, **environment},
            start_new_session=True,  # we forward Ctrl-C ourselves, after saving the received data
        )
        self._input, self._output = cast("IO[bytes]", self.process.stdin), cast("IO[bytes]", self.process.stdout)
        self.output = self._output.fileno()  # to read from

    def expect_sudo(self, password: SudoPassword, node: str) -> None:
        """Let `feed` first answer the sudo that this session runs."""
        self._dialogue = SudoDialogue(
            password, node, self.error_output.fileno(), lambda: self.process.poll() is not None
        )

    def note_login(self) -> None:
        """Note that the node has answered, so that the other nodes need not wait for the session's end."""
        if self._login:
            self._login.succeeded(self._errors())
            self._login = None

    def _errors(self) -> str:
        return os.pread(self.error_output.fileno(), _MAX_ERROR_BYTES, 0).decode(errors="replace")

    def feed(self, program: str) -> None:
        """Send the program.  Standard input stays open: its end tells the node that we are gone.

        A thread writes it, since it exceeds the pipe buffer and the node may never read it.
        """
        with contextlib.suppress(ValueError):  # it was stopped
            pipe = os.dup(self._input.fileno())
            text = program.encode(errors="surrogateescape")
            self._writer = threading.Thread(target=self._write, args=(pipe, text), daemon=True)
            self._writer.start()

    def _write(self, pipe: int, text: bytes) -> None:
        with contextlib.suppress(BrokenPipeError), os.fdopen(pipe, "wb") as file:  # the session may have ended
            if self._dialogue is None or self._dialogue.become_root(pipe):
                file.write(text)
            else:
                self._input.close()  # whatever waits for input gives up

    def waits_for(self) -> str | None:
        """Return what the node is working on, if it has said so since the last call."""
        size = os.fstat(self.error_output.fileno()).st_size
        begin, self.stderr_offset = max(self.stderr_offset, size - 4096), size
        activities: list[str] = PROGRESS_LINE.findall(
            os.pread(self.error_output.fileno(), size - begin, begin).decode(errors="replace")
        )
        return activities[-1] if activities else None

    def stop(self) -> None:
        """Terminate the session.  A sudo process cannot be signalled, so its input is closed instead."""
        try:
            self.process.terminate()
        except PermissionError:
            with contextlib.suppress(OSError, ValueError):
                self._input.close()

    def end(self, grace_s: float = 0.0) -> tuple[int, str]:
        """Return the exit status and the standard error, once the session has ended.

        Closing the input ends the program on the node; after `grace_s`, the session is terminated.
        """
        with contextlib.suppress(BrokenPipeError):
            self._input.close()
        try:
            status = self.process.wait(grace_s)
        except subprocess.TimeoutExpired:
            self.stop()
            try:
                status = self.process.wait(2)
            except subprocess.TimeoutExpired:
                with contextlib.suppress(PermissionError):
                    self.process.kill()
                status = self.process.wait()
        self._output.close()
        if self._dialogue and self._writer:
            self._writer.join(2)  # it notices the end at once, unless it is past the dialogue
        if 0 <= status < _SSH_FAILED:
            self.note_login()
        with self.error_output:
            errors = self._login.failed(self._errors()) if self._login else self._errors()
        errors = without_mark(PROGRESS_LINE.sub("", errors))
        if self._dialogue:
            return status, self._dialogue.problem or sudo_password.without_dialogue(errors)
        return status, errors


def check_name(node: str) -> str:
    """Return `node` if it can be given to ssh; raises UserError."""
    if not NODE_NAME.fullmatch(node):
        raise UserError(
            f"{node!r} is not a valid node name: use only letters, digits and _ . : % -, with no leading -."
        )
    return node


def start(access: Access, node: str | None, *, is_slow: bool = False) -> Session:
    """Start a session on `node`, or locally if it is None; `is_slow` extends the connect timeout.  Raises UserError."""
    password = access.sudo_password if node or os.geteuid() else None
    login = PasswordLogin(access.ssh_password, check_name(node)) if node and access.ssh_password else None
    if login and login.is_withheld:
        access = replace(access, ssh_password=None)
    if node:
        argv, remedy = (
            ssh_argv(access, check_name(node), is_slow=is_slow),
            "Install ssh, or name yours with --ssh-command.",
        )
    elif password:
        argv, remedy = ["/bin/sh", "-c", sudo_password.SCRIPT], "Run ha-report as root."
    else:
        become_root = ["sudo", "-n", "--"] if access.sudo and os.geteuid() else []
        argv, remedy = [*become_root, *SHELL.split()], "Run ha-report as root, without --sudo."
    environment = access.ssh_password.environment if node and access.ssh_password else {}
    try:
        session = _open_session(argv, environment, login, remedy)
    except UserError:
        if login:
            login.failed("")  # so that the other nodes do not wait
        raise
    if password:
        session.expect_sudo(password, node or os.uname().nodename)
    return session


def _open_session(argv: list[str], environment: Mapping[str, str], login: PasswordLogin | None, remedy: str) -> Session:
    try:
        error_output = tempfile.TemporaryFile()  # noqa: SIM115 - closed at the end of the session
    except OSError as error:
        raise NoTemporaryDirectory(error) from error
    try:
        return Session(argv, environment, error_output, login)
    except OSError as error:
        error_output.close()
        raise UserError(f"{argv[0]} could not be run: {error.strerror}.\n{remedy}") from error


def ssh_argv(access: Access, node: str, *, is_slow: bool = False) -> list[str]:
    """Return the ssh command line for `node`; the user's options come first, since ssh uses the first value it gets."""
    argv = [*shlex.split(access.command), *access.chosen_options, *access.sharing_options.get(node, ())]
    batch_mode = "no" if access.asks_password else "yes"
    argv += ["-T", "-a", "-x", "-o", f"BatchMode={batch_mode}"]
    argv += ["-o", "ClearAllForwardings=yes"]  # the sessions would compete for the configuration's ports
    argv += ["-o", "LogLevel=INFO"]  # a lower level in the configuration would hide why a login fails
    timeout_s = access.idle_timeout_s if is_slow else access.timeout_s
    # It covers the exchange of keys, too.  sshd answers no keepalive while PAM opens the session.
    argv += ["-o", f"ConnectTimeout={timeout_s}"]
    argv += ["-o", f"ServerAliveInterval={access.timeout_s}", "-o", f"ServerAliveCountMax={access.idle_factor}"]
    if access.asks_password:
        argv += ["-o", "NumberOfPasswordPrompts=1"]
    return [*argv, "--", node, _remote_command(access)]


def _remote_command(access: Access) -> str:
    if access.sudo_password:
        return f"exec /bin/sh -c {shlex.quote(sudo_password.SCRIPT)}"
    return f"exec sudo -n -- {SHELL}" if access.sudo else f"exec {SHELL}"
