"""Whether the rule of a constraint or a set of options is met.

Source: Pacemaker's lib/common/rules.c; Pacemaker Explained, "Rules".
"""

import re
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from operator import eq, ge, gt, le, lt, ne
from typing import NamedTuple

lazy from dateutil.relativedelta import relativedelta

from ha_report.cluster.config.cib_tree import Element
from ha_report.common.safe_regex import lazy_compile
from ha_report.placement.cib.values import milliseconds, parse_date, three_way_compare, whole_number

_SUBMATCH = lazy_compile(r"%(\d)")
_RANGE = lazy_compile(r"(\d*)-?(\d*)")
_NUMERAL = lazy_compile(r"\d{1,9}(?:\.\d{1,9})?")
_DURATIONS = ("years", "months", "weeks", "days", "hours", "minutes", "seconds")
_COMPARISONS = {"eq": eq, "ne": ne, "lt": lt, "lte": le, "gt": gt, "gte": ge}


class RuleInput(NamedTuple):
    """The values against which a rule is evaluated."""

    now: datetime
    node_attributes: Mapping[str, str] = {}
    parameters: Mapping[str, str] = {}
    meta: Mapping[str, str] = {}
    agent: tuple[str | None, str | None, str | None] = (None, None, None)  # class, provider, type
    operation: str | None = None
    interval_ms: int = 0
    groups: Sequence[str] = ()  # what the pattern of a constraint matched


def is_met(rule: Element | None, rule_input: RuleInput) -> bool:
    """Return whether a rule is met."""
    if rule is None:
        return False
    results = (_is_condition_met(condition, rule_input) for condition in rule.children)
    if not rule.children:
        return True
    if (rule.attrib.get("boolean-op") or "and").lower() == "or":
        return any(results)
    return all(results)


def _is_condition_met(element: Element, rule_input: RuleInput) -> bool:
    evaluate = _CONDITIONS.get(element.tag)
    return evaluate is not None and evaluate(element, rule_input)


def expand_submatches(text: str, groups: Sequence[str]) -> str:
    """Replace %0 to %9 in a text with the submatches of an rsc-pattern."""
    if not groups:
        return text
    return _SUBMATCH.sub(lambda match: groups[int(match[1])] if int(match[1]) < len(groups) else "", text)


def _attribute_matches(element: Element, rule_input: RuleInput) -> bool:
    name, operation = element.attrib.get("attribute"), element.attrib.get("operation", "").lower()
    if name is None:
        return False
    actual = rule_input.node_attributes.get(expand_submatches(name, rule_input.groups))
    if operation in ("defined", "not_defined"):
        return (actual is not None) == (operation == "defined")
    reference = _reference_value(element, rule_input)
    compare = _COMPARISONS.get(operation)
    if compare is None or "value" not in element.attrib:
        return False
    if operation not in ("eq", "ne") and (actual is None or reference is None):
        return False
    return bool(compare(_compare_as(actual, reference, _comparison_type(element, operation, actual, reference)), 0))


def _reference_value(element: Element, rule_input: RuleInput) -> str | None:
    value = element.attrib.get("value", "")
    source = (element.attrib.get("value-source") or "literal").lower()
    if source == "param":
        return rule_input.parameters.get(value)
    return rule_input.meta.get(value) if source == "meta" else value


def _comparison_type(element: Element, operation: str, actual: str | None, reference: str | None) -> str:
    explicit_type = element.attrib.get("type")
    if explicit_type:
        return explicit_type.lower()
    if operation in ("eq", "ne"):
        return "string"
    return "number" if "." in f"{actual}{reference}" else "integer"


