"""The command `mcp`: lets an AI assistant read and search bundles, with their secrets masked."""

import importlib.util
import sys
from contextlib import ExitStack, suppress
from datetime import tzinfo
from pathlib import Path

import click

from collectors.archives.limits import UnpackLimits
from collectors.redaction.pseudonyms import SCHEMA
from ha_report.assistant.bundle_catalogue import BundleCatalogue, choices_in
from ha_report.assistant.masked_copies import LineKeepingPseudonyms
from ha_report.assistant.open_bundle import BundleOptions
from ha_report.commands import options
from ha_report.commands.incomplete_input import print_problems
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.commands.source_path import SourcePath
from ha_report.errors import DestinationExists
from ha_report.files.destination import refuse_links, write_atomically
from ha_report.fleet.optional_packages import MissingExtra, install_instructions
lazy from ha_report.commands.mcp_server import serve

PACKAGES = ("google-re2>=1.1", "mcp>=2.4,<3")  # as in pyproject.toml, which an installed program does not have
_INTERACTIVE_HINT = (
    "ha-report mcp is meant to be started by an assistant, and now waits for its requests. Ctrl-D ends it."
)


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.argument("sources", nargs=-1, required=True, metavar="SOURCE...", type=SourcePath(exists=True))
@click.option("-p", "--secret", "secrets", multiple=True, callback=options.check_secret_patterns, metavar="PATTERN",
              help="Also mask the values of names that match PATTERN; can be repeated.")  # fmt: skip
@click.option("--anonymize", is_flag=True, help="Replace hosts, users, IP and MAC addresses with pseudonyms.")
@click.option("--map", "map_file", type=click.Path(path_type=Path, dir_okay=False), metavar="FILE",
              help="With --anonymize: list the pseudonyms in FILE.")  # fmt: skip
@options.timezone(options.FROM_FILES)
@options.encoding
@options.cluster
@options.unpack_limit
@with_knowledge
def mcp(
    sources: tuple[str, ...],
    secrets: tuple[str, ...],
    anonymize: bool,
    map_file: Path | None,
    zone: tzinfo | None,
    encoding: str | None,
    cluster: str | None,
    limits: UnpackLimits | None,
) -> None:
    """Let an AI assistant read and search bundles, with their secrets masked.

    Serves the Model Context Protocol on standard input and output: add this command to your assistant's
    configuration. A SOURCE is a file or directory that show reads, or a directory of bundles to choose from.
    ha-report itself calls no model, but the assistant sends what it reads to its model.

    \b
    ha-report mcp incident.tar.xz
    ha-report mcp --anonymize --map names.json /srv/bundles
    """  # noqa: D301 - click needs a literal backspace
    if map_file and not anonymize:
        raise click.UsageError("--map lists pseudonyms: add --anonymize.")
    _require_packages()
    if map_file:
        _refuse_non_map_file(map_file)
    pseudonyms = LineKeepingPseudonyms() if anonymize else None
    choices = choices_in(sources, anonymous=anonymize)
    if anonymize and len(choices) > 1:
        print_problems([f"{name} is {', '.join(paths)}" for name, paths in choices.items()])
    if sys.stdin and sys.stdin.isatty():
        click.echo(_INTERACTIVE_HINT, err=True)

    def on_read(problem: str | None) -> None:
        print_problems([problem] if problem else [])
        if pseudonyms and map_file:
            _write_map(map_file, pseudonyms.as_json())

    with ExitStack() as stack:
        bundle_options = BundleOptions(zone, cluster, limits, secrets, pseudonyms, encoding)
        serve(BundleCatalogue(choices, bundle_options, stack, on_read))


def _require_packages() -> None:
    for module, package in (("mcp", "mcp"), ("re2", "google-re2")):
        if importlib.util.find_spec(module) is None:
            raise MissingExtra(f"{package} is not installed. {install_instructions('what assistants need', PACKAGES)}")


def _refuse_non_map_file(path: Path) -> None:
    """Raise an error if `path` exists and is not a pseudonym map; a map may be replaced, as servers are often restarted."""
    refuse_links(path)
    with suppress(OSError), path.open("rb") as file:
        if SCHEMA.encode() in file.read(len(SCHEMA) * 2):
            return
    if path.exists():
        raise DestinationExists(f"{path} already exists, and is not a list of pseudonyms.\nChoose another name.")


def _write_map(path: Path, text: str) -> None:
    try:
        write_atomically(path, text)
    except OSError as error:
        print_problems([f"{path}, the list of pseudonyms, could not be written: {error.strerror or error}"])
