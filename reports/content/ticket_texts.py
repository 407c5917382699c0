"""Words the versions and settings that `report.md` and the text for a bug report both list."""

from collections.abc import Iterator, Sequence
from itertools import groupby
from operator import attrgetter

from ha_report.common.translation import Phrase
from reports.content.configuration_row import PARENT_KINDS, ConfigurationRow
from reports.content.report_data import SoftwareVersion
from reports.text.formatting import list_text
from reports.text.language import Language

MAX_NODES = 4  # that are named with a version


def version_texts(rows: Sequence[SoftwareVersion], say: Language) -> Iterator[tuple[str, str]]:
    """Yield the name of each piece of software with its version, or with its versions and their nodes."""
    for name, group in groupby(rows, attrgetter("name")):
        yield say.text(name), ", ".join(say.text(_version_text(row)) for row in group)


def _version_text(row: SoftwareVersion) -> str:
    version = row.version or Phrase("unknown")
    if row.nodes:
        return Phrase("{version} on {nodes}", version=version, nodes=list_text(row.nodes, MAX_NODES))
    return version


def setting_text(setting: ConfigurationRow) -> str:
    """Return a setting in the style of the crm shell."""
    if setting.kind in ("primitive", "template", *PARENT_KINDS):
        return f"{setting.kind} {setting.value}"
    if setting.kind == "operation":
        if setting.value:
            return f"op {setting.name}: {setting.value}"
        return f"op {setting.name}"
    is_pair = setting.kind in ("parameter", "meta", "property") or setting.kind.endswith("default")
    return f"{setting.name}={setting.value}" if is_pair else setting.value
