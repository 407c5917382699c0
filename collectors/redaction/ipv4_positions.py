"""Finds the IPv4 addresses in a text, and tells them from versions and OIDs.

Both are rows of numbers with dots.  Four numbers are an address unless they read as a version.  In a longer row, they
are one if they are known as an address, or if what remains of the row is a port or the end of a name.

Four numbers are kept as a version:
- after `v`, `.so.`, a lone dot, `Release:` or a product's release, or with a release of their own after a package's name,
  if they are small: all are below 32, and the first is not 10;
- after `version`, before a distribution's release (`-4.el8`), or in a list of packages, if they are small or not known as
  an address.

Numbers are known as an address if they begin with 192.168, or if any file has them as one, other than in a name with a fifth
number.  A report learns addresses only from its own text, the settings, the nodes' interfaces and the first lines of each file.
"""

import re
from collections.abc import Callable, Iterator
from typing import NamedTuple

from collectors.redaction.address_spellings import packed_ipv4
from collectors.redaction.name_positions import follows_escape
from ha_report.common.safe_regex import lazy_compile

# It begins with a literal and only then looks behind, which lets `re` skip quickly to candidates.
_ROW_FROM_FIRST_DOT = lazy_compile(rb"\.(?<=\d\.)\d++(?:\.\d++){2,}+")
_OCTET = lazy_compile(rb"25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d")
_DIGITS = b"0123456789"
_LONGEST_NUMBER = 20
_PARTS = 4
_CONTEXT_BYTES = 100  # bytes before an address
_HOME_NETWORK = b"192.168."  # no version begins so
_PRIVATE = (b"10.", b"172.", _HOME_NETWORK)

_REVERSED = lazy_compile(rb"\.(?i:in-addr\.arpa)|(?:\.[0-9A-Fa-f]){0,28}\.ip6\.arpa")  # see address_spellings
_AFTER_PORT = (b" >", b": ")  # tcpdump: "192.0.2.1.5405 > 192.0.2.2.5405: UDP"
_YEAR = lazy_compile(rb"20\d\d")  # dump.2026.11.23.10.45.gz
_AFTER_RING_ID = b" for this ring"  # corosync 1 and 2: "sequence id 6ac.192.0.2.1 for this ring"

# Context that distinguishes a version, "5.5.2.5-2", from an address: deb-version(7), and rpm's
# NAME-VERSION-RELEASE.ARCH.
_VERSION_LABEL = lazy_compile(rb"(?i)version[\"']?[ \t]{0,16}[:=]?[ \t]{0,16}[\"']?\Z")
# These can also precede an address, as in a resource v85.12.33.44.  A lone dot begins an OID.  "Release" is a label
# before a sign or after the name of a product, and otherwise a verb.
_VERSION_MARK = lazy_compile(
    rb"(?:(?i:\bv(?:er)?\.?|\.so\.|\dubuntu|(?<![\w.])\.|\brelease[\"']?[ \t]{0,16}[:=][ \t]{0,16}[\"']?)"
    rb"|\b(?:Edition|Linux|Server|Oracle|Database|\d\d[cgi]|SQL\*Plus:) [Rr]elease )\Z"
)
_HIGHEST_IN_VERSION = 31  # few addresses have four such small numbers
_VENDORS_RELEASE = lazy_compile(
    rb"[+~](?:dfsg|ds|git|deb|really|rc|beta)|(?:_\d{1,4})?-\d[\d.]{0,20}(?:[.+~]?(?:el|fc|amzn|deb|ubuntu|build|bpo)\d|\+b\d|\.(?:x86_64|noarch|aarch64|ppc64le|s390x|i686))"
)
_RELEASE = re.compile(rb"-\d{1,3}(?:\.\d{1,6}){0,2}(?![\w-]|\.\d)")
_PACKAGE = re.compile(rb"(?:\A|\n)(?:ii +[\w.+:-]+ +|[\w.+:-]+\t)(?:\d:)?\Z")  # a line of dpkg -l or dpkg-query -W
# As rpm and the names of files have it, and as the logs of dpkg and apt do.
_NAME_OF_PACKAGE = lazy_compile(
    rb"(?:[a-z][\w+]{2,}[-_]|:(?:amd64|arm64|all|i386|ppc64el|s390x) (?:\(|\S{1,40} |\(\S{1,40}, )?)(?:\d:)?\Z"
)
_ADDRESS_LABEL = lazy_compile(rb"(?i)(?:ip|addr|address)\d?[ =:_\"'-]{1,3}\Z")


class FoundIPv4(NamedTuple):
    """An address, and where in a text it begins."""

    begin: int
    address: bytes
    is_guess: bool = False  # four other numbers of the row could be meant

    @property
    def end(self) -> int:
        """The position after its last digit."""
        return self.begin + len(self.address)


