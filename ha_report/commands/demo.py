"""The command `demo`: a report on a sample incident."""

from pathlib import Path

import click
from click.core import ParameterSource

from ha_report.commands import options
from ha_report.commands.analyze import write_report
from ha_report.demo import SAMPLES, path


def _complete_samples(_context: click.Context, _parameter: click.Parameter, incomplete: str) -> list[str]:
    return [name for name in SAMPLES if name.startswith(incomplete)]


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.argument("dest", type=click.Path(path_type=Path), default=Path("ha-report-demo"))
@click.option(
    "-o", "--output", type=click.Path(path_type=Path), metavar="DEST", help="Alternative to the DEST argument."
)
@click.option(
    "--sample",
    default="nic",
    show_default=True,
    shell_complete=_complete_samples,
    help="The incident: nic, outage, morning, timeout or heartbeat.",
)
@options.language
@options.secrets
@options.logs
@options.force
@options.quiet
def demo(
    dest: Path,
    output: Path | None,
    sample: str,
    language: str,
    secrets: tuple[str, ...],
    logs: str,
    force: bool,
    quiet: bool,
) -> None:
    """Write a report on one of the built-in sample incidents.

    DEST is the directory to write, by default ha-report-demo. --sample chooses the incident:

    \b
    nic:       a virtual IP address cannot start on a node with no interface in its subnet.
    outage:    a service is down after a failover; its directory has the wrong owner.
    morning:   two incidents and some planned work, collected after the repair.
    timeout:   a monitor times out; the recorder shows what it waited for.
    heartbeat: Pacemaker 1.0.12 on Heartbeat 3, with three failures in a row.

    The other commands take a sample in place of a path, as in: ha-report list sample:morning
    """  # noqa: D301 - click needs the \b
    if sample not in SAMPLES:
        raise click.BadParameter(f"{sample!r} is not one of: {', '.join(SAMPLES)}.", param_hint="--sample")
    is_default = click.get_current_context().get_parameter_source("sample") is ParameterSource.DEFAULT
    names_another_sample = str(dest) in SAMPLES and str(dest) != sample
    if is_default and names_another_sample:
        click.echo(
            f"ha-report: '{dest}' is taken as a directory, so this is the {sample} sample. "
            f"For the {dest} sample, run: ha-report demo --sample {dest}",
            err=True,
        )
    write_report(
        (str(path(sample)),), output or dest, None, force, quiet, language=language, secrets=secrets, logs=logs
    )
