"""Errors that the user can fix: the message says what is wrong, then what to do.

Any other exception is a bug and keeps its traceback.  A damaged log line raises nothing: the report counts and shows
it.  `ha-report --help` lists the exit statuses.
"""

import click


class UserError(click.ClickException):
    """The command cannot be carried out as given.  Exit status 1."""


class NothingToRead(UserError):
    """No source contains anything that ha-report can read."""


class NotANode(UserError):
    """The host that was asked for its cluster's nodes is not a cluster node."""


class DestinationExists(UserError):
    """DEST exists, and ha-report did not write it or may not replace it."""


class ReversedWindow(UserError):
    """--from is after --to; a usage error."""

    exit_code = 2

    def __init__(self) -> None:
        super().__init__("--from is after --to. Give an earlier time.")


PARTIAL = 3  # exit status: the result is incomplete, and messages name what is missing
CHECK_FAILED = 4  # exit status of --check: there is a finding of severity error, or a mistake in a file of symptoms
