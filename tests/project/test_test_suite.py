"""The tests keep their own structure, and their helpers can fail."""

import re

import pytest

from tests.support.each_row import for_each
from tests.support.paths import ROOT

IMPORT = re.compile(r"^ *(?:from [\w.]+ )?import (?:\([^)]*\)|[\w., ]+)", re.MULTILINE)
COLLECTED = re.compile(r"\b(?:test_\w+|conftest)\b")


def imported_test_modules(source):
    return [name for statement in IMPORT.findall(source) for name in COLLECTED.findall(statement)]


def test_nothing_imports_a_test_module_or_a_conftest():
    """Fixtures belong in a conftest.py, where pytest finds them, and all else that is shared in a helper module."""
    paths = [path for folder in ("tests", "benchmarks", "tools") for path in (ROOT / folder).rglob("*.py")]
    modules = {path.stem for path in paths}
    imported = ((path, name) for path in paths for name in imported_test_modules(path.read_text(encoding="utf-8")))
    assert [f"{path.relative_to(ROOT)} imports {name}" for path, name in imported if name in modules] == []


@pytest.mark.parametrize(
    "source", ["from tests.test_a import b", "from tests import (\n    test_a,\n)", "import test_a"]
)
def test_each_form_of_an_import_is_noticed(source):
    assert imported_test_modules(source) == ["test_a"]


def test_each_test_file_is_in_a_folder():
    assert [path.name for path in (ROOT / "tests").glob("*.py")] == ["conftest.py"]


def test_a_check_of_all_rows_names_each_row_that_fails_or_raises(tmp_path):
    @for_each([0, 1, 2, 6])
    def check(number, tmp_path):
        (tmp_path / "file").touch(exist_ok=False)
        assert 6 / number > 1

    with pytest.raises(pytest.fail.Exception, match="2 of 4 rows") as failure:
        check(tmp_path)
    assert re.findall(r"(?m)^(\d):$", str(failure.value)) == ["0", "6"]


def test_a_check_of_no_rows_fails(tmp_path):
    with pytest.raises(AssertionError, match="nothing to check"):
        for_each([])(lambda _row: None)(tmp_path)
