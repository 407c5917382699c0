"""Faults in the text of a service's configuration, in any syntax: a line that is rejected, differs, or has an old value."""

import posixpath
from collections.abc import Iterator, Sequence

from ha_report.diagnosis.advice import repairs
from ha_report.diagnosis.investigation.error_classes import OF_NETWORK, subjects_of
from ha_report.diagnosis.investigation.faults.inquiry import Fault, Inquiry, per_inquiry
from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.changes.all_changes import changes_of
from ha_report.incident.cluster_config.lookups import configurations
from ha_report.incident.cluster_config.service_names import matches_program_name
from ha_report.incident.grouping import grouped
from ha_report.incident.history.run_intervals import run_intervals_of
from ha_report.incident.lines.named_things import Error, Message
from ha_report.incident.model.core import has_name
from ha_report.incident.model.node_system import ConfigLine
from ha_report.incident.nodes.node_paths import has_fixed_content, is_below, status_of
from ha_report.incident.nodes.service_config_differences import LineDifference, config_files, differing_lines, key_of
from ha_report.incident.nodes.unit_setup import unit_name
from ha_report.incident.operations.folded_failures import failures, failures_of_resource
from ha_report.incident.operations.run_periods import last_good_run
from ha_report.incident.results.finding import Part
from ha_report.incident.wording.phrases import format_time, shortened
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE
from ha_report.translation import Phrase

# An error in one of these is most often about what the program was given.
_OF_PROGRAMS = ("/usr/lib", "/usr/lib64", "/usr/share", "/etc/init.d")
_SCRIPTS = (".py", ".sh", ".pl", ".rb", ".js", ".go", ".c", ".php")
SHARED_FOLDERS = {"/etc", "/etc/default", "/etc/sysconfig"}  # hold the files of many services
_MOST_LINES = 3  # that are quoted
_WORD = lazy_compile(r"[\w/][\w./-]*\w")
_DISTINCTIVE = lazy_compile(r".*(?:[a-z][_./-][a-z]|[a-z][A-Z]|\d{4}|\d\.\d+\.\d)")  # no word of ordinary prose
_QUOTED = lazy_compile(r"[\"'`]([\w./-]{3,80})[\"'`]")
_LEFT_OVER = lazy_compile(r"\.(?:bak|orig|old|save|rpmsave|rpmnew|dpkg-\w+)$")
_LINE_NUMBER = lazy_compile(r"(?i)\bline:? (\d{1,6})\b")
_UNKNOWN = lazy_compile(
    r"(?i)\b(?:unknown|unrecogni[sz]ed) (?:config\w* )?(?:field|option|directive|keyword|parameter|setting)\W{1,3}([\w.-]*\w)[\"'`]"
)
_PART = lazy_compile(r"[A-Z]?[a-z]{4,}")  # of a name such as keystorePassword or huge_pages
_OLD_VALUE = lazy_compile(r"[\d.]{4,}|[\da-f]*:[\da-f:]+|/.+/.+|[\w-]+(?:\.[\w-]+)+")  # a port, address, path or host


def setting_faults(inquiry: Inquiry) -> Iterator[Fault | None]:
    """Yield what is wrong with the lines of the service's configuration."""
    lines = service_lines(inquiry)
    yield from _differences(inquiry, {line.path for line in lines})
    for message in inquiry.messages if inquiry.node == inquiry.trouble.node else ():
        if Error.DENIED not in message.errors and not message.programs:
            yield from (_rejected(inquiry, message, *place) for place in _places(message, lines))
    yield _mentioned(inquiry, lines)


@per_inquiry
def service_lines(inquiry: Inquiry) -> list[ConfigLine]:
    """Return the lines of the resource's configuration; where several resources failed, a file's name must show whose it is."""
    files = config_files(inquiry.incident, inquiry.node)
    if not files or not inquiry.resource:
        return []
    is_alone = len(failures_of_resource(inquiry.incident, inquiry.resource)) == len(failures(inquiry.incident))
    named = {path for text in (*inquiry.messages, *inquiry.context) for path in text.paths}
    folders = {posixpath.dirname(path) for path in named if path in files} - SHARED_FOLDERS
    own = {
        path
        for path in files
        if is_below(path, *folders)
        or path in named
        or any(matches_program_name(part, inquiry.service_names) for part in path.split("/"))
    }
    own -= _of_other_instances(inquiry, own) - named
    return [line for path, file in files.items() if path in own or (is_alone and not own) for line in file.lines]


