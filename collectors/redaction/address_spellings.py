"""Replaces addresses in their other spellings, each with the same spelling of the address's pseudonym.

    vip_192_0_2_7    3221225991    0xc0000207    enx525400a1b2c3    5254.00a1.b2c3    nic_52-54-00-a1-b2-c3
    7.2.0.192.in-addr.arpa    1.0.0.(...).2.ip6.arpa

corosync derives a node's ID from its IPv4 address, and can clear the highest bit: see `nodeid` in corosync.conf(5).
"""

import re
from collections.abc import Callable
from ipaddress import IPv4Address, IPv6Address

from collectors.redaction.name_positions import follows_escape
from collectors.redaction.near_search import matches_near, replaced
from ha_report.common.safe_regex import lazy_compile

# In a text's shape, all spellings begin with a literal, which `re` finds fast.
_SHAPE = bytes.maketrans(b"123456789abcdefABCDEF_", b"0" * 21 + b"-")
_LONG_NUMBER, _CISCO = lazy_compile(rb"000000000*"), lazy_compile(rb"\.0000\.0000")
_PART_OF_JOINED = lazy_compile(rb"-0{1,3}-0{1,3}-0")
_JOINED = lazy_compile(rb"(?<!\d)\d{1,3}([_-])\d{1,3}(?:\1\d{1,3}){2,8}(?!\d)")
_PART_OF_JOINED_MAC = lazy_compile(rb"-00-00-00-00-00")
_JOINED_MAC = lazy_compile(rb"(?i)(?<![^\W_])[0-9a-f]{2}([_-])[0-9a-f]{2}(?:\1[0-9a-f]{2}){4,6}(?![^\W_])")
_CISCO_MAC = lazy_compile(rb"(?i)(?<![\w.])[0-9a-f]{4}\.[0-9a-f]{4}\.[0-9a-f]{4}(?!\w|\.\w)")
_REVERSED_IPV4 = lazy_compile(
    rb"(?:(?<!\d)(?<![^A-Za-z]\d/)|(?<=#01\d)|(?<=%20))"  # not the prefix length of RFC 2317's 32/27.2.0.192.in-addr.arpa
    rb"(?:\d{1,3}\.){2,4}(?=(?i:in-addr\.arpa))"
)
_REVERSED_IPV6 = lazy_compile(rb"(?i)(?<![\w.])(?:[0-9a-f]\.){4,32}(?=ip6\.arpa)")
_VALID_IPV4 = lazy_compile(rb"\.".join([rb"(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)"] * 4))
_HIGH_BIT, _ALL_NUMBERS = 1 << 31, 1 << 32
_IPV4_PARTS, _MAC_PARTS, _IPV4_DIGITS, _MAC_DIGITS, _IPV6_DIGITS = 4, 6, 8, 12, 32
_NUMBER_OF_HOME = lazy_compile(rb"32322(?:(?<![0-9a-fA-F]32322)|(?<=#0[0-3][0-7]32322))\d{5}(?![0-9a-fA-F])")
_HOME_NETWORK = 0xC0A8  # 192.168; few other numbers begin so


def packed_ipv4(address: bytes) -> bytes:
    """Return the four bytes of an address, or none if it is invalid.  `ipaddress` takes five times as long."""
    return bytes(map(int, address.split(b"."))) if _VALID_IPV4.fullmatch(address) else b""


def addresses_in_node_ids(text: bytes) -> bytes:
    """Return the addresses of 192.168 that a text has as numbers, with blanks between them."""
    numbers = sorted(map(int, set(_NUMBER_OF_HOME.findall(text))))
    return " ".join(str(IPv4Address(number)) for number in numbers if number >> 16 == _HOME_NETWORK).encode()


def _numbers_of(address: bytes) -> list[bytes]:
    """Return an IPv4 address as a number in both byte orders: unsigned, without its highest bit, signed, and in hex."""
    packed, spellings = packed_ipv4(address), list[bytes]()
    for number in (int.from_bytes(packed, "big"), int.from_bytes(packed, "little")):
        signed = number - _ALL_NUMBERS if number >= _HIGH_BIT else number
        spellings += (b"%d %d %d %08x" % (number, number % _HIGH_BIT, signed, number)).split()
    return spellings


