"""Gives hosts, domains, users and addresses pseudonyms, the same in all files of a bundle.

`node_names` finds the nodes, `host_names` the other hosts, and `user_names` the users.  System accounts stay,
as do names that are words of every log.
"""

import json
import re
import secrets
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from functools import cache
from itertools import count

from collectors.redaction import name_positions, parameter_names
from collectors.redaction.certificate_subjects import without_subjects
from collectors.redaction.comments import without_comments
from collectors.redaction.common_words import COMMON, SYSTEM_USERS
from collectors.redaction.detect import Secret
from collectors.redaction.digests import DigestReplacer, with_changed_parameters_marked
from collectors.redaction.found_names import FoundNames, names_in
from collectors.redaction.free_texts import Descriptions
from collectors.redaction.full_names import names_from_login
from collectors.redaction.hidden_words import HiddenWords
from collectors.redaction.host_names import (
    HOST_NAME_CHARACTER,
    MAX_HOST_LENGTH,
    NAME_BYTES,
    hosts_in_setting,
    is_private,
)
from collectors.redaction.near_search import replaced
from collectors.redaction.node_names import (
    DOMAINS,
    HOSTS,
    HOSTS_FILE,
    host_and_domain,
    is_bundle_node,
    matched_names,
)
from collectors.redaction.organisations import is_registry, organisation_of
from collectors.redaction.pseudonymous_addresses import Addresses
from collectors.redaction.settings.hosts_and_accounts import hosts_and_accounts_in
from collectors.redaction.settings.keywords import is_in_vocabulary
from collectors.redaction.structure.documents import outside_markup
from collectors.redaction.system_accounts import SystemAccounts
from ha_report.common.literal_search import Match, text_finder
from ha_report.common.safe_regex import lazy_compile

SCHEMA = "ha-report-pseudonyms/1"
SYSTEM_PREFIXES = (b"systemd-", b"Debian-", b"_", b"-")
KEPT_HOSTS = lazy_compile(
    rb"localhost.*|ip6-.*|broadcasthost|[\d.]+|[0-9a-f]*:[0-9a-f:]*|none|\(none\)|\d+|.*[^\w.-].*", re.IGNORECASE
)
NUMBERED = lazy_compile(rb"(?:node|cluster|host|server)-?\d+")
QUALIFIED = lazy_compile(rb"(?<![\w.-])(?P<host>[\w.-]{1,253}?)\.(?P<domain>domain\d+\.example)(?![A-Za-z0-9])")
PSEUDONYM = lazy_compile(rb"(?<![A-Za-z0-9])host\d+(?![A-Za-z0-9])")
CERTIFICATE = lazy_compile(rb"(-----BEGIN CERTIFICATE(?: REQUEST)?-----\s?)[A-Za-z0-9+/=\s\\]{1,65536}?(\s?-----END )")
FINGERPRINT = lazy_compile(rb"SHA256:[A-Za-z0-9+/]{43}(?![A-Za-z0-9+/])")  # of an ssh key, which identifies its owner
PSEUDONYM_WORD = r"(?:host|user|domain|cluster|org|account|word|description)\d+"
DOMAIN_PSEUDONYM = lazy_compile(rb"\.domain\d+\.example")
ISCSI_NAME = lazy_compile(rb"iqn\.\d{4}-\d\d\.([^:]+)")
MIN_HOST_LENGTH = 4  # letters of a host that only a parameter names; shorter ones are parts of the names of agents
MIN_USER_LENGTH = 3  # letters; shorter ones are part of too many words
SCANNED_BYTES = 1 << 16  # bytes of a file: a configuration or a status lists the nodes at its beginning
# A person's name of one word counts only before a mail address, so it is stored with the bracket that follows it.
_BEFORE_ADDRESS = (b" <", b" &lt;")


