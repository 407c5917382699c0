"""The views from which every question counts: each failed operation and each error once, however many bundles report it.

A row belongs to the earliest bundle that reports it.  One without a time of its own has that of the bundle's end.
"""

from typing import Any

from ha_report.fleet.cause_names import cause_in_words

_ONCE_EACH = """
SELECT DISTINCT ON ({key}) *
FROM (
  SELECT {table}.* REPLACE (coalesce(time, last_time) AS time), source, last_time AS bundle_end
  FROM {table} JOIN (SELECT bundle, source, last_time FROM bundles) USING (bundle)
)
WHERE {condition}
ORDER BY {key}, bundle_end, bundle
"""


def create_counted_failures(connection: Any, condition: str) -> None:
    """Create the view of the failed operations that meet `condition`."""
    rows = _ONCE_EACH.format(key="execution", table="failed_operations", condition=condition)
    connection.execute(f"CREATE VIEW counted_failures AS {rows}")


def create_counted_errors(connection: Any, condition: str) -> None:
    """Create the view of the errors that meet `condition`.  Findings have one cause if it has one name, `cause`."""
    connection.execute("CREATE TABLE cause_names (rule VARCHAR, symptom VARCHAR, cause VARCHAR)")
    kinds = connection.execute("SELECT DISTINCT rule, symptom FROM findings WHERE severity = 'error'").fetchall()
    if kinds:
        names = [(rule, symptom, cause_in_words(rule, symptom)) for rule, symptom in kinds]
        connection.executemany("INSERT INTO cause_names VALUES (?, ?, ?)", names)
    rows = _ONCE_EACH.format(key="conclusion", table="findings", condition=f"severity = 'error' AND {condition}")
    connection.execute(
        "CREATE VIEW counted_errors AS SELECT errors.* REPLACE (coalesce(errors.fault, names.cause) AS cause)"  # noqa: S608 - of constants
        f" FROM ({rows}) AS errors"
        " JOIN cause_names AS names ON names.rule = errors.rule AND names.symptom IS NOT DISTINCT FROM errors.symptom"
    )


# By table: the name of its view, and the function that creates it.  Each also reads the table of bundles.
COUNTED_VIEWS = {
    "failed_operations": ("counted_failures", create_counted_failures),
    "findings": ("counted_errors", create_counted_errors),
}
