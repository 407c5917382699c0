"""Finds possibly private text in a configuration file, including comments and multi-line secrets.

Sources: YAML 1.2 (block scalars), TOML 1.0 (multi-line strings), sh(1) (here-documents), RFC 2849 (folded lines of LDIF),
RFC 7468 (PEM), and "Inline file support" of openvpn(8).
"""

from dataclasses import dataclass

from collectors.redaction.settings.line_values import LineValues, PrivateSpan
from collectors.redaction.settings.names import SECRET_KINDS, SettingKind
from collectors.redaction.settings.shapes import KnownNames
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.masked_values import MASKED

_COMMENT = lazy_compile(r"\s*(?:#+|;+|//+)")
_COLLECTOR_COMMENT = lazy_compile(r"# ha-report: (?:service-config|a long line is left out|the rest is left out)\s*")
# The settings of the cluster's own programs are few and known, and the diagnosis reads them.
_CLUSTER_SETTING = lazy_compile(r"\s*(?:export )?(?:PCMK|SBD|COROSYNC)_\w+=")
_MULTILINE_OPENER = lazy_compile(
    r"""<<[<~-]?\s?["']?(?P<label>[A-Za-z_]\w{0,40})["']?\s*$|(?P<quotes>"{3}|'{3})|(?P<pem>-----BEGIN )"""
    r"""|[=:]\s{0,8}(?P<bracket>[\[(])\s*$|[=:\s](?P<quote>["'])[^"']*$"""
)
_CLOSING_BRACKETS = {"[": "]", "(": ")"}
_BLOCK_SCALAR = lazy_compile(r"[:-]\s{1,8}(?P<sign>[|>][+\d-]{0,2})\s*$")
_HAS_NAME = lazy_compile(r"""\s*(?:- )?(?:["']?[\w.-]{1,100}["']?\s*(?:=\s*[^=\s]|:(?:\s|$))|[<\[\]})])""")
_INVISIBLE_MARK = lazy_compile(r"<U\+[0-9A-F]{4}>")  # how a parsed line shows, say, a carriage return
_MAX_LENGTH = 16384  # longer lines are masked whole


