"""The variants of sar's text."""

import pytest

from ha_report.cluster.cluster_data import ALL_TIMES
from ha_report.common.times import SECOND, instant, named_zone
from parsers.readers_by_format import SAR, system_format
from parsers.system.sar import metrics


def report(table, date="2026-05-04"):
    return f"Linux 6.1.0 (red) \t{date} \t_x86_64_\t(2 CPU)\n\n{table}\n"


def read(table, date="2026-05-04", zone="UTC", file="sar.txt"):
    assert system_format(report(table, date)) == SAR
    return list(metrics(report(table, date), file, named_zone(zone), ALL_TIMES))


def intervals(samples):
    return [(f"{instant(each.end_us):%y-%m-%d %H:%M}", (each.end_us - each.begin_us) // SECOND) for each in samples]


@pytest.mark.parametrize(
    ("date", "begin", "end"),
    [
        ("05/04/26", "12:50:00", "13:00:00"),
        ("05/04/2026", "12:50:00 PM", "01:00:00 PM"),
        ("04/05/26", "12:50:00", "13:00:00"),
        ("04.05.2026", "12:50:00", "13:00:00"),
        ("2026年05月04日", "12時50分00秒", "13時00分00秒"),
        ("2026年05月04日", "12时50分00秒", "13时00分00秒"),
    ],
)
def test_times_of_any_locale_are_in_the_zone_of_the_node(date, begin, end):
    samples = read(f"{begin}  ldavg-1\n{end}  2.50", date, "Asia/Tokyo", "sa/sar04")
    assert intervals(samples) == [("26-05-04 04:00", 600)]


@pytest.mark.parametrize(
    ("header", "row", "expected"),
    [
        ("DEV await", "dev8-0 2,50", [("disk_wait", "dev8-0", 2.5)]),
        ("%util DEV", "\x1b[34;1m 7.5%\x1b[0m vda", [("disk_busy", "vda", 7.5)]),
        ("IFACE rxkB/s txkB/s", "eth0 1.0M 512.0B", [("link_traffic", "eth0", 1024.5)]),
        ("IFACE rxbyt/s txbyt/s", "eth0 1024 1024", [("link_traffic", "eth0", 2)]),
        ("kbmemused %memused kbbuffers kbcached", "900 90 100 500", [("memory_used", None, 30)]),
        ("kbavail kbmemused %memused kbbuffers kbcached", "600 300 30 100 500", [("memory_used", None, 40)]),
        ("CPU %steal", "3 9.00", []),
        ("DEV await", "vda", []),
        ("DEV await", "vda nan", []),
        ("DEV await", "COM 5", []),
    ],
)
def test_columns_are_read_by_their_names(header, row, expected):
    samples = read(f"10:00:00  {header}\n10:10:00  {row}\nAverage:  {row}")
    assert [(each.measure, each.device, each.value) for each in samples] == expected


def test_no_interval_spans_a_restart():
    samples = read("10:00:00 %sio\n10:10:00 1\n\n10:33:00 LINUX RESTART\n\n10:40:00 %sio\n10:50:00 2")
    assert intervals(samples) == [("26-05-04 10:10", 600), ("26-05-04 10:50", 600)]
    assert [sample.line for sample in samples] == [4, 9]


def test_each_table_passes_midnight_by_itself():
    assert intervals(read("23:50:00 %sio\n00:00:00 1\n\n23:50:00 %smem\n00:00:00 1")) == [("26-05-05 00:00", 600)] * 2


def test_the_repeated_hour_follows_the_first():
    samples = read("02:50:00 %sio\n02:00:00 1\n02:10:00 1", "2026-10-25", "Europe/Berlin")
    assert intervals(samples) == [("26-10-25 01:00", 600), ("26-10-25 01:10", 600)]


def test_a_paste_that_goes_on_with_a_log_stays_a_log():
    assert system_format(report("10:00:00 %sio\n10:10:00 1\nMay  4 10:11:00 red crmd[9]: error: lost")) is None
