"""The laws of the postmortem, on every stored case."""

from dataclasses import replace

import pytest

from ha_report.incidents.chain.model import Chain, ChainLink, ChainRole
from ha_report.views.postmortem.build_postmortem import postmortem_of
from tests.reports.postmortem.form_law import differences_from_list
from tests.support.all_cases import FOLDERS, OWN, STAGED, each_case, sampled_cases, staged

pytestmark = pytest.mark.bulk


def with_other_ids(value):
    """Rename the symptoms of all findings in nested rows."""
    if hasattr(value, "symptom"):
        return value._replace(symptom=value.symptom and "route-no-log-disk-full")
    if isinstance(value, tuple):
        return tuple.__new__(type(value), map(with_other_ids, value))
    return value


def check(case):
    report = case.report
    assert list(differences_from_list(report)) == []
    if any(finding.symptom for finding in report.findings):
        renamed = replace(report, answer=with_other_ids(report.answer), findings=with_other_ids(report.findings))
        assert postmortem_of(case.data, renamed) == postmortem_of(case.data, report)


@each_case(dict.fromkeys([*OWN, *FOLDERS]))
def test_the_form_has_the_cause_and_the_downtime_of_the_list_whatever_a_symptom_is_called(case):
    if case.data:
        check(case)


@pytest.mark.long
@sampled_cases(STAGED)
def test_the_laws_hold_on_the_bundles_from_the_lab(case):
    check(case)


@staged("disk-full-old-ban-cleared")
def test_another_cause_or_figure_breaks_the_law(case):
    entry = case.report.main_incident
    [downtime] = entry.downtimes
    longer = downtime._replace(length=downtime.length._replace(latest_us=10**9))
    chain = Chain((ChainLink(ChainRole.FAULT, "The disk is broken"), *entry.chain.of_role(ChainRole.OBSTACLE)))
    other = entry._replace(chain=chain, downtimes=(longer,))
    assert len(list(differences_from_list(replace(case.report, incidents=(other,))))) == 3
