"""Recognises false positives after a secret-like name: an error message, a line number or a version.

    cannot open /etc/shop/secret: Read-only file system        upgrade base-passwd:amd64 3.6.1 3.6.3

Sources: perror(3), dpkg(1) on its log, and the cipher lists of openssl-ciphers(1).
"""

from collectors.redaction.common_words import ARCHITECTURES, begins_message, is_common
from collectors.redaction.passphrases import only_begins_like_error
from ha_report.common.safe_regex import lazy_compile

COLON = lazy_compile(rb"""(?:["'`\]]|\xe2\x80\x99)?: (?:\[Errno \d+\] |\(?\d{1,3}\)? ?(?=[A-Z][a-z]+ ))?""")
SENTENCE = lazy_compile(rb"[A-Za-z][a-z'/-]{0,30}(?:[:,]? [A-Za-z(]|\.?$)")
ARCHITECTURE = lazy_compile(rb":(?:" + b"|".join(sorted(ARCHITECTURES)) + rb")(?![^\s,.:)])")
VERSION = lazy_compile(rb"[ \t]{1,64}\(?(?:\d{1,2}:)?\d{1,8}\.\d{1,8}(?:[.+~-][\w.+~-]{1,60})?(?![^\s,)])")
NOT_A_PACKAGE_NAME = lazy_compile(rb"-.*|.*(?:[A-Z].*|pass|password|pw)")
LINE_NUMBER = lazy_compile(rb":\d{1,6}(?![^\s:,)\]])")
PAM_GROUP = lazy_compile(rb":(?:auth|account|session|setcred|chauthtok)\)")  # pam_unix(passwd:chauthtok)
COUNT = lazy_compile(rb'": \d+[,\s}]')
COUNTS, LONGEST_COUNTS = b'"redacted": {', 4096  # the manifest's redaction counts, and their size limit
EMPTY_VALUE = lazy_compile(rb"= [\w.-]{1,64}=(?!=|\s*$)")  # passwd= login=root
# The name is a resource id if an instance or operation follows it, or if it is in a crm shell statement.
RESOURCE_SUFFIX = lazy_compile(rb":(?:\d{1,3}_[a-z_]{4,12}_\d|(?:\d{1,3}:)?[a-z_]{4,12}:std(?:err|out))")
STATEMENT = lazy_compile(rb"(?:primitive|group|clone|ms|master|order|colocation|location)(?: [\w.:-]{1,100}){0,20} ")
LONGEST_STATEMENT = 400  # bytes before the name
CIPHER = lazy_compile(rb":[!+@-]?[A-Za-z][A-Z0-9+=-]{2,40}(?![^\s:;\"'])")
# OpenSSL reports error:CODE:LIBRARY:FUNCTION:REASON, and many of its functions are named after keys.
OPENSSL_LIBRARY = lazy_compile(rb"(?:error:[0-9A-F]{8}:[\w ]{1,40}|\w routines):\Z")
KEY_MISMATCH = lazy_compile(rb"""["']?: ?key (?:values|type) mismatch""")
# A program that could not obtain a secret has none to log.
NOT_OBTAINED = lazy_compile(
    rb"(?i)\b(?:(?:could|can) ?not|couldn't|can't|(?:unable|failed) to|error(?: while)?) "
    rb"(?:get|read|load|locat|fetch|obtain|retriev|find|acquir|refresh|renew|request|creat|initiali|open|set(?:ting)? up)[a-z]{0,4}"
    rb"(?: (?!with |using |for |by )[a-z0-9-]{1,20}){0,3} \Z"
)
LONGEST_FAILURE = 100  # bytes before the name
# AADSTS7000222, ORA-01017, AccessDenied, invalid_grant
ERROR_CODE = lazy_compile(rb"(?:[A-Z]{2,8}-?\d{3,8}|E[A-Z]{2,14}|(?:[A-Z][a-z]{1,15}){1,6}|[a-z_]{3,30}): [A-Za-z]")
# NoCredentialProviders, ExpiredToken, CredentialUnavailableError
ERROR_NAME = lazy_compile(
    rb"(?=[A-Za-z]{0,60}(?:Not?|Invalid|Expired|Missing|Unable|Unauthorized|Unknown|Denied|Failed|Failure|Error|Exception)(?![a-z]))"
    rb"(?:[A-Z][a-z]{1,15}){2,6}(?=[.,:;)\"']?(?:\s|$))"
)
REFUSAL = lazy_compile(rb"(?:invalid|unauthorized|unsupported|expired|missing)_[a-z_]{1,48}")
PLAIN_WORDS = lazy_compile(rb"[A-Z]?[a-z]{1,15}(?:[ _][a-z]{1,15}){0,3}(?=[.,]?(?:\s|$))")


