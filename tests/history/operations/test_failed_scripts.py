"""Resource scripts of Heartbeat without Pacemaker that failed, with the errors of their agents."""

import pytest

from ha_report.history.operations.haresources import failed_scripts
from tests.support.excerpts import agent, line

RETURNED = "ERROR: Return code 1 from /etc/ha.d/resource.d/Filesystem"
COMPLAINT = "ERROR: Couldn't mount filesystem /dev/sdb on /srv\n"


def test_each_run_of_a_script_has_its_own_errors(read):
    error = "ERROR: Couldn't mount filesystem", "Filesystem_/dev/sdb", "red", "Filesystem"
    log = read(*(agent(second, *error) + line(second + 1, "red", "ResourceManager", RETURNED) for second in (0, 600)))
    found = [[event.line for event in (*script.complaints, *script.results)] for script in failed_scripts(log)]
    assert found == [[1, 2], [3, 4]]


@pytest.mark.parametrize(
    ("files", "complaints"),
    [
        pytest.param({"a.txt": f"{COMPLAINT}{RETURNED}\n"}, [1], id="before it"),
        pytest.param({"a.txt": f"{RETURNED}\n{COMPLAINT}"}, [], id="after it"),
        pytest.param({"a.txt": f"\n{RETURNED}\n", "b.txt": COMPLAINT}, [], id="in another file"),
        pytest.param({"a.txt": f"heartbeat[8]: ERROR: Cannot rename a file\n{RETURNED}\n"}, [], id="of a daemon"),
    ],
)
def test_an_error_without_its_program_is_of_the_script_whose_result_follows(read, files, complaints):
    [script] = failed_scripts(read(files=files))
    assert (script.name, [event.line for event in script.complaints]) == ("Filesystem", complaints)
