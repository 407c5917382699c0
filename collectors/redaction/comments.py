"""Drops comments, in which people note colleagues, customers, tickets and passwords.  Lines keep their numbers."""

import re

from ha_report.common.safe_regex import lazy_compile

_CIB = lazy_compile(rb"<(?:cib|primitive|nvpair|rsc_location|clusternodes|fencedevices)\b|/cib/configuration")
_IN_DOCUMENT = lazy_compile(rb"<!--(?:(?!<!--|\n\xff\n)[\s\S]){0,65536}?-->")
_IN_LOG = lazy_compile(rb"<!--(?:(?!<!--|\n\xff\n|\n[^\n:]{0,30}:\d\d:\d\d)[\s\S]){0,4096}?-->")  # within one message
# The crm shell prints them above their statement.  Collectors put the command there.
_IN_CRM_SYNTAX = lazy_compile(
    rb"(?m)(?:^#(?!==| /|[^\n]{0,40}crm )[^\n]{0,1000}\n){1,40}"
    rb"(?=(?:node|primitive|group|clone|ms|location|colocation|order|property|rsc_\w+|op_defaults) )"
)
_HEAD_BYTES = 4096
_COPY_SUFFIX = r"(?:\.(?:txt|bak|old|orig|rpm\w+|\d+|gz|bz2|xz|zst))*\Z"
_HOSTS_FILE = lazy_compile(r"(?<![^/_-])hosts" + _COPY_SUFFIX)
# The masking leaves these readable, unlike the configurations of services.  differences.txt quotes some of them.
_READABLE_FILE = lazy_compile(
    r"(?<![^/_-])(?:(?:corosync|openais|booth|drbd|lvm|lvmlocal|resolv|dlm|global_common)\.conf|(?:ha|logd)\.cf"
    r"|haresources|fstab|differences\.txt|drbd\.d/[^/]+|booth/[^/]+\.conf)" + _COPY_SUFFIX
)
_FIREWALL_FILE = lazy_compile(r"(?<![^/_-])firewall\.txt" + _COPY_SUFFIX)
# iptables-save escapes quotes and backslashes; nft prints a comment as it is.
_IN_FIREWALL = lazy_compile(rb"""comment (?:(?<=--comment )"(?:\\.|[^"\\\n])*"|"[^"\n]*")""")
_IN_HOSTS = lazy_compile(rb"#[^\r\n]*")
_IN_SETTINGS = lazy_compile(rb"(?m)(?:(?:(?<![^\s;{}])|(?<=^[-+])|(?<= [-+]))#(?! ha-report: )|^;)[^\r\n]*")
_HOSTS_ROW = rb"(?:\d{1,3}(?:\.\d{1,3}){3}|[0-9a-f:]{0,30}::[0-9a-f:]{1,30})(?:[ \t]{1,64}[A-Za-z][\w.-]{0,252}){1,16}[ \t]{0,64}"
_QUOTED = rb"""(?:"(?:\\.|[^"\\\n]){1,1024}(?<!=)"|'[^'\n]{1,1024}(?<!=)')(?![^\s,;'])"""
_COMMAND_WITH_COMMENT = (
    rb"(\b(?:ufw|nft)(?: -[\w-]{1,20}){0,4} (?:allow|deny|reject|limit|route|rule|prepend|insert|delete|add|create|replace)"
    rb" [^\n]{0,1000}?(?<= )comment )"
)
_REST_OF_COMMAND = rb"""(?:\\[ "']|[^\r\n"<\\]){1,1024}"""  # not beyond a string of JSON or XML
# Ansible logs a module's parameters without quotes.  A comment may have `word=` in it, so only a known one ends it.
_NEXT_PARAMETER = rb" (?:action|chain|destination_port|direction|jump|port|proto|protocol|rule|source|state|table)="
_OF_ANSIBLE = (
    rb"(ansible-[\w.]{0,40}(?:iptables|ufw)\S{0,20} Invoked with [^\n]{0,2000}?(?<= )comment=)(?!None\b)"
    rb"(?:(?!%b)[^\r\n]){1,1024}" % _NEXT_PARAMETER
)
# What a text must have, the comment, and its replacement.
# A rule keeps a masked comment, as iptables needs the real one to delete that rule.
_OF_NETWORK = tuple(
    (sign, lazy_compile(pattern), replacement)
    for sign, pattern, replacement in (
        (b"comment ", rb"comment (?<![^\s-]comment )" + _QUOTED, b'comment "******"'),  # nft, iptables-save and ufw
        (b"comment ", rb'comment (?<![^\s-]comment )"[^"\n]{1,1024}"(?=\r?\n|\Z| -j )', b'comment "******"'),  # any end
        (b" comment ", _COMMAND_WITH_COMMENT + _REST_OF_COMMAND, rb"\1******"),  # sudo logs them without quotes
        (b" comment=", _OF_ANSIBLE, rb"\1******"),
        (b"--comment", rb"""(--comment[ =])(?:(?! -)[^\r\n"'\\<>&]){1,1024}""", rb"\1******"),  # without quotes
        (b" /* ", rb"(\n[^\n/:]{1,80} (?:--|\*) [^\n]{1,400}? /\* )[^\n]{1,256}(?= \*/)", rb"\1******"),  # iptables -L
        (b" mtu ", rb"(\n    alias )(?![/\"'$]|\S{1,64}=)[^\r\n]+", rb"\1******"),  # ip link
        (b"#", rb"(\n%b)#[^\r\n]*" % _HOSTS_ROW, rb"\1"),  # as in a pasted session
    )
)


def without_file_comments(file: str, text: bytes, *, is_anonymous: bool) -> bytes:
    """Return whole lines of a file without the comments that only its name shows to be such."""
    if _HOSTS_FILE.search(file):
        return _IN_HOSTS.sub(b"", text)
    if _FIREWALL_FILE.search(file):
        return _IN_FIREWALL.sub(b'comment "******"', text)
    return _IN_SETTINGS.sub(b"", text) if is_anonymous and _READABLE_FILE.search(file) else text


def without_network_comments(text: bytes) -> bytes:
    """Return any text without the comments of firewall rules, of interfaces, and of rows of /etc/hosts."""
    if b"\0" in text[:_HEAD_BYTES]:  # a binary file must keep its length
        return text
    text = b"\n" + text
    for sign, pattern, replacement in _OF_NETWORK:
        if sign in text:
            text = pattern.sub(replacement, text)
    return text[1:]


def without_comments(text: bytes) -> bytes:
    """Return any text without those, and without the comments of a CIB, its logged changes and the crm shell's syntax."""
    text = without_network_comments(text)
    if b"<!--" in text and _CIB.search(text):
        text = (_IN_DOCUMENT if text.lstrip().startswith(b"<") else _IN_LOG).sub(_line_ends, text)
    return _IN_CRM_SYNTAX.sub(_line_ends, text) if b"\nprimitive " in text else text


def _line_ends(match: re.Match[bytes]) -> bytes:
    return b"\n" * match[0].count(b"\n")