@dataclass
class Pseudonyms:
    """The pseudonyms of one bundle; `learn` all files first."""

    addresses: Addresses = field(default_factory=lambda: Addresses(secrets.token_bytes(32)))
    hosts: dict[bytes, bytes] = field(default_factory=dict)
    domains: dict[bytes, bytes] = field(default_factory=dict)
    clusters: dict[bytes, bytes] = field(default_factory=dict)  # only those that `learn_cluster` was given
    organisations: dict[bytes, bytes] = field(default_factory=dict)  # the owners of domains and certificates
    cloud_accounts: dict[bytes, bytes] = field(default_factory=dict)  # also tenants, projects and iSCSI's names
    parameters: set[bytes] = field(default_factory=set)  # their names stay, even if a login is spelt the same
    descriptions: Descriptions = field(default_factory=Descriptions)
    hidden_words: HiddenWords = field(default_factory=HiddenWords)
    system_accounts: SystemAccounts = field(default_factory=SystemAccounts)
    resources: set[bytes] = field(default_factory=set)  # they stay, unless a host or user has the same name
    kept: frozenset[bytes] = frozenset()  # the names that the user wants to stay, in lower case
    keyword_logins: set[bytes] = field(default_factory=set)  # they get no pseudonym, as they are also words of logs
    _nodes: set[bytes] = field(default_factory=set)
    _bundles: set[bytes] = field(default_factory=set)
    agents: set[bytes] = field(default_factory=set)  # in lower case; the account of a service may be named after one
    _digests: DigestReplacer = field(default_factory=DigestReplacer)
    _users: dict[bytes, bytes] = field(default_factory=dict)
    _accounts: dict[bytes, None] = field(default_factory=dict)  # without a pseudonym so far
    _full_names: dict[bytes, bytes] = field(default_factory=dict)  # in lower case, each with its account
    # The other hosts of known domains.  In a key, the domain has been replaced already: www.domain1.example.
    qualified_hosts: dict[bytes, bytes] = field(default_factory=dict)
    _host_names: Iterator[bytes] = field(default_factory=lambda: (b"host%d" % number for number in count(1)))
    _chosen_hosts: set[bytes] = field(default_factory=set)  # pseudonyms that `_host_names` must skip
    _names: list[bytes] = field(default_factory=list)  # the literals that `_find` searches for
    _find: Callable[[str], Iterable[Match]] | None = None

    @property
    def users(self) -> dict[bytes, bytes]:
        """The pseudonyms of people.  They are assigned only now, as any file may show that an account is a service's."""
        people = [name for name in self._accounts if not self.system_accounts.has(name, self.resources)]
        for name in people:
            del self._accounts[name]
            if not is_bundle_node(name.lower(), self._bundles):
                self._users.setdefault(name, b"user%d" % (len(self._users) + 1))
        return self._users

    def learn(self, file: str, text: bytes) -> None:
        """Note the hosts in `text`, the beginning of `file`."""
        for name in matched_names(HOSTS_FILE if file.endswith("hosts") else HOSTS, text):
            self.learn_node(name)
        for name in matched_names(DOMAINS, text):
            self._learn_domain(name, is_of_node=True)

    def learn_anywhere(self, text: bytes) -> None:
        """Note what any part of a file can name: users, other hosts, and how long the prefixes of networks are."""
        self.learn_found(names_in(text))

    def learn_found(self, found: FoundNames) -> None:
        """Like `learn_anywhere`, for a text that has been searched."""
        self.addresses.learn_found(found.addresses)
        self.system_accounts.learn(found.kinds_of_accounts)
        for description in found.descriptions:
            self.descriptions.pseudonym_of(description)
        self.learn_bundles(found.bundles)
        self.agents |= found.agents
        self.resources |= found.resources
        self._learn_people(found)
        for name in found.logging_hosts:
            self.learn_host(name)
        for name, value in found.parameters:
            self._learn_parameter(name, value)
        for name in found.other_hosts:
            self._learn_other_host(name)
        for name in found.cloud_accounts:
            self._learn_cloud_account(name)
        for name in found.organisations:
            self._add_organisation(name.lower())

    def _learn_people(self, found: FoundNames) -> None:
        for name in found.accounts:
            self.learn_account(name)
        for mailbox, domain in found.mail_addresses:
            if mailbox.lower() not in COMMON:  # info@, support@
                self._learn_user(mailbox)
            if is_private(domain):
                self._learn_other_host(domain)
        for account, full_name in found.full_names:
            self._learn_full_name(account, full_name)

    def learn_configuration(self, text: bytes) -> None:
        """Note the hosts and accounts that the settings of a service name."""
        for is_account, name in hosts_and_accounts_in(text.decode("latin-1")):
            if is_account or "@" in name:
                self.learn_account(name.encode("latin-1"))
            elif is_private(host := name.encode("latin-1")):
                self._learn_other_host(host)

    def learn_setting(self, name: bytes, value: bytes) -> None:
        """Note the user or the hosts that a parameter or attribute names."""
        self._learn_parameter(name, value)
        self.learn_anywhere(b'%b="%b"' % (name, value))

    def _learn_parameter(self, name: bytes, value: bytes) -> None:
        for user in parameter_names.users_in_parameter(name, value):
            self.parameters.add(name)
            if user.lower() not in self.agents:
                self.learn_account(user)
        for host in hosts_in_setting(name, value):
            self.parameters.add(name)
            self._learn_other_host(host)
        for account in parameter_names.accounts_in_parameter(name, value):
            self._learn_cloud_account(account)

    def _learn_cloud_account(self, name: bytes) -> None:
        pseudonym = b"account%d" % (len(self.cloud_accounts) + 1)
        if iscsi := ISCSI_NAME.match(name.lower()):
            pseudonym = b"iqn.2000-01.invalid:" + pseudonym
            domain = b".".join(reversed(iscsi[1].split(b".")))  # an iSCSI name has it backwards: com.example
            self._learn_organisation(domain, is_of_node=False)
        self.cloud_accounts.setdefault(name.lower(), pseudonym)

    def learn_account(self, account: bytes) -> None:
        r"""Note a user or group, and its host or domain: ann, ann@host, ann@corp.example, CORP\ann."""
        realm, _, rest = account.rpartition(b"\\")
        user, _, domain = rest.partition(b"@")
        self._learn_user(user)
        for name in (realm.rstrip(b"\\"), domain.rstrip(b".")):
            if not name:
                continue
            if b"." not in name:
                self.learn_host(name)
            elif is_private(name):
                self._learn_other_host(name)

    def _learn_user(self, name: bytes) -> None:
        if name in SYSTEM_USERS or name.lower() in self.kept:
            return
        if is_in_vocabulary(name.decode("latin-1")):
            self.keyword_logins.add(name)
        elif len(name) >= MIN_USER_LENGTH and not name.isdigit() and not name.startswith(SYSTEM_PREFIXES):
            self._accounts[name] = None
            for full_name in names_from_login(name):
                self._full_names.setdefault(full_name.lower(), name)

    def _learn_full_name(self, account: bytes, name: bytes) -> None:
        """Note a person's name.  If the account stays, as root and info do, the name gets a pseudonym of its own."""
        if account not in self._accounts and account not in self._users:
            account = name.removesuffix(b" <").removesuffix(b" &lt;")
            self._accounts[account] = None
        if not name.endswith(_BEFORE_ADDRESS):
            self.system_accounts.learn_person(account)
        for spelling in (name, name.decode("utf-8", "replace").upper().encode()):  # bytes.lower() knows only ASCII
            self._full_names.setdefault(spelling.lower(), account)

    def learn_cluster(self, name: bytes) -> None:
        """Note the name of the cluster, unless it is also a word of logs, such as the default hacluster."""
        name = name.lower()
        is_word = name in COMMON or name in SYSTEM_USERS or is_in_vocabulary(name.decode("latin-1"))
        if len(name) >= MIN_HOST_LENGTH and not is_word and name not in self.kept and not KEPT_HOSTS.fullmatch(name):
            self.clusters.setdefault(name, b"cluster%d" % (len(self.clusters) + 1))

    def learn_bundles(self, names: set[bytes]) -> None:
        """Note container bundles, in lower case.  Their nodes keep their names, even if they were taken for hosts."""
        if not names <= self._bundles:
            self._bundles |= names
            self.hosts = {host: new for host, new in self.hosts.items() if not is_bundle_node(host, self._bundles)}
            self._names, self._find = [], None

    def learn_node(self, name: bytes) -> None:
        """Note a host of the cluster, after which other things are often named."""
        self._nodes.add(host_and_domain(name)[0])
        self.learn_host(name)

    def learn_host(self, name: bytes) -> None:
        """Note a host, and its domain if it has one."""
        host, domain = host_and_domain(name.strip(b"."))
        if KEPT_HOSTS.fullmatch(name) or not host or is_bundle_node(name.lower(), self._bundles):
            return
        if domain and not domain.replace(b".", b"").isdigit():
            self._learn_domain(domain, is_of_node=True)
        if host not in self.hosts and host not in self.kept and (host not in COMMON or NUMBERED.fullmatch(host)):
            self.hosts[host] = self._new_host()

    def _learn_other_host(self, name: bytes) -> None:
        """Note a host that is not a node.  A plain word such as www is replaced only in front of its domain."""
        host, domain = host_and_domain(name)
        if b"." in domain and not is_registry(domain):
            self._learn_domain(domain)
        elif domain and host not in self.hosts:
            self._learn_domain(name)
        looks_like_host = HOST_NAME_CHARACTER.search(host) and not host.isdigit()
        is_long_bare_name = not domain and len(host) >= MIN_HOST_LENGTH
        if looks_like_host or is_long_bare_name:
            self.learn_host(host)

    def _new_host(self) -> bytes:
        return next(name for name in self._host_names if name not in self.hosts and name not in self._chosen_hosts)

    def rename_hosts(self, chosen: dict[bytes, bytes]) -> None:
        """Give some hosts the `chosen` pseudonyms, and all others new ones."""
        self._chosen_hosts = {pseudonym.rpartition(b"-")[2] for pseudonym in chosen.values()}
        self.hosts = {host: chosen.get(host) or self._new_host() for host in self.hosts}

    def _learn_domain(self, name: bytes, *, is_of_node: bool = False) -> None:
        if b"." in name and not KEPT_HOSTS.fullmatch(name):
            self.domains.setdefault(name.lower(), b"domain%d.example" % (len(self.domains) + 1))
            self._learn_organisation(name.lower(), is_of_node=is_of_node)

    def _learn_organisation(self, domain: bytes, *, is_of_node: bool) -> None:
        if label := organisation_of(domain, is_of_node=is_of_node):
            self._add_organisation(label)

    def _add_organisation(self, name: bytes) -> None:
        if name not in self.kept:
            self.organisations.setdefault(name, b"org%d" % (len(self.organisations) + 1))

    def pseudonymise(self, text: bytes) -> bytes:
        """Replace all known names, addresses and digests, and mask the fingerprints of keys and the bodies of certificates."""
        text = self.with_known_names(self.without_free_texts(text))
        return self.with_other_addresses(self.with_qualified_hosts(text))

    def without_free_texts(self, text: bytes) -> bytes:
        """Take the first step of `pseudonymise`: comments, digests, fingerprints and descriptions."""
        text = self._digests.replace(without_comments(text))
        if b"SHA256:" in text:
            text = FINGERPRINT.sub(b"SHA256:******", text)
        return self.descriptions.replaced(text, self.hosts)

    def with_known_names(self, text: bytes) -> bytes:
        """Take the second step: the names that were learnt, and the hidden words."""
        spans = outside_markup(text, [*self._names_in(text), *self.hidden_words.spans_in(text)])
        pieces, copied_to = [], 0
        for begin, end, pseudonym in sorted(spans, key=lambda span: (span[0], -span[1])):
            if begin >= copied_to:
                pieces += [text[copied_to:begin], pseudonym]
                copied_to = end
        return b"".join((*pieces, text[copied_to:]))

    def with_qualified_hosts(self, text: bytes) -> bytes:
        """Take the third step: the other hosts of known domains, which are numbered as they come."""
        return replaced(text, _qualified_names(text), self._replace_qualified_host) if self.domains else text

    def with_other_addresses(self, text: bytes) -> bytes:
        """Take the last step: certificates and addresses."""
        text = without_subjects(CERTIFICATE.sub(rb"\1******\2", text))
        return self.addresses.pseudonymise(text)

    def pseudonymise_file(self, text: bytes) -> bytes:
        """Like `pseudonymise`, for a block of a file that may be analysed later."""
        return self.pseudonymise(with_changed_parameters_marked(text))

    def certificates_in(self, text: bytes) -> Iterator[Secret]:
        """Yield the bodies of certificates, which `pseudonymise` would replace with a single line."""
        for match in CERTIFICATE.finditer(text):
            yield Secret(
                match.end(1), match.start(2), "certificate", masks_everywhere=False, context_begin=match.start()
            )

    def real_names(self) -> list[bytes]:
        """Return all names that have a pseudonym."""
        tables = (*self._places(), self._full_names, self.users)
        is_search_outdated = len(self._names) != sum(map(len, tables))
        if is_search_outdated:
            self._names = [*table for table in tables]
            self._find = text_finder([name.lower().decode("latin-1") for name in self._names])
        return self._names

    def all_pseudonyms(self) -> list[bytes]:
        """Return the pseudonyms of all names and hidden words."""
        tables = (*self._places(), self.users, self.qualified_hosts, self.hidden_words.pseudonyms)
        return [*table.values() for table in tables]

    def _places(self) -> tuple[dict[bytes, bytes], ...]:
        """Return the tables of all pseudonyms that are not those of people."""
        return self.hosts, self.domains, self.clusters, self.organisations, self.cloud_accounts

    def _names_in(self, text: bytes) -> Iterator[tuple[int, int, bytes]]:
        """Yield the span and pseudonym of each name."""
        names = self.real_names()
        if self._find is None:
            return
        pseudonym_of = cache(self._pseudonym_of)  # a log names its host in every line
        for number, begin, end in self._find(text.lower().decode("latin-1")):
            name = names[number]
            begins_word = (
                not text[begin - 1 : begin].isalnum()
                or name_positions.follows_escape(text, begin)
                or (name in self._users and text.endswith(b" -u", 0, begin))  # mysql -uann
            )
            if name.endswith(_BEFORE_ADDRESS):
                if begins_word and (person := pseudonym_of(name)):
                    yield begin, begin + name.rindex(b" "), person
            elif begins_word and not text[end : end + 1].isalnum() and self._is_meant(name, text, begin, end):
                if pseudonym := pseudonym_of(name):
                    yield begin, end, pseudonym
            elif self._is_unmistakable(name) and (pseudonym := pseudonym_of(name)):  # even inside a word
                if text[end : end + 1].isdigit():
                    pseudonym += b"x"  # or host1 followed by 2 would read as host12
                yield begin, end, pseudonym

    def _is_meant(self, name: bytes, text: bytes, begin: int, end: int) -> bool:
        """Return whether a word is the name.  A host may be part of a resource id; a user must stand alone."""
        if name in self.parameters and name not in self._nodes and name_positions.names_parameter(text, begin, end):
            return False
        if name in name_positions.SYSCTL_ROOTS and name_positions.begins_sysctl(text, begin, end, self.domains):
            return False
        is_only_login = name in self._users and not any(name in table for table in (*self._places(), self._full_names))
        if not is_only_login:
            return True
        is_alone = text[begin - 1 : begin] not in (b"_", b".", b"-") and text[end : end + 1] not in (b"_", b"-")
        # A login that also names a resource is replaced in longer names, too: shop_start_0, fail-count-shop.
        return text[begin:end] == name and (is_alone or name in self.resources)

    def _is_unmistakable(self, name: bytes) -> bool:
        is_of_site = name in self._nodes or name in self.organisations or name in self.clusters
        return name not in self.parameters and name_positions.is_unmistakable(name, is_of_site=is_of_site)

    def _pseudonym_of(self, name: bytes) -> bytes | None:
        for table in self._places():
            if name in table:
                return table[name]
        return self._users.get(self._full_names.get(name, name))

    def _replace_qualified_host(self, match: re.Match[bytes]) -> bytes:
        """Return a name in a known domain with a pseudonym for its host."""
        name = match[0].lower()
        if name not in self.qualified_hosts:
            self.qualified_hosts[name] = self._new_host() + b"." + match["domain"]
        return self.qualified_hosts[name]

    def as_json(self, **more: dict[bytes, bytes]) -> str:
        """Return the map from real names to pseudonyms, with `more` tables.  Only its owner may read it."""
        real_domains = {pseudonym: name for name, pseudonym in self.domains.items()}

        def with_real_domain(match: re.Match[bytes]) -> bytes:
            return match["host"] + b"." + real_domains.get(match["domain"], match["domain"])

        other_hosts = {}
        for name, pseudonym in self.qualified_hosts.items():
            other_hosts[QUALIFIED.sub(with_real_domain, name)] = pseudonym
        tables = {
            "hosts": self.hosts | other_hosts,
            "domains": self.domains,
            "users": self.users,
            "addresses": self.addresses.known,
        }
        optional = {
            "clusters": self.clusters,
            "organisations": self.organisations,
            "accounts": self.cloud_accounts,
            "words": self.hidden_words.pseudonyms,
            **more,
        }
        tables |= {what: table for what, table in optional.items() if table}
        decoded_tables = {what: _decoded(table) for what, table in tables.items()}
        return json.dumps({"schema": SCHEMA, **decoded_tables}, indent=1) + "\n"


