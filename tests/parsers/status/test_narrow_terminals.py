"""A terminal that is narrower than a mail also breaks lines inside words."""

import textwrap
from datetime import UTC

from parsers.status import text
from parsers.text.forms.model import numbered
from parsers.text.forms.wrapped import WRAPPED
from tests.support.each_row import for_each

REASON = "Could not mount device [/dev/vg_archive/lv_archive] as /srv/archive/current"
FAILURE = (
    f"  * data_fs_start_0 on red 'error' (1): call=23, status='complete', exitreason='{REASON}',"
    " last-rc-change='2026-05-04 07:31:02Z', queued=0ms, exec=212ms"
)
LOG_LINE = "May  4 10:00:00 red Filesystem(data_fs)[77]: ERROR: cannot mount /dev/vg_archive/lv_archive_of_last_year"


def cut(line, width):
    return [line[start : start + width] for start in range(0, len(line), width)]


def reason_in(lines):
    [failure] = text.read(["Failed Resource Actions:", *lines], "status.txt", UTC).operations
    return failure.exit_reason


@for_each(range(50, 80))
def test_the_reason_of_a_failure_is_whole_at_any_width_of_a_terminal(width):
    assert reason_in(cut(FAILURE, width)) == REASON


@for_each(range(60, 80))
def test_the_reason_of_a_failure_keeps_its_blanks_at_any_width_of_a_mail(width):
    assert reason_in(textwrap.wrap(FAILURE, width)) == REASON


def test_a_path_in_a_log_is_whole():
    broken = "\n".join(cut(LOG_LINE, 72) * 4)
    assert [line for _, line in WRAPPED.undo(numbered(broken))] == [LOG_LINE] * 4
