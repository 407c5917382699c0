"""Constraints in the crm shell's syntax: `colocation c1 inf: ( r_a r_b ) r_ip`.

A set of resources is in parentheses if it is not sequential, in brackets if not all of
them are required.  Sources: https://crmsh.github.io/man/#topics.Features.Resourcesets, and what crmsh 4.4 prints.
"""

from collections.abc import Iterator
from itertools import pairwise
from xml.etree.ElementTree import Element

from ha_report.cluster.crm_shell.resources import CibReferences, Renderer
from ha_report.cluster.crm_shell.rules import SCORE_ATTRIBUTES, render_rule, render_score_or_attribute
from ha_report.cluster.crm_shell.words import (
    NotExpressible,
    bare_word,
    render_attributes,
    render_pair,
    render_score,
    require_no_children,
    require_only,
    word_without_colon,
)

SET_MARKER = "_rsc_set_"  # marks a set that crmsh would read as two resources without a set
ORDER_KINDS = ("Mandatory", "Optional", "Serialize")


def render_location(element: Element, references: CibReferences) -> list[str]:
    """Return a location constraint: a node and a score, or rules."""
    require_only(element, "id", "rsc", "rsc-pattern", "node", "score", "role", "resource-discovery")
    sets = [child for child in element if child.tag == "resource_set"]
    rules = [child for child in element if child.tag != "resource_set"]
    head = ["location", bare_word(element.get("id")), _location_subject(element, sets)]
    head += [
        render_pair(name, element.attrib[name]) for name in ("role", "resource-discovery") if name in element.attrib
    ]
    if rules:
        require_only(element, "id", "rsc", "rsc-pattern", "role", "resource-discovery")
        return [" ".join(head), *(_render_child_rule(child, references) for child in rules)]
    return [" ".join([*head, render_score(element.get("score")), bare_word(element.get("node"))])]


def _render_child_rule(element: Element, references: CibReferences) -> str:
    if element.tag != "rule":
        raise NotExpressible(element.tag)
    return render_rule(element, references.referenced)


def _location_subject(element: Element, sets: list[Element]) -> str:
    """Return the subject of a location constraint: a resource, a pattern, or a set of resources."""
    resource, pattern = element.get("rsc"), element.get("rsc-pattern")
    if (resource is not None) + (pattern is not None) + bool(sets) != 1:
        raise NotExpressible(element.tag)
    if sets:
        return f"{{ {' '.join(_render_sets(sets, 'role'))} }}"
    return bare_word(resource) if resource is not None else f"/{bare_word(pattern)}/"


def render_colocation(element: Element, _references: CibReferences) -> list[str]:
    """Return a colocation constraint."""
    require_only(element, "id", *SCORE_ATTRIBUTES, "rsc", "rsc-role", "with-rsc", "with-rsc-role", "node-attribute")
    head = ["colocation", bare_word(element.get("id")), render_score_or_attribute(element)]
    attribute = render_attributes(element, "id", *SCORE_ATTRIBUTES, "rsc", "rsc-role", "with-rsc", "with-rsc-role")
    if len(element):
        require_only(element, "id", *SCORE_ATTRIBUTES, "node-attribute")
        return [" ".join([*head, *_marked_sets(element, "role"), *attribute])]
    resources = [
        _qualified_resource(element, "rsc", "rsc-role"),
        _qualified_resource(element, "with-rsc", "with-rsc-role"),
    ]
    return [" ".join([*head, *resources, *attribute])]


def render_order(element: Element, _references: CibReferences) -> list[str]:
    """Return an order constraint; newer versions of crmsh cannot express one with a score."""
    require_only(element, "id", "kind", "symmetrical", "first", "then", "first-action", "then-action")
    kind = element.get("kind")
    if kind not in (None, *ORDER_KINDS):
        raise NotExpressible(kind)
    head = ["order", bare_word(element.get("id"))]
    if kind is not None:
        head.append(f"{kind}:")
    symmetry = render_attributes(element, "id", "kind", "first", "then", "first-action", "then-action")
    if len(element):
        require_only(element, "id", "kind", "symmetrical")
        return [" ".join([*head, *_marked_sets(element, "action"), *symmetry])]
    resources = [
        _qualified_resource(element, "first", "first-action"),
        _qualified_resource(element, "then", "then-action"),
    ]
    return [" ".join([*head, *resources, *symmetry])]


