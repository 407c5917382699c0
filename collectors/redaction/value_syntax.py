"""Finds the value that belongs to a secret's name.

It knows shell words, INI, YAML, JSON, XML, the configurations of crm and pcs, corosync-cmapctl, and the logs that
quote them.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from collectors.redaction.false_positives import is_false_positive
from collectors.redaction.passphrases import password_of_words
from collectors.redaction.sentences import value_in_sentence
from collectors.redaction.settings.keywords import is_keyword
from collectors.redaction.shell_traces import traced_value
from collectors.redaction.sql_strings import after_password
from collectors.redaction.unescaped_values import unescaped_values
from ha_report.common.safe_regex import lazy_compile

MAX_VALUE_BYTES = 4096  # anything longer is not a value
QUOTE_CONTEXT_BYTES = 400  # bytes before a value, in which a quote may be open
PAIR_CONTEXT_BYTES = 1000  # bytes on each side of a name, in which other members of its pair may have brackets


class ValueSpan(NamedTuple):
    """The span of a value; `is_certain` means that the syntax proves it to be a value."""

    begin: int
    end: int
    is_certain: bool


# ---- between a name and its value

SEPARATOR = lazy_compile(
    rb"""(?P<close>\\{0,3}["']|&quot;)?\]?[ \t]{0,32}(?:\([a-z][a-z0-9]{0,7}\)[ \t]{0,8})?"""
    rb"""(?P<sign>=>|:=|==?|::(?=[ \t])|:(?![:/]))(?P<space>[ \t]{0,64})"""
)
ARGUMENT = lazy_compile(rb"""["']?,?[ \t]{1,16}(?=[^\s-])""")  # --password x, and "--password", "x" of a list
# crm_resource -p NAME -v x, crm_attribute -n NAME -U x
VALUE_OPTION = lazy_compile(
    rb"""["']?[ \t]{1,8}(?:-v|-U|-B|--(?:parameter-value|attr-value|update|update-both))[ \t=]{1,8}(?=[^\s-])"""
)
NEXT_LINE = lazy_compile(rb"""[ \t]*\r?\n\s{0,200}(?=")""")  # of JSON, which may break after a colon
NEXT_CALL_ARGUMENT = lazy_compile(rb"""["'],[ \t]{0,8}(?=["'])""")  # define('DB_PASSWORD', 'x')
TUPLE = lazy_compile(rb""",[ \t]{0,8}(?:<<)?"(?P<value>[^"\n]{1,400})\"""")  # {password, "x"} of Erlang
SIBLING_ELEMENT = lazy_compile(
    rb"</(?P<tag>\w{1,20})>\s{0,80}<(?P=tag)>(?P<value>[^<>]{1,4096})<"
)  # <arg>--password</arg><arg>x</arg>
ESCAPED_ELEMENT = lazy_compile(rb"&gt;\s*(?P<value>[^<>\n]{1,4096}?)\s*&lt;/")
CIB_DIFF_VALUE = lazy_compile(
    rb"'\][^\n]{0,400}?@value=(?P<value>[^\n]{1,4096}?)(?=, @|$)", re.MULTILINE
)  # Pacemaker's CIB diff
# Pacemaker's attribute manager: Setting NAME[NODE] in SET: OLD -> NEW | from NODE
ATTRIBUTE_UPDATE = lazy_compile(
    rb"\[[^\]\s]{1,255}\](?: in \S{1,255})?: (?:\((?:unset|null)\)|(?P<old>[^\n]{1,400}?)) -> "
    rb"(?:\((?:unset|null)\)|(?P<new>[^\n]{1,400}?))"
    rb"(?=(?:(?: \|)? from \S{1,255}(?: with \S{1,40} write delay)?)?[ \r]*$)",
    re.MULTILINE,
)
ELEMENT = lazy_compile(rb"(?:[ \t][^<>]{0,200})?>\s*(?:<!\[CDATA\[)?(?P<value>[^<\]]{1,4096}?)\s*(?:\]\]>)?</")
# <property name="password">x</property>, <entry key="password"><value>x</value>, <key>password</key><string>x</string>
ELEMENT_TEXT = lazy_compile(
    rb"""(?:["'][^<>]{0,200}(?<!/)>\s{0,80}(?:<value>|<string>)?|</[\w:-]{1,20}>\s{0,80}<(?:string|[\w:-]{0,12}value)>)(?:<!\[CDATA\[)?(?!\s{1,4096}<)(?P<value>[^<>\]]{1,4096}?)(?:\]\]>)?</"""
)
# The meta-data of an agent: <parameter name="password"> ... <content type="string" default="x"/>
METADATA_DEFAULT = lazy_compile(
    rb"""["'][^<>]{0,200}(?<!/)>(?:[^<]{0,2000}<(?!/?parameter|content)[^<>]{1,200}>){0,8}\s{0,200}<content\b"""
    rb"""[^<>]{0,200}?\bdefault=(?P<quote>["'])(?P<value>[^\n]{0,400}?)(?P=quote)"""
)
VALUE_AFTER_ID = lazy_compile(rb'"[ \t]+value="(?P<value>[^"<]{1,4096})"[ \t]*/?>')  # cibadmin --modify needs no name
VALUE_ON_NEXT_LINE = lazy_compile(
    rb"""["']?[ \t]*\r?\n[ \t]+value:[ \t]*["']?(?P<value>[^\s"']{1,4096})"""
)  # name: PASSWORD, value: x
SET_TO = lazy_compile(rb"['\]] to ['\[](?P<value>[^\n]{1,400}?)['\]](?=\s|$)")  # Tomcat: property 'keystorePass' to 'x'
VALUE_IN_PROSE = lazy_compile(
    rb"""[ \t](?:is|was|string|set to|changed to)[: \t]{1,8}["'`]?(?P<value>[^\s"'`]{4,400}[^\s"'`,.;:)])"""
)
DIRECTIVE = lazy_compile(
    rb"""[ \t]{1,64}(?:\d[ \t]|--(?:plaintext|iscrypted)[ \t])?(?:"(?P<dq>[^"\s][^"\n]{0,400})"|'(?P<sq>[^'\s][^'\n]{0,400})'|(?P<bare>[^\s"';=:]{1,400})[ \t]*(?:;|\r?\n|$|[ \t]#))"""
)
# A setting that is alone on its line may have any characters in its value.
OWN_LINE = lazy_compile(rb"(?:\A|\n)[ \t]*(?:#[ \t]*)?(?:\w{1,30}[ \t]+)?\Z")
REST_OF_LINE = lazy_compile(
    rb"""[ \t]{1,64}(?P<value>[^\s"';=:{]\S{0,400}?)[ \t]*(?:(?:;[ \t]*)?(?:\r?\n|\Z)|;[ \t}]|[ \t][#!])"""
)
# In drbd.conf and named.conf, a line break is a blank.
STATEMENT_BELOW = lazy_compile(rb"""[ \t]{0,64}\r?\n\s{0,200}"([^"\n]{1,400})"\s{0,64};""")
MEMBER = lazy_compile(rb""":[ \t\r\n]{0,64}"([^"\n]{1,400})\"""")

QUOTE = lazy_compile(rb"""(?<!\\)(?:''|""|["'])""")  # doubled quotes are SQL escapes
TEST_RESULT = lazy_compile(rb"(?:^|[^\w-])(?:PASS|Pass|pass)$")  # "PASS: 3 of 4 tests"
STATEMENT_END = lazy_compile(rb"[\"']?[ \t]*;")
PASSWORD_LIKE_WORD = lazy_compile(
    rb"[ \t](?=[A-Za-z]*[\d!#$%&*+@^_~])([^\s\"'`(){}]{6,200}[^\s\"'`(){},.;:])(?=[\s,.;:]|$)"
)
AFTER_LOGIN = lazy_compile(rb"\b(?:login|user)[ \t]+\S+[ \t]+(?:\w+-)?$")
PARAMETER = lazy_compile(
    rb"\b(?:param|meta|utilization|attribute)[ \t][^\n]{1,120}[ \t]set[ \t]+$"
)  # crm resource param R set NAME x
BEFORE_SECRET = lazy_compile(
    rb"(?:(?:with|using)(?:[ \t]the)?|\buser[ \t]+\S+|(?:set|add)-header|Header[ \t]+(?:always )?(?:set|add)|\bhdr)[ \t]+$"
)
PREFIX_ALLOWING_QUOTED_VALUE = lazy_compile(rb"(?i)(?:\bby|\buser|\bwith|\{|:)[ \t]+(?:\S+[ \t]+)?$")

# ---- values

ESCAPED_QUOTES = lazy_compile(
    rb"""(?P<quote>\\{1,3}["']|&quot;|&apos;|&#39;|&#34;)(?P<value>[^\n]{0,4096}?)(?P=quote)"""
)
DOUBLE_QUOTED = lazy_compile(rb'"((?:[^"\\\n]|\\[^\n]){0,4096})"')
SQL_QUOTED = lazy_compile(rb"''([^'\s][^'\n]{0,400})''")  # quotes inside a string of PostgreSQL
SINGLE_QUOTED = lazy_compile(rb"'([^'\n]{0,4096})'")
# A word as a shell reads it, up to what separates arguments, fields of a URL or members of a list.
WORD = lazy_compile(
    rb"""(?:[^\s\0"'<>,;&|\\]|[,;&|](?![ \t\r\n\0]|$|[\w.-]{1,64}=|\w)|[,;|&](?=\w)(?![\w.-]{1,64}=)|\\[^\n]"""
    rb"""|"(?:[^"\\\n]|\\[^\n]){0,400}"|'[^'\n]{0,400}'){1,4096}"""
)
UNCLOSED = lazy_compile(
    rb"""["'](?P<value>[^\s"']{4,400})(?=(?:[ \t][^\n"']{0,400})?(?:\n|\Z))"""
)  # where a log cut off the rest
QUOTED_WORDS = lazy_compile(rb"""=(?P<value>[^\s"'=]{1,200}(?: [^\s"'=]{1,200}){1,20})(?P<quote>["'])""")
BRACES = lazy_compile(rb"\{([^{}\"'\n]{1,400})\}")  # PWD={x;y} of ODBC
BRACKETS = lazy_compile(rb"\[([^\[\]\"'\s=]{1,400})\]")
LIST_TOKEN = lazy_compile(rb'"((?:[^"\\\n]|\\[^\n]){0,4096})"|[\[\]]')
FIELD_END = lazy_compile(rb"[ \t]{0,8}[,}]")  # not the type in Go's []string{"x"}
LINE = lazy_compile(rb"[^\r\n\0]{1,4096}")
EXPRESSION = lazy_compile(rb"[A-Za-z_]{1,64} (?:[~?+*<>%]|[=!][=~]|&&|\|\|) ")  # of a program: secret = origin ~ file
COMMENT = lazy_compile(rb"[ \t]+(?:#(?![A-Za-z]{0,40}\d)|\\)[^\n]*$|[ \t]+$")
BLOCK = lazy_compile(rb"[|>][+-]?[ \t]*\r?\n(?P<value>(?P<indent>[ \t]+)[^\n]*\n?(?:(?P=indent)[^\n]*\n?){0,100})")
OPENING_BRACKETS = {b")": b"(", b"]": b"[", b"}": b"{"}

# ---- pairs: <nvpair name="passwd" value="x"/>, {"name": "passwd", "value": "x"}

NAME_ATTRIBUTE = lazy_compile(
    rb"""\b(?:[nN]ame|[kK]ey|k|attribute|attr|attr_name|param|parameter|field|property|label|env|var)\\{0,3}(?:["']|&quot;)?[ \t]*[=:][ \t]*"""
    rb"""(?:\\{0,3}["']|&quot;)[\w.:@/-]{0,100}$"""
)
VALUE_AFTER = lazy_compile(
    rb"""[^<>{}]{0,1000}?\b[vV]al(?:ue)?\\{0,3}(?:["']|&quot;)?[ \t]*[=:][ \t\r\n]*(?:(?P<esc>\\{1,3}["']|&quot;)(?P<escaped>.{0,4096}?)(?P=esc)|"(?P<dq>[^"<]{0,4096})"|'(?P<sq>[^'<]{0,4096})')"""
)
VALUE_BEFORE = lazy_compile(
    rb"""\b[vV]al(?:ue)?\\{0,3}(?:["']|&quot;)?[ \t]*[=:][ \t]*(?:(?P<esc>\\{1,3}["']|&quot;)(?P<escaped>[^<]{0,400}?)(?P=esc)|"(?P<dq>[^"<]{0,4096})"|'(?P<sq>[^'<]{0,4096})')[^<>{}]{0,400}$"""
)
# Mentions that are not settings: "(owner node ID 1) pass: vote from node01", "registration token: 9f93...".
NOT_A_SETTING = lazy_compile(rb"\) $|registration $")
# A quoted value of an attribute or a member: a brace or an angle bracket in it neither begins nor ends a pair.
MEMBER_VALUE = lazy_compile(rb"""(?<=[\w"])(?:="[^"<\n]{0,1000}"|(?<="): ?"(?:[^"\\\n]|\\.){0,1000}")""")
BRACKETS_AS_LETTERS = bytes.maketrans(b"<>{}", b"____")
QUOTED_GROUPS = ("escaped", "dq", "sq")


ELEMENT_PREFIXES = (b'"', b"'", b"<key>", b"<name>", b"<param-name>", b"-name>")
END_TAG_START = lazy_compile(rb"</(?:[\w-]{1,40}:)?$")
CALL_PREFIX = lazy_compile(rb"""\w\(["']$""")
YAML_PREFIXES = (b"name: ", b'name: "', b"name: '", b"key: ", b'key: "')


def values_for_name(text: bytes, begin: int, end: int) -> list[ValueSpan]:
    """Return the values that belong to the name at `begin`:`end`."""
    if is_false_positive(text, begin, end):
        return []
    if text[begin:end].lower().endswith(b"password") and (strings := after_password(text, end)):
        return [ValueSpan(*span, is_certain=True) for span in strings]
    if text.endswith(b"Setting ", 0, begin) and (update := ATTRIBUTE_UPDATE.match(text, end)):
        return [_stripped(text, *update.span(group)) for group in ("old", "new") if update[group]]
    values = [_trim_to_quotes(text, value) for value in _candidate_values(text, begin, end)]
    spans = {value[:2] for value in values}
    values += [ValueSpan(*span, is_certain=True) for span in unescaped_values(text, begin, end) if span not in spans]
    if words := password_of_words(text, begin, end):
        values.append(ValueSpan(*words, is_certain=True))
    if (stated := value_in_sentence(text, begin, end)) and not any(value.begin == stated[0] for value in values):
        values.append(ValueSpan(*stated, is_certain=False))
    if traced := traced_value(text, end):
        values.append(ValueSpan(*traced, is_certain=True))
    return values


def _trim_to_quotes(text: bytes, value: ValueSpan) -> ValueSpan:
    """Trim a value to the quoted string in which it begins: -H 'X-Auth-Token: x' https://y."""
    content = text[value.begin : value.end]
    if b'"' not in content and b"'" not in content:
        return value
    open_quote, line = b"", max(0, text.rfind(b"\n", 0, value.begin) + 1, value.begin - QUOTE_CONTEXT_BYTES)
    for sign in QUOTE.finditer(text, line, value.end):
        if sign.start() < value.begin:
            if sign[0] == open_quote:
                open_quote = b""
            elif (
                not open_quote and len(sign[0]) == 1 and not text[max(line, sign.start() - 1) : sign.start()].isalnum()
            ):
                open_quote = sign[0]
        elif open_quote and sign[0] == open_quote:
            return value._replace(end=sign.start())
    return value


def _candidate_values(text: bytes, begin: int, end: int) -> list[ValueSpan]:
    """Return the values after the name, or before it."""
    before = text[max(0, begin - 160) : begin]
    if text.startswith(b">", end) and END_TAG_START.search(before):
        return []
    if NAME_ATTRIBUTE.search(before) and (values := _pair_values(text, begin, end)):
        return values
    for pattern in _context_patterns(before):
        if match := pattern.match(text, end):
            return [_stripped(text, *match.span("value"))]
    if CALL_PREFIX.search(before) and (called := NEXT_CALL_ARGUMENT.match(text, end)):
        return value_at(text, called.end())
    if assigned := VALUE_OPTION.match(text, end):
        return value_at(text, assigned.end())
    separator = SEPARATOR.match(text, end)
    if separator:
        return _values_after_separator(text, before, separator)
    if before.endswith(b"<") or re.search(rb"<[\w-]{1,40}:$", before):
        element = ELEMENT.match(text, end)
        return [_stripped(text, *element.span("value"))] if element else []
    if before.endswith(b"-") or text[begin : begin + 1] == b"-":
        argument = ARGUMENT.match(text, end)
        return value_at(text, argument.end()) if argument else []
    return _directive_values(text, before, text[begin:end], end)


def _context_patterns(before: bytes) -> Iterator[re.Pattern[bytes]]:
    """Yield the value patterns that apply, given the text before the name."""
    yield CIB_DIFF_VALUE
    if b"<parameter " in before:
        yield METADATA_DEFAULT
    if before.endswith(b'<nvpair id="'):
        yield VALUE_AFTER_ID
    if before.endswith(ELEMENT_PREFIXES):
        yield ELEMENT_TEXT
    if before.endswith(YAML_PREFIXES):
        yield VALUE_ON_NEXT_LINE
    if before.endswith(b"{"):
        yield TUPLE
    if before.endswith((b"&lt;", b":")):
        yield ESCAPED_ELEMENT
    if before.endswith((b">", b">--")):
        yield SIBLING_ELEMENT
    if before.endswith((b"property '", b"property [")):
        yield SET_TO


def value_at(text: bytes, begin: int) -> list[ValueSpan]:
    """Return the value that begins at `begin`: quoted, or one word."""
    for pattern, group in ((ESCAPED_QUOTES, "value"), (SQL_QUOTED, 1), (DOUBLE_QUOTED, 1), (SINGLE_QUOTED, 1)):
        match = pattern.match(text, begin)
        if match and not _word_continues(text, match.end()):
            return [ValueSpan(*match.span(group), is_certain=True)]
    if unclosed := UNCLOSED.match(text, begin):
        return [ValueSpan(*unclosed.span("value"), is_certain=True)]
    word = WORD.match(text, begin)
    if not word:
        return []
    end = word.end()
    while end > begin and (opening := OPENING_BRACKETS.get(text[end - 1 : end])) and opening not in text[begin:end]:
        end -= 1
    return [ValueSpan(begin, end, is_certain=False)]


def _word_continues(text: bytes, end: int) -> bool:
    """Return whether a word continues after its quotes, as in 'a'"b" and "a"b."""
    return bool(re.match(rb"""[\w"'$\\]""", text[end : end + 1]))


def _values_after_separator(text: bytes, before: bytes, separator: re.Match[bytes]) -> list[ValueSpan]:
    """Return the values after a separator."""
    begin, begins_line = separator.end(), _is_at_line_start(before)
    if separator["close"] and (next_line := NEXT_LINE.match(text, begin)):
        return value_at(text, next_line.end())
    first = text[begin : begin + 1]
    if bracketed := (BRACES if first == b"{" else BRACKETS).match(text, begin):
        return [ValueSpan(*bracketed.span(1), is_certain=True)]
    if first == b"{":
        end = text.find(b"}", begin, begin + MAX_VALUE_BYTES)
        return [ValueSpan(*match.span(1), is_certain=True) for match in MEMBER.finditer(text, begin, max(begin, end))]
    if block := BLOCK.match(text, begin):
        return [_stripped(text, *block.span("value"))] if begins_line else []
    if first == b"[":
        return _members_of_list(text, begin)
    spaced = begins_line and separator["space"] and first not in (b'"', b"'")
    if spaced and (line := LINE.match(text, begin)):
        if b" " in line[0] and TEST_RESULT.search(before + text[separator.start() - 4 : separator.start()]):
            return []
        kept = COMMENT.sub(b"", line[0])
        return [ValueSpan(begin, begin + len(kept), is_certain=True)]
    if NOT_A_SETTING.search(before) and separator["sign"] == b":" and not separator["close"]:
        return []
    is_certain = bool(separator["sign"] != b":" or separator["close"] or begins_line)
    if separator["space"] and EXPRESSION.match(text, begin):
        is_certain = False
    words = [value._replace(is_certain=value.is_certain or is_certain) for value in value_at(text, begin)]
    return words + _rest_of_quotes(text, before, separator)


def _members_of_list(text: bytes, begin: int) -> list[ValueSpan]:
    """Return the strings up to the bracket that closes a list, or else up to the end of the line."""
    members, depth = [], 0
    for token in LIST_TOKEN.finditer(text, begin, _line_end(text, begin)):
        if token[1] is not None:
            is_key = text.startswith(b":", token.end()) and is_keyword(token[1].decode("latin-1"))
            if not is_key:
                members.append(ValueSpan(*token.span(1), is_certain=True))
        elif token[0] == b"[":
            depth += 1
        else:
            depth -= 1
            if depth == 0 and FIELD_END.match(text, token.end()):
                break
    return members


def _rest_of_quotes(text: bytes, before: bytes, separator: re.Match[bytes]) -> list[ValueSpan]:
    """Return the value of "name=two words", as pcs and systemd quote it; "NAME=value program" is a command of a shell."""
    rest = QUOTED_WORDS.match(text, separator.start())
    if not rest or before[-1:] != rest["quote"]:
        return []
    is_variable = text[separator.start() - 1 : separator.start()].isupper() and b"Environment=" not in before
    return [] if is_variable else [ValueSpan(*rest.span("value"), is_certain=True)]


def _pair_values(text: bytes, begin: int, end: int) -> list[ValueSpan]:
    """Return the value of the pair that has this name, also where another of its members has a bracket."""
    if direct_values := _value_in_pair(text, begin, end):
        return direct_values
    first = max(0, begin - PAIR_CONTEXT_BYTES)
    context = MEMBER_VALUE.sub(
        lambda member: member[0].translate(BRACKETS_AS_LETTERS), text[first : end + PAIR_CONTEXT_BYTES]
    )
    values = _value_in_pair(context, begin - first, end - first)
    return [ValueSpan(first + value.begin, first + value.end, is_certain=True) for value in values]


def _value_in_pair(text: bytes, begin: int, end: int) -> list[ValueSpan]:
    match = VALUE_AFTER.match(text, end)
    if not match:
        start = max(0, begin - MAX_VALUE_BYTES)
        # Inside an XML tag, a brace is an ordinary character.
        opening = text.rfind(b"<", start, begin)
        if opening < 0 or text.find(b">", opening, begin) >= 0:
            opening = max(opening, text.rfind(b"{", start, begin), start)
        match = VALUE_BEFORE.search(text, opening, begin)
    if not match:
        return []
    return [ValueSpan(*match.span(group), is_certain=True) for group in QUOTED_GROUPS if match[group] is not None]


def _directive_values(text: bytes, before: bytes, name: bytes, end: int) -> list[ValueSpan]:
    """Return the value of `name value`, as drbd.conf, snmpd.conf, netrc and SQL have it, and of `name is value`."""
    statement = VALUE_IN_PROSE.match(text, end)
    if statement and not statement["value"].isalpha():
        return [ValueSpan(*statement.span("value"), is_certain=False)]
    if OWN_LINE.search(before[-80:] if b"\n" in before[-80:] else before) and (rest := REST_OF_LINE.match(text, end)):
        return [ValueSpan(*rest.span("value"), is_certain=b";" in text[rest.end("value") : rest.end()])]
    if below := STATEMENT_BELOW.match(text, end):
        return [ValueSpan(*below.span(1), is_certain=True)]
    if BEFORE_SECRET.search(before) and (word := _password_like_word(text, end)):
        return [word]
    match = DIRECTIVE.match(text, end)
    if not match:
        return []
    group = next(quoting for quoting in ("dq", "sq", "bare") if match[quoting] is not None)
    ends_statement = STATEMENT_END.match(text, match.end(group)) is not None
    is_setting = _is_at_line_start(before) or AFTER_LOGIN.search(before) or PARAMETER.search(before)
    if (
        is_setting
        or ends_statement
        or (group != "bare" and (PREFIX_ALLOWING_QUOTED_VALUE.search(before) or b"passw" in name.lower()))
    ):
        return [ValueSpan(*match.span(group), is_certain=group != "bare" or ends_statement)]
    return []


def _password_like_word(text: bytes, begin: int) -> ValueSpan | None:
    """Return the word after a name in a sentence, if it has digits or signs as passwords do."""
    match = PASSWORD_LIKE_WORD.match(text, begin)
    return ValueSpan(*match.span(1), is_certain=False) if match else None


def _is_at_line_start(before: bytes) -> bool:
    """Return whether the name begins the line, apart from indentation, comment signs and the like."""
    line = before[before.rfind(b"\n") + 1 :]
    return bool(
        re.fullmatch(rb"[ \t]*(?:[-#;*][ \t]*|export[ \t]+|set[ \t]+|Environment=[\"']?)?[\w.\[\]\"' -]{0,80}", line)
    ) and (
        len(before) < 160 or b"\n" in before  # noqa: PLR2004 - as much as the caller cuts out
    )


def _line_end(text: bytes, begin: int) -> int:
    end = text.find(b"\n", begin, begin + MAX_VALUE_BYTES)
    return end if end >= 0 else min(len(text), begin + MAX_VALUE_BYTES)


def _stripped(text: bytes, begin: int, end: int) -> ValueSpan:
    """Return the value without the white space around it."""
    value = text[begin:end]
    begin += len(value) - len(value.lstrip())
    return ValueSpan(begin, begin + len(value.strip()), is_certain=True)
