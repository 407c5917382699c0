"""The overview page of a fleet report: its data, its HTML, and fleet.json."""

import json
import shlex
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, NamedTuple

from ha_report.common.times import MONTH_NAMES
from ha_report.diagnosis.rules.setup.known_issues import issue_sentence
from ha_report.fleet.run_query import NO_FILTERS, Filters, QueryResult, json_value, open_index, ready_queries, run_query
from ha_report.knowledge.affected_versions import issues_of, program_of
from reports.html.environment import environment, render_page
from reports.text.formatting import count_text

SCHEMA = "ha-report-fleet-page/1"
TEMPLATES = Path(__file__).with_name("templates")
# The absolute path stays as it is where `load_asset` joins it to the folder of the other styles.
STYLES = ("page.css", "cards.css", "tables.css", "print.css", str(TEMPLATES / "fleet.css"))
MAX_ROWS = 15  # of each table; `fleet query` shows all
MAX_CLUSTERS = 500  # in the table of clusters, and in the list of a cause

UNREADABLE_SQL = "SELECT source, error FROM chosen_bundles WHERE error IS NOT NULL ORDER BY source"
TOTALS_SQL = """
SELECT (SELECT count(*) FROM (
          SELECT cluster FROM chosen_bundles WHERE error IS NULL
          UNION SELECT cluster FROM counted_failures UNION SELECT cluster FROM counted_errors
       )) AS clusters,
       count(*) FILTER (error IS NULL) AS bundles,
       count(*) FILTER (error IS NOT NULL) AS unreadable,
       min(first_time) AS first, max(last_time) AS last,
       (SELECT count(*) FROM counted_failures) AS failed_operations,
       (SELECT count(*) FROM counted_errors) AS errors
FROM chosen_bundles
"""
# For each cluster the latest bundle with an error finding; or else with a failed operation; or else the latest.
WORST_BUNDLES_SQL = """
SELECT cluster, arg_max(source, (errors > 0, failed_operations > 0, last_time, bundle)) AS source,
       arg_max(verdict, (errors > 0, failed_operations > 0, last_time, bundle)) AS verdict
FROM chosen_bundles WHERE error IS NULL GROUP BY cluster
"""
# The clusters in which each cause was found, each with a bundle that has it: that of the example in top-causes.
CLUSTERS_OF_CAUSES_SQL = """
SELECT cause, list(cluster ORDER BY cluster) AS cluster_names, list(source ORDER BY cluster) AS sources
FROM (SELECT cause, cluster, arg_min(source, (time, cluster, title)) AS source FROM counted_errors GROUP BY ALL)
GROUP BY cause
"""
# All bundles that have each cause, also those that only repeat what an earlier one has.
BUNDLES_OF_CAUSES_SQL = """
SELECT cause, list({'cluster': cluster, 'source': source} ORDER BY cluster, last_time, source) AS bundles
FROM (SELECT DISTINCT errors.cause, errors.cluster, bundles.source, bundles.last_time
      FROM counted_errors AS errors
      JOIN findings ON findings.conclusion = errors.conclusion
      JOIN bundles ON bundles.bundle = findings.bundle)
GROUP BY cause
"""
LONGEST_NODES = 24  # characters of a list of nodes that needs no shortening
LONGEST_NAME = 48  # likewise for a configured cluster name


class WorstCluster(NamedTuple):
    """A cluster with its worst bundle."""

    row: dict[str, Any]
    verdict: str | None
    source: str | None
    folder: str | None = None  # of the report on the bundle, relative to the page
    why_no_report: str | None = None  # why there is no such report


class FleetPage(NamedTuple):
    """All data of the page; the rows of tables are dicts by column."""

    totals: dict[str, Any]
    trend: list[dict[str, Any]]
    causes: list[dict[str, Any]]
    agents: list[dict[str, Any]]
    versions: list[dict[str, Any]]
    updates: list[dict[str, Any]]
    worst: list[WorstCluster]
    unreadable: list[dict[str, Any]]
    filters: Filters = NO_FILTERS
    reports: Mapping[str, str] = frozendict()  # by source: the folder of its report, relative to the page

    @property
    def period(self) -> str:
        """The times that were asked for, such as " from 2026-11-01 00:00 UTC"; "" for all."""
        bounds = ("from", self.filters.since), ("until", self.filters.until)
        return "".join(f" {word} {time.astimezone(UTC):%Y-%m-%d %H:%M} UTC" for word, time in bounds if time)

    @property
    def cluster_versions(self) -> list[dict[str, Any]]:
        """The versions of cluster packages, without the many versions of kernels and distributions."""
        return [row for row in self.versions if row["package"] not in ("kernel", "distribution")]

    @property
    def sentence(self) -> str:
        """The headline."""
        if not self.totals["clusters"]:
            return f"The index has no readable bundle{self.period}."
        failing = sum(1 for cluster in self.worst if cluster.row["errors"] or cluster.row["failed_operations"])
        if not failing:
            return f"No failure was recorded in {count_text(self.totals['clusters'], 'cluster')}."
        cause = f"; most often: {self.causes[0]['cause']}" if self.causes else ""
        return f"{failing:,} of {count_text(self.totals['clusters'], 'cluster')} had failures{cause}."


