import re

import pytest

from ha_report.views.build_report import build_report
from reports.html.markup import path_printer
from reports.html.page import render
from reports.text.formatting import common_folder
from tests.reports.sample_data import VERSION
from tests.support.cluster_data import data_of


@pytest.mark.parametrize(
    ("paths", "folder"),
    [
        (["a/b/n1/log", "a/b/n2/log"], "a/b/"),
        (["b.tar.xz", "b.tar.xz/n1/log", "b.tar.xz/n2/log"], "b.tar.xz/"),
        (["a/n1/log", "log"], ""),
        (["a/node1/log", "a/node10/log"], "a/"),
        (["/var/log/messages"], "/var/log/"),
        (["/a/log", "/b/log"], ""),
        (["log"], ""),
        ([], ""),
    ],
)
def test_the_folder_of_all_files_is_found(paths, folder):
    assert common_folder(paths) == folder


def test_a_path_is_shown_without_that_folder_alone():
    shown = path_printer("a/")
    assert (shown("a/n1/log"), shown("b/a/log")) == ("n1/<wbr>log", "b/<wbr>a/<wbr>log")


def test_the_lines_behind_the_marks_of_the_timeline_have_the_same_paths(tmp_path):
    line = "2026-11-23T02:01:{}+00:00 node01 pacemaker-controld[9]:  notice: Result of {} operation for web on node01: {}\n"
    (tmp_path / "node01").mkdir()
    (tmp_path / "node01" / "syslog").write_text(
        line.format("10", "start", "ok") + line.format("40", "monitor", "error")
    )
    with data_of(tmp_path) as made:
        page = render(build_report(made, [], version=VERSION))
    places = re.findall(r"<desc[^>]*>([^\t]*)\t", page)
    assert places
    assert set(places) <= {"syslog:1", "syslog:2"}
