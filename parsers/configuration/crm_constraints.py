"""Reads constraints in the crm shell's configuration language.

    location l_ip r_ip 100: node02
    location l_state c_state rule $role=Master 50: #uname eq node01
    colocation c_all inf: r_app ( r_ip1 r_ip2 )
    order o_all Mandatory: r_ip:start r_app:start symmetrical=false
    rsc_ticket t_all ticket-A: r_app:Master loss-policy=stop

Source: crmsh's parse.py (ConstraintParser, ResourceSet).
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.model.configuration import Constraint
from ha_report.cluster.model.core import Source
from parsers.configuration.builder import normalised_score, without_role
from parsers.configuration.crm_syntax import CrmStatement, Word, rule_end

_KINDS = {"collocation": "colocation", "rsc_ticket": "ticket"}  # where the keyword is not the kind

_NOT_A_RESOURCE = ("", "_rsc_set_")


class _Rule(NamedTuple):
    """A rule of a location constraint."""

    score: str | None  # None: it is in another rule, to which this one refers
    expression: list[str]


def constraint(statement: CrmStatement, words: Sequence[Word], source: Source) -> Constraint:
    """Return the constraint in a statement; `words` are those after its keyword, at least one."""
    kind = _KINDS.get(statement.keyword, statement.keyword)
    if kind == "location":
        return _location_constraint(statement, words, source)
    has_score = len(words) > 1 and _is_score(words[1])
    score = normalised_score(words[1].text[:-1]) if has_score and kind != "ticket" else None
    first_resource = 2 if has_score else 1
    resources = _resource_ids(words[first_resource:])
    return Constraint(
        id=words[0].text, kind=kind, score=score, text=statement.text, resources=resources, node=None, source=source
    )


def _location_constraint(statement: CrmStatement, words: Sequence[Word], source: Source) -> Constraint:
    rest = words[1:]
    end = next(
        (index for index, word in enumerate(rest) if word.pair or _is_score(word) or word.text == "rule"), len(rest)
    )
    subject, rest = rest[:end], rest[end:]
    resources = () if subject and subject[0].text.startswith("/") else _resource_ids(subject)
    rules = list(_rules(rest))
    scores = {rule.score for rule in rules} if rules else {_first_score(rest)}
    score = scores.pop() if len(scores) == 1 else None
    node = _only_node(rules) if rules else _node_after_score(rest)
    return Constraint(
        id=words[0].text,
        kind="location",
        score=score,
        text=statement.text,
        resources=resources,
        node=node,
        source=source,
    )


def _is_score(word: Word) -> bool:
    return word.text.endswith(":") and word.pair is None


def _resource_ids(words: Sequence[Word]) -> tuple[str, ...]:
    """Return the ids of the resources in the words, without roles, actions, brackets and options."""
    bare = [without_role(word.text.strip("()[]{}")) for word in words if word.pair is None]
    return tuple(text for text in bare if text not in _NOT_A_RESOURCE)


def _first_score(words: Sequence[Word]) -> str | None:
    return next((normalised_score(word.text[:-1]) for word in words if _is_score(word)), None)


def _node_after_score(words: Sequence[Word]) -> str | None:
    score = next((index for index, word in enumerate(words) if _is_score(word)), len(words))
    return words[score + 1].text if score + 1 < len(words) else None


def _rules(words: Sequence[Word]) -> Iterator[_Rule]:
    position = 0
    while position < len(words):
        if words[position].text.lower() == "rule":
            end = rule_end(words, position + 1)
            yield _parse_rule(words[position + 1 : end])
            position = end
        else:
            position += 1


def _parse_rule(words: Sequence[Word]) -> _Rule:
    """Return a rule; without a score it has INFINITY."""
    is_reference = any(word.pair and word.pair[0] == "$id-ref" for word in words)
    expression = [word.text for word in words if not word.text.startswith(("$", "role=")) and not _is_score(word)]
    if is_reference:
        return _Rule(None, expression)
    return _Rule(_first_score(words) or "INFINITY", expression)


def _only_node(rules: Sequence[_Rule]) -> str | None:
    """Return the node if the only rule is `#uname eq NODE`; otherwise None."""
    match [rule.expression for rule in rules]:
        case [["#uname", "eq", node]]:
            return node
        case _:
            return None
