"""Distinguishes the accounts of services from those of people, by their IDs and by what they do.

useradd(8) gives system accounts IDs below 1000; see login.defs(5).  Older systems began the IDs of people at 500, so a
sign of a person outweighs a low ID.  A directory in /home is a weak sign: useradd names one for a service, too.
"""

from collections.abc import Container, Iterable, Iterator
from dataclasses import dataclass, field

from collectors.redaction.user_names import USER
from ha_report.common.safe_regex import lazy_compile

FIRST_ID_OF_PEOPLE = 1000
_ID = rb"(?P<id>\d{1,10})"
_NAME = rb"(?P<name>" + USER + rb")"
# Not PAM's "by ann(uid=0)", which has the ID that ann has assumed.
_IDS = tuple(
    lazy_compile(pattern)
    for pattern in (
        rb"uid=(?<=\buid=)" + _ID + rb"\(" + _NAME + rb"\)",  # id(1)
        rb"for user " + _NAME + rb"\(uid=" + _ID + rb"\)",  # pam_unix(8)
        rb"\n" + _NAME + rb":[x*!]:" + _ID + rb":\d",  # passwd(5)
        rb"new user: name=" + _NAME + rb", UID=" + _ID,  # useradd(8)
    )
)
_SIGNS_OF_PEOPLE = tuple(
    lazy_compile(pattern)
    for pattern in (
        rb"Accepted \S{1,40} for " + _NAME + rb" from ",
        rb"sudo(?:-rs)?(?:\[\d+\])?:\s+" + _NAME + rb" :",
        rb"Requested-By: " + _NAME,
    )
)
_HOME = lazy_compile(rb"/home/" + _NAME)

_LOW_ID, _PERSON, _HAS_HOME = b"low", b"person", b"home"


def kinds_of_accounts(text: bytes) -> Iterator[tuple[bytes, bytes]]:
    """Yield each account of which a text shows something, for `SystemAccounts.learn`."""
    text = b"\n" + text
    for pattern in _IDS:
        for match in pattern.finditer(text):
            yield match["name"], _LOW_ID if int(match["id"]) < FIRST_ID_OF_PEOPLE else _PERSON
    for pattern in _SIGNS_OF_PEOPLE:
        yield from ((name, _PERSON) for name in pattern.findall(text))
    yield from ((name, _HAS_HOME) for name in _HOME.findall(text))


@dataclass
class SystemAccounts:
    """The accounts that the files show to belong to the system or to a service."""

    deleted_resources: set[bytes] = field(default_factory=set)  # the collector could not look up their accounts
    _with_home: set[bytes] = field(default_factory=set)
    _with_low_id: set[bytes] = field(default_factory=set)
    _people: set[bytes] = field(default_factory=set)

    def learn(self, kinds: Iterable[tuple[bytes, bytes]]) -> None:
        """Note the IDs of accounts, and which of them act like people."""
        names_by_kind = {_LOW_ID: self._with_low_id, _PERSON: self._people, _HAS_HOME: self._with_home}
        for name, kind in kinds:
            names_by_kind[kind].add(name)

    def learn_id(self, name: bytes, number: int) -> None:
        """Note the ID that an account has on some node."""
        (self._with_low_id if number < FIRST_ID_OF_PEOPLE else self._people).add(name)

    def learn_person(self, name: bytes) -> None:
        """Note an account that must get a pseudonym, whatever its ID."""
        self._people.add(name)

    def has(self, name: bytes, resources: Container[bytes]) -> bool:
        """Return whether an account is not a person's; that of a service is often named like one of the `resources`."""
        if name in self._people:
            return False
        if name in self._with_home:
            return name in self._with_low_id and name in resources
        return name in self._with_low_id or name in self.deleted_resources
