"""Replaces IP and MAC addresses with pseudonyms that preserve what the diagnosis needs.

Addresses in one subnet stay in one subnet, for every prefix length in the bundle.  Network, broadcast and private
addresses keep that property.  Loopback, multicast and IPv4 link-local addresses and netmasks are unchanged.  Based on
"Prefix-preserving IP address anonymization" (Xu, Fan, Ammar, Moon, 2002), with multi-bit segments.
"""

import hashlib
import hmac
import ipaddress
import itertools
import re
from array import array
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cached_property
from typing import NamedTuple

from collectors.redaction.address_spellings import AddressSpellings, packed_ipv4
from collectors.redaction.ipv4_positions import ipv4_in
from collectors.redaction.near_search import matches_near, replaced
from ha_report.common.safe_regex import lazy_compile

_IN_RING_ID = (
    rb"(?<=\.)(?=[\da-f.:]{3,39} for this ring)"  # corosync 1 and 2: "sequence id 6ac.192.0.2.1 for this ring"
)
_NOT_MAPPED = rb"(?![0-9A-Fa-f:]{1,30}:\d{1,3}(?:\.\d{1,3}){3})"  # ::ffff:192.0.2.1 gets the pseudonym of 192.0.2.1
_USUAL_PREFIX = rb"(?i:[23][\da-f]{3}|f[cd][\da-f]{2}|fe[89a-f][\da-f]):"  # of global and local IPv6 addresses
# As in "addr:" and "IPv6:".  Unlike a group of an address, a label has a letter beyond f, or more than four characters.
_AFTER_LABEL = (
    rb"(?:(?<=[G-Zg-z]:)|(?<=[G-Zg-z][^\W_]:)|(?<=[G-Zg-z][^\W_]{2}:)|(?<=[G-Zg-z][^\W_]{3}:)|(?<=[^\W_]{5}:)"
    rb"|(?<=_\w:)|(?<=_\w\w:)|(?<=_\w{3}:)|(?<=_\w{4}:))"
)
# vip_2001:db8::7 and vip_64:ff9b::7, but in vip_db01:2001:db8::7 the address begins after the first colon.
_IN_NAME = rb"(?<=_)(?:(?=" + _USUAL_PREFIX + rb")|(?=\w{1,4}:(?!:|" + _USUAL_PREFIX + rb")))"
_NOT_ACCOUNT = rb"(?!\d{1,4}:\d{1,4}::/\D)"  # as in /etc/passwd
_NOT_SCOPED_NAME = rb"(?!(?!" + _USUAL_PREFIX + rb")[A-Fa-f]{1,4}::[A-Fa-f]{1,4}_)"  # DB::add_node
_BEFORE_IPV6 = rb"(?:(?<![\w:.])|" + _IN_NAME + b"|" + _AFTER_LABEL + _NOT_ACCOUNT + b"|" + _IN_RING_ID + b")"
_AFTER_IPV6 = rb"(?:(?![^\W_]|:)|(?=:\d{5}\b)|(?<!:)(?=:\s))"  # the end of the word, a port, or a colon and a message
_GROUPS = rb"(?:[0-9A-Fa-f]{1,4}:){1,7}(?::?[0-9A-Fa-f]{1,4}(?![0-9A-Fa-f])){0,7}(?:::)?"
_BEGINNING_WITH_COLONS = rb"(?<![\w:.])" + _NOT_MAPPED + rb"::(?:[0-9A-Fa-f]{1,4}:){0,6}[0-9A-Fa-f]{1,4}(?![\w:])"
IPV6 = lazy_compile(
    _BEFORE_IPV6 + _NOT_MAPPED + _NOT_SCOPED_NAME + _GROUPS + _AFTER_IPV6 + b"|" + _BEGINNING_WITH_COLONS
)
_MAC = rb"[0-9A-Fa-f]{2}(?:[:-][0-9A-Fa-f]{2}){5}"
_AFTER_SHORT_LABEL = rb"(?<=(?<![\w:])\w{3}:)|(?<=(?<![\w:])\w{4}:)"  # db01: is too long to be a byte of the address
_NOT_TIME = rb"(?!(?!00)\d\d-(?:0[1-9]|1[0-2])-[0-3]\d-[0-2]\d-[0-5]\d-[0-5]\d)"  # as in snap:27-01-10-03-12-45
_MAC_IN_NAME = rb"(?:(?<=[_-])|" + _AFTER_SHORT_LABEL + rb")(?=(?:..:){5})"  # not Sun-03:00:00-04:00:00
_BEFORE_MAC = rb"(?:(?<![\w:-])|" + _MAC_IN_NAME + b"|" + _AFTER_LABEL + _NOT_TIME + b")"
# netfilter logs a frame's header as MAC=DESTINATION:SOURCE:TYPE.
_MAC_IN_FRAME = rb"(?:(?<=MAC=)|(?<=MAC=.{17}:))" + _MAC + rb"(?=:)"
MAC = lazy_compile(_BEFORE_MAC + _MAC + rb"(?![\w:-])|" + _MAC_IN_FRAME)
# Each valid address has such a part, which is much faster to search for.
PART_OF_IPV4 = lazy_compile(rb"\.(?=\d{1,3}\.\d{1,3}\.\d{1,3}(?!\d))")
PART_OF_IPV6 = lazy_compile(rb":(?::|(?:[0-9A-Fa-f]{1,4}:){6})")
PART_OF_MAC = lazy_compile(rb":(?:[0-9A-Fa-f]{2}:){4}[0-9A-Fa-f]{2}\b")
SIGN_OF_ADDRESS = lazy_compile(
    PART_OF_IPV4.pattern + rb"|[:-](?:\w\w[:-]){4}\w\w\b|netmask"
)  # of all that `learn` reads
# These start with a literal and only then look behind, which lets `re` skip quickly to candidates.
PREFIX_LENGTHS = (
    lazy_compile(rb"\.(?<=\d\.)\d{1,3}\.\d{1,3}\.\d{1,3}/(\d{1,2})\b"),
    lazy_compile(rb"cidr_netmask(?<=\bcidr_netmask)=[\"']?(\d{1,2})\b"),
    lazy_compile(rb"name=\"cidr_netmask\"[^<>]*value=\"(\d{1,2})\""),
)
NETMASK = lazy_compile(rb"ask(?:(?<=\b[Mm]ask)[: ]+|(?<=\bnetmask)[ =\"]+)(255\.\d{1,3}\.\d{1,3}\.\d{1,3})\b")
PRIVATE_PREFIXES = ((0xC0A8, 16), (0xAC1, 12))  # 192.168.0.0/16 and 172.16.0.0/12
KEPT_IPV4 = lazy_compile(rb"(?:0|127|169\.254|22[4-9]|23\d|255)\.")  # also loopback, link-local, multicast and netmasks
IPV6_BYTES = 39
_MAX_CYCLE_BITS = 12  # 4096 values are ranked in a fifth of a millisecond
KEPT_MACS = (b"000000000000", b"ffffffffffff")
MULTICAST = (b"3333", b"01005e", b"0180c2")


