"""Gives hosts, domains, users and addresses pseudonyms, the same in all files of a bundle.

The nodes are read from what a cluster writes: CIB, corosync.conf, ha.cf, hosts and hostcache.  `host_names` finds the
other hosts, and `user_names` the users.  System accounts stay, as do names that are words of every log.
"""

import json
import re
import secrets
from bisect import bisect_right
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from itertools import count

from collectors.redaction.common_words import COMMON, SYSTEM_USERS
from collectors.redaction.detect import Secret
from collectors.redaction.digests import DigestReplacer, with_changed_parameters_marked
from collectors.redaction.free_texts import Descriptions
from collectors.redaction.full_names import full_names_in, names_from_login
from collectors.redaction.hidden_words import HiddenWords
from collectors.redaction.host_names import HOST_NAME_CHARACTER, hosts_in, hosts_in_setting, is_private
from collectors.redaction.organisations import is_registry, organisation_of
from collectors.redaction.pseudonymous_addresses import Addresses
from collectors.redaction.settings.hosts_and_accounts import hosts_and_accounts_in
from collectors.redaction.settings.keywords import is_in_vocabulary
from collectors.redaction.structure.documents import xml_value_spans
from collectors.redaction.system_accounts import SystemAccounts
from collectors.redaction.user_names import accounts_in, mail_addresses_in
from ha_report.common.literal_search import Match, text_finder
from ha_report.common.safe_regex import lazy_compile

SCHEMA = "ha-report-pseudonyms/1"
HOSTS = (
    rb"""\buname=["']([^"'<>\s]{1,253})["']""",
    rb"""<(?:cluster)?node\b[^<>]{0,1000}\bname=["']([^"'<>\s]{1,253})["']""",
    rb"^[ \t]*(?:name|ring\d_addr|[Ss]tatic [Hh]ostname|[Hh]ostname):[ \t]*(\S{1,253})[ \t\r]*$",
    rb"^node\s+([^#\n]{1,2000})",
    rb"^([A-Za-z][\w.-]{0,252})\t[0-9a-f]{8}-[0-9a-f]{4}-",
    rb"^Linux ([A-Za-z][\w.-]{0,252}) \d+\.\d+",
    rb"^\$ hostname\n([A-Za-z][\w.-]{0,252})$",
    rb"^(?:Online|OFFLINE|Standby|  \* (?:Online|OFFLINE)): \[ ([^\]\n]{1,2000}) \]",
)
HOSTS_ANYWHERE = (  # `re` finds a line break much faster than ^
    rb"\n[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d(?:\.\d+)? ([A-Za-z][\w.-]{0,252}) \S{1,200} {0,20}\[\d+\]",
    rb"\n\d{4}-\d\d-\d\dT[\d:.]{8,20}(?:Z|[+-][\d:]{4,5}) ([A-Za-z][\w.-]{0,252}) \S{1,200}\[\d+\]",
    # In a bundle of ha-report: the nodes of the manifest, of which some may have sent nothing, and the machine that collected.
    rb'"name": "(?:[^"@\s]{1,64}@)?([^"\s]{1,253})",\s{1,16}"state": "',
    rb"\nBy: ha-report \S+, as [^@\s]+@(\S+)$",
)
HOSTS_FILE = (rb"^[ \t]*[0-9a-fA-F.:]{3,39}[ \t]+([^#\n]{1,1000})",)
DOMAINS = (rb"^(?:search|domain)[ \t]+([^#\n]{1,400})$",)
USER_PARAMETER = lazy_compile(rb"(?i)(?:.*[_-])?(?:login|user|username|userid)")
SYSTEM_PREFIXES = (b"systemd-", b"Debian-", b"_", b"-")
KEPT_HOSTS = lazy_compile(
    rb"localhost.*|ip6-.*|broadcasthost|[\d.]+|[0-9a-f]*:[0-9a-f:]*|none|\(none\)|\d+|.*[^\w.-].*", re.IGNORECASE
)
NUMBERED = lazy_compile(rb"(?:node|cluster|host|server)-?\d+")
QUALIFIED = lazy_compile(rb"(?<![\w.-])(?P<host>[\w.-]{1,253}?)\.(?P<domain>domain\d+\.example)(?![A-Za-z0-9])")
PSEUDONYM = lazy_compile(rb"(?<![A-Za-z0-9])host\d+(?![A-Za-z0-9])")
CERTIFICATE = lazy_compile(rb"(-----BEGIN CERTIFICATE(?: REQUEST)?-----\s?)[A-Za-z0-9+/=\s\\]{1,65536}?(\s?-----END )")
FINGERPRINT = lazy_compile(rb"SHA256:[A-Za-z0-9+/]{43}(?![A-Za-z0-9+/])")  # of an ssh key, which identifies its owner
RESOURCE = lazy_compile(rb"""<(?:primitive|group|clone|master|bundle)\b[^<>]{0,400}?\bid=["']([\w.-]{1,64})["']""")
URL_ESCAPE = lazy_compile(rb"%[0-9A-F]{2}")
MIN_HOST_LENGTH = 4  # letters of a host that only a parameter names; shorter ones are parts of the names of agents
MIN_USER_LENGTH = 3  # letters; shorter ones are part of too many words
SCANNED_BYTES = 1 << 16  # bytes of a file: a configuration or a status lists the nodes at its beginning