def render_ticket(element: Element, _references: CibReferences) -> list[str]:
    """Return a ticket constraint."""
    require_only(element, "id", "ticket", "rsc", "rsc-role", "loss-policy")
    head = ["rsc_ticket", bare_word(element.get("id")), f"{word_without_colon(element.get('ticket'))}:"]
    policy = render_attributes(element, "id", "ticket", "rsc", "rsc-role")
    if not len(element):
        return [" ".join([*head, _qualified_resource(element, "rsc", "rsc-role"), *policy])]
    require_only(element, "id", "ticket", "loss-policy")
    mark = [SET_MARKER] if _resource_count(element) == 1 else []
    return [" ".join([*head, *mark, *_render_sets(list(element), "role"), *policy])]


def _qualified_resource(element: Element, name: str, qualifier: str) -> str:
    """Return a resource, with its role or action: `c_db:Promoted`."""
    return _qualified(element.get(name), element.get(qualifier))


def _qualified(resource: str | None, role_or_action: str | None) -> str:
    if role_or_action is None:
        return bare_word(resource)
    return f"{bare_word(resource)}:{bare_word(role_or_action)}"


def _resource_count(element: Element) -> int:
    return sum(len(child) for child in element)


def _marked_sets(element: Element, qualifier: str) -> list[str]:
    """Return sets, marked if crmsh would read them as two resources without a set."""
    last_has_no_brackets = not _brackets(element[-1])
    if last_has_no_brackets and _resource_count(element) == 1:
        raise NotExpressible(element.tag)
    mark = [SET_MARKER] if last_has_no_brackets and _resource_count(element) == len(("first", "then")) else []
    return [*mark, *_render_sets(list(element), qualifier)]


def _brackets(element: Element) -> tuple[str, str] | None:
    """Return the brackets around a set, None if it has none."""
    if element.get("require-all") == "false":
        return "[", "]"
    return ("(", ")") if element.get("sequential") == "false" else None


def _render_sets(sets: list[Element], qualifier: str) -> Iterator[str]:
    """Yield the sets; crmsh would read two equal neighbours without brackets as one set."""
    for before, after in pairwise(sets):
        if _brackets(before) is _brackets(after) is None and before.get(qualifier) == after.get(qualifier):
            raise NotExpressible(after.tag)
    return (_render_set(resource_set, qualifier) for resource_set in sets)


def _render_set(element: Element, qualifier: str) -> str:
    require_only(element, "id", "sequential", "require-all", qualifier)
    if element.tag != "resource_set" or not len(element) or not _is_expressible(element):
        raise NotExpressible(element.tag)
    names = [_render_resource_ref(child, element.get(qualifier)) for child in element]
    brackets = _brackets(element)
    if brackets is None:
        return " ".join(names)
    in_sequence = ["sequential=true"] if brackets[0] == "[" and element.get("sequential") != "false" else []
    return " ".join([brackets[0], *names, *in_sequence, brackets[1]])


def _is_expressible(element: Element) -> bool:
    """Return whether brackets can express the attributes of a set; they cannot for `0` and `1`."""
    return {element.get(name, "true") for name in ("sequential", "require-all")} <= {"true", "false"}


def _render_resource_ref(element: Element, qualifier: str | None) -> str:
    require_only(element, "id")
    require_no_children(element)
    if element.tag != "resource_ref":
        raise NotExpressible(element.tag)
    return _qualified(element.get("id"), qualifier)


RENDERERS: dict[str, Renderer] = {
    "rsc_colocation": render_colocation,
    "rsc_location": render_location,
    "rsc_order": render_order,
    "rsc_ticket": render_ticket,
}
