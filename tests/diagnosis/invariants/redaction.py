"""`redact` changes no conclusion.

Most cases have no secret, so each gets a file that names words of ordinary messages as secrets, as error messages and package
logs do.
"""

import tempfile
from pathlib import Path

from click.testing import CliRunner

from collectors.redaction.clean_bundle import RECORD
from ha_report.commands.main import main
from tests.diagnosis.invariants.differences import differences
from tests.support.all_cases import FIELD
from tests.support.cluster_data import set_date

# tests/masking/test_anonymous_bundles.py checks these with `redact --anonymize`, which masks secrets, too.
LAB_BUNDLES = {
    name: archives
    for name, folder in FIELD.items()
    if (archives := sorted(folder.glob("*.tar.xz" if name.startswith("field/audit/") else "bundle*.tar.xz")))
}
BAIT = "zz-bait.txt"
NO_SECRETS = """\
cannot open /etc/shop/secret: Read-only file system
cannot read /etc/shop/token: Input/output error
failed to get the password: Connection refused
failed to load credentials: Permission denied
upgrade base-passwd:amd64 3.6.1 3.6.3
password=hacluster passwd=Stopped secret=monitor token=x86_64
"""


def contents(folder):
    return {path.relative_to(folder): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def redact_with_bait(folder, clean, *options):
    """Write the redacted copy of a folder to `clean`, and remove the bait from both."""
    (folder / BAIT).write_text(NO_SECRETS)
    done = CliRunner().invoke(main, ["redact", *options, str(folder), str(clean)], catch_exceptions=False)
    assert clean.is_dir(), done.output
    for path in (folder / BAIT, clean / BAIT):
        path.unlink()


def changed_by_redaction(case):
    with case.copy() as folder, tempfile.TemporaryDirectory() as scratch:
        clean = Path(scratch, "clean")
        redact_with_bait(folder, clean)
        (clean / RECORD).unlink()
        if contents(clean) != contents(folder):
            set_date(clean)
            with case.read(clean) as redacted:
                yield from differences(case.conclusions, redacted.conclusions)
