"""Keeps a possibly incomplete XML tree of the configuration, and finds the changes made by a diff or a later CIB.

Users think in *objects*: a resource, a node, a constraint or a set of properties. A *view* of an object flattens its
XML into named values, such as "meta target-role": "Stopped". Changes are found by comparing the views before and after
an edit, or the views in two CIBs. The *subject* is the object's name; cluster-wide settings have an empty one.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple
from xml.etree.ElementTree import Element

from ha_report.cluster.config.cib_tree import Element as CibElement
from ha_report.cluster.crm_shell.syntax import OBJECT_SECTIONS, SETTING_KEYWORDS, one_line_statement
from ha_report.cluster.crm_shell.words import RESOURCES
from ha_report.cluster.model.changes import (
    ADDED,
    CHANGED,
    CONSTRAINT,
    DELETED,
    OBJECT,
    RESOURCE,
    SETTING,
    Change,
    quoted,
    values_differ,
)
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.changes.cib_diffs import CREATE, DELETE, MOVE, SET, Edit, Path

_Key = tuple[str, str | None]  # tag and id
_RESOURCE_TAGS = frozenset({*RESOURCES, "template"})
_CONSTRAINT_KEYWORDS = {"rsc_location": "location", "rsc_colocation": "colocation", "rsc_order": "order", "rsc_ticket": "rsc_ticket"}  # fmt: skip
_SET_KEYWORDS = {"instance_attributes": "params", "meta_attributes": "meta", "utilization": "utilization"}
_OBJECT_SECTIONS = frozenset({*OBJECT_SECTIONS, "fencing-topology"})
_IDENTIFYING_ATTRIBUTES = ("name", "uname", "role", "rsc", "with-rsc", "first", "then")  # attributes that never change
# How crmsh, pcs and Pacemaker's tools name a setting after its set.
_CONVENTIONAL_ID = lazy_compile(
    r"(?P<set>cib-bootstrap-options|(?P<owner>.+?)-(?P<tag>(?:meta|instance)_attributes))-.+"
)
_MAX_DEPTH = 30  # elements; real ones are nested less than ten deep


class _Value(NamedTuple):
    text: str | None  # None: it is set, to an unknown value
    element: Element


class _ObjectView(NamedTuple):
    """The values of a resource, node, constraint or property set at one moment."""

    element: Element
    kind: str
    subject: str
    values: dict[str, _Value]  # by name; "" is the whole statement of an object that has no settings


class Tree:
    """The elements of a configuration.  An element that is known only from the path in a diff is "partial".

    A diff can mention an element that no CIB has shown. Its other attributes and children are then unknown.
    """

    def __init__(self, later: Tree | None = None) -> None:
        """Start empty.  The tree `later` supplies the names and paths of elements for which a diff has only the id."""
        self.is_whole = False
        self._later_tree = later
        self._root = Element("configuration")
        self._elements: dict[_Key, Element] = {}
        self._parents: dict[Element, Element] = {}
        self._sources: dict[Element, Source] = {}
        self._partial: set[Element] = set()

    @classmethod
    def of(cls, cib: CibElement, file: str) -> Tree:
        """Return the whole configuration of a CIB."""
        tree = cls()
        tree.is_whole = True
        sections = (section for part in cib.children if part.tag == "configuration" for section in part.children)
        pending = [(tree._root, section, 0) for section in sections]
        for parent, element, depth in pending:
            copy = Element(element.tag, dict(element.attrib))
            tree._attach(parent, copy, Source(file, element.line))
            pending += [(copy, child, depth + 1) for child in element.children if depth < _MAX_DEPTH]
        return tree

    @property
    def has_resources(self) -> bool:
        """Whether the configuration has any resource."""
        return self._root.find("resources/*") is not None

    def changes_until(self, later: Tree) -> Iterator[Change]:
        """Yield the changes from this configuration to `later`, without times."""
        old, new = self._objects(self._root), later._objects(later._root)
        for key in old | new:
            if key in old and key in new and self._content(old[key]) == later._content(new[key]):
                continue
            old_view = self._view(old[key]) if key in old else None
            new_view = later._view(new[key]) if key in new else None
            for change, element in _differences(old_view, new_view):
                source = later._sources.get(element) or self._sources.get(element)
                yield change._replace(sources=(source,) if source else ())

    def apply(self, edits: Sequence[Edit], orders: Mapping[str, Sequence[str]]) -> Iterator[Change]:
        """Apply the `edits` of one diff, and yield the resulting changes, without times.

        A diff does not say where in a group it adds a member.  `orders` has the members of groups as they were later.
        """
        old: dict[_Key, _ObjectView | None] = {}
        lines: dict[_Key, Source] = {}
        edits = [edit for edit in edits if edit.action != MOVE]
        for edit in edits:
            self._learn_earlier_state(edit)
        for edit in edits:
            for key, view in self._apply_edit(edit).items():
                old.setdefault(key, view)
                lines.setdefault(key, edit.source)
        for name, order in orders.items():
            self._sort_members(name, order)
        for key, view in old.items():
            now = self._elements.get(key)
            if view and view.element in self._partial and now not in (None, view.element):
                continue  # it has moved into a group or clone, and what it was before is not known
            new_view = None if now is None else self._view(now)
            for change, element in _differences(view, new_view):
                cites_first_line = change.effect == DELETED or change.kind != SETTING
                source = lines[key] if cites_first_line else self._sources.get(element, lines[key])
                yield change._replace(sources=(source,))

    def members_of(self, name: str) -> list[str]:
        """Return the ids of a group's members, in order."""
        group = self._elements.get(("group", name))
        return [] if group is None else [member.get("id", "") for member in group.iterfind("primitive")]

    def _sort_members(self, name: str, order: Sequence[str]) -> None:
        group, places = self._elements.get(("group", name)), {member: place for place, member in enumerate(order)}
        if group is not None and places.keys() >= {*self.members_of(name)}:
            group[:] = sorted(group, key=lambda child: places.get(child.get("id", ""), -1))

    def _learn_earlier_state(self, edit: Edit) -> None:
        """Add what `edit` shows of the configuration before the diff, which would otherwise be reported as added.

        An element whose attributes are set was already there.  An id never changes, so an edit that even sets the id
        restates all attributes, as a push of the whole CIB can: the new values are the old ones, too.  A logged name
        replaces one that was guessed from the id.
        """
        if edit.action != SET or not edit.path or len(edit.path) > _MAX_DEPTH:
            return
        target = self._get_or_create(edit.path)
        if target in self._partial:
            restated = edit.element.attrib if "id" in edit.old else {}
            target.attrib = restated | target.attrib | _old_values(edit) | _names_in(edit.element)

    def _apply_edit(self, edit: Edit) -> dict[_Key, _ObjectView | None]:
        """Apply `edit`, and return the previous state of each object that is touched.

        The previous state is a view, or None for an object that the edit creates.
        """
        existing = self._elements.get(_key(edit.element))
        path = edit.path if edit.path is not None else self._path_of(edit.element)
        if path is None or len(path) > _MAX_DEPTH:
            return {}
        is_new = edit.action == CREATE and (edit.path is not None or existing is None)
        target = self._get_or_create(path[:-1] if is_new and edit.path is None else path)
        if is_new:
            return self._create(target, edit)
        if edit.action == DELETE:
            return self._delete(target, edit)
        # The edit sets attributes.  Put in the old values that the diff gives, so that the view before is complete.
        target.attrib |= _old_values(edit)
        if target in self._partial:
            target.attrib |= _names_in(edit.element)
        before = self._owner_view(target)
        # An attribute with an old value and no new one was removed.
        kept = {name: value for name, value in target.attrib.items() if name not in edit.old}
        if edit.old.keys() <= edit.element.attrib.keys():
            kept = target.attrib
        target.attrib = kept | edit.element.attrib
        self._sources[target] = edit.source
        return before

    def _create(self, parent: Element, edit: Edit) -> dict[_Key, _ObjectView | None]:
        """Add the element of `edit` below `parent`, replacing any with that id; return the objects' old views."""
        before = self._owner_view(parent)
        if (existing := self._elements.get(_key(edit.element))) is not None:
            if existing in self._ancestors(parent):  # only a damaged log puts an element into itself
                return {}
            before = self._views(existing) | self._owner_view(existing) | before
            self._detach(existing)
        self._attach(parent, edit.element, edit.source)
        return dict.fromkeys(self._views(edit.element)) | before

    def _delete(self, target: Element, edit: Edit) -> dict[_Key, _ObjectView | None]:
        """Remove `target`, as `edit` says, and return the old views of the objects that are touched."""
        if target in self._partial and edit.element.tag:  # the log has what was deleted
            parent = self._parents[target]
            self._detach(target)
            self._attach(parent, target := edit.element, edit.source)
        before = self._owner_view(self._parents[target]) | self._views(target)
        self._detach(target)
        return before

    def _attach(self, parent: Element, element: Element, source: Source | None) -> None:
        """Append `element` to `parent`, and index the element and all descendants as coming from the line `source`."""
        parent.append(element)
        self._parents[element] = parent
        for inner in element.iter():
            if _is_unique(_key(inner)):
                self._elements[_key(inner)] = inner
            self._parents |= dict.fromkeys(inner, inner)
            if source:
                self._sources[inner] = source

    def _detach(self, element: Element) -> None:
        self._parents[element][:] = (child for child in self._parents[element] if child is not element)
        for inner in element.iter():
            if self._elements.get(_key(inner)) is inner:
                del self._elements[_key(inner)]

    def _get_or_create(self, path: Path) -> Element:
        """Return the element at `path`, adding any unknown element on the way as a partial one."""
        parent = self._root
        for tag, name in path:
            siblings = (child for child in parent if _key(child) == (tag, name))
            element = self._elements.get((tag, name)) if _is_unique((tag, name)) else next(siblings, None)
            if element is None:
                element = Element(tag, self._identifying_attributes(tag, name, parent))
                self._attach(parent, element, None)
                self._partial.add(element)
            parent = element
        return parent

    def _identifying_attributes(self, tag: str, name: str | None, parent: Element) -> dict[str, str]:
        """Return the attributes that name an element of which a diff has only the id."""
        if name is None:
            return {}
        later = self._later_tree._elements.get((tag, name)) if self._later_tree else None  # noqa: SLF001 - the same class
        if later is not None:
            return {"id": name} | {key: value for key, value in later.attrib.items() if key in _IDENTIFYING_ATTRIBUTES}
        if tag == "nvpair":
            return {"id": name, "name": name.removeprefix(f"{parent.get('id')}-")}
        return {"id": name}

    def _path_of(self, element: Element) -> Path | None:
        """Return the path of `element`, which was logged without parents."""
        for tree in (self, self._later_tree):
            if tree is not None and (existing := tree._elements.get(_key(element))) is not None:  # noqa: SLF001 - as above
                return tuple(map(_key, reversed([*tree._ancestors(existing)])))  # noqa: SLF001 - as above
        return _guess_path(element)

    def _ancestors(self, element: Element) -> Iterator[Element]:
        """Yield `element` itself and then the ancestors, nearest first, without the root."""
        while element in self._parents:
            yield element
            element = self._parents[element]

    def _owner_view(self, element: Element) -> dict[_Key, _ObjectView | None]:
        """Return the view of the object that `element` is or belongs to, by key; empty if there is no such object."""
        owner = next(filter(self._is_object, self._ancestors(element)), None)
        return {} if owner is None else {_key(owner): self._view(owner)}

    def _views(self, top: Element) -> dict[_Key, _ObjectView | None]:
        return {key: self._view(element) for key, element in self._objects(top).items()}

    def _objects(self, top: Element) -> dict[_Key, Element]:
        return {_key(element): element for element in top.iter() if self._is_object(element)}

    def _content(self, element: Element) -> object:
        """Return everything that the view of `element` is made from, which is much quicker to compare than the view."""
        parts = [(inner.tag, inner.items(), len(inner)) for inner in element.iter()]
        return self._parents[element].tag, element in self._partial, parts

    def _is_object(self, element: Element) -> bool:
        section = self._parents.get(element, self._root).tag
        return (
            element.tag in _RESOURCE_TAGS or section in _OBJECT_SECTIONS or (section, element.tag) in SETTING_KEYWORDS
        )

    def _view(self, element: Element) -> _ObjectView:
        """Return the named values of the object `element`.

        A property set, a resource and a node have one value for each setting. Any other object, such as a constraint,
        has a single value: its whole statement.
        """
        name = element.get("id", "")
        if keyword := SETTING_KEYWORDS.get((self._parents[element].tag, element.tag)):
            return _ObjectView(element, SETTING, "", dict(_set_values(element, keyword)))
        if element.tag in _RESOURCE_TAGS:
            return _ObjectView(
                element, RESOURCE, name, dict(_resource_values(element, is_partial=element in self._partial))
            )
        if element.tag == "node":
            pairs = (
                _set_values(part, "utilization" if part.tag == "utilization" else "attributes") for part in element
            )
            return _ObjectView(
                element, OBJECT, element.get("uname") or name, dict(pair for part in pairs for pair in part)
            )
        is_complete = element not in self._partial
        is_named_only = not is_complete and all(
            inner.attrib.keys() <= {"id", *_IDENTIFYING_ATTRIBUTES} for inner in element.iter()
        )
        text = None if is_named_only else _statement(element, is_complete=is_complete)
        kind = CONSTRAINT if element.tag in _CONSTRAINT_KEYWORDS else OBJECT
        return _ObjectView(element, kind, name, {"": _Value(text, element)})


