"""The vocabulary of configuration names and keywords.

Any plain word can be a password, so unlisted words are masked.  Add only technical terms.
"""

from collections.abc import Iterator
from collections.abc import Set as AbstractSet
from functools import cache, lru_cache

from collectors.redaction.common_words import ALL_WORDS, SYSTEM_USERS
from ha_report.common.near_words import deletion_variants
from ha_report.common.safe_regex import lazy_compile

SWITCHES = frozenset("yes no on off true false none null nil enabled disabled enable disable auto required".split())
_TERMS = """
abort accept acl acls acme adapter add addr addresses advertise age aio ajp alert algorithm alias aliases all allowed alpn alt
always and anon anonymous any api app append application apps archive arg args arp array as ask async at audit authenticate
authenticated autoindex autovacuum backend background backlog balance balancer banner bar basic batch beat bgp bgwriter bin binary
binlog bit blacklist body bond bool boot bootstrap both broadcast broker browse browseable browsing buf buffer buffers burst by byte
bytes ca cache capacity cert certificate certs cfg cgi chain channel chap charset checker checkpoint checkpointer checks checksum
child children chroot cidr cifs cipher ciphers cleartext cli client clients clock close cmd cn collation collector color combined
comment commit common compat compatibility compress compression concurrency conf conn connections connector conninfo console
consumer content context continue cookie copy core cors cost cpu create crit crl cron crt crypt csv ctl custom daemonize daily
databases datasource day days db dbname dc dead deadlock debugging def defer deferred define deflate degraded delete delivery depth
description dest destination detach dev dh dhcp dict digest dir direct director directories dirs discard discovery display dn dns
dnssd do doc docs document downstream drafts drift driver drop dsn dump dup duration dynamic each early ec echo edit effective elif
else emerg emergency encoding encrypt encrypted encryption end endpoint enforce enforcing engine english entries entry env
environment epoll eq err esac etc eth ethernet eval events every everysec evict exclude exclusive exit expire expires exporter
exports ext extended extension extra facility factor failover fall fallback family fast fastcgi fd feedback fetch fi field fifo
filename filter first fixed flags flush folder follow for foreground fork forking form forward forwarded forwarder forwarders fpm fqdn
free frontend fs fsync ftp full gc gcomm general gid glob grace graceful grant grpc gss gssapi gtid gzip ha handler hard hba head
headers headless health heap hidden hide hint hold hook hooks hosts hot hour hourly hours htdocs html huge icmp id identity idx if
iface image imap imaps immediate import in inbox include includes incoming index indexer indexes inet inherit initial inline innodb
inode insecure insert instances int inter interactive interfaces io ip ipc ips ipv iso item items jar java jdbc jmx job jobs join json
junk jvm keep keepalive keepalived kerberos keytab krb label lan lang large latency latest launcher layer lazy lb lc lda ldap ldaps
lease least leastconn left legacy len length lf lib libraries library lifetime limits line linger links listener listeners listening
live lmtp lo loader locale locations locking locks logged loggers logging logical loglevel logrotate lookup loop loopback loose low
lru mac mail mailbox maildir mandatory manual map mapping maps mask master masters match max maxconn maximum mbox md mdy dmy ymd
mechanism mechanisms medium mem memcache meth methods metric metrics migrate mime min minimal minimum minute minutes mixed mmap mod
modules monthly mounts mpm mq msg mtu multi mutex mx my myisam mysqld namespace nat native negotiate neighbor net netmask networking
networks never new next nfs nice nic nobody nodaemon nodelay noeviction nofile nolog non noop nopass nopush notifications nproc ns ntp
num numeric object offset ok old once oneshot only opt opts or origin os ospf other out outgoing over overflow override packet page
pages pam parallel param params parent part passdb paths pattern pause pem per period permissions permissive permit persist
persistence persistent pg php pid pidfile pipe plain plaintext platform plugins poll pools pop ports posix post pre prefer preferred
prefix prefork preload preserve prev print printer printers printing prio proc procs prod production profile program promote prompt
properties proto protocols provider providers proxy psql publish pull purge push put python qos queries queues quick quiet radius
random range rate raw rc rcv rdb re read reader readonly readwrite real realm receive receiver reconnect record records recursion
recursive redirect redo referer regex region register registry reject relay relayhost remote rename renew repl replicas repo
repository req requests require reserved resolver resolvers restore restrict restrictions resume retention retries reuse reuseport
reverse rewrite right rise rlimit ro robin roles rotate rotation round roundrobin route router routes routing row rows rpc rsa rsync
rules runner rw safe sasl save scan scheduler scheme scope scram script search sec second seconds select self send sendfile sent
separator seq serial serve servers sessions setting settings setup severity sh sha share shares shell shm short show sieve silent
site sites skip sleep slot slots slow small smb smtpd snmp sock sockets socks sort space special split spool spring sql sqlite src
ssh ssl sst stack staging stale starttls startup stat statement static statistics stats stderr step stick sticky store strategy stream
streaming strict sub subject submission subnet subscription suffix superuser supervised swap symlinks synchronous sys syslog sysv tables
tag tags tcp tcplog httplog tempdir term terminate test then thread threads threshold throttle tick timeouts timers timestamp timezone
tls tlsv tmp tmpdir to tokens top topic trace tracking traffic transaction transfer transient transparent trap trash trigger trust
trusted try ttl tty tune tunnel tx types tz udp ui uid ulimit umask uname unicast unit units unix unlimited unsafe until up upload
upstream uri url urls usage use userdb userlist usr utc utf uuid uwsgi vacuum validate validation variable verbose verbosity vhost
via view vip vlan vm volatile volumes vpn vrrp wal walreceiver walsender walwriter warnings watch web weekly weight when while
whitelist wide window work worker working writable writeable writer wsgi wsrep www xml yaml zero zone zones
awk bash cat cd chmod chown cp curl cut dash env exec find flock grep gunicorn install kill killall ln logger ls mkdir mv nohup perl
catalog httpd kib mib gib kb mb gb tb ms pidof pkill printf rm ruby runuser sed su sudo systemctl tail tar tee touch tr umount wget xargs notty pts defunct
"""
_PIECE = lazy_compile(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+|\d+")
_WORD_AND_NUMBER = lazy_compile(
    r"(?:[A-Za-z]{6}|[A-Z][a-z]{2,5}|(?i:admin|root|test|user|pass|hello))\d"
)  # a weak password
_SHORTEST_PART = 3  # letters of each word in one such as "datadir"
_SHORTEST_MISSPELT = 5
_MAX_LENGTH = 40
_MAX_DIGITS = 2  # as in eth10 and pop3; "admin2026" is a password
_SIZES = ("128", "256", "384", "512")  # of hashes and ciphers


@cache
def vocabulary() -> frozenset[str]:
    """Return all listed words, in lower case."""
    return frozenset({*_TERMS.split(), *SWITCHES, *(word.decode() for word in ALL_WORDS | SYSTEM_USERS)})


def words_of(name: str) -> list[str]:
    """Return the words and numbers in a name such as max_wal_size or maxWalSize, in lower case."""
    return [word.lower() for word in _PIECE.findall(name)]


@lru_cache(8192)
def _is_term(word: str) -> bool:
    """Return whether a lower-case word is listed, or is a compound of two listed words."""
    listed = vocabulary()
    cuts = range(_SHORTEST_PART, min(len(word), _MAX_LENGTH) - _SHORTEST_PART + 1)
    return word in listed or any(word[:cut] in listed and word[cut:] in listed for cut in cuts)


def is_in_vocabulary(word: str) -> bool:
    """Return whether a word is in the vocabulary, ignoring case."""
    return word.lower() in vocabulary()


def is_keyword(text: str) -> bool:
    """Return whether a text consists of listed words, with small numbers or single letters between them."""
    if is_in_vocabulary(text):
        return True
    if _WORD_AND_NUMBER.search(text):
        return False
    words = words_of(text)
    terms = [word for word in words if len(word) > 1 and not word.isdigit()]
    numbers = [word for word in words if word.isdigit() and word not in _SIZES]
    is_mostly_words = len(words) <= 2 * len(terms) + 1 and all(len(number) <= _MAX_DIGITS for number in numbers)
    return bool(terms) and is_mostly_words and text.isascii() and all(map(_is_term, terms))


def resembles_keyword(text: str) -> bool:
    """Return whether a name contains a listed word, allowing for a typo: the diagnosis needs misspelt names."""
    words = (word for word in words_of(text) if len(word) > 1 and not word.isdigit())
    return any(_is_term(word) or _is_misspelt(word) for word in words)


def _is_misspelt(word: str) -> bool:
    return _SHORTEST_MISSPELT <= len(word) <= _MAX_LENGTH and not _keyword_deletion_variants().isdisjoint(
        deletion_variants(word)
    )


@cache
def _keyword_deletion_variants() -> frozenset[str]:
    return frozenset(
        variant for word in vocabulary() if len(word) > _SHORTEST_MISSPELT for variant in deletion_variants(word)
    )


def keywords_around(names: AbstractSet[str]) -> list[str]:
    """Return the listed words of which one of the lower-case `names` is only a part: mariadb for maria."""
    lengths = set(map(len, names))

    def parts_of(word: str) -> Iterator[str]:
        shorter = (length for length in lengths if length < len(word))
        return (word[begin : begin + length] for length in shorter for begin in range(len(word) - length + 1))

    return [word for word in vocabulary() if not names.isdisjoint(parts_of(word))]
