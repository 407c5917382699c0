"""Where the checkout and the outside test data are."""

import os
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SHARED = Path(os.environ.get("HA_REPORT_TEST_DATA") or ROOT.parent / "shared").resolve()
