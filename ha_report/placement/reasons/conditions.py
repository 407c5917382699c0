"""The conditions that decide a location rule on a node: the value of a node attribute, or the date."""

from collections.abc import Iterator

from ha_report.incident.cluster_config.cib_tree import Element
from ha_report.placement.cib.elements import Implied
from ha_report.placement.cib.rules import Circumstances, expanded, is_met, misleading_type
from ha_report.placement.cib.values import line_of
from ha_report.placement.reasons.reason import Reason
from ha_report.translation import Phrase

_NAMES_OF_NODE = ("#uname", "#id")
_BUILT_IN = ("#kind", "#is_dc", "#cluster-name", "#site-name")


def condition_reasons(rule: Element, circumstances: Circumstances, node: str) -> Iterator[Reason]:
    """Yield the conditions because of which a rule is met on a node, or is not."""
    outcome = is_met(rule, circumstances)
    for condition in rule.children:
        if is_met(Implied("rule", {}, condition.line, [condition]), circumstances) != outcome:
            continue
        if condition.tag == "rule":
            yield from condition_reasons(condition, circumstances, node)
        elif condition.tag == "date_expression":
            yield _date_reason(condition, is_now=outcome)
        elif condition.tag == "expression" and condition.attrib.get("attribute") not in _NAMES_OF_NODE:
            reason = _attribute_reason(condition, circumstances, node)
            yield reason._replace(because=tuple(_comparison_reasons(condition, circumstances)))


def _attribute_reason(condition: Element, circumstances: Circumstances, node: str) -> Reason:
    name = expanded(condition.attrib.get("attribute", ""), circumstances.groups)
    value, operation = circumstances.node_attributes.get(name), condition.attrib.get("operation", "")
    test = f"{name} {operation} {condition.attrib['value']}" if "value" in condition.attrib else f"{operation} {name}"
    if value is None:
        clause = Phrase("{name} is not set on {node}", name=name, node=node)
    else:
        clause = Phrase("{name} is {value} on {node}", name=name, value=str(value), node=node)
    text = Phrase('The rule tests "{test}", and {value}', test=test, value=clause)
    kind = "built-in-attribute" if name in _BUILT_IN else "node-attribute"
    line = line_of(value) or condition.line
    return Reason(
        kind, text, line, node=node, name=name, value=value and str(value), clause=None if name in _BUILT_IN else clause
    )


def _comparison_reasons(condition: Element, circumstances: Circumstances) -> Iterator[Reason]:
    """Yield that the type of a comparison decides it: 4.10 is less than 4.9 as a number, and more as a version."""
    if types := misleading_type(condition, circumstances):
        words = {"used": types[0], "other": types[1], "id": condition.attrib.get("id")}
        text = Phrase("The values are compared with type={used}; type={other} would give the opposite result", **words)
        step = Phrase(
            "Set type={other} in the expression {id} if the values are of that type. Otherwise, correct the attribute.",
            **words,
        )
        yield Reason("comparison-type", text, condition.line, steps=(step,))


def _date_reason(condition: Element, *, is_now: bool) -> Reason:
    """Return a condition on the date; one that recurs, such as the hours of a day, is a schedule."""
    limits = {name: value for element in (condition, *condition.children) for name, value in element.attrib.items()}
    times = " ".join(f"{name}={value}" for name, value in limits.items() if name not in ("id", "operation"))
    kind = "schedule" if limits.get("operation") == "date_spec" and "years" not in limits else "date"
    if is_now:
        clause = Phrase("a rule forbids it at this time ({times})", times=times)
        return Reason(
            kind, Phrase("The rule applies at this time ({times})", times=times), condition.line, clause=clause
        )
    clause = Phrase("a rule allows it only at other times ({times})", times=times)
    text = Phrase("The rule that allows it applies only at other times ({times})", times=times)
    return Reason(kind, text, condition.line, clause=clause)
