"""The rows of the table of events; Python writes them, as a template takes three times as long for a thousand rows."""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from datetime import date

from markupsafe import Markup

from reports.formatting import clock_text
from reports.html.markup import message
from reports.report_data import MergedEvent


def event_table_rows(
    events: Iterable[MergedEvent],
    key: Collection[int] | None,
    node_name: Callable[[str | None], str],
    signs: Mapping[str, str],
    *,
    printed: Callable[[str], str],
    path: Callable[[str], str],
    day: date | None,
) -> Iterator[Markup]:
    """Yield the rows; those whose number is not in `key` are hidden at first, unless `key` is None.

    `node_name` and `signs` give the markup of a node and of a severity, `path` that of a path, `printed` that of any other text.
    """
    for row, sources, numbers in events:
        (file, line), copies = sources[0], " ".join(f"{source.file}:{source.line}" for source in sources[1:])
        more = f' <span class="soft" title="{printed(copies)}">+{len(sources) - 1}</span>' if copies else ""
        yield Markup(  # noqa: S704 -- each part of it is escaped
            f'        <tr id="e{numbers[0]}" class="{row.severity}{"" if key is None or numbers[0] in key else " routine"}">\n'
            f'          <td class="num">{printed(clock_text(row.time, day))}</td>\n'
            f"          <td>{node_name(row.node)}</td>\n"
            f'          <td class="message">{signs.get(row.severity, "")}{message(row.text)}</td>\n'
            f'          <td class="kind">{printed(row.kind)}</td>\n'
            f'          <td class="where"><span class="place">{path(file)}:{line}</span>{more}</td>\n'
            "        </tr>\n"
        )
