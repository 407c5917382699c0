"""On the lab's bundles of broken services: what no message of the service names decides nothing."""

import re
import tarfile

import pytest

from ha_report.diagnosis.advice import Command
from ha_report.diagnosis.investigation.trigger_in_headline import LONGEST_HEADLINE
from tests.support.incidents import diagnosed
from tests.support.paths import SHARED

pytestmark = [pytest.mark.long, pytest.mark.field]

BUNDLES = [path for path in sorted(SHARED.glob("field/services/*/in/*.tar.xz")) if "control-" not in path.parts[-3]]
RESULT = re.compile(r"(?m)^(.{15,40} node\d+ )pacemaker-controld\[\d+\]: .*Result of ")
ERRORS = ("cannot open /opt/weather/feed: Permission denied", "connect to 203.0.113.9:81: No route to host")
FAULTS = "missing\t/opt/weather/cache\n----------\tuid=0(root)\tgid=0(root)\t1\t1\t5\t-\t/opt/weather/feed\n"
OF_SERVICE = re.compile(
    r"(?m)^.*(?:\)\[\d+\]: |output ?\[|std(?:err|out)|node\d+ (?!pacemaker|corosync|systemd|sudo)\S+\[\d+\]: ).*\n"
)
REASON = re.compile(r"""exit-?reason=(?:"[^"]*"|'.*'|.*)|because '.*'|(?<=error|alled|nning|gured) \(.*\)""")


def rewrite(folder, names, change):
    for path in folder.rglob("*"):
        if path.name in names:
            path.write_text(change(path.read_text(errors="replace")))


def with_errors(text):
    return RESULT.sub(lambda at: "".join(f"{at[1]}weather[9]: ERROR: {each}\n" for each in ERRORS) + at[0], text)


def commands(finding):
    return {step for step in finding.remedy if isinstance(step, Command)}


@pytest.fixture(params=BUNDLES, ids=lambda path: path.parts[-3])
def folder(request, tmp_path):
    with tarfile.open(request.param) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            (tmp_path / member.name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / member.name).write_bytes(archive.extractfile(member).read())
    return tmp_path


def test_errors_and_faults_of_another_program_change_no_headline_and_add_no_command(folder):
    before = diagnosed(folder)[0]
    rewrite(folder, ("journal.log", "syslog", "messages", "ha-log.txt"), with_errors)
    rewrite(folder, ("paths.txt",), lambda text: text + FAULTS)
    after = diagnosed(folder)[0]
    assert after.title == before.title
    assert len(after.title) <= LONGEST_HEADLINE
    assert commands(after) <= commands(before)


def test_without_the_words_of_the_service_no_command_changes_a_node(folder):
    for path in [*folder.rglob("*service_logs.txt"), *folder.rglob("pe-*")]:
        path.unlink()
    logs = ("journal.log", "syslog", "messages", "ha-log.txt", "pacemaker.log", "services.txt")
    rewrite(
        folder, (*logs, "cib.xml", "crm_mon.xml", "crm_mon.txt"), lambda text: REASON.sub("", OF_SERVICE.sub("", text))
    )
    changing = [step for step in commands(diagnosed(folder)[0]) if step.effect != "reads"]
    assert [step for step in changing if not step.startswith(("$ crm", "$ pcs", "$ cibadmin"))] == []
