"""Reads the collection results in manifest.json of ha-report's bundles (bundle-files.md), and cut.json."""

import json
from collections.abc import Mapping, Sequence
from typing import Any

from ha_report.cluster.model.configuration import CollectedNode, MachineFacts
from ha_report.cluster.model.core import Source
from ha_report.files.cut_record import parse_cut


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return each node's clock offset and timed-out commands; no facts if the manifest is damaged."""
    text = "\n".join(lines)
    if cut := parse_cut(text):
        return MachineFacts(log_cuts=(cut,))
    try:
        nodes = json.loads(text)["nodes"]
        return MachineFacts(nodes=tuple(_node(node, lines, file) for node in nodes))
    except ValueError, LookupError, TypeError, AttributeError, RecursionError:
        return MachineFacts()


def _node(node: Mapping[str, Any], lines: Sequence[str], file: str) -> CollectedNode:
    name, offset = str(node["name"]), node.get("clock_offset_s")
    unanswered = tuple(str(item["name"]) for item in node.get("items", ()) if item.get("status") == "timed-out")
    line = next((number for number, text in enumerate(lines, start=1) if f'"name": "{name}"' in text), 1)
    offset_s = float(offset) if isinstance(offset, (int, float)) else None
    return CollectedNode(name, offset_s, unanswered, Source(file, line))
