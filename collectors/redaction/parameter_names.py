"""Finds the parameters of a cluster's configuration, and the users and cloud accounts that they and the logs name.

Sources: the meta-data of resource-agents and fence-agents.
"""

import re
from collections.abc import Iterator

from collectors.redaction.name_positions import is_telling
from ha_report.common.safe_regex import lazy_compile

_TAG = lazy_compile(rb"""<(nvpair|recipient|acl_target|acl_group|acl_user)\s((?:[^<>"]|"[^<"]{0,4000}"){0,400})""")
_ATTRIBUTE = lazy_compile(rb"""(?<![\w-])(id|name|value)\s{0,9}=\s{0,9}(?:"([^"]*)"|'([^']*)')""")
_PAIR = rb"""([A-Za-z][\w-]{0,63})=(?:"([^"\n]{1,1000})"|'([^'\n]{1,1000})'|([^\s"'\\]{1,1000}))"""
_PRINTED_PAIR, _VARIABLE = lazy_compile(rb"[ \t]" + _PAIR), lazy_compile(rb"OCF_RESKEY_" + _PAIR)
_PRINTED_RESOURCE = lazy_compile(rb"\n(?:primitive | {0,12}Resource: )[^\n]*(?:\n[ \t][^\n]*)*")
_PRINTED_ACL = lazy_compile(rb"\nacl_(?:target|group) ([\w.@-]{1,64})")
_PRINTED_RECIPIENT = lazy_compile(
    rb"""\n[ \t]{1,16}(?:to (?:\{ )?"?|Recipient: \S{1,200} \(value=)([\w.:@-]{1,253})"?(?:\)| \\| \}| meta |(?=\n))"""
)
# Pacemaker logs only the id of a changed pair; its tools, pcs and crm end that in the name.
_CHANGED_VALUE = lazy_compile(
    rb"/(nvpair|recipient)\[@id='([^'\n]{1,400})'\]: +(?:@name=([\w.-]{1,64}), )?@value=([^\r\n]{1,4000})"
)
_SET_OF_ID = lazy_compile(rb".*(?:_attributes(?:-\d+)?|-options|^nodes-\d+|^status-\d+)-|.*-")
_CHANGING_COMMAND = lazy_compile(
    rb"(?:pcs|crm) (?:-\S{1,20} (?:\S{1,200} )?)?(?:resource|stonith|alert|node|property|quorum|configure) [^\n]{1,4000}"
)
_ARGUMENT = rb"""["']?((?<=")[^"\n]{1,1000}|(?<=')[^'\n]{1,1000}|[^\s"']{1,1000})"""
_SET_BY_CRM = lazy_compile(rb" (?:param|meta|attribute) \S{1,200} set ([\w-]{1,64}) " + _ARGUMENT)
_SET_BY_PACEMAKER = lazy_compile(
    rb"crm_(?:resource|attribute)(?=[^\n]{0,400}? (?:-[pn]|--set-parameter|--name)[ =]([\w-]{1,64}))"
    rb"[^\n]{0,400}? (?:-v|--parameter-value|--update)[ =]" + _ARGUMENT
)
_AGENT = lazy_compile(rb"""(?: type=["']?|ocf::?\w{1,40}:)(\w{1,64})""")
_USER_PARAMETER = lazy_compile(rb"(?i).*(?:login|users?|user_?name|user_?id|owner)|(?:force_|kam|varnish_)?group")
_ACCOUNT_PARAMETER = lazy_compile(
    rb"(?i)(?:.*[_-])?(?:(?:tenant|subscription|project|(?:service|storage)?account|resource_?group|compartment"
    rb"|(?:user|project)[_-]domain|hostedzone|organi[sz]ation)(?:[_-]?(?:id|name))?"
    rb"|(?:client|application|app|allocation|subnet|volume|instance)[_-]?id|routing_table|crn)"
)
_ACCOUNT_PATTERNS = tuple(
    lazy_compile(pattern)
    for pattern in (
        rb"arn:aws[\w-]{0,10}:[\w-]{1,40}:[\w-]{0,30}:(\d{12}):",
        rb"/(?:subscriptions|tenants)/([0-9a-fA-F-]{36})",
        rb"/resource[Gg]roups/([\w.-]{1,90})/",
        rb"projects/([a-z][a-z0-9-]{5,29})/(?:zones|regions|global)/",
        rb"microsoftonline\.com/([0-9a-fA-F-]{36})",
        rb"(iqn\.\d{4}-\d\d\.[\w.:-]{1,200}[A-Za-z0-9])",
    )
)
_LONG_NUMBER = lazy_compile(rb"[0-9a-fA-F-]{9,}")


