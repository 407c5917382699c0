"""The arguments of typed commands that may be a password without a label: what is written into a file, and odd values.

The rules are those for sudo's log.  A continued command is searched again after its lines have been joined.
"""

from collections.abc import Iterator

from collectors.redaction.patterns.model import SecretPattern
from collectors.redaction.typed_lines import begins_with_prompt, line_before
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.sudo_arguments import Span, private_arguments

TYPED_ARGUMENTS = "arguments of a typed command"
_QUOTED = rb"""'[^'\n]*'|"(?:[^"\\\n]|\\.)*"|\\."""
# Up to a redirection, a pipe or the next command.  A quote that is never closed counts as a letter.
_ARGUMENTS = rb"(?:" + _QUOTED + rb"|[^\r\n;&|>])*"
_ARGUMENT = lazy_compile(rb"(?:" + _QUOTED + rb"|\S)+")
_WORD_START = rb"(?<![\w.-])"
_BEFORE_BARE_COMMAND = lazy_compile(rb"(?:> ?)*(?:sudo )?")
_KERNEL_FILE = rb"(?:>>?|\| ?(?:sudo )?tee(?: -a)?) ?/(?:proc|sys)/"
_TO_FILE_OR_PROGRAM = lazy_compile(rb"(?!" + _KERNEL_FILE + rb"|>&|\|\|)(?:&?>|\|)")
_OPTIONS_OF_ECHO = lazy_compile(rb"(?:-[neE]{1,3} +)*")
_IN_PLACE = lazy_compile(rb"-[Ernsz]{0,4}i[\w.~]{0,12}|--in-place(?:=[\w.~]{1,12})?")
_OPTION_OF_SED = lazy_compile(rb"-[Ernsz]{0,4}[ef]?|--[a-z-]{1,20}")
_FILE = lazy_compile(rb"/[\w./@+*-]*")


def _is_typed(text: bytes, begin: int) -> bool:
    """Return whether the command at `begin` starts its line, or stands in a line with a prompt."""
    before = line_before(text, begin)
    return _BEFORE_BARE_COMMAND.fullmatch(before) is not None or begins_with_prompt(before)


def _written_text(text: bytes, begin: int, end: int) -> Iterator[Span]:
    """Yield what echo or printf hands to a file or a program; the settings of the kernel stay."""
    if not (_TO_FILE_OR_PROGRAM.match(text, end) and _is_typed(text, begin)):
        return
    arguments = text[begin:end].partition(b" ")[2].strip()
    written = _OPTIONS_OF_ECHO.sub(b"", arguments, count=1)
    if written.strip(b"\"'.* "):  # otherwise it is empty, or masked already
        written_end = begin + len(text[begin:end].rstrip())
        yield written_end - len(written), written_end


def _scripts_of_sed(text: bytes, begin: int, end: int) -> Iterator[Span]:
    """Yield the arguments with which sed edits a file, except options and paths."""
    words = list(_ARGUMENT.finditer(text, begin, end))[1:]  # those after "sed"
    edits_in_place = any(_IN_PLACE.fullmatch(word[0]) for word in words)
    if not (edits_in_place and _is_typed(text, begin)):
        return
    for word in words:
        is_option = _IN_PLACE.fullmatch(word[0]) or _OPTION_OF_SED.fullmatch(word[0])
        if is_option or _FILE.fullmatch(word[0]):
            continue
        if word[0].strip(b".*"):  # otherwise it is masked already
            yield word.span()


def _private_values(text: bytes, begin: int, end: int) -> Iterator[Span]:
    if _is_typed(text, begin):
        for first, last in private_arguments(text[begin:end].decode("latin-1")):
            yield begin + first, begin + last


TYPED_COMMANDS = (
    SecretPattern(TYPED_ARGUMENTS, (b"echo ", b"printf "), _WORD_START + rb"(?P<a>\w+ " + _ARGUMENTS + rb")", "echo «ha:Kx7.pQ2» >> /etc/shop/logins", narrow=_written_text),
    SecretPattern(TYPED_ARGUMENTS, (b"sed -",), _WORD_START + rb"(?P<a>sed " + _ARGUMENTS + rb")", "sed -i «s/old/Kx7.pQ2/» /etc/shop.conf", narrow=_scripts_of_sed),
    SecretPattern(TYPED_ARGUMENTS, (b"pcs ", b"crm conf", b"crm res", b"crm_resource ", b"crm_attribute ", b"cibadmin -", b"mount -"), _WORD_START + rb"(?P<a>\w+ " + _ARGUMENTS + rb")", "pcs resource update shop login=«Kx7pQ2z0» port=8080", narrow=_private_values),
)  # fmt: skip
