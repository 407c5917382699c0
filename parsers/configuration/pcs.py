"""Reads what `pcs config`, `pcs resource config` and `pcs constraint config` print, of pcs 0.9 to 0.12.

Indentation shows what a line belongs to, and the heading above it what it means.  Fencing levels, alerts, tags and quorum
options are recognised but not kept.  pcs does not print everything: of a secret only its name, and from 0.11.3 on only the
first of several sets of a resource's parameters.  Older versions do not mark values that depend on a rule.
Sources: pcs 0.9.100, 0.9.169, 0.10.8, 0.11.1 config.py and resource.py; 0.11.9, 0.12.3 pcs/cli/resource/output.py.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field

from ha_report.cluster.model.configuration import KEPT_SECRET, Configuration
from ha_report.common.safe_regex import lazy_compile
from parsers.configuration.builder import ConfigurationBuilder, ResourceDraft, Settings, build_operation
from parsers.configuration.pcs_constraints import ConstraintSection
from parsers.configuration.pcs_syntax import OpenSet, PcsLine, agent_of, lines_of, pair, pairs

FORMAT = "pcs"

_SECTIONS = {
    "Resources": "resources",
    "Stonith Devices": "resources",
    "Resources Defaults": "defaults",
    "Operations Defaults": "defaults",
    "Cluster Properties": "properties",
    "Pacemaker Nodes": "nodes",
    "Node Attributes": "attributes",
    **dict.fromkeys(("Fencing Levels", "Corosync Nodes", "Alerts", "Tags", "Quorum", "Cluster UIDs/GIDs"), "not kept"),
}
_HEADING = lazy_compile(r"(?P<name>[A-Z][A-Za-z/]*(?: [A-Z][A-Za-z/]*)*):(?: (?P<id>\S+))?")
_CONSTRAINTS = lazy_compile(r"(?P<kind>Location|Ordering|Order|Colocation|Ticket)(?: Set)? Constraints:")
_KINDS = {"Resource": "primitive", "Group": "group", "Clone": "clone", "Master": "master", "Bundle": "bundle"}
_RESOURCE = lazy_compile(rf"(?P<kind>{'|'.join(_KINDS)}): (?P<id>\S+)(?: \((?P<more>.*)\))?")
_BLOCK = lazy_compile(
    r"(?P<name>Attributes|Meta Attrs|Meta Attributes|Operations|Utilization|Description|Docker|Podman|Rkt|Network"
    r"|Port Mapping|Storage Mapping|Secret \w[\w ]*):(?: (?P<rest>.*))?"
)
_OLD_STYLE_OPERATION = lazy_compile(r"(?P<name>[\w-]+)(?P<settings>(?: .*)?) \([^()]*\)")
_NEW_STYLE_OPERATION = lazy_compile(r"(?P<name>[\w-]+):(?: \S+)?")
_OLD_STYLE_SETTING = lazy_compile(r"(?P<name>[^\s:=]+): (?P<value>.*)")
_EMPTY_SECTIONS = ("No defaults set", "No alerts defined", "No tags defined")
_PCS_WARNING = lazy_compile(r"(?:Deprecation )?Warning: |CIB has been upgraded to ")


@dataclass
class _PcsReader:
    """The parser's state: the configuration so far, and the headings above the current line."""

    builder: ConfigurationBuilder
    section: str | None = None  # None: no line of pcs yet
    constraints: ConstraintSection | None = None
    open_resources: list[tuple[int, ResourceDraft]] = field(
        default_factory=list
    )  # indentation and resource, outermost first
    block: str = ""  # heading inside a resource, such as "Operations"
    settings: Settings | None = None  # to which this section's lines are added
    open_set: OpenSet | None = None
    operation: tuple[PcsLine, str, dict[str, str]] | None = None  # line, name, and the settings on the lines below it


def read(lines: Sequence[str], file: str) -> Configuration:
    """Return the configuration in the lines."""
    reader = _PcsReader(ConfigurationBuilder(FORMAT, file))
    for line in lines_of(lines):
        if line.text not in _EMPTY_SECTIONS and not _PCS_WARNING.match(line.text) and not _read_line(line, reader):
            reader.builder.undecoded.append(reader.builder.source(line.number))
    _leave_section(reader)
    return reader.builder.build()


def _read_line(line: PcsLine, reader: _PcsReader) -> bool:
    """Read a line; return whether it is known."""
    if _read_heading(line, reader):
        return True
    if reader.constraints is not None:
        return reader.constraints.take(line)
    if reader.section in (None, "resources") and _read_resource(line, reader):
        reader.section = "resources"
        return True
    match reader.section:
        case "resources":
            return _read_resource_detail(line, reader)
        case "defaults" | "properties":
            return _read_setting(line, reader)
        case "nodes":
            reader.builder.nodes |= {name: {} for name in line.text.split() if name not in reader.builder.nodes}
            return True
        case "attributes":
            return _read_node_attributes(line, reader)
        case _:
            return reader.section == "not kept"


def _read_heading(line: PcsLine, reader: _PcsReader) -> bool:
    """Read the heading of a section, or the cluster's name."""
    match = _HEADING.fullmatch(line.text)
    constraints = _CONSTRAINTS.fullmatch(line.text)
    if line.text.startswith("Cluster Name:"):
        reader.builder.cluster_name = line.text.partition(":")[2].strip() or None
    elif constraints is not None:
        _leave_section(reader)
        kind = "order" if constraints["kind"] == "Ordering" else constraints["kind"].lower()
        reader.constraints = ConstraintSection(kind, reader.builder.file)
    elif match is not None and match["name"] in _SECTIONS and line.indent == 0:
        _leave_section(reader)
        _enter_section(match["name"], line, reader)
    else:
        return False
    return True


