"""The commands that let a cluster collect a bundle by itself when something fails."""

import io
import os
import shlex
import shutil
import sys
import syslog
import time
from collections.abc import Sequence
from contextlib import redirect_stdout, suppress
from pathlib import Path

import click

from collectors import cluster_members
from collectors.node.ssh import Access
from collectors.watch import installation, one_bundle_per_incident, recorder_service, site_program
from ha_report.commands import options
from ha_report.commands.collect import collect
from ha_report.commands.help_groups import GroupedCommand
from ha_report.commands.login_options import Login, with_login
from ha_report.errors import PARTIAL, UserError
lazy from ha_report.commands.show import show

DEFAULT_BUNDLES_KEPT = 5
SETTLE_S = 30  # wait for the consequences of a failure to be logged
FAILURE_CHARACTERS = 300
STATE_FILE, PID_FILE, BUNDLES_FOLDER = "incidents.json", "gathering", "bundles"
RECORDS_FOLDER = "records"

_vendor_traces = click.option(
    "--vendor-traces/--no-vendor-traces",
    default=True,
    help="Collect the traces of SAP and of databases (the default). They can hold business data.",
)


@click.group(context_settings={"help_option_names": ["-h", "--help"]})
def watch() -> None:
    """Have the nodes collect a bundle automatically when something fails.

    Automatic collection is off by default. Run these commands as root on a node of the cluster.
    """


@watch.command(cls=GroupedCommand)
@click.option("--keep", type=click.IntRange(1, 1000), default=DEFAULT_BUNDLES_KEPT, show_default=True, metavar="N",
              help="Keep the last N bundles on each node.")  # fmt: skip
@click.option("--then", type=click.Path(path_type=Path, readable=False), metavar="PROGRAM",
              help="After each collection, run PROGRAM as root, with the output of show --format json on its input. It must be on all nodes, and it and its directories must be writable only by root.")  # fmt: skip
@click.option("--record", is_flag=True,
              help="Also install a small service on each node that records what slow operations wait for, and the node's load.")  # fmt: skip
@options.secrets
@_vendor_traces
@with_login
def on(
    keep: int, then: Path | None, secrets: tuple[str, ...], login: Login, *, record: bool, vendor_traces: bool
) -> None:
    """Enable automatic collection on all nodes of the cluster.

    Installs an alert agent on each node over ssh, and adds it to the cluster's configuration. At the
    first failure of an incident, a node collects its own logs and status into /var/lib/ha-report/bundles.
    """
    login = click.get_current_context().with_resource(login.with_password())
    access, members = login.access, _members(login)
    problems = installation.switch_on(
        access,
        members,
        _ha_report_path(),
        keep,
        then and then.absolute(),
        secrets=secrets,
        vendor_traces=vendor_traces,
        asked=login.from_node,
    )
    for node, problem in problems.items():
        click.echo(f"ha-report: {node}: {problem}", err=True)
    if problems:
        words = [
            *_options_of_on(keep, then, record=record, vendor_traces=vendor_traces),
            *installation.secret_options(secrets),
        ]
        raise _not_enabled_error([node for node in members if node not in problems], words, login)
    click.echo(
        f"Automatic collection is on. After a failure, {', '.join(members)} will collect a bundle into {installation.HOME / BUNDLES_FOLDER}."
    )
    if record:
        _start_recorders(access, members)


def _options_of_on(keep: int, then: Path | None, *, record: bool, vendor_traces: bool) -> list[str]:
    words = [] if keep == DEFAULT_BUNDLES_KEPT else ["--keep", str(keep)]
    if then:
        words += ["--then", str(then)]
    if record:
        words.append("--record")
    if not vendor_traces:
        words.append("--no-vendor-traces")
    return words


def _not_enabled_error(installed_on: list[str], words: list[str], login: Login) -> UserError:
    """Say how to retry, and which files remain.  They are not removed, as an earlier `watch on` may need them."""
    ssh_words = login.arguments()
    lines = [
        "Automatic collection was not enabled, because all nodes need it.",
        f"Fix the errors above, then run: ha-report watch {shlex.join(['on', *words, *ssh_words])}",
    ]
    if installed_on:
        lines += [
            f"{installation.HOME} and {installation.SUDOERS} remain on {', '.join(installed_on)}.",
            f"To remove them, run: {_off_command(login, delete_saved=False)}",
        ]
    return UserError("\n".join(lines))


def _start_recorders(access: Access, members: tuple[str, ...]) -> None:
    problems = installation.start_recorders(access, members, _ha_report_path())
    if recording := [node for node in members if node not in problems]:
        click.echo(f"The recorder is running on {', '.join(recording)}.")
    if without_pressure := installation.nodes_without_pressure(access, recording):
        click.echo(
            f"The kernel keeps no pressure figures on {', '.join(without_pressure)}. Reports will still say what an"
            " operation waited for, but can miss that a node was starved of I/O, or of memory unless it swapped.\n"
            "To switch them on, add psi=1 to the kernel's command line, and reboot one node at a time."
        )
    for node, problem in problems.items():
        click.echo(f"ha-report: {node}: the recorder is not running: {problem}", err=True)
    if problems:
        sys.exit(PARTIAL)


@watch.command("record")
def run_recorder() -> None:
    """Run the recorder on this node, in the foreground.

    This is for nodes without systemd. On others, watch on --record installs it as a service.
    """
    if os.geteuid():
        raise UserError("This command needs root.\nRun it with sudo on a node of the cluster.")
    command = recorder_service.recorder_command(installation.HOME / RECORDS_FOLDER)
    os.execv(command[0], command)  # noqa: S606 - our own interpreter


