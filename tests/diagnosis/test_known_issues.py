"""Known bugs by version: the table, the comparison of versions, and what a report says of them."""

import re

import pytest

from ha_report.diagnosis.rules.setup.known_issues import DETECTORS, ISSUES_WITH_WEAK_EVIDENCE
from ha_report.fleet.report_page import known_bugs
from ha_report.knowledge.affected_versions import best_release, is_package_version, issues_of, version_numbers
from ha_report.knowledge.base import known_issues
from tests.support.cluster_data import DATA, copied, diagnosed, diagnosed_copy
from tests.support.each_row import by_id, for_each

CASE = DATA / "known-issue" / "positive"
UPSTREAM = r"https://github\.com/(ClusterLabs|corosync|kronosnet)/[\w-]+/(commit/[0-9a-f]{8,40}|pull/\d+)"


def ids(program, version):
    return {issue.id for issue in issues_of(program, version)}


def known_in(program, version):
    """Return what a report says of the positive case with another version of a program on both nodes."""
    with copied(CASE) as folder:
        for path in folder.glob("*/versions.txt"):
            path.write_text(re.sub(rf"(?m)^{program}\t.*", f"{program}\t{version}", path.read_text()))
        found = [finding for finding in diagnosed(folder) if finding.rule == "known-issue"]
    return [finding for finding in found if finding.title.startswith(f"{program} ")]


@for_each(known_issues(), by_id)
def test_every_row_names_its_releases_in_order_and_links_to_upstream(issue):
    assert re.fullmatch(UPSTREAM, issue.reference)
    assert issue.cve is None or re.fullmatch(r"CVE-\d{4}-\d{4,}", issue.cve)
    assert not issue.what.endswith(".")
    bounds = [version_numbers(release.lstrip(">")) for branch in issue.affected for release in branch if release]
    assert all(bounds)
    assert bounds == sorted(set(bounds))


def test_ids_are_unique_security_flaws_come_first_and_symptoms_belong_to_rows():
    names = [issue.id for issue in known_issues()]
    assert len(set(names)) == len(names)
    assert set(DETECTORS) <= set(names)
    assert set(DETECTORS) >= ISSUES_WITH_WEAK_EVIDENCE
    flaws = [issue.cve is not None for issue in known_issues()]
    assert flaws == sorted(flaws, reverse=True)


@pytest.mark.parametrize(
    ("issue", "program", "affected", "free"),
    [
        ("K-9", "pacemaker", ("1.1.17", "1.1.18-11.el7_5.3"), ("1.1.16", "1.1.19", "2.0.0")),
        ("K-10", "pacemaker", ("1.1.18",), ("1.1.17", "1.1.19", "2.0.0")),
        ("K-12", "pacemaker", ("1.1.20", "2.0.0", "2.0.1"), ("1.0.12", "1.1.21", "1.1.24", "2.0.2")),
        ("K-15", "pacemaker", ("1.1.17", "1.1.24", "2.0.5"), ("1.1.16", "2.1.0")),
        ("K-26", "pacemaker", ("2.1.9", "2.1.11", "3.0.2"), ("2.1.8",)),
        ("K-28", "pacemaker", ("2.1.9", "3.0.0"), ("2.1.10", "2.1.11", "3.0.1")),
        ("K-31", "pacemaker", ("2.0.5", "2.1.10", "3.0.2"), ("1.0.13", "2.1.11", "3.0.3-rc1")),
        ("K-32", "pacemaker", ("1.1.23-1.el7_9.1", "2.0.4"), ("1.1.24", "2.0.5", "2.1.0")),
        ("C-10", "corosync", ("2.4.5", "3.1.10-1"), ("2.4.3", "3.1.11", "3.2.0")),
        ("P-1", "pcs", ("0.10.14", "0.11.3"), ("0.10.14.1", "0.10.15", "0.11.3.1", "0.11.4")),
    ],
)
def test_a_version_is_compared_with_the_fix_of_its_own_branch(issue, program, affected, free):
    assert [version for version in affected if issue not in ids(program, version)] == []
    assert [version for version in free if issue in ids(program, version)] == []


@pytest.mark.parametrize("version", ["", "unknown", "(null)", "2", "devel-4f2a", "9" * 5000])
def test_an_unknown_version_has_no_known_issue(version):
    assert issues_of("pacemaker", version) == []


def test_a_version_is_read_whatever_a_distribution_adds_to_it():
    assert version_numbers("1:4.12.0-2") == version_numbers("4.12.0") == version_numbers("4.12")
    assert version_numbers("2.1.5+20221208.a3f44794f-150500.6.5.8") == (2, 1, 5)
    packages = ("1.1.18-11.el7_5.3", "3.1.7-1+deb12u2", "2.1.5+20221208.a3f44794f", "4.12.0-2")
    assert all(map(is_package_version, packages))
    assert not any(map(is_package_version, ("3.1.7", "3.0.3-rc1", "2.1.0~rc2")))


