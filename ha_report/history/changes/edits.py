"""Groups the changes of the configuration into edits, and finds what an edit has replaced.

An *edit* is all that belongs to one piece of work, such as a new resource with its place in a group and its constraints.
"""

from collections.abc import Iterable, Iterator, Sequence
from xml.etree.ElementTree import Element

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.cib_tree import Element as CibElement
from ha_report.cluster.config.lookups import configurations, resource_of
from ha_report.cluster.crm_shell.syntax import one_line_statement
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.changes import ADDED, CONFIGURATION_KINDS, CONSTRAINT, DELETED, RESOURCE, SETTING, Change
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT
from ha_report.history.changes.all_changes import changes_of
from ha_report.history.changes.net_changes import net_changes
from ha_report.history.changes.revisions import saved_configurations
from ha_report.history.changes.typed_edits import typed_additions

# These ask for a stop or a move.  The plan has its own steps to end them, as it has for any other hold.
_HOLDS = ("target-role", "is-managed", "maintenance", "maintenance-mode", "standby")
_MAX_COMPANIONS = 200  # changes around an edit; more are a migration, of which the rest is not looked at
_MAX_SEARCHED_CIBS = 5
_MAX_DEPTH = 30  # elements; real ones are nested less than ten deep


@per_cluster
def configuration_edits(data: ClusterData) -> list[Change]:
    """Return the changes of the configuration in order, with those that only sudo's log shows, and without holds."""
    recorded = [each for each in changes_of(data) if each.kind in CONFIGURATION_KINDS and not each.is_unspecified]
    known = {(each.subject, each.name) for each in recorded}
    typed = [
        change
        for command in changes_of(data)
        for change in typed_additions(command)
        if (change.subject, change.name) not in known and _typed_addition_stands(data, change)
    ]
    return sorted((each for each in (*recorded, *typed) if not _is_hold(each)), key=lambda change: change.time_us)


def _is_hold(change: Change) -> bool:
    if change.kind == CONSTRAINT:
        return change.subject.startswith("cli-")
    section, _, name = change.name_text.partition(" ")
    return section != "params" and name in _HOLDS


def _typed_addition_stands(data: ClusterData, change: Change) -> bool:
    """Say whether the configuration has what a command has added; without one, whether no later command removes it."""
    name = change.after or change.subject
    configuration = next(configurations(data), None)
    if configuration and configuration.is_whole:
        if change.kind == CONSTRAINT:
            return any(constraint.id == name for constraint in configuration.constraints)
        resource = resource_of(data, change.subject)
        return resource is not None and (change.kind == RESOURCE or name in resource.children)
    later = ({*each.command_text.split()} for each in changes_of(data) if each.time_us > change.time_us)
    return not any(name in words and words & {"delete", "remove", "ungroup"} for words in later)


def names_in(change: Change) -> set[str]:
    """Return the objects that `change` concerns, with the members that a group or clone gains or loses."""
    before, after = members_around(change)
    cloned = _members_in(change.before or change.after) if change.name in ("clone", "master") else []
    return {change.subject, *change.resources, *(set(before) ^ set(after)), *cloned}


def members_around(change: Change) -> tuple[list[str], list[str]]:
    """Return the members of a group before and after `change`; none for a change of anything else."""
    if change.name == "members":
        return (change.before or "").split(), (change.after or "").split()
    if (change.kind, change.name) == (RESOURCE, "group"):
        return _members_in(change.before), _members_in(change.after)
    return [], []


def _members_in(statement: str | None) -> list[str]:
    """Return the members in a statement such as "group shop vip web meta priority=1"."""
    members = []
    for word in (statement or "").split()[2:]:
        if word in ("meta", "params") or "=" in word:
            break
        members.append(word)
    return members


def members_now(data: ClusterData, group: str) -> list[str]:
    """Return the members of `group` when the files end, as far as they are known."""
    for change in reversed(_by_subject(data).get(group, [])):
        is_complete = change.before != "" or resource_of(data, group) is None  # a typed change has only one member
        if change.name in ("members", "group") and is_complete:
            return members_around(change)[1]
    resource = resource_of(data, group)
    return list(resource.children) if resource else []


