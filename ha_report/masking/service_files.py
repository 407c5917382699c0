"""Learns what is masked in the configurations, units and process lists of an incident, whose lines an output may quote."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from collectors.redaction.settings.masking import joined
from collectors.redaction.settings.sections import JOINED
from ha_report.incident.cluster_config.lookups import configurations, known_nodes
from ha_report.incident.model.configuration import MachineFacts
from ha_report.incident.model.node_system import ConfigFile, SystemFacts, UnitSetting
from ha_report.incident.wording.phrases import shortened
from ha_report.masking.text_fields import encoded

if TYPE_CHECKING:
    from collectors.redaction.mask_file import Redactor
    from ha_report.incident.incident import Incident
    from ha_report.incident.model.core import Evidence

MOST_CONTINUED = 100  # lines of a setting of a unit
MOST_PROCESSES = 20_000  # lines above a quoted one in which the head of its list is looked for


def learn_configurations(redactor: Redactor, incident: Incident) -> None:
    """Remember the lines of services' files and of units that have values which are not known to be harmless."""
    facts = [file.facts for file in incident.facts if isinstance(file.facts, SystemFacts)]
    redactor.settings.nodes.update(node.partition(".")[0].lower() for node in known_nodes(incident))
    redactor.settings.others.update(account.name.lower() for each in facts for account in each.accounts)
    redactor.settings.others.update(row.id.lower() for each in configurations(incident) for row in each.resources)
    texts = (text for each in facts for file in each.config_files if file.lines for text in _texts_of(incident, file))
    for text in dict.fromkeys(texts):
        redactor.learn("", JOINED + encoded(text))
    for text in {line.text for each in facts for file in each.config_files for line in file.lines}:
        redactor.settings.lines.learn_beginning(encoded(text), len(encoded(shortened(text))))
    settings = [(row.name, row.value) for each in facts for row in each.unit_lines]
    settings += [(row.name.rpartition(" ")[2], row.value) for each in facts for row in each.unit_properties]
    for name, value in dict.fromkeys(settings):
        if name.startswith(("Exec", "Environment", "StandardInput", "SetCredential")):
            _learn_unit_setting(redactor, name, value)
    for row in (row for each in facts for row in each.unit_lines if row.name.startswith(("Exec", "Environment"))):
        _learn_continued(redactor, incident, row)


def _texts_of(incident: Incident, file: ConfigFile) -> Iterable[str]:
    """Return a configuration as it stands in the bundle, with comments and indentation, and as the diagnosis has it."""
    first, last = file.lines[0].source.line, file.lines[-1].source.line
    lines = incident.quotes.stretch(file.source.file, min(first, file.source.line + 1), last)
    written = [line.text for line in lines]
    are_alike = {" ".join(text.split()) for text in written} >= {line.text for line in file.lines}
    return ["\n".join(written), *([] if are_alike else ["\n".join(line.text for line in file.lines)])]


def _learn_unit_setting(redactor: Redactor, name: str, value: str) -> None:
    """Remember a setting of a unit; a finding may quote its value alone, and of `systemctl show` only the command."""
    command = value.partition(" ; argv[]=")[2].partition(" ; ignore_errors=")[0] or value
    text = encoded(f"{name}={command}")
    secrets = redactor.found(text)
    if secrets:
        redactor.settings.lines.learn(text, len(name) + 1, len(text), joined(text, secrets))
        redactor.settings.lines.learn_beginning(encoded(command), len(encoded(shortened(command))))


def _learn_continued(redactor: Redactor, incident: Incident, row: UnitSetting) -> None:
    """Remember the lines of a setting that a backslash continues."""
    lines = incident.quotes.stretch(row.source.file, row.source.line, row.source.line + MOST_CONTINUED)
    if lines and lines[0].text.rstrip().endswith("\\"):
        redactor.found(encoded("\n".join(line.text for line in lines)))


def learn_quoted_processes(redactor: Redactor, incident: Incident, quoted: Iterable[Evidence]) -> None:
    """Remember the rows of the process lists of which a line is quoted: a row alone does not show what it is."""
    lists = {file.file for file in incident.facts if isinstance(file.facts, MachineFacts) and file.facts.processes}
    for path, last in {line.file: line.line for line in sorted(quoted) if line.file in lists}.items():
        lines = incident.quotes.stretch(path, max(1, last - MOST_PROCESSES), last)
        text = encoded("\n".join(line.text for line in lines))
        redactor.settings.learn_lines(text, joined(text, redactor.found(text)))
