"""Finds possibly private text in a configuration file, including comments and multi-line secrets.

Sources: YAML 1.2 (block scalars), TOML 1.0 (multi-line strings), sh(1) (here-documents), RFC 2849 (folded lines of LDIF),
RFC 7468 (PEM), and "Inline file support" of openvpn(8).
"""

from dataclasses import dataclass

from collectors.redaction.settings.line_values import LineValues, PrivateSpan
from collectors.redaction.settings.names import SECRET_KINDS, SettingKind
from collectors.redaction.settings.shapes import KnownNames
from ha_report.files.masked_values import MASKED
from ha_report.files.safe_regex import lazy_compile

_COMMENT = lazy_compile(r"\s*(?:#+|;+|//+)")
_COLLECTOR_COMMENT = lazy_compile(r"# ha-report: (?:service-config|a long line is left out|the rest is left out)\s*")
# The settings of the cluster's own programs are few and known, and the diagnosis reads them.
_CLUSTER_SETTING = lazy_compile(r"\s*(?:export )?(?:PCMK|SBD|COROSYNC)_\w+=")
_OPENS = lazy_compile(
    r"""<<[<~-]?\s?["']?(?P<label>[A-Za-z_]\w{0,40})["']?\s*$|(?P<quotes>"{3}|'{3})|(?P<pem>-----BEGIN )"""
    r"""|[=:]\s{0,8}(?P<bracket>[\[(])\s*$|[=:\s](?P<quote>["'])[^"']*$"""
)
_ENDS = {"[": "]", "(": ")"}
_BLOCK_SCALAR = lazy_compile(r"[:-]\s{1,8}(?P<sign>[|>][+\d-]{0,2})\s*$")
_HAS_NAME = lazy_compile(r"""\s*(?:- )?(?:["']?[\w.-]{1,100}["']?\s*(?:=\s*[^=\s]|:(?:\s|$))|[<\[\]})])""")
_MAX_LENGTH = 16384  # longer lines are masked whole


@dataclass
class FileValues:
    """Reads the lines of one file in order."""

    known: KnownNames
    _terminator: str = ""  # the terminator of the current multi-line secret
    _depth: int | None = None  # the indentation of the name of a secret, to which deeper lines belong
    _is_scalar: bool = False  # the deeper lines are the secret's value
    _is_block: bool = False  # the deeper lines are settings, secret unless their names say otherwise
    _carried: SettingKind = SettingKind.UNKNOWN  # the kind of value that the previous line still expects
    _named_secret: bool = False

    def read(self, line: str) -> list[PrivateSpan]:
        """Return the possibly private spans of the next line."""
        if not line.strip() or _COLLECTOR_COMMENT.fullmatch(line):
            return []
        if self._terminator:
            return self._within_secret(line)
        depth = len(line) - len(line.lstrip(" \t-"))
        if self._depth is not None and depth <= self._depth:
            self._depth, self._is_scalar, self._is_block = None, False, False
        if self._is_scalar or len(line) > _MAX_LENGTH:
            return _whole_span(line, 0, len(line), is_secret=self._is_scalar)
        if comment := _COMMENT.match(line):
            return _whole_span(line, comment.end(), len(line), is_secret=False)
        return [] if _CLUSTER_SETTING.match(line) else self._setting(line, depth)

    def _within_secret(self, line: str) -> list[PrivateSpan]:
        end = line.find(self._terminator)
        if end < 0:
            return _whole_span(line, 0, len(line), is_secret=True)
        after, self._terminator = end + len(self._terminator), ""
        rest = LineValues(" " * after + line[after:], self.known).read_setting()
        return _whole_span(line, 0, end, is_secret=True) + rest

    def _setting(self, line: str, depth: int) -> list[PrivateSpan]:
        continues = (self._carried in SECRET_KINDS or self._depth is not None) and not _HAS_NAME.match(line)
        kind = (
            SettingKind.MAYBE_SECRET
            if continues and (self._carried in SECRET_KINDS or self._is_block)
            else SettingKind.UNKNOWN
        )
        if continues and self._depth is not None and len(line.split()) == 1:  # a folded value
            kind = SettingKind.MAYBE_SECRET
        opens, scalar = _OPENS.search(line), _BLOCK_SCALAR.search(line)
        if opens and (opens["quotes"] or opens["quote"]) and line.count(opens["quotes"] or opens["quote"]) % 2 == 0:
            opens = None
        cut = opens.start(opens.lastindex or 0) if opens else len(line)
        if scalar:
            cut = scalar.start("sign")
        head = line[:cut].rstrip("<~-\"'") if opens and opens["label"] else line[:cut]
        values = LineValues(head, self.known, kind, self._named_secret, self._is_block)
        found = values.read_setting()
        is_open = values.kind in SECRET_KINDS and values.awaits_value
        self._track_continuation(line, depth, values, is_scalar=bool(scalar))
        if opens and (is_open or opens["pem"] or (opens["label"] and values.named_secret)):
            end = opens[opens.lastindex or 0]
            self._terminator, self._carried = "-----END " if opens["pem"] else _ENDS.get(end, end), SettingKind.UNKNOWN
            return found + (
                []
                if opens["label"]
                else _whole_span(line, opens.end(opens.lastindex or 0), len(line), is_secret=is_open)
            )
        if opens and not opens["label"]:
            found += LineValues(" " * cut + line[cut:].replace('"', " ").replace("'", " "), self.known).read_command(
                has_program=False
            )
        return found

    def _track_continuation(self, line: str, depth: int, values: LineValues, *, is_scalar: bool) -> None:
        is_open = values.kind in SECRET_KINDS and values.awaits_value
        has_secret = any(part.is_secret for part in values.found)
        is_continued = line.rstrip().endswith("\\") and (has_secret or values.kind in SECRET_KINDS)
        is_assigned = line.rstrip().endswith((":", "=", "=>", ",")) or (
            values.kind is SettingKind.SECRET and len(line.split()) == 1
        )
        self._carried = SettingKind.SECRET if is_continued or (is_open and is_assigned) else SettingKind.UNKNOWN
        self._named_secret = values.named_secret and not self._named_secret
        if values.open_tag and (
            values.kind is SettingKind.SECRET or values.open_tag.lower().endswith(("key", "-auth", "crypt"))
        ):
            self._terminator, self._carried = f"</{values.open_tag}", SettingKind.UNKNOWN
        elif is_open and is_scalar:
            self._depth, self._is_scalar, self._carried = depth, True, SettingKind.UNKNOWN
        elif self._depth is None and (has_secret or (is_open and (is_assigned or values.kind is SettingKind.SECRET))):
            self._depth, self._is_block = depth, is_open


def _whole_span(line: str, begin: int, end: int, *, is_secret: bool) -> list[PrivateSpan]:
    """Return one span for a part of a line, without surrounding blanks; none if there is nothing to mask."""
    text = line[begin:end]
    if not MASKED.sub("", text).strip(" \t\r\"',;#=-"):
        return []
    begin += len(text) - len(text.lstrip())
    return [PrivateSpan(begin, begin + len(text.strip()), is_secret)]
