"""Options that several commands share, and their validation."""

import re
from collections.abc import Callable
from datetime import datetime, tzinfo
from pathlib import Path
from typing import Any

import click

from collectors.archives.limits import UnpackLimits, limits_of
from ha_report.cluster.requested_window import AskedWindow
from ha_report.commands import screen
from ha_report.commands.source_path import SourcePath
from ha_report.common.times import local_zone, microseconds, named_zone, parse_time
from ha_report.errors import ReversedWindow
from reports.text.language import LANGUAGES, language_of
lazy from collectors.redaction.hidden_words import why_not_hidden
lazy from ha_report.masking.site_patterns import secret_patterns
lazy from parsers.text.encodings import codec_named
lazy from reports.terminal.style import Terminal

ZONE_NAME = "zone name"  # the key of --timezone as it was typed, in the context's `meta`
_MONTHS_NOTED = "months noted"  # also a key there
ANY_PATH = click.Path(readable=False, path_type=str)  # checks nothing, but lets the shell complete paths
SOURCE_PATH = SourcePath(readable=False, path_type=str)  # the same, or the name of a sample
FROM_FILES = "from the files, otherwise local"

Decorator = Callable[[Callable[..., Any]], Callable[..., Any]]


def combined(*options: Decorator) -> Decorator:
    """Combine option decorators into one; --help lists them in the given order."""

    def decorate(command: Callable[..., Any]) -> Callable[..., Any]:
        for option in reversed(options):
            command = option(command)
        return command

    return decorate


def zone_of(context: click.Context | None, _parameter: click.Parameter | None, name: str | None) -> tzinfo | None:
    """Return the zone that the user names."""
    if name is None:
        return None
    zone = named_zone(name)
    if zone is None:
        raise click.BadParameter(
            f"{name!r} is not a time zone; use a name or offset such as Asia/Tokyo, UTC or +09:00.",
            param_hint="--timezone",
        )
    if context:
        context.meta[ZONE_NAME] = name
    return zone


def _zone_name(context: click.Context, parameter: click.Parameter, name: str | None) -> str | None:
    """Return the name, if it is that of a zone."""
    zone_of(context, parameter, name)
    return name


def timezone(default: str, *, by_name: bool = False) -> Decorator:
    """Return --timezone; `by_name` gives the name instead of the zone, to be sent to another machine."""
    return click.option(
        "--timezone",
        "zone",
        callback=_zone_name if by_name else zone_of,
        metavar="ZONE",
        help=f"Time zone to assume for timestamps without one. [default: {default}]",
    )


def _codec_of(_context: click.Context, _parameter: click.Parameter, name: str | None) -> str | None:
    codec = name and codec_named(name)
    if name is not None and not codec:
        raise click.BadParameter(
            f"{name!r} is not an encoding that can be named; use one such as euc-jp, shift_jis or cp1252. UTF-16 is recognised."
        )
    return codec


encoding = click.option(
    "--encoding",
    callback=_codec_of,
    metavar="NAME",
    help="Encoding of the files that are not UTF-8, such as euc-jp. [default: a guess]",
)


def _parse_unpack_limit(
    _context: click.Context, _parameter: click.Parameter, gigabytes: int | None
) -> UnpackLimits | None:
    return limits_of(gigabytes) if gigabytes else None


def check_secret_patterns(
    context: click.Context, _parameter: click.Parameter, patterns: tuple[str, ...]
) -> tuple[str, ...]:
    """Return the `patterns` of --secret, if they are regular expressions.  As in hb_report, blanks separate several."""
    if not patterns:
        return ()
    if context.params.get("redact") is False:
        raise click.UsageError("-p/--secret masks more secrets: leave out --no-redact.")
    try:
        return secret_patterns(patterns)
    except re.error as error:
        raise click.BadParameter(f"this is not a regular expression: {error.msg}.") from error


def note_months(context: click.Context, _parameter: click.Parameter, text: str | None) -> str | None:
    """Pass a time on, and say once if it counts months: to most other programs, 30m are minutes."""
    match = re.fullmatch(r"-?(\d+)\s*m(?:\s+ago)?", text.strip()) if text else None
    if match and not context.resilient_parsing and not context.meta.get(_MONTHS_NOTED):
        context.meta[_MONTHS_NOTED] = True
        click.echo(
            f"ha-report: {match[1]}m counts months, as in crm report. For minutes, write {match[1]}min.", err=True
        )
    return text


def _format_option(*forms: str) -> Decorator:
    return click.option(
        "--format",
        "form",
        type=click.Choice(forms),
        default="text",
        show_default=True,
        help="Output format. With nagios, the exit status follows the plugin convention: 0 OK, 1 warning, 2 critical, 3 unknown.",
    )


sources = click.argument("sources", type=SOURCE_PATH, nargs=-1, required=True, metavar="SOURCE...")
language = click.option(
    "--lang",
    "language",
    type=click.Choice(LANGUAGES),
    default="en",
    show_default=True,
    envvar="HA_REPORT_LANG",
    show_envvar=True,
    help="Language of the report; report.json is always in English.",
)
unpack_limit = click.option(
    "--unpack-limit",
    "limits",
    type=click.IntRange(1),
    callback=_parse_unpack_limit,
    metavar="GB",
    help="Unpack at most this much from an archive. [default: 20, and at most 1,000 times its size]",
)
force = click.option("-Z", "--force", is_flag=True, help="Replace an existing report in DEST.")
logs = click.option(
    "--logs",
    type=click.Choice(["none", "incidents", "nearby", "all"]),
    default="incidents",
    show_default=True,
    help="Which log lines to embed in the page, besides events and quotations. "
    "incidents: the lines of the cluster and the system, and the errors of the affected services. "
    "nearby: every program's lines around the incidents. These two choices add at most 2 MB.",
)


