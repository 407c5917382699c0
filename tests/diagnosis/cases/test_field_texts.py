"""What people read of incidents from the field, held against their `expect.txt`.

tests/data/known_misses.txt lists those that are not right yet, as "text:" and their name.
"""

import runpy
from pathlib import Path

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.known_failures import KNOWN_MISSES
from tests.support.paths import SHARED

pytestmark = [pytest.mark.long, pytest.mark.field]

CASES = sorted(path.parent.relative_to(SHARED / "field").as_posix() for path in SHARED.glob("field/*/*/expect.txt"))


@pytest.mark.parametrize("name", [name for name in CASES if not name.startswith("audit/")])
def test_a_case_says_what_it_must_and_nothing_that_it_must_not(field, name, tmp_path, monkeypatch):
    def output_of(_program, words, case):
        arguments = ["analyze", "-o", "out"] if words == "postmortem" else words.split()
        result = CliRunner().invoke(main, [*arguments, str(case / "in")], env={"TZ": "UTC"})
        text = Path("out/postmortem.md").read_text() if words == "postmortem" else result.stdout
        return "\n".join(" ".join(paragraph.split()) for paragraph in text.split("\n\n")), result.exit_code

    monkeypatch.chdir(tmp_path)
    verdict = runpy.run_path(str(SHARED / "score_text.py"))["verdict"]
    verdict.__globals__["output_of"] = output_of  # in this process, which is many times faster
    result, why = verdict(None, field / name)
    assert result == KNOWN_MISSES.get(f"text:{name}", "right"), why
