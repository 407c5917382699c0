"""Say what this machine lacks for `make release-check`, and fail if it lacks anything but the outside data."""

import sys

from tests.plugins.suites import OUTSIDE_FOLDERS, PACKAGES, SUITES
from tests.support.paths import SHARED, programs_missing

PROGRAMS = "busybox gcc git groff jq lintian npm pdftotext rpmbuild sar strip".split()


def main():
    needs = [(suite.what, suite.missing(), suite.remedy) for suite in SUITES]
    needs.append(("other tests", programs_missing(*PROGRAMS), PACKAGES))
    needs.append(("the portable tarball", programs_missing("micromamba"), "see docs/reference/downloads.md"))
    if absent := [name for name in OUTSIDE_FOLDERS if not (SHARED / name).is_dir()]:
        sys.stderr.write(f"Tests of outside data will be left out (not found in {SHARED}: {', '.join(absent)}).\n")
    if lines := [f"  {what} ({missing}): {remedy}" for what, missing, remedy in needs if missing]:
        sys.exit("\n".join(["This machine cannot run:", *lines]))


if __name__ == "__main__":
    main()
