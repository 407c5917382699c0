"""Scripts and tickets name rules and symptoms, and a site's files name much more, so a released name stays."""

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.knowledge import site_names
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

RELEASED = [line for line in (ROOT / "tests/data/released_ids.txt").read_text().splitlines() if line[0] != "#"]


def test_each_released_name_is_still_a_rule_or_symptom():
    """The tests of tests/diagnosis/cases/ give each rule and each symptom a case or an example in which it is found."""
    assert len(RELEASED) >= 790
    explained = {name: CliRunner().invoke(main, ["rules", name]).stdout for name in RELEASED}
    assert [name for name, text in explained.items() if not text.startswith(f"{name}\n")] == []


def test_all_that_a_site_s_file_could_name_in_a_release_is_still_there():
    released = site_names.released()
    assert len(released) >= 865
    assert sorted(released - site_names.current()) == []
