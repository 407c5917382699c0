"""Reads `crm configure show` and files in the crm shell's configuration language, of all versions.

An agent without class is ocf:heartbeat, which the shell omits from 2.0 on.  Elements that its language lacks are printed as
XML, which `parsers.configuration.cib_configuration` reads.  Fencing topology, tags, alerts and access lists are recognised
but not kept.  Source: crmsh's parse.py, ra.py (disambiguate_ra_type).
"""

from collections.abc import Sequence
from itertools import pairwise

from ha_report.cluster.model.configuration import Configuration
from parsers.configuration import cib_configuration
from parsers.configuration.builder import (
    BOOTSTRAP_OPTIONS,
    ConfigurationBuilder,
    ResourceDraft,
    Settings,
    build_operation,
    without_role,
)
from parsers.configuration.cib_elements import CibDocument
from parsers.configuration.crm_constraints import constraint
from parsers.configuration.crm_syntax import (
    CONSTRAINTS,
    IGNORED_STATEMENTS,
    RESOURCES,
    CrmSection,
    CrmStatement,
    Word,
    rule_end,
    sections,
    statements,
)
from parsers.text import xml_tree

FORMAT = "crm"

_KINDS = {"rsc_template": "template", "ms": "master"}
_CONTAINERS = ("docker", "podman", "rkt")


class _CrmDocument(ConfigurationBuilder):
    """A configuration builder with an index of referenced settings, which allows forward references."""

    def __init__(self, file: str) -> None:
        super().__init__(FORMAT, file)
        self.sets: dict[str, list[Word]] = {}  # $id= of a set -> its words
        self.operations: dict[str, list[CrmSection]] = {}  # resource, or $id= of its operations
        self.pairs: dict[str, Word] = {}  # id of a single setting


def read(lines: Sequence[str], file: str) -> Configuration:
    """Return the configuration in the lines."""
    unknown_lines: list[int] = []
    all_statements = statements(lines, unknown_lines)
    document = _CrmDocument(file)
    for statement in all_statements:
        _index_reference_targets(statement, document)
    for statement in all_statements:
        if not _read_statement(statement, document):
            unknown_lines += [line for line, _ in statement.pieces]
    document.undecoded = [document.source(line) for line in sorted(unknown_lines)]
    return document.build()


def _index_reference_targets(statement: CrmStatement, document: _CrmDocument) -> None:
    """Collect the settings to which other statements may refer."""
    if statement.keyword == "xml":
        return
    parts = sections(statement.words)
    owner = parts[0].words[0].text if parts[0].words else ""
    operations = [part for part in parts if part.name in ("op", "op_params", "op_meta")]
    for name in (owner, *(_id_value(part.words) for part in parts if part.name == "operations")):
        if name and operations:
            document.operations.setdefault(name, operations)
    for part in parts[1:]:
        if name := _id_value(part.words):
            document.sets.setdefault(name, part.words)
        for word in part.words:
            before, colon, pair = word.text.partition(":")
            if before.startswith("$") and colon and "=" not in before:
                document.pairs[before[1:]] = word._replace(text=pair)


def _id_value(words: Sequence[Word], name: str = "$id") -> str | None:
    return next((pair[1] for word in words if (pair := word.pair) and pair[0] == name), None)


def _read_statement(statement: CrmStatement, document: _CrmDocument) -> bool:
    """Read a statement; return whether it is valid."""
    words, keyword = statement.words, statement.keyword
    if keyword == "xml":
        return _read_xml(statement, document)
    if keyword in IGNORED_STATEMENTS or not words:
        return keyword in IGNORED_STATEMENTS
    if keyword in RESOURCES:
        return _read_resource(statement, document)
    if keyword == "node":
        return _read_node(words, document)
    if keyword in CONSTRAINTS:
        parsed = constraint(statement, words, document.source(statement.line))
        document.constraints.append(parsed)
        return bool(parsed.resources or parsed.score)
    if keyword == "property":
        _read_properties(words, document)
    else:
        defaults = document.rsc_defaults if keyword == "rsc_defaults" else document.op_defaults
        _add_pairs(defaults, words, document)
    return True


def _read_xml(statement: CrmStatement, builder: ConfigurationBuilder) -> bool:
    """Read an XML element; empty lines replace those before it, so that its line numbers are those of the file."""
    text, last_line = "", statement.line
    for line, piece in statement.pieces:
        content = piece[len("xml") :] if line == statement.line else piece
        text += "\n" * (line - last_line) + content
        last_line = line
    root = xml_tree.parse(text.lstrip(" ").encode(errors="replace")).root
    if root is None:
        return False
    cib_configuration.read_element(root, CibDocument(builder, root, statement.line - 1))
    return True