def where_set(inquiry: Inquiry, line: ConfigLine) -> Iterator[Part]:
    """Yield a line, or how it differs from that of a node on which the resource has not failed."""
    for peer in inquiry.peers:
        for difference in differing_lines(inquiry.incident, inquiry.node, peer):
            if difference.own == line:
                yield line_difference(inquiry, peer, difference)
                return
    yield inquiry.fact(Phrase('Line {line} of {path} is "{text}".', **_words(line)), line.source)


def number_of(line: ConfigLine) -> int | Phrase:
    """Return the number of a line, and how it is counted if that is not the usual way."""
    return line.number or Phrase("{number} (not counting comments and empty lines)", number=line.rank)


def _words(line: ConfigLine) -> dict[str, object]:
    return {"line": number_of(line), "path": line.path, "text": shortened(line.text)}


def old_values(inquiry: Inquiry) -> Iterator[Fault]:
    """Yield the lines that still have what a parameter of any resource was until the resource last worked."""
    incident, failed_us, lines = inquiry.incident, inquiry.trouble.time_us, service_lines(inquiry)
    stay = last_good_run(incident, inquiry.resource, None, None) if lines else None
    if stay is None or failed_us is None:
        return
    configured = next(configurations(incident), None)
    current = {
        value for resource in (configured.resources if configured else ()) for value in resource.parameters.values()
    }
    for change in changes_of(incident):
        kind, _, name = (change.name or "").partition(" ")
        old = change.before or ""
        is_since = stay.begin_us < change.time_us and (change.since_us or change.time_us) <= failed_us
        if kind != "params" or not is_since or not change.after or old in current or not _OLD_VALUE.fullmatch(old):
            continue
        if stale := [line for line in lines if has_name(line.text, old)][:_MOST_LINES]:
            words = {"old": old, "new": change.after, "name": name, "other": change.subject, "node": inquiry.node}
            title = Phrase(
                "{path} still names {old}, but {name} of {other} was changed to {new}", path=stale[0].path, **words
            )
            parts = tuple(part for line in stale for part in where_set(inquiry, line))
            fix = (
                Phrase("Replace {old} with {new} in line {line} of {path} on {node}.", **words, **_words(line))
                for line in stale
            )
            is_named = any(has_name(message.words, old) for message in inquiry.messages)
            yield Fault(CERTAIN if is_named else LIKELY, old, title, parts, tuple(fix))


def _differences(inquiry: Inquiry, paths: set[str]) -> Iterator[Fault]:
    """Yield the files with other lines than on a node where the resource has run, first the lines that a message names."""
    ran = {stay.node for stay in run_intervals_of(inquiry.incident, inquiry.resource)} if paths else set()
    peer = next((peer for peer in inquiry.peers if peer in ran), None)
    if peer is None:
        return
    differences = grouped(differing_lines(inquiry.incident, inquiry.node, peer), lambda each: each.path)
    for path in sorted(paths):
        status = status_of(inquiry.incident, inquiry.node, path)
        found = differences.get(path, [])
        if found and not (status and inquiry.is_as_before(status)):
            named = [each for each in found if _is_named(inquiry, each)]
            told = (named or found)[:_MOST_LINES]
            parts = tuple(line_difference(inquiry, peer, each) for each in told)
            title = (
                _title(told[0], peer)
                if named or len(found) == 1
                else Phrase("{path} differs from that of {peer}", path=path, peer=peer)
            )
            fix = tuple(_as_on_peer(inquiry, peer, each) for each in told)
            yield Fault(LIKELY if named else POSSIBLE, path, title, parts, fix, only_locates=not named)