def _key(element: Element) -> _Key:
    return element.tag, element.get("id")


def _old_values(edit: Edit) -> dict[str, str]:
    return {name: value for name, value in edit.old.items() if value is not None}


def _names_in(element: Element) -> dict[str, str]:
    return {name: element.attrib[name] for name in ("name", "uname") if element.get(name)}


def _is_unique(key: _Key) -> bool:
    """Say whether only one element can have `key`; a reference repeats the id of the target."""
    return key[1] is not None and key[0] not in ("resource_ref", "obj_ref", "role")


def _guess_path(element: Element) -> Path | None:
    """Return where `element` must be, by the tag or by the ids that the usual tools give settings; else None."""
    if element.tag in _RESOURCE_TAGS or element.tag in _CONSTRAINT_KEYWORDS:
        section = "resources" if element.tag in _RESOURCE_TAGS else "constraints"
        return (section, None), _key(element)
    match = _CONVENTIONAL_ID.fullmatch(element.get("id", "")) if element.tag == "nvpair" else None
    if match and match["owner"]:
        return ("resources", None), ("primitive", match["owner"]), (match["tag"], match["set"]), _key(element)
    if not match:
        return None
    return ("crm_config", None), ("cluster_property_set", match["set"]), _key(element)


def _set_values(attribute_set: Element, keyword: str) -> Iterator[tuple[str, _Value]]:
    """Yield the settings of a set; of two with one name, the first counts."""
    for pair in reversed([*attribute_set.iter("nvpair")]):
        yield f"{keyword} {pair.get('name') or pair.get('id-ref') or pair.get('id')}", _Value(pair.get("value"), pair)


