"""Finds the warnings that a tool prints about itself before its real output.  They say nothing about the cluster."""

from collections.abc import Iterable

from ha_report.cluster.model.core import Evidence
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.shell_prompt import parse_any_prompt

_OF_SUDO = lazy_compile(r"sudo: (?:unable to (?:resolve host|send audit message)|setrlimit\()")
_WARNING = lazy_compile(r"(?i:warning): ")
# pcs and crm_mon print their warnings about the cluster below these lines.
_TOP_OF_STATUS = lazy_compile(r"Cluster (?:name|Summary|Status):|Status of pacemakerd:|Stack:|Last updated:")


def is_remark_of_sudo(text: str) -> bool:
    """Say whether a line is a complaint of sudo that does not keep it from running the command."""
    return _OF_SUDO.match(text) is not None


def remark_lines(lines: Iterable[Evidence]) -> set[int]:
    """Return the numbers of sudo's remarks at the top of an output, and of the warnings there if a status follows."""
    remarks: set[int] = set()
    warnings: list[int] = []
    is_at_top = True
    for line in lines:
        text = line.text.strip()
        if parse_any_prompt(text):
            is_at_top, warnings = True, []
        elif not is_at_top or not text or text.startswith("[sudo] "):
            continue
        elif is_remark_of_sudo(text):
            remarks.add(line.line)
        elif _WARNING.match(text):
            warnings.append(line.line)
        else:
            is_at_top = False
            if _TOP_OF_STATUS.match(text):
                remarks.update(warnings)
    return remarks
