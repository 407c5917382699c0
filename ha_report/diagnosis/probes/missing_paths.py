"""The repair of a missing path that no other node can supply: create a directory, or correct the parameter that names it.

A directory for data is never created, as the service would start without its data.
"""

import posixpath
import re
from collections.abc import Iterator

from ha_report.cluster.config.typos import similar_names
from ha_report.cluster.model.changes import ADDED, RESOURCE, SETTING, Change
from ha_report.cluster.nodes.node_lookups import packages_of
from ha_report.cluster.nodes.node_paths import (
    cluster_links,
    is_below,
    is_log_path,
    is_program_path,
    is_volatile,
    statuses_of,
)
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import create_log_directory, install_program, repairs, set_parameter, system
from ha_report.diagnosis.advice.doubted_values import has_run_with
from ha_report.diagnosis.probes.access import service_account
from ha_report.diagnosis.probes.inquiry import Inquiry
from ha_report.diagnosis.probes.parameters import defaults_of
from ha_report.results.command import Blank, Command, Guess
from ha_report.results.step import Purpose, Step, Steps, without_void

# Their first process is root and opens the logs.  An account that owned the directory could have it follow a link.
_OPEN_FILES_AS_ROOT = frozenset({"apache", "apache2", "httpd", "nginx", "symlink"})
_MAKES_DIRECTORY = lazy_compile(r"\bmkdir\b")
_WANTS_STATE_DIRECTORY = lazy_compile(r"cannot create \S+ \(does not start with ")  # ocf_mkstatedir()
# One file under the names that distributions give it.
_NAMESAKES = (("/etc/httpd/conf/httpd.conf", "/etc/apache2/apache2.conf", "/etc/apache2/httpd.conf"),)
# Where the packages of a major version of PostgreSQL have its programs: Debian's, and those of postgresql.org for Red Hat.
_POSTGRESQL_FOLDERS = {
    r"postgresql-([\d.]+)": "/usr/lib/postgresql/{}/bin",
    r"postgresql(\d\d)-server": "/usr/pgsql-{}/bin",
}


def is_output(path: str) -> bool:
    """Say whether a service makes a path itself, and can do without what was there."""
    return is_log_path(path) or (is_volatile(path) and not is_below(path, "/dev"))


def steps_for_missing_path(inquiry: Inquiry, path: str, missing: str) -> Steps:
    """Return the repair of `path`, of which `missing` is the first part that does not exist."""
    words = {"path": missing, "node": inquiry.node}
    if directory := _directory_to_create(inquiry, path, missing):
        return inquiry.on_node(*_steps_to_create(inquiry, directory))
    by_hand = Step(Phrase("Restore {path} on {node}, or correct the setting that names it.", **words))
    if inquiry.trouble.failure is None:
        return (by_hand,)
    installation = Step.run(
        Phrase("Install {path} on {node}:", path=path, node=inquiry.node),
        *(install_program(inquiry.data, path, inquiry.node) if is_program_path(path) else ()),
    )
    choices = without_void([installation, *_steps_to_correct(inquiry, path, missing)])
    if not choices:
        return (by_hand,)
    restoration = [] if installation.commands else [_step_to_provide(inquiry, path, missing)]
    return inquiry.on_node(choices[0].or_else(*choices[1:], *restoration))


def _step_to_provide(inquiry: Inquiry, path: str, missing: str) -> Step:
    """Return the step for a path that the resource has not run with.  One that was newly entered may never have existed."""
    words = {"path": missing, "node": inquiry.node}
    recent_changes, _ = inquiry.evidence.recent_changes
    if not any(_enters_path(change, inquiry.resource, missing) for change in recent_changes):
        return Step(Phrase("Restore {path} on {node}.", **words))
    if is_program_path(path):
        return Step(Phrase("Install {path} on {node}.", path=path, node=inquiry.node))
    return Step(
        Phrase("Create {path} on {node}, with the content that {resource} needs.", resource=inquiry.resource, **words)
    )


def _enters_path(change: Change, resource: str, missing: str) -> bool:
    if change.subject != resource:
        return False
    if change.kind == RESOURCE:
        return change.effect == ADDED
    return change.kind == SETTING and change.after is not None and is_below(change.after, missing)


