"""Finds the names of users and groups: in the lines of sshd, sudo, PAM, cron and databases, in commands, and in lists.

Sources: sudoers(5), pam_unix(8), chown(1), id(1), ls(1), the logs of apt and libzypp, and the audit system's fields.
Each regex starts with a literal and only then uses a look-behind, which lets `re` skip quickly to candidates.
"""

import re
from collections.abc import Iterator

from collectors.redaction.common_words import SYSTEM_USERS
from collectors.redaction.domain_logins import domain_logins_in
from collectors.redaction.possible_patterns import matches_of
from collectors.redaction.prompt_names import accounts_in_prompts
from ha_report.common.safe_regex import lazy_compile

USER = rb"[\w-]{1,64}(?:\.[\w-]{1,64}){0,4}"
# With the domain of a directory: CORP\ann, ann@corp.example.
ACCOUNT = rb"((?:[\w-]{1,32}\\{1,2})?" + USER + rb"(?:@[\w.-]{1,253})?)"
OWNERS = rb"(" + USER + rb"(?::" + USER + rb")?)"
OPTIONS = rb"(?: -[\w-]{1,30}){0,4}"
# The instance of a unit may be a login, unless its template is known to take a device or a resource.
INSTANCE = (
    rb"(?!systemd-|drbd|[\w-]{0,16}getty@|(?:ifup|dhcpcd|dhclient|wpa_supplicant|wg-quick|modprobe)@)"
    rb"[\w.-]{1,64}@(?=[A-Za-z])(" + USER + rb")\.service"
)
ACCOUNT_PATTERNS = tuple(
    lazy_compile(pattern, re.MULTILINE)
    for pattern in (
        rb"By: ha-report \S+, as ([\w.-]{1,64})@",
        rb"for (?:invalid user )?" + ACCOUNT + rb" from \S{1,64} port \d",
        rb"user (?:(?<=nvalid user )|(?<=ating user )|(?<=ed for user )|(?<=ed from user ))[\"']?" + ACCOUNT,
        rb"ession \w{1,20} of [uU]ser " + ACCOUNT,
        rb"user [\"']" + ACCOUNT + rb"[\"']",
        rb"role \"" + ACCOUNT + rb"\" (?:does not exist|is not permitted)",
        rb" by " + ACCOUNT + rb"\(uid=\d",
        rb"USER(?<![A-Za-z]USER)=[\"']?" + ACCOUNT,
        rb"user(?:(?<![A-Za-z]user)|(?<=\bruser))(?:name)?=[\"']?" + ACCOUNT,
        rb"=(?:(?<=LOGNAME=)|(?<=logname=)|(?<=\blogin=)|(?<=\bacct=)|(?<=\b[AES]UID=)|(?<=^User=)|(?<=^Group=))[\"']?" + ACCOUNT,
        rb"""name=["'](?:login|user|username|userid)["'][^<>]{0,200}\bvalue=["']""" + ACCOUNT + rb"""["']""",
        rb"\n[ \t]{0,16}(?:[\w.]{1,40}[._])?(?i:user|username|masteruser)(?:[ \t]*=[ \t]*[\"']?|[ \t]+)" + ACCOUNT
        + rb"(?:[\"';]?[ \t]*$| (?:insecure-)?password | o(?:n|ff) )",
        rb"/home/" + ACCOUNT,
        rb"sudo(?:-rs)?(?:\[\d+\])?:\s+" + ACCOUNT + rb" :",
        rb"\]: \((?:to " + USER + rb"\) " + ACCOUNT + rb" on |" + ACCOUNT + rb"\) (?:CMD|RELOAD|LIST|REPLACE|BEGIN EDIT) \()",
        rb"Requested-By: " + ACCOUNT + rb" \(",
        rb"id=(?<=\b[ug]id=)\d+\(" + ACCOUNT + rb"\)",
        rb"\n(" + USER + rb"):[x*!]:\d+:",
        rb"\n[-dbcspl][-rwxsStT]{9}[.+]? +\d+ +(" + USER + rb" +" + USER + rb") ",
        rb"\|([\w.-]{1,64}@[\w.-]{1,253})\|",
        # pcsd, the tools that manage accounts, PAM's modules, and sshd's certificates.
        rb"login by '" + ACCOUNT + rb"'",
        rb"new (?:user|group): name=" + ACCOUNT,
        rb"(?:add|delete) '" + ACCOUNT + rb"' (?:to|from) (?:shadow )?group",
        rb"' (?:to|from) (?:shadow )?group '" + ACCOUNT + rb"'",
        rb"password (?:changed|expiry) for " + ACCOUNT,
        rb"for user (?:(?<=failures for user )|(?<=password for user ))" + ACCOUNT,
        rb"User " + ACCOUNT + rb" (?:from \S{1,253} )?not allowed because",
        rb" ID " + ACCOUNT + rb" \(serial \d",
        rb"Last change: [^\n]{1,40} by " + ACCOUNT + rb" via ",
        # In a URL, and in a resource name of AWS.
        rb"://(" + USER + rb")(?::[^\s/@]{0,200})?@",
        rb"arn:aws[\w-]{0,10}:(?:iam|sts)::\d{12}:(?:user|role|assumed-role)/" + ACCOUNT,
        rb":assumed-role/[\w.-]{1,64}/" + ACCOUNT,
        # Logins to services: Dovecot, nslcd, LDAP, JSON, and the Common Log Format.
        rb"user=<" + ACCOUNT + rb">",
        rb"(?:imap|pop3|lmtp)\(" + ACCOUNT + rb"\)[<:]",
        rb"<(?:passwd|shadow|group|group/member|authc|authz|sess_[oc]|pwmod)=\"" + ACCOUNT + rb"\">",
        rb"uid=" + ACCOUNT + rb"(?=, ?(?i:ou|cn|dc|o)=|\))",
        rb"(?:sAMAccountName|memberUid)=" + ACCOUNT,
        rb"\"(?:(?:remote_)?user(?:_?[nN]ame|_?[iI]d)?|login)\\?\": ?\\?\"" + ACCOUNT + rb"\\?\"",
        rb"'(?:user(?:_?name)?|login)': ?'" + ACCOUNT + rb"'",  # as Python prints a dict
        rb" - " + ACCOUNT + rb" \[\d\d/[A-Z][a-z]{2}/\d{4}:",
        # Databases: MySQL and MariaDB, PostgreSQL with %u@%d in its prefix and in its processes' titles, and Redis.
        rb" user: '(?!unauthenticated')" + ACCOUNT + rb"'",
        rb"(?:master|source(?<![Rr]esource)|MASTER|SOURCE) '" + ACCOUNT + rb":\d",
        rb"_USER ?= ?'" + ACCOUNT + rb"'",
        rb"\] (?:\[\d+-\d+\] )?(" + USER + rb")@[\w\[\]-]{1,64} [A-Z]{3,9}\d?:  ",
        rb"postgres: (?:[\w/.-]{1,64}: )?(?:walsender |wal sender process )?(" + USER + rb") (?:[\w-]{1,64} )?(?:\[local\]|\S{1,253}\(\d+\))",
        rb"sshd(?:-session)?: " + rb"(" + USER + rb")(?:@(?:pts|notty)| \[priv\])",
        # Rows of needs.txt; UNKNOWN is what stat(1) calls an ID without a name.
        rb"\n(?:user|account|group|no-group|id)\t\S{1,256}\t" + ACCOUNT,
        rb"\nstatus\t-\t\S{1,4096} (?!UNKNOWN )" + ACCOUNT,
        rb"\nstatus\t-\t\S{1,4096} \S{1,400} (?!UNKNOWN )" + ACCOUNT,
        # Firewalls, and units.
        rb"id-owner " + ACCOUNT,
        rb"owner [UG]ID match " + ACCOUNT,
        rb"SupplementaryGroups=([\w. -]{1,400})$",
        rb"unit=" + INSTANCE,  # of listeners.txt and the recorder
        rb"\n\d{1,8} \S{1,64} " + INSTANCE + rb" /",  # of pending.txt
        rb"\n" + INSTANCE + rb" {1,200}(?:enabled|disabled|static|indirect|masked|linked|generated|alias)\b",  # list-unit-files
        rb"\n(?:\S{1,3} | {0,2})" + INSTANCE + rb" {1,200}[a-z-]{1,20} {1,20}failed ",  # systemctl --failed
        rb"@(?:(?<=syncthing@)|(?<=code-server@)|(?<=vncserver@)|(?<=emacs@)|(?<=tmux@))(" + USER + rb")\.service",
        # Commands.
        rb"ch(?:own|grp)" + OPTIONS + rb" :?" + OWNERS + rb"(?::? (?:/|\.\.\.))",
        rb" -[uU] (?:(?<=kill -[uU] )|(?<=killall -u )|(?<=pgrep -[uU] )|(?<=sudo -u )|(?<=crontab -u )|(?<=runuser -u ))" + ACCOUNT,
        rb"kill(?:all)?(?: -\w{1,10}){1,3} -[uU] " + ACCOUNT,
        rb"--user(?:name)? " + ACCOUNT + rb"(?![\w.-])(?<!start)(?<!stop)(?<!status)",
        rb"su(?<![\w-]su) (?:-|-l|--login) " + ACCOUNT,
        rb" -U ?[\"']?" + ACCOUNT + rb"%",  # Samba's tools take USER%PASSWORD
        rb" -u(?:(?<=mysql -u)|(?<=mariadb -u)|(?<=mysqladmin -u)|(?<=mysqldump -u)) ?[\"']?" + ACCOUNT,
        rb"setfacl[^\n]{0,40}?[ ,:](?:u|user|g|group):" + ACCOUNT + rb":",
    )
)  # fmt: skip
MYSQL_ACCOUNT = lazy_compile(rb"[ (,]['`](" + USER + rb")['`]@['`]")
NFT_OWNERS = lazy_compile(rb'sk[ug]id (?:!= )?("[^"\n]{1,256}"|\{[^{}]{1,2000}\})')
# A row of ps, with the columns that `collect` asks for, or of top.  Both end a name that is too long with a plus.
PROCESS_OWNER = lazy_compile(
    rb"\n {0,8}\d{1,8} {1,8}(?:\d{1,8} )?(" + USER + rb")(\+?) {1,16}(?:(?:TS|FF|RR|B|IDL) |(?:-?\d{1,3}|rt) {1,4}-?\d\d? {1,8}\d\S{0,9} {1,8}\d\S{0,9} {1,8}\d\S{0,9} [A-Z] )"
)  # fmt: skip
GROUPS = lazy_compile(rb"\) groups=([^\n]{1,2000})")  # of id(1)
GROUP = lazy_compile(rb"\d\(([^()]{1,64})\)")
LOGIN = lazy_compile(
    rb"(?:ssh|scp|sftp|rsync|ssh-copy-id) [^\n@|;]{0,200}?(?<![\w.-])(" + USER + rb"@[A-Za-z][\w.-]{0,252})"
)
# Not an instance of a unit, a template of ssh's algorithms, or a file.
MAIL_DOMAIN = lazy_compile(
    rb"(?:@|%40)(?!openssh\.com|libssh\.org)((?:[A-Za-z0-9-]{1,63}\.){1,8}"
    rb"(?!(?:service|socket|target|timer|mount|slice|scope|path|device|conf|log|pid|journal)\b)[A-Za-z]{2,24})(?![\w-]|\.\w)"
)
REMOTE_PATH = lazy_compile(rb"@([A-Za-z0-9][\w.-]{0,252}):[/~]")  # of sshfs, scp and rsync
MAILBOX = lazy_compile(rb"(?:%[0-9A-F]{2})?([A-Za-z0-9][\w.+-]*)\Z")
MAX_MAILBOX_BYTES = 64


