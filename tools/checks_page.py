"""Writes docs/reference/checks.md from the texts of the checks: `make docs`."""
# ruff: noqa: INP001 - a script, no package

import re
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from ha_report.diagnosis.checks.run import SUBJECTS
from ha_report.knowledge.checks import CheckText, check_texts

PAGE = Path(__file__).resolve().parents[1] / "docs/reference/checks.md"
HEAD = """# Checks

What `ha-report audit` checks. A report on an incident shows the checks that bear on it, as findings of the rule
`risky-configuration`. `make docs` writes this page from `ha_report/knowledge/data/checks/`.

| level | meaning |
|---|---|
| will fail | The files prove that a failover fails. Where they do not, as when another spare node is left, the same fault is "at risk". |
| at risk | A failover can fail, or lose data. |
| advice | A better setting is known. A vendor's fixed number is never more than advice, and applies only on its platform. |

The tables give the highest level of each fault. Words in capitals stand for names and values from the files.
"""


def page() -> str:
    """Return the text of docs/reference/checks.md."""
    parts = [HEAD]
    for checks in map(check_texts, SUBJECTS):
        rows = "".join(line(name, text) for name, text in checks.items())
        topic = next(iter(checks.values())).topic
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
