"""Finds the rules in the modules below `rules/`."""

from functools import cache
from importlib import import_module
from pathlib import Path

from ha_report.diagnosis.rule_definition import Rule
from ha_report.results.claim import Depth


@cache
def all_rules() -> tuple[Rule, ...]:
    """Return the rules by id.  The earlier rule wins a tie, so general rules and advice come last."""
    files = sorted(Path(__file__).with_name("rules").glob("*/[a-z]*.py"))
    modules = (import_module(f"ha_report.diagnosis.rules.{file.parent.name}.{file.stem}") for file in files)
    declared = (value for module in modules for value in vars(module).values() if isinstance(value, Rule))
    return tuple(sorted(dict.fromkeys(declared), key=lambda rule: (rule.depth is Depth.ADVICE, rule.general, rule.id)))
