"""Builds a `Configuration` from the parts that the readers of crm, pcs and CIB configuration find.

Sources: Pacemaker Explained ("Resource Templates", "Rules"); lib/pengine/unpack.c and complex.c
(unpack_template) for templates; lib/common/utils.c (crm_get_msec), iso8601.c for times.
"""

import re

from ha_report.cluster.config.durations import parse_duration_ms
from ha_report.cluster.model.configuration import Configuration, ConfiguredOperation, ConfiguredResource, Constraint
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile

BOOTSTRAP_OPTIONS = "cib-bootstrap-options"  # its values take precedence over those of other property sets

_INFINITY = lazy_compile(r"(?P<sign>[+-]?)inf(?:inity)?", re.IGNORECASE)

_OPERATION_FIELDS = ("name", "interval", "timeout", "on-fail", "role", "id")


def milliseconds(text: str | None) -> int | None:
    """Return the milliseconds of a time as the cluster reads it, in seconds by default; None for other text."""
    if not text:
        return None
    return parse_duration_ms(text)


def normalised_score(text: str | None) -> str | None:
    """Return a score with INFINITY spelled out, which the shell may shorten."""
    if not text:
        return None
    match = _INFINITY.fullmatch(text)
    return f"{match['sign'].replace('+', '')}INFINITY" if match else text


def build_operation(name: str, attributes: dict[str, str], source: Source) -> ConfiguredOperation:
    """Return an operation from its attributes, which are named as in a CIB."""
    return ConfiguredOperation(
        name=name,
        interval_ms=milliseconds(attributes.get("interval", "0")),
        timeout_ms=milliseconds(attributes.get("timeout")),
        on_fail=attributes.get("on-fail"),
        role=attributes.get("role"),
        source=source,
        more={key: value for key, value in attributes.items() if key not in _OPERATION_FIELDS},
    )


class Settings:
    """Names and values; if a name occurs twice, its first value is used."""

    def __init__(self) -> None:
        self.values: dict[str, str] = {}
        self.sources: dict[str, Source] = {}
        self.by_rule: dict[str, tuple[str, ...]] = {}

    def add(self, name: str, value: str, source: Source, *, has_rule: bool = False) -> None:
        """Add a value; `has_rule` means that it depends on a rule."""
        self.sources.setdefault(name, source)
        if has_rule:
            self.by_rule[name] = (*self.by_rule.get(name, ()), value)
        elif name not in self.values:
            self.values[name] = value
            self.sources[name] = source

    def add_missing(self, other: Settings) -> None:
        """Add the settings of `other` that are missing here."""
        self.values = other.values | self.values
        self.by_rule = other.by_rule | self.by_rule
        self.sources = other.sources | self.sources


class ResourceDraft:
    """A resource under construction."""

    def __init__(self, name: str, kind: str, source: Source) -> None:
        self.id, self.kind, self.source = name, kind, source
        self.agent: str | None = None
        self.template: str | None = None
        self.description: str | None = None
        self.parameters, self.meta = Settings(), Settings()
        self.operations: list[ConfiguredOperation] = []
        self.children: list[str] = []

    def inherit(self, template: ResourceDraft) -> None:
        """Add the template's settings and operations that are missing here; operations are compared by name and role."""
        self.agent = self.agent or template.agent
        self.parameters.add_missing(template.parameters)
        self.meta.add_missing(template.meta)
        defined = {(operation.name, operation.role) for operation in self.operations}
        self.operations += [
            operation for operation in template.operations if (operation.name, operation.role) not in defined
        ]

    def build(self) -> ConfiguredResource:
        """Return the resource."""
        return ConfiguredResource(
            self.id,
            self.agent,
            self.kind,
            parameters=self.parameters.values,
            meta=self.meta.values,
            operations=tuple(self.operations),
            children=tuple(self.children),
            source=self.source,
            parameter_sources=self.parameters.sources,
            by_rule=self.parameters.by_rule,
            description=self.description,
        )


class ConfigurationBuilder:
    """A configuration under construction."""

    def __init__(self, source_format: str, file: str) -> None:
        self.source_format, self.file = source_format, file
        self.drafts: dict[str, ResourceDraft] = {}
        self.constraints: list[Constraint] = []
        self.property_sets: list[tuple[str, Settings]] = []  # id and settings
        self.rsc_defaults, self.op_defaults = Settings(), Settings()
        self.nodes: dict[str, dict[str, str]] = {}
        self.cluster_name: str | None = None
        self.undecoded: list[Source] = []

    def source(self, line: int) -> Source:
        """Return the source location of a line in this file."""
        return Source(self.file, line)

    def add(self, draft: ResourceDraft) -> ResourceDraft:
        """Add a resource; it replaces an earlier one with the same id."""
        self.drafts.pop(draft.id, None)
        self.drafts[draft.id] = draft
        return draft

    def build(self) -> Configuration:
        """Return the configuration."""
        for draft in self.drafts.values():
            if draft.template in self.drafts and self.drafts[draft.template].kind == "template":
                draft.inherit(self.drafts[draft.template])
        properties = Settings()
        for _, settings in sorted(self.property_sets, key=lambda entry: entry[0] != BOOTSTRAP_OPTIONS):
            properties.add_missing(settings)
        return Configuration(
            source_format=self.source_format,
            resources=tuple(draft.build() for draft in self.drafts.values()),
            constraints=tuple(self.constraints),
            properties=properties.values,
            rsc_defaults=self.rsc_defaults.values,
            op_defaults=self.op_defaults.values,
            nodes=self.nodes,
            cluster_name=self.cluster_name or properties.values.get("cluster-name"),
            property_sources=properties.sources,
            rsc_default_sources=self.rsc_defaults.sources,
            op_default_sources=self.op_defaults.sources,
            undecoded=tuple(self.undecoded),
        )


def without_role(text: str) -> str:
    """Return the id in `id:role`, `id:action` or `id:instance`."""
    return text.partition(":")[0]
