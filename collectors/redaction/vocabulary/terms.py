"""Recognises the terms that no list could hold: sizes, durations, devices, releases and flags.

Sources: systemd.net-naming-scheme(7), the kernel's devices.txt, deb-version(7), ps(1), and HAProxy's management guide.
"""

from collectors.redaction.vocabulary.words import Vocabulary
from ha_report.common.safe_regex import lazy_compile

UNIT = r"(?:[kKMGTPE]i?(?:[Bb](?:it|ps)?)?|[kmgt]b?|[Bb]|[mun]?s(?:ec)?s?|min|[hdwy]|[kMG]?Hz|bits?|bytes|st|nd|rd|th)"
_DEVICE = (
    r"(?:eth|e[mn]|en[opsPX]|wl[ops]|ibp?|br|vlan|tap|tun|vnet|virbr|nvme|dm|md|drbd|loop|tty[A-Z]{0,3}|cpu|CPU|irq|ata"
    r"|scsi|pid)\d{1,5}(?:[a-z]{1,2}\d{1,4}){0,4}|(?:bond|port|session|connection)\d\d?|team\d|p\d\d?p\d\d?|(?:[shv]d|xvd|dasd)[a-z]\d{0,2}|mpath[a-z]{1,2}\d?"
)
_RELEASE = r"(?!(?:ubuntu|build)\d\d)\d{0,4}(?:(?:deb|el|fc|ubuntu|build|sp|SP|rc|bpo|dfsg|nmu|amzn|pgdg|lp|uek)\d{1,3}(?:[a-z]{1,3}\d{0,2})?){1,2}"
_SAP_INSTANCE = r"(?:HDB|ASCS|SCS|ERS|DVEBMGS)\d\d"
_ERROR_CODE = r"AH\d{5}|(?:SQL|ADM|DB)\d{4,5}[A-Z]|HY\d{3}|AADSTS\d{5,7}"  # of Apache, Db2, ODBC and Azure
_CHECK_OF_HAPROXY = r"Layer\d|L\d(?:OKC?|TOUT|CON|RSP|STS)"
_STATE_OF_PROCESS = r"[DRSTZI]N?L?s?l?"
_SHORT_CODE = (
    r"[A-Za-z]\d{1,2}|\d{1,2}[a-z]|(?=.*\d)(?:[\da-f]{1,3}|[\dA-F]{1,3})|\d\d?of\d\d?|[fF]{4,16}|\dx[\dA-Fa-f]{1,8}"
)
_TERM = lazy_compile(
    rf"[A-Za-z]|(?:\d{{1,20}}{UNIT}){{1,4}}|{_DEVICE}|{_RELEASE}|{_SAP_INSTANCE}|{_STATE_OF_PROCESS}|{_ERROR_CODE}|{_SHORT_CODE}"
    rf"|{_CHECK_OF_HAPROXY}"
)
# Any other word with a number, such as web01 or oracle12, is a host or a password.
_NUMBERED = lazy_compile(
    r"(?i:node|link|ring|vip|ip|fs|lv|vg|disk|part|lun|target|path|slot|bus|core|queue|local|level|raid|stage|phase|line|col"
    r"|kswapd|kcompactd|watchdog|ipmi|usb|rtc|fd|sr|sg|ram|zram|pts|vcs|ptp|veth|dummy|docker|podman|tcp|udp|inet|ssh|pam|sig|rc|latin|utf(?:\dmb)?)\d\d?"
)
_DEVICE_OR_RELEASE = lazy_compile(
    rf"(?!port|team|session|connection)(?:{_DEVICE})|(?:vg|lv|link|ring|veth)\d\d?|{_RELEASE}|{_SAP_INSTANCE}"
)
_LIBRARY = lazy_compile(r"(lib[a-z]{2,20})\d{1,3}")  # its package has the version of its interface
_EXCEPTION = lazy_compile(r"((?:[A-Z][a-z]+){1,6})(?:Error|Exception)")
_CAPITALISED = lazy_compile(r"[A-Z][a-z]+")


def is_term(word: str, vocabulary: Vocabulary) -> bool:
    """Return whether `word` is made of the `vocabulary` in a usual way.  The values of its digits do not matter."""
    if _TERM.fullmatch(word) or _NUMBERED.fullmatch(word):
        return True
    if library := _LIBRARY.fullmatch(word):
        return library[1] in vocabulary.free
    if exception := _EXCEPTION.fullmatch(word):
        return all(part.lower() in vocabulary.free for part in _CAPITALISED.findall(exception[1]))
    return False


def joins_anything(word: str) -> bool:
    """Return whether `word` is a term that the software joins to any other word, as in bond0-slave."""
    return _DEVICE_OR_RELEASE.fullmatch(word) is not None
