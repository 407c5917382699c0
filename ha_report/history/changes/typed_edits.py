"""The resources, group members and constraints that sudo's log alone shows to have been added.

Only commands whose inverse follows from their own words are read. `pcs resource group add` may take a resource out of
another group, and `pcs constraint location` may replace a constraint, so neither says what was there before.

Sources: pcs(8) and crm(8); order_add() and colocation_add() in pcs/constraint.py, for the ids that pcs chooses.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from ha_report.cluster.model.changes import ADDED, CHANGED, COMMAND, CONSTRAINT, RESOURCE, SETTING, Change
from ha_report.common.safe_regex import lazy_compile

_ID = lazy_compile(r"[A-Za-z_][\w.-]*")
_OPTIONS_WITHOUT_EFFECT = ("-f", "--simulate", "--help", "-h")  # pcs then edits a file, or nothing


def typed_additions(command: Change) -> list[Change]:
    """Return what the sudo `command` has added, if no other record tells."""
    if command.kind != COMMAND and not command.is_unspecified:
        return []
    words = command.command_text.split()
    if any(word in _OPTIONS_WITHOUT_EFFECT for word in words):
        return []
    return [change for change in _additions(command, words) if _ID.fullmatch(change.subject)]


def _additions(command: Change, words: Sequence[str]) -> Iterator[Change]:
    match words:
        case ["pcs", "resource", "create", name, *options]:
            yield _added(command, RESOURCE, "primitive", name, name)
            following = dict(pairwise(options))
            if group := following.get("--group") or following.get("group"):
                yield _joined(command, group, name)
        case ["crm", "configure", "primitive", name, _, *_]:
            yield _added(command, RESOURCE, "primitive", name, name)
        case ["crm", "configure", "modgroup", group, "add", name, *_]:
            yield _joined(command, group, name)
        case ["crm", "configure", "location" | "colocation" | "order" as kind, name, *terms]:
            resources = (term.partition(":")[0] for term in terms if not term.endswith(":"))
            yield _added(command, CONSTRAINT, kind, name, *filter(_ID.fullmatch, resources))
        case ["pcs", "constraint", *terms]:
            yield from _constraint_of_pcs(command, terms)


def _constraint_of_pcs(command: Change, terms: Sequence[str]) -> Iterator[Change]:
    match [term for term in terms if term != "start"]:
        case ["order", first, "then", then]:
            yield _added(command, CONSTRAINT, "order", f"order-{first}-{then}-mandatory", first, then)
        case ["colocation", "add", resource, "with", primary, *scores] if _is_one_score(scores):
            score = scores[0].removeprefix("score=") if scores else "INFINITY"
            name = f"colocation-{resource}-{primary}-{score}"
            yield _added(command, CONSTRAINT, "colocation", name, resource, primary)


def _is_one_score(words: Sequence[str]) -> bool:
    return len(words) <= 1 and all("=" not in word.removeprefix("score=") for word in words)


def _added(command: Change, kind: str, tag: str, name: str, *resources: str) -> Change:
    return command._replace(kind=kind, effect=ADDED, subject=name, name=tag, resources=resources)


def _joined(command: Change, group: str, member: str) -> Change:
    """Return the change of `group`, without its other members, which are not known."""
    return command._replace(
        kind=SETTING, effect=CHANGED, subject=group, name="members", before="", after=member, resources=(group,)
    )
