"""How the files that changed around a failure are described."""

from ha_report.cluster.model.changes import FILE, Change
from ha_report.common.times import SECOND
from ha_report.incidents.story.changes import _batches, _summary_sentence


def test_files_changed_in_succession_are_listed_with_the_last_time():
    first = Change(1_798_560_000 * SECOND, FILE, "modified", "/etc/a.conf", node="elm")
    last = first._replace(time_us=first.time_us + 7 * SECOND, subject="/etc/b.conf")
    (batch,) = _batches([first, last])
    assert ":07" in _summary_sentence(batch).partition("were changed on elm, the last of them at ")[2]
