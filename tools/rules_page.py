"""Writes docs/reference/rules.md from the rows of rules and symptoms: `make docs`."""
# ruff: noqa: INP001 - a script, no package

import sys
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from ha_report.commands.rules import TRIED, agents_of, capitalized, rule_details
from ha_report.diagnosis.engine import rules
from ha_report.diagnosis.rule_summaries import generic_text, summary
from ha_report.knowledge.base import daemon_symptoms, symptoms
from ha_report.knowledge.model import PACEMAKER_DAEMONS, Symptom
from ha_report.knowledge.toml_files import rule_texts
from ha_report.knowledge.tried_cures import tried_cures

PAGE = Path(__file__).resolve().parents[1] / "docs/reference/rules.md"
HEAD = """# Rules

What ha-report can find, with an example of each. `ha-report rules RULE` also says what a rule looks at. `make docs` writes
this page from the rules in `ha_report/diagnosis/` and the symptoms in `ha_report/knowledge/`: change these, not this page.

A finding is **certain** if its evidence proves it, **likely** if everything known agrees with it, and **possible** if it is the first
thing to check; a report tags that as "unconfirmed". Each failure has one cause: the finding with the highest confidence stays, and `unexplained` is the last resort.
Consequences of a failure are part of its finding.

A cure is **tried** if it has brought a broken resource back with the real agent, in the trials of `tests/cures/`. The others
were written from the agents' sources.
"""

SYMPTOMS = """# Symptoms

Messages of agents that explain a failed operation, and messages of cluster daemons that explain an outage. The finding then has the
title, cause and remedy of the symptom, and `report.json` its name as `symptom`. Words in capitals stand for names from the log or the
configuration. `ha-report rules SYMPTOM` shows its messages, cause and remedy. They are listed by who reports them.
"""


def page() -> str:
    """Return the text of docs/reference/rules.md."""
    parts = [HEAD]
    for rule in sorted(rules(), key=lambda row: row.id):
        more = f"\n\n{rule_details(rule)}" if rule_details(rule) else ""
        more += f"\n\n{TRIED}" if rule.id in tried_cures() else ""
        example = rule_texts()[rule.id]["example"]
        parts.append(f"## {rule.id}\n\n{capitalized(summary(rule))}.{more}\n\n```text\n{example}\n```\n")
    return "\n".join([*parts, SYMPTOMS, *symptom_sections()])


def symptom_sections() -> Iterator[str]:
    """Yield a list of symptoms for each set of agents or programs."""
    by_reporters = defaultdict(list)
    for row in sorted((*symptoms(), *daemon_symptoms()), key=lambda row: row.id):
        by_reporters[reporters_of(row)].append(row)
    for reporters in sorted(by_reporters, key=str.lower):
        yield f"**{reporters}**\n\n" + "".join(map(line, by_reporters[reporters]))


def reporters_of(row: Symptom) -> str:
    """Return the agents or programs of `row`, with Pacemaker's daemons as one."""
    return agents_of(row).replace(", ".join(PACEMAKER_DAEMONS), "Pacemaker's daemons").replace("*", "\\*")


def line(row: Symptom) -> str:
    """Return the list item for the symptom `row`."""
    tried = " (cure tried)" if row.id in tried_cures() else ""
    return f"- `{row.id}`: {capitalized(generic_text(row.title))}{tried}\n"


if __name__ == "__main__":
    PAGE.write_text(page())
