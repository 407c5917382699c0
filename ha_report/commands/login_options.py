"""The options of all commands that reach nodes over ssh."""

import os
import shlex
import warnings
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import ExitStack, contextmanager
from functools import wraps
from typing import TYPE_CHECKING, Any, NamedTuple

import click

from ha_report.cluster.canonical_names import aliases_among
from ha_report.commands.help_groups import in_group
from ha_report.commands.options import ANY_PATH
from ha_report.files.destination import temporary_folder
lazy from collectors.node import ssh_password, sudo_password
lazy from collectors.node.shared_login import shared_logins
lazy from collectors.node.ssh import Access

if TYPE_CHECKING:
    from collectors.node.ssh_password import SshPassword
    from collectors.node.sudo_password import SudoPassword

_SSH, _TIMEOUT_S = "ssh", 6


class Login(NamedTuple):
    """Which node is asked, and how the nodes are reached."""

    from_node: str | None = None
    user: str | None = None
    ssh_options: tuple[str, ...] = ()
    ssh_config: str | None = None
    ssh_command: str = _SSH
    ssh_timeout: int = _TIMEOUT_S
    sudo: bool = False
    ask_password: bool = False
    ask_sudo_password: bool = False
    ssh_password: SshPassword | None = None
    sudo_password: SudoPassword | None = None
    sharing_options: tuple[tuple[str, tuple[str, ...]], ...] = ()  # of the nodes whose sessions share a login

    @property
    def access(self) -> Access:
        """The settings for ssh."""
        return Access(
            command=self.ssh_command,
            config=self.ssh_config,
            user=self.user,
            options=self.ssh_options,
            timeout_s=self.ssh_timeout,
            sudo=self.sudo,
            sudo_password=self.sudo_password,
            ssh_password=self.ssh_password,
            sharing_options=dict(self.sharing_options),
        )

    @contextmanager
    def shared_with(self, nodes: Collection[str]) -> Iterator[Login]:
        """Yield a login with which all sessions with one of `nodes` use one connection."""
        if not nodes:
            yield self
            return
        with shared_logins(self.access, nodes) as access:
            yield self._replace(sharing_options=tuple(access.sharing_options.items()))

    @contextmanager
    def with_password(self) -> Iterator[Login]:
        """Ask for the passwords, and yield the login for use; the askpass script exists only within the context."""
        if not (self.ask_password or self.ask_sudo_password):
            yield self
            return
        login, password = self, None
        with ExitStack() as stack:
            if self.ask_password:
                folder = stack.enter_context(temporary_folder(parent=ssh_password.askpass_place()))
                password = _ask("Password for the nodes")
                environment = ssh_password.askpass_environment(password, str(folder))
                login = login._replace(ssh_password=ssh_password.SshPassword(environment))
            if self.ask_sudo_password:
                login = login._replace(sudo=True, sudo_password=_ask_for_sudo_password(password))
            yield login

    def node_among(self, names: Iterable[str]) -> str:
        """Return the node that is asked, by the name that it has among `names`."""
        host = self.from_node or os.uname().nodename
        return aliases_among([host], list(names)).get(host, host)

    def arguments(self) -> list[str]:
        """Return the options that were given, for another command line."""
        values = [
            ("--from-node", self.from_node),
            ("-u", self.user),
            ("-F", self.ssh_config),
            *(("-X", option) for option in self.ssh_options),
            ("--ssh-command", self.ssh_command if self.ssh_command != _SSH else None),
            ("--ssh-timeout", str(self.ssh_timeout) if self.ssh_timeout != _TIMEOUT_S else None),
        ]
        flags = {
            "--sudo": self.sudo,
            "--ask-password": self.ask_password,
            "--ask-sudo-password": self.ask_sudo_password,
        }
        words = [word for name, value in values if value for word in (name, value)]
        return [*words, *(flag for flag, is_set in flags.items() if is_set)]

    def refuse_with_files(self) -> None:
        """Raise a usage error if any of the options was given, since the command reads files."""
        if given := self.arguments():
            raise click.UsageError(f"{given[0]} is for the running cluster: leave it out, or give no SOURCE.")


def _ask_for_sudo_password(ssh_password: str | None) -> SudoPassword:
    question = "Password for sudo (Enter for the same)" if ssh_password else "Password for sudo"
    return sudo_password.SudoPassword(_ask(question, ssh_password))


def _ask(question: str, default: str | None = None) -> str:
    with warnings.catch_warnings():
        warnings.filterwarnings("ignore", "Can not control echo")  # getpass says so in plain words, too
        return str(click.prompt(question, default=default, show_default=False, hide_input=True, err=True))


def _check_quotes(_context: click.Context, _parameter: click.Parameter, value: str | tuple[str, ...]) -> Any:
    for text in [value] if isinstance(value, str) else value:
        try:
            shlex.split(text)
        except ValueError as error:
            raise click.BadParameter(f"{text!r} cannot be split into words: {str(error).lower()}.") from error
    return value


LOGIN_FIELDS = tuple(
    name for name in Login._fields if name not in ("ssh_password", "sudo_password", "sharing_options")
)  # each is an option
login_options = in_group(
    "Reaching the nodes",
    click.option("--from-node", metavar="NODE", help="Ask NODE about the cluster over ssh, instead of this machine."),
    click.option("-u", "--user", metavar="USER", help="Log in to the nodes as USER."),
    click.option("--sudo", is_flag=True, help="Become root on the nodes with sudo. This never asks for a password."),
    click.option("--ask-sudo-password", is_flag=True, help="Like --sudo, but ask once for the password that sudo needs."),
    click.option("--ask-password", is_flag=True, help="Ask once for the nodes' ssh password."),
    click.option("-X", "--ssh-options", multiple=True, callback=_check_quotes, metavar="OPTIONS",
                 help='Additional options for ssh, such as "-p 2222".'),
    click.option("-F", "--ssh-config", type=ANY_PATH, metavar="FILE", help="Configuration file for ssh, instead of ~/.ssh/config."),
    click.option("--ssh-command", default=_SSH, show_default=True, callback=_check_quotes, metavar="COMMAND",
                 help="Run this command instead of ssh."),
    click.option("--ssh-timeout", default=_TIMEOUT_S, show_default=True, type=click.IntRange(1, 600), metavar="SECONDS",
                 help="Give up on a node that does not connect within this time, or later makes no progress for 15 times as long."),
)  # fmt: skip


def with_login(command: Callable[..., None]) -> Callable[..., None]:
    """Add the options to a command, which gets them as `login`."""

    @login_options
    @wraps(command)
    def run(**arguments: Any) -> None:
        login = Login(**{name: arguments.pop(name) for name in LOGIN_FIELDS})
        command(login=login, **arguments)

    return run
