"""Options that several commands have: they mean the same everywhere, and are refused in the same words."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, tzinfo
from typing import Any

import click

from collectors.archives.limits import Limits, limits_of
from ha_report.incident.incident import Window
from ha_report.times import local_zone, microseconds, named_zone, parse_time
from reports.language import LANGUAGES

Decorator = Callable[[Callable[..., Any]], Callable[..., Any]]


def together(*options: Decorator) -> Decorator:
    """Return options as one, in the order in which --help is to show them."""

    def decorate(command: Callable[..., Any]) -> Callable[..., Any]:
        for option in reversed(options):
            command = option(command)
        return command

    return decorate


def zone_of(_context: click.Context | None, _parameter: click.Parameter | None, name: str | None) -> tzinfo | None:
    """Return the zone that the user names."""
    if name is None:
        return None
    zone = named_zone(name)
    if zone is None:
        raise click.BadParameter(
            f"{name!r} is not a time zone; give one such as Asia/Tokyo, UTC or +09:00.", param_hint="--timezone"
        )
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
        help=f"Time zone of times that name none. [default: {default}]",
    )


def _limits(_context: click.Context, _parameter: click.Parameter, gigabytes: int | None) -> Limits | None:
    return limits_of(gigabytes) if gigabytes else None


sources = click.argument("sources", nargs=-1, required=True, metavar="SOURCE...")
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
    callback=_limits,
    metavar="GB",
    help="Unpack at most this much from an archive. [default: 20, and a thousand times its size]",
)
force = click.option("-Z", "--force", is_flag=True, help="Replace a report that is already in DEST.")
redact = click.option(
    "--redact/--no-redact", default=True, help="Mask passwords, keys and tokens in the output. [default: yes]"
)
quiet = click.option("-q", "--quiet", is_flag=True, help="Print nothing but errors.")
_from = click.option(
    "-f",
    "--from",
    "begin",
    metavar="TIME",
    help='Leave out what happened before: 14:00, 2d, 75H, "2026-11-23 14:00", ISO 8601.',
)
_to = click.option("-t", "--to", "end", metavar="TIME", help="Leave out what happened after.")
_jobs = click.option(
    "-j",
    "--jobs",
    type=click.IntRange(1),
    metavar="N",
    envvar="HA_REPORT_JOBS",
    show_envvar=True,
    help="Read large logs with N processes. [default: one for each core]",
)
cluster = click.option(
    "--cluster",
    metavar="NAME",
    help="Of several clusters in the files, the one with this name or node. [default: the one with most trouble]",
)
reading = together(_from, _to, timezone("as the files say, else yours"), cluster, language, unpack_limit, _jobs)


def window_of(begin: str | None, end: str | None, zone: tzinfo | None) -> Window:
    """Return the window that --from and --to mean; times without a zone are in `zone`, or in the user's."""
    here = zone or local_zone()
    window = Window(_moment("--from", begin, here), _moment("--to", end, here))
    if window.begin_us is not None and window.end_us is not None and window.begin_us > window.end_us:
        raise click.BadParameter("it is after --to; give an earlier time.", param_hint="--from")
    return window


def moment_of(option: str, text: str, zone: tzinfo | None, now: datetime | None = None) -> int:
    """Return the moment that an option means; a time of day is that of the last 24 hours before `now`."""
    here = zone or local_zone()
    try:
        return microseconds(parse_time(text, now or datetime.now(here), here))
    except ValueError as problem:
        raise click.BadParameter(f"{problem}.", param_hint=option) from problem


def _moment(option: str, text: str | None, zone: tzinfo) -> int | None:
    """Return the moment that `text` means, microseconds since 1970."""
    if text is None:
        return None
    try:
        return microseconds(parse_time(text, datetime.now(zone), zone))
    except ValueError as problem:
        raise click.BadParameter(f"{problem}.", param_hint=option) from problem
