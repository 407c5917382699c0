"""Faults of what is installed: a missing account, and a package that was removed or that only the other node has."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import install_package, repairs, system
from ha_report.diagnosis.investigation.faults.inquiry import Bearing, Fault, Inquiry
from ha_report.diagnosis.investigation.faults.named import Error, Message
from ha_report.diagnosis.investigation.faults.rights import OF_ACCOUNT
from ha_report.incident.nodes.node_lookups import account_of, packages_of
from ha_report.incident.nodes.node_paths import is_program
from ha_report.incident.nodes.node_system import system_of
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.finding import Part

_SHORTEST = 4  # letters of a word that can point to a package
_IN_MANY_NAMES = frozenset(
    "common core data file files server client utils tools libs base config plugin plugins module modules system linux".split()
)
_NOT_NEEDED = ("-doc", "-dev", "-devel", "-dbg", "-dbgsym", "-debuginfo", "-lang")


def software_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Yield the accounts and packages that the resource needs and its node lacks."""
    yield from _accounts(inquiry)
    installed = packages_of(inquiry.incident, inquiry.node)
    absent = {**dict(_only_on_peers(inquiry)), **dict(_removed(inquiry))}
    related = {
        package: bearing
        for package in absent
        if package not in installed and (bearing := _bearing(inquiry, package)) is not None
    }
    best = min(related.values(), default=None)
    if closest := sorted((package for package in related if related[package] == best), key=len):
        title, part = absent[closest[0]]
        step = Phrase("Install {package} on {node}:", package=closest[0], node=inquiry.node)
        fix = inquiry.here(step, *install_package(inquiry.incident, closest[0]))
        yield Fault(related[closest[0]], closest[0], title, (part,), fix)
    if best is not Bearing.PROVED:
        yield from _libraries(inquiry)


def _libraries(inquiry: Inquiry) -> Iterator[Fault]:
    """Yield the libraries that the loader does not find, although a package of that name is installed."""
    for message in inquiry.messages:
        for library in message.libraries if Error.MISSING in message.errors else ():
            packages = packages_of(inquiry.incident, inquiry.node)
            package = min((name for name in packages if _holds(name, library)), key=len, default=None)
            if package is not None:
                words = {"library": library, "package": package, "node": inquiry.node}
                fact = Phrase("The package {package} should provide it, and is installed on {node}.", **words)
                step = Phrase("Reinstall {package} on {node}:", **words)
                fix = inquiry.here(step, *install_package(inquiry.incident, package, again=True))
                title = Phrase("the library {library} is missing", **words)
                yield Fault(Bearing.PROVED, library, title, (inquiry.fact(fact, packages[package].source),), fix)


def _holds(package: str, library: str) -> bool:
    """Say whether a package is named after a library: libssl3 after libssl.so.3, but not libssl-dev or libsslfoo."""
    name, stem = _plain(package), _plain(library.partition(".so")[0])
    return name.startswith(stem) and re.fullmatch(r"(?:\d[a-z\d]*)?", name.removeprefix(stem)) is not None


def _accounts(inquiry: Inquiry) -> Iterator[Fault]:
    configured = {value for name, value in inquiry.parameters.items() if OF_ACCOUNT.search(name)}
    named = {name for message in inquiry.messages for name in message.names}
    for own in system_of(inquiry.incident, inquiry.node).accounts:
        if own.exists or own.name not in configured | named:
            continue
        words = {"account": own.name, "node": inquiry.node}
        others = ((peer, account_of(inquiry.incident, peer, own.name)) for peer in inquiry.peers)
        peer, good = next(((peer, row) for peer, row in others if row and row.exists), (None, own))
        part = inquiry.fact(Phrase("{node} has no account {account}.", **words), own.source)
        fix: tuple[str, ...] = (Phrase("Create the account {account} on {node}, or correct its name.", **words),)
        if peer and good.uid is not None:
            differs = Phrase("{peer} has the account {account}; {node} does not.", peer=peer, **words)
            part = inquiry.difference(differs, own.source, good.source)
            step = Phrase("Create {account} on {node}, with the same UID as on {peer}:", peer=peer, **words)
            fix = inquiry.here(step, repairs.ADD_ACCOUNT.given(uid=str(good.uid), name=own.name))
        verify = inquiry.here(Phrase("The account must be listed:"), system.USER.given(name=own.name))
        bearing = Bearing.NEARBY if own.name not in named else Bearing.PROVED if peer else Bearing.NAMED
        yield Fault(bearing, own.name, Phrase("the account {account} does not exist", **words), (part,), fix, verify)


def _only_on_peers(inquiry: Inquiry) -> Iterator[tuple[str, tuple[Phrase, Part]]]:
    installed = packages_of(inquiry.incident, inquiry.node)
    for peer in inquiry.peers[:1] if installed else ():
        for package, row in packages_of(inquiry.incident, peer).items():
            if package not in installed and _bearing(inquiry, package) is not None:
                words = {"package": package, "peer": peer, "node": inquiry.node}
                differs = Phrase("{peer} has the package {package}; {node} does not.", **words)
                title = Phrase("the package {package} is not installed", **words)
                yield package, (title, inquiry.difference(differs, row.source))


def _removed(inquiry: Inquiry) -> Iterator[tuple[str, tuple[Phrase, Part]]]:
    """Yield the packages that were removed for good after the resource last started on the node, and before it failed."""
    since_us, failed_us = inquiry.worked_us, inquiry.trouble.time_us
    latest = {change.package: change for change in system_of(inquiry.incident, inquiry.node).package_changes}
    for package, change in latest.items():
        if (
            change.action == "removed"
            and change.time_us
            and since_us <= change.time_us <= (failed_us or change.time_us)
        ):
            words = {"package": package, "node": inquiry.node}
            fact = Phrase("{package} is no longer installed on {node}.", **words)
            yield package, (Phrase("the package {package} was removed", **words), inquiry.fact(fact, change.source))


def _bearing(inquiry: Inquiry, package: str) -> Bearing | None:
    """Return how a package belongs to a failure, by its name: no file says what the package held."""
    if package.endswith(_NOT_NEEDED):
        return None
    words = set(_words(package))
    own = {word for word in words if word.removeprefix("lib") in inquiry.service_names}
    for message in inquiry.messages:
        is_library = any(_holds(package, library) for library in message.libraries)
        is_of_program = package in _programs(message) or (own and all(map(is_program, message.paths)))
        if is_library or (Error.MISSING in message.errors and is_of_program):
            return Bearing.PROVED
    said = {word for message in inquiry.messages for word in _words(message.words)} - _IN_MANY_NAMES
    is_missed = inquiry.reports(Error.MISSING)
    if (own and (words - own) & said) or (is_missed and words & said):
        return Bearing.NAMED
    return Bearing.NEARBY if own else None


def _programs(message: Message) -> set[str]:
    return {*message.names, *map(posixpath.basename, message.paths)}


def _words(text: str) -> list[str]:
    return [word for word in re.findall(r"[a-z]+", text.lower()) if len(word) >= _SHORTEST]


def _plain(name: str) -> str:
    return re.sub(r"[^a-z0-9]", "", name.lower())
