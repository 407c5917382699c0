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

from ha_report.cluster.model.configuration import Constraint
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from parsers.configuration.builder import normalised_score
from parsers.configuration.pcs_syntax import PcsLine, pairs

_ANNOTATION = lazy_compile(r"\((?P<name>[a-z-]+): ?(?P<value>[^()]*)\)")
_QUOTED = lazy_compile(r"'([^']*)'")
_PREFERS = lazy_compile(r"(?P<verb>prefers|avoids) node '(?P<node>[^']*)' with score (?P<score>\S+)")
_NODE = lazy_compile(r"(?:(?:En|Dis)abled on: |Node: )(?P<node>[^\s(]+) \(score:")
_LABEL = lazy_compile(r"(?:Enabled|Disabled) on:")
_CONSTRAINT = lazy_compile(r"Constraint(?: \([^()]*\))?: (?P<id>\S+)(?P<more>.*)")
_SUBJECT = lazy_compile(r"Resource(?P<pattern> pattern)?:(?: (?P<name>\S+))?")
_OLD_FORMAT_BY_KIND = {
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
    in_subsection: bool = (
        False  # the current line is about a set or the lifetime of the constraint, not about all of it
    )

    def build(self, kind: str) -> Constraint:
        """Return the constraint; its node may follow from a rule that compares only the name."""
        match [expression.split() for expression in self.expressions]:
            case [["#uname", "eq", node]]:
                self.node = node
        return Constraint(
            self.id,
            kind,
            self.score,
            text=" ".join(self.words),
            resources=tuple(self.resources),
            node=self.node,
            source=self.source,
        )


@dataclass
class ConstraintSection:
    """The lines below a heading such as "Location Constraints:"."""

    kind: str
    file: str
    constraints: list[Constraint] = field(default_factory=list)
    _draft: _Draft | None = None
    _subject: PcsLine | None = None  # "Resource: r_ip", of the old format
    _label: str = ""  # "Enabled on:"

    def close(self) -> list[Constraint]:
        """Return the constraints."""
        self._finish_draft()
        return self.constraints

    def take(self, line: PcsLine) -> bool:
        """Read a line; return whether it is known."""
        if self._draft is not None and line.indent > self._draft.line.indent:
            return self._read_detail(self._draft, line)
        self._finish_draft()
        if self.kind == "location" and self._read_old_format_location(line):
            return True
        return line.text in _SUBHEADINGS or self._read_first_line(line)

    def _finish_draft(self) -> None:
        if self._draft is not None:
            self.constraints.append(self._draft.build(self.kind))
        self._draft = None

    def _start_draft(self, line: PcsLine, resources: list[str], *words: str) -> _Draft:
        annotations = {match["name"]: match["value"].strip() for match in _ANNOTATION.finditer(line.text)}
        score = normalised_score(annotations.get("score") or annotations.get("kind"))
        source = Source(self.file, line.number)
        self._draft = _Draft(line, source, annotations.get("id"), score, resources=resources, words=[*words, line.text])
        return self._draft

    def _read_old_format_location(self, line: PcsLine) -> bool:
        """Read a line of a location constraint in the old format."""
        if match := _SUBJECT.fullmatch(line.text):
            self._subject = line
        elif _LABEL.fullmatch(line.text):
            self._label = line.text
        elif self._subject is None:
            return False
        elif match := _NODE.match(line.text):
            self._start_draft(line, self._subject_ids(), self._subject.text, self._label).node = match["node"]
        elif match := _CONSTRAINT.fullmatch(line.text):
            self._start_draft(line, self._subject_ids(), self._subject.text).id = match["id"]
        else:
            return False
        return True

    def _subject_ids(self) -> list[str]:
        """Return the resource in the line above; nothing for a pattern."""
        match = _SUBJECT.fullmatch(self._subject.text) if self._subject else None
        if match and match["name"] and not match["pattern"]:
            return [match["name"]]
        return []

    def _read_first_line(self, line: PcsLine) -> bool:
        """Read the first line of a constraint."""
        if line.text.startswith("Set Constraint:"):
            self._start_draft(line, []).id = line.text.partition(":")[2].strip() or None
        elif line.text.startswith("set "):
            self._begin_sets(line)
        elif "resource '" in line.text or "resource pattern '" in line.text:
            self._begin_new_format(line)
        elif self.kind in _OLD_FORMAT_BY_KIND and (match := _OLD_FORMAT_BY_KIND[self.kind].match(line.text)):
            self._start_draft(line, [name for name in match.groups() if name])
        else:
            return False
        return True

    def _begin_sets(self, line: PcsLine) -> None:
        """Read `set A B sequential=true (id:..) setoptions score=INFINITY (id:..)`."""
        sets, _, options = line.text.partition(" setoptions ")
        bare = re.sub(r"\([^()]*\)", "", sets).split()
        draft = self._start_draft(line, [word for word in bare if word != "set" and "=" not in word])
        for name, value in pairs(_ANNOTATION.sub("", options)):
            if name in _SCORE_OPTIONS:
                draft.score = normalised_score(value)

    def _begin_new_format(self, line: PcsLine) -> None:
        """Read a constraint in the new format."""
        match = _PREFERS.search(line.text)
        subject = line.text[: match.start()] if match else line.text
        quoted = _QUOTED.findall(subject)
        if "resource pattern '" in line.text:
            resources = []
        else:
            resource_count = 1 if self.kind == "ticket" else 2
            resources = quoted[:resource_count]
        draft = self._start_draft(line, resources)
        if match:
            draft.node = match["node"]
            sign = "-" if match["verb"] == "avoids" else ""
            draft.score = normalised_score(sign + match["score"])

    def _read_detail(self, draft: _Draft, line: PcsLine) -> bool:
        """Read a line below the first line of a constraint."""
        draft.words.append(line.text)
        if line.text.startswith(("Resource Set:", "Lifetime:")):
            draft.in_subsection = True
        elif line.text.startswith("Resources:"):
            draft.resources += _QUOTED.findall(line.text)
        elif line.text.startswith("Expression:"):
            draft.expressions.append(_ANNOTATION.sub("", line.text.partition(":")[2]).strip())
        elif not draft.in_subsection:
            for name, value in pairs(_ANNOTATION.sub("", line.text)):
                if name in _SCORE_OPTIONS:
                    draft.score = normalised_score(value)
        return True
