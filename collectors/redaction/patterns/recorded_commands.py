"""Secrets among the arguments that the kernel's audit system records.

    type=EXECVE msg=audit(1700000000.123:45): argc=3 a0="redis-cli" a1="-a" a2="secret"

An argument with a blank, a quote or a control character is written in hex, as is a PROCTITLE with arguments.
"""

from collectors.redaction.patterns.model import DecodedText, SecretPattern
from ha_report.common.safe_regex import lazy_compile

_ARGUMENT = lazy_compile(rb'=(?:"(?P<quoted>[^"]*)"|(?P<hex>(?:[0-9A-F]{2}){2,})(?!\S)|(?P<bare>\S+))')


def _command_line(text: bytes, begin: int, end: int) -> DecodedText:
    """Rebuild the command line of a record."""
    command = bytearray()
    spans: list[tuple[int, int]] = []
    for argument in _ARGUMENT.finditer(text, begin, end):
        first, last = argument.span(argument.lastindex or 0)
        word, width = text[first:last], 1
        if argument["hex"]:
            word, width = bytes.fromhex(word.decode()), 2
            if text.startswith(b"=", begin):  # a title has all arguments
                word = word.replace(b"\0", b" ")
            elif not command.endswith(b" -c "):  # unlike a shell's command, it is one word
                word = word.translate(bytes.maketrans(b" \t\"'", b"____"))
        command += word + b" "
        spans += [*((offset, offset + width) for offset in range(first, last, width)), (last, last)]
    # A record within a record would lead back here.
    return DecodedText(bytes(command).replace(b"a0=", b"a0_").replace(b"title=", b"title_"), spans)


AUDITED_COMMANDS = (
    SecretPattern("password", (b"argc=",), rb"argc=\d{1,6} (?P<a>a0=[^\n]{1,8192})", 'EXECVE argc=3 a0="redis-cli" a1="-a" a2="«Kx7.pQ2»"', decode=_command_line),
    SecretPattern("password", (b"proctitle=",), rb"proctitle(?P<a>=[0-9A-F]{4,8192})", "proctitle=72656469732D636C69002D6100«4B78372E705132»", decode=_command_line),
)  # fmt: skip