def _is_named(inquiry: Inquiry, difference: LineDifference) -> bool:
    """Say whether a message has the place of a line, its setting, or a word that only one of the nodes has in it."""
    own, other = (set(_WORD.findall(line.text)) if line else set() for line in (difference.own, difference.other))
    line = difference.own or difference.other
    words = {*(own ^ other), *([key_of(line)] if line else ())}
    place = difference.own and (difference.path, difference.own.number)
    return any(place in message.lines or any(_names(message, word) for word in words) for message in inquiry.messages)


def _names(message: Message, word: str) -> bool:
    if _DISTINCTIVE.match(word):
        ending = "" if "/" in word or "." in word else " ".join(_PART.findall(word)[-2:]).lower()
        return any(
            has_name(message.words, each) for each in (word, word.replace("_", " "), ending if " " in ending else word)
        )
    return word in (*_QUOTED.findall(message.words), *map(str, message.ports))


def _title(difference: LineDifference, peer: str) -> Phrase:
    own, other = (line and shortened(line.text) for line in (difference.own, difference.other))
    words = {"path": difference.path, "own": own, "other": other, "peer": peer}
    if own and other:
        return Phrase('{path} has "{own}" instead of "{other}"', **words)
    return Phrase('{path} has "{own}", unlike on {peer}', **words) if own else Phrase('{path} lacks "{other}"', **words)


def line_difference(inquiry: Inquiry, peer: str, difference: LineDifference) -> Part:
    """Return the sentence on a line that two nodes have with other values, or that one of them lacks."""
    path, own, other = difference
    words = {"path": path, "node": inquiry.node, "peer": peer}
    sources = [line.source for line in (own, other) if line]
    if own and other:
        sentence = Phrase(
            '{path} has "{own}" on {node}, and "{other}" on {peer}.',
            own=shortened(own.text),
            other=shortened(other.text),
            **words,
        )
    else:
        text, has, lacks = (own.text, inquiry.node, peer) if own else (other.text if other else "", peer, inquiry.node)
        sentence = Phrase(
            '{path} has "{text}" on {node}, but not on {peer}.', path=path, text=shortened(text), node=has, peer=lacks
        )
    return inquiry.difference(sentence, *sources)


def _as_on_peer(inquiry: Inquiry, peer: str, difference: LineDifference) -> Phrase:
    path, own, other = difference
    words = {
        "path": path,
        "node": inquiry.node,
        "peer": peer,
        "line": own and number_of(own),
        "text": other and shortened(other.text),
    }
    if own and other:
        return Phrase('Change line {line} of {path} on {node} to "{text}", as on {peer}.', **words)
    if own:
        return Phrase("Remove line {line} of {path} on {node}, unless that node needs it.", **words)
    return Phrase('Add "{text}" to {path} on {node}, as on {peer}.', **words)


def _places(message: Message, lines: Sequence[ConfigLine]) -> list[tuple[str, int]]:
    """Return the files and lines to which a message points; a file may be named apart from the line, or without its folder."""
    if message.lines or not (number := _LINE_NUMBER.search(message.words)):
        return message.lines
    paths = {line.path for line in lines}
    named = [path for path in paths if posixpath.basename(path) in message.words] or ([] if message.paths else [*paths])
    return [(named[0], int(number[1]))] if len(named) == 1 else []


