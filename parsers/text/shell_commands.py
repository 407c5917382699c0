"""Splits a command line as a shell does, and finds the commands behind sudo, ssh, watch and the like.  Nothing is run."""

import shlex
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile

_SEPARATORS = (";", "&&", "||", "&")
_KEYWORDS = ("do", "then", "else", "{", "!")
# The programs that run their arguments, each with its short options that take a value.
_WRAPPERS = {
    "sudo": "ugpChDRT",
    "env": "uC",
    "time": "fo",
    "timeout": "sk",
    "nice": "n",
    "nohup": "",
    "setsid": "",
    "watch": "n",
    "ssh": "BbcDEeFIiJLlmOoPpQRSWw",
}
_SHELLS = ("sh", "bash", "su")
_ASSIGNMENT = lazy_compile(r"[A-Za-z_]\w*=.*")
_OTHER_CIB = ("CIB_file=", "CIB_shadow=")  # with these, a tool leaves the cluster alone
_HIDDEN_OUTPUT = lazy_compile(r"(?<!\S)(?:[12&]?> ?/dev/null|2>&1)(?![^\s;|&'\"])")
_NEEDS_QUOTES = lazy_compile(r"[\s'\"\\]|^$")
_MAX_DEPTH = 5  # of commands within commands
PREFIXES = (*_WRAPPERS, "LC_ALL", "LANG")  # the first words behind which a command may stand

Words = list[str]


class Pipeline(NamedTuple):
    """The commands that `|` joins, or a single one, each without its wrappers."""

    commands: list[Words]
    host: str | None = None  # if ssh runs it elsewhere
    user: str | None = None


def pipelines_in(line: str, depth: int = 0) -> list[Pipeline]:
    """Return the pipelines of a command `line` in order; `depth` counts the commands around that line."""
    pipelines: list[Pipeline] = []
    for commands in _split(_words_in(_HIDDEN_OUTPUT.sub("", line))):
        inner = [_unwrapped(words, depth) for words in commands]
        pipelines += [*own[:-1] for own in inner]
        if joined := [own[-1] for own in inner if own]:
            remote = next((pipeline for pipeline in joined if pipeline.host), joined[0])
            pipelines.append(remote._replace(commands=[*pipeline.commands for pipeline in joined]))
    return pipelines


def text_of(words: Sequence[str]) -> str:
    """Return `words` as a command line, quoted only where a word would otherwise fall apart."""
    return " ".join(shlex.quote(word) if _NEEDS_QUOTES.search(word) else word for word in words)


def _words_in(line: str) -> Words:
    """Return the words and operators of `line` up to a comment.  An open quote is taken for an apostrophe."""
    try:
        words = list(_lexer(line))
    except ValueError:
        words = list(_lexer(line, quotes="", escape=""))
    comments = (position for position, word in enumerate(words) if position and word.startswith(("#", "//")))
    return words[: next(comments, None)]


def _lexer(line: str, quotes: str = "'\"", escape: str = "\\") -> shlex.shlex:
    lexer = shlex.shlex(line, posix=True, punctuation_chars=";&|")
    lexer.whitespace_split, lexer.commenters, lexer.quotes, lexer.escape = True, "", quotes, escape
    return lexer


def _split(words: Words) -> Iterator[list[Words]]:
    """Yield the commands of each pipeline in `words`.  An operator within `$(...)` or backticks separates nothing."""
    commands: list[Words] = [[]]
    open_parentheses = backticks = 0
    for word in words:
        is_substituted = open_parentheses > 0 or backticks % 2
        if word in _SEPARATORS and not is_substituted:
            yield commands
            commands = [[]]
        elif word in ("|", "|&") and not is_substituted:
            commands.append([])
        else:
            commands[-1].append(word)
            open_parentheses = max(open_parentheses + word.count("$(") - word.count(")"), 0)
            backticks += word.count("`")
    yield commands


def _unwrapped(words: Words, depth: int) -> list[Pipeline]:
    """Return what the command in `words` runs: itself, or what its wrappers are given."""
    position = 0
    while position < len(words) and (words[position] in _KEYWORDS or _ASSIGNMENT.fullmatch(words[position])):
        if words[position].startswith(_OTHER_CIB):
            return []
        position += 1
    if position == len(words):
        return []
    program, *arguments = words = words[position:]
    if depth < _MAX_DEPTH and program in _SHELLS and "-c" in arguments[:-1]:
        return pipelines_in(arguments[arguments.index("-c") + 1], depth + 1)
    if depth >= _MAX_DEPTH or program not in _WRAPPERS:
        return [Pipeline([words])]
    operands = _operands(arguments, _WRAPPERS[program])
    if program == "ssh":
        return _remote_pipelines(operands, depth) or [Pipeline([words])]
    if program == "watch" and len(operands) == 1:
        return pipelines_in(operands[0], depth + 1)
    return _unwrapped(operands[1:] if program == "timeout" else operands, depth + 1) or [Pipeline([words])]


def _remote_pipelines(operands: Words, depth: int) -> list[Pipeline]:
    """Return what ssh runs on the host in `operands`.  The shell there reads the joined words anew."""
    user, _, host = next(iter(operands), "").rpartition("@")
    pipelines = pipelines_in(" ".join(_operands(operands[1:], _WRAPPERS["ssh"])), depth + 1)
    return [each if each.host else each._replace(host=host, user=user or None) for each in pipelines]


def _operands(arguments: Words, letters_with_value: str) -> Words:
    """Return `arguments` from the first one that is neither an option nor the value of one."""
    position = 0
    while position < len(arguments) and (option := arguments[position]).startswith("-"):
        is_short_with_value = option[1:].isalpha() and option[-1] in letters_with_value
        position += 2 if is_short_with_value or option in ("--interval", "--user") else 1
    return arguments[position:]