@dataclass(eq=False, repr=False)
class FileValues:
    """Reads the lines of one file in order."""

    known: KnownNames
    _terminator: str = ""  # the terminator of the current multi-line secret
    _secret_indent: int | None = None  # the indentation of the name of a secret, to which deeper lines belong
    _in_secret_scalar: bool = False  # the deeper lines are the secret's value
    _in_secret_block: bool = False  # the deeper lines are settings, secret unless their names say otherwise
    _expected_kind: SettingKind = SettingKind.UNKNOWN  # the kind of value that the previous line still expects
    _named_secret: bool = False

    def read(self, line: str) -> list[PrivateSpan]:
        """Return the possibly private spans of the next line."""
        line = _INVISIBLE_MARK.sub(lambda mark: " " * len(mark[0]), line)
        if not line.strip() or _COLLECTOR_COMMENT.fullmatch(line):
            return []
        if self._terminator:
            return self._read_secret_line(line)
        indent = len(line) - len(line.lstrip(" \t-"))
        if self._secret_indent is not None and indent <= self._secret_indent:
            self._secret_indent, self._in_secret_scalar, self._in_secret_block = None, False, False
        if self._in_secret_scalar or len(line) > _MAX_LENGTH:
            return _whole_span(line, 0, len(line), is_secret=self._in_secret_scalar)
        if comment := _COMMENT.match(line):
            return _whole_span(line, comment.end(), len(line), is_secret=False)
        if _CLUSTER_SETTING.match(line):
            return []
        return self._read_setting_line(line, indent)

    def _read_secret_line(self, line: str) -> list[PrivateSpan]:
        end = line.find(self._terminator)
        if end < 0:
            return _whole_span(line, 0, len(line), is_secret=True)
        after, self._terminator = end + len(self._terminator), ""
        rest = LineValues(" " * after + line[after:], self.known).read_setting()
        return _whole_span(line, 0, end, is_secret=True) + rest

    def _continues_secret(self, line: str) -> bool:
        if self._expected_kind in SECRET_KINDS:
            return not _HAS_NAME.match(line)
        if self._secret_indent is None or _HAS_NAME.match(line):
            return False
        is_folded_value = len(line.split()) == 1
        return self._in_secret_block or is_folded_value

    def _read_setting_line(self, line: str, indent: int) -> list[PrivateSpan]:
        kind = SettingKind.MAYBE_SECRET if self._continues_secret(line) else SettingKind.UNKNOWN
        opener, scalar = _MULTILINE_OPENER.search(line), _BLOCK_SCALAR.search(line)
        if (
            opener
            and (opener["quotes"] or opener["quote"])
            and line.count(opener["quotes"] or opener["quote"]) % 2 == 0
        ):
            opener = None
        cut = opener.start(opener.lastindex or 0) if opener else len(line)
        if scalar:
            cut = scalar.start("sign")
        head = line[:cut].rstrip("<~-\"'") if opener and opener["label"] else line[:cut]
        values = LineValues(head, self.known, kind, self._named_secret, self._in_secret_block)
        spans = values.read_setting()
        awaits_secret = values.kind in SECRET_KINDS and values.awaits_value
        self._track_continuation(line, indent, values, is_scalar=bool(scalar))
        if opener and (awaits_secret or opener["pem"] or (opener["label"] and values.named_secret)):
            group = opener.lastindex or 0
            self._expected_kind = SettingKind.UNKNOWN
            if opener["pem"]:
                self._terminator = "-----END "
            else:
                self._terminator = _CLOSING_BRACKETS.get(opener[group], opener[group])
            if opener["label"]:
                return spans
            return spans + _whole_span(line, opener.end(group), len(line), is_secret=awaits_secret)
        if opener and not opener["label"]:
            spans += LineValues(" " * cut + line[cut:].replace('"', " ").replace("'", " "), self.known).read_command(
                has_program=False
            )
        return spans

    def _track_continuation(self, line: str, indent: int, values: LineValues, *, is_scalar: bool) -> None:
        awaits_secret = values.kind in SECRET_KINDS and values.awaits_value
        has_secret = any(part.is_secret for part in values.spans)
        is_continued = line.rstrip().endswith("\\") and (has_secret or values.kind in SECRET_KINDS)
        is_assigned = line.rstrip().endswith((":", "=", "=>", ",")) or (
            values.kind is SettingKind.SECRET and len(line.split()) == 1
        )
        if is_continued or (awaits_secret and is_assigned):
            self._expected_kind = SettingKind.SECRET
        else:
            self._expected_kind = SettingKind.UNKNOWN
        self._named_secret = values.named_secret and not self._named_secret
        if values.open_tag and (
            values.kind is SettingKind.SECRET or values.open_tag.lower().endswith(("key", "-auth", "crypt"))
        ):
            self._terminator, self._expected_kind = f"</{values.open_tag}", SettingKind.UNKNOWN
        elif awaits_secret and is_scalar:
            self._secret_indent, self._in_secret_scalar, self._expected_kind = indent, True, SettingKind.UNKNOWN
        elif self._secret_indent is None and (
            has_secret or (awaits_secret and (is_assigned or values.kind is SettingKind.SECRET))
        ):
            self._secret_indent, self._in_secret_block = indent, awaits_secret


def _whole_span(line: str, begin: int, end: int, *, is_secret: bool) -> list[PrivateSpan]:
    """Return one span for a part of a line, without surrounding blanks; none if there is nothing to mask."""
    text = line[begin:end]
    if not MASKED.sub("", text).strip(" \t\r\"',;#=-"):
        return []
    begin += len(text) - len(text.lstrip())
    return [PrivateSpan(begin, begin + len(text.strip()), is_secret)]
