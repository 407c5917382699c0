"""Lists the cluster configuration and the software versions as table rows."""

from collections.abc import Iterable, Iterator
from itertools import chain

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configurations, properties_of
from ha_report.cluster.model.configuration import Configuration, ConfiguredOperation, ConfiguredResource, VersionFacts
from reports.content.configuration_row import ConfigurationRow
from reports.text.formatting import operation_text


def settings_of(data: ClusterData) -> tuple[ConfigurationRow, ...]:
    """Return each setting with its value from the latest file that has it, unless a later CIB shows that it was deleted.

    A resource that was deleted as a whole keeps its last settings, since findings may be about it.
    """
    latest: dict[tuple[str, str | None, str], ConfigurationRow] = {}
    known: set[str] = set()  # the resources of the later files
    has_later_cib = False
    for configuration in configurations(data):
        deleted = (resource for resource in configuration.resources if resource.id not in known)
        candidates = chain(*map(resource_settings, deleted)) if has_later_cib else settings_in(configuration)
        for setting in candidates:
            latest.setdefault((setting.kind, setting.subject, setting.name), setting)
        known.update(resource.id for resource in configuration.resources)
        if configuration.source_format == "cib" and configuration.properties and configuration.is_whole:
            has_later_cib = True
    properties = properties_of(data)  # an earlier file may have one that was deleted since
    current = (setting for setting in latest.values() if setting.kind != "property" or setting.name in properties)
    return tuple(sorted(current, key=table_sort_key))


def settings_in(configuration: Configuration) -> Iterator[ConfigurationRow]:
    """Yield the settings in one file."""
    for kind, values, sources in (
        ("property", configuration.properties, configuration.property_sources),
        ("resource default", configuration.rsc_defaults, configuration.rsc_default_sources),
        ("operation default", configuration.op_defaults, configuration.op_default_sources),
    ):
        yield from (
            ConfigurationRow(kind, None, name, values[name], sources[name]) for name in values if name in sources
        )
    for resource in configuration.resources:
        yield from resource_settings(resource)
    for constraint in configuration.constraints:
        resources, name = ", ".join(constraint.resources), constraint.id or constraint.text
        yield ConfigurationRow(constraint.kind, resources or None, name, constraint.text, constraint.source)


def resource_settings(resource: ConfiguredResource) -> Iterator[ConfigurationRow]:
    """Yield the agent or members of a resource, then its parameters, meta attributes and operations."""
    if resource.agent:
        yield ConfigurationRow(resource.kind, resource.id, "agent", resource.agent, resource.source)
    else:
        yield ConfigurationRow(resource.kind, resource.id, "holds", ", ".join(resource.children), resource.source)
    for name, value in resource.parameters.items():
        source = resource.parameter_sources.get(name, resource.source)
        yield ConfigurationRow("parameter", resource.id, name, value, source)
    yield from (
        ConfigurationRow("meta", resource.id, name, value, resource.source) for name, value in resource.meta.items()
    )
    for operation in resource.operations:
        name = operation_text(operation.name, operation.interval_ms or None)
        name_and_role = f"{name} ({operation.role})" if operation.role else name
        yield ConfigurationRow(
            "operation", resource.id, name_and_role, ", ".join(operation_attributes(operation)), operation.source
        )


def operation_attributes(operation: ConfiguredOperation) -> Iterable[str]:
    """Yield the attributes of an operation."""
    if operation.timeout_ms is not None:
        yield f"timeout {operation.timeout_ms / 1000:g} s"
    if operation.on_fail:
        yield f"on-fail {operation.on_fail}"
    yield from (f"{name} {value}" for name, value in operation.more.items())


def table_sort_key(setting: ConfigurationRow) -> tuple[int, str, int]:
    """Return the sort key: settings of the cluster first, then resource by resource, constraints last."""
    order = ("property", "resource default", "operation default", "primitive", "group", "clone", "master", "bundle",
             "template", "parameter", "meta", "operation")  # fmt: skip
    rank = order.index(setting.kind) if setting.kind in order else len(order)
    if rank == len(order):  # a constraint
        return 2, "", rank
    if setting.subject is None:
        return 0, "", rank
    return 1, setting.subject, rank


def versions_of(data: ClusterData) -> list[tuple[str, str, str | None, str]]:
    """Return (name, version, node, origin) for all known software.

    The origin is "package" for an entry of a package list, and "program" for a version that the program reported.
    """
    versions: list[tuple[str, str, str | None, str]] = []
    for entry in data.facts:
        if isinstance(facts := entry.facts, VersionFacts):
            packages = dict(facts.packages) | {"distribution": facts.distribution, "kernel": facts.kernel}
            versions += [
                (name, package.version, entry.node, "package") for name, package in packages.items() if package
            ]
    package_names = {row[0] for row in versions}
    programs = {name.replace("_", "-"): version for name, version in data.cluster.versions.items()}
    versions += [(name, version, None, "program") for name, version in programs.items() if name not in package_names]
    return list(dict.fromkeys(versions))
