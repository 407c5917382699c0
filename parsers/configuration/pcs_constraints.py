"""Reads the constraints that pcs prints, in both the old format (up to 0.11.2) and the new one.

    Resource: r_ip
      Enabled on: node01 (score:100) (id:l_ip)              0.9; from 0.10 on the node has a line of its own
    start r_ip then start r_app (kind:Mandatory) (id:o_all)
    resource 'r_ip' prefers node 'node01' with score 100 (id: l_ip)                from 0.11.3 on
    start resource 'r_ip' then start resource 'r_app' (id: o_all)
      kind=Mandatory

Sources: pcs 0.9.169, 0.10.8 and 0.11.1 constraint.py, rule_definition.py; 0.12.3 pcs/cli/constraint/output/.
"""

import re
from dataclasses import dataclass, field

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.model.configuration import Constraint
from ha_report.incident.model.core import Source
from parsers.configuration.builder import full_score
from parsers.configuration.pcs_syntax import PcsLine, pairs

_NOTE = lazy_compile(r"\((?P<name>[a-z-]+): ?(?P<value>[^()]*)\)")
_QUOTED = lazy_compile(r"'([^']*)'")
_PREFERS = lazy_compile(r"(?P<verb>prefers|avoids) node '(?P<node>[^']*)' with score (?P<score>\S+)")
_NODE = lazy_compile(r"(?:(?:En|Dis)abled on: |Node: )(?P<node>[^\s(]+) \(score:")
_LABEL = lazy_compile(r"(?:Enabled|Disabled) on:")
_CONSTRAINT = lazy_compile(r"Constraint(?: \([^()]*\))?: (?P<id>\S+)(?P<more>.*)")
_SUBJECT = lazy_compile(r"Resource(?P<pattern> pattern)?:(?: (?P<name>\S+))?")
_PLAIN = {
    "colocation": lazy_compile(r"(?P<first>\S+) with (?P<then>\S+)(?: \(|$)"),
    "order": lazy_compile(r"(?:\S+ )?(?P<first>\S+) then (?:[a-z_]+ (?=[^\s(]))?(?P<then>\S+)(?: \(|$)"),
    "ticket": lazy_compile(r"(?:[A-Z][a-z]+ )?(?P<first>[^\s=]+)(?= \S+=| \()"),
}
_SCORE_OPTIONS = ("score", "kind", "score-attribute")
_SUBHEADINGS = ("Resource Sets:", "Rules:", "Lifetime:", "Resource Set:")


@dataclass
class _Draft:
    """A constraint under construction."""

    line: PcsLine
    source: Source
    id: str | None = None
    score: str | None = None
    node: str | None = None
    resources: list[str] = field(default_factory=list)
    words: list[str] = field(default_factory=list)
    expressions: list[str] = field(default_factory=list)
    in_part: bool = False  # the current line is about a set or the lifetime of the constraint, not about all of it

    def build(self, kind: str) -> Constraint:
        """Return the constraint; its node may follow from a rule that compares only the name."""
        match [expression.split() for expression in self.expressions]:
            case [["#uname", "eq", node]]:
                self.node = node
        return Constraint(
            self.id, kind, self.score, " ".join(self.words), tuple(self.resources), self.node, self.source
        )


@dataclass
class ConstraintSection:
    """The lines below a heading such as "Location Constraints:"."""

    kind: str
    file: str
    constraints: list[Constraint] = field(default_factory=list)
    _draft: _Draft | None = None
    _subject: PcsLine | None = None  # "Resource: r_ip", of the older wording
    _label: str = ""  # "Enabled on:"

    def close(self) -> list[Constraint]:
        """Return the constraints."""
        self._finish()
        return self.constraints

    def take(self, line: PcsLine) -> bool:
        """Read a line; return whether it is known."""
        if self._draft is not None and line.indent > self._draft.line.indent:
            return self._read_detail(self._draft, line)
        self._finish()
        if self.kind == "location" and self._read_older_location(line):
            return True
        return line.text in _SUBHEADINGS or self._begin(line)

    def _finish(self) -> None:
        if self._draft is not None:
            self.constraints.append(self._draft.build(self.kind))
        self._draft = None

    def _open(self, line: PcsLine, resources: list[str], *words: str) -> _Draft:
        notes = {found["name"]: found["value"].strip() for found in _NOTE.finditer(line.text)}
        score = full_score(notes.get("score") or notes.get("kind"))
        source = Source(self.file, line.number)
        self._draft = _Draft(line, source, notes.get("id"), score, resources=resources, words=[*words, line.text])
        return self._draft

    def _read_older_location(self, line: PcsLine) -> bool:
        """Read a line of a location constraint in the older wording."""
        if found := _SUBJECT.fullmatch(line.text):
            self._subject = line
        elif _LABEL.fullmatch(line.text):
            self._label = line.text
        elif self._subject is None:
            return False
        elif found := _NODE.match(line.text):
            self._open(line, self._subject_ids(), self._subject.text, self._label).node = found["node"]
        elif found := _CONSTRAINT.fullmatch(line.text):
            self._open(line, self._subject_ids(), self._subject.text).id = found["id"]
        else:
            return False
        return True

    def _subject_ids(self) -> list[str]:
        """Return the resource in the line above; nothing for a pattern."""
        found = _SUBJECT.fullmatch(self._subject.text) if self._subject else None
        return [found["name"]] if found and found["name"] and not found["pattern"] else []

    def _begin(self, line: PcsLine) -> bool:
        """Read the first line of a constraint."""
        if line.text.startswith("Set Constraint:"):
            self._open(line, []).id = line.text.partition(":")[2].strip() or None
        elif line.text.startswith("set "):
            self._begin_sets(line)
        elif "resource '" in line.text or "resource pattern '" in line.text:
            self._begin_new_format(line)
        elif self.kind in _PLAIN and (found := _PLAIN[self.kind].match(line.text)):
            self._open(line, [name for name in found.groups() if name])
        else:
            return False
        return True

    def _begin_sets(self, line: PcsLine) -> None:
        """Read `set A B sequential=true (id:..) setoptions score=INFINITY (id:..)`."""
        sets, _, options = line.text.partition(" setoptions ")
        bare = re.sub(r"\([^()]*\)", "", sets).split()
        draft = self._open(line, [word for word in bare if word != "set" and "=" not in word])
        for name, value in pairs(_NOTE.sub("", options)):
            if name in _SCORE_OPTIONS:
                draft.score = full_score(value)

    def _begin_new_format(self, line: PcsLine) -> None:
        """Read a constraint in the later wording."""
        found = _PREFERS.search(line.text)
        quoted = _QUOTED.findall(line.text[: found.start()] if found else line.text)
        resources = [] if "resource pattern '" in line.text else quoted[: 1 if self.kind == "ticket" else 2]
        draft = self._open(line, resources)
        if found:
            draft.node = found["node"]
            draft.score = full_score(("-" if found["verb"] == "avoids" else "") + found["score"])

    def _read_detail(self, draft: _Draft, line: PcsLine) -> bool:
        """Read a line below the first line of a constraint."""
        draft.words.append(line.text)
        if line.text.startswith(("Resource Set:", "Lifetime:")):
            draft.in_part = True
        elif line.text.startswith("Resources:"):
            draft.resources += _QUOTED.findall(line.text)
        elif line.text.startswith("Expression:"):
            draft.expressions.append(_NOTE.sub("", line.text.partition(":")[2]).strip())
        elif not draft.in_part:
            for name, value in pairs(_NOTE.sub("", line.text)):
                if name in _SCORE_OPTIONS:
                    draft.score = full_score(value)
        return True