def _enter_section(name: str, line: PcsLine, reader: _PcsReader) -> None:
    reader.section = _SECTIONS[name]
    if reader.section == "defaults":
        builder = reader.builder
        reader.settings = builder.rsc_defaults if name.startswith("Resources") else builder.op_defaults
    elif reader.section == "properties":
        reader.settings = Settings()
        reader.builder.property_sets.append(("", reader.settings))
    if reader.settings is not None:
        reader.open_set = OpenSet(reader.settings, line.indent)


def _leave_section(reader: _PcsReader) -> None:
    _leave_block(reader)
    if reader.constraints is not None:
        reader.builder.constraints += reader.constraints.close()
    reader.constraints, reader.settings, reader.section = None, None, None
    reader.open_resources.clear()


def _leave_block(reader: _PcsReader) -> None:
    if reader.open_set is not None:
        reader.open_set.close()
    _leave_operation(reader)
    reader.open_set, reader.block = None, ""


def _leave_operation(reader: _PcsReader) -> None:
    if reader.operation is not None and reader.open_resources:
        line, name, settings = reader.operation
        reader.open_resources[-1][1].operations.append(
            build_operation(name, settings, reader.builder.source(line.number))
        )
    reader.operation = None


def _read_resource(line: PcsLine, reader: _PcsReader) -> bool:
    """Read the first line of a resource."""
    match = _RESOURCE.fullmatch(line.text)
    if match is None:
        return False
    _leave_block(reader)
    while reader.open_resources and reader.open_resources[-1][0] >= line.indent:
        reader.open_resources.pop()
    draft = reader.builder.add(ResourceDraft(match["id"], _KINDS[match["kind"]], reader.builder.source(line.number)))
    draft.agent = agent_of(match["more"]) if match["more"] else None
    if reader.open_resources:
        reader.open_resources[-1][1].children.append(draft.id)
    reader.open_resources.append((line.indent, draft))
    return True


def _read_resource_detail(line: PcsLine, reader: _PcsReader) -> bool:
    """Read a line about the resource above it."""
    if not reader.open_resources:
        return False
    while len(reader.open_resources) > 1 and line.indent <= reader.open_resources[-1][0]:
        reader.open_resources.pop()
    match = _BLOCK.fullmatch(line.text)
    if match is not None and (reader.open_set is None or match["name"][:6] != "Secret"):
        _leave_block(reader)
        reader.block = match["name"]
        return _read_block(line, match["rest"] or "", reader)
    if reader.block == "Operations":
        return _read_operation(line, reader)
    if reader.open_set is not None:
        return _read_setting(line, reader)
    return reader.block != ""


def _read_block(line: PcsLine, rest: str, reader: _PcsReader) -> bool:
    """Read the heading of a part of a resource, and the text after it."""
    draft = reader.open_resources[-1][1]
    if reader.block == "Operations":
        return not rest or _read_operation(line._replace(text=rest), reader)
    if reader.block == "Description":
        draft.description = rest
        return True
    if reader.block in ("Attributes", "Docker", "Podman", "Rkt", "Network"):
        reader.open_set = OpenSet(draft.parameters, line.indent)
    elif reader.block in ("Meta Attrs", "Meta Attributes"):
        reader.open_set = OpenSet(draft.meta, line.indent)
    if reader.open_set is not None and "=" in rest.split(" ", 1)[0]:
        source = reader.builder.source(line.number)
        reader.open_set.pairs += [(name, value, source) for name, value in pairs(rest)]
    return True


def _read_operation(line: PcsLine, reader: _PcsReader) -> bool:
    """Read `monitor interval=10s (id)`, or `monitor: id` with its settings on the lines below."""
    if match := _NEW_STYLE_OPERATION.fullmatch(line.text):
        _leave_operation(reader)
        reader.operation = (line, match["name"], {})
        return True
    if reader.operation is not None and line.indent > reader.operation[0].indent:
        reader.operation[2].update(pairs(line.text))
        return True
    match = _OLD_STYLE_OPERATION.fullmatch(line.text)
    if match is not None:
        settings = dict(pairs(match["settings"]))
        reader.open_resources[-1][1].operations.append(
            build_operation(match["name"], settings, reader.builder.source(line.number))
        )
    return match is not None


def _read_setting(line: PcsLine, reader: _PcsReader) -> bool:
    """Read a setting of the open set, or a line about the set itself."""
    if reader.open_set is None:
        return False
    if (
        line.text.startswith(("Meta Attrs", "Meta Attributes", "Attributes", "Options Set"))
        and "=" not in line.text.split(":")[0]
    ):
        reader.open_set.close()
        reader.open_set = OpenSet(reader.open_set.settings, line.indent)
        return True
    if line.text.startswith(("Rule", "Expression:", "Duration:", "Date Spec:")):
        reader.open_set.has_rule = True
        return True
    if line.text.startswith("Secret ") and line.text.endswith(":"):
        reader.open_set.lists_secrets = True
        return True
    setting = pair(line.text) or _old_style_pair(line.text)
    if reader.open_set.lists_secrets:
        setting = (setting[0] if setting else line.text.split()[0], KEPT_SECRET)
    if setting is not None and not line.text.endswith(" (default)"):
        reader.open_set.pairs.append((*setting, reader.builder.source(line.number)))
    return True


def _old_style_pair(text: str) -> tuple[str, str] | None:
    match = _OLD_STYLE_SETTING.fullmatch(text)
    return (match["name"], match["value"]) if match else None


def _read_node_attributes(line: PcsLine, reader: _PcsReader) -> bool:
    """Read `node01: standby=on`."""
    name, _, rest = line.text.partition(":")
    reader.builder.nodes.setdefault(name, {}).update(pairs(rest))
    return True
