"""Patterns for unlabelled secrets in service logs: arguments in stack traces, and passwords of logins.

Sources: _build_trace_args in zend_exceptions.c of PHP, Perl's Carp, and rad_authlog in auth.c of FreeRADIUS.
"""

from collections.abc import Iterator

from collectors.redaction.patterns.model import SecretPattern
from collectors.redaction.settings.line_values import LineValues
from collectors.redaction.settings.shapes import KnownNames
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.sudo_arguments import Span

CALL_ARGUMENTS, LOGGED_LOGIN = "arguments of a call", "logged login"
# PHP does not escape a quote in a string, so one ends only where its argument does.
_STRING = lazy_compile(rb"""(["'])((?:(?!\1\s?(?:[,)\]]|$))[^\n]){0,4096})\1?""")
_PERL_FRAME = lazy_compile(rb"\w::\w+\(")
_CALLED_AT = b") called at "
_RADIUS_USER = lazy_compile(rb": \[[^\]/]{1,253}/")
_RADIUS_NOTE = lazy_compile(rb"<(?:via |no |No |CHAP-)[^<>]{1,60}>")
_DSN_LOGIN = lazy_compile(rb"""\w:(?!//)([^\s"']+)\Z""")
_LONGEST_LOGIN = 200
# Names and commands that take Oracle's user/password@service; by itself, that could be a Kerberos principal.
_ORACLE_LOGINS = (b"onnect_str", b"ONNECT_STR", b"onnectStr", b"conn_str", b"connstr", b"userid", b"USERID", b"logon=", b'logon"', b"dsn=", b'dsn"', b"DSN=", b"sqlldr ", b"SQL> conn")  # fmt: skip
_LONGEST_LINE = 1000
_CALL = rb"(?P<a>[^\n]{1,4096}?)(?=#012|\\n#|$)"  # rsyslog and JSON put a whole trace on one line
_LOGIN_CALLS = (b"onnect(", b"onnection(", b"ogin(", b"_bind(", b"bind_s(", b"uthenticate(")
_USER = rb"[A-Za-z][\w.@\\-]{0,100}"


def _string_spans(text: bytes, begin: int, end: int) -> Iterator[Span]:
    for string in _STRING.finditer(text, begin, end):
        if parts := LineValues(string[2].decode("latin-1"), KnownNames()).read_command(has_program=False):
            yield string.start(2) + parts[0].begin, string.start(2) + parts[-1].end


def _perl_frame_spans(text: bytes, begin: int, _end: int) -> Iterator[Span]:
    start = _line_start(text, begin)
    frame = _PERL_FRAME.search(text, max(start, text.rfind(_CALLED_AT, start, begin)), begin)
    return _string_spans(text, frame.end() if frame else begin, begin)


def _radius_password_span(text: bytes, begin: int, _end: int) -> Iterator[Span]:
    """Yield the password of "[user/password", which ends at `begin`; a note in angle brackets says that there is none."""
    user = _RADIUS_USER.search(text, _line_start(text, begin), begin)
    if user and not _RADIUS_NOTE.fullmatch(text, user.end(), begin):
        yield user.end(), begin


def _dsn_password_span(text: bytes, begin: int, _end: int) -> Iterator[Span]:
    """Yield the password of "user:password", which ends at `begin`."""
    if login := _DSN_LOGIN.search(text, max(_line_start(text, begin), begin - _LONGEST_LOGIN), begin):
        yield login.span(1)


def _line_start(text: bytes, offset: int) -> int:
    earliest = max(0, offset - _LONGEST_LINE)
    return max(earliest, text.rfind(b"\n", earliest, offset))


LOGGED_CALLS = (
    SecretPattern("password", (b"@tcp(", b"@tcp4(", b"@tcp6(", b"@unix("), rb"(?P<a>@)", "dial shop:«Kx7.pQ2»@tcp(db1:3306)/shop", narrow=_dsn_password_span),
    SecretPattern("password", _ORACLE_LOGINS, rb"""(?:SQL> )?\w{1,30}(?:["']\s{1,80}value=|'\]: +@value=|["']? ?[=: ] ?)["']?[\w$#]{1,80}/(?P<a>[^\s@"'/]{1,200})@""", 'name="connect_string" value="shop/«Kx7.pQ2»@ORCL"'),
    SecretPattern(CALL_ARGUMENTS, (b".php(", b".inc(", b".phar(", b".phtml(", b".module("), rb"\.\w+\(\d+\): " + _CALL, "#0 /srv/shop/db.php(12): Db->open('10.0.0.1', '«Kx7.pQ2»')", narrow=_string_spans),
    SecretPattern(CALL_ARGUMENTS, (b"[internal function]: ",), rb"\[internal function\]: " + _CALL, "#1 [internal function]: open('«Kx7.pQ2»')", narrow=_string_spans),
    SecretPattern(CALL_ARGUMENTS, (_CALLED_AT,), rb"(?P<a>\)) called at ", '\tShop::open("«Kx7.pQ2»", 3) called at /opt/shop/run line 9', narrow=_perl_frame_spans),
    # The first argument names the server or the user.
    SecretPattern(CALL_ARGUMENTS, _LOGIN_CALLS, rb"""\w+\((?:"[^"\n]{0,400}"|'[^'\n]{0,400}'|[\w$.]{1,80}), ?(?P<a>(?:"[^"\n]{0,400}"|'[^'\n]{0,400}'|[^"'()\n]){1,400})""", '    server.login("ann", "«Kx7.pQ2»")', narrow=_string_spans),
    SecretPattern(LOGGED_LOGIN, (b"] (from client ",), rb"(?P<a>\]) \(from client ", "Login OK: [ann/«Kx7]pQ2»] (from client switch1 port 0)", narrow=_radius_password_span),
    SecretPattern(LOGGED_LOGIN, (b"ogin attempt", b"ogin failed", b"ogin incorrect", b"uthentication failed"), rb"\w+ \w+:? (?:for |as |with )?(?:user )?[\[(]?" + _USER + rb"[/:](?!/|\d{1,5}\b|<via |<no |<CHAP)(?P<a>[^\s\])]{1,200})", "login failed for ann:«Kx7.pQ2»"),
    SecretPattern("password", (b"AUTH PLAIN ", b"AUTHENTICATE PLAIN ", b"AUTH XOAUTH2 "), rb"\w+ \w+ (?P<a>(?![A-Z0-9]+\b)[A-Za-z0-9+/]{8,4096}={0,2})", "<<< AUTH PLAIN «AGFubgBLeDcucFEy»"),
    SecretPattern(LOGGED_LOGIN, (b" LOGIN ",), rb"""(?<=\d) LOGIN (?:"[^"\n]{1,200}"|[a-z][\w.@-]{0,100}) (?:"(?P<a>[^"\n]{1,400})"|(?P<b>\S{1,400}))\r?$""", "C: a1 LOGIN ann «Kx7.pQ2»"),
)  # fmt: skip