def ipv4_in(text: bytes, is_known: Callable[[bytes], bool]) -> Iterator[FoundIPv4]:
    """Yield the addresses in order.  `is_known` says whether four numbers were found to be an address elsewhere."""
    for rest in _ROW_FROM_FIRST_DOT.finditer(text):
        if _REVERSED.match(text, rest.end()):
            continue
        begin = _begin_of_row(text, rest.start())
        row = text[begin : rest.end()]
        if row.count(b".") >= _PARTS:
            yield from _in_longer_row(text, begin, row.split(b"."), is_known)
            continue
        found = FoundIPv4(begin, row)
        if _is_certain(row, is_known) or (packed_ipv4(row) and not _is_version(text, found)):
            yield found


def _is_certain(numbers: bytes, is_known: Callable[[bytes], bool]) -> bool:
    """Return whether four numbers are an address in any context."""
    if is_known(numbers):
        return not _is_small(numbers)
    return numbers.startswith(_HOME_NETWORK) and bool(packed_ipv4(numbers))


def _begin_of_row(text: bytes, first_dot: int) -> int:
    """Return where the number before a dot begins.  The digits of an escape are no part of it: #012192.0.2.1."""
    before = text[max(0, first_dot - _LONGEST_NUMBER) : first_dot]
    begin = first_dot - len(before) + len(before.rstrip(_DIGITS))
    if _OCTET.fullmatch(text, begin, first_dot):
        return begin
    return next((position for position in range(begin + 1, first_dot) if follows_escape(text, position)), begin)


def _in_longer_row(text: bytes, begin: int, numbers: list[bytes], is_known: Callable[[bytes], bool]) -> list[FoundIPv4]:
    """Return the addresses among more than four numbers."""
    known = list[FoundIPv4]()
    position = begin
    for index, number in enumerate(numbers[: 1 - _PARTS]):
        four = FoundIPv4(position, b".".join(numbers[index : index + _PARTS]))
        is_free = not known or position > known[-1].end
        if is_free and (
            _is_certain(four.address, is_known) or (is_known(four.address) and not _is_version(text, four))
        ):
            known.append(four)
        position += len(number) + 1
    if known or len(numbers) > _PARTS + 1:
        return known
    found = _among_five(text, begin, numbers)
    return [found] if found and packed_ipv4(found.address) and not _is_version(text, found) else []


def _among_five(text: bytes, begin: int, numbers: list[bytes]) -> FoundIPv4 | None:
    """Return the first or the last four of five numbers, if the fifth is a port, a date or the end of a name."""
    first = FoundIPv4(begin, b".".join(numbers[:-1]))
    last = FoundIPv4(begin + len(numbers[0]) + 1, b".".join(numbers[1:]))
    before = b"" if follows_escape(text, begin) else text[begin - 1 : begin]
    has_port = text.startswith(_AFTER_PORT, last.end)
    if not packed_ipv4(last.address):  # 192.0.2.1.5405, 192.0.2.1.20240101.log
        return first if has_port or not _is_small(first.address) else None
    if text.startswith(_AFTER_RING_ID, last.end):
        return last
    if not packed_ipv4(first.address):  # node01.192.0.2.1, 20240101.192.0.2.1.log
        is_version_or_time = _is_small(last.address) or _YEAR.fullmatch(numbers[0])
        return last if before.isalpha() or not is_version_or_time else None
    if has_port and not before.isalpha() and before not in (b"-", b"_"):
        return first
    if before.isalpha() or (has_port and len(numbers[0]) == 1):  # eth0.192.0.2.1, "web-1.192.0.2.1: "
        return last._replace(is_guess=True)
    return first._replace(is_guess=True) if has_port else None  # "vip-192.0.2.1.80: "


def _is_small(numbers: bytes) -> bool:
    """Return whether four numbers are more like those of a version, 11.5.7.2, than those of an address."""
    return not numbers.startswith(_PRIVATE) and max(packed_ipv4(numbers), default=0) <= _HIGHEST_IN_VERSION


def _is_version(text: bytes, found: FoundIPv4) -> bool:
    """Return whether four numbers are a version; where that is in doubt, they are an address."""
    before = text[max(0, found.begin - _CONTEXT_BYTES) : found.begin]
    has_label = before.rstrip(b" \t\"':=").lower().endswith(b"version") and _VERSION_LABEL.search(before)
    if has_label or _VENDORS_RELEASE.match(text, found.end):
        return True
    if _is_small(found.address) and _VERSION_MARK.search(before):
        return True
    if before.endswith(b"Release ") and text.startswith(b".0", found.end):  # Oracle's have five numbers
        return True
    has_release = text[found.end : found.end + 1].isalpha() or _RELEASE.match(text, found.end)
    if not has_release or _ADDRESS_LABEL.search(before):
        return False
    return bool(_PACKAGE.search(before) or (_is_small(found.address) and _NAME_OF_PACKAGE.search(before)))
