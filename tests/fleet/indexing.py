"""Indexing without a scheduler: the same function for each bundle, in this process."""

from ha_report.fleet.bundle_analysis import Task, analyse
from ha_report.fleet.bundle_sources import find_bundles
from ha_report.fleet.index import opened_for_writing
from ha_report.fleet.index_layout import IndexPartition
from ha_report.fleet.run_query import open_index, ready_queries, run_query


def index(folder, *given):
    """Bring an index up to date; return what was analysed."""
    with opened_for_writing(folder) as made:
        found = {bundle.name: bundle for source in given for bundle in find_bundles(str(source))}.values()
        todo = [bundle for bundle in found if not made.is_current(bundle)]
        done = [analyse(Task(bundle.url, bundle.name, bundle.stamp, made.candidates(bundle))) for bundle in todo]
        made.add(done)
    return done


def ask(folder, question, *, filters=None, **parameters):
    """Return the answer to a ready-made question, a dict for each row."""
    with open_index(folder, *([filters] if filters else [])) as connection:
        answer = run_query(connection, ready_queries()[question].sql, {"failing": True, **parameters})
    return [dict(zip(answer.columns, row, strict=True)) for row in answer.rows]


def sql(folder, text):
    """Return the rows of a SELECT."""
    with open_index(folder) as connection:
        return run_query(connection, text).rows


def rows_file(folder, table, cluster, month):
    return IndexPartition(cluster, month).file(folder, table)


def files_of(folder):
    """Return the contents of all files of an index."""
    return {str(path.relative_to(folder)): path.read_bytes() for path in sorted(folder.rglob("*.parquet"))}
