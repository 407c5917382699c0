"""Starts the program on a node, over the user's own ssh or on this machine.  The only module with subprocess.

ssh is the user's: its configuration, agent, jump hosts and known hosts count, and no check of
it is weakened.  Sources: ssh(1), ssh_config(5), sudo(8).
"""

import contextlib
import os
import re
import shlex
import subprocess
import tempfile
import threading
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import IO, cast

from ha_report.errors import UserError
from ha_report.files.destination import NoScratch
from ha_report.files.safe_regex import when_used

# What could be an option of ssh, or mean something to a shell on the way, is no node's name.
NODE_NAME = when_used(r"[A-Za-z0-9_][A-Za-z0-9_.:%-]{0,252}")
# Prints the password that the user gave, and answers nothing else: a host key is the user's to accept.
ASKPASS = '#!/bin/sh\ncase $1 in *[Pp]assword*) printf "%s\\n" "$HA_REPORT_PASSWORD" ;; *) exit 1 ;; esac\n'
SHELL = "/bin/sh -s"
PATIENCE = 15  # times the timeout to connect, for a node that has accepted the connection
WAITS = when_used(r"^ha-report-waits: (.{1,200})\n", re.MULTILINE)  # on standard error; see node.sh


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

    @property
    def patience_s(self) -> int:
        """How long a node that has accepted the connection may show no progress, at the login or later."""
        return self.timeout_s * PATIENCE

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
        self.errors_seen = 0  # bytes of it, by `waits_for`
        self.process = subprocess.Popen(  # noqa: S603 - argv is made below, of names that were looked at
            argv,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=self.error_output,
            env={**os.environ, **environment},
            start_new_session=True,  # Ctrl-C is ours to pass on, after what came is safe
        )
        self._input, self._output = cast("IO[bytes]", self.process.stdin), cast("IO[bytes]", self.process.stdout)
        self.output = self._output.fileno()  # to read from

    def feed(self, program: str) -> None:
        """Send the program.  Standard input stays open: its end tells the node that we are gone.

        A thread writes it, as it is larger than a pipe, and a node may never read.
        """
        with contextlib.suppress(ValueError):  # it was stopped
            pipe = os.dup(self._input.fileno())
            text = program.encode(errors="surrogateescape")
            threading.Thread(target=_write, args=(pipe, text), daemon=True).start()

    def waits_for(self) -> str | None:
        """Return what the node is working on, if it has said so since the last call."""
        size = os.fstat(self.error_output.fileno()).st_size
        begin, self.errors_seen = max(self.errors_seen, size - 4096), size
        said: list[str] = WAITS.findall(
            os.pread(self.error_output.fileno(), size - begin, begin).decode(errors="replace")
        )
        return said[-1] if said else None

    def stop(self) -> None:
        """Ask the session to end.  That of sudo belongs to root, and ends with its input."""
        try:
            self.process.terminate()
        except PermissionError:
            with contextlib.suppress(OSError, ValueError):
                self._input.close()

    def end(self, grace_s: float = 0.0) -> tuple[int, str]:
        """Return the exit status and the standard error, once the session has ended.

        After `grace_s` it is ended: the program on the node ends itself when its input does.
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
            return status, WAITS.sub("", file.read(1_000_000).decode("utf-8", "replace"))


def _write(pipe: int, text: bytes) -> None:
    with contextlib.suppress(BrokenPipeError), os.fdopen(pipe, "wb") as file:  # the session may have ended
        file.write(text)


def check_name(node: str) -> str:
    """Return `node` if it can be given to ssh; raises UserError."""
    if not NODE_NAME.fullmatch(node):
        raise UserError(
            f"{node!r} is not a valid node name: use only letters, digits and _ . : % -, with no leading -.\nSee -n."
        )
    return node


def start(access: Access, node: str | None, *, is_slow: bool = False) -> Session:
    """Return a session with a node, which may be known to be slow, or on this machine; raises UserError."""
    if node:
        argv, remedy = (
            remote(access, check_name(node), is_slow=is_slow),
            "Install ssh, or name yours with --ssh-command.",
        )
    else:
        become_root = ["sudo", "-n", "--"] if access.sudo and os.geteuid() else []
        argv, remedy = [*become_root, *SHELL.split()], "Run ha-report as root, without --sudo."
    try:
        error_output = tempfile.TemporaryFile()  # noqa: SIM115 - closed at the end of the session
    except OSError as error:
        raise NoScratch(error) from error
    try:
        return Session(argv, access.environment if node else {}, error_output)
    except OSError as error:
        error_output.close()
        raise UserError(f"{argv[0]} could not be run: {error.strerror}.\n{remedy}") from error


def remote(access: Access, node: str, *, is_slow: bool = False) -> list[str]:
    """Return the command line for `node`; the user's options come first, as ssh takes the first of two."""
    argv = [*shlex.split(access.command), *access.chosen_options]
    argv += ["-T", "-a", "-x", "-o", f"BatchMode={'no' if access.asks_password else 'yes'}"]
    # It covers the exchange of keys, too.  sshd answers no keepalive while PAM opens the session.
    argv += ["-o", f"ConnectTimeout={access.patience_s if is_slow else access.timeout_s}"]
    argv += ["-o", f"ServerAliveInterval={access.timeout_s}", "-o", f"ServerAliveCountMax={PATIENCE}"]
    if access.asks_password:
        argv += ["-o", "NumberOfPasswordPrompts=1"]
    return [*argv, "--", node, f"exec sudo -n -- {SHELL}" if access.sudo else f"exec {SHELL}"]


