"""The conditions that decide a location rule on a node: the value of a node attribute, or the date."""

from collections.abc import Iterator
from itertools import islice

from ha_report.cluster.config.cib_tree import Element
from ha_report.common.translation import Phrase
from ha_report.placement.cib.elements import ImplicitElement
from ha_report.placement.cib.rules import RuleInput, expand_submatches, is_met, misleading_type
from ha_report.placement.cib.values import line_of
from ha_report.placement.reasons.reason import Reason
from ha_report.results.step import Step

_NODE_NAME_ATTRIBUTES = ("#uname", "#id")
_SWITCHES = (("true", "false"), ("yes", "no"), ("on", "off"), ("1", "0"))
_MAX_VALUES = 8  # that are tried: each evaluates the whole rule
_BUILT_IN_ATTRIBUTES = ("#kind", "#is_dc", "#cluster-name", "#site-name")


def condition_reasons(rule: Element, rule_input: RuleInput, node: str) -> Iterator[Reason]:
    """Yield the conditions that determine whether a rule is met on a node."""
    for reason in _deciding_conditions(rule, rule_input, node):
        is_settable = reason.kind == "node-attribute"
        yield reason._replace(wanted=_wanted_value(rule, rule_input, str(reason.name))) if is_settable else reason


def _wanted_value(rule: Element, rule_input: RuleInput, name: str) -> str | None:
    """Return the first value from a rule's own text that alone would reverse its result."""
    outcome = is_met(rule, rule_input)
    for value in islice(_values_in(rule, name), _MAX_VALUES):
        if is_met(rule, rule_input._replace(node_attributes={**rule_input.node_attributes, name: value})) != outcome:
            return value
    return None


def _values_in(rule: Element, name: str) -> Iterator[str]:
    """Yield the values that a rule compares an attribute with; of a switch, also the opposite."""
    for condition in rule.children:
        yield from _values_in(condition, name)
        is_literal = condition.attrib.get("value-source", "literal") == "literal"
        if is_literal and condition.attrib.get("attribute") == name and (value := condition.attrib.get("value")):
            yield value
            yield from (other for pair in _SWITCHES if value in pair for other in pair if other != value)


def _deciding_conditions(rule: Element, rule_input: RuleInput, node: str) -> Iterator[Reason]:
    outcome = is_met(rule, rule_input)
    for condition in rule.children:
        if is_met(ImplicitElement("rule", {}, condition.line, [condition]), rule_input) != outcome:
            continue
        if condition.tag == "rule":
            yield from _deciding_conditions(condition, rule_input, node)
        elif condition.tag == "date_expression":
            yield _date_reason(condition, is_now=outcome)
        elif condition.tag == "expression" and condition.attrib.get("attribute") not in _NODE_NAME_ATTRIBUTES:
            reason = _attribute_reason(condition, rule_input, node)
            yield reason._replace(because=tuple(_comparison_reasons(condition, rule_input)))


def _attribute_reason(condition: Element, rule_input: RuleInput, node: str) -> Reason:
    name = expand_submatches(condition.attrib.get("attribute", ""), rule_input.groups)
    value, operation = rule_input.node_attributes.get(name), condition.attrib.get("operation", "")
    test = f"{name} {operation} {condition.attrib['value']}" if "value" in condition.attrib else f"{operation} {name}"
    if value is None:
        clause = Phrase("{name} is not set on {node}", name=name, node=node)
    else:
        clause = Phrase("{name} is {value} on {node}", name=name, value=str(value), node=node)
    text = Phrase('The rule tests "{test}", and {value}', test=test, value=clause)
    kind = "built-in-attribute" if name in _BUILT_IN_ATTRIBUTES else "node-attribute"
    line = line_of(value) or condition.line
    return Reason(
        kind,
        text,
        line,
        node=node,
        name=name,
        value=value and str(value),
        clause=None if name in _BUILT_IN_ATTRIBUTES else clause,
    )


def _comparison_reasons(condition: Element, rule_input: RuleInput) -> Iterator[Reason]:
    """Yield a reason if the comparison's type decides it: 4.10 is less than 4.9 as a number, but not as a version."""
    if types := misleading_type(condition, rule_input):
        words = {"used": types[0], "other": types[1], "id": condition.attrib.get("id")}
        text = Phrase("The values are compared with type={used}; type={other} would give the opposite result", **words)
        step = Phrase(
            "Set type={other} in the expression {id} if the values are of that type. Otherwise, correct the attribute.",
            **words,
        )
        yield Reason("comparison-type", text, condition.line, steps=(Step(step),))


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
    return Reason(kind, text, condition.line, clause=clause, addition="")
