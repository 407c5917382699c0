"""The fixes that an audit prints are taken by crm and by pcs, and remove the fault for every resource that they name."""

import os
import re
import shlex
import subprocess

import pytest

from ha_report.diagnosis.checks.run import SUBJECTS, checks_in, results_of
from ha_report.results.step import lines_of
from tests.audit import clusters
from tests.diagnosis.checks import cases_of_cluster as cluster
from tests.diagnosis.checks import cases_of_services as services
from tests.diagnosis.checks.healthy import cib, data_with, edit

SUBJECT_OF = {check: subject for subject in SUBJECTS for check in checks_in(subject)}
NO_MONITORS = [edit("cib.xml", f'<op id="{name}-monitor" name="monitor" interval="10s"', f'<op id="{name}-start" name="start" interval="0"') for name in ("vip", "web")]  # fmt: skip
THRESHOLDS = [
    cluster.meta(kind, **{"migration-threshold": 2}) for kind in (cluster.WEB, 'type="IPaddr2" provider="heartbeat">')
]
CASES = [
    ("monitors", NO_MONITORS),
    ("failures-expire", THRESHOLDS),
    ("maintenance", [cib("properties", maintenance_mode="true")]),
    *((case.fault.partition(".")[0], case.changes) for case in (*cluster.CASES, *services.CASES)),
]
NEEDS_A_PERSON = re.compile(r"\b(?:edit|ID|cluster start)\b")  # or a running cluster


def fixes(folder, check, changes):
    with data_with(folder, *changes) as (data, _):
        return [step for result in results_of(data, SUBJECT_OF[check], check) for step in result.fix]


def form_of(command):
    words = command.split()[1:]
    return (
        *words[:2],
        *(word for word in words[2:4] if word in ("op", "meta", "param", "set", "add")),
        words[1] == "configure" and words[2],
    )


def made_valid(path):
    """Give each element the id that Pacemaker requires, and drop the comments, on which crm crashes."""
    numbers = iter(range(10_000))
    tags = r"<(nvpair|instance_attributes|meta_attributes|transient_attributes|utilization|lrm)\b(?! id=)"
    text = re.sub(tags, lambda tag: f'{tag[0]} id="id{next(numbers)}"', path.read_text())
    text = re.sub(r"<!--.*?-->", "", text)
    path.write_text(text.replace("<cib ", '<cib admin_epoch="0" num_updates="0" crm_feature_set="3.16.1" '))


@pytest.mark.commands
@pytest.mark.long
@pytest.mark.in_turns
@pytest.mark.parametrize("shell", ["crm", "pcs"])
def test_each_form_of_command_works_and_the_fault_is_gone(shell, tmp_path):
    tried, wrong = set(), {}
    for number, (check, changes) in enumerate(CASES):
        folder = tmp_path / str(number)
        commands = [
            command.line
            for step in fixes(folder, check, changes)
            for command in step.commands
            if command.tool == shell and command.effect != "reads"
        ]
        if set(map(form_of, commands)) <= tried or any(map(NEEDS_A_PERSON.search, commands)):
            continue
        tried.update(map(form_of, commands))
        scratch = folder / "node01/cib.xml"
        made_valid(scratch)
        for command in commands:
            words = [shell, *(["-f", str(scratch)] if shell == "pcs" else []), *shlex.split(command)[2:]]
            environment = os.environ | {"CIB_file": str(scratch), "HOME": str(tmp_path)}
            done = subprocess.run(["unshare", "--net", *words], env=environment, text=True, capture_output=True, check=False, stdin=subprocess.DEVNULL)  # fmt: skip
            if done.returncode:
                wrong[command] = done.stdout + done.stderr
        left = fixes(
            folder, check, [*changes, lambda files, scratch=scratch: files | {"node01/cib.xml": scratch.read_text()}]
        )
        wrong |= {command: wrong.get(command, "it is still advised") for command in commands if command in left}
    assert len(tried) > 5
    assert wrong == {}, "\n".join(f"{command}\n{said}" for command, said in wrong.items())


def test_a_node_without_systemd_is_told_the_name_of_the_init_script(tmp_path):
    nginx = '<primitive id="app" class="lsb" type="nginx"/>'
    files = {
        "node01/unit_files.txt": "# ha-report: unit-files\nnginx.service enabled enabled\n",
        "node01/versions.txt": "pacemaker\t1.1.7-1+deb7u1\n",
    }
    [problem] = [
        row for row in clusters.audited(tmp_path, clusters.cib(nginx), files).problems if row.rule == "started-at-boot"
    ]
    assert "$ update-rc.d nginx disable" in lines_of(problem.fix)
