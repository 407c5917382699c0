"""Runs `ha-report fleet query`."""

from click.testing import CliRunner

from ha_report.commands.main import main


def query(*arguments):
    done = CliRunner().invoke(main, ["fleet", "query", *map(str, arguments)])
    assert done.exit_code == 0, done.output
    return done.stdout
