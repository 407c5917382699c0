"""Finds what may be secret in the value of a parameter whose purpose is not known.

An agent's parameters come from the meta-data in the bundle or, for the provider heartbeat, from a built-in list.  Without
meta-data, only a value that is shaped like a key or password is suspected.
"""

import re
from collections.abc import Iterator
from enum import Enum, auto

from collectors.redaction.patterns.rejected_lines import suggests_secret
from collectors.redaction.pseudonyms import PSEUDONYM_WORD
from collectors.redaction.settings.keywords import is_keyword, words_of
from collectors.redaction.settings.line_values import LineValues
from collectors.redaction.settings.names import SettingKind, setting_kind
from collectors.redaction.settings.shapes import KnownNames, is_harmless
from collectors.redaction.suspects.hinted_words import possible_keys_in
from ha_report.common.near_words import deletion_variants
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.masked_values import MASKED, REPLACED_DIGEST_PREFIX

_COMMAND = lazy_compile(r"(?i).*(?:cmd|command|script|hook|exec|cmdline|binfile|binary|program)s?")
_OPTIONS = lazy_compile(
    r"(?i).*(?:opts?|options?|params|parameters|args|arguments|flags|env|environment|extra|conninfo|dsn|headers?)"
)
_LIKE_COMMAND = lazy_compile(r"(?:^| )--?[A-Za-z][\w-]*[ =]")
_OF_PACEMAKER = lazy_compile(r"#.*|(?:fail-count|last-failure|master)-.*|dc-version|pcmk_.*")
_NAMES_IDENTIFIER = lazy_compile(
    r"(?i).*(?:uuid|guid|ww[inp]+d?|serial|_sn|scsi_id|baseline|-loc|lsn|gtid|status|state|plug|port|image|nic)"
)
_REPLACED = lazy_compile(
    rf"{MASKED.pattern}|iqn\.2000-01\.invalid|\b{PSEUDONYM_WORD}(?:\.example)?\b|\b{REPLACED_DIGEST_PREFIX}\w+"
)
# Two words are a typo apart if their variants overlap.
_NEAR_SECRET = frozenset(
    near
    for name in ("token", "apikey", "authkey", "passcode", "secret", "password", "passwd")
    for near in deletion_variants(name)
)
_SIGNED_SETTING = lazy_compile(r"(?:^|[,;])(?:[a-z_]{2,30}=)?([^,;]+)")
# Of mount(8), nfs(5), mount.cifs(8) and exports(5), beyond the keywords.
_MOUNT_OPTION = lazy_compile(
    r"_netdev|(?:no_?)?(?:(?:dir|rel|strict|lazy)?atime|lazytime|suid|dev|exec|auto|fail|intr|acl?|cto|uuid|barrier|wdelay|hide|perm|brl"
    r"|resvport|serverino|user_xattr|(?:usr|grp|prj|[ugp])?quota|subtree_check|(?:root|all)_squash|crossmnt|remount-ro|ordered|krb5[ip]?|ntlm\w*)"
)
_PLAIN_PATH = lazy_compile(r"(?:[A-Z]:|/[a-z]{1,20}\d{0,2})(?:[/\\._-][A-Z]?[a-z]{1,20}\d{0,2})+[/\\]?")
_QUERY_VALUE = lazy_compile(r"[?&][\w.-]{1,64}=([^&\s]+)")
_SQL_STRING = lazy_compile(r"'([^']+)'")
_NAMES_LOGIN = lazy_compile(r"(?i).*(?:conn|account|user|log[io]n|access|admin|db).*")
_LOGIN = lazy_compile(r"^[\w.-]{1,64}[:/%]([^\s:/@]+)(?:@\S+)?$")
_OTHER_WORD_FOR_SECRET = lazy_compile(r"pa?s*wo?r?d?|mdp|parol[ae]?|senha|clave|geheim\w*|haslo|heslo")
_LONG_KEY = lazy_compile(r"[0-9a-fA-F-]{20,}")
_LONGEST_VALUE = 8192


