"""Each symptom on files: what it must match, and what only looks like it."""

import re

import pytest

from ha_report.diagnosis.advice.command_template import template_of
from ha_report.diagnosis.symptom_match import symptom_in_messages
from ha_report.incidents.account.in_the_way import stands_in_the_way
from ha_report.knowledge.base import daemon_symptoms, symptoms
from ha_report.knowledge.row_steps import Shell
from tests.support.all_cases import each_case
from tests.support.cluster_data import SYMPTOMS, copied, diagnosed, diagnosed_copy, without_one_line
from tests.support.each_row import by_id, for_each
from tests.support.small_cases import FOLDERS, case_name, subject_of

POSITIVE = sorted(SYMPTOMS.glob("*/positive*"))
NEAR_MISSES = sorted(SYMPTOMS.glob("*/near-miss*"))
FIRST = [min(cases) for row in symptoms() if (cases := list((SYMPTOMS / row.id).glob("positive*")))]
# An operation that a line tells of as failed, in the words of Pacemaker 1.0 and 2.1, and the same as a success.
FAILED = (
    (r"(Result of [\w-]+ operation for \S+ on [^\s:]+): [^|]* \|(?:(.* rc=)\d+)?", r"\1: ok |\g<2>0"),
    (r"(LRM operation \S+ \(call=\d+, rc=)\d+(.*\)) .*", r"\g<1>0\2 ok"),
    (r"(exited with (?:status|return code)) \d+(?: \([^(]*\)(?= \())?", r"\1 0"),
)
REPEATED = re.compile(
    r"Unexpected result|Preventing|could not be executed|Timed Out|timed out after|Setting fail-count"
)
# What a fencing that nobody's operation asked for, or the death of a node, tells.
NO_OPERATION = {"fence-plug", "fence-not-worked", "sbd-storage-slow"}
# A fence agent's line is enough, whatever the resource is called.
FENCING = {row.id for row in symptoms() if row.agents[0].startswith("stonith:")}

# Without the device's result, what sbd wrote is the daemon's own report of the same cause.
SBD = {row.id for row in daemon_symptoms() if "sbd" in row.programs}


def name_of(case):
    return f"{case.parent.name}/{case.name}"


def symptoms_of(findings):
    """Return the symptoms of agents; those of daemons have tests of their own."""
    return {finding.symptom for finding in findings if finding.rule != "daemon-error"} - {None}


def changed(folder, change):
    for path in folder.rglob("*.log"):
        path.write_text("".join(f"{line}\n" for line in map(change, path.read_text().splitlines()) if line is not None))
    for path in [*folder.rglob("ha-log"), *folder.rglob("crm_configure.txt")]:
        path.write_text("".join(f"{line}\n" for line in map(change, path.read_text().splitlines()) if line is not None))


@for_each([row for row in symptoms() if not (SYMPTOMS / row.id).is_dir()], by_id)
@pytest.mark.long
def test_a_symptom_without_a_case_is_found_in_the_line_of_its_example(row, tmp_path):
    """All that people paste is often this one line."""
    (tmp_path / "messages").write_text(f"{row.examples[0]}\n")
    assert row.id in symptoms_of(diagnosed(tmp_path))


@for_each(symptoms(), by_id)
def test_a_title_holds_for_all_nodes_and_every_placeholder_is_filled(row):
    """One finding may be about several nodes, so a title can name them all, but not a single one."""
    assert "{node" not in row.title.replace("{nodes}", "")
    assert not row.title.endswith(".")
    assert all(text.endswith((".", ":", "?")) for text in (row.cause, *sentences(row)))


def sentences(row):
    return [step.sentence for step in row.steps if step.sentence]


def test_the_words_of_an_agent_that_nothing_names_prove_nothing():
    """Several agents say this; and what but one says another one, unknown here, may say as well."""
    program = symptom_in_messages(None, ["Setup problem: couldn't find command: tomcat"])
    assert (program.symptom.id, program.confidence) == ("agent-no-program", "likely")
    device = symptom_in_messages(None, ["Couldn't find device [/dev/sdb1]. Expected /dev/??? to exist"])
    assert (device.symptom.id, device.confidence) == ("filesystem-no-device", "likely")


