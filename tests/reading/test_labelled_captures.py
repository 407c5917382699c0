"""Real files of strangers' clusters and of the lab, held against what is known to be true of them.

`score.py` beside the cases compares.  For the seed it runs as a user would run it; for the corpus and the
hundreds of captures of the lab its comparison is called in this process.
"""

import shutil
from fnmatch import fnmatch

import pytest

from ha_report.reading.read_sources import read_cluster_data
from tests.support.outside import outside_cases
from tests.support.true_failures import against_truth

LABELS = {"truth.json", "source.txt", "README.md", "meta.json"}


def data_files(case, pattern):
    """Return the files of a case that match, without its labels, and without an archive of the folders beside it."""
    files = {path for path in case.rglob("*") if path.is_file() and path.name not in LABELS}
    if any(path.is_dir() for path in case.iterdir()):
        files -= set(case.glob("*.tar.*"))
    return [path for path in files if fnmatch(str(path.relative_to(case)), pattern)]


def compared(case, scratch, only):
    """Return what is missing, false and different in some files of a case; None where it has no such files."""
    folder = scratch / case.name
    for path in data_files(case, only):
        copy = folder / path.relative_to(case)
        copy.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy2(path, copy)
    if not folder.exists():
        return None
    with read_cluster_data([str(folder)], None, print) as (data, _):
        return against_truth(case, data)


ERAS = [f"lab/captures-eras/{era}" for era in ("1.0.12-heartbeat", "1.1.12", "1.1.24", "2.0.5", "3.0.2")]
# The detail log: that of 1.0 is ha-log; from 1.1 on it is pacemaker.log, or corosync.log where 1.1 writes there.
DETAIL = {"lab/captures": "*/pacemaker.log", ERAS[0]: "*/ha-log", ERAS[1]: "*/*.log", ERAS[2]: "*/*.log"}


@pytest.mark.in_turns
@pytest.mark.lab
@pytest.mark.parametrize("folder", ["lab/captures", *ERAS])
@pytest.mark.long
def test_every_failure_of_the_lab_is_found_in_the_detail_log_and_none_invented(tmp_path, folder):
    """tests/diagnosis/bundles/test_lab_causes.py does the same with all files."""
    only = DETAIL.get(folder, "*/pacemaker.log")
    results = {case.name: compared(case, tmp_path, only) for case in outside_cases(folder)}
    assert len(results) > 10
    assert {name: result for name, result in results.items() if any(result)} == {}


@pytest.mark.in_turns
@pytest.mark.lab
@pytest.mark.parametrize("part", ["syslog", "crm_mon*", "cib.xml"])
@pytest.mark.parametrize("folder", ["lab/captures", *ERAS])
@pytest.mark.long
def test_no_part_of_a_bundle_makes_a_false_alarm(tmp_path, folder, part):
    only = "*/messages" if (folder, part) == (ERAS[0], "syslog") else f"*/{part}"
    results = {case.name: compared(case, tmp_path, only) for case in outside_cases(folder)}
    assert any(results.values()), "no capture has such a file"
    assert {name: result[1] for name, result in results.items() if result and result[1]} == {}


@pytest.mark.long
@pytest.mark.corpus
def test_no_failure_of_a_strangers_cluster_is_missed_or_invented(tmp_path):
    results = {case.name: compared(case, tmp_path, "*") for case in outside_cases("corpus/dev")}
    assert len(results) > 10
    assert {name: result for name, result in results.items() if result and any(result)} == {}


@pytest.mark.long
@pytest.mark.corpus
def test_the_report_on_the_seed_has_its_failures(tmp_path):
    results = {case.name: compared(case, tmp_path, "*") for case in outside_cases("seed")}
    assert results
    assert {name: result for name, result in results.items() if any(result)} == {}