def _resource_values(resource: Element, *, is_partial: bool) -> Iterator[tuple[str, _Value]]:
    """Yield (name, value) for the agent, group members, settings and operations of `resource`.

    The names follow the crm shell: "params ip", "meta target-role", "op monitor role=Promoted".
    """
    if agent := ":".join(resource.attrib[name] for name in ("class", "provider", "type") if name in resource.attrib):
        yield "agent", _Value(agent, resource)
    if resource.tag == "group" and not is_partial:
        yield "members", _Value(" ".join(inner.get("id", "") for inner in resource.iterfind("primitive")), resource)
    for part in reversed(resource):
        if part.tag in _SET_KEYWORDS:
            yield from _set_values(part, _SET_KEYWORDS[part.tag])
    names: set[str] = set()
    for operation in resource.iterfind("operations/op"):
        name = f"op {operation.get('name') or operation.get('id')}"
        if operation.get("role"):
            name += f" role={operation.get('role')}"
        if name in names:
            name += f" id={operation.get('id')}"
        names.add(name)
        yield name, _Value(_format_attributes(operation, "name", "role") or None, operation)


def _format_attributes(element: Element, *excluded: str) -> str:
    """Return the attributes of `element` and all descendants as "name=value", sorted by name."""
    values = {name: value for name, value in element.attrib.items() if name not in excluded}
    for inner in element.iterfind(".//*"):
        if inner.tag == "nvpair":
            values[inner.get("name", "")] = inner.get("value", "")
        else:
            values |= inner.attrib
    return " ".join(f"{name}={quoted(value)}" for name, value in sorted(values.items()) if name != "id")


