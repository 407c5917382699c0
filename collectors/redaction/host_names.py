"""Finds the names of hosts that are not nodes: in parameters, commands, settings, URLs, certificates and logs.

Sources: the parameters of resource-agents and fence-agents, RFC 3986 3.2.2, and what openssl-x509(1) prints.
"""

import re
from collections.abc import Iterator

from collectors.redaction.common_words import is_common
from collectors.redaction.name_positions import is_telling
from collectors.redaction.possible_patterns import matches_of
from collectors.redaction.prompt_names import hosts_in_prompts
from collectors.redaction.pseudonymous_addresses import IPV6
from collectors.redaction.public_suffixes import is_site_name, public_suffix
from collectors.redaction.vocabulary.words import software_words
from ha_report.common.safe_regex import lazy_compile

NAME = rb"[A-Za-z0-9][A-Za-z0-9_-]{0,62}(?:\.[A-Za-z0-9][A-Za-z0-9-]{0,62}){0,8}"
PARAMETER = (
    rb"(?:host(?:name)?s?|host_?(?:list|map)|servers?|server_?name|ip|ipaddr|addr|address|node_?list|nodename|remote-node"
    rb"|fqdn|plug|portals?|gateway|clientspec|vmname|hypervisor)"
)
HOST_PARAMETER = lazy_compile(
    rb"(?i)(?:.*[_.-])?" + PARAMETER + rb"|port"  # a fence device's port is a machine
    rb"|.*(?:host|host_?name|_addresses|ipaddress|cluster_nodes|server_scope)|hosts_allow|pve_node|node_name|(?:compute.)?domain"
)
SAP_INSTANCE = lazy_compile(rb"(?:.*/)?[A-Z][A-Z0-9]{2}_[A-Z]{1,8}\d\d_(" + NAME + rb")")  # or its profile
HOST_ASSIGNMENT = lazy_compile(
    rb"""(?<![A-Za-z0-9])""" + PARAMETER + rb"""=(?:"([^"\n]{1,1000})"|([^\s"',;]{1,1000}))"""
)
_ASSIGNED_PARAMETER = lazy_compile(PARAMETER + b"=")
_LONGEST_PARAMETER = 16  # bytes
# Settings of services whose value is a host; HAProxy's `server` has a label first.
SETTING = (
    rb"\n[ \t]{0,16}(?:(?:[\w.-]{0,30}(?:host|hostname|hosts)|password server|netbios name|workgroup)[ \t]*=[ \t]*[\"'\[]?"
    rb"|(?:Server(?:Name|Alias)|server_name|replicaof|slaveof|cache_peer|visible_hostname|sentinel monitor \S{1,80}"
    rb"|server(?: [\w.-]{1,80}(?= \S{1,253}:\d))?|pool|peer)[ \t]+)"
)
END = rb"(?![\w/-])"
# Contexts in which a name with a digit, dot or hyphen is a host.  Each starts with a literal, which `re` finds fast.
LIKELY_HOST_PATTERNS = tuple(
    lazy_compile(before + rb"(" + NAME + rb")" + after)
    for before, after in (
        (rb"://(?:[^\s/@]{0,200}@)?", rb"(?![\w@-])(?!:[^\s/@]{0,200}@)"),
        (rb"CN ?= ?(?:\*\.)?", rb"(?![\w-])"),
        (rb"DNS:(?:\*\.)?", rb""),
        (rb"//(?<![^\s\"'=]//)", rb"/\w"),  # a share of CIFS
        (rb"--(?:[a-z]{1,20}-){0,2}(?:host|hostname|server|node|portal|ip|address)[ =]", END),
        (rb"to host ", END),
        (SETTING, rb"(?=[\s:;,\]\"']|$)"),
    )
)
_NO_DEFAULT_DOMAIN = rb"(?!(?i:workgroup)\b)"
_COROSYNC_SIGN = rb"(?:[ \t]{0,16}[:=][ \t]{0,16}| \(str\) = | str )"  # in corosync.conf, and for corosync-cmapctl
# Contexts in which any name is a host.
CERTAIN_HOST_PATTERNS = tuple(
    lazy_compile(before + rb"(" + NAME + rb")" + after)
    for before, after in (
        (rb"--(?:[a-z]{1,20}-){0,2}(?:host|hostname)[ =]", END),
        (rb"host=(?<=[\s\"']host=)", END),  # of a connection string
        (
            rb"(?:postgres(?:ql)?|mysql|mariadb|rediss?|mongodb|amqps?)://(?:[^\s/@]{0,200}@)?",
            rb"(?![\w@-])(?!:[^\s/@]{0,200}@)",
        ),
        (rb"host(?:(?<=rhost)=|(?<= host)(?: ?name)? \"|(?<=resolve host)(?:name|:) )", END),
        (rb"server(?:(?<=nfs: server) |(?<=ldapserver)=| (?:on|at) [\"'])", END),
        (rb"\(HOST ?= ?", rb"\)"),  # Oracle Net
        (rb" \((?<=:[0-9a-f]{2} \()", rb"\) via "),  # a client of dhcpd
        (rb"DHCP[A-Z]{3,8}\(\S{1,20}\) [\d.]{7,15} [0-9a-f:]{17} ", rb"(?![^\n])"),  # of dnsmasq
        (rb"(?:connect from |client=|relay=)(?!unknown\[)", rb"\[[\da-f.:]{3,45}\]"),  # of Postfix
        (rb"addr(?:(?<=ring\d_addr)|(?<=memberaddr)|(?<=bindnetaddr))" + _COROSYNC_SIGN, END),
        (
            rb"(?:\n[ \t]{0,32}(?:# ?)?|net ?\{ ?|device\.net\.|QNetd )host" + _COROSYNC_SIGN,
            rb"(?::\d+)?[ \t\r]*(?![^\n}#])",
        ),
        (rb"nodelist\.node\.\d{1,5}\.name" + _COROSYNC_SIGN, END),
        (rb"node ?\{[^{}]{0,1000}?\bname" + _COROSYNC_SIGN, END),
        (rb'<fencedevice [^<>]{0,400}?\bipaddr="', rb'"'),  # of cluster.conf
        (rb"helo=<", rb">"),
        (rb",(?:domain|dom|workgroup)=" + _NO_DEFAULT_DOMAIN, END),  # options of mount.cifs
        (rb"domain=(?<![\w-]domain=)" + _NO_DEFAULT_DOMAIN, rb",\w+="),
        # A share of Windows.
        (rb"\\\\(?<![^\s\"'=]\\\\)(?!x[0-9a-f]{2}|u[0-9a-f]{4})", rb"(?:\\\w| has not responded)"),
        (rb"//", rb"/\S{1,256}[ \t]{1,64}/\S{0,256}[ \t]{1,64}cifs\b"),  # a row of fstab
        (rb"mount request from ", rb"(?::\d+)? for "),  # of rpc.mountd
        (rb"Linux \d\S{1,80} \(", rb"\) ?\t"),  # the title of sar
        (rb"com\.vmware:", rb"-[0-9a-f]{4,8}\b"),  # the iSCSI name of an ESXi host
        (rb"workstation \[", rb"\]"),  # of Samba
        (rb"'@'", rb"'"),  # an account of MySQL
        # The clients and the primary of MySQL.
        (rb"(?: host: |Host(?: ?name)? |_(?:host|HOST) ?= ?)'(?!connecting host)", rb"'"),
        # The primary and the replicas of Redis.
        (rb"(?:MASTER(?: <-> REPLICA sync:)?|PRIMARY|REPLICAOF|SLAVE ?OF|[Rr]eplica|[Ss]lave) ", rb":\d{2,5}\b"),
        (rb"postgres: (?:[\w/.:-]{1,64} ){1,4}", rb"\(\d+\)"),  # a client in the title of its process
        (rb"host\t(?<![^\n]host\t)\S{1,256}\t", END),  # rows of needs.txt
        (rb"binds\t\S{1,256}\t", END),
        (rb"address\t-\t", END),
    )
)
# Programs connect to daemons, too.  So the name must have a port or a domain, or end in a number.
PEER = lazy_compile(
    rb" (?:(?:[Cc]onnect(?:ion|ing|ed)? (?:to|from)|resolve|reach|lookup of|host|server|peer) ){1,3}[\"']?"
    rb"(?=[A-Za-z][A-Za-z0-9.-]{3,252}(?::| port )\d{2,5}\b|[\w-]{1,63}\.[\w-]{1,63}\.[a-z]|[A-Za-z][A-Za-z0-9-]{3,62}\d\b)"
    rb"(" + NAME + rb")(?![\w/@-]|\.\w)(?<!\.service)(?<!\.sock)(?<!\.socket)(?<!\.conf)"
)
# The section `on HOST... {` of drbd.conf(5).
DRBD_HOSTS = lazy_compile(rb"on(?<![^\s{};]on)(?<![^\s{};] on)((?:[ \t]{1,16}\"?" + NAME + rb"\"?){1,16})\s{0,64}\{")
EXPORT = lazy_compile(rb":/(?!/)")  # of NFS, scp and rsync
BEFORE_EXPORT = lazy_compile(
    rb"[\s\"'=@](?!ocf-exit-reason|(?:ipv|nfs|ext|sqlite|pkcs|(?i:sha))\d+\Z)(" + NAME + rb")\Z"
)
MOUNTS = lazy_compile(rb"\b(?:mount|mounting|nfs4?|scp|rsync) ")
NUMBERED = lazy_compile(rb"[^._]*\d[^._]*")
CONTEXT_BYTES = 120  # bytes of context examined on each side of an export
# The components of a domain in LDAP, except the last one, such as com or org.
DOMAIN_COMPONENTS = lazy_compile(rb"=(?:(?<=dc=)|(?<=DC=))([\w-]{1,63})(?=, ?(?:dc|DC)=)")
SHARE = lazy_compile(rb"//(" + NAME + rb")/.*|(" + NAME + rb"):/(?!/).*")  # of CIFS and NFS
WEB_URL = lazy_compile(rb"https?://(?:[^\s/@]{0,200}@)?(" + NAME + rb")(?::\d+)?(?:/[^\s@]*)?")
HOST_LIST = re.compile(rb"(?:\w+://)?([\w.:%@*,; \t-]+)")  # "node01:vm1;node02:vm2", "gcomm://db1,db2"
HOST_NAME_CHARACTER = re.compile(rb"[\d.-]")
HEXADECIMAL = lazy_compile(rb"(?i)(?:0x)?[0-9a-f]{8,}|0x[0-9a-f]+|[\d.-]+[a-z]{0,3}")

