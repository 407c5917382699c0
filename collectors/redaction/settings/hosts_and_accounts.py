"""Finds the hosts and accounts that stay in a masked configuration, so that they can get pseudonyms."""

from collections.abc import Iterator

from collectors.redaction.settings.keywords import is_keyword, words_of
from collectors.redaction.settings.names import ACCOUNT, HOST, SettingKind, setting_kind
from ha_report.common.safe_regex import lazy_compile

_COMMENT = lazy_compile(r"(?m)^[ \t]*(?:#|;|//).*")
# A name before an operator, in a tag, or as an option; a name followed by a blank counts only at the start of a
# statement.
_SETTING = lazy_compile(
    r"""(?m)(?:^[ \t]*(?P<words>[a-z]{2,20}(?: [a-z]{2,20}){1,3})[ \t]*="""
    r"""|(?<![\w.])(?P<name>[A-Za-z][\w.-]{0,80})(?:["']?\]?[ \t]{0,40}(?:=>|[=:>]))"""
    r"""|(?:^[ \t]*|[;{][ \t]*|--?)(?P<first>[A-Za-z][\w.-]{0,80})[ \t])"""
    r"""(?=[ \t"'\[]{0,40}(?P<value>[\w.@:-]{1,253}(?:["']?[, ] ?["']?[\w.@:-]{1,253}(?![\w.@:-]*=)){0,20}))"""
)
# These say how a server behaves, and not which one it is.
_OF_THE_SERVER = lazy_compile(r"(?i)(?:collation|character[-_]set|default|skip|ssl[-_]verify)[-_]server")
_ITEM = lazy_compile(r"(?<![\w.@:-])[A-Za-z_][\w.@-]*")
_URL_HOSTS = lazy_compile(r"://(?:[^\s/]{0,200}@)?([\w.:,-]{1,1000})")


def hosts_and_accounts_in(text: str) -> Iterator[tuple[bool, str]]:
    """Yield (is_account, name) for each host and account in a configuration, except keywords."""
    text = _COMMENT.sub("", text)
    candidates = [(False, host) for hosts in _URL_HOSTS.findall(text) for host in _ITEM.findall(hosts)]
    for setting in _SETTING.finditer(text):
        name = setting["words"] or setting["name"] or setting["first"]
        last = next((word for word in reversed(words_of(name)) if not word.isdigit()), "")
        if _OF_THE_SERVER.fullmatch(name):
            continue
        if setting_kind(name) is SettingKind.WORD and (ACCOUNT.fullmatch(last) or HOST.fullmatch(last)):
            value = setting["value"].partition(" ")[0] if setting["first"] else setting["value"]
            candidates += [(bool(ACCOUNT.fullmatch(last)), item) for item in _ITEM.findall(value)]
    return ((is_account, name) for is_account, name in dict.fromkeys(candidates) if not is_keyword(name))
