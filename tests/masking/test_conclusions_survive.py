"""`redact` changes no conclusion.

A seeded sample of the cases is tested; with HA_REPORT_ALL_CASES=1, all are.  Most cases have no secret, so each gets
a file that names words of ordinary messages as secrets, as error messages and package logs do.
"""

import os
import random

import pytest
from click.testing import CliRunner

from collectors.redaction.clean_bundle import RECORD
from ha_report.commands.main import main
from ha_report.errors import UserError
from tests.support.incidents import copied, diagnosed, set_date
from tests.support.paths import SHARED
from tests.support.small_cases import NAMES, folder_of

SAMPLE = 120
FIELD = sorted(SHARED.glob("field/*/*/in"))
BAIT = "zz-bait.txt"
NO_SECRETS = """\
cannot open /etc/shop/secret: Read-only file system
cannot read /etc/shop/token: Input/output error
failed to get the password: Connection refused
failed to load credentials: Permission denied
upgrade base-passwd:amd64 3.6.1 3.6.3
password=hacluster passwd=Stopped secret=monitor token=x86_64
"""


def sample(rows, size):
    if os.environ.get("HA_REPORT_ALL_CASES"):
        return rows
    return random.Random(0).sample(rows, min(len(rows), size))  # noqa: S311 - no secret


def conclusions(folder):
    set_date(folder)
    try:
        findings = diagnosed(folder)
    except UserError:
        return None
    return [(each.rule, each.symptom, each.severity, each.confidence, each.resource, each.node) for each in findings]


def contents(folder):
    return {path.relative_to(folder): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def assert_same_conclusions(folder, clean):
    (folder / BAIT).write_text(NO_SECRETS)
    done = CliRunner().invoke(main, ["redact", str(folder), str(clean)], catch_exceptions=False)
    assert clean.is_dir(), done.output
    for path in (folder / BAIT, clean / BAIT):
        path.unlink()
    (clean / RECORD).unlink()
    assert contents(clean) == contents(folder) or conclusions(clean) == conclusions(folder)


@pytest.mark.long
@pytest.mark.parametrize("name", sample(NAMES, SAMPLE))
def test_a_small_case_has_the_same_conclusions_after_redact(name, tmp_path):
    with folder_of(name) as folder:
        assert_same_conclusions(folder, tmp_path / "clean")


@pytest.mark.long
@pytest.mark.field
@pytest.mark.parametrize("case", sample(FIELD, SAMPLE // 20), ids=lambda case: "/".join(case.parts[-3:-1]))
def test_a_case_of_the_field_has_the_same_conclusions_after_redact(case, tmp_path):
    with copied(case) as folder:
        assert_same_conclusions(folder, tmp_path / "clean")