# Top-level domains that always indicate a host, and those that also end file names: rc.local, httpd.conf.org.
CERTAIN_TLDS = b"com net edu gov example internal intra intranet corp lan localdomain jp de fr uk nl ch at it es se dk fi cz ru cn kr br au ca eu be nz tw".split()
AMBIGUOUS_TLDS = b"org local io test home cloud us in no pl".split()
_USUAL_TLDS = frozenset(CERTAIN_TLDS + AMBIGUOUS_TLDS)
_TLDS_IN_CAPITALS = (b"com", b"edu", b"gov", b"corp", b"lan", b"intranet")  # these end no name of a class or a file
LAST_LABEL = lazy_compile(
    rb"\.(xn--[a-z0-9-]{2,59}|[A-Za-z][a-z]{1,23}|[A-Z]{2,24})(?![\w(-])(?!\.(?!pem|crt|key|conf|log)\w)"
)
NAME_BYTES = b"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-"
MAX_HOST_LENGTH = 253  # bytes of a name
# Names that reveal nothing about a site: projects, vendors, cloud endpoints, and keys of corosync and Java.
PUBLIC_NAME = lazy_compile(
    rb"(?i)(?:(?:www|bugs|bugzilla|docs|access|wiki|lists|documentation|support|help|httpd|dev)\.)?(?:(?:clusterlabs|linux-ha|w3|kernel|debian"
    rb"|gnu|gnutls|freedesktop|apache|postgresql|mariadb|nginx|haproxy|libvirt|opensuse|centos|isc|python|samba)\.org"
    rb"|(?:github|redhat|suse|ubuntu|linbit|mysql|oracle|rabbitmq|rsyslog|openssh)\.com)"
    rb"|metadata\.google\.internal|management\.azure\.com|login\.microsoftonline\.com|\w+\.googleapis\.com"
    rb"|(?:ec2|sts|route53)\.(?:[\w-]+\.)?amazonaws\.com|(?:quorum|java|javax|sun|org|com)\..*"
)


