"""Reads the variables of sbd: /etc/sysconfig/sbd or /etc/default/sbd (src/sbd.sysconfig)."""

from collections.abc import Sequence

from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration import MachineFacts, SbdSetting
from ha_report.incident.model import Source

_SETTING = when_used(
    r"""[ \t]*(?:export +)?(?P<name>SBD_[A-Z_]+)=(?:"(?P<double>[^"]*)"|'(?P<single>[^']*)'|(?P<bare>\S*))"""
)


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the variables that are set, in the order of the file."""
    found = ((_SETTING.match(line), Source(file, number)) for number, line in enumerate(lines, start=1))
    return MachineFacts(
        sbd_settings=tuple(
            SbdSetting(match["name"], match["double"] or match["single"] or match["bare"] or "", source)
            for match, source in found
            if match
        )
    )
