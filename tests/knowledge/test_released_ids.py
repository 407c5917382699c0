"""Scripts and tickets name rules and symptoms, so a released name stays."""

from click.testing import CliRunner

from ha_report.commands.main import main
from tests.conftest import ROOT

RELEASED = [line for line in (ROOT / "tests/data/released_ids.txt").read_text().splitlines() if line[0] != "#"]


def test_each_released_name_is_still_a_rule_or_symptom():
    """The tests of tests/rules/ give each rule and each symptom a case or an example in which it is found."""
    assert len(RELEASED) >= 790
    explained = {name: CliRunner().invoke(main, ["rules", name]).stdout for name in RELEASED}
    assert [name for name, text in explained.items() if not text.startswith(f"{name}\n")] == []
