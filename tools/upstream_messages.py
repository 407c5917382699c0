"""Lists the messages that upstream has reworded, so that our patterns no longer match them.

Each revision is compared with the one before it.  A pattern knows a message if that has the pattern's literal words.
If such a message is gone, the most similar new one is taken as its successor, and must be known, too.
The exit status is 1 if one is not, and 2 if the clone cannot be read.

With --releases, it lists instead which revisions have each known message.  It then fails if the last revision has
no message for a pattern that had one.
"""
# ruff: noqa: INP001, T201 - a script, no package

import argparse
import ast
import difflib
import io
import re
import subprocess
import sys
import tarfile
from bisect import bisect
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import cache, cached_property
from importlib import import_module
from itertools import accumulate, chain, groupby, islice, pairwise, product
from pathlib import Path
from typing import Any, NamedTuple

from ha_report.knowledge.base import built_in_symptoms, patterns
from ha_report.knowledge.toml_files import read_data_file

ROOT = Path(__file__).parent.parent
CODE_FOLDERS = ("ha_report", "parsers/logs")  # whose regexes may be for messages
REGEX_FUNCTIONS = ("lazy_compile", "compile", "search", "match", "fullmatch", "findall", "finditer", "search_log")
REGEX_PARSER = import_module("re._parser")
SOURCE_FILE = re.compile(r"(?:^|/)[^./]+(?:\.(?:c|h|py|sh|pl|pm|ocf))?(?:\.in)?$")
NOT_SHIPPED = re.compile(r"(?:^|/)(?:_?cts|tests?|docs?|documentation|man|po|xml|maint|rgmanager)/|regression")
STRING = re.compile(r'"((?:[^"\\\n]|\\.)*)"')
# Shell and Python also have single quotes, and an agent may pass the words of a message without any.
SCRIPT_STRING = re.compile(
    r"""(?:ocf_log \w+|ocf_exit_reason|logg\w+\.\w+\(|fail_usage\() *(?:'([^'\n]*)'|([A-Za-z][^"';|&\n]*)$)""",
    re.MULTILINE,
)
# What lies between two parts of one string: in C, perhaps with a macro; in a shell script, a continued line.
JOINT = re.compile(r'(?<!\\)"(?:\s|\\\n)+"|(?<!\\)"\s*(?P<macro>PRI\w+|[A-Z]+_[A-Z_\d]+)\s*(?:"|(?P<last>(?=,)))')
STRING_MACRO = re.compile(r'#\s*define\s+(\w+)[ \t]+(?:\\\n\s*)?"([^"\n]*)"')
LIBQB_MACROS = {"QB_XS": "|"}
CALL_LENGTH = 80  # characters before a string that show how it is used
DEBUG_CALL = re.compile(r"(?i)(?:trace|debug)\w*[(, ][^;\"]*$")
ALARM_CALL = re.compile(r"(?i)(?:warn|warning|err|error|crit|emerg|exit_reason)[(, ][^;\"]*$")
LONGEST_MESSAGE = 250  # characters; longer strings are help texts
VALUE = re.compile(r"%[-#0+]*[\d*]*(?:\.[\d*]+)?(?:hh?|ll?|z|j)?[a-zA-Z]|\$\{[^}]*\}|\$\([^)]*\)|\$[\w?*@]+|\{[\w.]*\}")
SAMPLE_VALUES = ("7", "web", "/srv/web", "web_start_0", "")
PHRASE = re.compile(r"[A-Za-z][\w' -]+\w")
GAP = "\0"  # stands for the variable part of a pattern
MOST_WORDINGS = 200  # of one pattern
FEWEST_LETTERS = 14  # that a pattern and a message must share; fewer are a coincidence
SHORTEST_PHRASE = 6  # letters; a known message has at least one such phrase of the pattern
LEAST_SIMILARITY = 0.6  # of the words of a message and its successor
CLOSE_SIMILARITY = 0.8  # from here on, no other new message can be the successor

Wording = frozenset[str]  # the literal phrases of one way through a regex