def mail_addresses_in(text: bytes) -> Iterator[tuple[bytes, bytes]]:
    """Yield the mailbox and the domain of each mail address, also of one that is encoded for a URL."""
    if b"@" not in text and b"%40" not in text:
        return
    for domain in MAIL_DOMAIN.finditer(text):
        if mailbox := MAILBOX.search(text, max(0, domain.start() - MAX_MAILBOX_BYTES), domain.start()):
            yield mailbox[1], domain[1]


def accounts_in(text: bytes) -> Iterator[bytes]:
    """Yield the users and groups in any text, each with its domain or host if it has one."""
    text = b"\n" + text
    for match in matches_of((*ACCOUNT_PATTERNS, LOGIN), text):
        names = match[match.lastindex or 0]  # there may be several: "ann:staff", "ann staff"
        yield from names.replace(b":", b" ").split()
    yield from domain_logins_in(text)
    yield from accounts_in_prompts(text)
    if b"'@'" in text or b"`@`" in text:
        yield from MYSQL_ACCOUNT.findall(text)
    for host in REMOTE_PATH.finditer(text):
        if login := MAILBOX.search(text, max(0, host.start() - MAX_MAILBOX_BYTES), host.start()):
            yield login[1] + b"@" + host[1]
    for match in GROUPS.finditer(text):
        yield from GROUP.findall(match[1])
    for owners in NFT_OWNERS.findall(text):
        yield from re.findall(rb'"%b"' % ACCOUNT, owners)
    for name, is_cut in dict.fromkeys(PROCESS_OWNER.findall(text)):
        may_be_system_user = is_cut and any(user.startswith(name) for user in SYSTEM_USERS)
        if not may_be_system_user:
            yield name
