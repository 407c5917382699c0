"""Collects the values to mask in a cluster's configurations, units and process lists, which outputs may quote."""

from collections.abc import Iterable

from collectors.redaction.settings.masking import merge_secrets
from collectors.redaction.settings.sections import SERVICE_CONFIG_TITLE
from ha_report.cluster.config.lookups import configurations, known_nodes
from ha_report.cluster.model.configuration import MachineFacts
from ha_report.cluster.model.node_system import ConfigFile, SystemFacts, UnitSetting
from ha_report.common.phrases import shortened
from ha_report.masking.text_fields import encoded
lazy from collectors.redaction.mask_file import Redactor
lazy from ha_report.cluster.cluster_data import ClusterData
lazy from ha_report.cluster.model.core import Evidence

MAX_CONTINUATION_LINES = 100  # lines of a setting of a unit
MAX_PROCESSES = 20_000  # lines searched above a quoted process for the header of its list


def learn_configurations(redactor: Redactor, data: ClusterData) -> None:
    """Remember the lines of services' files and of units that have values which are not known to be harmless."""
    facts = [file.facts for file in data.facts_of_all_times if isinstance(file.facts, SystemFacts)]
    redactor.settings.nodes.update(node.partition(".")[0].lower() for node in known_nodes(data))
    redactor.settings.others.update(account.name.lower() for system in facts for account in system.accounts)
    redactor.settings.others.update(row.id.lower() for config in configurations(data) for row in config.resources)
    texts = (text for system in facts for file in system.config_files if file.lines for text in _texts_of(data, file))
    for text in dict.fromkeys(texts):
        redactor.learn("", SERVICE_CONFIG_TITLE + encoded(text))
    for text in {line.text for system in facts for file in system.config_files for line in file.lines}:
        redactor.settings.lines.learn_beginning(encoded(text), len(encoded(shortened(text))))
    settings = [(row.name, row.value) for system in facts for row in system.unit_lines]
    settings += [(row.name.rpartition(" ")[2], row.value) for system in facts for row in system.unit_properties]
    for name, value in dict.fromkeys(settings):
        if name.startswith(("Exec", "Environment", "StandardInput", "SetCredential")):
            _learn_unit_setting(redactor, name, value)
    for row in (row for system in facts for row in system.unit_lines if row.name.startswith(("Exec", "Environment"))):
        _learn_continued(redactor, data, row)


def _texts_of(data: ClusterData, file: ConfigFile) -> Iterable[str]:
    """Return a configuration's original text and, if it differs by more than spacing, its parsed lines."""
    first, last = file.lines[0].source.line, file.lines[-1].source.line
    lines = data.quotes.line_range(file.source.file, min(first, file.source.line + 1), last)
    original_lines = [line.text for line in lines]
    only_spacing_differs = {" ".join(text.split()) for text in original_lines} >= {line.text for line in file.lines}
    return ["\n".join(original_lines), *([] if only_spacing_differs else ["\n".join(line.text for line in file.lines)])]


def _learn_unit_setting(redactor: Redactor, name: str, value: str) -> None:
    """Remember a unit setting; a finding may quote just its value, or just the command from `systemctl show`."""
    command = value.partition(" ; argv[]=")[2].partition(" ; ignore_errors=")[0] or value
    text = encoded(f"{name}={command}")
    secrets = redactor.find_and_remember(text)
    if secrets:
        redactor.settings.lines.learn(text, len(name) + 1, len(text), merge_secrets(text, secrets))
        redactor.settings.lines.learn_beginning(encoded(command), len(encoded(shortened(command))))


def _learn_continued(redactor: Redactor, data: ClusterData, row: UnitSetting) -> None:
    """Remember the lines of a setting that a backslash continues."""
    lines = data.quotes.line_range(row.source.file, row.source.line, row.source.line + MAX_CONTINUATION_LINES)
    if lines and lines[0].text.rstrip().endswith("\\"):
        redactor.find_and_remember(encoded("\n".join(line.text for line in lines)))


def learn_quoted_processes(redactor: Redactor, data: ClusterData, quoted: Iterable[Evidence]) -> None:
    """Scan each process list from which a line is quoted, since a row cannot be recognised without its header."""
    process_files = {
        file.file for file in data.facts_of_all_times if isinstance(file.facts, MachineFacts) and file.facts.processes
    }
    for path, last in {line.file: line.line for line in sorted(quoted) if line.file in process_files}.items():
        lines = data.quotes.line_range(path, max(1, last - MAX_PROCESSES), last)
        text = encoded("\n".join(line.text for line in lines))
        redactor.settings.learn_lines(text, merge_secrets(text, redactor.find_and_remember(text)))
