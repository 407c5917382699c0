"""How sources are opened, and what is said of those that give nothing."""

import gzip
import io
import os
import sys
import tempfile
import zipfile

import pytest

from ha_report.files.destination import NoTemporaryDirectory
from ha_report.reading.read_sources import NothingToRead, read_cluster_data, source_base_name
from tests.support.archives import member, tar_of

RESULT = (
    b"Nov 23 02:01:35.575 node02 pacemaker-controld  [96] (log_executor_event) \tnotice: Result of start operation for r_ip on"
    b" node02: error ([findif] failed) | CIB update 15, graph action confirmed; call=6 key=r_ip_start_0 rc=1\n"
)
FOREIGN = b"Nov 23 02:01:11 web01 nginx[7]: GET /index.html 200\n" * 9
TAR = tar_of(member("ha-log", RESULT))
NOTHING = "nothing in it that ha-report can read"


@pytest.fixture
def write(tmp_path, monkeypatch):
    """Return a function that writes files into the current folder, which is empty."""
    monkeypatch.chdir(tmp_path)

    def write_files(files):
        for name, data in files.items():
            (tmp_path / name).parent.mkdir(exist_ok=True)
            (tmp_path / name).write_bytes(data)

    return write_files


def read(*sources):
    """Return the files that tell of a failure, the problems, and the lines of progress."""
    progress = []
    with read_cluster_data(sources, None, progress.append) as (data, problems):
        return [entry.path for entry in data.inputs if entry.events], problems, progress


def zip_of(name, data):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        archive.writestr(name, data)
    return packed.getvalue()


@pytest.mark.parametrize("archive", [TAR, gzip.compress(TAR), zip_of("ha-log", RESULT)], ids=["tar", "gzip", "zip"])
def test_an_archive_is_unpacked_by_itself_and_in_a_folder(write, archive):
    write({"case/packed": archive})
    assert read("case/packed") == (["ha-log"], [], ["Unpacking case/packed"])
    assert read("case") == (["packed/ha-log"], [], ["Unpacking case/packed"])


def test_a_compressed_log_in_a_folder_is_no_archive(write):
    write({"case/ha-log.gz": gzip.compress(RESULT)})
    assert read("case") == (["ha-log.gz"], [], [])


def test_the_archives_of_a_folder_are_unpacked_by_name(write):
    write({f"case/{name}.tar": TAR for name in "caebd"})
    assert read("case")[2] == [f"Unpacking case/{name}.tar" for name in "abcde"]


def test_archives_inside_one_another_are_unpacked_three_deep(write):
    archive = TAR
    for name in ("4.tar", "3.tar", "2.tar"):
        archive = tar_of(member(name, archive))
    write({"case/1.tar": archive, "case/ha-log": RESULT})
    assert read("case")[2][-1] == "Unpacking case/1.tar/2.tar/3.tar"


@pytest.mark.parametrize(
    ("files", "source", "problem"),
    [
        ({}, "gone", "gone: no such file or directory"),
        ({}, "ha-log/below", "ha-log/below: not a directory"),
        ({"letter": b"Dear colleague,\nall is well.\n"}, "letter", f"letter: {NOTHING}"),
        ({"mail/letter": b"Dear colleague,\nall is well.\n"}, "mail", f"mail: {NOTHING}"),
        ({"empty": b""}, "empty", "empty: the file is empty"),
        ({"logs/messages": b""}, "logs", f"logs: {NOTHING}"),
    ],
)
def test_a_source_that_gives_nothing_is_named_once(write, files, source, problem):
    write({"ha-log": RESULT, **files})
    assert read("ha-log", source)[:2] == (["ha-log"], [problem])


def test_logs_of_other_programs_are_named_in_order(write):
    write({"ha-log": RESULT} | {f"{name}.log": FOREIGN.replace(b"index", name.encode()) for name in "abcde"})
    _, problems, _ = read("ha-log", *(f"{name}.log" for name in "caebd"))
    assert problems == [f"{name}.log: a log without any message of a cluster" for name in "abcde"]


def test_standard_input_and_a_pipe_are_read(monkeypatch):
    for source in ("-", "/dev/fd/{}"):
        reading, writing = os.pipe()
        os.write(writing, RESULT)
        os.close(writing)
        with os.fdopen(reading) as pipe:
            monkeypatch.setattr(sys, "stdin", pipe)
            name = "stdin" if source == "-" else source.format(reading)
            assert read(source.format(reading)) == ([name], [], [f"Reading {name}"])


def test_without_a_disk_to_write_to_a_log_is_read_and_an_archive_is_not(write, tmp_path, monkeypatch):
    write({"ha-log": RESULT, "case.tar": TAR})
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path / "none"))
    assert read("ha-log") == (["ha-log"], [], [])
    with pytest.raises(NoTemporaryDirectory):
        read("case.tar")


def test_a_source_is_named_after_its_link_and_a_dot_after_its_folder(write, tmp_path):
    write({"case/ha-log": RESULT})
    (tmp_path / "latest").symlink_to("case")
    assert [source_base_name(source) for source in ("latest", ".", "case/..")] == [
        "latest",
        tmp_path.name,
        tmp_path.name,
    ]


DEEP = "a/" * 120 + "ha-log"


@pytest.mark.parametrize(
    ("name", "why"),
    [(DEEP, "it is nested deeper than 100 directories"), ("../ha-log", "its path points outside the archive")],
)
def test_an_archive_of_which_everything_is_refused_says_why(write, name, why):
    write({"packed": tar_of(member(name, RESULT))})
    with pytest.raises(NothingToRead) as refusal:
        read("packed")
    assert str(refusal.value).count(f"was left in the archive: {why}\n") == 1


def test_members_beyond_a_limit_are_a_problem_also_where_others_are_read(write):
    write({"packed": tar_of(member("ha-log", RESULT), member(DEEP, RESULT), member(f"{DEEP}.1", RESULT))})
    files, [problem], _ = read("packed")
    assert files == ["ha-log"]
    assert problem.endswith("(and 1 more) was left in the archive: it is nested deeper than 100 directories")
