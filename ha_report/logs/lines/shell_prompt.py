"""Parses the lines of pasted text that say where an output is from.

Prompts are "[root@node01 ~]# lsof /srv", "node01:~ # crm_node -p" and "$ ps aux".  Captions are "On node01:" and "== node01 ==".
"""

from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile

_PROMPT = lazy_compile(
    r"\[?(?:[\w.-]{1,64}@(?P<host>[\w.-]{1,255})|(?P<bare>[\w.-]{1,255}):)[^#$]{0,255}[#$](?:\s+(?P<command>.*))?"
)
# A prompt without a space after it, without its "#" or "$", or with the ">" of an ordinary user on SUSE.
_LOOSE_PROMPT = lazy_compile(
    r"(?:\[[\w.-]{1,64}@(?P<host>[\w.-]{1,255}) [^\]]{1,255}\][#$ ]|[\w.-]{1,64}@(?P<bare>[\w.-]{1,255}):[~/]\S{0,255}?[>#$])"
    r"\s*(?P<command>.*)"
)
_PROMPT_WITHOUT_HOST = lazy_compile(r"(?:\[\w{1,20}\]|(?:ba)?sh-[\d.]{1,9}|~ ?)?[#$] +(?P<command>\S.*)")
# What people put before a prompt: the time, or the name of an environment.
_DECORATION = lazy_compile(
    r"(?:(?:\[[\d:. T/-]{5,26}\]|\d\d:\d\d(?::\d\d)?|\([\w.-]{1,40}\)) ?){1,2}(?=\[?[\w.-]{1,64}(?:@|:[~/]))"
)
_ROOT_PROMPT = lazy_compile(r"[\w.-]{1,255}:[~/]\S{0,255} ?#")
_USER = lazy_compile(r"\[?(?P<user>[\w.-]{1,64})@")
_SSH = lazy_compile(r"\bssh\b")  # then the prompt names another node than the one that answers
_CAPTION = lazy_compile(
    r"(?i)[#=*\[ -]{0,40}(?:(?:output |status )?(?:on|from) )?(?:(?:node|host|server) )?"
    r"(?!(?:primary|secondary|master|slave|standby|active|passive|peer|both|before|after)\b(?![.-]))"
    r"(?P<name>[a-z](?:[\w.-]{0,80}\w)?) ?[:#=*\]-][:#=* -]{0,40}"
)
MAX_PROMPT_LENGTH = 4096  # characters of a line that can be a prompt


class Prompt(NamedTuple):
    """A prompt with its command."""

    host: str | None  # that runs the command; None: not known
    command: str


def parse_host_prompt(text: str) -> Prompt | None:
    """Parse a stripped line as a prompt that names a host; None for any other line."""
    if len(text) > MAX_PROMPT_LENGTH:
        return None
    text = _undecorated(text)
    match = _LOOSE_PROMPT.fullmatch(text) or _PROMPT.fullmatch(text)
    if match is None:
        return None
    command = match["command"] or ""
    if _SSH.search(command):
        return Prompt(None, command)
    return Prompt(match["host"] or match["bare"], command)


def parse_any_prompt(text: str) -> Prompt | None:
    """Return the prompt in a line, with or without a host; None for any other line."""
    match = _PROMPT_WITHOUT_HOST.fullmatch(text) if len(text) <= MAX_PROMPT_LENGTH else None
    return parse_host_prompt(text) if match is None else Prompt(None, match["command"])


def user_in_prompt(text: str) -> str | None:
    """Return the user that a prompt names.  SUSE's prompt for root has no name, and ends in "#"."""
    text = _undecorated(text)
    if match := _USER.match(text):
        return match["user"]
    return "root" if _ROOT_PROMPT.match(text) else None


def _undecorated(text: str) -> str:
    decoration = _DECORATION.match(text)
    return text[decoration.end() :] if decoration else text


def name_in_caption(text: str) -> str | None:
    """Return the only name in a stripped line such as "On node01:".  The caller has to check that it is a node's."""
    match = _CAPTION.fullmatch(text)
    return match["name"] if match else None
