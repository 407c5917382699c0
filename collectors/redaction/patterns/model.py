"""Defines SecretPattern: a secret that is recognised by its format, or by the command that takes it.

Each pattern is self-contained and tested: the tests mask its `example`, which has the secret between « and ».
"""

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

# A command-line argument, quoted or not, that is not an option.
ARG = rb"""(?:"(?P<a>[^"\n]{1,400})"|'(?P<b>[^'\n]{1,400})'|(?P<c>[^\s"'|;&<>\\,\])-][^\s"'|;<>\],]{0,400}))"""
REST_OF_COMMAND = rb"[^\n|;]{0,1000}?"  # the rest of the command
UP_TO_NEXT_PROGRAM = (
    rb"(?:(?!ipmitool|snmp|ssh |curl )[^\n|;]){0,1000}?"  # the same, but stops at a program that this one runs
)
# All of its name, without backtracking: each shorter part would search the rest of the command again.
PROGRAM = rb"(?:[\w.-]{0,59}(?![\w.-])|[\w.-]{60})"
# Between an option and its argument: a space, or what a list of quoted words has; or nothing, as with mysql -pSECRET.
SEPARATE, EITHER = rb"[\"']?,?[ \t=]*[ \t=,]", rb"[\"']?,?[ \t=,]*"
ATTACHED = rb"""(?=[^\s-])(?!', ?'|", ?")"""  # the comma between the words of a list is no argument


class DecodedText(NamedTuple):
    """The plain form of an encoded passage."""

    text: bytes
    spans: list[tuple[int, int]]  # in the original, for each byte of `text`


@dataclass(eq=False, repr=False)  # each further method would be compiled at every start
class SecretPattern:
    """A kind of secret; the named groups of its regular expression are the secrets."""

    name: str  # in the manifest
    triggers: tuple[bytes, ...]  # literals at which the regex is tried; none may end inside a secret name
    regex: bytes  # matched where a trigger begins
    example: str
    needs: tuple[bytes, ...] = ()  # one of these must follow shortly after the trigger
    masks_everywhere: bool = True  # whether to mask the same value wherever it occurs
    narrow: Callable[[bytes, int, int], Iterable[tuple[int, int]]] | None = None  # finds the secrets within a group
    decode: Callable[[bytes, int, int], DecodedText] | None = None  # turns a group into a text to search for secrets
    encoding: str = "utf-8"  # of the texts that it is for

    @cached_property
    def pattern(self) -> re.Pattern[bytes]:
        """The regular expression, compiled when a trigger is first found: a report needs few of them."""
        return re.compile(self.regex, re.MULTILINE)

    @cached_property
    def needed(self) -> re.Pattern[bytes]:
        """A regex that matches any of `needs`."""
        return re.compile(b"|".join(map(re.escape, self.needs)))


def option_pattern(
    name: str,
    programs: tuple[bytes, ...],
    options: tuple[bytes, ...],
    separator: bytes,
    example: str,
    line: bytes = REST_OF_COMMAND,
) -> SecretPattern:
    """Return the pattern for the argument of one of `options` in a call of one of `programs`."""
    regex = PROGRAM + line + rb"(?<=[\s\"',\[])(?:" + b"|".join(options) + rb")" + separator + ARG
    return SecretPattern(name, programs, regex, example, needs=options)
