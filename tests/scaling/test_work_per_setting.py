"""A long configuration of a service takes the same work for each line; see also test_work_per_failure.py."""

import pytest

from ha_report.diagnosis.probes.access import probe_access
from tests.diagnosis.causes.two_nodes import CONFIGURATION, failed_start, paths, result
from tests.scaling.line_counts import faster_than_linear, work_on

FILES = {
    "one file": lambda _number: "/etc/tally/tally.conf",
    "a file each": lambda number: f"/etc/tally/{number}.conf",
}


def bundle(folder, count, said, file_of):
    """Write two nodes whose configurations name `count` paths; on node02 every third is closed, and every third missing."""
    logs = result(1, "node01", "start", "ok") + result(4, "node01", "stop", "ok"), failed_start("node02", said)
    states = ["drwx------ clerk"] * 3, ["drwx------ clerk", "drwx------ root", ""]
    for node, log, state, port in zip(("node01", "node02"), logs, states, (80, 81), strict=True):
        files = {}
        for number in range(count):
            files.setdefault(file_of(number), []).append(
                f"root /opt/site{number};\nuser clerk;\nlisten{number} {port};\n"
            )
        texts = {
            "messages": log,
            "crm_configure.txt": CONFIGURATION.format("color=red"),
            "paths.txt": paths(*(f"/opt/site{number} {state[number % 3]}" for number in range(count))),
            "service_config.txt": "# ha-report: service-config\n"
            + "".join(f"\n==> {path}\n{''.join(lines)}" for path, lines in files.items()),
        }
        (folder / node).mkdir(parents=True)
        for name, text in texts.items():
            (folder / node / name).write_text(text)
    return folder


@pytest.mark.in_turns
@pytest.mark.parametrize(
    ("said", "files"),
    [
        ("it sulks", "one file"),
        ("it sulks", "a file each"),
        ("Permission denied", "one file"),
        ("No such file or directory", "a file each"),
    ],
)
@pytest.mark.long
def test_the_lines_of_a_configuration_are_not_compared_each_with_all(said, files, tmp_path):
    def work(count):
        return work_on(bundle(tmp_path / str(count), count, said, FILES[files]))

    work(3)  # fills the caches of the process
    few, many = work(30), work(120)
    assert any(code is probe_access.__code__ and lines > 120 for code, lines in many.items())
    assert faster_than_linear(few, many) == {}
