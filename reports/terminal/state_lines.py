"""Renders the state of the cluster for a terminal."""

from collections.abc import Iterator, Sequence

from ha_report.common.sentence_case import capitalised
from ha_report.common.translation import Phrase
from reports.summary.answer_data import StateLine
from reports.summary.summary_data import Summary
from reports.terminal.style import Terminal

_STYLES = {"bad": "error", "data": "error", "doubtful": "warning", "good": "notice"}


def state_lines(report: Summary, terminal: Terminal, *, is_whole: bool = False) -> Iterator[str]:
    """Yield the worst news first, then the counts with their time and its caveats, and then what is over or intended.

    Unless it `is_whole`, the state above a trouble has no count of resources and no passed checks, and good news shares a line with the counts.
    """
    answer = report.answer
    news = [line for line in answer.news if is_whole or not line.is_of_other_incident]
    is_short = not is_whole and (answer.headline.finding is not None or answer.incident is not None)
    figures = [line for line in report.state_lines if line.kind in ("plain", "source") and not line.label]
    figures = [line for line in figures if not (is_short and line.counts_resources)]
    present = [line for line in news if line.kind != "plain"]
    for line in report.state_lines:
        if line.comes_first:
            yield from terminal.wrapped(line.full_text, "", "  ", "warning")
    yield from _short_lines(present, figures, terminal) if is_short else _whole_lines(present, figures, terminal)
    for line in report.state_lines:
        if line.kind == "caveat" and not line.comes_first:
            yield from terminal.wrapped(capitalised(line.full_text), style="soft")
    for line in news:
        if line.kind == "plain" and not (is_short and line.brief_text):
            yield from terminal.wrapped(line.full_text if is_whole else line.brief_text or line.full_text, "", "  ")


def _whole_lines(news: Sequence[StateLine], figures: Sequence[StateLine], terminal: Terminal) -> Iterator[str]:
    """Yield a line for each piece of news.  Good news is green only if there is no other."""
    for line in news:
        is_mixed_news = line.kind == "good" and news[0].kind != "good"
        yield from terminal.wrapped(line.full_text, "", "  ", None if is_mixed_news else _STYLES[line.kind])
    yield from terminal.wrapped(capitalised(_joined(figures)), style="soft")


def _short_lines(news: Sequence[StateLine], figures: Sequence[StateLine], terminal: Terminal) -> Iterator[str]:
    good = news[-1] if news and news[-1].kind == "good" else None
    if good is None or (good.basis and not good.brief_basis):
        yield from _whole_lines(news, figures, terminal)
        return
    lead, worse = good.short_text, news[:-1]
    if good.basis and len(worse) == 1 and worse[0].clause:
        yield from terminal.wrapped(Phrase("{good}, but {bad}", good=lead, bad=worse[0].clause), "", "  ", "warning")
        lead, worse = "", []
    yield from _whole_lines(worse, (), terminal)
    counts = capitalised(_joined(figures))
    is_time_alone = [line.kind for line in figures] == ["source"]
    first = [Phrase.joined([lead, _joined(figures)], ", ")] if lead and is_time_alone else [lead, counts]
    lines = terminal.wrapped(_as_sentences(*first, good.brief_basis), "", "  ")
    if lead and len(lines) > 1:
        lines = [
            *terminal.wrapped(_as_sentences(lead, good.brief_basis), "", "  "),
            *terminal.wrapped(counts, style="soft"),
        ]
    yield from lines


def _joined(figures: Sequence[StateLine]) -> str:
    return Phrase.joined((line.full_text for line in figures), ", ")


def _as_sentences(*texts: str | None) -> str:
    *earlier, last = filter(None, texts)
    return Phrase.joined([*(Phrase("{sentence}.", sentence=each) for each in earlier), last])
