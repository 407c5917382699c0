"""Collects the hosts, users and networks of a cluster, and replaces them with pseudonyms in outputs."""

from collections.abc import Iterable, Iterator

from collectors.redaction.mask_texts import TEXT_SEPARATOR, mask_across_lines
from ha_report.cluster.config.lookups import configurations, configured_resources, known_nodes
from ha_report.cluster.model.configuration import MachineFacts, NetworkFacts, StackFacts
from ha_report.cluster.model.node_system import SystemFacts
from ha_report.cluster.model.transcript import Transcript
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.transcripts import transcripts_of
from ha_report.masking.text_fields import TextKind, Texts, encoded
lazy from collectors.redaction.pseudonyms import Pseudonyms
lazy from ha_report.cluster.cluster_data import ClusterData

FIRST_LINES = 200  # of each file: hosts, resolv.conf and the nodes of a configuration
# The name of a nested archive may have been mistaken for a node name.
ARCHIVE = lazy_compile(r"\.(?:tar|t[bgx]z|zip)\b")


def learn_names(pseudonyms: Pseudonyms, data: ClusterData, settings: Iterable[tuple[bytes, bytes]]) -> None:
    """Collect the node names, and the names in `settings`, in parsed facts and at the start of each file."""
    pseudonyms.learn_bundles({encoded(row.id.lower()) for row in configured_resources(data) if row.kind == "bundle"})
    for name in sorted(set(filter(None, _hosts(data)))):
        pseudonyms.learn_node(encoded(name))
    _learn_resources(pseudonyms, data)
    pseudonyms.agents.update(
        encoded(row.agent.rpartition(":")[2].lower()) for row in configured_resources(data) if row.agent
    )
    for parameter, value in settings:
        pseudonyms.learn_setting(parameter, value)
    for file_name, text in _beginnings(data):
        pseudonyms.learn(file_name, text)
        pseudonyms.learn_anywhere(text)
    for file in data.facts_of_all_times:
        if isinstance(file.facts, NetworkFacts):
            networks = [f"{address.address}/{address.prefix}" for address in file.facts.addresses]
            pseudonyms.addresses.learn(encoded(" ".join(networks)))
        elif isinstance(file.facts, Transcript):
            for user in file.facts.users:
                pseudonyms.learn_account(encoded(user))
        elif isinstance(file.facts, SystemFacts):
            _learn_kinds_of_accounts(pseudonyms, file.facts)
            for account in dict.fromkeys(filter(None, _accounts(file.facts))):
                pseudonyms.learn_account(encoded(account))
            config_lines = [line.text for config in file.facts.config_files for line in config.lines]
            config_lines += [f"{line.name}={line.value}" for line in file.facts.unit_lines]
            pseudonyms.learn_configuration(encoded("\n".join(config_lines)))


def _beginnings(data: ClusterData) -> Iterator[tuple[str, bytes]]:
    """Yield each file in `data` with its first lines; only the first, if a CIB goes on like the file before it."""
    previous: list[str] = []
    for entry in data.inputs:
        lines = [line.text for line in data.quotes.line_range(entry.path, 1, FIRST_LINES + 1)]
        is_repeat = entry.format == "cib" and lines[1:] == previous[1:]
        yield entry.path, encoded("\n".join(lines[:1] if is_repeat else lines))
        previous = lines if entry.format == "cib" else []


def _learn_resources(pseudonyms: Pseudonyms, data: ClusterData) -> None:
    present = {encoded(resource.id) for resource in data.resources}
    of_all_times = {encoded(resource.id) for resource in configured_resources(data)}
    of_all_times.update(map(encoded, filter(None, {event.resource for event in data.event_rows})))
    for transcript in transcripts_of(data).values():
        of_all_times.update(map(encoded, transcript.resources))
    pseudonyms.resources |= present | of_all_times
    latest = next(configurations(data), None)
    if latest and latest.is_whole:
        present.update(encoded(resource.id) for resource in latest.resources)
        pseudonyms.system_accounts.deleted_resources |= of_all_times - present


def _learn_kinds_of_accounts(pseudonyms: Pseudonyms, facts: SystemFacts) -> None:
    """Note who is a person before any text is masked; the lines that show it may come too late, or not at all."""
    for account in facts.accounts:
        if account.uid is not None:
            pseudonyms.system_accounts.learn_id(encoded(account.name), account.uid)
    users = {row.user for row in facts.sudo_commands} | {row.user for row in facts.package_changes}
    for name in filter(None, users):
        pseudonyms.system_accounts.learn_person(encoded(name))


def _accounts(facts: SystemFacts) -> Iterator[str | None]:
    yield from (command.user for command in facts.sudo_commands)
    yield from (change.user for change in facts.package_changes)
    for status in facts.paths:
        yield from (status.owner, status.group)
    for account in facts.accounts:
        yield from (account.name, *account.groups)


def _hosts(data: ClusterData) -> Iterator[str | None]:
    yield from (data.cluster.dc, *known_nodes(data), *data.other_hosts)
    yield from (entry.node for entry in data.inputs if entry.node and not ARCHIVE.search(entry.node))
    for event in data.event_rows:
        yield from (event.writer, event.node)
    yield from (failed.node for failed in data.failed_operations)
    for snapshot in data.snapshots:
        yield from (node.name for node in (*snapshot.nodes, *snapshot.leftovers))
        yield from (resource.node for resource in snapshot.resources)
    for file in data.facts_of_all_times:
        if isinstance(file.facts, StackFacts):
            for member in (*file.facts.nodes, *file.facts.lost_nodes):
                yield from (member.name, *member.addresses)
        elif isinstance(file.facts, Transcript):
            yield from file.facts.hosts
        elif isinstance(file.facts, MachineFacts):
            yield from (node.name for node in file.facts.nodes)
            yield from (slot.node for slot in file.facts.sbd_slots)
            yield from (status.host for status in file.facts.unanswered_statuses)
            yield from (reset.host for reset in file.facts.resets)
        elif isinstance(file.facts, NetworkFacts):
            yield from (ping.host for ping in file.facts.pings)


def with_pseudonyms(pseudonyms: Pseudonyms, texts: Texts) -> Texts:
    """Replace names with pseudonyms, including names that occur only in these texts."""
    joined = {
        text_kind: TEXT_SEPARATOR.join(texts[text_kind])
        for text_kind in texts
        if texts[text_kind] and text_kind is not TextKind.VERSION
    }
    for text in joined.values():
        pseudonyms.learn_anywhere(text)
    return texts | {
        text_kind: pseudonyms.pseudonymise(text).split(TEXT_SEPARATOR) for text_kind, text in joined.items()
    }


def description_pseudonyms(pseudonyms: Pseudonyms, settings: Iterable[tuple[str, str]]) -> dict[tuple[str, str], str]:
    """Return the pseudonym of each setting that is a description.  In a change, the name follows the setting's kind."""
    return {
        (name, value): pseudonyms.descriptions.pseudonym_of(encoded(value)).decode()
        for name, value in settings
        if value and name.rpartition(" ")[2] == "description"
    }


def lines_with_pseudonyms(pseudonyms: Pseudonyms, lines: list[bytes]) -> list[bytes]:
    """Replace the names in consecutive lines, and mask each line of a certificate."""
    lines = mask_across_lines(lines, list(pseudonyms.certificates_in(b"\n".join(lines))))
    return with_pseudonyms(pseudonyms, {TextKind.LINE: lines})[TextKind.LINE]
