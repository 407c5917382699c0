"""Finds the organisation in the subject or issuer of a certificate, and masks its units, places and people.

Sources: RFC 4514, and the forms of openssl-namedisplay-options(1): /C=DE/O=Acme and C = DE, O = Acme.
"""

import re
from collections.abc import Iterator

from collectors.redaction.common_words import is_common
from collectors.redaction.organisations import is_distinctive
from ha_report.common.safe_regex import lazy_compile

_PRIVATE_TYPES = (b"O", b"OU", b"CN", b"L", b"ST", b"GN", b"SN", b"street", b"STREET", b"postalCode")
_TYPE = b"(?:%b|C|DC|UID|emailAddress|EMAILADDRESS|serialNumber)" % b"|".join(_PRIVATE_TYPES)
_SEPARATOR = rb"(?:(?<! )/|[,;] ?)"
# No character that ends a string of XML or JSON, or the bracket around a subject.
_CHARACTER = (
    rb"""(?:&amp;|\\{1,2}(?:,|x?[0-9A-F]{2})|(?<=\w)'(?=\w)|&(?![a-z]{2,4};|#)|[^\x00-\x20,;:/="'<>()\[\]\\&\xff])"""
)
# A message may go on after the last value, which therefore ends before the first word in lower case.
_VALUE = (
    rb'(?:"[^"=<>\n]{1,128}"(?=%(separator)b|[ \r]*$)'
    rb"|%(character)b(?:%(character)b|[ ()]){0,127}(?=%(separator)b%(type)b ?=)"
    rb"|%(character)b{1,128}(?: (?=[A-Z&\xc3-\xd4])%(character)b{1,64}){0,7})"
) % {b"separator": _SEPARATOR, b"character": _CHARACTER, b"type": _TYPE}
_ATTRIBUTE = lazy_compile(rb"(?m)(%b)(?: = |=)(%b)" % (_TYPE, _VALUE))
_SUBJECT = lazy_compile(
    rb"(?m)(?<![\w-])%b(?: = |=)%b(?:%b%b(?: = |=)%b){1,16}" % (_TYPE, _VALUE, _SEPARATOR, _TYPE, _VALUE)
)
# Of all attributes, only a common name is recognised alone.  It is a person's name, a quoted text or one word.
_NAME_OF_PERSON = rb"[A-Z\xc3-\xd4]'?[A-Za-z\x80-\xff][\w\x80-\xff-]{0,64}"
_INITIAL_OR_PARTICLE = rb"(?:[A-Z]\.?|v[ao]n|de[lnr]?|d[aiu]|l[ae])"
_LONE_COMMON_NAME = lazy_compile(
    rb"(?<![\w-])(CN)(?: = |=)("
    rb"%(name)b(?:(?: %(between)b){0,2} %(name)b(?![\w\x80-\xff=-])){1,3}"
    rb'|"[A-Za-z\x80-\xff][^"=<>\n]{0,127}"'
    rb"|[\w.*@\x80-\xff-]{0,127}[\w\x80-\xff](?![\x80-\xbf]))"
    % {b"name": _NAME_OF_PERSON, b"between": _INITIAL_OR_PARTICLE}
)
_SIGNS = (b"CN=", b"CN = ", b"OU=", b"/O=", b",O=", b" O=", b"O = ")  # a text without any is not searched
_LEGAL_FORM = lazy_compile(
    rb"(?i)(?:\\?,? (?:gmbh|ag|kg|se|e\.v|inc|llc|ltd|limited|plc|pty|corp|corporation|co|&|&amp;"
    rb"|s\.?a|sas|sarl|s\.?l|s\.?r\.?l|s\.?p\.?a|b\.?v|n\.?v|ab|oy|as|k\.?k)\.?){1,4}\Z"
)
_PSEUDONYM = lazy_compile(rb"(?:host|user|org|cluster|account|[Ww]ord|WORD)\d+|domain\d+\.example")
_LETTER = lazy_compile(rb"[A-Za-z\x80-\xff]")


def organisations_in(text: bytes) -> Iterator[bytes]:
    """Yield the organisations of subjects without their legal forms, if they can be replaced in any other text, too."""
    if not _may_have_subject(text):
        return
    for subject in _SUBJECT.finditer(text):
        for attribute_type, value in _ATTRIBUTE.findall(subject[0]):
            name = _bare_name(value)
            if attribute_type == b"O" and is_distinctive(name.lower()):
                yield name


def without_subjects(text: bytes) -> bytes:
    """Mask what has no pseudonym in each subject.  The same words stay elsewhere: Berlin is also in a time zone."""
    if not _may_have_subject(text):
        return text
    text = _SUBJECT.sub(lambda subject: _ATTRIBUTE.sub(_masked_attribute, subject[0]), text)
    return _LONE_COMMON_NAME.sub(_masked_attribute, text)


def _may_have_subject(text: bytes) -> bool:
    return any(sign in text for sign in _SIGNS)


def _bare_name(value: bytes) -> bytes:
    return _LEGAL_FORM.sub(b"", value.strip(b'" '))


def _masked_attribute(attribute: re.Match[bytes]) -> bytes:
    """Return an attribute such as L=Berlin with its value masked, if that may still identify the site."""
    attribute_type, value = attribute.groups()
    without_pseudonyms = _PSEUDONYM.sub(b"", _bare_name(value))
    if attribute_type not in _PRIVATE_TYPES or is_common(without_pseudonyms):
        return attribute[0]
    if attribute_type != b"postalCode" and not _LETTER.search(without_pseudonyms):
        return attribute[0]
    mask = b'"******"' if value.startswith(b'"') else b"******"
    return attribute[0].removesuffix(value) + mask
