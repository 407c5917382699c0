"""The texts that the page gives out, for each of its incidents: the ticket, report.md, the postmortem and the findings.

They come from the functions that write the files.  Their times are marked up, so that they follow the zone of the page.
"""

from collections.abc import Callable, Iterable
from functools import cache, partial

from markupsafe import Markup, escape

from ha_report.results.finding import Finding
from ha_report.results.step import Steps
from reports.content.report_data import Postmortem, Report
from reports.html.finding_steps import PageSteps
from reports.html.markup import word_element
from reports.markdown import ticket
from reports.markdown.finding import lines_above_steps, reference_lines, step_lines
from reports.markdown.first_screen import first_screen_text
from reports.postmortem import as_markdown
from reports.text.control_characters import visible
from reports.text.language import Language
from reports.text.time_marks import TimeMarks


def exported_texts(report: Report, say: Language) -> dict[str, Markup]:
    """Return the texts of `report` by the ids of their elements; those of a further incident end with its number."""
    report = report.in_local_time
    texts = _texts_of(report, report.postmortem, say)
    for tab in report.tabs:
        of_tab = _texts_of(report.on_tab(tab), tab.postmortem, say)
        texts |= {f"{name}-{tab.entry.number}": text for name, text in of_tab.items()}
    return texts


def _texts_of(view: Report, postmortem: Postmortem | None, say: Language) -> dict[str, Markup]:
    return {
        "first-screen": with_marked_times(partial(first_screen_text, view), say),
        "markdown": with_marked_times(partial(ticket.text_of, view), say),
        "postmortem-markdown": with_marked_times(partial(as_markdown.text_of, postmortem), say),
    }


class FindingTexts:
    """Writes single findings as Markdown, to be copied.  Steps that several findings share are written once."""

    def __init__(self, steps: PageSteps, say: Language) -> None:
        self._steps, self._say = steps, say
        self._text_of_steps = cache(self._write_steps)

    def markdown_of(self, finding: Finding) -> Markup:
        """Return `finding` with its proof, steps and references."""
        view = self._steps.view_of(finding)
        sections = (
            self._text(lambda say: lines_above_steps(finding, view, say, set())),
            self._text_of_steps(view.plan_references.steps_for(finding).steps),
            self._text(partial(reference_lines, finding)),
        )
        return Markup("\n").join(filter(None, sections))

    def _write_steps(self, steps: Steps) -> Markup:
        return self._text(lambda say: step_lines(self._steps.numbered(steps), say, set()))

    def _text(self, lines: Callable[[Language], Iterable[str]]) -> Markup:
        return with_marked_times(lambda say: "\n".join(lines(say)), self._say)


def with_marked_times(write: Callable[[Language], str], say: Language) -> Markup:
    """Return what `write` writes in the language `say`, escaped, with an element around each time and zone."""
    marks = TimeMarks()
    pieces = marks.pieces(write(say._replace(change_word=marks.marked)))
    return Markup().join(word_element(word, text) if word else escape(visible(text)) for text, word in pieces)
