"""A kind of secret that is known by its look, or by the command that it is an argument of.

A row is complete without code elsewhere, and proves itself: the tests mask its `example`, in which the secret
stands between « and ».
"""

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import cached_property

# An argument as it stands on a command line: no option, and quoted or not.
ARG = rb"""(?:"(?P<a>[^"\n]{1,400})"|'(?P<b>[^'\n]{1,400})'|(?P<c>[^\s"'|;&<>\\,\])-][^\s"'|;<>\],]{0,400}))"""
LINE = rb"[^\n|;]{0,1000}?"  # what else stands on the line, up to the next command
UP_TO_ANOTHER = rb"(?:(?!ipmitool|snmp|ssh |curl )[^\n|;]){0,1000}?"  # and of a program that starts others
PROGRAM = rb"[\w.-]{0,60}"
# Between an option and its argument: a space, or what a list of quoted words has; or nothing, as with mysql -pSECRET.
SEPARATE, ATTACHED, EITHER = rb"[\"']?,?[ \t=]*[ \t=,]", rb"(?=[^\s-])", rb"[\"']?,?[ \t=,]*"


@dataclass(eq=False, repr=False)  # each further method would be compiled at every start
class SecretPattern:
    """A kind of secret; the named groups of its regular expression are the secrets."""

    name: str  # in the manifest
    triggers: tuple[bytes, ...]  # literal texts at which it is looked for; none may end inside a secret name
    regex: bytes  # matched where a trigger begins
    example: str
    needs: tuple[bytes, ...] = ()  # texts one of which stands a little behind it
    elsewhere: bool = True  # whether the same text is to be masked wherever it stands
    narrow: Callable[[bytes, int, int], Iterable[tuple[int, int]]] | None = None  # finds the secrets within a group

    @cached_property
    def pattern(self) -> re.Pattern[bytes]:
        """The regular expression, compiled when a trigger is first found: a report needs few of them."""
        return re.compile(self.regex, re.MULTILINE)

    @cached_property
    def needed(self) -> re.Pattern[bytes]:
        """Finds one of `needs`."""
        return re.compile(b"|".join(map(re.escape, self.needs)))


def option(
    name: str, programs: tuple[bytes, ...], options: tuple[bytes, ...], between: bytes, example: str, line: bytes = LINE
) -> SecretPattern:
    """Return the row of an argument that follows one of `options` anywhere behind one of `programs`."""
    regex = PROGRAM + line + rb"(?<=[\s\"',\[])(?:" + b"|".join(options) + rb")" + between + ARG
    return SecretPattern(name, programs, regex, example, needs=options)
