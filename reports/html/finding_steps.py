"""The steps beside a folded finding: links to those of the plan, or else its advice."""

from collections.abc import Sequence
from functools import cache
from typing import NamedTuple

from ha_report.results.finding import Finding
from reports.content.report_data import Report
from reports.findings.remedy_steps import RemedyStep, numbered
from reports.html.panels import Panel


class StepLink(NamedTuple):
    """A step where the page shows it."""

    panel: str  # its key
    number: int  # within that panel
    sentence: str


class PageSteps:
    """Looks up a finding in the plan of its own incident, if the page has that, and otherwise in that of the answer."""

    def __init__(self, report: Report, panels: Sequence[Panel]) -> None:
        self._report, self._panels = report, panels
        self._views = {each.number: panel.view for panel in reversed(panels) for each in panel.block.findings}
        self.numbered = cache(numbered)  # several panels may have the same steps

    def view_of(self, finding: Finding) -> Report:
        """Return the report with the answer that tells `finding`."""
        return self._views.get(finding.number, self._report)

    def advice_of(self, finding: Finding) -> list[RemedyStep]:
        """Return the steps of `finding`, unless the plan deals with it in the panels."""
        steps = self.view_of(finding).plan_references.steps_for(finding)
        return [] if self.links_of(finding) else numbered(steps.steps)

    def links_of(self, finding: Finding) -> list[StepLink]:
        """Return the plan's steps for `finding`, each in the first panel that has it.

        There are no links if the panels lack a restoring step, as they do for a service that has no panel.
        """
        answer = self.view_of(finding).answer
        panels = [panel for panel in self._panels if panel.view.answer.plan == answer.plan]
        links = []
        for number in self.view_of(finding).plan_references.steps_for(finding).numbers:
            step = answer.plan[number - 1]
            if panel := next((each for each in panels if step in each.block.steps), None):
                links.append(StepLink(panel.key, panel.block.steps.index(step) + 1, step.sentence))
            elif step.restores:
                return []
        return links
