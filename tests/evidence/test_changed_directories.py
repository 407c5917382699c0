"""A directory's time of change is no evidence if the edit of a file in it explains that time."""

import pytest

from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.from_failures import trouble_of_failure
from ha_report.history.operations.folded_failures import failures
from tests.support.timed_logs import CONTROLLER, at, line, logs, started


def paths(directory_changed, file_written):
    owner = "uid=7(shop)\tgid=7(shop)"
    old, changed, written = (at(second) // 10**6 for second in (-500, directory_changed, file_written))
    return [
        "# ha-report: paths",
        f"-rw-r--r--\t{owner}\t{written}\t{written}\t9\t1-aa\t/etc/shop/main.conf",
        f"drwxr-xr-x\t{owner}\t{old}\t{changed}\t-\t-\t/etc/shop",
    ]


@pytest.mark.parametrize(("directory_changed", "is_told"), [(2000, False), (2500, True)])
def test_a_directory_is_told_only_if_it_changed_apart_from_its_file(tmp_path, directory_changed, is_told):
    rows = [
        *started(0),
        line(1000, f"{CONTROLLER} Result of stop operation for shop on node01: ok"),
        *started(3000, result="error"),
        line(3001, "shop[702]: error: cannot load /etc/shop/main.conf"),
    ]
    files = {
        "node01/syslog": sorted(rows),
        "node02/syslog": started(9, "node02")[:1],
        "node01/paths.txt": paths(directory_changed, 2000),
        "node02/paths.txt": paths(-500, -500),
    }
    with logs(tmp_path, files) as data:
        clues = evidence_on(data, trouble_of_failure(data, failures(data)[0])).clues.differs
    assert any(clue.text.startswith("/etc/shop was replaced") for clue in clues) == is_told
