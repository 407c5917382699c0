"""On the lab's bundles of broken services: what no message of the service names decides nothing."""

import re

import pytest

from ha_report.diagnosis.advice.command_template import SIDE_EFFECTS
from ha_report.diagnosis.findings.title import LONGEST_HEADLINE
from ha_report.knowledge.actions import Verb
from ha_report.results.claim import Basis
from ha_report.results.step import commands_in
from tests.support.all_cases import FIELD, sampled_cases
from tests.support.cluster_data import diagnosed, unpack_archives

pytestmark = pytest.mark.long

BUNDLES = [name for name in FIELD if name.startswith("field/services/") and "control-" not in name]
OF_CHECKS = (SIDE_EFFECTS["directories"], SIDE_EFFECTS["module"])  # of looking for the cause, as with `nginx -t`
RESULT = re.compile(r"(?m)^(.{15,40} node\d+ )pacemaker-controld\[\d+\]: .*Result of ")
ERRORS = ("cannot open /opt/weather/feed: Permission denied", "connect to 203.0.113.9:81: No route to host")
FAULTS = "missing\t/opt/weather/cache\n----------\tuid=0(root)\tgid=0(root)\t1\t1\t5\t-\t/opt/weather/feed\n"
OF_SERVICE = re.compile(
    r"(?m)^.*(?:\)\[\d+\]: |output ?\[|std(?:err|out)|node\d+ (?!pacemaker|corosync|systemd|sudo)\S+\[\d+\]: ).*\n"
)
REASON = re.compile(
    r"""exit-?reason=(?:"[^"]*"|'.*'|.*)|because '.*'|(?<=error|alled|nning|gured) \(.*\)"""
    r"|(?<=error'|alled'|nning'|gured') \(.*\)"  # crm_mon
    r"|(?<=exited with status \d) \(.*\)"  # the executor
    r"|(?<=\(error|talled|unning|igured): .*(?=\))"  # the scheduler
)


def rewrite(folder, names, change):
    for path in folder.rglob("*"):
        if path.name in names:
            path.write_text(change(path.read_text(errors="replace")))


def with_errors(text):
    return RESULT.sub(lambda at: "".join(f"{at[1]}weather[9]: ERROR: {each}\n" for each in ERRORS) + at[0], text)


def commands(finding):
    return set(commands_in(finding.steps))


@pytest.fixture
def folder(case):
    with case.copy() as copy:
        unpack_archives(copy)
        yield copy


@sampled_cases(BUNDLES)
def test_errors_and_faults_of_another_program_change_no_headline_and_add_no_command(case, folder):
    before = case.findings[0]
    rewrite(folder, ("journal.log", "syslog", "messages", "ha-log.txt"), with_errors)
    rewrite(folder, ("paths.txt",), lambda text: text + FAULTS)
    after = diagnosed(folder)[0]
    assert after.title == before.title
    assert len(after.title) <= (2 * LONGEST_HEADLINE if after.basis is Basis.QUOTED else LONGEST_HEADLINE)
    assert commands(after) <= commands(before)


@sampled_cases(BUNDLES)
def test_without_the_words_of_the_service_no_command_changes_a_node(folder):
    for path in [*folder.rglob("*service_logs.txt"), *folder.rglob("pe-*")]:
        path.unlink()
    logs = ("journal.log", "syslog", "messages", "ha-log.txt", "pacemaker.log", "services.txt")
    statuses = ("cib.xml", "crm_mon.xml", "crm_mon.txt", "crm_mon_o.txt", "crm_mon_rn.txt", "crm_verify.txt")
    rewrite(folder, (*logs, *statuses), lambda text: REASON.sub("", OF_SERVICE.sub("", text)))
    first = next(each for each in diagnosed(folder) if each.rule != "fenced-alive")  # that rests on the cluster's words
    changing = [step for step in commands(first) if step.effect != "reads" and step.side_effect not in OF_CHECKS]
    changing = [step for step in changing if step.action.verb is not Verb.START_NODE]  # a fenced node has to come back
    assert [step for step in changing if not step.line.startswith(("$ crm", "$ pcs", "$ cibadmin"))] == []