def hosts_in(text: bytes) -> Iterator[bytes]:
    """Yield the host names in a text; a plain word counts only where its context proves it to be a host."""
    likely_hosts: list[bytes] = []
    for match in _assignments_in(text):
        likely_hosts += _names_in_list(match[1] or match[2])
    likely_hosts += [match[1] for match in matches_of(LIKELY_HOST_PATTERNS, text)]
    likely_hosts += _hosts_by_tld(text)
    for name in likely_hosts:
        if HOST_NAME_CHARACTER.search(name) and is_private(name):
            yield name
    certain_hosts = [match[1] for match in matches_of((*CERTAIN_HOST_PATTERNS, DOMAIN_COMPONENTS), text)]
    for hosts in DRBD_HOSTS.findall(text):
        certain_hosts += re.findall(NAME, hosts)
    certain_hosts += filter(is_telling, PEER.findall(text))
    certain_hosts += hosts_in_prompts(text)
    certain_hosts += _export_hosts(text)
    for name in certain_hosts:
        if not is_common(name) and is_private(name):
            yield name


def _assignments_in(text: bytes) -> Iterator[re.Match[bytes]]:
    """Yield the matches of HOST_ASSIGNMENT.

    That regex is slow, and most texts have no such parameter.  So first look only at what stands before each "=".
    """
    without_digits = text.translate(None, b"0123456789")
    before_equals = {piece[-_LONGEST_PARAMETER:] for piece in without_digits.split(b"=")}
    if _ASSIGNED_PARAMETER.search(b"=".join(before_equals) + b"="):
        yield from HOST_ASSIGNMENT.finditer(text)


