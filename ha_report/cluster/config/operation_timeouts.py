"""Finds the configured operation that sets the timeout of an execution.

Source: most_frequent_monitor() in Pacemaker's lib/pengine/pe_actions.c.
"""

from collections.abc import Iterable

from ha_report.cluster.model.configuration import ConfiguredOperation, ConfiguredResource


def operation_with_timeout(
    resource: ConfiguredResource | None, name: str, interval_ms: int | None
) -> ConfiguredOperation | None:
    """Return the operation of `resource` whose timeout holds for `name` at `interval_ms`; None if that is not known.

    The monitors of different roles must differ in their intervals.  A probe falls back on the most frequent monitor.
    """
    named = [operation for operation in resource.operations if operation.name == name] if resource else []
    for operation in named:
        if interval_ms is not None and (operation.interval_ms or 0) == interval_ms:
            return operation
    if (name, interval_ms) == ("monitor", 0):
        return most_frequent_monitor(named)
    have_one_timeout = len({operation.timeout_ms for operation in named}) == 1
    return named[0] if have_one_timeout else None


def most_frequent_monitor(operations: Iterable[ConfiguredOperation]) -> ConfiguredOperation | None:
    """Return the recurring monitor among `operations` from which a probe takes its timeout, if it has none of its own."""
    monitors = (each for each in operations if each.name == "monitor" and each.interval_ms)
    return min(monitors, key=lambda monitor: monitor.interval_ms or 0, default=None)
