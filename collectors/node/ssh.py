"""Starts the collector on a node over the user's ssh, or on this machine.

The user's ssh configuration, agent, jump hosts and known hosts apply, and no security check is weakened.  Sources:
ssh(1), ssh_config(5), sudo(8).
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

from ha_report.common.safe_regex import lazy_compile
from ha_report.errors import UserError
from ha_report.files.destination import NoTemporaryDirectory

# Rejects names that ssh could take for an option, or that a shell could interpret.
NODE_NAME = lazy_compile(r"[A-Za-z0-9_][A-Za-z0-9_.:%-]{0,252}")
# Answers password prompts only; the user must accept host keys personally.
ASKPASS = '#!/bin/sh\ncase $1 in *[Pp]assword*) printf "%s\\n" "$HA_REPORT_PASSWORD" ;; *) exit 1 ;; esac\n'
SHELL = "/bin/sh -s"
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
    environment: Mapping[str, str] = field(default_factory=dict)  # for a password
    addresses: Mapping[str, str] = field(default_factory=dict)  # of remote nodes, for names that do not resolve
    # The cluster has lost these or is about to fence them, so nobody waits long for them.
    lost_nodes: frozenset[str] = frozenset()
    idle_factor: int = IDLE_TIMEOUT_FACTOR
    sharing_options: Mapping[str, tuple[str, ...]] = field(default_factory=dict)  # by node; see shared_login.py

    def for_node(self, node: str | None) -> "Access":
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
        words += [word for option in self.options for word in shlex.split(option)]
        return [*words, "-l", self.user] if self.user else words

    @property
    def asks_password(self) -> bool:
        """Whether ssh may ask for a password, which our askpass then gives."""
        return bool(self.environment)


class Session:
    """One run of the program."""

    def __init__(self, argv: list[str], environment: Mapping[str, str], error_output: IO[bytes]) -> None:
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

    def feed(self, program: str) -> None:
        """Send the program.  Standard input stays open: its end tells the node that we are gone.

        A thread writes it, since it exceeds the pipe buffer and the node may never read it.
        """
        with contextlib.suppress(ValueError):  # it was stopped
            pipe = os.dup(self._input.fileno())
            text = program.encode(errors="surrogateescape")
            threading.Thread(target=_write, args=(pipe, text), daemon=True).start()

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
        self.error_output.seek(0)
        with self.error_output as file:
            return status, PROGRESS_LINE.sub("", file.read(1_000_000).decode("utf-8", "replace"))


def _write(pipe: int, text: bytes) -> None:
    with contextlib.suppress(BrokenPipeError), os.fdopen(pipe, "wb") as file:  # the session may have ended
        file.write(text)


def check_name(node: str) -> str:
    """Return `node` if it can be given to ssh; raises UserError."""
    if not NODE_NAME.fullmatch(node):
        raise UserError(
            f"{node!r} is not a valid node name: use only letters, digits and _ . : % -, with no leading -."
        )
    return node


def start(access: Access, node: str | None, *, is_slow: bool = False) -> Session:
    """Start a session on `node`, or locally if it is None; `is_slow` extends the connect timeout.  Raises UserError."""
    if node:
        argv, remedy = (
            ssh_argv(access, check_name(node), is_slow=is_slow),
            "Install ssh, or name yours with --ssh-command.",
        )
    else:
        become_root = ["sudo", "-n", "--"] if access.sudo and os.geteuid() else []
        argv, remedy = [*become_root, *SHELL.split()], "Run ha-report as root, without --sudo."
    try:
        error_output = tempfile.TemporaryFile()  # noqa: SIM115 - closed at the end of the session
    except OSError as error:
        raise NoTemporaryDirectory(error) from error
    try:
        environment = access.environment if node else {}
        return Session(argv, environment, error_output)
    except OSError as error:
        error_output.close()
        raise UserError(f"{argv[0]} could not be run: {error.strerror}.\n{remedy}") from error


def ssh_argv(access: Access, node: str, *, is_slow: bool = False) -> list[str]:
    """Return the ssh command line for `node`; the user's options come first, since ssh uses the first value it gets."""
    argv = [*shlex.split(access.command), *access.chosen_options, *access.sharing_options.get(node, ())]
    batch_mode = "no" if access.asks_password else "yes"
    argv += ["-T", "-a", "-x", "-o", f"BatchMode={batch_mode}"]
    timeout_s = access.idle_timeout_s if is_slow else access.timeout_s
    # It covers the exchange of keys, too.  sshd answers no keepalive while PAM opens the session.
    argv += ["-o", f"ConnectTimeout={timeout_s}"]
    argv += ["-o", f"ServerAliveInterval={access.timeout_s}", "-o", f"ServerAliveCountMax={access.idle_factor}"]
    if access.asks_password:
        argv += ["-o", "NumberOfPasswordPrompts=1"]
    remote_command = f"exec sudo -n -- {SHELL}" if access.sudo else f"exec {SHELL}"
    return [*argv, "--", node, remote_command]


def askpass_environment(password: str, folder: str) -> dict[str, str]:
    """Write an askpass script to `folder`; return the environment that makes ssh get `password` from it."""
    script = os.path.join(folder, "askpass")  # noqa: PTH118 - a string for the environment
    with os.fdopen(os.open(script, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o700), "w") as file:
        file.write(ASKPASS)
    # Before OpenSSH 8.4 (SSH_ASKPASS_REQUIRE), ssh uses askpass only with a DISPLAY and without a terminal.
    return {
        "SSH_ASKPASS": script, "SSH_ASKPASS_REQUIRE": "force", "DISPLAY": os.environ.get("DISPLAY", ":0"),
        "HA_REPORT_PASSWORD": password,
    }  # fmt: skip


