"""Rules in the crm shell's syntax: `rule $role=Promoted 50: #uname eq node01 and date spec hours=9-16`.

Sources: https://crmsh.github.io/man/#topics.Syntax.RuleExpressions, and what crmsh 4.4 prints.
"""

from collections.abc import Set as AbstractSet
from xml.etree.ElementTree import Element

from ha_report.incident.crm_shell.words import (
    NotExpressible,
    pair,
    pairs,
    require_no_children,
    require_only,
    score,
    word,
)

# Parts of a date that crmsh reads; Pacemaker knows more.
DATE_WORDS = frozenset("hours monthdays weekdays yearsdays months weeks years weekyears moon".split())
VALUE_SOURCES = ("param", "meta")
COMPARISONS = ("lt", "gt", "lte", "gte", "eq", "ne")
TYPES = ("string", "integer", "number", "version")
WEIGHTS = ("score", "score-attribute")
RULE = ("id", "id-ref", "role", *WEIGHTS, "boolean-op")


def rule(element: Element, referenced: AbstractSet[str]) -> str:
    """Return a rule, with its id if another element refers to it."""
    require_only(element, *RULE)
    if "id-ref" in element.attrib:
        require_only(element, "id-ref")
        require_no_children(element)
        return f"rule $id-ref={word(element.get('id-ref'))}"
    operator = element.get("boolean-op", "and")
    if operator not in (("and", "or") if len(element) > 1 else ("and",)) or not len(element):
        raise NotExpressible(operator)
    expressions = f" {operator} ".join(map(_expression, element))
    return " ".join(["rule", *_options(element, referenced), expressions])


def _options(element: Element, referenced: AbstractSet[str]) -> list[str]:
    """Return id, role and score; crmsh omits the score INFINITY."""
    identifier, role = element.get("id"), element.get("role")
    found = [f"$id={word(identifier)}"] if identifier in referenced else []
    found += [f"$role={word(role)}"] if role is not None else []
    if element.get("score") != "INFINITY" or "score-attribute" in element.attrib:
        found.append(weight(element))
    return found


def weight(element: Element) -> str:
    """Return the score, or the node attribute that holds it."""
    attribute = element.get("score-attribute")
    if attribute is None:
        return score(element.get("score"))
    if "score" in element.attrib:
        raise NotExpressible(attribute)
    return f"{word(attribute)}:"


def _expression(element: Element) -> str:
    if element.tag == "expression":
        return _comparison(element)
    if element.tag == "date_expression":
        return f"date {_date(element)}"
    raise NotExpressible(element.tag)


def _comparison(element: Element) -> str:
    require_no_children(element)
    require_only(element, "id", "attribute", "operation", "value", "type", "value-source")
    attribute, operation = word(element.get("attribute")), element.get("operation")
    if operation in ("defined", "not_defined"):
        require_only(element, "id", "attribute", "operation")
        return f"{operation} {attribute}"
    if operation not in COMPARISONS or attribute in ("date", "defined", "not_defined") or "=" in attribute:
        raise NotExpressible(operation)
    return f"{attribute} {_type(element)}{operation} {_value(element)}"


def _type(element: Element) -> str:
    """Return the type of the comparison; "string" is the default and omitted."""
    found = element.get("type", "string")
    if found not in TYPES:
        raise NotExpressible(found)
    return "" if found == "string" else f"{found}:"


def _value(element: Element) -> str:
    """Return the value, which crmsh always writes without quotes."""
    found, source = word(element.get("value")), element.get("value-source")
    if "{" in found or source not in (None, *VALUE_SOURCES):
        raise NotExpressible(found)
    return found if source is None else f"{source}{{{found}}}"


def _date(element: Element) -> str:
    operation = element.get("operation")
    if operation in ("gt", "lt"):
        require_no_children(element)
        bound = "start" if operation == "gt" else "end"
        require_only(element, "id", "operation", bound)
        return f"{operation} {pair(bound, element.get(bound, '')).removeprefix(f'{bound}=')}"
    require_only(element, "id", "operation", "start", "end")
    if operation == "date_spec":
        return " ".join(["spec", *_dates(element, "date_spec")])
    if operation == "in_range":
        return " ".join(["in", *_range(element)])
    raise NotExpressible(operation)


def _range(element: Element) -> list[str]:
    """Return the start of a date range, with its end or duration."""
    bounds = pairs(element, "id", "operation")
    if "start" not in element.attrib or ("end" in element.attrib) is bool(len(element)):
        raise NotExpressible("in_range")
    return [*bounds, *_dates(element, "duration")] if len(element) else bounds


def _dates(element: Element, tag: str) -> list[str]:
    if [child.tag for child in element] != [tag]:
        raise NotExpressible(tag)
    require_no_children(element[0])
    require_only(element[0], "id", *DATE_WORDS)
    found = pairs(element[0], "id")
    if not found:
        raise NotExpressible(tag)
    return found
