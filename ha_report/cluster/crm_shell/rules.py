"""Rules in the crm shell's syntax: `rule $role=Promoted 50: #uname eq node01 and date spec hours=9-16`.

Sources: https://crmsh.github.io/man/#topics.Syntax.RuleExpressions, and what crmsh 4.4 prints.
"""

from collections.abc import Set as AbstractSet
from xml.etree.ElementTree import Element

from ha_report.cluster.crm_shell.words import (
    NotExpressible,
    bare_word,
    render_attributes,
    render_pair,
    render_score,
    require_no_children,
    require_only,
)

# Parts of a date that crmsh reads; Pacemaker knows more.
DATE_WORDS = frozenset("hours monthdays weekdays yearsdays months weeks years weekyears moon".split())
VALUE_SOURCES = ("param", "meta")
COMPARISONS = ("lt", "gt", "lte", "gte", "eq", "ne")
TYPES = ("string", "integer", "number", "version")
SCORE_ATTRIBUTES = ("score", "score-attribute")
RULE_ATTRIBUTES = ("id", "id-ref", "role", *SCORE_ATTRIBUTES, "boolean-op")


def render_rule(element: Element, referenced: AbstractSet[str]) -> str:
    """Return a rule, with its id if another element refers to it."""
    require_only(element, *RULE_ATTRIBUTES)
    if "id-ref" in element.attrib:
        require_only(element, "id-ref")
        require_no_children(element)
        return f"rule $id-ref={bare_word(element.get('id-ref'))}"
    operator = element.get("boolean-op", "and")
    allowed = ("and", "or") if len(element) > 1 else ("and",)
    if operator not in allowed or not len(element):
        raise NotExpressible(operator)
    expressions = f" {operator} ".join(map(_render_expression, element))
    return " ".join(["rule", *_options(element, referenced), expressions])


def _options(element: Element, referenced: AbstractSet[str]) -> list[str]:
    """Return id, role and score; crmsh omits the score INFINITY."""
    identifier, role = element.get("id"), element.get("role")
    options = [f"$id={bare_word(identifier)}"] if identifier in referenced else []
    if role is not None:
        options.append(f"$role={bare_word(role)}")
    if element.get("score") != "INFINITY" or "score-attribute" in element.attrib:
        options.append(render_score_or_attribute(element))
    return options


def render_score_or_attribute(element: Element) -> str:
    """Return the score, or the node attribute that holds it."""
    attribute = element.get("score-attribute")
    if attribute is None:
        return render_score(element.get("score"))
    if "score" in element.attrib:
        raise NotExpressible(attribute)
    return f"{bare_word(attribute)}:"


def _render_expression(element: Element) -> str:
    if element.tag == "expression":
        return _render_comparison(element)
    if element.tag == "date_expression":
        return f"date {_render_date_expression(element)}"
    raise NotExpressible(element.tag)


def _render_comparison(element: Element) -> str:
    require_no_children(element)
    require_only(element, "id", "attribute", "operation", "value", "type", "value-source")
    attribute, operation = bare_word(element.get("attribute")), element.get("operation")
    if operation in ("defined", "not_defined"):
        require_only(element, "id", "attribute", "operation")
        return f"{operation} {attribute}"
    if operation not in COMPARISONS or attribute in ("date", "defined", "not_defined") or "=" in attribute:
        raise NotExpressible(operation)
    return f"{attribute} {_type_prefix(element)}{operation} {_render_value(element)}"


def _type_prefix(element: Element) -> str:
    """Return the type of the comparison; "string" is the default and omitted."""
    value_type = element.get("type", "string")
    if value_type not in TYPES:
        raise NotExpressible(value_type)
    return "" if value_type == "string" else f"{value_type}:"


def _render_value(element: Element) -> str:
    """Return the value, which crmsh always writes without quotes."""
    value, source = bare_word(element.get("value")), element.get("value-source")
    if "{" in value or source not in (None, *VALUE_SOURCES):
        raise NotExpressible(value)
    return value if source is None else f"{source}{{{value}}}"


def _render_date_expression(element: Element) -> str:
    operation = element.get("operation")
    if operation in ("gt", "lt"):
        require_no_children(element)
        bound = "start" if operation == "gt" else "end"
        require_only(element, "id", "operation", bound)
        return f"{operation} {render_pair(bound, element.get(bound, '')).removeprefix(f'{bound}=')}"
    require_only(element, "id", "operation", "start", "end")
    if operation == "date_spec":
        return " ".join(["spec", *_date_fields(element, "date_spec")])
    if operation == "in_range":
        return " ".join(["in", *_date_range_words(element)])
    raise NotExpressible(operation)


def _date_range_words(element: Element) -> list[str]:
    """Return the start of a date range, with its end or duration."""
    bounds = render_attributes(element, "id", "operation")
    if "start" not in element.attrib or ("end" in element.attrib) is bool(len(element)):
        raise NotExpressible("in_range")
    return [*bounds, *_date_fields(element, "duration")] if len(element) else bounds


def _date_fields(element: Element, tag: str) -> list[str]:
    if [child.tag for child in element] != [tag]:
        raise NotExpressible(tag)
    require_no_children(element[0])
    require_only(element[0], "id", *DATE_WORDS)
    fields = render_attributes(element[0], "id")
    if not fields:
        raise NotExpressible(tag)
    return fields