@watch.command(cls=GroupedCommand)
@click.option("--delete-saved", is_flag=True, help="Also delete the bundles and the recorder's records on all nodes.")
@with_login
def off(login: Login, *, delete_saved: bool) -> None:
    """Disable automatic collection and the recorder on all nodes.

    The bundles and records stay in /var/lib/ha-report, unless you add --delete-saved.
    """
    with login.with_password() as ready:
        members = _members(ready)
        removal = installation.switch_off(ready.access, members, delete_saved=delete_saved, asked=login.from_node)
    if done := [node for node in members if node not in removal.problems]:
        removed = "all its files were" if delete_saved else "its scripts were"
        click.echo(f"Automatic collection is off, and {removed} removed from {', '.join(done)}.")
    if removal.with_saved_files:
        click.echo(
            f"Saved bundles and records stay in {installation.HOME} on {', '.join(removal.with_saved_files)}.\n"
            f"To delete them, run: {_off_command(login, delete_saved=True)}"
        )
    for node, problem in removal.problems.items():
        click.echo(f"ha-report: {node}: {installation.HOME} is still there: {problem}", err=True)
    if removal.problems:
        command = _off_command(login, delete_saved=delete_saved)
        click.echo(f"Automatic collection is off. Once these nodes can be reached, run this again: {command}", err=True)
        sys.exit(PARTIAL)


def _off_command(login: Login, *, delete_saved: bool) -> str:
    words = ["--delete-saved"] if delete_saved else []
    return shlex.join(["ha-report", "watch", "off", *words, *login.arguments()])


@watch.command("list")
def list_bundles() -> None:
    """List the bundles that this node collected automatically.

    The oldest comes first. Whether the recorder runs is printed to standard error.
    """
    bundles = one_bundle_per_incident.bundles_in(installation.HOME / BUNDLES_FOLDER)
    for bundle in bundles:
        click.echo(bundle)
    if not installation.is_on():
        click.echo("Automatic collection is off. To enable it, run: ha-report watch on", err=bool(bundles))
    elif not bundles:
        click.echo("This node has no bundles yet. Other nodes may: run this on each of them.")
    click.echo(recorder_service.recorder_state(installation.HOME / RECORDS_FOLDER), err=True)


@watch.command(hidden=True)
@click.option(
    "--keep", type=click.IntRange(1, 1000), default=DEFAULT_BUNDLES_KEPT, metavar="N", help="Keep the last N bundles."
)
@click.option(
    "--then", type=click.Path(path_type=Path, readable=False), metavar="PROGRAM", help="Run PROGRAM afterwards."
)
@options.secrets
@_vendor_traces
def gather(keep: int, then: Path | None, secrets: tuple[str, ...], *, vendor_traces: bool) -> None:
    """Collect a bundle if the failure on standard input begins an incident; the alert agent calls it.

    Without a failure, only check PROGRAM.
    """
    home = installation.HOME
    failure = sys.stdin.readline(FAILURE_CHARACTERS).strip()
    if not failure and then and (reason := site_program.why_unsafe(then)):
        raise UserError(reason)
    if (
        not failure
        or not installation.is_on()
        or not one_bundle_per_incident.begins_incident(home / STATE_FILE, failure, time.time())
    ):
        return
    (home / PID_FILE).write_text(f"{os.getpid()}\n")
    os.nice(10)
    time.sleep(SETTLE_S)
    syslog.openlog("ha-report")
    dest = home / BUNDLES_FOLDER / time.strftime("%Y%m%d-%H%M%S")
    syslog.syslog(
        syslog.LOG_NOTICE, f"{failure}: {_collect_bundle(dest, secrets=secrets, vendor_traces=vendor_traces)}"
    )
    if then and (problem := _run_site_program(dest, then)):
        syslog.syslog(syslog.LOG_ERR, f"{failure}: {problem}")
    one_bundle_per_incident.remove_oldest(home / BUNDLES_FOLDER, keep)
    (home / PID_FILE).unlink(missing_ok=True)


def _collect_bundle(dest: Path, *, secrets: Sequence[str], vendor_traces: bool) -> str:
    """Collect a bundle, and return a message with its location or the error."""
    # An hour, and at most 50 MB of each log, cost a node little, and show what came before.
    arguments = ["-S", "-f", "1H", "-d", "-q", "--log-limit", "50", "--no-ask-databases", str(dest)]
    arguments += installation.secret_options(secrets)
    if not vendor_traces:
        arguments.append("--no-vendor-traces")
    try:
        collect.main(arguments, "ha-report", standalone_mode=False)
    except SystemExit:
        pass  # the bundle is partial
    except UserError as error:
        return f"no bundle was collected: {error.message}"
    return f"the report is in {dest}/index.html"


def _run_site_program(bundle: Path, program: Path) -> str | None:
    """Run the site's program with the verdict on a bundle; return what went wrong."""
    verdict = io.StringIO()
    try:
        with redirect_stdout(verdict), suppress(SystemExit):  # the bundle is partial
            show.main(["--format", "json", str(bundle)], "ha-report", standalone_mode=False)
    except UserError as error:
        return f"{program} was not run: {error.message}"
    return site_program.run(program, verdict.getvalue().strip(), bundle)


def _members(login: Login) -> tuple[str, ...]:
    """Return the nodes of the cluster; remote nodes run no alert agents."""
    if os.geteuid() and not (login.sudo or login.from_node):
        raise UserError("This command needs root.\nRun it with sudo on a node of the cluster.")
    cluster = cluster_members.discover(login.access, login.from_node)
    if not cluster.is_member:
        raise UserError(f"No cluster runs on {login.from_node or 'this machine'}.\nRun it on a node of the cluster.")
    return cluster.members


def _ha_report_path() -> str:
    """Return the path of ha-report on this node; other nodes search for it if theirs differs."""
    return str(Path(shutil.which(sys.argv[0]) or "ha-report").absolute())
