"""Writes the words that ha-report's collector writes, or its parsers and knowledge read, into the vocabulary of `share`.

python -m tools.vocabulary.of_ha_report

They include those of Heartbeat, of old Pacemakers and of programs that Debian does not have.  Examples and advice are not read.
"""

import ast
import re
import tomllib
import warnings
from collections.abc import Iterable, Iterator
from datetime import datetime
from itertools import product
from pathlib import Path
from re import _parser  # type: ignore[attr-defined]
from typing import Any
from zoneinfo import ZoneInfo, available_timezones

from collectors.redaction.settings import keywords
from collectors.redaction.vocabulary.words import OWN, PACKAGES, Vocabulary, lines_of
from tools.vocabulary.compounds import compounds_in
from tools.vocabulary.word_uses import GAP, WordUses, bound_line

ROOT = Path(__file__).resolve().parents[2]
HEAD = "# The words that ha-report writes into bundles or looks for in them; by tools/vocabulary/of_ha_report.py."
CODE = (
    "parsers collectors/node collectors/recorder collectors/watch ha_report/cluster ha_report/copies ha_report/diagnosis"
    " ha_report/evidence ha_report/files ha_report/history ha_report/knowledge ha_report/logs ha_report/placement"
    " ha_report/reading ha_report/commands/collect_*.py collectors/*.py"
).split()
# The keys of the knowledge base whose values are patterns for input, or names in it.
KEYS = frozenset(
    "agents anchor anchors apt arguments changed_by complaints local only options others program programs regex regexes"
    " services shared similar system_log unit unless usual words writable yum zypper".split()
)
# Parts of pseudonyms, releases of distributions, and words of tables that the packages put together at run time.
OTHER_WORDS = (
    "example invalid iqn org rsc buster bullseye bookworm trixie bionic focal jammy noble"
    " True False None Yes No Ethernet Swap Copyright CLS NI SHR DHCPACK DHCPREQUEST haclust Apache ed25519 ED25519 WAS6"
    # The kernel's threads, which only its own texts name.
    " kworker kthreadd ksoftirqd kswapd kcompactd khugepaged khungtaskd kauditd kdevtmpfs kblockd kintegrityd kthrotld ksmd"
    " kstrp kmpathd kdmflush cpuhp watchdogd oom_reaper rcu_sched rcu_preempt rcu_gp rcu_par_gp xfsaild jbd2"
).split()
# The C library's errors that begin with a word that is also a name.  Pacemaker Remote reports a wrong key with the last.
ERROR_TEXTS = ("Key has expired", "Key has been revoked", "Key was rejected by service")
MONTHS = "January February March April May June July August September October November December".split()
DAYS = "Monday Tuesday Wednesday Thursday Friday Saturday Sunday".split()
_SIGN_OF_REGEX = re.compile(r"\(\?|\\[bdsSwW.(\[]|\w\|\w|\[\w\w\]|\w\?|\.[*+]")
_PHRASE = re.compile(r"[a-z]+ [a-z]")
_MAX_SAMPLES = 64
_MAX_LETTERS = 3  # of a class such as [Ss]


def main() -> None:
    """Write the vocabulary."""
    packages, uses = Vocabulary(), WordUses()
    packages.read(lines_of(PACKAGES))
    samples = {sample for text in {*_code_texts(), *_knowledge_texts()} for sample in samples_of(text)}
    uses.add(samples | {sample.capitalize() for sample in samples if _PHRASE.match(sample)})  # many ignore the case
    uses.add([*keywords.vocabulary(), *OTHER_WORDS, *ERROR_TEXTS, *_times(), *_access_letters()])
    lines = [line for word in sorted(uses.counts) if len(word) > 1 for line in _lines_of(word, uses, packages)]
    compounds = compounds_in((sample.replace(" 0 ", "0") for sample in samples), with_numbers=True)
    compounds |= compounds_in([*keywords.vocabulary(), *OTHER_WORDS, *available_timezones()], with_numbers=True)
    OWN.write_text("\n".join([HEAD, *lines, *sorted(compounds), ""]), "utf-8")


def _lines_of(word: str, uses: WordUses, packages: Vocabulary) -> Iterator[str]:
    """Yield the line for `word`, which is free only if it has to be: because a parser needs it without any neighbour."""
    is_needed_alone = word in uses.alone and not any(word in (name, name[:3]) for name in (*MONTHS, *DAYS))
    if word in packages.free or is_needed_alone:
        yield word
    else:
        yield from bound_line(word, *uses.neighbours(word))


def _times() -> Iterator[str]:
    for month, day in product(MONTHS, DAYS):
        yield from (f"{day[:3]} {month[:3]} 0", f"0 {day[:3]} 0 {month[:3]}", f"{day} {month} 0", f"{day} 0 {month}")
    for name in available_timezones():
        yield name
        for month in (1, 7):
            yield datetime(2020, month, 1, tzinfo=ZoneInfo(name)).tzname() or ""


