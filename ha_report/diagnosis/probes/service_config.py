"""Faults in the text of a service's configuration, in any syntax: a line that is rejected, differs, or ends wrongly."""

import posixpath
from collections.abc import Iterable, Iterator, Sequence

from ha_report.cluster.model.core import has_name
from ha_report.cluster.model.node_system import ConfigLine
from ha_report.cluster.nodes.node_paths import cluster_mounts, has_fixed_content, is_below, status_of
from ha_report.cluster.nodes.service_config_differences import LineDifference, config_files, key_of
from ha_report.cluster.service_names import matches_program_name
from ha_report.common.phrases import shortened
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import repairs
from ha_report.diagnosis.probes.file_repairs import is_cured_by_copy, step_to_replace_file
from ha_report.diagnosis.probes.httpd_config import local_status_url, rules_against_agent
from ha_report.diagnosis.probes.identical_files import has_file_that_failed, leave_file_sentence, node_that_accepts
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry, per_inquiry
from ha_report.diagnosis.symptom_match import CONTENT_ERRORS, NETWORK_ERRORS, subjects_of
from ha_report.evidence.validity.node_facts import may_be_rewritten
from ha_report.history.operations.folded_failures import failures, failures_of_resource
from ha_report.history.run_intervals import run_intervals_of
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE
from ha_report.logs.lines.named_things import Error, Message
from ha_report.results.finding_wording import Part
from ha_report.results.step import Step, StepKind

# An error located in program code is usually caused by the program's input.
_PROGRAM_DIRECTORIES = ("/usr/lib", "/usr/lib64", "/usr/share", "/etc/init.d")
_SOURCE_CODE_SUFFIXES = (".py", ".sh", ".pl", ".rb", ".js", ".go", ".c", ".php")
SHARED_FOLDERS = {"/etc", "/etc/default", "/etc/sysconfig"}  # hold the files of many services
MAX_QUOTED_LINES = 3
_WORD = lazy_compile(r"[\w/][\w./-]*\w")
_DISTINCTIVE = lazy_compile(r".*(?:[a-z][_./-][a-z]|[a-z][A-Z]|\d{4}|\d\.\d+\.\d)")  # not an ordinary word
_QUOTED = lazy_compile(r"[\"'`]([\w./-]{3,80})[\"'`]")
_LINE_NUMBER = lazy_compile(r"(?i)(?:\bline:? +|\"\]:)(\d{1,6})\b")
_NAME_PART = lazy_compile(r"[A-Z]?[a-z]{4,}")  # of a name such as keystorePassword or huge_pages
# A carriage return as the collector, rsyslog and programs write it, unless it only ends a line of the message.
_INNER_RETURN = lazy_compile(r"(?:␍|#015|\^M|\\r(?![a-zA-Z])|\\x0[dD])(?!$|#012|\\n|;)")
_RETURN_IN_FILE = "<U+000D>"
_LONGEST_PAIR = 100  # characters of two versions of a line that a title shows


def setting_faults(inquiry: Inquiry) -> Iterator[Fault | None]:
    """Report what is wrong with the lines of the service's configuration."""
    lines = service_lines(inquiry)
    line_end_faults = list(_line_end_faults(inquiry, lines)) or list(carriage_return_faults(inquiry))
    if line_end_faults:
        yield from line_end_faults
        return  # the line that a message names has only used the value
    yield from _peer_difference_faults(inquiry, {line.path for line in lines})
    for message in inquiry.messages:
        if Error.DENIED not in message.errors and not message.programs:
            for path, number in _positions(message, lines):
                if has_file_that_failed(inquiry, path):
                    yield _rejected_line_fault(inquiry, message, path, number)
    yield _denied_page_fault(inquiry, lines) or _mentioned_lines_fault(inquiry, lines)