class FoundAddresses(NamedTuple):
    """What one text says about addresses."""

    ipv4: list[bytes]
    macs: set[bytes]
    prefix_lengths: set[int]


def addresses_in(text: bytes, samples: bytes) -> FoundAddresses:
    """Search a text for what must be known before any address is replaced; `samples` has each of its lines, up to digits."""
    written = {int(length) for pattern in PREFIX_LENGTHS if pattern.search(samples) for length in pattern.findall(text)}
    lengths = {length for length in written if 8 <= length <= 30}  # noqa: PLR2004 - longer ones name one address or two
    for match in NETMASK.finditer(text):
        bits = "".join(f"{min(255, int(part)):08b}" for part in match[1].split(b"."))
        lengths.add(min(30, max(8, bits.rstrip("0").count("1"))))
    ipv4 = set[bytes]()
    for found in ipv4_in(text, ipv4.__contains__):  # the context of a known address needs no second look
        if not found.is_guess:
            ipv4.add(found.address)
    macs = {match[0] for match in _macs_in(text)} if any(_macs_in(samples)) else set()
    return FoundAddresses(sorted(ipv4), macs, lengths)


@dataclass
class Addresses:
    """The address pseudonyms of one bundle; they are derived from `key`, which is never stored."""

    key: bytes
    boundaries: set[int] = field(default_factory=lambda: {8, 16, 24})  # where a prefix of IPv4 may end
    known: dict[bytes, bytes] = field(default_factory=dict)
    _swapped: dict[int, int] = field(default_factory=dict)  # IPv4 pseudonyms that were exchanged to make a range
    _in_ranges: set[int] = field(default_factory=set)  # pseudonyms

    @cached_property
    def _spellings(self) -> AddressSpellings:
        return AddressSpellings(self._known_pseudonym, self._mac_digits)

    def learn(self, text: bytes) -> None:
        """Note the addresses and the prefix lengths that `text` names."""
        self.learn_found(addresses_in(text, text))

    def learn_found(self, found: FoundAddresses) -> None:
        """Like `learn`, for a text that has been searched."""
        for address in found.ipv4:
            self._spellings.learn_ipv4(address)
        for address in found.macs:
            self._spellings.learn_mac(address)
        self.boundaries |= found.prefix_lengths

    def keep_range(self, first: ipaddress.IPv4Address, count: int) -> None:
        """Give successive addresses successive pseudonyms in their subnet, if it has room.  Call it after `learn`."""
        size = 1 << (32 - max(self.boundaries))
        numbers = [self._permuted(int(first + offset)) for offset in range(min(count, size))]
        subnet, host = divmod(numbers[0], size)
        starts = (subnet * size + 1 + (host + step) % (size - 1 - count) for step in range(size - 1 - count))
        start = next((each for each in starts if self._in_ranges.isdisjoint(range(each, each + count))), None)
        if start is None or any(self._swapped.get(number, number) in self._in_ranges for number in numbers):
            return
        for wanted, number in enumerate(numbers, start):
            holder = next((key for key, value in self._swapped.items() if value == wanted), wanted)
            self._swapped[holder], self._swapped[number] = self._swapped.get(number, number), wanted
            self._in_ranges.add(wanted)

    def pseudonymise(self, text: bytes) -> bytes:
        """Return `text` with all addresses replaced."""
        text = replaced(text, _macs_in(text), self._replace_mac)
        text = self._spellings.pseudonymise(text)
        text = replaced(text, matches_near(IPV6, text, PART_OF_IPV6.finditer(text), IPV6_BYTES), self._replace_address)
        pieces, copied_to = list[bytes](), 0
        for found in ipv4_in(text, self._spellings.knows):
            pieces += (text[copied_to : found.begin], self._known_pseudonym(found.address))
            copied_to = found.end
        return b"".join((*pieces, text[copied_to:]))

    def _replace_address(self, match: re.Match[bytes]) -> bytes:
        return self._known_pseudonym(match[0])

    def _known_pseudonym(self, address: bytes) -> bytes:
        if address not in self.known:
            self.known[address] = self._pseudonym(address)
        return self.known[address]

    def _pseudonym(self, original: bytes) -> bytes:
        if packed := packed_ipv4(original):
            return original if KEPT_IPV4.match(original) else self._ipv4(int.from_bytes(packed, "big"))
        for label, groups, port in _readings_of(original):
            try:
                address = ipaddress.IPv6Address(groups.decode())
            except ValueError:
                continue
            if address.is_loopback or address.is_multicast or address.is_unspecified:
                break
            return label + self._ipv6(int(address), kept_bits=64 if address.is_link_local else 16) + port
        return original

    def _ipv4(self, address: int) -> bytes:
        number = self._permuted(address)
        return b"%d.%d.%d.%d" % tuple(self._swapped.get(number, number).to_bytes(4, "big"))

    def _permuted(self, address: int) -> int:
        kept_bits = _kept_bits(address)
        bounds = sorted({position for position in self.boundaries if position > kept_bits} | {kept_bits, 32})
        return self._permute_segments(address, 32, bounds, kept_bits)

    def _ipv6(self, number: int, kept_bits: int) -> bytes:
        bits = self._permute_segments(number, 128, [*range(kept_bits, 128, 16), 128], kept_bits)
        return str(ipaddress.IPv6Address(bits)).encode()

    def _permute_segments(self, number: int, width: int, bounds: list[int], kept_bits: int) -> int:
        """Permute each bit segment between `bounds`, keyed by all the bits before it."""
        result = number >> (width - kept_bits)
        for begin, end in itertools.pairwise(bounds):
            part = (number >> (width - end)) & ((1 << (end - begin)) - 1)
            result = result << (end - begin) | self._permute_segment(
                part, end - begin, (width, begin, number >> (width - begin))
            )
        return result

    def _permute_segment(self, part: int, width: int, prefix: tuple[int, int, int]) -> int:
        """Map a segment one-to-one to another; all zeros and all ones (network and broadcast) are unchanged."""
        highest = (1 << width) - 1
        if part in (0, highest) or highest < 3:  # noqa: PLR2004 - two values, and both stay
            return part
        if width > _MAX_CYCLE_BITS:
            return self._feistel(part, width, prefix)
        seed = hmac.digest(self.key, repr(prefix).encode(), "sha256")
        return _next_in_cycle(part - 1, highest - 1, seed) + 1  # so that no value stays

    def _feistel(self, part: int, width: int, prefix: tuple[int, int, int]) -> int:
        """Permute a segment that is too wide for a cycle, using a Feistel network with cycle walking."""
        half, low = width // 2, width - width // 2
        while True:
            left, right = part >> low, part & ((1 << low) - 1)
            for round_number in range(4):
                mixed = hmac.new(self.key, repr((prefix, round_number, right)).encode(), hashlib.sha256).digest()
                size = half if round_number % 2 == 0 else low
                left, right = right, left ^ (int.from_bytes(mixed[:8], "big") & ((1 << size) - 1))
            part = left << low | right
            if part not in (0, (1 << width) - 1):
                return part

    def _mac_digits(self, plain: bytes) -> bytes:
        if plain in KEPT_MACS or plain.startswith(MULTICAST):
            return plain
        return b"02" + hmac.new(self.key, plain, hashlib.sha256).hexdigest()[:10].encode()

    def _replace_mac(self, match: re.Match[bytes]) -> bytes:
        if known := self.known.get(match[0]):
            return known
        plain = re.sub(rb"[:-]", b"", match[0]).lower()
        digits = self._mac_digits(plain)
        if digits == plain:
            return match[0]
        separator = match[0][2:3]
        pseudonym = separator.join(digits[position : position + 2] for position in range(0, 12, 2))
        self.known[match[0]] = pseudonym
        return pseudonym