def with_password(password: str, folder: str) -> dict[str, str]:
    """Return the environment by which ssh's own askpass gives `password`; the script for it is put into `folder`."""
    script = os.path.join(folder, "askpass")  # noqa: PTH118 - a string for the environment
    with os.fdopen(os.open(script, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o700), "w") as file:
        file.write(ASKPASS)
    # Before OpenSSH 8.4 (SSH_ASKPASS_REQUIRE) ssh asks so only with a DISPLAY and without a terminal.
    return {
        "SSH_ASKPASS": script, "SSH_ASKPASS_REQUIRE": "force", "DISPLAY": os.environ.get("DISPLAY", ":0"),
        "HA_REPORT_PASSWORD": password,
    }  # fmt: skip


# What ssh and sudo say, what it means, and what to do; the first that fits counts.  {ssh} and {options} have the options
# that the user chose.
MEANINGS = (
    (r"REMOTE HOST IDENTIFICATION HAS CHANGED", "its host key has changed",
     "make sure that it is the same machine, then: {keygen}"),
    (r"Host key verification failed", "its host key is unknown", "connect once by hand and compare the key: {ssh}"),
    (r"a (?:terminal|password) is required|sudo: sorry|not in the sudoers|not allowed to execute|may not run sudo",
     "sudo requires a password, or denies the command", "allow the user `sudo -n /bin/sh` there, or {root}"),
    (r"sudo: (?:command )?not found", "sudo is not installed", "{root}, and leave out --sudo"),
    (r"Permission denied|Too many authentication failures", "ssh cannot log in without a password",
     "set up a key with ssh-copy-id {options}, or give the password with --ask-password"),
    (r"Could not resolve hostname|Name or service not known", "cannot resolve the host name", "add it to /etc/hosts or ~/.ssh/config"),
    (r"Connection refused", "sshd is not listening (connection refused)", "start sshd there, or name its port in ~/.ssh/config"),
    (r"No route to host|Network is unreachable", "it does not answer", "is it up? try: {ssh}"),
    (r"timed out|not responding", "it does not answer", "if it is only slow, raise --ssh-timeout; is it up? try: {ssh}"),
    (r"Bad configuration option|unknown option|Bad owner or permissions", "ssh does not accept its options", "see -X and -F"),
    (r"no room for a temporary folder", "it has no disk space left", "free some space there"),
    (r"Connection (?:closed|reset)|Broken pipe|lost connection|kex_exchange_identification", "the connection was lost", "is it rebooting?"),
)  # fmt: skip


def by_hand(access: Access, node: str) -> str:
    """Return the command line by which the user can log in to a node."""
    return shlex.join([*shlex.split(access.command), *access.chosen_options, node])


def no_answer(access: Access, node: str | None) -> str:
    """Return what to say of a node, or of this machine, where the program did not begin in time."""
    said = f"it did not answer within {access.patience_s} s; if it is only slow, raise --ssh-timeout"
    return f"{said}; is it up? try: {by_hand(access, node)}" if node else said


def meaning(errors: str, status: int, node: str, access: Access | None = None) -> str:
    """Return why a session failed, in words that end with what to do; without `access` it was on this machine."""
    if access and access.asks_password and "Permission denied" in errors:
        return "the password was refused; try again, or name another user with -u"
    asked = access or Access()
    # ssh prints this command with the file that it used.
    keygen = re.search(r"ssh-keygen -f .* -R .*", errors)
    commands = {
        "ssh": by_hand(asked, node),
        "options": _copy_options(asked, node),
        "keygen": keygen[0].strip() if keygen else f"ssh-keygen -R {node}",
        "root": "log in as root with -u root" if access else "run ha-report as root",
    }
    for pattern, what, remedy in MEANINGS:
        if re.search(pattern, errors):
            return f"{what}; {remedy.format(**commands)}"
    last = next((line.strip() for line in reversed(errors.splitlines()) if line.strip()), "")
    return last or f"the session ended with exit status {status}"


def _copy_options(access: Access, node: str) -> str:
    """Return the words for ssh-copy-id, which has no -l."""
    options = Access(config=access.config, options=access.options).chosen_options
    return shlex.join([*options, f"{access.user}@{node}" if access.user else node])
