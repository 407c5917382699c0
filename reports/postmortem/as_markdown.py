"""Renders the postmortem as Markdown, for `postmortem.md` and the page's copy button."""

from collections.abc import Iterator

from reports.content.report_data import Postmortem, PostmortemBlock, Report
from reports.markdown.escaping import header, row
from reports.markdown.finding import prose
from reports.postmortem.plain_english import for_readers
from reports.text.language import Language, language_of


def render(report: Report, language: str = "en") -> str:
    """Return the text of postmortem.md."""
    return text_of(report.in_local_time.postmortem, language_of(language))


def text_of(postmortem: Postmortem | None, say: Language) -> str:
    """Return the Markdown for a postmortem whose times are already in the cluster's zone."""
    if postmortem is None:
        return ""
    postmortem = for_readers(postmortem, say)
    paragraphs = [f"# {prose(postmortem.title, say)}"]
    for heading, blocks in postmortem.sections:
        paragraphs += [f"## {prose(heading, say)}", *("\n".join(_lines(block, say)) for block in blocks)]
    return "\n\n".join(paragraphs) + "\n"


def _lines(block: PostmortemBlock, say: Language) -> Iterator[str]:
    rows = [[prose(cell, say) for cell in cells] for cells in block.rows]
    if block.kind == "summary":
        yield " ".join(_summary_pieces(rows))
    elif block.kind == "table":
        yield from (*header(rows[0]), *map(row, rows[1:]))
    elif block.kind == "gap":
        yield from (f"> **\\[{label}\\]** {question}" for label, question in rows)
    else:
        yield from (f"- {text}" if block.kind == "list" else text for (text,) in rows)


def _summary_pieces(rows: list[list[str]]) -> Iterator[str]:
    for number, (sentence, label, question) in enumerate(rows):
        if sentence:
            yield sentence if number else f"**{sentence}**"
        if question:
            yield f"**\\[{label}\\]** *{question}*"