class Pattern:
    """One of our regexes.  Those with the same name may stand in for each other."""

    def __init__(self, name: str, regex: str, source: str = "") -> None:
        self.name, self.regex = name, regex
        self.files = {file_stem(path) for path in re.findall(r"\S+/[\w.-]+", source)}  # empty: not known

    @cached_property
    def wordings(self) -> set[Wording]:
        """The literal phrases of each alternative."""
        return {frozenset(PHRASE.findall(text)) for text in literal_texts(REGEX_PARSER.parse(self.regex))}

    @property
    def phrases(self) -> set[str]:
        """The literal phrases of all alternatives."""
        return {*wording for wording in self.wordings}

    def matches(self, message: str) -> bool:
        """Say whether the regex matches a format string once that has values."""
        return any(re.search(self.regex, with_values(message, sample)) for sample in SAMPLE_VALUES)

    def missing_phrases(self, message: str) -> Iterator[Wording]:
        """Yield what a message lacks of each wording of which it has the most.  Its values may supply the rest."""
        for wording in self.wordings:
            missing = frozenset(phrase for phrase in wording if phrase not in message)
            if letters(wording - missing) >= max(FEWEST_LETTERS, 2 * letters(missing)):
                yield missing

    def may_know(self, text: str) -> bool:
        """Say whether a text has most of the pattern's literal words."""
        return next(self.missing_phrases(text), None) is not None

    def knows(self, message: str) -> bool:
        """Say whether the regex matches a message, or its literal words make up most of it."""
        if not self.may_know(message):
            return False
        shared = max(letters(phrase for phrase in wording if phrase in message) for wording in self.wordings)
        return self.matches(message) or 2 * shared > letters(words_of(message))


class PatternInCode(Pattern):
    """A regex of a module.  Nothing says which program it is for, so similar words are not enough."""

    def knows(self, message: str) -> bool:
        """Say whether the regex matches a message."""
        return self.may_know(message) and self.matches(message)


class Origin(NamedTuple):
    """Where a message is logged, and whether as a warning or an error."""

    path: str
    is_alarm: bool


class Loss(NamedTuple):
    """A message that a pattern knew, and that the next revision lacks."""

    pattern: str
    message: str
    successor: str | None


def letters(phrases: Iterable[str]) -> int:
    """Return the total length of the phrases."""
    return sum(map(len, phrases))


@cache
def words_of(message: str) -> list[str]:
    """Return the words of a format string, without its values."""
    return re.findall(r"[a-z]+", VALUE.sub(" ", message).lower())


def file_stem(path: str) -> str:
    """Return the name of a file without its directory and suffixes."""
    return path.rpartition("/")[2].partition(".")[0]


def with_values(message: str, sample: str) -> str:
    """Fill in a format string: a number where it asks for one, and `sample` elsewhere."""
    return VALUE.sub(lambda value: "7" if value[0][0] == "%" and value[0][-1] != "s" else sample, message)


def literal_texts(parsed: Iterable[tuple[Any, Any]]) -> list[str]:
    """Return the text of each way through a parsed regex, with a gap for whatever is not literal."""
    choices = [choices_at(str(operator), argument) for operator, argument in parsed]
    return ["".join(way) for way in islice(product(*choices), MOST_WORDINGS)]


def choices_at(operator: str, argument: Any) -> list[str]:
    """Return the texts that one element of a regex can require."""
    if operator == "LITERAL":
        return [chr(argument)]
    if operator == "SUBPATTERN":
        return literal_texts(argument[-1])
    if operator == "BRANCH":
        return [text for branch in argument[1] for text in literal_texts(branch)]
    return [GAP]


def our_patterns() -> Iterator[Pattern]:
    """Yield the regexes of events, symptoms, their candidates, harmless messages, and the code."""
    for event in patterns():
        yield Pattern(f"event {event.kind}", event.regex)
    for symptom in built_in_symptoms():
        if symptom.regex and not symptom.error_class:  # a class of errors belongs to no program
            yield Pattern(f"symptom {symptom.id}", symptom.regex, symptom.source)
            for candidate in symptom.candidates:
                if candidate.words and symptom.pattern.search(candidate.example):
                    yield Pattern(
                        f"symptom {symptom.id} ({candidate.say or candidate.example})", candidate.words, symptom.source
                    )
    for regex in read_data_file("harmless.toml")["regexes"]:
        yield Pattern(f"harmless /{regex}/", regex)
    for folder in CODE_FOLDERS:
        for path in sorted((ROOT / folder).rglob("*.py")):
            yield from patterns_in_code(path)


def patterns_in_code(path: Path) -> Iterator[Pattern]:
    """Yield the regexes that a module compiles or searches with, as rules and probes do."""
    source = path.read_text()
    if "lazy_compile" not in source and "import re\n" not in source and "search_log" not in source:
        return
    for call in ast.walk(ast.parse(source)):
        if isinstance(call, ast.Call) and call.args and ast.unparse(call.func).rpartition(".")[2] in REGEX_FUNCTIONS:
            regex = regex_in(call.args[0])
            if " " in regex and is_valid(regex):
                yield PatternInCode(f"code {path.relative_to(ROOT)}:{call.lineno}", regex)


