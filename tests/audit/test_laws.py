"""The laws of the audit hold on all stored bundles."""

from ha_report.audit.audit import audit_of
from tests.audit.laws import breaches
from tests.support.all_cases import FIELD, LAB, LOOSE, STAGED, sampled_cases

ALWAYS = (
    "field/audit/cloned-btrfs",
    "field/audit/supportconfig-drbd",
    "services/nginx-module-removed.tar.xz",
    "field/services/two-at-once",
    "lab/captures-eras/1.1.24/clone-fail",
    "recorded/remote-lost-39",
)


@sampled_cases([*FIELD, *LAB, *STAGED, *LOOSE], always=ALWAYS)
def test_the_audit_gives_no_false_green_and_agrees_with_the_report(case):
    if case.data is not None:
        assert breaches(case.data, audit_of(case.data)) == []
