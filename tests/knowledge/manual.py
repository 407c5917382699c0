"""The examples of the pages on symptoms, and a way to run the program."""

import re

from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.paths import ROOT

PAGE = (ROOT / "docs/knowledge.md").read_text() + (ROOT / "docs/reference/symptoms.md").read_text()
LOG, AGENT, SESSION, DAEMON, CANDIDATES, VARIANT = re.findall(r"^```\w+\n(.*?)^```", PAGE, re.DOTALL | re.MULTILINE)


def ran(*arguments):
    return CliRunner().invoke(main, [*map(str, arguments)])


def written(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(text if isinstance(text, bytes) else text.encode())
    return path