def hosts_in_setting(name: bytes, value: bytes) -> Iterator[bytes]:
    """Yield the hosts that the value of a parameter or attribute names."""
    match = SHARE.fullmatch(value) or SAP_INSTANCE.fullmatch(value) or WEB_URL.fullmatch(value)
    if match:
        host = match[match.lastindex or 0]  # the only group that has matched
        if is_private(host):
            yield host
    elif HOST_PARAMETER.fullmatch(name):
        yield from filter(is_private, _names_in_list(value))


def _names_in_list(value: bytes) -> list[bytes]:
    """Return the names in a list of hosts, without logins, IPv6 addresses and their zones, such as %eth0."""
    match = HOST_LIST.fullmatch(value)
    if match is None:
        return []
    without_logins_and_zones = re.sub(rb"%\w+|[\w.-]{1,64}@", b"", match[1])
    without_addresses = IPV6.sub(b"", without_logins_and_zones)
    return re.findall(NAME, without_addresses)


def _export_hosts(text: bytes) -> Iterator[bytes]:
    """Yield the host of each host:/path; a name without digits counts only in a line about mounting or copying."""
    for match in EXPORT.finditer(text):
        before = b" " + text[max(0, match.start() - CONTEXT_BYTES) : match.start()].rpartition(b"\n")[2]
        after = text[match.end() : match.end() + CONTEXT_BYTES].partition(b"\n")[0]
        host = BEFORE_EXPORT.search(before)
        if host and (NUMBERED.fullmatch(host[1]) or MOUNTS.search(before) or MOUNTS.search(after)):
            yield host[1]


def _hosts_by_tld(text: bytes) -> Iterator[bytes]:
    """Yield the dotted names that end in a top-level domain, and seem to be hosts rather than files or settings."""
    for match in LAST_LABEL.finditer(text):
        tld = match[1].lower()
        if tld not in _USUAL_TLDS and (match[1].istitle() or not public_suffix(tld)):
            continue
        before = text[max(0, match.start() - MAX_HOST_LENGTH) : match.start()]
        before_name = before.rstrip(NAME_BYTES)
        name = before[len(before_name) :].lstrip(b".-")  # without its top-level domain
        if before_name.endswith(b"%") and name.startswith(b"40"):  # the @ of an address in a URL
            name = name.removeprefix(b"40")
        if not name:
            continue
        is_qualified = (b"." in name and not before_name.endswith(b"/")) or before_name.endswith(b"@")
        is_usual_host = tld in CERTAIN_TLDS or (tld in AMBIGUOUS_TLDS and is_qualified)
        if tld != match[1]:  # in capitals, as Windows and Kerberos write it; unlike System.IO and README.DE
            is_usual_host = tld in _TLDS_IN_CAPITALS or (is_usual_host and is_qualified and name.isupper())
            if not is_usual_host and not before_name.endswith((b"_", b"/")):
                is_usual_host = _is_site_in_capitals(name, match[1])
        is_whole_word = not before_name.endswith(b"_") and tld == match[1]
        if is_usual_host or (is_whole_word and is_site_name(name + match[0])):
            yield name + match[0]


def _is_site_in_capitals(name: bytes, tld: bytes) -> bool:
    """Return whether `name` before `tld` is a site: it would be one in lower case, and its owner is no word of the software."""
    owner = name.rpartition(b".")[2].lower().decode()
    is_site = (tld.isupper() or tld.lower() in CERTAIN_TLDS) and is_site_name(b"%b.%b" % (name.lower(), tld.lower()))
    return is_site and not software_words().has(owner) and not software_words().has(owner.upper())


def is_private(name: bytes) -> bool:
    """Return whether a name could identify a site.  A number cannot, such as the value of fail-count-web_ip."""
    is_number = name == b"INFINITY" or HEXADECIMAL.fullmatch(name)
    return not (is_number or PUBLIC_NAME.fullmatch(name))
