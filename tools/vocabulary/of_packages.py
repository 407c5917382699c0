"""Writes the words of Debian's packages into the vocabulary of `share`.

python -m tools.vocabulary.of_packages DIRECTORY

It needs Debian with binutils and git.  The packages are installed in DIRECTORY, which takes 1 GB, and not on the system.
"""

import re
import sys
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import cache
from itertools import pairwise
from pathlib import Path

from collectors.redaction.vocabulary.words import COMPOUNDS, NUMBER, PACKAGES, START, Vocabulary
from tools.vocabulary.compounds import compounds_in
from tools.vocabulary.package_texts import CLUSTER, PROJECTS, install, texts_of
from tools.vocabulary.source_texts import SOURCES, source_texts
from tools.vocabulary.word_uses import WordUses, bound_line

HEAD = "# The words of the packages that README.md lists; by tools/vocabulary/of_packages.py."
# An English word or a short one is free if this many projects use it; one of the cluster's counts twice.
MIN_PROJECTS, MIN_PROJECTS_OF_NAMES = 7, 16
SHORT, LONG = 3, 7  # letters
# A word and a number make the name of a host, or a password.  So only these projects, which log such names, add any.
_WITH_NUMBERED_NAMES = ("pacemaker", "corosync", "heartbeat", "drbd", "systemd")
_NO_NOUN = re.compile(r"[a-z]{3,}(?:[^e]ed|lly|tly|ely|sly|[ai]bly|izes?|if(?:y|ies))")
_RARELY_A_NAME = re.compile(r"[a-z]{3,}(?:ing|ly|[ai]ble|ous|[st]ion)")
# Any name can stand beside these.
_WEAK = frozenset(
    "a an and are as at be by for from has in is it not of on or s the this to was with user host name database project".split()
)
_TERM = re.compile(r"[A-Za-z]{2,40}|[A-Za-z]{1,12}\d{1,4}(?:[A-Za-z]{1,12}\d?)?|\d{1,4}[A-Za-z]{1,6}")
_FUNCTION = re.compile(r"[a-z]+(?:_+[a-z]+){2,}")  # Pacemaker logs the names of its functions
_HEXADECIMAL = re.compile(r"(?i)(?:0?x)?[0-9a-f]*\d[0-9a-f]*")


class Dictionary:
    """Tells which of the software's words are also English words or names.  None of its own words is listed."""

    def __init__(self, root: Path) -> None:
        entries = (root / "usr/share/dict/american-english").read_text("utf-8").split()
        self.words = {entry.lower() for entry in entries}
        self.names = {entry.lower() for entry in entries if entry.istitle()}


def main(folder: Path) -> None:
    """Install the packages in `folder`, and write the vocabulary."""
    folder.mkdir(exist_ok=True)
    texts = {
        project: {text for package in packages.split() for text in texts_of(install(package, folder))}
        for project, packages in PROJECTS.items()
    }
    for project in SOURCES:
        texts[project].update(source_texts(project, folder))
    lines = [*vocabulary_lines(texts, Dictionary(install("wamerican", folder)))]
    PACKAGES.write_text("\n".join([HEAD, *lines, ""]), "utf-8")
    COMPOUNDS.write_text("\n".join([HEAD, *compound_lines(texts, lines), ""]), "utf-8")


def compound_lines(texts_by_project: Mapping[str, Collection[str]], word_lines: Sequence[str]) -> list[str]:
    """Return the lines for the compounds in `texts_by_project`.  One that has a word which never stays needs none."""
    vocabulary, lines = Vocabulary(), set[str]()
    vocabulary.read(word_lines)
    for project, texts in texts_by_project.items():
        lines |= compounds_in(texts, with_numbers=project in _WITH_NUMBERED_NAMES)
    may_keep = cache(lambda word: len(word) == 1 or "0" in word or vocabulary.may_keep(word))
    return sorted(line for line in lines if all(map(may_keep, re.findall(r"[^\W_]+", line))))


def vocabulary_lines(texts_by_project: Mapping[str, Collection[str]], dictionary: Dictionary) -> Iterator[str]:
    """Yield the lines for the words in `texts_by_project`."""
    uses, users = WordUses(), defaultdict[str, set[str]](set)
    for project, texts in texts_by_project.items():
        for word in uses.add(texts):
            users[word].add(project)
    for package in re.split(r"[\W_]+", " ".join(PROJECTS.values())):
        users[package] |= CLUSTER.keys()
    words = {word for word in users if _TERM.fullmatch(word) and not _HEXADECIMAL.fullmatch(word)}
    words |= {word.capitalize() for word in words if word in dictionary.words and _is_free(word, users, dictionary)}
    in_functions = _neighbours_in_functions(texts_by_project.get("pacemaker", ()))
    for word in sorted(words):
        is_free, is_name = _is_free(word, users, dictionary), word.lower() in dictionary.names
        if is_free:
            yield word
        if not is_free or (is_name and word.islower()):  # a bundle can have a login of that name
            before, after = uses.neighbours(word)
            if is_name or not word.istitle():
                weak = _WEAK | ({NUMBER} if is_name else set())
                before, after = before - weak, after - weak
            before |= in_functions[word]
            if word.istitle() and not is_name and _is_free(word.lower(), users, dictionary):
                before.add(START)
            yield from bound_line(word, before, after)


def _neighbours_in_functions(texts: Iterable[str]) -> defaultdict[str, set[str]]:
    """Return the weak neighbours before each word of the functions among `texts`, with their underscores."""
    neighbours = defaultdict[str, set[str]](set)
    for function in filter(_FUNCTION.fullmatch, texts):
        for before, word in pairwise(function.split("_")):
            if before in _WEAK:
                neighbours[word].add(f"{before}_")
    return neighbours


def _is_free(word: str, users: Mapping[str, set[str]], dictionary: Dictionary) -> bool:
    """Return whether `word` is no likely name or password; `users` has the projects that use each word."""
    lower = word.lower()
    projects, of_lower = users.get(word, set()), users.get(lower, set())
    weight, weight_of_lower = (len(each) + len(each & CLUSTER.keys()) for each in (projects, of_lower))
    if lower in dictionary.names:
        return not word.istitle() and weight >= MIN_PROJECTS_OF_NAMES
    if lower in dictionary.words and len(word) > SHORT:
        weight = max(weight, weight_of_lower)
        if _NO_NOUN.fullmatch(lower) or (_RARELY_A_NAME.fullmatch(lower) and weight >= MIN_PROJECTS // 2):
            return True
        return not word.istitle() and weight >= MIN_PROJECTS
    is_of_cluster = len(word) <= SHORT and lower not in dictionary.words and projects & CLUSTER.keys()
    if is_of_cluster and not word.istitle() and min(weight, weight_of_lower) >= MIN_PROJECTS // 2:
        return True
    if len(word) <= SHORT:
        return weight >= MIN_PROJECTS and not (word.istitle() and lower in dictionary.words)
    if word.istitle() or word.isupper():  # a maker of hardware, for example
        return weight_of_lower > 1 or weight >= MIN_PROJECTS // 2
    is_of_hardware = projects == {"linux"} and word.islower()
    return weight > 1 or (len(word) >= LONG and word.isalpha() and not is_of_hardware)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