@dataclass
class Pseudonyms:
    """The pseudonyms of one bundle; `learn` all files first."""

    addresses: Addresses = field(default_factory=lambda: Addresses(secrets.token_bytes(32)))
    hosts: dict[bytes, bytes] = field(default_factory=dict)
    domains: dict[bytes, bytes] = field(default_factory=dict)
    clusters: dict[bytes, bytes] = field(default_factory=dict)  # only those that `learn_cluster` was given
    organisations: dict[bytes, bytes] = field(default_factory=dict)  # the labels of domains that name their owners
    descriptions: Descriptions = field(default_factory=Descriptions)
    hidden_words: HiddenWords = field(default_factory=HiddenWords)
    system_accounts: SystemAccounts = field(default_factory=SystemAccounts)
    resources: set[bytes] = field(default_factory=set)  # they stay, unless a host or user has the same name
    _digests: DigestReplacer = field(default_factory=DigestReplacer)
    _users: dict[bytes, bytes] = field(default_factory=dict)
    _accounts: dict[bytes, None] = field(default_factory=dict)  # without a pseudonym so far
    _full_names: dict[bytes, bytes] = field(default_factory=dict)  # in lower case, each with its account
    _qualified_hosts: dict[bytes, bytes] = field(
        default_factory=dict
    )  # other hosts, each with the pseudonym of its domain
    _host_names: Iterator[bytes] = field(default_factory=lambda: (b"host%d" % number for number in count(1)))
    _names: list[bytes] = field(default_factory=list)  # the literals that `_find` searches for
    _find: Callable[[str], Iterable[Match]] | None = None

    @property
    def users(self) -> dict[bytes, bytes]:
        """The pseudonyms of people.  They are given late, as any file may show that an account is a service's."""
        for name in [name for name in self._accounts if name not in self.system_accounts]:
            del self._accounts[name]
            self._users.setdefault(name, b"user%d" % (len(self._users) + 1))
        return self._users

    def learn(self, file: str, text: bytes) -> None:
        """Note the hosts in `text`, the beginning of `file`."""
        for name in _matched_names(HOSTS_FILE if file.endswith("hosts") else HOSTS, text):
            self.learn_host(name)
        for name in _matched_names(DOMAINS, text):
            self._learn_domain(name, is_of_node=True)

    def learn_anywhere(self, text: bytes) -> None:
        """Note what any part of a file can name: users, other hosts, and how long the prefixes of networks are."""
        self.addresses.learn(text)
        self.system_accounts.learn(text)
        self.descriptions.learn(text)
        self.resources.update(RESOURCE.findall(text))
        for name in dict.fromkeys(accounts_in(text)):
            self.learn_account(name)
        for mailbox, domain in dict.fromkeys(mail_addresses_in(text)):
            if mailbox.lower() not in COMMON:  # info@, support@
                self._learn_user(mailbox)
            if is_private(domain):
                self._learn_other_host(domain)
        for account, full_name in dict.fromkeys(full_names_in(text)):
            self._learn_full_name(account, full_name)
        for name in dict.fromkeys(_matched_names(HOSTS_ANYWHERE, b"\n" + text)):
            self.learn_host(name)
        for name in dict.fromkeys(hosts_in(text)):
            self._learn_other_host(name)

    def learn_configuration(self, text: bytes) -> None:
        """Note the hosts and accounts that the settings of a service name."""
        for is_account, name in hosts_and_accounts_in(text.decode("latin-1")):
            if is_account or "@" in name:
                self.learn_account(name.encode("latin-1"))
            elif is_private(host := name.encode("latin-1")):
                self._learn_other_host(host)

    def learn_setting(self, name: bytes, value: bytes) -> None:
        """Note the user or the hosts that a parameter or attribute names."""
        if USER_PARAMETER.fullmatch(name) and re.fullmatch(rb"[\w.@\\-]{1,128}", value):
            self.learn_account(value)
        for host in hosts_in_setting(name, value):
            self._learn_other_host(host)
        self.learn_anywhere(b'%b="%b"' % (name, value))

    def learn_account(self, account: bytes) -> None:
        r"""Note a user or group, and its host or domain: ann, ann@host, ann@corp.example, CORP\ann."""
        realm, _, rest = account.rpartition(b"\\")
        user, _, domain = rest.partition(b"@")
        self._learn_user(user)
        for name in filter(None, (realm.rstrip(b"\\"), domain.rstrip(b"."))):
            if b"." not in name:
                self.learn_host(name)
            elif is_private(name):
                self._learn_other_host(name)

    def _learn_user(self, name: bytes) -> None:
        if (
            len(name) >= MIN_USER_LENGTH
            and name not in SYSTEM_USERS
            and not is_in_vocabulary(name.decode("latin-1"))
            and not name.isdigit()
            and not name.startswith(SYSTEM_PREFIXES)
        ):
            self._accounts[name] = None
            for full_name in names_from_login(name):
                self._full_names.setdefault(full_name.lower(), name)

    def _learn_full_name(self, account: bytes, name: bytes) -> None:
        """Note a person's name.  If the account stays, as root and info do, the name gets a pseudonym of its own."""
        if account not in self._accounts and account not in self._users:
            account = name.removesuffix(b" <").removesuffix(b" &lt;")
            self._accounts[account] = None
        if not name.endswith((b" <", b" &lt;")):
            self.system_accounts.learn_person(account)
        for spelling in (name, name.decode("utf-8", "replace").upper().encode()):  # bytes.lower() knows only ASCII
            self._full_names.setdefault(spelling.lower(), account)

    def learn_cluster(self, name: bytes) -> None:
        """Note the name of the cluster, unless it is also a word of logs, such as the default hacluster."""
        name = name.lower()
        is_word = name in COMMON or name in SYSTEM_USERS or is_in_vocabulary(name.decode("latin-1"))
        if len(name) >= MIN_HOST_LENGTH and not is_word and not KEPT_HOSTS.fullmatch(name):
            self.clusters.setdefault(name, b"cluster%d" % (len(self.clusters) + 1))

    def learn_host(self, name: bytes) -> None:
        """Note a host, and its domain if it has one."""
        host, _, domain = name.strip(b".").lower().partition(b".")
        if KEPT_HOSTS.fullmatch(name) or not host:
            return
        if domain and not domain.replace(b".", b"").isdigit():
            self._learn_domain(domain, is_of_node=True)
        if host not in self.hosts and (host not in COMMON or NUMBERED.fullmatch(host)):
            self.hosts[host] = self._new_host()

    def _learn_other_host(self, name: bytes) -> None:
        """Note a host that is not a node.  A plain word such as www is replaced only in front of its domain."""
        host, _, domain = name.lower().partition(b".")
        if b"." in domain and not is_registry(domain):
            self._learn_domain(domain)
        elif domain and host not in self.hosts:
            self._learn_domain(name)
        if (HOST_NAME_CHARACTER.search(host) and not host.isdigit()) or (not domain and len(host) >= MIN_HOST_LENGTH):
            self.learn_host(host)

    def _new_host(self) -> bytes:
        return next(name for name in self._host_names if name not in self.hosts)

    def _learn_domain(self, name: bytes, *, is_of_node: bool = False) -> None:
        if b"." in name and not KEPT_HOSTS.fullmatch(name):
            self.domains.setdefault(name.lower(), b"domain%d.example" % (len(self.domains) + 1))
            if label := organisation_of(name.lower(), is_of_node=is_of_node):
                self.organisations.setdefault(label, b"org%d" % (len(self.organisations) + 1))

    def pseudonymise(self, text: bytes) -> bytes:
        """Replace all known names, addresses and digests, and mask the fingerprints of keys and the bodies of certificates."""
        text = self._digests.replace(text)
        if b"SHA256:" in text:
            text = FINGERPRINT.sub(b"SHA256:******", text)
        text = self.descriptions.replaced(text, self.hosts)
        spans = _outside_markup(text, [*self._names_in(text), *self.hidden_words.spans_in(text)])
        pieces, copied_to = [], 0
        for begin, end, pseudonym in sorted(spans, key=lambda span: (span[0], -span[1])):
            if begin >= copied_to:
                pieces += [text[copied_to:begin], pseudonym]
                copied_to = end
        text = b"".join((*pieces, text[copied_to:]))
        if self.domains and b".example" in text:
            text = QUALIFIED.sub(self._replace_qualified_host, text)
        return self.addresses.pseudonymise(CERTIFICATE.sub(rb"\1******\2", text))

    def pseudonymise_file(self, text: bytes) -> bytes:
        """Like `pseudonymise`, for a block of a file that may be analysed later."""
        return self.pseudonymise(with_changed_parameters_marked(text))

    def certificates_in(self, text: bytes) -> Iterator[Secret]:
        """Yield the bodies of certificates, which `pseudonymise` would replace with a single line."""
        for match in CERTIFICATE.finditer(text):
            yield Secret(
                match.end(1), match.start(2), "certificate", masks_everywhere=False, context_begin=match.start()
            )

    def _names_in(self, text: bytes) -> Iterator[tuple[int, int, bytes]]:
        """Yield the span and pseudonym of each name.  A host may be part of a resource id; a user must be a whole word."""
        users = self.users
        tables = (self.hosts, self.domains, self.clusters, self.organisations, self._full_names, users)
        if len(self._names) != sum(map(len, tables)):
            self._names = [name for table in tables for name in table]
            self._find = text_finder([name.lower().decode("latin-1") for name in self._names])
        if not self._find:
            return
        for number, begin, end in self._find(text.lower().decode("latin-1")):
            name, before, after = self._names[number], text[max(0, begin - 1) : begin], text[end : end + 1]
            if before.isalnum() and not URL_ESCAPE.fullmatch(text, max(0, begin - 3), begin):
                continue
            person = users.get(self._full_names.get(name, b""))
            if person and name.endswith((b" <", b" &lt;")):  # a single word, which is a name only before an address
                yield begin, begin + name.rindex(b" "), person
            elif after.isalnum():
                continue
            elif pseudonym := self._pseudonym_of_place(name) or person:
                yield begin, end, pseudonym
            elif name in users and text[begin:end] == name:
                is_word = before not in (b"_", b".", b"-") and after not in (b"_", b"-")
                if is_word or name in self.resources:  # as in shop_start_0 and fail-count-shop
                    yield begin, end, users[name]

    def _pseudonym_of_place(self, name: bytes) -> bytes | None:
        return self.hosts.get(name) or self.domains.get(name) or self.clusters.get(name) or self.organisations.get(name)

    def _replace_qualified_host(self, match: re.Match[bytes]) -> bytes:
        """Return a name in a known domain with a pseudonym for its host, unless it has one."""
        if PSEUDONYM.search(match["host"]):
            return match[0]
        name = match[0].lower()
        if name not in self._qualified_hosts:
            self._qualified_hosts[name] = self._new_host() + b"." + match["domain"]
        return self._qualified_hosts[name]

    def as_json(self) -> str:
        """Return the map from real names to pseudonyms, which only its owner may read."""
        real_domains = {pseudonym: name for name, pseudonym in self.domains.items()}
        others = {
            QUALIFIED.sub(
                lambda match: match["host"] + b"." + real_domains.get(match["domain"], match["domain"]), name
            ): pseudonym
            for name, pseudonym in self._qualified_hosts.items()
        }
        tables = {
            "hosts": self.hosts | others,
            "domains": self.domains,
            "users": self.users,
            "addresses": self.addresses.known,
        }
        optional = {
            "clusters": self.clusters,
            "organisations": self.organisations,
            "words": self.hidden_words.pseudonyms,
        }
        tables |= {what: table for what, table in optional.items() if table}
        decoded_tables = {
            what: {
                name.decode("utf-8", "replace"): pseudonym.decode()
                for name, pseudonym in sorted(table.items())
                if name != pseudonym
            }
            for what, table in tables.items()
        }
        return json.dumps({"schema": SCHEMA, **decoded_tables}, indent=1) + "\n"


def _outside_markup(text: bytes, names: Iterable[tuple[int, int, bytes]]) -> list[tuple[int, int, bytes]]:
    """Drop the plain words that are names of XML's elements and attributes; a user may be called "epoch"."""
    spans = [*names]
    slots = xml_value_spans(text) if any(text[begin:end].isalpha() for begin, end, _ in spans) else None
    if slots is None:
        return spans
    ends = [slot.end for slot in slots]
    return [
        (begin, end, pseudonym)
        for begin, end, pseudonym in spans
        if slots[bisect_right(ends, begin)].begin <= begin or not text[begin:end].isalpha()
    ]


def _matched_names(patterns: Iterable[bytes], text: bytes) -> Iterable[bytes]:
    """Yield the names that the patterns find, each word by itself."""
    for pattern in patterns:
        for match in re.finditer(pattern, text, re.MULTILINE):
            yield from match[1].split()