def _read_resource(statement: CrmStatement, document: _CrmDocument) -> bool:
    """Read a primitive, template, group, clone or bundle."""
    parts = sections(statement.words)
    head = [word for word in parts[0].words if word.pair is None]
    if not head:
        return False
    kind = _KINDS.get(statement.keyword, statement.keyword)
    draft = document.add(ResourceDraft(head[0].text, kind, document.source(statement.line)))
    if kind in ("primitive", "template"):
        agent = head[1].text if len(head) > 1 else None
        _set_agent(draft, agent)
    else:
        draft.children = [word.text for word in head[1:]]
    draft.description = dict(word.pair for word in parts[0].words if word.pair).get("description")
    _add_pairs(draft.parameters, [word for word in parts[0].words if word.pair], document)
    for part in parts[1:]:
        _add_section(part, draft, document)
    _add_operations(parts, draft, document)
    return True


def _set_agent(draft: ResourceDraft, agent: str | None) -> None:
    if agent is not None and agent.startswith("@"):
        draft.template = agent[1:]
    elif agent is not None:
        draft.agent = _full_agent(agent)


def _full_agent(agent: str) -> str:
    """Return an agent with its class and provider, which the shell omits if they are the default."""
    if ":" in agent:
        parts = [part for part in agent.split(":") if part]
        if len(parts) == 2 and parts[0] == "ocf":  # noqa: PLR2004 - class and type
            return f"ocf:heartbeat:{parts[1]}"
        return ":".join(parts)
    if agent.startswith("fence_"):
        return f"stonith:{agent}"
    return f"ocf:heartbeat:{agent}"


def _add_section(part: CrmSection, draft: ResourceDraft, document: _CrmDocument) -> None:
    """Add the settings and children in a section that is not about operations."""
    if part.name == "params" or (draft.kind == "bundle" and part.name in (*_CONTAINERS, "network")):
        _add_pairs(draft.parameters, part.words, document)
    elif part.name == "meta":
        _add_pairs(draft.meta, part.words, document)
    if draft.kind == "bundle":
        bare = [word.text for word in part.words if word.pair is None]
        draft.children += [name for before, name in pairwise(bare) if before == "primitive"]


def _add_operations(parts: Sequence[CrmSection], draft: ResourceDraft, document: _CrmDocument) -> None:
    """Add the operations, including those of another resource to which the statement refers."""
    for part in parts:
        if part.name == "operations" and (reference := _id_value(part.words, "$id-ref")):
            _add_op_sections(document.operations.get(reference, []), draft, document)
    _add_op_sections(parts, draft, document)


def _add_op_sections(parts: Sequence[CrmSection], draft: ResourceDraft, document: _CrmDocument) -> None:
    operations: list[tuple[CrmSection, Settings]] = []
    for part in parts:
        if part.name == "op" and part.words:
            operations.append((part, Settings()))
            _add_pairs(operations[-1][1], part.words[1:], document)
        elif part.name in ("op_params", "op_meta") and operations:
            _add_pairs(operations[-1][1], part.words, document)
    for part, settings in operations:
        draft.operations.append(build_operation(part.words[0].text, settings.values, document.source(part.line)))


def _add_pairs(settings: Settings, words: Sequence[Word], document: _CrmDocument, *, has_rule: bool = False) -> None:
    """Add the settings in the words, and those to which they refer."""
    position = 0
    while position < len(words):
        word = words[position]
        position += 1
        if word.text.lower() == "rule":
            position, has_rule = rule_end(words, position), True
        elif word.text.startswith("@"):
            _add_pair(settings, document.pairs.get(without_role(word.text[1:])), document, has_rule=has_rule)
        elif word.pair and word.pair[0] == "$id-ref":
            _add_referred_set(settings, document.sets.get(word.pair[1], []), document)
        elif word.pair and word.pair[0] not in ("$id", "description"):
            _add_pair(settings, word, document, has_rule=has_rule)


def _add_referred_set(settings: Settings, words: Sequence[Word], document: _CrmDocument) -> None:
    """Add the settings of a referred set; references inside it are ignored."""
    _add_pairs(settings, [word for word in words if not word.text.startswith(("@", "$id-ref"))], document)


def _add_pair(settings: Settings, word: Word | None, document: _CrmDocument, *, has_rule: bool) -> None:
    pair = word.pair if word is not None else None
    if word is None or pair is None:
        return
    before, colon, after = pair[0].partition(":")
    name = after if colon and before.startswith("$") else pair[0]
    settings.add(name, pair[1], document.source(word.line), has_rule=has_rule)


def _read_properties(words: Sequence[Word], document: _CrmDocument) -> None:
    """Read a set of cluster properties, named `id:` or `$id="id"`."""
    first = words[0].text
    name = first[:-1] if first.endswith(":") else _id_value(words) or BOOTSTRAP_OPTIONS
    settings = Settings()
    _add_pairs(settings, words, document)
    document.property_sets.append((name, settings))


def _read_node(words: Sequence[Word], document: _CrmDocument) -> bool:
    """Read `node 1: node01`, `node $id="uuid" node01` or `node node01:ping`, with its attributes."""
    parts = sections(words)
    head = [word.text for word in parts[0].words if word.pair is None and not word.text.endswith(":")]
    settings = Settings()
    for part in parts[1:]:
        if part.name == "attributes":
            _add_pairs(settings, part.words, document)
    if head:
        _add_pairs(settings, [word for word in parts[0].words if word.pair], document)
        document.nodes[without_role(head[0])] = settings.values
    return bool(head)
