"""An audit as one self-contained page, in the style of a report."""

from functools import lru_cache, partial

from ha_report.incident.audit_result import Audit, Problem
from ha_report.incident.check_result import Level
from reports.audit import words
from reports.audit.matrix import rows_of
from reports.control_characters import encodable
from reports.html.environment import environment
from reports.html.markup import breakable, phrase, prose
from reports.html.page import asset
from reports.language import language_of
from reports.remedy_steps import RemedyStep, has_alternatives, remedy_steps

STYLES = ("page.css", "answer.css", "cards.css", "tables.css", "evidence.css", "sections.css", "audit.css")
SCRIPTS = ("page_data.js", "copy.js")


def render(audit: Audit, language: str = "en") -> str:
    """Return the text of the page."""
    say = language_of(language)

    def steps_of(problem: Problem) -> list[RemedyStep]:
        return remedy_steps(problem.fix, audit.nodes, problem.place)

    templates = environment(say=say)
    templates.filters |= {"prose": partial(prose, say=say), "phrase": partial(phrase, say=say), "breakable": breakable}
    templates.globals |= {"cached": lru_cache(maxsize=None, typed=True), "steps_of": steps_of, "words": words}
    return encodable(
        templates.get_template("audit.html.j2").render(
            audit=audit,
            language=say.code,
            levels=list(Level),
            rows=rows_of(audit),
            losses=[scenario for scenario in audit.scenarios if not scenario.resources],
            has_shells=any(has_alternatives(steps_of(problem)) for problem in (*audit.problems, *audit.accepted)),
            styles=[asset(name) for name in STYLES],
            scripts=[asset(name) for name in SCRIPTS],
        )
    )