def _check_hidden_words(_context: click.Context, _option: click.Parameter, words: tuple[str, ...]) -> tuple[str, ...]:
    words = tuple(word.strip() for word in words)
    for word in words:
        if reason := why_not_hidden(word):
            raise click.BadParameter(f"{word!r} cannot be hidden: {reason}.")
    return words


secrets = click.option(
    "-p", "--secret", "secrets", multiple=True, callback=check_secret_patterns, metavar="PATTERN",
    help="Also mask the values of names that match PATTERN; can be repeated, or list several.",
)  # fmt: skip
masking = combined(
    secrets,
    click.option("--redact/--no-redact", default=True, is_eager=True,  # before the callback of --secret
                 help="Mask passwords, keys and tokens in the output. [default: yes]"),
)  # fmt: skip
hidden_words = click.option(
    "--hide", "hidden_words", multiple=True, callback=_check_hidden_words, metavar="WORD",
    help="Also replace WORD, in upper or lower case, even inside the names of resources and files; can be repeated.",
)  # fmt: skip
form = _format_option("text", "json", "nagios", "prometheus")
report_form = _format_option("text", "markdown", "json", "nagios", "prometheus")
length = combined(
    click.option("-b", "--brief", is_flag=True, help="Print one screen: what is down, why, and the first steps."),
    click.option("-a", "--all", "everything", is_flag=True,
                 help="Print the whole report: all steps, the proof, the timeline, all findings and the files that were read."),
)  # fmt: skip
try_addresses = click.option(
    "--try-addresses",
    is_flag=True,
    help="Send an ARP probe for each running address, and connect to each of its TCP ports from another node.",
)
check = click.option("--check", is_flag=True, help="Exit with status 4 if there is a finding of severity error.")
scripts = click.option(
    "--scripts",
    metavar="DIR",
    type=click.Path(path_type=Path, file_okay=False, readable=False),
    help="Write the scripts that the plan names to DIR. No file is overwritten, and no script is run.",
)
pager = click.option("--pager/--no-pager", default=True, help=screen.PAGER_HELP)
quiet = click.option("-q", "--quiet", is_flag=True, help="Print only errors.")
_from = click.option(
    "-f",
    "--from",
    "--since",
    "begin",
    callback=note_months,
    metavar="TIME",
    help='Ignore events before TIME: 14:00, yesterday, "1 hour ago", 2d, 75H, 30min, "2026-11-23 14:00", ISO 8601. A time without a date means the last day of the logs, unless they include today.',
)
_to = click.option(
    "-t", "--to", "--until", "end", callback=note_months, metavar="TIME", help="Ignore events after TIME."
)
_jobs = click.option(
    "-j",
    "--jobs",
    type=click.IntRange(1),
    metavar="N",
    envvar="HA_REPORT_JOBS",
    show_envvar=True,
    help="Read large logs with N processes. [default: one per core]",
)
cluster = click.option(
    "--cluster",
    metavar="NAME",
    help="If the files cover several clusters, choose the one with this name or node. [default: the worst affected]",
)
incident = click.option(
    "--incident",
    "choice",
    callback=note_months,
    metavar="N|TIME",
    help='Choose an incident by its number in `ha-report list`, or by its time: 03:12, "2026-11-23 03:12".',
)
reading = combined(_from, _to, timezone(FROM_FILES), cluster, language, unpack_limit, _jobs)


def refuse_check_with_nagios(form: str, *, check: bool) -> None:
    """Raise a usage error if --check is combined with --format nagios; both set the exit status."""
    if check and form == "nagios":
        raise click.UsageError("--format nagios has its own exit status: leave out --check.")


def refuse_cluster_without_files(cluster: str | None) -> None:
    """Raise a usage error if --cluster is given for the running cluster."""
    if cluster is not None:
        raise click.UsageError("--cluster chooses among files: leave it out, or give a SOURCE.")


def terminal(language: str) -> Terminal:
    """Return the colour, language and width settings for standard output."""
    return Terminal(screen.wants_colour(), language_of(language), screen.width())


def window_of(begin: str | None, end: str | None, zone: tzinfo | None) -> AskedWindow:
    """Validate --from and --to, and return the window that they request."""
    for option, text in (("--from", begin), ("--to", end)):
        if text is not None:
            parse_time_option(option, text, zone)
    window = AskedWindow(begin, end, zone)
    if not window.depends_on_logs and window.today().is_reversed:
        raise ReversedWindow
    return window


def parse_time_option(option: str, text: str, zone: tzinfo | None, now: datetime | None = None) -> int:
    """Parse a time option to microseconds; a bare time of day refers to the 24 hours before `now`."""
    effective_zone = zone or local_zone()
    try:
        return microseconds(parse_time(text, now or datetime.now(effective_zone), effective_zone))
    except ValueError as problem:
        raise click.BadParameter(f"{problem}.", param_hint=option) from problem
