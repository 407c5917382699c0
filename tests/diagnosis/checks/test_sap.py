"""The checks of SAP are quiet on the vendors' configurations, and read the files of other collectors."""

import pytest

from ha_report.diagnosis.checks.run import checks_in, results_of
from ha_report.results.check_result import CheckOutcome
from tests.diagnosis.checks.cases_of_sap import ENSA1, ENSA2, HANA
from tests.diagnosis.checks.healthy import data_with, drop
from tests.support.all_cases import each_case

GUIDES = [
    "aws-sles-hana",
    "azure-rhel-hana-netapp",
    "azure-sles-hana",
    "suse-ensa2-simple-mount",
    "suse-hana-scale-out",
]
PROFILE = "# Autostart = 0\nAutostart = 1\nRestart_Program_01 = local $(_ENQ) pf=$(_PF)\n"
GLOBAL_INI = "[ha_dr_provider_chk]\nprovider = susChkSrv\n[other]\nprovider = SAPHanaSR\n"


def checks_with(data, outcome):
    checks = [(subject, name) for subject in ("hana", "sap_enqueue", "sap_profiles") for name in checks_in(subject)]
    return [result.id for check in checks for result in results_of(data, *check) if result.outcome == outcome]


@pytest.mark.parametrize("changes", [HANA, ENSA1, ENSA2], ids=["hana", "ensa1", "ensa2"])
def test_a_cluster_that_follows_the_guides_passes(changes, tmp_path):
    with data_with(tmp_path, *changes) as (data, _):
        assert checks_with(data, CheckOutcome.FAILED) + checks_with(data, CheckOutcome.NOT_MADE) == []
        assert checks_with(data, CheckOutcome.PASSED)


@each_case([f"field/audit/{name}" for name in GUIDES])
def test_a_vendor_s_configuration_is_quiet(case):
    assert checks_with(case.data, CheckOutcome.FAILED) == []
    assert not any(result.level for result in results_of(case.data, "fence_winner", "fence-race"))


def test_without_the_settings_their_checks_have_not_passed(tmp_path):
    with data_with(tmp_path, *HANA, drop("sap_settings")) as (data, _):
        assert checks_with(data, CheckOutcome.NOT_MADE) == ["hana-hook", "sap-autostart"]


def sos_report(cib, path, text):
    return {"sos_commands/host/hostname": "node01\n", "var/lib/pacemaker/cib/cib.xml": cib, path: text}


def supportconfig(cib, path, text):
    heading = "#==[ Configuration File ]====#\n# /"
    return {
        "basic-environment.txt": "#==[ Command ]====#\n# /bin/uname -a\nLinux node01 5.14\n",
        "ha.txt": f"{heading}var/lib/pacemaker/cib/cib.xml\n{cib}",
        "plugin-ha_sap.txt": f"{heading}{path}\n{text}",
    }


@pytest.mark.parametrize("collector", [sos_report, supportconfig])
@pytest.mark.parametrize(
    ("changes", "path", "text", "failed"),
    [
        (ENSA2, "usr/sap/HA1/SYS/profile/HA1_ASCS00_as", PROFILE, ["sap-autostart", "sap-enqueue-restart"]),
        (HANA, "usr/sap/HA1/SYS/global/hdb/custom/config/global.ini", GLOBAL_INI, ["hana-hook"]),
        (HANA, "usr/sap/HA1/SYS/profile/HA1_HDB00_db.1", PROFILE, []),
    ],
    ids=["profile", "global.ini", "backup"],
)
def test_the_settings_are_read_in_the_files_of_other_collectors(collector, changes, path, text, failed, tmp_path):
    with data_with(tmp_path, *changes, lambda files: collector(files["node01/cib.xml"], path, text)) as (
        data,
        _,
    ):
        assert checks_with(data, CheckOutcome.FAILED) == failed
