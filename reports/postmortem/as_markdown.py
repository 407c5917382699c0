"""Renders the postmortem as Markdown, for `postmortem.md` and the page's copy button."""

from collections.abc import Iterator

from ha_report.common.translation import Phrase
from reports.content.report_data import FormRow, Postmortem, Report
from reports.markdown.escaping import escaped, header, row
from reports.markdown.finding import prose
from reports.text.language import Language, language_of


def render(report: Report, language: str = "en") -> str:
    """Return the text of postmortem.md."""
    return text_of(report.in_local_time.postmortem, language_of(language))


def text_of(postmortem: Postmortem | None, say: Language) -> str:
    """Return the Markdown for a postmortem whose times are already in the cluster's zone."""
    if postmortem is None:
        return ""
    return "\n\n".join(_paragraphs(postmortem, say)) + "\n"


def _paragraphs(postmortem: Postmortem, say: Language) -> Iterator[str]:
    yield f"# {prose(postmortem.title, say)}"
    yield prose(postmortem.opening, say)
    if postmortem.form:
        yield "\n".join([*header(["", ""]), *(_form_line(each, say) for each in postmortem.form)])
        yield "## " + say("For the team to complete")
        items = [_gap(question, say) for question in postmortem.questions]
        items += (prose(proposal, say) for proposal in postmortem.proposals)
        yield "\n".join(f"- {item}" for item in items)
    if postmortem.timeline:
        yield f"## {prose(postmortem.timeline_heading, say)}"
        yield _timeline_table(postmortem, say)
    if postmortem.quotations:
        yield "## " + say("Evidence, for engineers")
    for label, words, line in postmortem.quotations:
        quoted = Phrase('"{words}"', words=words)
        text = Phrase("{label}: {text}", label=label, text=quoted) if label else quoted
        yield prose(text, say) + (f" ({escaped(line.file)}:{line.line})" if line else "")
    yield from (prose(note, say) for note in postmortem.notes)


def _timeline_table(postmortem: Postmortem, say: Language) -> str:
    rows = [[say("Time"), say("Who"), say("Event")]]
    rows += ([prose(cell, say) for cell in (event.when, event.who, event.what)] for event in postmortem.timeline)
    if not postmortem.names_actors:
        rows = [[when, what] for when, _, what in rows]
    return "\n".join([*header(rows[0]), *map(row, rows[1:])])


def _form_line(form_row: FormRow, say: Language) -> str:
    label, contents, question = form_row
    return row([prose(label, say), f"{prose(contents, say)} {_gap(question, say)}".strip()])


def _gap(question: str, say: Language) -> str:
    mark = say("To be completed")
    return f"**\\[{mark}\\]** {prose(question, say)}" if question else ""