class AddressSpellings:
    """Most spellings could be other numbers, so they count only if a file has the address in its usual form."""

    def __init__(self, pseudonym_of_ip: Callable[[bytes], bytes], pseudonym_of_mac: Callable[[bytes], bytes]) -> None:
        self._ip, self._mac = pseudonym_of_ip, pseudonym_of_mac
        self._addresses: set[bytes] = set()
        self._address_by_number: dict[bytes, bytes] = {}

    def learn_ipv4(self, address: bytes) -> None:
        """Note four numbers with dots.  A network's address is a round number, like many sizes."""
        if address in self._addresses or address.startswith((b"0.", b"255.")) or not _VALID_IPV4.fullmatch(address):
            return
        self._addresses.add(address)
        if not address.endswith(b".0"):
            self._address_by_number |= dict.fromkeys(_numbers_of(address), address)

    def knows(self, address: bytes) -> bool:
        """Return whether an IPv4 address has been noted."""
        return address in self._addresses

    def learn_mac(self, address: bytes) -> None:
        """Note a MAC address."""
        self._addresses.add(address.translate(None, b":-").lower())

    def pseudonymise(self, text: bytes) -> bytes:
        """Return `text` with the other spellings replaced."""
        shape = text.translate(_SHAPE)
        text = replaced(
            text, matches_near(_CISCO_MAC, text, _CISCO.finditer(shape), 4), self._cisco
        )  # as long as before
        text = replaced(text, matches_near(_JOINED_MAC, text, _PART_OF_JOINED_MAC.finditer(shape), 2), self._joined_mac)
        with_numbers = self._with_numbers(text, shape)
        if with_numbers != text:
            text, shape = with_numbers, with_numbers.translate(_SHAPE)
        text = replaced(text, matches_near(_JOINED, text, _PART_OF_JOINED.finditer(shape), 3), self._joined)
        if b"in-addr.arpa" in text.lower():
            text = _REVERSED_IPV4.sub(self._reversed_ipv4, text)
        return _REVERSED_IPV6.sub(self._reversed_ipv6, text) if b"ip6.arpa" in text else text

    def _with_numbers(self, text: bytes, shape: bytes) -> bytes:
        pieces, copied_to = list[bytes](), 0
        for run in _LONG_NUMBER.finditer(shape):
            begin, end = run.span()
            if text[begin - 1 : end] in self._address_by_number:  # with a minus
                begin -= 1
            elif text[begin - 1 : begin] == b"#" and follows_escape(text, begin + 3):
                begin += 3
            if pseudonym := self._number(text, begin, end):
                pieces += (text[copied_to:begin], pseudonym.upper() if text[begin:end].isupper() else pseudonym)
                copied_to = end
        return b"".join((*pieces, text[copied_to:])) if pieces else text

    def _number(self, text: bytes, begin: int, end: int) -> bytes | None:
        number = text[begin:end].lower()
        if len(number) == _MAC_DIGITS and (number in self._addresses or text.endswith((b"enx", b"wlx"), 0, begin)):
            return self._mac(number)
        if (
            number.startswith(b"32322")
            and len(number) == len(str(_ALL_NUMBERS))
            and number.isdigit()
            and int(number) >> 16 == _HOME_NETWORK
        ):
            self.learn_ipv4(str(IPv4Address(int(number))).encode())
        address = self._address_by_number.get(number)
        if address is None or (len(number) == _IPV4_DIGITS and number.startswith(b"20")):  # a date
            return None
        return _numbers_of(self._ip(address))[_numbers_of(address).index(number)]

    def _cisco(self, match: re.Match[bytes]) -> bytes:
        digits = match[0].replace(b".", b"").lower()
        if digits.isdigit() and digits not in self._addresses:
            return match[0]
        return b".".join(re.findall(rb"....", self._mac(digits)))

    def _joined_mac(self, match: re.Match[bytes]) -> bytes:
        """Return bytes in a name, of which any six in a row may be a known address; the length stays."""
        parts = match[0].split(match[1])
        for first in range(len(parts) - _MAC_PARTS + 1):
            digits = b"".join(parts[first : first + _MAC_PARTS]).lower()
            if digits in self._addresses:
                parts[first : first + _MAC_PARTS] = re.findall(rb"..", self._mac(digits))
                break
        return match[1].join(parts)

    def _joined(self, match: re.Match[bytes]) -> bytes:
        """Return numbers with hyphens or underscores between them, of which any four in a row may be an address."""
        parts = match[0].split(match[1])
        addresses = [b".".join(parts[first : first + _IPV4_PARTS]) for first in range(len(parts) - _IPV4_PARTS + 1)]
        first = next((index for index, address in enumerate(addresses) if address in self._addresses), None)
        if first is None and not match.string.endswith((b"ip-", b"ip_", b"IP_"), 0, match.start()):
            return match[0]
        first = first or 0
        parts[first : first + _IPV4_PARTS] = self._ip(addresses[first]).split(b".")
        return match[1].join(parts)

    def _reversed_ipv4(self, match: re.Match[bytes]) -> bytes:
        """Return the name of an address in DNS, or that of a network's zone, which has fewer numbers."""
        numbers = match[0].removesuffix(b".").split(b".")[::-1]
        address = b".".join([*numbers, b"0", b"0"][:_IPV4_PARTS])
        pseudonym = self._ip(address).split(b".")[: len(numbers)]
        return b".".join(reversed(pseudonym)) + b"."

    def _reversed_ipv6(self, match: re.Match[bytes]) -> bytes:
        digits = match[0].replace(b".", b"")[::-1]
        address = IPv6Address(int(digits.ljust(_IPV6_DIGITS, b"0"), 16))
        pseudonym = IPv6Address(self._ip(str(address).encode()).decode()).packed.hex()[: len(digits)]
        return "".join(f"{digit}." for digit in reversed(pseudonym)).encode()