def _decoded(table: dict[bytes, bytes]) -> dict[str, str]:
    """Return a table of pseudonyms as sorted text, without the names that stay as they are."""
    decoded = {}
    for name, pseudonym in sorted(table.items()):
        if name != pseudonym:
            decoded[name.decode("utf-8", "replace")] = pseudonym.decode()
    return decoded


def with_known_qualified_hosts(text: bytes, known: dict[bytes, bytes]) -> bytes | None:
    """Like `Pseudonyms.with_qualified_hosts`; None if a host would need a new number."""
    try:
        return replaced(text, _qualified_names(text), lambda match: known[match[0].lower()])
    except KeyError:
        return None


def _qualified_names(text: bytes) -> Iterator[re.Match[bytes]]:
    """Yield the matches of QUALIFIED whose hosts have no pseudonym.

    That regex is slow to search for, so find each domain's pseudonym first, and go back to where the name begins.
    """
    previous_end = 0
    for domain in DOMAIN_PSEUDONYM.finditer(text):
        earliest = max(previous_end, domain.start() - MAX_HOST_LENGTH)
        before_name = text[earliest : domain.start()].rstrip(NAME_BYTES + b"_")
        if match := QUALIFIED.match(text, earliest + len(before_name)):
            previous_end = match.end()
            if not PSEUDONYM.search(match["host"]):
                yield match
