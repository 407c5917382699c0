"""Searches a text for all that may get a pseudonym.  It needs no other text, so any process can do it."""

from typing import NamedTuple

from collectors.redaction import parameter_names
from collectors.redaction.address_spellings import addresses_in_node_ids
from collectors.redaction.alike_lines import AlikeLines
from collectors.redaction.certificate_subjects import organisations_in
from collectors.redaction.free_texts import descriptions_in
from collectors.redaction.full_names import full_names_in
from collectors.redaction.host_names import hosts_in
from collectors.redaction.node_names import HOSTS_ANYWHERE, bundles_in, matched_names
from collectors.redaction.pseudonymous_addresses import SIGN_OF_ADDRESS, FoundAddresses, addresses_in
from collectors.redaction.system_accounts import kinds_of_accounts
from collectors.redaction.user_names import accounts_in, mail_addresses_in
from ha_report.common.safe_regex import lazy_compile

_RESOURCE = lazy_compile(rb"""<(?:primitive|group|clone|master|bundle)\b[^<>]{0,400}?\bid=["']([\w.-]{1,64})["']""")


class FoundNames(NamedTuple):
    """What one text names.  The order of the lists decides the numbers of the pseudonyms."""

    addresses: FoundAddresses
    kinds_of_accounts: list[tuple[bytes, bytes]]
    descriptions: list[bytes]
    bundles: set[bytes]
    agents: set[bytes]
    resources: set[bytes]
    accounts: list[bytes]
    mail_addresses: list[tuple[bytes, bytes]]
    full_names: list[tuple[bytes, bytes]]
    logging_hosts: list[bytes]
    parameters: list[tuple[bytes, bytes]]
    other_hosts: list[bytes]
    cloud_accounts: list[bytes]
    organisations: list[bytes]


def names_in(text: bytes) -> FoundNames:
    """Search whole lines from any part of a file."""
    lines = AlikeLines(text)
    return FoundNames(
        addresses=addresses_in(lines.with_any(SIGN_OF_ADDRESS) + b"\n" + addresses_in_node_ids(text), lines.samples),
        kinds_of_accounts=lines.search(kinds_of_accounts),
        descriptions=descriptions_in(text),
        bundles=bundles_in(lines.samples),
        agents=parameter_names.agents_in(lines.samples),
        resources=set(_RESOURCE.findall(text)),
        accounts=lines.search(accounts_in),
        mail_addresses=lines.search(mail_addresses_in),
        full_names=lines.search(full_names_in),
        logging_hosts=[*dict.fromkeys(matched_names(HOSTS_ANYWHERE, b"\n" + text))],
        parameters=lines.search(parameter_names.parameters_in),
        other_hosts=lines.search(hosts_in),
        cloud_accounts=lines.search(parameter_names.cloud_accounts_in),
        organisations=lines.search(organisations_in),
    )
