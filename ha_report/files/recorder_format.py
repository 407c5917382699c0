"""The lines that the recorder writes; docs/reference/records.md lists their kinds and fields.

    TIME KIND NAME=VALUE... [-- COMMAND LINE] ;

A line without the last mark was cut short, and is ignored.  The command line is not escaped, so that masking finds its secrets.
"""

import re
import time
from collections.abc import Mapping

VERSION = 1
TITLE = "# ha-report: recorder"
UNIT = "ha-report-recorder.service"
TICK_S = 2
COMMAND_MARK, END_MARK = " -- ", " ;"

Fields = dict[str, str | float | None]


def record_line(time_s: float, kind: str, fields: Mapping[str, str | float | None], command: str = "") -> str:
    """Return a line of the record, without the fields that are unknown."""
    stamp = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(time_s))
    pairs = [f"{name}={_word(value)}" for name, value in fields.items() if value is not None and value != ""]
    line = " ".join([f"{stamp}.{int(time_s % 1 * 1000):03}Z", kind, *pairs])
    if command:
        line += COMMAND_MARK + "".join(letter if letter.isprintable() else " " for letter in command)
    return f"{line}{END_MARK}\n"


def _word(value: str | float) -> str:
    if not isinstance(value, str):
        return f"{value:.1f}".removesuffix(".0")
    return re.sub(r"[\s%\x00-\x1f\x7f]", lambda found: "%" + found[0].encode().hex("%"), value)
