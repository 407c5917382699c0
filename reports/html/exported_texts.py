"""The texts that the page gives out, for each of its incidents: the ticket, report.md and the postmortem.

They come from the functions that write the files.  Their times are marked up, so that they follow the zone of the page.
"""

from collections.abc import Callable
from functools import partial

from markupsafe import Markup, escape

from reports.content.report_data import Postmortem, Report
from reports.html.markup import word_element
from reports.markdown import ticket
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


def with_marked_times(write: Callable[[Language], str], say: Language) -> Markup:
    """Return what `write` writes in the language `say`, escaped, with an element around each time and zone."""
    marks = TimeMarks()
    pieces = marks.pieces(write(say._replace(change_word=marks.marked)))
    return Markup().join(word_element(word, text) if word else escape(visible(text)) for text, word in pieces)