# Errors of ssh and sudo, each with its explanation and remedy; the first match wins.  {ssh} and {options} include the
# user's options.
KNOWN_ERRORS = (
    (r"REMOTE HOST IDENTIFICATION HAS CHANGED", "its host key has changed",
     "make sure that it is the same machine, then: {keygen}"),
    (r"Host key verification failed", "its host key is unknown", "connect once by hand and compare the key: {ssh}"),
    (r"a (?:terminal|password) is required|sudo: sorry|not in the sudoers|not allowed to execute|may not run sudo",
     "sudo requires a password, or denies the command", "allow the user `sudo -n /bin/sh` there, or {root}"),
    (r"sudo: (?:command )?not found", "sudo is not installed", "{root}, and leave out --sudo"),
    (r"Permission denied|Too many authentication failures", "ssh cannot log in without a password",
     "set up a key with ssh-copy-id {options}, or give the password with --ask-password"),
    (r"Could not resolve hostname|Name or service not known", "cannot resolve the host name", "add it to /etc/hosts or ~/.ssh/config"),
    (r"Connection refused", "sshd is not listening (connection refused)", "unless it is booting, start sshd there, or name its port in ~/.ssh/config"),
    (r"No route to host|Network is unreachable", "it does not answer", "is it up? try: {ssh}"),
    (r"timed out|not responding", "it does not answer", "if it is only slow, raise --ssh-timeout; is it up? try: {ssh}"),
    (r"Bad configuration option|unknown option|Bad owner or permissions", "ssh does not accept its options", "see -X and -F"),
    (r"no room for a temporary directory", "it has no disk space left", "free some space there"),
    (r"Connection (?:closed|reset)|Broken pipe|lost connection|kex_exchange_identification", "the connection was lost", "is it rebooting?"),
)  # fmt: skip
# How a node answers that is off, booting, frozen or cut off.
_SIGNS_OF_ABSENCE = lazy_compile(
    r"Connection (?:refused|closed|reset)|No route to host|Network is unreachable|timed out|not responding|System is booting"
)
LOST_NODE_MESSAGE = "it does not answer, and the cluster has lost or fenced it; try again when it is back"


def login_command(access: Access, node: str) -> str:
    """Return the command line by which the user can log in to a node."""
    return shlex.join([*shlex.split(access.command), *access.chosen_options, node])


def no_answer_message(access: Access, node: str | None) -> str:
    """Return the message for a node, or this machine, on which the program did not start in time."""
    if node in access.lost_nodes:
        return LOST_NODE_MESSAGE
    message = f"it did not answer within {access.idle_timeout_s} s; if it is only slow, raise --ssh-timeout"
    if node:
        return f"{message}; is it up? try: {login_command(access, node)}"
    return message


def explain_failure(errors: str, status: int, node: str, access: Access | None = None) -> str:
    """Explain why a session failed and what to do; `access` is None for a local session."""
    if access and access.asks_password and "Permission denied" in errors:
        return "the password was refused; try again, or name another user with -u"
    login = access or Access()
    if node in login.lost_nodes and _SIGNS_OF_ABSENCE.search(errors):
        return LOST_NODE_MESSAGE
    if access and _sudo_hides_agent() and re.search(r"Permission denied \(.*publickey", errors):
        return _hidden_agent_message(login, node)
    # ssh prints this command with the file that it used.
    keygen = re.search(r"ssh-keygen -f .* -R .*", errors)
    commands = {
        "ssh": login_command(login, node),
        "options": _ssh_copy_id_arguments(login, node),
        "keygen": keygen[0].strip() if keygen else f"ssh-keygen -R {node}",
        "root": "log in as root with -u root" if access else "run ha-report as root",
    }
    for pattern, what, remedy in KNOWN_ERRORS:
        if re.search(pattern, errors):
            return f"{what}; {remedy.format(**commands)}"
    last = next((line.strip() for line in reversed(errors.splitlines()) if line.strip()), "")
    return last or f"the session ended with exit status {status}"


def _sudo_hides_agent() -> bool:
    """Return whether sudo started this process, and did not pass on an agent's socket, as is its default."""
    return os.environ.get("SUDO_USER", "root") != "root" and not os.environ.get("SSH_AUTH_SOCK")


def _hidden_agent_message(access: Access, node: str) -> str:
    as_user = "" if access.user else f" -u {shlex.quote(os.environ['SUDO_USER'])} --sudo"
    return (
        "ssh cannot log in without a password, and sudo hides your ssh agent and your keys; to use the agent, run: "
        f"sudo --preserve-env=SSH_AUTH_SOCK ha-report ...{as_user}; "
        f"or set up a key for root with sudo ssh-copy-id {_ssh_copy_id_arguments(access, node)}, or add --ask-password"
    )


def _ssh_copy_id_arguments(access: Access, node: str) -> str:
    """Return the arguments for ssh-copy-id, which has no -l."""
    options = Access(config=access.config, options=access.options).chosen_options
    destination = f"{access.user}@{node}" if access.user else node
    return shlex.join([*options, destination])