SHELL_ERRORS = (
    "{script}: line 412: ocf_local_nodename: command not found",
    "{script}: line 88: reindex_all: command not found",
    "{script}: 88: reindex_all: not found",
    "{script}: line 88: syntax error near unexpected token `fi'",
    "{script}: line 88: /var/run/state: Permission denied",
    "{script}: line 88: /etc/state.conf: No such file or directory",
    "{script}: line 88: [: too many arguments",
)
OCF_AGENTS = sorted({agent for row in symptoms() for agent in row.agents if re.fullmatch(r"ocf:\w+:[\w-]+", agent)})


@pytest.mark.parametrize("error", SHELL_ERRORS)
def test_an_error_of_the_shell_is_explained_only_by_rows_for_the_agent_whose_script_it_names(error):
    assert len(OCF_AGENTS) > 50
    for agent in OCF_AGENTS:
        _, provider, name = agent.split(":")
        text = error.format(script=f"/usr/lib/ocf/resource.d//{provider}/{name}")
        seen = symptom_in_messages(None, [text])
        assert seen is None or {agent, "ocf:*"} & {*seen.symptom.agents}, (agent, seen.symptom.id)


ANYBODYS_ERRORS = (
    "Permission denied",
    "open(/var/lock/state-0): Permission denied",
    "Operation failed",
    "Operation not permitted",
    "Connection refused",
    "Connection timed out",
    "Connection reset by peer",
    "Timed out",
    "No route to host",
    "Error: No such file or directory",
    "not found",
    "Invalid argument",
    "No such device",
    "Input/output error",
    "Authentication failed",
    "Unknown error",
)


@pytest.mark.parametrize("error", ANYBODYS_ERRORS)
def test_an_error_that_every_program_writes_is_explained_only_by_rows_for_all_agents(error):
    known = symptom_in_messages("ocf:linbit:drbd", [error], "stop")
    for resource in ("drbd_r0", "p_web", "store", None):
        for text in (error, f"r0: {error}", f"Command 'x' failed: {error}"):
            seen = symptom_in_messages(None, [text], "stop", None, resource)
            assert seen is None or "ocf:*" in seen.symptom.agents, (text, seen.symptom.id)
    assert known is None or "ocf:*" in known.symptom.agents


def test_root_that_is_refused_a_file_points_to_selinux(tmp_path):
    line = "Aug 29 10:07:48 node5 lrmd[5061]:  notice: {}:24776:stderr [ open(/var/lock/state-0): Permission denied ]"
    (tmp_path / "messages").write_text(f"{line.format('drbd_r0_stop_0')}\n")
    [found] = diagnosed(tmp_path)
    assert found.symptom == "agent-permission"
    assert "/var/lock/state-0" in found.title
    assert "SELinux" in " ".join(found.remedy)


def test_a_function_that_the_library_of_the_agents_lacks_is_the_cause_in_a_pasted_line(tmp_path):
    text = "Nov 23 02:01:35 node1 lrmd: [63]: info: RA output: (r_db:0:monitor:stderr) {}"
    (tmp_path / "corosync.log").write_text(
        text.format(f"{SHELL_ERRORS[0]}\n").format(script="/x/resource.d//heartbeat/pgsql")
    )
    [found] = diagnosed(tmp_path)
    assert found.symptom == "agent-newer-than-library"
    assert "ocf_local_nodename" in found.title


def test_what_an_agent_says_before_it_is_killed_is_the_cause_only_if_it_can_wait_for_it():
    busy, wrong = (
        case for case in POSITIVE if name_of(case) in ("filesystem-busy/positive", "pgsql-not-promotable/positive")
    )
    assert diagnosed_copy(busy)[0].rule == "operation-timeout"
    assert {finding.symptom for finding in diagnosed_copy(wrong) if finding.rule == "operation-timeout"} == {None}