def step_to_create_at_boot(inquiry: Inquiry, path: str) -> Step:
    """Return the step for a directory in /run, which each boot empties."""
    return Step(
        Phrase(
            "Have {node} create {path} at each boot, with RuntimeDirectory= or in /etc/tmpfiles.d.",
            path=path,
            node=inquiry.node,
        ),
        purpose=Purpose.PREVENT,
    )


def _directory_to_create(inquiry: Inquiry, path: str, missing: str) -> str | None:
    """Return the directory in which the service wants to make something of its own."""
    settings = {**defaults_of(inquiry.data, inquiry.trouble), **inquiry.parameters}
    if any("data" in name.lower() and is_below(value, missing) for name, value in settings.items()):
        return None  # a log or a socket often lies among the data
    messages = [message for message in inquiry.messages if path in message.paths]
    if any(_WANTS_STATE_DIRECTORY.search(each.words) for each in messages):
        return path
    if missing == path:
        return path if is_output(path) and "." not in posixpath.basename(path) else None
    is_made = path in cluster_links(inquiry.data) or any(_MAKES_DIRECTORY.search(each.words) for each in messages)
    return posixpath.dirname(path) if is_output(path) or is_made else None


def _steps_to_create(inquiry: Inquiry, directory: str) -> Iterator[Step]:
    words = {"path": directory, "node": inquiry.node}
    account = service_account(inquiry)
    command: Command = system.MAKE_DIRECTORY.fill(directory=directory)
    agent_type = inquiry.trouble.agent_type or ""
    if agent_type in _OPEN_FILES_AS_ROOT or (account and account.name == "root"):
        sentence = Phrase("Create the directory {path} on {node}:", **words)
        command = next(iter(create_log_directory(inquiry.data, f"{directory}/", agent_type)), command)
    elif account:
        sentence = Phrase("Create the directory {path} on {node}, for {account}:", account=account.name, **words)
        command = repairs.CREATE_FOR.fill(owner=account.name, path=directory)
    else:
        sentence = Phrase("Create the directory {path} on {node}, and let the service's account write to it.", **words)
    yield Step.run(sentence, command)
    if is_below(directory, "/run", "/var/run"):
        yield step_to_create_at_boot(inquiry, directory)


def _steps_to_correct(inquiry: Inquiry, path: str, missing: str) -> Iterator[Step]:
    """Yield the step for the one parameter that leads to a path, unless the resource has worked with its value."""
    data, resource, own = inquiry.data, inquiry.resource, inquiry.parameters
    names = [name for name, value in own.items() if value.startswith("/") and _leads_to(value, path, missing)]
    defaults = defaults_of(data, inquiry.trouble) if inquiry.configured else {}
    names = names or [name for name, value in defaults.items() if value == path and name not in own]
    if len(names) != 1 or has_run_with(data, resource, names[0]):
        return
    name, value = names[0], own.get(names[0], path)
    words = {"name": name, "value": value, "resource": resource, "node": inquiry.node}
    if meant := _path_meant(inquiry, value, defaults.get(name)):
        sentence = Phrase("{node} has {meant}. If that is meant, set {name} of {resource} to it:", meant=meant, **words)
    else:
        sentence = Phrase("If {value} is the wrong path, set {name} of {resource}:", **words)
    yield Step.run(sentence, *set_parameter(data, resource, name, Guess(meant) if meant else Blank("PATH")))


def _leads_to(value: str, path: str, missing: str) -> bool:
    return is_below(path, value) and is_below(value, missing)


def _path_meant(inquiry: Inquiry, value: str, default: str | None) -> str | None:
    """Return the only path on the node that is one keystroke away, or else has the same purpose."""
    existing = [path for path, status in statuses_of(inquiry.data, inquiry.node).items() if status.exists]
    namesakes = {default, *(name for names in _NAMESAKES if value in names for name in names)}
    similar = [path for path in similar_names(value, existing) if not is_below(value, path)]
    found = similar or [*_postgresql_programs(inquiry, value)] or [path for path in existing if path in namesakes]
    return found[0] if len(found) == 1 else None


def _postgresql_programs(inquiry: Inquiry, value: str) -> Iterator[str]:
    program = posixpath.basename(value)
    for package in packages_of(inquiry.data, inquiry.node) if program in ("pg_ctl", "psql") else ():
        for pattern, folder in _POSTGRESQL_FOLDERS.items():
            if (version := re.fullmatch(pattern, package)) and (
                path := f"{folder.format(version[1])}/{program}"
            ) != value:
                yield path
