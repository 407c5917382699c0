"""Recognises the text of sar, and the other outputs of sysstat, which have to be converted to it.

Sources: sar(1), sadf(1), and the outputs of sysstat 12.
"""

from ha_report.common.safe_regex import lazy_compile

_PROMPT = r"(?:[^\n#$]{0,80}[#$](?: [^\n]*)?|```\w*)\r?\n"  # or the fence of a code block
# iostat and pidstat have the same banner, but other lines below it.
_BEGINNING = lazy_compile(
    rf"(?:[ \t\r]*\n|{_PROMPT}){{0,5}}Linux \S+ \(\S+\)\s+\d.*\n\s*\d\d[:.時时]\d\d[:.分]\d\d(?!.* PID )"
)
_BEGINNING_LENGTH = 1500
# A paste that goes on with a log is read as a log.
_OTHER_LINE = lazy_compile(rf"\n(?!\s|\x1b|Linux |\d\d[:.時时]\d\d|\S+\s?:\s|{_PROMPT}).*\n")

_DATA_FILE_MAGIC = (b"\x96\xd5", b"\xd5\x96")  # in both byte orders
_SADF_OUTPUT = lazy_compile(
    rb"(?:[^\n]{0,80}[#$] [^\n]{0,200}\n)?(?:"
    rb"# hostname;interval;timestamp;"  # -d
    rb"|[\w.-]+\t-?\d+\t(?:\d{4}-\d\d-\d\d \d\d:\d\d:\d\d[^\t\n]*|\d{10})\t(?:LINUX-RESTART|\S+\t\S+\t[\d.,]+\s)"  # -p
    rb"|\d\d:\d\d:\d\d(?: \w+)?; [\w%/-]+; "  # -r
    rb'|\{\s*"sysstat":\s*\{\s*"(?:hosts|sysdata-version)"(?=[\s\S]{0,600}"file-date")'  # -j; iostat's has no file
    rb"|<\?xml[^>]*>\s*<(?:!DOCTYPE )?sysstat\b)"  # -x
)
_CONVERT = "pass the text that this prints on the node: LC_ALL=C sar -A -t -f"


def is_sar_text(head: str) -> bool:
    """Say whether a text begins with reports of sar, and has nothing else but the prompts of a shell."""
    return _BEGINNING.match(head[:_BEGINNING_LENGTH]) is not None and not _OTHER_LINE.search(head)


def describe_other_output(head: bytes) -> str | None:
    """Describe a data file of sysstat or an output of sadf, with the command that gives sar's text; None for other files."""
    if head.startswith(_DATA_FILE_MAGIC) and b"\0" in head:
        return f"a binary file of sar: {_CONVERT} FILE"
    return f"an output of sadf: {_CONVERT} DATAFILE" if _SADF_OUTPUT.match(head) else None