def _rejected(inquiry: Inquiry, message: Message, path: str, number: int) -> Fault | None:
    """Return the line of a configuration file that a message names."""
    if not has_fixed_content(path) or is_below(path, *_OF_PROGRAMS) or path.endswith(_SCRIPTS):
        return None
    if _LEFT_OVER.search(path):
        step = Phrase("Move {path} out of its directory on {node}.", path=path, node=inquiry.node)
        return Fault(LIKELY, path, Phrase("it reads the leftover copy {path}", path=path), (), (step,))
    file = config_files(inquiry.incident, inquiry.node).get(path)
    line = next((line for line in file.lines if line.number == number), None) if file else None
    status = status_of(inquiry.incident, inquiry.node, path)
    if line is None or (status and (status.modified_us or 0) > (inquiry.trouble.time_us or 0)):  # edited since
        step = Phrase(
            "Correct line {line} of {path} on {node}. To see that line:", line=number, path=path, node=inquiry.node
        )
        fix = inquiry.here(step, repairs.SHOW_LINE.given(line=str(number), path=path))
        if message.errors <= {Error.SYNTAX} and unit_name(inquiry.trouble.agent):
            title = Phrase("it rejects line {line} of {path}", line=number, path=path)
            return Fault(LIKELY, path, title, (), fix, only_locates=True)
        return Fault(LIKELY, path, "", (), fix)
    step = Phrase('Correct line {line} of {path} on {node}: "{text}".', node=inquiry.node, **_words(line))
    title = Phrase('it rejects line {line} of {path}, "{text}"', **_words(line))
    if unknown := _UNKNOWN.search(message.words):
        title = Phrase('line {line} of {path} has "{name}", which it does not know', name=unknown[1], **_words(line))
        step = Phrase(
            'Correct the spelling of "{name}" in line {line} of {path} on {node}. If it is right, the installed software'
            " lacks it: remove the setting, or install the version or module that has it.",
            name=unknown[1],
            node=inquiry.node,
            **_words(line),
        )
    parts = *where_set(inquiry, line), *_new_siblings(inquiry, path)
    return Fault(LIKELY, path, title, parts, (step,), only_locates=True)


def _new_siblings(inquiry: Inquiry, path: str) -> Iterator[Part]:
    """Yield the files that are read with one, and were written since the resource last started well."""
    for other in config_files(inquiry.incident, inquiry.node) if inquiry.worked_us else ():
        status = status_of(inquiry.incident, inquiry.node, other)
        is_sibling = other != path and posixpath.dirname(other) == posixpath.dirname(path) != "/etc"
        if is_sibling and status and (status.modified_us or 0) > inquiry.worked_us:
            sentence = Phrase(
                "{path}, in the same directory, was written at {time}.",
                path=other,
                time=format_time(status.modified_us),
            )
            yield inquiry.fact(sentence, status.source)


def _mentioned(inquiry: Inquiry, lines: Sequence[ConfigLine]) -> Fault | None:
    """Return the few lines that have what a message complains of."""
    named = [
        line
        for line in lines
        if any(
            word != line.path and _is_complained_of(message, word) and not _only_includes(line, word, message)
            for message in inquiry.messages
            for word in _WORD.findall(line.text)
        )
    ]
    if not 0 < len(named) <= _MOST_LINES:
        return None
    fix = (
        Phrase(
            'Check line {line} of {path} on {node}, which matches the message: "{text}".',
            node=inquiry.node,
            **_words(line),
        )
        for line in named
    )
    parts = tuple(part for line in named for part in where_set(inquiry, line))
    return Fault(LIKELY, f"{named[0].path}:{named[0].number}", "", parts, tuple(fix), only_locates=True)


def _only_includes(line: ConfigLine, folder: str, message: Message) -> bool:
    """Say whether a line has a pattern for the files of a folder, while a message is about just one of them."""
    pattern = f"{folder}/*"
    return pattern in line.text and pattern not in message.words and f"{folder}/" in message.words


def _is_complained_of(message: Message, word: str) -> bool:
    """Say whether a word is what an error is about; if its class does not tell that, any distinctive word can be."""
    return word in subjects_of(message) if message.errors & {*OF_NETWORK, Error.LOGIN} else _names(message, word)


def _of_other_instances(inquiry: Inquiry, paths: set[str]) -> set[str]:
    """Return the files of the same software that belong to another instance than the resource runs."""
    given = [value for value in inquiry.parameters.values() if value.startswith("/")]
    instance = (inquiry.trouble.agent_type or "").partition("@")[2].removesuffix(".service")
    own = {path for path in paths if is_below(path, *given) or (instance and instance.replace("-", "/") in path)}
    names = set(map(posixpath.basename, own))
    return {path for path in paths - own if posixpath.basename(path) in names}
