"""Reads the constraints of a CIB, and writes them in the syntax of the crm shell, which is short and well known.

Source: Pacemaker's xml/constraints-*.rng and rule-*.rng; crmsh's cliformat.py for the syntax.
"""

from collections.abc import Iterator

from ha_report.cluster.model.configuration import Constraint
from parsers.configuration.builder import normalised_score
from parsers.configuration.cib_elements import CibDocument
from parsers.text.xml_tree import XmlElement

_EXPRESSIONS = ("expression", "date_expression", "rule", "rsc_expression", "op_expression")


def read_location(element: XmlElement, document: CibDocument) -> None:
    """Read a location constraint; without a score of its own, it has that of its rules if they agree."""
    rules = list(element.findall("rule"))
    scores = {normalised_score(rule.get("score") or rule.get("score-attribute")) for rule in rules}
    score = normalised_score(element.get("score"))
    if not score and len(scores) == 1:
        score = scores.pop()
    node = element.get("node")
    node_words = [_format_score(score), node] if node else []
    words = [
        *_location_resources(element),
        *_format_option(element, "role"),
        *node_words,
        *(f"rule {_format_rule(rule)}" for rule in rules),
    ]
    _add_constraint(element, document, "location", words, score, node or _only_node(rules))


def _location_resources(element: XmlElement) -> list[str]:
    """Return the resources of a location constraint, as the crm shell writes them."""
    if pattern := element.get("rsc-pattern"):
        return [f"/{pattern}/"]
    sets = _format_sets(element)
    return ["{", *sets, "}"] if sets else _resource_ids(element)


def _only_node(rules: list[XmlElement]) -> str | None:
    """Return the node if the only rule is `#uname eq NODE`; otherwise None."""
    if len(rules) != 1 or len(rules[0].children) != 1:
        return None
    expression = rules[0].children[0]
    tests_uname = expression.get("attribute") == "#uname" and expression.get("operation") == "eq"
    return expression.get("value") if tests_uname else None


def _format_rule(rule: XmlElement) -> str:
    """Return a rule as the crm shell writes it."""
    score = rule.get("score") or rule.get("score-attribute")
    role = [f"$role={rule.get('role')}"] if rule.get("role") else []
    operator = f" {rule.get('boolean-op') or 'and'} "
    expressions = (_format_expression(child) for child in rule.children if child.tag in _EXPRESSIONS)
    return " ".join([*role, _format_score(score), operator.join(expressions)]).strip()


def _format_score(score: str | None) -> str:
    """Return a score, or the kind of an order, in crm shell syntax; empty if there is none."""
    return f"{score}:" if score else ""


def _format_expression(element: XmlElement) -> str:
    if element.tag == "expression":
        parts = [part for name in ("attribute", "operation", "value") if (part := element.get(name))]
        if not element.get("value"):
            parts.reverse()
        return " ".join(parts)
    operation = element.attrib.get("operation", "")
    pairs = [
        value if operation in ("lt", "gt") else f"{name}={value}"
        for part in (element, *element.children)
        for name, value in part.attrib.items()
        if name not in ("id", "operation")
    ]
    return " ".join([element.tag.removesuffix("_expression"), operation, *pairs])


def read_colocation(element: XmlElement, document: CibDocument) -> None:
    """Read which resources run together, or never together."""
    score = normalised_score(element.get("score"))
    pair = [_id_and_role(element, "rsc", "rsc-role"), _id_and_role(element, "with-rsc", "with-rsc-role")]
    _add_constraint(element, document, "colocation", [_format_score(score), *pair, *_format_sets(element)], score)


def read_order(element: XmlElement, document: CibDocument) -> None:
    """Read the order in which resources start, stop or are promoted."""
    kind = element.get("kind") or normalised_score(element.get("score"))
    pair = [_id_and_role(element, "first", "first-action"), _id_and_role(element, "then", "then-action")]
    options = _format_option(element, "symmetrical")
    _add_constraint(element, document, "order", [_format_score(kind), *pair, *_format_sets(element), *options], kind)


def read_ticket(element: XmlElement, document: CibDocument) -> None:
    """Read which resources may run only while this cluster has a ticket."""
    options = _format_option(element, "loss-policy")
    words = [
        f"{element.attrib.get('ticket', '')}:",
        _id_and_role(element, "rsc", "rsc-role"),
        *_format_sets(element),
        *options,
    ]
    _add_constraint(element, document, "ticket", words, None)


def _id_and_role(element: XmlElement, id_name: str, role_name: str) -> str:
    """Return `id:role`, or the part of it that the element has."""
    return ":".join(part for name in (id_name, role_name) if (part := element.get(name)))


def _format_option(element: XmlElement, name: str) -> list[str]:
    return [f"{name}={value}"] if (value := element.get(name)) else []


def _format_sets(element: XmlElement) -> list[str]:
    """Return the resource sets of a constraint in crm shell syntax; sets with sequential=false are in brackets."""
    parts: list[str] = []
    for resource_set in element.findall("resource_set"):
        suffix = resource_set.get("role") or resource_set.get("action")
        members = [f"{name}:{suffix}" if suffix else name for name in _members(resource_set)]
        unordered = resource_set.attrib.get("sequential", "").lower() in ("false", "no", "off", "0")
        if unordered:
            parts += ["(", *members, ")"]
        else:
            parts += members
    return parts


def _members(resource_set: XmlElement) -> Iterator[str]:
    return (name for entry in resource_set.findall("resource_ref") if (name := entry.get("id")))


def _resource_ids(element: XmlElement) -> list[str]:
    named = [element.get(name) for name in ("rsc", "with-rsc", "first", "then")]
    in_sets = [*_members(resource_set) for resource_set in element.findall("resource_set")]
    return [name for name in (*named, *in_sets) if name]


def _add_constraint(
    element: XmlElement, document: CibDocument, kind: str, words: list[str], score: str | None, node: str | None = None
) -> None:
    keyword = "rsc_ticket" if kind == "ticket" else kind
    words = [keyword, element.attrib.get("id", ""), *words]
    text = " ".join(word for word in words if word)
    resources = tuple(_resource_ids(element))
    document.builder.constraints.append(
        Constraint(
            id=element.get("id"),
            kind=kind,
            score=score,
            text=text,
            resources=resources,
            node=node,
            source=document.source(element),
        )
    )
