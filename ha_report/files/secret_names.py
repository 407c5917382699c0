"""Decides which setting names denote secrets, and which of their values are harmless nonetheless.

The names come from fence agents, drbd.conf(5), corosync.conf(5), snmpd.conf(5), iscsid.conf(5), cloud tools and
Pacemaker's attributes.  Look-alikes (corosync's `token: 3000`, `passwd_file`, `key=r_ip_start_0`) must not be masked,
since the diagnosis needs them.
"""

from functools import lru_cache

from ha_report.common.near_words import deletion_variants
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.masked_values import MASKED
from ha_report.files.sudo_arguments import looks_generated

# Matches the letters of a secret's name, without separators and in lower case.
SECRET = lazy_compile(
    rb"passw(?!ordless)|passphrase|passcode|secret(?!ar)|token(?!iz)|credential|authtok"
    rb"|(?:kennwort|wachtwoord|contraseny?a|motdepasse|senha|parola|haslo|[hg]eslo|lozinka|losenord|salasana|adgangskode|jelszo|sifre)$"
    rb"|(?:private|priv|auth|api|apim|access|shared|secret|encrypt|encryption|decryption|signing|master|session|account|storage"
    rb"|client|hmac|symmetric|routing|integration|activation|kg|preshared|license|tsig|rndc|instrumentation|subscription|wpa|aes|pre|crypto|cipher"
    rb"|vault|unseal|consumer|sas|deploy|app|service|heartbeat|cluster|file|cookie)keys?$|clientkeydata$"
    rb"|(?<!by)(?<!com)(?<!sur)(?<!tres)(?<!over)(?<!under)(?<!first)(?<!second)(?<!single)(?<!multi)(?<!ask)(?<!^no)pass$"
    rb"|pwds?$|psk$|communit(?:y|ies)$|communityname$|communitystring$|cliauth$|(?:^|bind|user|root|admin|db|my|ipmi|default)pw$|connectionstring$|regcode$|registrationcode$|hexadecimalkg$|^masterauth$|sstauth$|(?:erlang|set|distributed)cookie$"
)
NEAR_PASSWORD = frozenset(near for name in ("password", "passwd", "passphrase") for near in deletion_variants(name))
# Names such as monpw and REPLPW.  In mixed case, such a word is more likely the end of a base64 text.
ABBREVIATED = lazy_compile(rb"(?:\w{1,40}_)?(?!getpw|vipw|targetpw|runaspw)(?:[a-z]{2,12}pw|[A-Z]{2,12}PW)")
# Directives of nginx and Apache that pass a request on.
PROXY_DIRECTIVE = lazy_compile(rb"(?:proxy|fastcgi|uwsgi|scgi|grpc|memcached)pass(?:reverse|match)?")
# A name that ends with one of these describes a secret, but does not hold it.
HARMLESS_LAST_WORDS = frozenset(
    b"file files filename path paths dir directory folder script command cmd prompt timeout retransmit retransmits coefficient"
    b" warning hold type length len size count number num expiry expires expire expired expiration age days policy hint mode"
    b" method algorithm cipher uri enabled enable disabled required requisite changed change check quality authentication user"
    b" username attempts attempt retries retry max min interval provider manager agent helper field column attr attribute param"
    b" parameter option ref source env var line lines format version status state issued lifetime ttl period grace error errors"
    b" failed failure failures fails invalid reset update updated name id ids label description desc usage scope class less"
    b" aging strength fingerprint digest public pub node nodes list index unit service socket mount empty"
    b" encryption maps query scheme schemes module backend digits program dialog plugin credentialsttl".split()
)
# Harmless settings of Apache and systemd, flags of programs, and names that Pacemaker derives from a secret-like resource id.
HARMLESS_NAME = lazy_compile(
    rb"(?:use_|try_)?first_pass|(?:is|has)_(?:secret|password|token)|"
    rb"ServerTokens|AuthFormPassword|(?:Load|Import)Credential\w*|(?:OLD)?PWD|.*(?:fail-count|last-failure)-.*|primitive\..*"
    rb"|.*_(?:start|stop|monitor|promote|demote|notify|reload|migrate_to|migrate_from|last|last_failure)_\d+(?:\.\d+)?"
)
WORDS = lazy_compile(rb"[A-Z]+(?![a-z])|[A-Z]?[a-z]+")
# A value that means "none", or is a placeholder.
PLACEHOLDER = lazy_compile(
    rb"(?i)[*x.-]+|\W{1,3}|<[^>]*>|\[?\(?(?:redacted|hidden|masked|removed|sanitized|not shown|unset|not set|empty|none|null|nil|undef"
    rb"|undefined|true|false|yes|no|on|off|enabled?|disabled?|required|requisite|sufficient|optional|default|string|text|str|int|ask"
    rb"|prompt|changed|invalid|incorrect|expired|wrong|failed|failure|error|ok|unknown|missing|[01]|-?infinity)\)?\]?"
    rb"|(?:files|compat|sss|systemd|ldap|nis|winbind|db)(?:\s+\S+)*|lrm://|\$\{[^}]*\}|\$[A-Z_][A-Z0-9_]*|\$\(.*|%[sd]|%\(\w+\)s|%[A-Z_]+%|\{\{.*|@[A-Z_]+@"
    rb"|\{?(?:s?sha\d{0,3}|s?md5|crypt|argon2|cleartext)\}?"  # how passwords are hashed
)
LIKE_PLACEHOLDER = lazy_compile(rb"[<%@{]|\$(?!\{)|[a-zA-Z]+ (?!set|shown)")  # $ECRET1, "db admin 7"
PATH = lazy_compile(rb"(?:file:|<)?(?:~|\.{1,2}|/[\w.+@-]+)(?:/[\w.+@%-]*)+")
SYSTEM_PATH = lazy_compile(
    rb"(?:file:|<)?/(?:etc|var|usr|root|home|run|tmp|opt|dev|proc|srv|mnt|bin|lib)(?:/[\w.+@%-]+)+"
)
CERTAIN_PATH = lazy_compile(rb"^/dev/|\.[a-z]{2,7}$")
MIXED_CASE_AND_DIGIT = lazy_compile(rb"[A-Z][a-z]{1,30}\d|[a-z][A-Z]{1,30}\d")
URL = lazy_compile(rb"\w{1,10}://")
NUMBER = lazy_compile(rb"[+-]?\d+(?:\.\d+)?(?:ms|us|s|min|h|d)?")
PIN = lazy_compile(rb"(?=.*\d)(?!0x|\d+[,-]\d{1,3}\b)[^\s/]{4,64}")  # not the pin of a chip, nor a list of processors
LONG_NUMBER = 6  # digits
ADDRESS = lazy_compile(rb"\d{1,3}(?:\.\d{1,3}){3}|[0-9A-Fa-f]{0,4}(?::[0-9A-Fa-f]{0,4}){2,7}")
OPERATION_KEY = lazy_compile(rb"\S+_[a-z-]+_\d+")
FINGERPRINT = lazy_compile(rb"(?:SHA\d+|MD5):\S+")