def test_what_is_to_be_pasted_is_quoted_for_the_shell():
    names = {"directory": "/srv/a b; reboot"}
    assert template_of(Shell("ls -ld {directory}")).fill_or_none(names).line == "$ ls -ld '/srv/a b; reboot'"
    assert template_of(Shell("ls -ld {device}")).fill_or_none(names) is None


def test_the_cases_are_those_of_the_symptoms():
    assert {folder.name for folder in SYMPTOMS.iterdir() if folder.is_dir()} <= {row.id for row in symptoms()}


@each_case(map(case_name, POSITIVE))
def test_the_intended_symptom_comes_first_and_nothing_else_is_found(case):
    findings = case.findings
    first = next(finding.symptom for finding in findings if finding.symptom or finding.rule != "operation-timeout")
    if subject_of(case.name) in RESTATING and first != subject_of(case.name):
        assert first in {row.id for row in symptoms() if not row.restates}  # another line names the cause
        return
    if first in TOO.get(name_of(FOLDERS[case.name]), ()):  # a later failure leads if it blocks the recovery
        assert stands_in_the_way(case.data, findings[0])
        first = findings[1].symptom
    assert first == subject_of(case.name)
    assert symptoms_of(findings) <= {subject_of(case.name), *TOO.get(name_of(FOLDERS[case.name]), ())}


# Rows that only say that it failed.
RESTATING = {row.id for row in symptoms() if row.restates}
# What failed next in the same capture, for a reason of its own.
TOO = {"filesystem-read-failed/positive": {"filesystem-no-device"}}


@each_case(map(case_name, FIRST))
def test_remedies_name_real_objects(case):
    finding = case.findings[0]
    assert finding.evidence
    for line in (finding.title, finding.cause, *finding.remedy, *finding.verify):
        assert not re.search(r"\{\w+[|}]|\0|None", line), line
    assert any(line.startswith("$ ") for line in (*finding.remedy, *finding.verify))


@each_case(map(case_name, NEAR_MISSES))
def test_a_near_miss_does_not_match(case):
    assert subject_of(case.name) not in symptoms_of(case.findings)


@for_each([case for case in FIRST if case.parent.name not in NO_OPERATION], name_of)
@pytest.mark.long
def test_the_same_message_from_a_successful_operation_does_not_match(case):
    def succeeded(line):
        for failed, well in FAILED:
            line = re.sub(failed, well, line)
        return None if REPEATED.search(line) else line

    with copied(case) as folder:
        changed(folder, succeeded)
        assert symptoms_of(diagnosed(folder)) == set()


@pytest.mark.sweeps
@for_each([case for case in FIRST if case.parent.name not in NO_OPERATION | FENCING], name_of)
def test_the_same_message_from_another_agent_does_not_match(case):
    """That is an agent with rows of its own: one of an unknown name may be a copy."""
    [row] = [row for row in symptoms() if row.id == case.parent.name]
    own = "|".join(re.escape(agent.rpartition(":")[2]).replace(r"\*", r"[\w-]+") for agent in row.agents)

    def of_another(line):
        line = re.sub(r"^(primitive \S+) \S+", r"\1 ocf:heartbeat:tomcat", line)
        return re.sub(rf"(?<= )(?:{own})(?=[([])", "tomcat", line)

    with copied(case) as folder:
        changed(folder, of_another)
        generic = {row.id for row in symptoms() if any(agent.startswith("ocf:*") for agent in row.agents)}
        assert symptoms_of(diagnosed(folder)) <= generic


@pytest.mark.sweeps
@for_each(FIRST, name_of)
def test_losing_any_one_line_gives_no_wrong_cause(case):
    """Weaker or none is right: an error with another symptom is not."""
    whole = diagnosed_copy(case)
    known = symptoms_of(whole) | {None} | (SBD if case.parent.name.startswith("sbd-") else set())
    for line, sure in without_one_line(case, whole):
        wrong = {finding.symptom for finding in sure} - known
        assert wrong == set(), f"without {line.file}:{line.line}: {line.text}"