def _access_letters() -> Iterator[str]:
    """Yield each word that need_tests.sh can make of the tests that a path passes, such as "edsrwx"."""
    for letters in product(("d", "S", ""), *((letter, "") for letter in "srwx")):
        yield "e" + "".join(letters)


def _code_texts() -> Iterator[str]:
    for place in (path for pattern in CODE for path in ROOT.glob(pattern)):
        for path in (place, *place.rglob("*")):
            if path.suffix == ".py":
                texts = _strings_in(ast.parse(path.read_text("utf-8")))
                is_prose = path.is_relative_to(ROOT / "ha_report/diagnosis")  # mostly the words of findings
                yield from (text for text in texts if not is_prose or " " in text or _SIGN_OF_REGEX.search(text))
            elif path.suffix == ".sh":
                yield from (re.sub(r"(?:^|\s)#.*", "", line) for line in path.read_text("utf-8").splitlines())


def _strings_in(node: ast.AST) -> Iterator[str]:
    """Yield the strings of the code below `node`, except docstrings, the names of members, and the sentences of reports."""
    match node:
        case ast.Expr(ast.Constant()) | ast.Call(ast.Name("Phrase")) | ast.ClassDef(bases=[*_, ast.Name("Enum")]):
            return
        case ast.Call(ast.Attribute(ast.Constant(str(words)), "split"), []):
            yield from words.split()
        case ast.Constant(str(text)):
            yield text
        case ast.Constant(bytes(text)):
            yield text.decode("utf-8", "ignore")
        case ast.JoinedStr(parts):
            yield "".join(str(part.value) if isinstance(part, ast.Constant) else GAP for part in parts)
        case _:
            for child in ast.iter_child_nodes(node):
                yield from _strings_in(child)


def _knowledge_texts() -> Iterator[str]:
    data = ROOT / "ha_report/knowledge/data"
    for path in data.rglob("*.toml"):
        yield from _values_in(tomllib.loads(path.read_text("utf-8")), is_wanted=path.name == "event_parts.toml")
    yield from (line for line in (data / "agent_parameters.txt").read_text("utf-8").splitlines() if line[:1] != "#")


def _values_in(value: object, *, is_wanted: bool) -> Iterator[str]:
    if isinstance(value, dict):
        for key, member in value.items():
            yield from _values_in(member, is_wanted=is_wanted or key in KEYS or key == "parts")
    elif isinstance(value, list):
        for member in value:
            yield from _values_in(member, is_wanted=is_wanted)
    elif is_wanted and isinstance(value, str):
        yield value


def samples_of(text: str) -> list[str]:
    """Return texts that between them have every word of `text`, which may be a regex."""
    if not _SIGN_OF_REGEX.search(text):
        return [text]
    try:
        with warnings.catch_warnings(action="ignore"):
            return _of_sequence(_parser.parse(re.sub(r"\{[A-Z_]+\}", GAP, text)))
    except re.error:  # only a part of one
        return [re.sub(r"\\\w|\(\?P<\w+>", GAP, text)]


def _of_sequence(items: Iterable[tuple[Any, Any]]) -> list[str]:
    texts = [""]
    for kind, arguments in items:
        ends = _of_item(kind.name, arguments)
        if len(texts) * len(ends) <= _MAX_SAMPLES:
            texts = [text + end for text, end in product(texts, ends)]
        else:  # each end follows each distinct last word
            last_words = {text.rpartition(" ")[2]: text for text in texts}
            texts = [text + ends[0] for text in texts] + [
                text + end for text in last_words.values() for end in ends[1:]
            ]
            texts = texts[: _MAX_SAMPLES**2]
    return texts


def _of_item(kind: str, arguments: Any) -> list[str]:
    if kind == "LITERAL":
        return [chr(arguments)]
    if kind == "BRANCH":
        return [text for branch in arguments[1] for text in _of_sequence(branch)]
    if kind in ("SUBPATTERN", "ASSERT", "ASSERT_NOT"):
        texts = _of_sequence(arguments[-1])
        return texts if kind == "SUBPATTERN" else ["", *(f"{GAP}{text}{GAP}" for text in texts)]
    if kind.endswith("REPEAT"):
        return _of_sequence(arguments[2]) + ([""] if arguments[:2] == (0, 1) else [])
    if kind == "IN" and len(arguments) <= _MAX_LETTERS and all(member.name == "LITERAL" for member, _ in arguments):
        return [chr(code) for _, code in arguments]
    if kind == "IN" and str(arguments[0][1]) in ("CATEGORY_SPACE", "CATEGORY_DIGIT"):
        return [" " if str(arguments[0][1]) == "CATEGORY_SPACE" else " 0 "]
    return [" "] if kind == "AT" else [GAP]


if __name__ == "__main__":
    main()