def is_false_positive(text: bytes, begin: int, end: int) -> bool:
    """Return whether the text after the name at `begin`:`end` is known not to be a secret value."""
    is_file = text[max(0, begin - 1) : begin] == b"/"
    if colon := COLON.match(text, end):
        if is_file and SENTENCE.match(text, colon.end()):
            return True
        if begins_message(text, colon.end()) and not only_begins_like_error(text, begin, end):
            return True
    elif (is_file or b"." in text[begin:end]) and LINE_NUMBER.match(text, end):
        return True
    if text.endswith(b"(", 0, begin) and PAM_GROUP.match(text, end):
        return True
    if text.endswith(b"PSK", begin, end) and CIPHER.match(text, end):
        return True
    return bool(EMPTY_VALUE.match(text, end)) or any(
        test(text, begin, end)
        for test in (_is_package, _is_redaction_count, _is_resource, _is_reason, _is_openssl_error)
    )


def _is_openssl_error(text: bytes, begin: int, end: int) -> bool:
    if KEY_MISMATCH.match(text, end):  # programs also log this reason without the fields before it
        return True
    return text.startswith(b":", end) and bool(OPENSSL_LIBRARY.search(text, max(0, begin - LONGEST_FAILURE), begin))


def _is_reason(text: bytes, begin: int, end: int) -> bool:
    """Return whether the name is followed by the reason why the secret could not be obtained."""
    colon = COLON.match(text, end)
    if not colon or not NOT_OBTAINED.search(text, max(0, begin - LONGEST_FAILURE), begin):
        return False
    plain = PLAIN_WORDS.match(text, colon.end())
    words = plain[0].replace(b"_", b" ").split() if plain else []
    if b"pass" in text[begin:end].lower():  # unlike a token, it may look like any word or code
        return len(words) > 1 and all(map(is_common, words))
    if plain and b"_" in plain[0].partition(b" ")[0]:  # one common word does not make my_secret_word an error
        return all(map(is_common, words)) or bool(REFUSAL.fullmatch(plain[0].partition(b" ")[0]))
    return any(map(is_common, words)) or any(form.match(text, colon.end()) for form in (ERROR_CODE, ERROR_NAME))


def _is_resource(text: bytes, begin: int, end: int) -> bool:
    if not text.startswith(b" ", end):
        return bool(RESOURCE_SUFFIX.match(text, end))
    first = max(0, begin - LONGEST_STATEMENT)
    return bool(STATEMENT.fullmatch(text, max(first, text.rfind(b"\n", first, begin) + 1), begin))


def _is_package(text: bytes, begin: int, end: int) -> bool:
    return bool(
        ARCHITECTURE.match(text, end)
        or (VERSION.match(text, end) and not NOT_A_PACKAGE_NAME.fullmatch(text, begin, end))
    )


def _is_redaction_count(text: bytes, begin: int, end: int) -> bool:
    """Return whether a manifest says here how many secrets of this name were masked."""
    first = max(0, begin - LONGEST_COUNTS)
    return bool(COUNT.match(text, end)) and text.rfind(COUNTS, first, begin) > text.rfind(b"}", first, begin)
