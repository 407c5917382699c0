"""People paste commands on production: none may do harm where it stands."""

import pytest

from ha_report.diagnosis import advice
from ha_report.diagnosis.engine import findings_of
from ha_report.errors import NothingToRead
from ha_report.results.command import Command
from ha_report.results.step import Step
from tests.diagnosis.advice.all_commands import as_steps
from tests.diagnosis.advice.clusters import CALLS, VERSIONS, data_with
from tests.diagnosis.advice.safe_commands import DESTROYS, harms_in, harms_of_plan, harms_of_report
from tests.support.all_cases import FIELD, OWN, each_case
from tests.support.cluster_data import copied, data_of
from tests.support.outside import outside_cases

# test_lab_causes.py looks for harm in the captures of the lab, as it diagnoses them anyway.
FORMS = outside_cases("field/forms")
STOP, LOCATE = "$ crm resource stop fs", "$ crm_resource --resource fs --locate"


def steps_of(lines):
    """Group sentences and commands.  A command given as a line gets a label against which there is no objection."""
    steps = [Step("")]
    for line in lines:
        if isinstance(line, str) and not line.startswith("$ "):
            steps.append(Step(line))
            continue
        command = line
        if isinstance(line, str):
            command = Command(line[2:], "system", effect="destroys" if DESTROYS.search(line) else "changes")
        steps[-1] = Step(steps[-1].sentence, (*steps[-1].commands, command))
    return steps


def harms(case):
    """Return what does harm in the report on a case, with the reason; nothing where no report can be made."""
    try:
        with copied(case) as folder, data_of(folder) as data:
            found = harms_of_report(data, findings_of(data))
    except NothingToRead:
        return []
    return [f"{case}: {harm.command} ({harm.why})" for harm in found]


@each_case([*OWN, *FIELD])
@pytest.mark.long
def test_no_finding_of_any_case_has_a_command_that_does_harm(case):
    assert case.data is None or harms_of_report(case.data, case.findings) == []


@each_case([*OWN, *FIELD])
@pytest.mark.long
def test_no_plan_of_any_case_breaks_a_law_for_steps(case):
    assert case.data is None or harms_of_plan(case.data, case.report.answer) == []


@pytest.mark.field
@pytest.mark.long
def test_no_report_on_a_saved_text_has_a_command_that_does_harm():
    reports = {path: found for path in FORMS if (found := harms(path))}
    assert len(reports) == 0, "\n".join(line for found in reports.values() for line in found)


@pytest.mark.parametrize(
    "lines",
    [
        ["Mount it:", "$ mount -t ext4 /dev/sdb1 /srv"],
        [STOP, "$ mount /dev/sdb1 /srv", "$ crm resource start fs"],  # not verified
        [STOP, LOCATE, "If so:", "$ fsck /dev/sdb1"],  # left stopped
        ["$ vgchange -ay vg_data"],
        ["$ crm_resource --resource vm --force-start --verbose"],
        ["Try it:", "$ stonith_admin --reboot node02"],
        ["Try it:", "$ sbd -d /dev/sdb message node02 reset"],
        ["For a test:", "$ crm configure property stonith-enabled=false"],
        ["If so, tell the cluster:", "$ stonith_admin --confirm node02"],
        ["End it:", Command("umount /srv", "system", effect="interrupts")],
        [
            "Only if the disk is new, go on.",
            "Initialise it:",
            Command("drbdadm create-md r0", "system", effect="destroys"),
        ],
        [
            "Only if nothing is promoted, go on.",
            "This interrupts it:",
            Command("pcs resource disable db", "system", effect="interrupts"),
        ],
        ["Hand it over:", Command("chown -R mysql /srv", "system", effect="changes")],
        ["Hand it over:", Command("chown -hR mysql /srv", "system", effect="changes")],
        ["Hand it over:", Command("chown -R mysql /srv && chown --from=root mysql /a", "system", effect="changes")],
    ],
)
def test_a_command_that_does_harm_is_found(lines):
    assert [*harms_in(steps_of(lines))]


@pytest.mark.parametrize(
    "lines",
    [
        ["This interrupts it:", STOP, LOCATE, "If so:", "$ fsck /dev/sdb1", "$ crm resource start fs"],
        ["$ fsck -n /dev/sdb1", "$ findmnt /srv", "$ vgs", "$ crm_resource --resource fs --force-check", "$ mount"],
        ["This powers node02 off:", "$ stonith_admin --reboot node02"],
    ],
)
def test_reading_or_acting_on_a_stopped_resource_is_harmless(lines):
    assert [*harms_in(steps_of(lines))] == []


@pytest.mark.parametrize("shell", ["crmsh", "pcs", None])
def test_no_advice_does_harm_whatever_the_version(shell):
    for version in VERSIONS:
        data = data_with(version, shell)
        for name, calls in CALLS.items():
            for given in calls:
                result = getattr(advice, name)(data, *given)
                steps = as_steps(result)
                if any(step.sentence for step in steps):  # with sentences it stands for itself
                    assert [*harms_in(steps)] == []


def test_a_node_that_is_online_is_never_fenced_by_hand():
    assert [*harms_in(steps_of(["This powers node02 off:", "$ stonith_admin --reboot node02"]), {"node02"})]
