"""Where the checkout, the outside test data and the cluster's programs are."""

import os
import shutil
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SHARED = Path(os.environ.get("HA_REPORT_TEST_DATA") or ROOT.parent / "shared").resolve()
OLD_BASH = Path("/opt/ha-report-tests/bash-4.4/bin/bash")  # from `make system-packages`
GECKODRIVER = Path("/opt/ha-report-tests/geckodriver/bin/geckodriver")  # likewise
ADMINS_PATH = os.pathsep.join([os.environ.get("PATH", os.defpath), "/usr/sbin", "/sbin"])


def listed_in(name):
    """Return the lines of a file in tests/data, less its comments."""
    lines = (ROOT / "tests/data" / name).read_text(encoding="utf-8").splitlines()
    return {line for line in lines if line and not line.startswith("#")}


def programs_missing(*names):
    missing = [name for name in names if not shutil.which(name, path=ADMINS_PATH)]
    return f"not found: {', '.join(missing)}" if missing else None
