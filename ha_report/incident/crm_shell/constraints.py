"""Constraints in the crm shell's syntax: `colocation c1 inf: ( r_a r_b ) r_ip`.

A set of resources is in parentheses if it is not sequential, in brackets if not all of
them are required.  Sources: https://crmsh.github.io/man/#topics.Features.Resourcesets, and what crmsh 4.4 prints.
"""

from collections.abc import Iterator
from itertools import pairwise
from xml.etree.ElementTree import Element

from ha_report.incident.crm_shell.resources import CibReferences, Renderer
from ha_report.incident.crm_shell.rules import WEIGHTS, rule, weight
from ha_report.incident.crm_shell.words import (
    NotExpressible,
    before_colon,
    pair,
    pairs,
    require_no_children,
    require_only,
    score,
    word,
)

NOT_A_PAIR = "_rsc_set_"  # marks a set that crmsh would read as two resources without a set
KINDS = ("Mandatory", "Optional", "Serialize")


def location(element: Element, known: CibReferences) -> list[str]:
    """Return a location constraint: a node and a score, or rules."""
    require_only(element, "id", "rsc", "rsc-pattern", "node", "score", "role", "resource-discovery")
    sets = [child for child in element if child.tag == "resource_set"]
    rules = [child for child in element if child.tag != "resource_set"]
    head = ["location", word(element.get("id")), _location_subject(element, sets)]
    head += [pair(name, element.attrib[name]) for name in ("role", "resource-discovery") if name in element.attrib]
    if rules:
        require_only(element, "id", "rsc", "rsc-pattern", "role", "resource-discovery")
        return [" ".join(head), *(_rule(child, known) for child in rules)]
    return [" ".join([*head, score(element.get("score")), word(element.get("node"))])]


def _rule(element: Element, known: CibReferences) -> str:
    if element.tag != "rule":
        raise NotExpressible(element.tag)
    return rule(element, known.referenced)


def _location_subject(element: Element, sets: list[Element]) -> str:
    """Return the subject of a location constraint: a resource, a pattern, or a set of resources."""
    resource, pattern = element.get("rsc"), element.get("rsc-pattern")
    if (resource is not None) + (pattern is not None) + bool(sets) != 1:
        raise NotExpressible(element.tag)
    if sets:
        return f"{{ {' '.join(_sets(sets, 'role'))} }}"
    return word(resource) if resource is not None else f"/{word(pattern)}/"


def colocation(element: Element, _known: CibReferences) -> list[str]:
    """Return a colocation constraint."""
    require_only(element, "id", *WEIGHTS, "rsc", "rsc-role", "with-rsc", "with-rsc-role", "node-attribute")
    head = ["colocation", word(element.get("id")), weight(element)]
    attribute = pairs(element, "id", *WEIGHTS, "rsc", "rsc-role", "with-rsc", "with-rsc-role")
    if len(element):
        require_only(element, "id", *WEIGHTS, "node-attribute")
        return [" ".join([*head, *_marked_sets(element, "role"), *attribute])]
    both = [_qualified_resource(element, "rsc", "rsc-role"), _qualified_resource(element, "with-rsc", "with-rsc-role")]
    return [" ".join([*head, *both, *attribute])]


def order(element: Element, _known: CibReferences) -> list[str]:
    """Return an order constraint; newer versions of crmsh cannot express one with a score."""
    require_only(element, "id", "kind", "symmetrical", "first", "then", "first-action", "then-action")
    kind = element.get("kind")
    if kind not in (None, *KINDS):
        raise NotExpressible(kind)
    head = ["order", word(element.get("id")), *([] if kind is None else [f"{kind}:"])]
    symmetry = pairs(element, "id", "kind", "first", "then", "first-action", "then-action")
    if len(element):
        require_only(element, "id", "kind", "symmetrical")
        return [" ".join([*head, *_marked_sets(element, "action"), *symmetry])]
    both = [_qualified_resource(element, "first", "first-action"), _qualified_resource(element, "then", "then-action")]
    return [" ".join([*head, *both, *symmetry])]


def ticket(element: Element, _known: CibReferences) -> list[str]:
    """Return a ticket constraint."""
    require_only(element, "id", "ticket", "rsc", "rsc-role", "loss-policy")
    head = ["rsc_ticket", word(element.get("id")), f"{before_colon(element.get('ticket'))}:"]
    policy = pairs(element, "id", "ticket", "rsc", "rsc-role")
    if not len(element):
        return [" ".join([*head, _qualified_resource(element, "rsc", "rsc-role"), *policy])]
    require_only(element, "id", "ticket", "loss-policy")
    mark = [NOT_A_PAIR] if _count(element) == 1 else []
    return [" ".join([*head, *mark, *_sets(list(element), "role"), *policy])]


def _qualified_resource(element: Element, name: str, detail: str) -> str:
    """Return a resource, with its role or action: `c_db:Promoted`."""
    more = element.get(detail)
    return word(element.get(name)) + (f":{word(more)}" if more is not None else "")


def _count(element: Element) -> int:
    return sum(len(child) for child in element)


def _marked_sets(element: Element, detail: str) -> list[str]:
    """Return sets, marked if crmsh would read them as two resources without a set."""
    last_is_open = not _brackets(element[-1])
    if last_is_open and _count(element) == 1:
        raise NotExpressible(element.tag)
    mark = [NOT_A_PAIR] if last_is_open and _count(element) == len(("first", "then")) else []
    return [*mark, *_sets(list(element), detail)]


def _brackets(element: Element) -> tuple[str, str] | None:
    """Return the brackets around a set, None if it has none."""
    if element.get("require-all") == "false":
        return "[", "]"
    return ("(", ")") if element.get("sequential") == "false" else None


def _sets(sets: list[Element], detail: str) -> Iterator[str]:
    """Yield the sets; crmsh would read two equal neighbours without brackets as one set."""
    for before, after in pairwise(sets):
        if _brackets(before) is _brackets(after) is None and before.get(detail) == after.get(detail):
            raise NotExpressible(after.tag)
    return (_set(resource_set, detail) for resource_set in sets)


def _set(element: Element, detail: str) -> str:
    require_only(element, "id", "sequential", "require-all", detail)
    if element.tag != "resource_set" or not len(element) or not _is_expressible(element):
        raise NotExpressible(element.tag)
    names = [_name(child, element.get(detail)) for child in element]
    brackets = _brackets(element)
    if brackets is None:
        return " ".join(names)
    in_sequence = ["sequential=true"] if brackets[0] == "[" and element.get("sequential") != "false" else []
    return " ".join([brackets[0], *names, *in_sequence, brackets[1]])


def _is_expressible(element: Element) -> bool:
    """Return whether brackets can express the attributes of a set; they cannot for `0` and `1`."""
    return {element.get(name, "true") for name in ("sequential", "require-all")} <= {"true", "false"}


def _name(element: Element, detail: str | None) -> str:
    require_only(element, "id")
    require_no_children(element)
    if element.tag != "resource_ref":
        raise NotExpressible(element.tag)
    return word(element.get("id")) + (f":{word(detail)}" if detail is not None else "")


RENDERERS: dict[str, Renderer] = {
    "rsc_colocation": colocation,
    "rsc_location": location,
    "rsc_order": order,
    "rsc_ticket": ticket,
}
