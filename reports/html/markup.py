"""Small pieces of HTML for texts of logs and rules: escaped, with control characters made visible.

Times are <time> elements, which hold the instant for the scripts of the page.
"""

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from datetime import date, datetime
from functools import lru_cache

from markupsafe import Markup, escape

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import TimeWord, instant
from ha_report.common.translation import separator_before, with_words
from reports.content.report_data import MergedEvent
from reports.text.control_characters import visible
from reports.text.formatting import ZoneWord, clock_text, iso_time, message_text
from reports.text.language import ENGLISH, Language

# Replaces a time while the sentence is translated and escaped; no log has these private characters (Unicode, 23.5).
_TIME_PLACEHOLDER = lazy_compile("\ue000(\\d{1,6})\ue001")
_MINUTE_OF_CLOCK = lazy_compile(r":\d\d:")
_OPTION = lazy_compile(r"(?<= )--?[A-Za-z]{1,15}")
_CARRIAGE_RETURN = Markup('<samp class="cr"><samp>␍</samp></samp>')


def number_html(value: int) -> Markup:
    """Return a number with a comma between its thousands; a dash for 0."""
    return escape(f"{value:,}") if value else Markup('<span class="soft none">–</span>')


def time_element(time: datetime | None, day: date | None) -> str:
    """Return a time for readers, in an element that holds it for scripts."""
    if time is None:
        return clock_text(time, day)
    return Markup(f'<time datetime="{iso_time(time)}">{clock_text(time, day)}</time>')  # noqa: S704 -- only digits and signs


def prose(text: str | None, say: Language = ENGLISH) -> Markup:
    """Return sentences, their `quoted` words as code; parts without a translation are marked as English."""
    if not text:
        return Markup()
    return with_time_elements(text, lambda marked: translated_markup(marked, say, with_code))


def phrase(text: str, say: Language = ENGLISH) -> Markup:
    """Return a sentence; parts without a translation are marked as English."""
    return with_time_elements(text, lambda marked: translated_markup(marked, say, _legible))


def _legible(text: str) -> Markup:
    r"""Return a text escaped.  Many fonts lack the symbol of a carriage return, so the style sheet draws it as \r."""
    html = escape(visible(text))
    return html.replace("␍", _CARRIAGE_RETURN) if "␍" in text else html


def translated_markup(text: str, say: Language, markup: Callable[[str], Markup]) -> Markup:
    """Return a text translated and passed through `markup`; untranslated parts get lang="en"."""
    if say.code == ENGLISH.code:
        return markup(str(text))
    html = Markup()
    for piece in say.pieces(text):
        part = markup(piece.text)
        if not piece.known:
            part = Markup('<span lang="en">{}</span>').format(part)
        html += separator_before(html, piece) + part
    return html


def with_code(text: str) -> Markup:
    """Return a text with its `quoted` words as code."""
    if "`" not in text:
        return _legible(text)
    parts = re.split(r"`([^`\n]+)`", text)
    return Markup("").join(
        Markup("<code>{}</code>").format(_legible(part)) if number % 2 else _legible(part)
        for number, part in enumerate(parts)
    )


def message_html(text: str) -> Markup:
    """Return a log message; the technical details that Pacemaker appends after "|" are grey."""
    shown = message_text(text)
    details = text.lstrip()[len(shown) :]
    if not details.strip():
        return escape(visible(shown))
    return Markup(f'{escape(visible(shown))}<span class="soft">{escape(visible(details))}</span>')  # noqa: S704 -- escaped


@lru_cache(maxsize=1024)
def breakable(text: str | None) -> Markup:
    """Return a path or a host name that may break after a folder, or after a part of the domain."""
    if not text:
        return Markup()
    shown = visible(text)
    break_point = "(?<=/)" if "/" in shown else r"(?<=\.)"
    parts = re.split(break_point, shown)
    return Markup("<wbr>".join(escape(part) for part in parts))  # noqa: S704 -- each part is escaped


def unbroken(command: str) -> Markup:
    """Return a command marked up so that browsers wrap it between words or after a folder, and not at a hyphen."""
    return Markup(" ").join(map(_unbroken_word, visible(command).split(" ")))