def regex_in(expression: ast.expr) -> str:
    """Return the regex that `expression` spells.  Whatever the code inserts stands for any text."""
    match expression:
        case ast.Constant(value=str(text)):
            return text
        case ast.JoinedStr(values=parts):
            return "".join(map(regex_in, parts))
    return "(?:.*?)"


def is_valid(regex: str) -> bool:
    """Say whether `regex` compiles, which it may not if the code inserts a part of its syntax."""
    try:
        re.compile(regex)
    except re.PatternError:
        return False
    return True


def sources_at(clone: str, revision: str) -> Iterator[tuple[str, str]]:
    """Yield the path and the text of each source file of a revision."""
    command = ["git", "-C", clone, "archive", "--end-of-options", revision]
    archive = subprocess.run(command, check=True, capture_output=True).stdout  # noqa: S603
    with tarfile.open(fileobj=io.BytesIO(archive)) as files:
        for member in files:
            is_source = member.isfile() and SOURCE_FILE.search(member.name) and not NOT_SHIPPED.search(member.name)
            if is_source and (file := files.extractfile(member)):
                yield member.name, file.read().decode("utf-8", "replace")


def messages_at(clone: str, revision: str) -> dict[str, Origin]:
    """Return the strings of a revision that may be logged, each with its file."""
    sources = dict(sources_at(clone, revision))
    macros = LIBQB_MACROS | {name: value for text in sources.values() for name, value in STRING_MACRO.findall(text)}

    def inserted(joint: re.Match[str]) -> str:
        name = joint["macro"]
        if name is None:
            return ""
        value = "d" if name.startswith("PRI") else macros.get(name, "%s")
        if value.endswith("%"):  # the macro goes on with one of inttypes.h
            value += "d"
        return value if joint["last"] is None else f'{value}"'

    messages = {}
    for path, source in sources.items():
        text = JOINT.sub(inserted, source)
        for string in chain(STRING.finditer(text), SCRIPT_STRING.finditer(text)):
            group = string.lastindex or 0
            words, start = string[group], string.start(group) - 1
            if " " not in words or len(words) > LONGEST_MESSAGE:
                continue
            call = text[max(0, start - CALL_LENGTH) : start] + " "
            if not DEBUG_CALL.search(call):
                message = words.replace('\\"', '"').removesuffix("\\n")
                messages[message] = Origin(path, bool(ALARM_CALL.search(call)))
    return messages


def most_similar(message: str, added: Iterable[str], least: float) -> str | None:
    """Return the new message whose words are the most similar, if they are more so than `least`."""
    matcher, best = difflib.SequenceMatcher(b=words_of(message)), None
    for other in added:
        matcher.set_seq1(words_of(other))
        if matcher.quick_ratio() > least and matcher.ratio() > least:
            best, least = other, matcher.ratio()
    return best


def knows_as_well(family: Sequence[Pattern], message: str, successor: str) -> bool:
    """Say whether patterns of one name know a successor as well as they knew the message."""
    if any(pattern.matches(successor) for pattern in family):
        return True
    if any(pattern.matches(message) for pattern in family):
        return False
    excused = min((missing for pattern in family for missing in pattern.missing_phrases(message)), key=letters)
    return any(missing <= excused for pattern in family for missing in pattern.missing_phrases(successor))


def losses(name: str, family: Sequence[Pattern], removed: Sequence[str], added: Collection[str]) -> Iterator[Loss]:
    """Yield the removed messages that patterns of one name knew, unless they know the successor."""
    all_removed = "\n".join(removed)
    affected = [pattern for pattern in family if pattern.may_know(all_removed)]
    for message in removed:
        if not any(pattern.knows(message) for pattern in affected):
            continue
        if successor := most_similar(message, added, CLOSE_SIMILARITY):
            if not knows_as_well(family, message, successor):
                yield Loss(name, message, successor)
        elif not any(pattern.knows(other) for pattern in family for other in added):
            yield Loss(name, message, most_similar(message, added, LEAST_SIMILARITY))


def families_for(paths: Iterable[str]) -> dict[str, list[Pattern]]:
    """Group our patterns by name, without those whose source is a file of another program."""
    stems = set(map(file_stem, paths))
    families = defaultdict(list)
    for pattern in our_patterns():
        if not pattern.files or pattern.files & stems:
            families[pattern.name].append(pattern)
    return families


