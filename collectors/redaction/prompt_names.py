"""Finds the users and hosts in the prompts of a pasted session, whatever was typed after them."""

from collections.abc import Iterator

from collectors.redaction.typed_lines import begins_with_prompt, line_before
from ha_report.common.safe_regex import lazy_compile

# Each starts with a literal inside the prompt, which `re` finds fast.
_HOST_AFTER_USER = lazy_compile(
    rb"@([A-Za-z][\w.-]{0,252})(?:[ :][^\]\n]{1,255}\][#$%> \x1b]|\]?(?: [~/]\S{0,255}?)? ?[#$%>] |\x1b)"
)
_USER = lazy_compile(rb"(?<![\w.-])[\w.-]{1,64}\Z")
_AFTER_LONE_HOST = lazy_compile(rb":(?:~|/(?!/))\S{0,255}? ?[#$%>] ")
_LOGIN_ELSEWHERE = lazy_compile(rb" ssh (?<=[#$%>] ssh )")
_LONE_HOST = lazy_compile(rb"[> \t]*(?!(?:ba|z|k)?sh\b)([A-Za-z][\w.-]{0,252})[#$%>]?")
_MAX_PROMPT_BYTES = 600


def accounts_in_prompts(text: bytes) -> Iterator[bytes]:
    """Yield user@host for each prompt such as "[ann@gate ~]$"."""
    for host in _HOST_AFTER_USER.finditer(text):
        user = _USER.search(line_before(text, host.start()))
        if user and begins_with_prompt(_line_around(text, host.start())):
            yield user[0] + b"@" + host[1]


def hosts_in_prompts(text: bytes) -> Iterator[bytes]:
    """Yield the host of each prompt without a user: "gate:~ #", and "gate%" if ssh follows."""
    for pattern in (_AFTER_LONE_HOST, _LOGIN_ELSEWHERE):
        for rest in pattern.finditer(text):
            if host := _LONE_HOST.fullmatch(line_before(text, rest.start())):
                yield host[1]


def _line_around(text: bytes, offset: int) -> bytes:
    rest = text[offset : offset + _MAX_PROMPT_BYTES].partition(b"\n")[0]
    return line_before(text, offset + len(rest))
