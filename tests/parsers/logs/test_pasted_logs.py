"""The zone, the period and the node of logs that people saved by hand."""

from datetime import datetime, timedelta

import pytest

from ha_report.common.times import microseconds
from tests.support.cluster_data import data_of, diagnosed

RESULT = "notice: Result of start operation for shop on {}: error"
LOCAL = "2026-09-14T03:21:{:02}+00:00 localhost {}\n".format
LOST = LOCAL(6, "pacemaker-controld[7]: notice: Node elm state is now lost")
FENCED = LOCAL(20, "pacemaker-controld[7]: notice: Peer elm was terminated (reboot) by oak on behalf of crmd.7: OK")
BOOTED = LOCAL(58, "kernel: Command line: BOOT_IMAGE=/vmlinuz ro crashkernel=256M")


def read(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_text(text)
    with data_of(folder) as data:
        return data


def us(time):
    return microseconds(datetime.fromisoformat(f"2026-09-14T{time}"))


def result_on(node):
    return LOCAL(1, f"pacemaker-controld[7]: {RESULT.format(node)}")


@pytest.mark.parametrize(
    ("header", "writer"),
    [
        ("+09:00, notice, daemon, oak, pacemaker-controld[7]:, ", "oak"),
        ("+09:00 [oak] [daemon]", None),
        (" +0900 | oak |", None),
    ],
)
def test_the_zone_of_a_time_counts_whatever_follows_it(tmp_path, header, writer):
    data = read(tmp_path, {"paste": f"2026-09-14T03:21:07{header} {RESULT.format('oak')}\n"})
    assert [(event.time_us, event.writer) for event in data.event_rows] == [(us("03:21:07+09:00"), writer)]
    assert data.zone.utcoffset(None) == timedelta(hours=9)


def test_a_service_that_logs_in_utc_does_not_give_its_node_that_zone(tmp_path):
    files = {
        "oak/db.log": "2026-09-13T18:21:00.000000Z 0 [Note] ready for connections\n",
        "oak/messages": f"Sep 14 03:21:07 oak pacemaker-controld[7]: {RESULT.format('oak')}\n",
        "elm/messages": "2026-09-14T03:20:00+09:00 elm shop[1]: ready\n",
    }
    assert [event.time_us for event in read(tmp_path, files).event_rows] == [us("03:21:07+09:00")]


def test_excerpts_may_be_in_any_order_but_a_wrong_date_does_not_count(tmp_path):
    lines = [LOST, LOCAL(40, "shop[1]: late"), LOCAL(2, "shop[1]: early"), BOOTED.replace("2026", "2036"), FENCED]
    assert read(tmp_path, {"paste": "".join(lines)}).window_us == (us("03:21:02+00:00"), us("03:21:40+00:00"))


@pytest.mark.parametrize(
    ("files", "nodes"),
    [
        ({"elm.log": BOOTED, "messages-OAK.txt": LOST + FENCED}, ["elm", "oak"]),
        ({"a": result_on("elm"), "b": result_on("oak"), "c": LOST}, ["elm", "oak", "localhost"]),
        ({"1/a": result_on("elm"), "2/a": result_on("oak"), "2/b": LOST}, ["elm", "oak", "oak"]),
        ({"elm/messages": BOOTED, "other/messages": result_on("oak") + LOST}, ["elm", "oak"]),
        ({"elm-was-lost.log": result_on("oak") + LOST}, ["oak"]),
        ({"elm-was-lost.log": LOST}, ["localhost"]),
        ({"a": result_on("localhost")}, ["localhost"]),
    ],
)
def test_each_log_of_localhost_gets_its_own_node(tmp_path, files, nodes):
    data = read(tmp_path, files)
    assert [entry.node for entry in data.inputs] == nodes
    assert {(event.file, event.writer) for event in data.event_rows} <= set(zip(files, nodes, strict=True))


def test_the_command_line_of_a_kernel_is_no_hint_of_a_crash(tmp_path):
    (tmp_path / "paste").write_text(LOST + FENCED + BOOTED)
    assert "crashkernel" not in diagnosed(tmp_path)[0].cause


def test_a_log_without_cluster_messages_is_not_called_unread(tmp_path):
    read(tmp_path, {"elm.log": BOOTED, "oak.log": LOST + FENCED})
    titles = [finding.title for finding in diagnosed(tmp_path) if finding.rule == "log-gap"]
    assert titles == ["The logs have no cluster messages from elm"]