def unknown_alarms(messages: dict[str, Origin], ours: Iterable[Pattern]) -> list[str]:
    """Return the warnings and errors that no pattern knows.  One of them may have replaced a known one in its caller."""
    alarms = [message for message, origin in messages.items() if origin.is_alarm]
    all_alarms = "\n".join(alarms)
    candidates = [pattern for pattern in ours if pattern.may_know(all_alarms)]
    return [message for message in alarms if not any(pattern.knows(message) for pattern in candidates)]


def report(clone: str, revisions: Sequence[str], *, with_new: bool) -> bool:
    """Print the losses from each revision to the next.  Return whether a message was reworded."""
    messages = {revision: messages_at(clone, revision) for revision in revisions}
    families = families_for(origin.path for each in messages.values() for origin in each.values())
    is_reworded = False
    for (_, old), (revision, new) in pairwise(messages.items()):
        removed = [message for message in old if message not in new]
        added = {message: origin for message, origin in new.items() if message not in old}
        for loss in (loss for name, family in families.items() for loss in losses(name, family, removed, added)):
            print(f"{revision}: {loss.pattern}: {'reworded' if loss.successor else 'gone'}")
            print(f"  - {loss.message}  ({old[loss.message].path})")
            if loss.successor:
                print(f"  + {loss.successor}  ({new[loss.successor].path})")
                is_reworded = True
        if with_new:
            for message in unknown_alarms(added, chain(*families.values())):
                print(f"{revision}: new: {message}  ({new[message].path})")
    return is_reworded


class MessageIndex:
    """Finds the messages that a pattern knows, without trying each."""

    def __init__(self, messages: Iterable[str]) -> None:
        self.messages = list(messages)
        self.text = "\n".join(self.messages)
        self.ends = list(accumulate(len(message) + 1 for message in self.messages))

    def known_by(self, pattern: Pattern) -> set[str]:
        """Return the messages that `pattern` knows."""
        phrases = (phrase for phrase in pattern.phrases if len(phrase) >= SHORTEST_PHRASE)
        candidates = {*self.containing(phrase) for phrase in phrases}
        return set(filter(pattern.knows, candidates))

    def containing(self, phrase: str) -> Iterator[str]:
        """Yield the messages that have `phrase`."""
        position = self.text.find(phrase)
        while position >= 0:
            index = bisect(self.ends, position)
            yield self.messages[index]
            position = self.text.find(phrase, self.ends[index])


def spans_with(message: str, messages: dict[str, dict[str, Origin]]) -> str:
    """Return the revisions that have `message`, as in "v1 to v3, v5"."""
    runs = (list(run) for has_it, run in groupby(messages, lambda each: message in messages[each]) if has_it)
    return ", ".join(f"{run[0]} to {run[-1]}" if len(run) > 1 else run[0] for run in runs)


def report_releases(clone: str, revisions: Sequence[str]) -> bool:
    """Print the revisions that have each known message.  Return whether the last has none for some pattern."""
    messages = {revision: messages_at(clone, revision) for revision in revisions}
    origins = {**each for each in messages.values()}
    index, is_any_gone = MessageIndex(origins), False
    for name, family in families_for(origin.path for origin in origins.values()).items():
        known = sorted({*index.known_by(pattern) for pattern in family})
        if not known:
            continue
        is_gone = not any(message in messages[revisions[-1]] for message in known)
        is_any_gone |= is_gone
        print(f"{name}: {'gone' if is_gone else 'current'}")
        for message in known:
            print(f"  {spans_with(message, messages)}: {message}  ({origins[message].path})")
    return is_any_gone


def main() -> int:
    """Run the check, and return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("clone", help="a git clone of Pacemaker, corosync, resource-agents or another program")
    parser.add_argument("known", help="a revision whose messages the patterns know")
    parser.add_argument("later", nargs="*", default=["HEAD"], help="later revisions, oldest first (default: HEAD)")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--new", action="store_true", help="also list new warnings and errors that no pattern knows")
    mode.add_argument("--releases", action="store_true", help="list the revisions that have each known message")
    arguments = parser.parse_args()
    revisions = [arguments.known, *arguments.later]
    try:
        if arguments.releases:
            return int(report_releases(arguments.clone, revisions))
        return int(report(arguments.clone, revisions, with_new=arguments.new))
    except subprocess.CalledProcessError as error:
        print(f"{arguments.clone}: {error.stderr.decode(errors='replace').strip()}", file=sys.stderr)
        return 2


if __name__ == "__main__":
    sys.exit(main())