@per_cluster
def _by_subject(data: ClusterData) -> dict[str, list[Change]]:
    return grouped(configuration_edits(data), lambda change: change.subject)


def edit_around(data: ClusterData, seeds: Sequence[Change]) -> list[Change]:
    """Return the net changes of the edit to which `seeds` belong, without those that somebody has revised since.

    Another change belongs to it if it was made at the same time and concerns one of the same objects, or if it was made
    within minutes and concerns a resource that the edit adds or deletes.
    """
    nearby = [
        change
        for change in configuration_edits(data)
        if any(abs(change.time_us - seed.time_us) <= CAUSE_TO_EFFECT for seed in seeds)
    ][-_MAX_COMPANIONS:]
    edit = {change for change in nearby if change in seeds}
    while companions := {change for change in nearby if change not in edit and _belongs_to(change, edit)}:
        edit |= companions
    return [change for change in net_changes(each for each in nearby if each in edit) if _stands(data, change)]


def _belongs_to(change: Change, edit: Iterable[Change]) -> bool:
    for part in edit:
        if change.time_us == part.time_us and not names_in(change).isdisjoint(names_in(part)):
            return True
        if part.kind == RESOURCE and part.subject in names_in(change):
            return True
        is_created_for_part = (change.kind, change.effect) == (RESOURCE, ADDED) and change.time_us <= part.time_us
        if is_created_for_part and change.subject in names_in(part) - {part.subject}:
            return True
        is_deleted_after_part = (change.kind, change.effect) == (RESOURCE, DELETED) and change.time_us >= part.time_us
        if is_deleted_after_part and change.subject in names_in(part):
            return True
    return False


def _stands(data: ClusterData, change: Change) -> bool:
    """Say whether nobody has changed the same setting again, or deleted its object.  A group's members are merged."""
    for later in _by_subject(data).get(change.subject, ()):
        is_same = later.name == change.name and change.name != "members"
        if later.time_us > change.time_us and (is_same or (later.kind != SETTING and later.effect == DELETED)):
            return False
    return True


def former_element(data: ClusterData, change: Change) -> Element | None:
    """Return the resource or constraint that `change` deleted or altered; None if no saved CIB has it as it was then.

    pcs disables a resource before it deletes it. A CIB from before that is preferred.
    """
    candidates = [*_saved_elements(data, change)]
    if not candidates:
        return None
    if change.kind == CONSTRAINT:
        return next((each for each in candidates if _may_be_stated_as(each, change.before)), None)
    settings = [each for each in _by_subject(data).get(change.subject, ()) if each.kind == SETTING]
    element = candidates[0]
    if settings and not _may_be_stated_as(element, change.before):  # it has changed since that CIB
        return None
    enabled = (each for each in candidates[:2] if _without_role(each) == _without_role(element))
    return min(enabled, key=lambda each: each.find("meta_attributes/nvpair[@name='target-role']") is not None)


def _may_be_stated_as(element: Element, statement: str | None) -> bool:
    own = one_line_statement(element)
    return own is None or statement is None or own == statement


def _without_role(element: Element) -> list[object]:
    parts = (each for each in element.iter() if each.tag != "meta_attributes" and each.get("name") != "target-role")
    return [(each.tag, each.attrib) for each in parts]


def _saved_elements(data: ClusterData, change: Change) -> Iterator[Element]:
    """Yield the subject of `change` from the CIBs that were saved before it, the latest first."""
    earlier = [cib for cib in saved_configurations(data) if cib.seen_us <= change.time_us]
    for cib in reversed(earlier[-_MAX_SEARCHED_CIBS:]):
        root = data.cibs[cib.file](needs_status=False)
        sections = (each for each in root.children if each.tag == "configuration") if root else ()
        for section in sections:
            for element in _copied(section).iter():
                if element.get("id") == change.subject and element.tag.removeprefix("rsc_") == _tag_of(change):
                    yield element


def _tag_of(change: Change) -> str:
    return change.name_text.removeprefix("rsc_")


def _copied(element: CibElement, depth: int = 0) -> Element:
    copy = Element(element.tag, dict(element.attrib))
    if depth < _MAX_DEPTH:
        copy.extend([_copied(inner, depth + 1) for inner in element.children])
    return copy
