"""Finds the secret that a sentence gives: "the password of hacluster is X", "changed the PIN to X", "X is the password"."""

from collectors.redaction.vocabulary.words import software_words
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.secret_names import HARMLESS_LAST_WORDS, holds_password

_OWNER = rb"(?: (?:of|for|on|to|at|in|von|f\xc3\xbcr)(?: [^\s,;:=]{1,64}){1,6}?)"
_CHANGED = rb"(?:(?:re)?set|changed) to"
_VERB = rb"(?:(?:is|was|will be|has been|remains|ist|lautet)(?: (?:now|still|currently|jetzt))?(?: %b)?|%b)" % (
    (_CHANGED,) * 2
)
_QUOTED = rb"""\\?"(?P<a>[^"\n]{1,200}?)\\?"|'(?P<b>[^'\n]{1,200})'|&quot;(?P<c>[^\n]{1,200}?)&quot;"""
_VALUE = rb"""(?:%b|(?P<words>[^\s"'`<>]{1,200}(?: [^\s"'`<>]{1,200}){0,7}))""" % _QUOTED
_STATEMENT = lazy_compile(rb"(?: code)?%b? %b:? %b" % (_OWNER, _VERB, _VALUE))
_NEW_VALUE = lazy_compile(rb"%b? to %b" % (_OWNER, _VALUE))
_USED = (b"with ", b"using ", b"with the ", b"using the ")
_USED_VALUE = lazy_compile(rb" (?=(?P<first>\w*))%b" % _VALUE)
_CHANGE = lazy_compile(rb"(?i)\b(?:(?:re)?set(?:ting)?|chang(?:ed?|ing)|updated|rotated) (?:\S{1,64} ){0,3}\Z")
# A prompt reads the same, and any output can follow it.  So only a last word with letters and digits counts.
_AFTER_COLON = lazy_compile(rb"""(?m)%b: (?P<words>(?=\S*\d)(?=\S*[A-Za-z])[^\s"'`<>]{5,200})(?: \])?\r?$""" % _OWNER)
_VALUE_FIRST = lazy_compile(
    rb"""(?<!\S)["']?(?P<value>(?=\S*[\d!#$%@])(?=\S*[A-Za-z])[^\s"']{5,64})["']? (?:is|was|as) (?:the|my|our|its) (?:new |old )?\Z"""
)
_CONTEXT_BYTES = 100
_PASSWORD = lazy_compile(rb"(?i).*(?:passw(?:or)?[dt]|passphrase|passcode|kennwort)|pwd?|pin|secret|community")
# What programs and people say about a password, and the words with which a sentence goes on after one.
_PROSE = lazy_compile(
    rb"used|being|case(?:-.*)?|read-.*|non-.*|wrong|bad|corrupt|stale|weak"
    rb"|(?:un|in|re)?(?:set|known|valid|correct|secure|safe|necessary|kept|shown|written|given|read|built|found|taken|lost|sent)"
    rb"|blank|empty|null|strong|long|longer|short|shorter|less|more|older|good|fine|ok|okay|right|same|similar|obsolete|plain"
    rb"|plaintext|clear|cleartext|broken|hidden|due|ready|new|old|gone|part|a|an|the|this|that|it|its|my|your|our|their|no|not|too"
    rb"|very|about|only|also|always|never|now|still|just|already|again|all|one|either|neither|and|or|but|so|if|as|at|by|in|of|on|to"
    rb"|for|from|with|without|since|until|when|because|what|where|which|there|here|up|out|over|under|is|was|be|please|then|nicht"
)
# With these endings, a word of the software describes the password.  Any other, such as "crystal", is the password.
_DESCRIBES = lazy_compile(rb"[a-z]{2,}(?:[^e]ed|ly|[ai]ble|ent|ive|ous|ory|al)|[a-z]{4,}ing")
_MEASURE = lazy_compile(rb"\d{1,3} (?:char(?:acter)?s|bytes|bits|days)\b")
_END_OF_CLAUSE = b",;:.)]"
_WORD = lazy_compile(rb"\S+")


def value_in_sentence(text: bytes, begin: int, end: int) -> tuple[int, int] | None:
    """Return the span of the secret that a sentence gives to the label at `begin`:`end` of `text`."""
    if text.endswith(b"/", 0, begin):
        return None
    context_begin = max(0, begin - _CONTEXT_BYTES)
    match = _STATEMENT.match(text, end) or _AFTER_COLON.match(text, end)
    if not match and (new_value := _NEW_VALUE.match(text, end)) and _CHANGE.search(text, context_begin, begin):
        match = new_value
    if not match and text.endswith(_USED, 0, begin) and holds_password(text[begin:end]):
        match = _USED_VALUE.match(text, end)
        if match and (match["first"] or b"").lower() in HARMLESS_LAST_WORDS:  # "with password authentication"
            return None
    if match and match["words"]:
        return _secret_words(text, *match.span("words"), text[begin:end])
    if match:
        return match.span(match.lastindex or 0)
    if text.endswith((b"the ", b"my ", b"our ", b"its ", b"new ", b"old "), 0, begin) and _PASSWORD.fullmatch(
        text, begin, end
    ):
        first = _VALUE_FIRST.search(text, context_begin, begin)
        return first.span("value") if first else None
    return None


def _secret_words(text: bytes, begin: int, end: int, label: bytes) -> tuple[int, int] | None:
    """Return the span of the words that make the secret of `label`.  One with a digit or a sign is the last."""
    last, may_be_plain, is_phrase = begin, _PASSWORD.fullmatch(label), label.lower().endswith(b"phrase")
    for match in _WORD.finditer(text, begin, end):
        word = match[0].rstrip(_END_OF_CLAUSE)
        is_prose = _is_prose(word) or (word.isalpha() and not may_be_plain) or bool(_MEASURE.match(text, match.start()))
        if is_phrase and last > begin:  # it can have any words
            is_prose = False
        if not word or is_prose or word.startswith((b"(", b"-")) or (last > begin and b"=" in word):
            break
        last = match.start() + len(word)
        if word != match[0] or not word.isalpha():
            break
    return (begin, last) if last > begin else None


def _is_prose(word: bytes) -> bool:
    plain = word.lower() if word.isupper() else word
    return bool(_PROSE.fullmatch(plain) or (_DESCRIBES.fullmatch(plain) and software_words().has(plain.decode())))
