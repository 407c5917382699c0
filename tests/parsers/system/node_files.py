"""Pieces of a node's files."""

from datetime import UTC, datetime

CLUSTER = "2024-11-23T02:00:00+09:00 node01 pacemaker-controld[9]:  notice: Node node01 state is now member\n"
AT_US = datetime(2024, 11, 22, 17, 1, 35, tzinfo=UTC).timestamp() * 10**6


def sections(*parts):
    return "".join(
        f"#==[ Command ]======================================#\n# {title}\n{text}\n" for title, text in parts
    )
