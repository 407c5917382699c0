"""Identifies the files, and sections of files, that are service configurations.

Sources: `titled` and `show_file` of the collector; log_cmd and conf_files in supportconfig.rc of supportutils.
"""

from collections.abc import Iterator
from pathlib import PurePosixPath

from collectors.redaction.settings.file_values import FileValues
from collectors.redaction.settings.shapes import KnownNames
from ha_report.common.safe_regex import lazy_compile

_COMPRESSION_SUFFIX = lazy_compile(r"\.(?:gz|bz2|xz|zst)$")
_CONFIGURATION = lazy_compile(
    r"(?:.*/)?(?:service_config\.txt|[^/]*\.(?:conf|cfg|cnf|cf|ini|ya?ml|toml|properties|env|ora|php|ldif)(?:\.ext)?"
    r"|etc/(?:default|sysconfig|cron\.d|nginx|apache2|httpd)/.+|etc/(?:crontab|environment)|var/spool/cron/.+"
    r"|etc/.+(?:\.(?:xml|json|py|config|repo|cf\.\w+|conf\.\w+)|rc))"
)
# The diagnosis reads these, and their formats are known: names and patterns find their secrets.
_CLUSTER_FILE = lazy_compile(
    r"(?:.*/)?(?:(?:corosync|cluster|openais|booth|drbd|lvm|lvmlocal|resolv|dlm|global_common)\.conf|(?:ha|logd)\.cf"
    r"|etc/(?:corosync|cluster|ha\.d|booth|drbd\.d|lvm|selinux|sysconfig/network[^/]*)/.*|systemd/system/.*)"
)
_CLUSTER_TEXT = lazy_compile(rb"(?m)<cib\b|^\s{0,8}(?:totem\s?\{|primitive \S+ |resource \S+ \{|arbitrator\s?=)")
# Logs that were exported as YAML or the like.
_LOG_TEXT = lazy_compile(rb"(?m)\d\d:\d\d:\d\d[^\n]{0,100}\[\d{1,8}\]:|^(?:insertId|logName): ")
SERVICE_CONFIG_TITLE = b"# ha-report: service-config\n"
_SUPPORTCONFIG = b"#==[ "
_HEADING = lazy_compile(r"(?m)^==> (?:/[^\n]*|\(there are more files than are gathered\)\r?)$")
_SECTION = lazy_compile(r"(?m)^#==\[ [^\n]*\n(?:# (?P<path>/\S+)\r?$)?")


def has_configuration(name: str, head: bytes) -> bool:
    """Return whether the file `name`, which begins with `head`, is a service's configuration or may contain some."""
    if (
        head.startswith(SERVICE_CONFIG_TITLE)
        or head.lstrip().startswith(_SUPPORTCONFIG)
        or PurePosixPath(name).name == "service_config.txt"
    ):
        return True
    return _is_configuration(name) and b"\0" not in head and not (_CLUSTER_TEXT.search(head) or _LOG_TEXT.search(head))


def _is_configuration(path: str) -> bool:
    path = _COMPRESSION_SUFFIX.sub("", path)
    return bool(_CONFIGURATION.fullmatch(path)) and not _CLUSTER_FILE.fullmatch(path)


class Sections:
    """Splits a concatenated file into its configuration files, block by block."""

    def __init__(self, head: bytes, known: KnownNames) -> None:
        self._known = known
        self._is_supportconfig = head.lstrip().startswith(_SUPPORTCONFIG)
        self._current = None if self._is_supportconfig else FileValues(known)

    def within(self, text: str) -> Iterator[tuple[FileValues, int, int]]:
        """Yield the reader, begin and end of each configuration in the next lines of the file."""
        begin = 0
        for heading in (_SECTION if self._is_supportconfig else _HEADING).finditer(text):
            if self._current:
                yield self._current, begin, heading.start()
            is_configuration = not self._is_supportconfig or _is_configuration(heading["path"] or "")
            self._current, begin = FileValues(self._known) if is_configuration else None, heading.end()
        if self._current:
            yield self._current, begin, len(text)