class Standing(Enum):
    """What an agent's meta-data says about a parameter."""

    DECLARED = auto()
    UNDECLARED = auto()
    UNKNOWN = auto()  # there is no meta-data, or no agent


def is_near_secret(name: str) -> bool:
    """Return whether a name suggests a secret, even with a typo."""
    words = words_of(name)
    if not words:
        return False
    if _OTHER_WORD_FOR_SECRET.fullmatch(words[-1]):
        return True
    is_misspelt = any(not is_keyword(word) and not _NEAR_SECRET.isdisjoint(deletion_variants(word)) for word in words)
    return suggests_secret(name) or (is_misspelt and setting_kind(name) is SettingKind.UNKNOWN)


def suspect_parts(name: str, value: str, standing: Standing, known: KnownNames) -> list[str]:
    """Return the parts of an anonymised value that are not plainly harmless, if its purpose is not known."""
    if _OF_PACEMAKER.fullmatch(name):
        return []
    if len(value) > _LONGEST_VALUE:
        return [value]
    suspects = []
    for part in (*_suspects_by_purpose(name, value, standing, known), *_embedded_values(name, value, standing)):
        between_masks_and_pseudonyms = _REPLACED.sub("\n", part).split("\n")
        for piece in between_masks_and_pseudonyms:
            suspect = piece.strip(" :@,")
            if not _is_harmless(suspect, SettingKind.UNKNOWN, known):
                suspects.append(suspect)
    return suspects


def _suspects_by_purpose(name: str, value: str, standing: Standing, known: KnownNames) -> list[str]:
    """Return what may be secret in a value, judging by what the parameter seems to be for."""
    is_command, kind = bool(_COMMAND.fullmatch(name)), setting_kind(name)
    if is_command or _OPTIONS.fullmatch(name) or _LIKE_COMMAND.search(value):
        return list(_private_arguments(value, known, has_program=is_command))
    if standing is Standing.UNDECLARED or is_near_secret(name):
        if kind not in (SettingKind.PATH, SettingKind.AMOUNT):
            kind = SettingKind.UNKNOWN
        if _is_harmless(value, kind, known):
            return []
        return [value, *possible_keys_in(value)]
    if _NAMES_IDENTIFIER.fullmatch(name):
        return []
    if kind in (SettingKind.WORD, SettingKind.PATH):
        may_be_key = standing is Standing.UNKNOWN and _LONG_KEY.fullmatch(value)  # as the recipient of an alert may be
        return [value] if may_be_key else []
    if standing is Standing.UNKNOWN or " " in value:
        return list(possible_keys_in(value))
    return []


def _embedded_values(name: str, value: str, standing: Standing) -> list[str]:
    """Return the values in the query of a URL, the strings in SQL, and the password in a login such as user/password."""
    values = []
    if "://" in value:
        values += _QUERY_VALUE.findall(value)
    if name.endswith(("sql", "query")):
        values += _SQL_STRING.findall(value)
    if standing is Standing.UNKNOWN and _NAMES_LOGIN.fullmatch(name):
        values += _LOGIN.findall(value)
    return values


def _private_arguments(value: str, known: KnownNames, *, has_program: bool) -> Iterator[str]:
    for span in LineValues(value, known).read_command(has_program=has_program):
        argument = value[span.begin : span.end]
        if span.is_secret:
            yield argument
        else:
            yield from _SIGNED_SETTING.findall(argument)  # the values in "uid=1,gid=2"


def _is_harmless(value: str, kind: SettingKind, known: KnownNames) -> bool:
    words = re.findall(r"\S+", _REPLACED.sub("host", value))
    return all(
        _MOUNT_OPTION.fullmatch(word) or _PLAIN_PATH.fullmatch(word) or is_harmless(word, kind, known) for word in words
    )