@lru_cache(8192)
def is_secret_name(name: bytes) -> bool:
    """Return whether `name` denotes a secret, regardless of its value."""
    words = [word.lower() for word in WORDS.findall(name)]
    if _is_pin(words) or (words and _is_misspelt_password(words[-1].decode())) or ABBREVIATED.fullmatch(name):
        return True
    has_secret_word = SECRET.search(b"".join(words)) or (len(words) > 1 and words[-1] in (b"pass", b"pw"))
    if not has_secret_word or b"public" in words or HARMLESS_NAME.fullmatch(name):
        return False
    if PROXY_DIRECTIVE.fullmatch(b"".join(words)) and not name.isupper():
        return False
    if words[-2:] in ([b"community", b"name"], [b"secret", b"id"]):
        return True  # these hold the secret, despite their last word
    return words[-1] not in HARMLESS_LAST_WORDS


def _is_misspelt_password(word: str) -> bool:
    return "passw" not in word and word != "passed" and not NEAR_PASSWORD.isdisjoint(deletion_variants(word))


def _is_pin(words: list[bytes]) -> bool:
    return words[-1:] in ([b"pin"], [b"pincode"], [b"userpin"]) or words[-2:] in ([b"pin", b"code"], [b"pin", b"value"])


def is_secret_value(name: bytes, value: bytes) -> bool:
    """Return whether `value` of the secret name `name` can be the secret itself."""
    if not value or PLACEHOLDER.fullmatch(value):
        return False
    lower = name.lower()
    if b"passw" in lower or b"pwd" in lower or b"psk" in lower:
        return holds_password(name) or not reads_like_path(value)
    if lower.endswith((b"pass", b"pw")) and lower != b"pass":  # numbers count here; the URL of proxy_pass does not
        return not (URL.match(value) or _is_path(value))
    if b"pin" in lower and not SECRET.search(b"".join(WORDS.findall(lower))):
        return bool(PIN.fullmatch(value))
    if _is_path(value) or (NUMBER.fullmatch(value) and not _is_long_number(lower, value)):
        return False
    is_harmless_key = b"key" in lower and (OPERATION_KEY.fullmatch(value) or FINGERPRINT.match(value))
    return not is_harmless_key


def holds_password(name: bytes) -> bool:
    """Return whether `name` ends in a word for a password, unlike a program or a file such as htpasswd or users.passwd."""
    words = [word.lower() for word in WORDS.findall(name)]
    return words[-1:] in ([b"password"], [b"passphrase"]) or (words[-1:] == [b"passwd"] and b"." not in name)


def reads_like_path(value: bytes) -> bool:
    """Return whether `value` could be the path of a file of the system."""
    return bool(SYSTEM_PATH.fullmatch(value)) and _is_path(value)


def is_secret_parameter(name: bytes, value: bytes) -> bool:
    """Like `is_secret_value`, for a value that a parser has read: no shell or template would expand it."""
    if not value.strip() or MASKED.fullmatch(value.strip().decode("latin-1")):
        return False
    return is_secret_value(name, value) or (b"passw" in name.lower() and bool(LIKE_PLACEHOLDER.match(value)))


def _is_path(value: bytes) -> bool:
    """Return whether a value is a path, and not a base64 key that happens to start with a slash."""
    if not PATH.fullmatch(value):
        return False
    if CERTAIN_PATH.search(value):
        return True
    may_be_base64 = MIXED_CASE_AND_DIGIT.search(value) or looks_generated(value.decode("latin-1"))
    return not may_be_base64


def _is_long_number(name: bytes, value: bytes) -> bool:
    """Return whether a number is too long for a count or a timeout; tokens of corosync and of locks are numbers."""
    return value.isdigit() and len(value) >= LONG_NUMBER and b"token" not in name


def is_harmless_word(word: bytes) -> bool:
    """Return whether a word next to a secret is harmless: an address, a path, a number."""
    return bool(ADDRESS.fullmatch(word) or _is_path(word) or NUMBER.fullmatch(word))