def _unbroken_word(word: str) -> str:
    if "/" not in word and "-" not in word:
        return word
    return Markup('<span class="word">{}</span>').format(breakable(word) if "/" in word else word)


def whole_options(sentence: Markup) -> Markup:
    """Return a sentence marked up so that browsers do not wrap the options of a command at their hyphens."""
    return Markup(_OPTION.sub(r'<span class="nowrap">\g<0></span>', str(sentence)))  # noqa: S704 -- it is escaped already


@lru_cache(maxsize=4096)  # one line is often shown in the context of several others
def highlight_words(text: str, words: tuple[str, ...]) -> Markup:
    """Return a text with `words` in <mark>."""
    if not any(word in text for word in words):
        return _legible(text)
    parts = [_legible(part) for part in _any_of_pattern(words).split(text)]
    parts[1::2] = [Markup(f"<mark>{part}</mark>") for part in parts[1::2]]  # noqa: S704 -- escaped above
    return Markup("".join(parts))  # noqa: S704 -- as above


@lru_cache(maxsize=64)
def _any_of_pattern(words: tuple[str, ...]) -> re.Pattern[str]:
    """Return a regex that matches any of `words`, plus any word characters that follow."""
    return re.compile("(" + "|".join(rf"{re.escape(word)}\w*" for word in words) + ")")


def with_time_elements(text: str, markup: Callable[[str], Markup]) -> Markup:
    """Return `markup(text)` with an element around each time, and around the name of its zone."""
    if isinstance(text, str) and not (_MINUTE_OF_CLOCK.search(text) or isinstance(text, ZoneWord)):
        return markup(text)
    words: list[str] = []

    def placeholder(word: str) -> str:
        if not isinstance(word, (TimeWord, ZoneWord)):
            return word
        words.append(word)
        return f"\ue000{len(words) - 1}\ue001"

    def element(match: re.Match[str]) -> str:
        number = int(match[1])
        return word_element(words[number], words[number]) if number < len(words) else match[0]

    marked = markup(with_words(text, placeholder))
    if not words:
        return marked
    return Markup(_TIME_PLACEHOLDER.sub(element, marked))  # noqa: S704 -- escaped by `markup`


def word_element(word: str, text: str) -> Markup:
    """Return `text`, which shows the time or zone `word`, in the element by which the scripts find it."""
    if isinstance(word, TimeWord):
        return Markup('<time datetime="{}">{}</time>').format(iso_time(instant(word.time_us)), text)
    return Markup('<span class="zone">{}</span>').format(text)


def path_printer(folder: str) -> Callable[[str], Markup]:
    """Return the function that prints a path without `folder`, with places where it may break."""
    return lambda path: breakable(path.removeprefix(folder))


def event_table_rows(
    events: Iterable[MergedEvent],
    key_rows: Collection[int] | None,
    node_name: Callable[[str | None], str],
    signs: Mapping[str, str],
    *,
    printed: Callable[[str], str],
    path: Callable[[str], str],
    day: date | None,
) -> Iterator[Markup]:
    """Yield the rows of the table of events. If `key_rows` is given, all other rows are hidden at first.

    Python writes them, as a template takes three times as long for a thousand rows.
    `node_name` and `signs` give the markup of a node and of a severity, `path` that of a path, `printed` that of any other text.
    """
    for row, sources, numbers in events:
        (file, line), copies = sources[0], " ".join(f"{source.file}:{source.line}" for source in sources[1:])
        more = ""
        if copies:
            more = f' <span class="soft" title="{printed(copies)}">+{len(sources) - 1}</span>'
        routine = "" if key_rows is None or numbers[0] in key_rows else " routine"
        yield Markup(  # noqa: S704 -- each part of it is escaped
            f'        <tr id="e{numbers[0]}" class="{row.severity}{routine}">\n'
            f'          <td class="num">{printed(clock_text(row.time, day))}</td>\n'
            f"          <td>{node_name(row.node)}</td>\n"
            f'          <td class="kind">{printed(row.kind)}</td>\n'
            f'          <td class="message">{signs.get(row.severity, "")}{message_html(row.text)}</td>\n'
            f'          <td class="where"><span class="place">{path(file)}:{line}</span>{more}</td>\n'
            "        </tr>\n"
        )
