"""Writes docs/reference/checks.md from the texts of the checks: `make docs`."""
# ruff: noqa: INP001 - a script, no package

import re
import sys
from collections import defaultdict
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from ha_report.diagnosis.checks.run import SUBJECTS
from ha_report.knowledge.checks import CheckText, check_texts

PAGE = Path(__file__).resolve().parents[1] / "docs/reference/checks.md"
HEAD = """# Checks

This page lists what `ha-report audit` checks. If a failed check is relevant to an incident, the report on that incident
shows it too, as a finding of the rule `risky-configuration`.

| level | meaning |
|---|---|
| will fail | The files prove that a failover would fail. If another node could still take over, the same fault is only "at risk". |
| at risk | A failover can fail, or lose data. |
| advice | A better setting is known. A value that a vendor recommends is only advice, and is checked only on that vendor's platform. |

The tables give the highest level that each fault can have. Words in capitals stand for names and values from your cluster.
A spare node is any node that could take a resource over.
"""


def page() -> str:
    """Return the text of docs/reference/checks.md."""
    rows_by_topic: defaultdict[str, str] = defaultdict(str)
    for checks in map(check_texts, SUBJECTS):
        for name, text in checks.items():
            rows_by_topic[text.topic] += line(name, text)
    parts = [HEAD]
    for topic, rows in rows_by_topic.items():
        parts.append(f"## {topic}\n\n| check | expects | finds | sources |\n|---|---|---|---|\n{rows}")
    return "\n".join(parts)


def line(name: str, text: CheckText) -> str:
    """Return the row of the table for a check."""
    faults = dict.fromkeys(f"**{fault.level}**: {in_capitals(fault.sentence)}" for fault in text.faults.values())
    return f"| `{name}` | {text.title} | {'<br>'.join(faults)} | {'<br>'.join(text.sources)} |\n"


def in_capitals(sentence: str) -> str:
    """Return a sentence with the names in braces as words in capitals."""
    return re.sub(r"\{(\w+)[^}]*\}", lambda found: found[1].upper(), sentence)


if __name__ == "__main__":
    PAGE.write_text(page())
