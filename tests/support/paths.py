"""Where the checkout, the outside test data and the cluster's programs are."""

import os
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SHARED = Path(os.environ.get("HA_REPORT_TEST_DATA") or ROOT.parent / "shared").resolve()
ADMINS_PATH = os.pathsep.join([os.environ.get("PATH", os.defpath), "/usr/sbin", "/sbin"])