def misleading_type(element: Element, rule_input: RuleInput) -> tuple[str, str] | None:
    """Return the comparison type that is used and the one probably intended, or None if they give the same result."""
    operation = element.attrib.get("operation", "").lower()
    actual = rule_input.node_attributes.get(expand_submatches(element.attrib.get("attribute", ""), rule_input.groups))
    reference = _reference_value(element, rule_input)
    if operation not in ("lt", "lte", "gt", "gte") or not all(
        value and _NUMERAL.fullmatch(value) for value in (actual, reference)
    ):
        return None
    used = _comparison_type(element, operation, actual, reference)
    other = "version" if "." in f"{actual}{reference}" else "integer"
    results = {_COMPARISONS[operation](_compare_as(actual, reference, kind), 0) for kind in (used, other)}
    is_doubtful = used == "string" or not element.attrib.get("type")
    return (used, other) if is_doubtful and len(results) > 1 else None


def _compare_as(first: str | None, second: str | None, kind: str) -> int:
    """Return a number below, equal to or above 0, as `first` comes before, with or after `second`."""
    if first is None or second is None:
        return (first is not None) - (second is not None)
    try:
        if kind == "integer":
            return three_way_compare(whole_number(first) or int(first), whole_number(second) or int(second))
        if kind == "number":
            return three_way_compare(float(first), float(second))
    except ValueError:
        pass
    if kind == "version":
        return three_way_compare(_version_numbers(first), _version_numbers(second))
    return three_way_compare(first.lower(), second.lower())


def _version_numbers(text: str) -> list[int]:
    return [int(part) for part in re.findall(r"\d{1,9}", text)]


def _agent_matches(element: Element, rule_input: RuleInput) -> bool:
    names = zip(("class", "provider", "type"), rule_input.agent, strict=True)
    return all(element.attrib.get(name) in (None, value) for name, value in names)


def _operation_matches(element: Element, rule_input: RuleInput) -> bool:
    interval = element.attrib.get("interval")
    return element.attrib.get("name") == rule_input.operation and (
        interval is None or milliseconds(interval) == rule_input.interval_ms
    )


def _date_matches(element: Element, rule_input: RuleInput) -> bool:
    now, operation = rule_input.now, (element.attrib.get("operation") or "in_range").lower()
    if operation == "date_spec":
        return any(_is_in_date_spec(spec, now) for spec in element.children if spec.tag == "date_spec")
    start, end = parse_date(element.attrib.get("start")), parse_date(element.attrib.get("end"))
    if operation == "gt":
        return start is not None and now > start
    if operation == "lt":
        return end is not None and now < end
    if operation != "in_range" or (start is None and end is None):
        return False
    if end is None and start is not None:
        end = next((_add_duration(start, inner) for inner in element.children if inner.tag == "duration"), None)
    return (start is None or now >= start) and (end is None or now <= end)


def _add_duration(start: datetime, duration: Element) -> datetime:
    parts = {name: whole_number(duration.attrib.get(name)) or 0 for name in _DURATIONS}
    return start + relativedelta(**parts)  # type: ignore[arg-type]


def _is_in_date_spec(element: Element, now: datetime) -> bool:
    year, week, weekday = now.isocalendar()
    fields = {
        "years": now.year,
        "months": now.month,
        "monthdays": now.day,
        "hours": now.hour,
        "minutes": now.minute,
        "seconds": now.second,
        "yeardays": now.timetuple().tm_yday,
        "weekyears": year,
        "weeks": week,
        "weekdays": weekday,
    }
    return all(_is_in_range(element.attrib[name], value) for name, value in fields.items() if name in element.attrib)


def _is_in_range(text: str, value: int) -> bool:
    match = _RANGE.fullmatch(text.strip())
    if match is None:
        return False
    low = match[1]
    high = match[2] if "-" in text else low
    return (not low or value >= int(low)) and (not high or value <= int(high))


_CONDITIONS: dict[str, Callable[[Element, RuleInput], bool]] = {
    "rule": is_met,
    "expression": _attribute_matches,
    "date_expression": _date_matches,
    "rsc_expression": _agent_matches,
    "op_expression": _operation_matches,
}