def parameters_in(text: bytes) -> Iterator[tuple[bytes, bytes]]:
    """Yield the names and values in a CIB, in what pcs and crm print of it, in logged changes, and in an agent's environment.

    The recipient of an alert counts as a parameter `host`, and the subject of an ACL as a `user`.
    """
    for tag, rest in dict.fromkeys(_TAG.findall(text)):
        attributes = {name: double or single for name, double, single in _ATTRIBUTE.findall(rest)}
        if tag.startswith(b"acl_"):
            yield b"user", attributes.get(b"name") or attributes.get(b"id", b"")
        else:
            yield attributes.get(b"name", b"") if tag == b"nvpair" else b"host", attributes.get(b"value", b"")
    printed = b"".join(_PRINTED_RESOURCE.findall(b"\n" + text))
    for name, *values in (*_PRINTED_PAIR.findall(printed), *_VARIABLE.findall(text)):
        yield name, b"".join(values)
    yield from _changed_parameters(text)
    if printed:
        yield from ((b"user", name) for name in _PRINTED_ACL.findall(text))
        yield from ((b"host", name) for name in _PRINTED_RECIPIENT.findall(text))


def _changed_parameters(text: bytes) -> Iterator[tuple[bytes, bytes]]:
    for tag, pair_id, name, value in dict.fromkeys(_CHANGED_VALUE.findall(text)):
        yield name or (_SET_OF_ID.sub(b"", pair_id, count=1) if tag == b"nvpair" else b"host"), value.rstrip()
    commands = b"\n".join(_CHANGING_COMMAND.findall(text)) if b"pcs " in text or b"crm " in text else b""
    for name, *values in (
        *_PRINTED_PAIR.findall(commands),
        *_SET_BY_CRM.findall(commands),
        *_SET_BY_PACEMAKER.findall(text),
    ):
        yield name, b"".join(values)


def agents_in(text: bytes) -> set[bytes]:
    """Return the agents of a configuration, in lower case; a service's account often has the same name."""
    return {agent.lower() for agent in _AGENT.findall(text)} if b"primitive " in text or b"(class=" in text else set()


def users_in_parameter(name: bytes, value: bytes) -> list[bytes]:
    """Return the users and groups that a parameter names."""
    if not _USER_PARAMETER.fullmatch(name) or not re.fullmatch(rb"[\w.@\\, +:-]{1,1000}", value):
        return []
    return re.findall(rb"\w[\w.@\\-]{0,127}", value)


def accounts_in_parameter(name: bytes, value: bytes) -> list[bytes]:
    """Return the tenants, projects and other IDs of a cloud that a parameter names."""
    if not _ACCOUNT_PARAMETER.fullmatch(name) or not re.fullmatch(rb"\w[\w.:/, -]{1,400}", value):
        return []
    return [*filter(_identifies, map(bytes.strip, value.split(b",")))]


def cloud_accounts_in(text: bytes) -> Iterator[bytes]:
    """Yield the accounts in the resource names of AWS, Azure and Google Cloud, and iSCSI's names."""
    return (account for pattern in _ACCOUNT_PATTERNS for account in pattern.findall(text) if _identifies(account))


def _identifies(account: bytes) -> bool:
    return is_telling(account) or _LONG_NUMBER.fullmatch(account) is not None