def carriage_return_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report a missing path that has a carriage return in its name.  The message shows that even after a repair."""
    if inquiry.node != inquiry.trouble.node:
        return
    for message in inquiry.messages:
        for word in _words_before_returns(message):
            if Error.MISSING in message.errors and word.startswith("/"):
                words = {"path": word, "node": inquiry.node}
                title = Phrase("a carriage return follows {path}, as in a file with Windows line endings", **words)
                step = Step(
                    Phrase("On {node}, remove the carriage return from the setting that names {path}.", **words)
                )
                yield Fault(CERTAIN, word, title, (), (step,))


def _words_before_returns(message: Message) -> list[str]:
    """Return the words of a message that a carriage return follows directly."""
    if "bad interpreter" in message.words:  # the script itself has such line endings, which is a known symptom
        return []
    words = []
    for piece in _INNER_RETURN.split(message.words)[:-1]:
        before_return = piece.rstrip("/")
        found = _WORD.findall(before_return)
        if found and before_return.endswith(found[-1]):
            words.append(found[-1])
    return words


def _line_end_faults(inquiry: Inquiry, lines: Sequence[ConfigLine]) -> Iterator[Fault]:
    """Report the lines with a Windows line ending whose last word a message repeats with the carriage return."""
    values = {*_words_before_returns(message) for message in inquiry.messages}
    for line in lines:
        text = line.text.removesuffix(_RETURN_IN_FILE)
        if text != line.text and values.intersection(_WORD.findall(text)[-1:]):
            words = {"node": inquiry.node, **_line_placeholders(line._replace(text=text))}
            title = Phrase("{path} has Windows line endings", **words)
            why = Phrase('Line {line}, "{text}", ends in a carriage return, which became part of the value.', **words)
            step = Step.run(
                Phrase("Remove the carriage returns from {path} on {node}, keeping a copy in /var/tmp:", **words),
                repairs.EDIT_LINE.fill(script=r"s/\r*$//", path=line.path),
            )
            yield Fault(CERTAIN, line.path, title, (inquiry.fact(why, line.source),), inquiry.on_node(step))


@per_inquiry
def service_lines(inquiry: Inquiry) -> list[ConfigLine]:
    """Return the lines of the resource's configuration files.

    A file is the resource's if its messages or parameters name the file or another in its folder, or if the path has
    the service's name.  If there is no such file, and no other resource has failed, all files count.
    """
    files = config_files(inquiry.data, inquiry.node)
    if not files or not inquiry.resource:
        return []
    is_only_failed_resource = len(failures_of_resource(inquiry.data, inquiry.resource)) == len(failures(inquiry.data))
    named = {*text.paths for text in (*inquiry.messages, *inquiry.context)}
    folders = {posixpath.dirname(path) for path in named if path in files} - SHARED_FOLDERS
    service_files = {
        path
        for path in files
        if is_below(path, *folders)
        or path in named
        or any(matches_program_name(part, inquiry.service_names) for part in path.split("/"))
    }
    service_files -= _other_instances_files(inquiry, service_files) - named
    if not service_files and is_only_failed_resource:
        service_files = set(files)
    return [*file.lines for path, file in files.items() if path in service_files]


def config_line_parts(inquiry: Inquiry, line: ConfigLine) -> Iterator[Part]:
    """Yield a part that quotes a line, or shows how it differs on a node where the resource has not failed."""
    for peer in inquiry.peers:
        for difference in inquiry.evidence.differing_lines(inquiry.node, peer).get(line.path, ()):
            if difference.local == line:
                yield line_difference_part(inquiry, peer, difference)
                return
    yield inquiry.fact(Phrase('Line {line} of {path} is "{text}".', **_line_placeholders(line)), line.source)


def line_number_text(line: ConfigLine) -> int | Phrase:
    """Return the number of a line, and how it is counted if that is not the usual way."""
    return line.number or Phrase("{number} (not counting comments and empty lines)", number=line.rank)


def _line_placeholders(line: ConfigLine) -> dict[str, object]:
    return {"line": line_number_text(line), "path": line.path, "text": shortened(line.text)}


def _peer_difference_faults(inquiry: Inquiry, paths: set[str]) -> Iterator[Fault]:
    """Report the files with other lines than on a node where the resource has run, first the lines that a message names."""
    if not paths:
        return
    past_nodes = {run.node for run in run_intervals_of(inquiry.data, inquiry.resource)}
    peer = next((peer for peer in inquiry.peers if peer in past_nodes), None)
    if peer is None:
        return
    differences = inquiry.evidence.differing_lines(inquiry.node, peer)
    for path in sorted(paths):
        status = status_of(inquiry.data, inquiry.node, path)
        file_differences = differences.get(path, [])
        if file_differences and not (status and inquiry.is_unchanged(status)):
            yield _differing_file_fault(inquiry, path, peer, file_differences)


def _differing_file_fault(inquiry: Inquiry, path: str, peer: str, differences: Sequence[LineDifference]) -> Fault:
    named = [difference for difference in differences if _is_difference_mentioned(inquiry, difference)]
    reported = (named or differences)[:MAX_QUOTED_LINES]
    parts = tuple(line_difference_part(inquiry, peer, difference) for difference in reported)
    if named or len(differences) == 1:
        title = _difference_title(reported[0], inquiry.node, peer)
        if reported[0].local and not reported[0].other:
            parts = (parts[0]._replace(addition=""), *parts[1:])
    else:
        title = Phrase("{path} differs from that of {peer}", path=path, peer=peer)
    fix = tuple(_match_peer_step(inquiry, peer, difference) for difference in reported)
    if len(named) == 1 and is_cured_by_copy(inquiry, peer, named[0]):
        fix = (step_to_replace_file(inquiry, peer, path).or_else(*fix),)
    # A message names the file, and has no error that is about anything but its content.
    is_rejected = any(path in message.paths and message.errors <= {*CONTENT_ERRORS} for message in inquiry.messages)
    confidence = LIKELY if named or is_rejected else POSSIBLE
    return Fault(confidence, path, title, parts, fix, only_locates=not named)


def _is_difference_mentioned(inquiry: Inquiry, difference: LineDifference) -> bool:
    """Say whether a message mentions a differing line: its position, its key, or a word that differs between the nodes."""
    local, other = (set(_WORD.findall(line.text)) if line else set() for line in (difference.local, difference.other))
    line = difference.local or difference.other
    words = local ^ other
    if line:
        words.add(key_of(line))
    position = difference.local and (difference.path, difference.local.number)
    return any(
        position in message.lines
        or _has_line_number(message, difference.local)
        or any(_mentions(message, word) for word in words)
        for message in inquiry.messages
    )


def _has_line_number(message: Message, line: ConfigLine | None) -> bool:
    """Say whether a message that names no file has the number of a line."""
    number = _LINE_NUMBER.search(message.words)
    return bool(line and number and not message.paths and int(number[1]) == line.number)


def _mentions(message: Message, word: str) -> bool:
    """Say whether a message has a word of the configuration.

    A distinctive name also counts if it is spelt out, as "huge pages" for huge_pages.  An ordinary word counts only in
    quotes, or as a port.
    """
    if _DISTINCTIVE.match(word):
        variants = [word, word.replace("_", " ")]
        if "/" not in word and "." not in word:
            ending = " ".join(_NAME_PART.findall(word)[-2:]).lower()
            if " " in ending:
                variants.append(ending)
        return any(has_name(message.words, variant) for variant in variants)
    return word in (*_QUOTED.findall(message.words), *map(str, message.ports))


def _difference_title(difference: LineDifference, node: str, peer: str) -> Phrase:
    local, other = (line and shortened(line.text) for line in (difference.local, difference.other))
    words = {"path": difference.path, "own": local, "other": other, "node": node, "peer": peer}
    if local and other and len(local) + len(other) <= _LONGEST_PAIR:
        return Phrase('{path} has "{own}" instead of "{other}"', **words)
    if local:
        return Phrase('{path} has "{own}" on {node}, unlike on {peer}', **words)
    return Phrase('{path} lacks "{other}"', **words)


def line_difference_part(inquiry: Inquiry, peer: str, difference: LineDifference) -> Part:
    """Return the sentence about a line that two nodes have with other values, or that one of them lacks."""
    path, local, other = difference
    words = {"path": path, "node": inquiry.node, "peer": peer}
    sources = [line.source for line in (local, other) if line]
    if local and other:
        sentence = Phrase(
            '{path} has "{own}" on {node}, and "{other}" on {peer}.',
            own=shortened(local.text),
            other=shortened(other.text),
            **words,
        )
    else:
        if local:
            text, has, lacks = local.text, inquiry.node, peer
        else:
            text = other.text if other else ""
            has, lacks = peer, inquiry.node
        sentence = Phrase(
            '{path} has "{text}" on {node}, but not on {peer}.', path=path, text=shortened(text), node=has, peer=lacks
        )
    return inquiry.difference(sentence, *sources)


def _match_peer_step(inquiry: Inquiry, peer: str, difference: LineDifference) -> Step:
    path, local, other = difference
    words = {
        "path": path,
        "node": inquiry.node,
        "peer": peer,
        "line": local and line_number_text(local),
        "text": other and shortened(other.text),
    }
    if local and other:
        return Step(Phrase('Change line {line} of {path} on {node} to "{text}", as on {peer}.', **words))
    if local:
        return Step(Phrase("Remove line {line} of {path} on {node}, unless that node needs it.", **words))
    return Step(Phrase('Add "{text}" to {path} on {node}, as on {peer}.', **words))


def _positions(message: Message, lines: Sequence[ConfigLine]) -> list[tuple[str, int]]:
    """Return the (path, line number) pairs that a message points to.

    The message may give the file and the number separately, or only the file's base name.
    """
    if message.lines or not (number := _LINE_NUMBER.search(message.words)):
        return message.lines
    paths = {line.path for line in lines}
    named = [path for path in paths if posixpath.basename(path) in message.words]
    return [(named[0], int(number[1]))] if len(named) == 1 else []


def _rejected_line_fault(inquiry: Inquiry, message: Message, path: str, number: int) -> Fault | None:
    """Report the line of a configuration file that a message names."""
    is_data = not has_fixed_content(path) and not path.endswith(".conf")
    if is_data or is_below(path, *_PROGRAM_DIRECTORIES) or path.endswith(_SOURCE_CODE_SUFFIXES):
        return None
    if peer := node_that_accepts(inquiry, path):
        return Fault(LIKELY, path, "", (), (Step(leave_file_sentence(inquiry, path, peer)),), only_locates=True)
    file = config_files(inquiry.data, inquiry.node).get(path)
    line = _line_numbered(file.lines, number) if file else None
    status = status_of(inquiry.data, inquiry.node, path)
    if line is None or (status and may_be_rewritten(inquiry.trouble, status)):
        instruction = Phrase(
            "Correct line {line} of {path} on {node}. To see that line:", line=number, path=path, node=inquiry.node
        )
        fix = inquiry.on_node(Step.by_hand(instruction, repairs.SHOW_LINE.fill(line=str(number), path=path)))
        return Fault(LIKELY, path, "", (), fix)
    step = Step(
        Phrase('Correct line {line} of {path} on {node}: "{text}".', node=inquiry.node, **_line_placeholders(line))
    )
    title: str = Phrase('line {line} of {path} is "{text}"', **_line_placeholders(line))
    parts = tuple(config_line_parts(inquiry, line))
    words = _WORD.findall(line.text)
    is_shown = has_name(message.words, key_of(line)) or any(_mentions(message, word) for word in words)
    if not is_shown and _has_worked(inquiry, line):
        return None  # parsers often notice a mistake some lines later, or in the file that includes it
    if is_shown or line.text.startswith("***"):
        title = ""  # the message's own words are the better title
    return Fault(LIKELY, path, title, parts, (step,), only_locates=True)


def _line_numbered(lines: Iterable[ConfigLine], number: int) -> ConfigLine | None:
    for line in lines:
        if line.number == number:
            return line
    return None


def _has_worked(inquiry: Inquiry, line: ConfigLine) -> bool:
    """Say whether the service has started with a line, on this node or another."""
    data = inquiry.data
    status = status_of(data, inquiry.node, line.path)
    if status and inquiry.is_unchanged(status):
        return True
    for peer in inquiry.peers:
        file, status = config_files(data, peer).get(line.path), status_of(data, peer, line.path)
        is_proven = peer == inquiry.working_peer or (status and inquiry._replace(node=peer).is_unchanged(status))
        if file and is_proven and any(other.text == line.text for other in file.lines):
            return True
    return False


def _denied_page_fault(inquiry: Inquiry, lines: Sequence[ConfigLine]) -> Fault | None:
    """Report the access rule by which httpd denies the agent its status page."""
    if inquiry.trouble.agent_type != "apache":
        return None
    url = inquiry.parameters.get("statusurl") or local_status_url(lines) or ""
    rules = rules_against_agent(url, (message.words for message in inquiry.messages), lines)
    if not rules:
        return None
    words = {"node": inquiry.node, **_line_placeholders(rules[-1])}
    title = Phrase('httpd denies the agent its status page: {path} has "{text}"', **words)
    step = Step(Phrase('Add "Require local" after line {line} of {path} on {node}.', **words))
    parts = tuple(part for rule in rules[-MAX_QUOTED_LINES:] for part in config_line_parts(inquiry, rule))
    return Fault(LIKELY, rules[-1].path, title, parts, (step,))


def _mentioned_lines_fault(inquiry: Inquiry, lines: Sequence[ConfigLine]) -> Fault | None:
    """Return a fault for the few configuration lines that contain the subject of an error."""
    named = [line for line in lines if _has_error_subject(inquiry, line)]
    if not 0 < len(named) <= MAX_QUOTED_LINES:
        return None
    fix = (
        Step(
            Phrase(
                'Check line {line} of {path} on {node}, which matches the message: "{text}".',
                node=inquiry.node,
                **_line_placeholders(line),
            ),
            kind=StepKind.SEARCH,
        )
        for line in named
    )
    parts = tuple(part for line in named for part in config_line_parts(inquiry, line))
    return Fault(LIKELY, f"{named[0].path}:{named[0].number}", "", parts, tuple(fix), only_locates=True)


def _has_error_subject(inquiry: Inquiry, line: ConfigLine) -> bool:
    """Say whether a word in a configuration line is the subject of one of the messages."""
    for message in inquiry.messages:
        if _sets_other_path(line, message):
            continue
        for word in _WORD.findall(line.text):
            if _is_existing_path(inquiry, word) or word == line.path:
                continue
            if _is_error_subject(message, word) and not _is_only_include_glob(line, word, message):
                return True
    return False


def _sets_other_path(line: ConfigLine, message: Message) -> bool:
    """Say whether a line and a message both have paths, and none in common, as when the line is of another instance."""
    paths = [word for word in _WORD.findall(line.text) if word.startswith("/")]
    if not paths or not message.paths or line.path in message.paths:
        return False
    return not any(is_below(own, named) or is_below(named, own) for own in paths for named in message.paths)


def _is_only_include_glob(line: ConfigLine, folder: str, message: Message) -> bool:
    """Say whether a line has a pattern for the files of a folder, while a message is about just one of them."""
    pattern = f"{folder}/*"
    return pattern in line.text and pattern not in message.words and f"{folder}/" in message.words


def _is_error_subject(message: Message, word: str) -> bool:
    """Say whether a word is the subject of an error.

    Except for network and login errors, any distinctive word counts.
    """
    if message.errors & {*NETWORK_ERRORS, Error.LOGIN}:
        return word in subjects_of(message)
    return _mentions(message, word)


def _other_instances_files(inquiry: Inquiry, paths: set[str]) -> set[str]:
    """Return the files of the same software that belong to another instance than the resource runs."""
    parameter_paths = [value for value in inquiry.parameters.values() if value.startswith("/")]
    instance = inquiry.trouble.agent_type.partition("@")[2].removesuffix(".service")
    instance_files = {
        path for path in paths if is_below(path, *parameter_paths) or (instance and instance.replace("-", "/") in path)
    }
    names = set(map(posixpath.basename, instance_files))
    return {path for path in paths - instance_files if posixpath.basename(path) in names}


def _is_existing_path(inquiry: Inquiry, word: str) -> bool:
    """Say whether a word is a path that exists. An error about it concerns that file, not the line that names it."""
    if not word.startswith("/"):
        return False
    if any(f"{word}␍" in message.words for message in inquiry.messages):
        return False  # the service took a DOS line end for a part of the name
    # What the cluster mounts moves with the service, so the answer must be the same for all nodes.
    is_shared = is_below(word, *cluster_mounts(inquiry.data))
    node = inquiry.trouble.node if is_shared else None
    status = status_of(inquiry.data, node or inquiry.node, word)
    return status is not None and status.exists