def page_of(index: Path, filters: Filters) -> FleetPage:
    """Return the data of the page."""
    with open_index(index, filters) as connection:

        def rows(name: str) -> list[dict[str, Any]]:
            return rows_as_dicts(run_query(connection, ready_queries()[name].sql, {"failing": True}))

        bundles = {name: (verdict, source) for name, source, verdict in run_query(connection, WORST_BUNDLES_SQL).rows}
        places = {row["cause"]: row for row in rows_as_dicts(run_query(connection, CLUSTERS_OF_CAUSES_SQL))}
        having = dict(run_query(connection, BUNDLES_OF_CAUSES_SQL).rows)
        [totals] = rows_as_dicts(run_query(connection, TOTALS_SQL))
        return FleetPage(
            totals=totals,
            trend=rows("trend"),
            causes=[row | places[row["cause"]] | {"bundles": having[row["cause"]]} for row in rows("top-causes")],
            agents=rows("by-agent"),
            versions=[{**row, "issues": known_bugs(row["package"], row["version"])} for row in rows("by-version")],
            updates=rows("after-update"),
            worst=[WorstCluster(row, *bundles.get(row["cluster"], (None, None))) for row in rows("by-cluster")],
            unreadable=rows_as_dicts(run_query(connection, UNREADABLE_SQL)),
            filters=filters,
        )


def rows_as_dicts(answer: QueryResult) -> list[dict[str, Any]]:
    """Return rows as dicts by column; times are aware."""
    return [
        {name: value.replace(tzinfo=UTC) if isinstance(value, datetime) else value for name, value in pairs}
        for pairs in (zip(answer.columns, row, strict=True) for row in answer.rows)
    ]


def known_bugs(package: str, version: str) -> list[str]:
    """Return the known bugs that a version has, as sentences; a distribution's package may contain fixes."""
    return [issue_sentence(issue, version) for issue in issues_of(program_of(package), version)]


def render(page: FleetPage, version: str) -> str:
    """Return the text of index.html."""
    templates = environment(TEMPLATES)
    templates.filters |= {"day": day, "month": month, "counted": count_text, "for_shell": shlex.quote}
    names = [cluster.row["cluster"] for cluster in page.worst]
    return render_page(
        templates.get_template("fleet.html.j2"),
        STYLES,
        page=page,
        most=MAX_ROWS,
        most_clusters=MAX_CLUSTERS,
        short=short_names(names),
        short_sources=short_sources(
            [*page.reports, *(each["source"] for row in page.causes for each in row["bundles"])]
        ),
        anchors={name: f"cluster-{number}" for number, name in enumerate(names[:MAX_CLUSTERS], 1)},
        version=version,
    )


def day(time: datetime | None) -> str:
    """Return the date of a time."""
    return f"{time:%Y-%m-%d}" if time else "–"


def month(name: str) -> str:
    """Return the month `name`, such as "2026-12", as "Dec 2026"."""
    year, _, number = name.partition("-")
    return f"{MONTH_NAMES[int(number) - 1]} {year}" if number else name


def as_json(page: FleetPage, version: str) -> str:
    """Return the text of fleet.json: all rows, also those beyond MAX_ROWS."""
    document = {
        "schema": SCHEMA,
        "generator": {"name": "ha-report", "version": version},
        "totals": page.totals,
        "trend": page.trend,
        "causes": [{**cause, "report": page.reports.get(cause["source"])} for cause in page.causes],
        "agents": page.agents,
        "versions": page.versions,
        "updates": page.updates,
        "clusters": [
            {**cluster.row, "verdict": cluster.verdict, "source": cluster.source, "report": cluster.folder}
            for cluster in page.worst
        ],
        "unreadable": page.unreadable,
    }
    return json.dumps(json_value(document), ensure_ascii=False, indent=1) + "\n"


def short_names(labels: Iterable[str]) -> dict[str, str]:
    """Return the shortest unambiguous form of each cluster label."""
    return _first_own_forms({label: list(dict.fromkeys(_label_abbreviations(label))) for label in labels})


def short_sources(sources: Iterable[str]) -> dict[str, str]:
    """Return the shortest end of each path or URL that no other one has."""
    names = {source: source.rstrip("/").split("/") for source in sources}
    ends = {
        source: ["/".join(parts[start:]) for start in reversed(range(len(parts)))] for source, parts in names.items()
    }
    return _first_own_forms(ends)


def _first_own_forms(forms: Mapping[str, list[str]]) -> dict[str, str]:
    """Return for each label the first of its forms that no other label has, or else the label itself."""
    counts = Counter(form for candidates in forms.values() for form in candidates)
    return {
        label: next((form for form in candidates if counts[form] == 1), label) for label, candidates in forms.items()
    }


def _label_abbreviations(label: str) -> Iterator[str]:
    """Yield a label's forms, the shortest first: "db01 +3", "db01+db02+2 more", then all of it."""
    if "+" in label and len(label) > LONGEST_NODES:
        first, *others = label.split("+")
        more = int(others[-1].split()[0]) - 1 if others[-1].endswith(" more") else 0
        yield f"{_host(first)} +{len(others) + more}"
        yield "+".join(map(_host, (first, *others)))
    elif len(label) > LONGEST_NAME:
        yield f"{label[: LONGEST_NAME - 1]}…"
    yield label


def _host(name: str) -> str:
    """Return a host name without its domain; an address stays whole."""
    host = name.partition(".")[0]
    return name if host.isdigit() else host
