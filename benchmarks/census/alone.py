"""Cuts a wave's bundle down to one resource, so that any version of ha-report shows it as the only failure.

The other resources leave the cluster's files, and their lines leave the logs.  What was collected on the nodes' files,
and the harmless errors, stay.
"""

import bz2
import re
from collections.abc import Iterable, Iterator
from xml.etree import ElementTree as ET

from benchmarks.census.stored import Case, Files, Truth

_TEXTS = re.compile(r"pacemaker\.log|(crm_\w+|pcs_\w+|sudo|jobs)\.txt")
_ENTRY = re.compile(r"(?m)^.*\n(?: .*\n)*")  # with its further lines
_SPEAKER = re.compile(r"(?m)^(?:\d\S+|\w+ +\d+ [\d:]+) node\d+ (?P<tag>[^\s\[]+)\[(?P<pid>\d+)\]:")
_STATUS_HEADING = re.compile(r"(?m)^(?=. \S+\.service\b|==> |\$ )")
_FURTHER_XML = re.compile(r"info: \+\+ {2,}<")
_NAMING_ATTRIBUTES = ("id", "rsc", "op_key", "name")
_ON_ALL_SERVICES = ("pacemaker", "systemd", "sudo")  # tags of the programs that log about others


def tags_of(files: Files, unit: str) -> set[str]:
    """Return the tags that `systemctl status` shows for a unit, except that of systemd."""
    tags = {unit}
    for name, content in files.items():
        if name.endswith("/service_logs.txt"):
            for block in _STATUS_HEADING.split(content.decode(errors="replace")):
                if block[2:].startswith(f"{unit}.service"):
                    tags.update(line["tag"] for line in _SPEAKER.finditer(block))
    return tags - {"systemd"}


def alone(files: Files, truth: Truth, case: Case) -> Files:
    """Return the files without the resources of the other cases."""
    others = _Others(files, truth, case)
    return {path: others.removed_from(path, content) for path, content in files.items()}


def _any_word(words: Iterable[str]) -> re.Pattern[str]:
    choices = "|".join(map(re.escape, sorted(words))) or "(?!)"
    return re.compile(rf"(?<![A-Za-z0-9])(?:{choices})(?![A-Za-z0-9])")


class _Others:
    """Recognises what belongs to the other resources of a wave."""

    def __init__(self, files: Files, truth: Truth, case: Case) -> None:
        primitives = ET.fromstring(files["node01/cib.xml"]).iter("primitive")
        units = {each.attrib["id"]: each.attrib["type"] for each in primitives if each.get("class") != "stonith"}
        del units[case.resource]
        self.case = case
        self.cases = [other for other in truth.failures + truth.survived if other != case]
        self.names = _any_word({*units, *units.values(), *(other.helper for other in self.cases if other.helper)})
        self.own_names = _any_word([f"{case.unit}.service", f"systemd:{case.unit}"])
        self.resources = _any_word(units)
        self.tags = {tag for unit in units.values() for tag in tags_of(files, unit)} - tags_of(files, case.unit)

    def removed_from(self, path: str, content: bytes) -> bytes:
        node, _, name = path.partition("/")
        if name.endswith(".xml"):
            return self._xml(content)
        if name.endswith(".bz2"):
            return bz2.compress(self._xml(bz2.decompress(content)), 1)
        text = content.decode(errors="surrogateescape")
        if name == "journal.log":
            kept = [entry for entry in _ENTRY.findall(text) if not self._has_entry(entry, node)]
        elif name == "service_logs.txt":
            kept = [block for block in _STATUS_HEADING.split(text) if not self._has_status(block)]
        elif _TEXTS.fullmatch(name):
            kept = list(self._remaining_lines(text, node))
        else:
            return content
        return "".join(kept).encode(errors="surrogateescape")

    def _xml(self, content: bytes) -> bytes:
        root = ET.fromstring(content)
        for parent in list(root.iter()):
            for child in list(parent):
                if any(self.resources.search(child.get(key, "")) for key in _NAMING_ATTRIBUTES):
                    parent.remove(child)
        return ET.tostring(root, encoding="unicode").encode()

    def _has_status(self, block: str) -> bool:
        return bool(self.names.match(block, 2)) and not self.own_names.match(block, 2)

    def _has_process(self, pid: int, node: str) -> bool:
        return any(pid in other.processes.get(node, ()) for other in self.cases)

    def _is_named(self, line: str, node: str) -> bool:
        targets = line.partition("/kill ")[2].split()
        if any(word.isdigit() and self._has_process(int(word), node) for word in targets):
            return True
        return bool(self.names.search(line)) and not self.own_names.search(line)

    def _has_entry(self, entry: str, node: str) -> bool:
        speaker = _SPEAKER.match(entry)
        if speaker is None or int(speaker["pid"]) in self.case.processes.get(node, ()):
            return False
        if speaker["tag"].startswith(_ON_ALL_SERVICES):
            return self._is_named(entry, node)
        return speaker["tag"] in self.tags or self._has_process(int(speaker["pid"]), node)

    def _remaining_lines(self, text: str, node: str) -> Iterator[str]:
        """Yield the lines that name no other resource, and do not continue one that does."""
        is_theirs, depth = False, 0
        for line in text.splitlines(keepends=True):
            indent = len(line) - len(line.lstrip(" \t"))
            if not (is_theirs and (indent > depth or _FURTHER_XML.search(line))):
                is_theirs, depth = self._is_named(line, node), indent
            if not is_theirs:
                yield line