@pytest.mark.parametrize(
    ("program", "version", "release"),
    [
        ("pacemaker", "1.1.18-11.el7_5.3", "1.1.24"),
        ("pacemaker", "2.0.3", "2.1.11"),
        ("pacemaker", "2.1.9", "2.1.11"),
        ("pacemaker", "2.1.11", None),  # what it has is fixed in 3.0.2, which has a security flaw
        ("pacemaker", "3.0.0", "3.0.3"),
        ("corosync", "2.4.6", None),
        ("corosync", "3.1.7", ">3.1.10"),
        ("pcs", "0.10.8", "0.10.14.1"),
    ],
)
def test_an_update_is_advised_within_the_major_version_and_to_a_release_without_security_flaws(
    program, version, release
):
    assert best_release(issues_of(program, version), version) == release


def test_an_update_that_does_not_fix_everything_says_so():
    [finding] = known_in("pacemaker", "1.1.23")
    assert finding.remedy[0].startswith("Update pacemaker to 1.1.24 or later")
    assert finding.remedy[0].endswith("no fix for CVE-2026-10649, K-15, K-28 in that release.")


def test_known_issues_rank_below_failures():
    findings = diagnosed_copy(CASE)
    assert findings[0].severity == "error"
    known = [finding for finding in findings if finding.rule == "known-issue"]
    assert {finding.severity for finding in known} == {"warning", "notice"}
    assert "known-issue" not in {finding.rule for finding in findings if finding.severity == "error"}


@pytest.mark.parametrize(
    ("status", "leads"),
    [("Started node01", True), ("Stopped", False), ("FAILED node01", False), ("Slave node01", False)],
)
def test_known_issues_lead_a_report_only_where_nothing_is_broken(tmp_path, status, leads):
    (tmp_path / "crm_mon.txt").write_text(
        "Stack: corosync\n"
        "Current DC: node01 (version 2.1.9-1.el9) - partition with quorum\n"
        "Last updated: Mon Nov 23 14:00:00 2026\n\n"
        "2 nodes configured\n1 resource instance configured\n\n"
        "Online: [ node01 node02 ]\n\nFull list of resources:\n\n"
        f" r_ip\t(ocf::heartbeat:IPaddr2):\t {status}\n"
    )
    assert ([finding.rule for finding in diagnosed(tmp_path)][:1] == ["known-issue"]) == leads


def test_one_bug_is_named_with_the_release_that_fixes_it():
    [finding] = known_in("pacemaker", "3.0.2")
    assert finding.title == "pacemaker 3.0.2 has a known bug, fixed in 3.0.3"
    assert "CVE-2026-10649" in finding.cause
    assert finding.references == ("K-31 CVE-2026-10649: https://github.com/ClusterLabs/pacemaker/commit/f890c95fa3",)


def test_a_distribution_s_package_may_have_fixes_that_its_version_does_not_show():
    [plain], [package] = known_in("pacemaker", "3.0.2"), known_in("pacemaker", "3.0.2-4.el10")
    assert "3.0.2-4.el10 is a distribution package" in package.cause
    assert "If it is a distribution package" in plain.cause


def test_nodes_with_different_versions_are_each_judged_by_their_own():
    with copied(CASE) as folder:
        path = folder / "node02" / "versions.txt"
        path.write_text(path.read_text().replace("3.1.7-1", "3.1.10-1"))
        titles = [finding.title for finding in diagnosed(folder) if finding.title.startswith("corosync ")]
    assert sorted(titles) == [
        "corosync 3.1.10-1 has 2 known bugs, fixed in later releases",
        "corosync 3.1.7-1 has 4 known bugs, fixed in later releases",
    ]


def test_output_that_pacemaker_dropped_is_reported_only_where_it_did():
    message = "Truncated r_ip_monitor_10000 stderr to 10485939 bytes (discarded 20480)"
    with copied(CASE) as folder:
        for path in folder.glob("*/versions.txt"):
            path.write_text(path.read_text().replace("2.1.5-1", "2.1.9-1"))
        before = [finding.title for finding in diagnosed(folder)]
        log = folder / "node01" / "pacemaker.log"
        line = f"Nov 23 02:01:40.000 node01 pacemaker-execd     [92] (svc_read_output) \twarning: {message}\n"
        log.write_text(log.read_text() + line)
        after = [finding for finding in diagnosed(folder) if finding.title not in before]
    [finding] = after
    assert "10 MiB" in finding.title
    assert "no release" in finding.remedy[0]
    assert finding.evidence[0].text.endswith(message)


def test_the_page_of_a_fleet_names_the_bugs_of_a_package():
    assert known_bugs("libknet1", "1.25-1")[0].endswith("(CVE-2026-15813, fixed in 1.35).")
    assert known_bugs("kernel", "4.12.14-110-default") == []