def _readings_of(groups: bytes) -> Iterator[tuple[bytes, bytes, bytes]]:
    """Yield the ways to split `groups` into a label, an IPv6 address and a port, the likeliest first.

    A short label or port looks like one more group, as in db01:2001:db8:1:2:3:4:5:6:5405.
    """
    yield b"", groups, b""
    first, colon, others = groups.partition(b":")
    for label, rest in ((b"", groups), (first + colon, others)):
        if re.match(_USUAL_PREFIX, rest):
            address, _, port = rest.rpartition(b":")
            yield label, rest, b""
            if port.isdigit():
                yield label, address, b":" + port


def _macs_in(text: bytes) -> Iterator[re.Match[bytes]]:
    return matches_near(MAC, text, PART_OF_MAC.finditer(text.replace(b"-", b":")), len("00"))


def _next_in_cycle(index: int, count: int, seed: bytes) -> int:
    """Return what follows `index` when `count` indexes stand in a circle, in an order that only `seed` tells."""
    ranks = array("Q", hashlib.shake_128(seed).digest(8 * count)).tolist()
    if count == 2:  # noqa: PLR2004 - a swap that is certain would hide nothing
        return index ^ (ranks[0] & 1)
    own = ranks[index]
    return ranks.index(min([rank for rank in ranks if rank > own] or ranks))


def _kept_bits(address: int) -> int:
    """Return how many leading bits are unchanged, so that a private address stays private."""
    return next((length for prefix, length in PRIVATE_PREFIXES if address >> (32 - length) == prefix), 8)