def _statement(element: Element, *, is_complete: bool = True) -> str:
    """Return `element` as one line: in the crm shell's syntax if complete, else as a list of attributes."""
    keyword = _CONSTRAINT_KEYWORDS.get(element.tag, element.tag)
    return (
        is_complete and one_line_statement(element)
    ) or f"{keyword} {element.get('id')} {_format_attributes(element)}".strip()


def _differences(old: _ObjectView | None, new: _ObjectView | None) -> Iterator[tuple[Change, Element]]:
    """Yield each change of an object from the view `old` to the view `new`, with the XML element concerned.

    A view is None if the object did not exist. An object that was added or deleted is one change, with its whole
    statement. Otherwise, and always for a property set, each value that differs is a change: "params ip" from 10.0.0.1
    to 10.0.0.2. The times are left at 0 for the caller to fill in.
    """
    view = new or old
    if view is None:
        return
    resources = _resources_in(view)
    object_change = Change(
        0, view.kind, CHANGED, view.subject, _CONSTRAINT_KEYWORDS.get(view.element.tag, view.element.tag)
    )
    if view.kind != SETTING and not (old and new):
        text = view.values[""].text if "" in view.values else one_line_statement(view.element)
        if new:
            change = object_change._replace(effect=ADDED, after=text)
        else:
            change = object_change._replace(effect=DELETED, before=text)
        yield change._replace(resources=resources), view.element
        return
    before = old.values if old else {}
    after = new.values if new else {}
    for name in before | after:
        was, now = (values[name].text if name in values else None for values in (before, after))
        if values_differ(was, now) or name not in after:
            effect = CHANGED if name in before else ADDED
            if name not in after:
                effect = DELETED
            change = object_change._replace(kind=SETTING, effect=effect, name=name) if name else object_change
            yield change._replace(before=was, after=now, resources=resources), (after.get(name) or before[name]).element


def _resources_in(view: _ObjectView) -> tuple[str, ...]:
    """Return the resources that `view` concerns: the resource itself, or all that a constraint names."""
    if view.kind != CONSTRAINT:
        return (view.subject,) if view.kind == RESOURCE else ()
    named = [view.element.get(name) for name in ("rsc", "with-rsc", "first", "then")]
    return tuple(filter(None, [*named, *(inner.get("id") for inner in view.element.iter("resource_ref"))]))
