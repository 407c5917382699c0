"""Logs and their rotated files are cut to the periods, in one session or two, even if their times mislead."""

import gzip
import os
import shutil
import subprocess
import time
from dataclasses import replace

import pytest

from collectors.collect import CollectionRun
from collectors.node.program import CollectionScope, program
from collectors.node.ssh import Access
from collectors.redaction.hold_until_masked import BlockStore
from collectors.redaction.mask_file import Redactor
from tests.collectors.collecting import ALL_SHELLS
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

T = int(time.time()) - 5 * 86400
ISO, SYSLOG = "%Y-%m-%dT%H:%M:%SZ", "%b %d %H:%M:%S"
JSON = '{"level":"info","logger":"shop","time":"' + ISO
TRACE = "\tat Shop.run(Shop.java:7)\n"
STEPPED_JOURNAL = ROOT / "tests/data/field/faults/journal-lost-before-clock-step/system.journal.xz"
SET_BACK_JOURNAL = ROOT / "tests/data/clock-set-back.journal.xz"


def lines(first, last, form=ISO, wrong_by=0, text="app: line"):
    return "".join(
        f"{time.strftime(form, time.gmtime(T + second + wrong_by))} node01 {text} {second}\n"
        for second in range(first, last + 1)
    )


def write(path, text, changed):
    path.parent.mkdir(exist_ok=True)
    path.write_bytes(gzip.compress(text.encode()) if path.suffix == ".gz" else text.encode())
    os.utime(path, (T + changed,) * 2)


def at(*periods):
    return tuple((T + first, T + last) for first, last in periods)


class Sessions:
    """Runs the real program on the log `a` and its rotated files, into one receiver."""

    def __init__(self, folder):
        self.folder = folder
        self.scope = CollectionScope(T, T + 9999, 0, extra_logs=(str(folder / "a"),))
        self.collection = CollectionRun(self.scope, Access(), Redactor(), lambda _: None, here="n")
        self.receiver = self.collection.new_receiver("n", folder, BlockStore(folder))

    def take(self, code="", only=("logs",), skew=0, **changes):
        text = program(replace(self.scope, asked_s=int(time.time()) - skew, **changes), only)
        start = 'export TZ=UTC; piece_bytes=16384 scanned_blocks=4; log_paths() { echo "$extra_logs"; }'
        text = text.replace("/etc/logrotate.conf", f"{self.folder}/logrotate.conf")
        self.collection.run_program(self.receiver, text.replace("\nmain\n", f"\n{start}\n{code}\nmain\n"), 0)
        assert self.receiver.record.problem is None
        self.receiver.folder = bundle = self.folder / f"bundle{time.monotonic_ns()}"
        self.receiver.write_files(None, keep=True)
        self.records = {row.name: replace(row, seconds=None) for row in self.receiver.records({}, written=True)}
        return {path.name: path.read_bytes().decode("latin-1") for path in bundle.glob("*")}


@pytest.fixture
def rotated(tmp_path):
    for number, name in enumerate(["a.4.gz", "a.3.gz", "a.2.gz", "a.1", "a"]):
        write(tmp_path / name, lines(number * 2000, number * 2000 + 1999), number * 2000 + 1999)
    return Sessions(tmp_path)


NO_AWK = 'have() { [ $1 != awk ] && command -v "$1" >/dev/null; }'
with_and_without_awk = pytest.mark.parametrize("code", ["", NO_AWK], ids=["awk", "no awk"])


@with_and_without_awk
def test_only_the_periods_are_sent(rotated, code):
    assert rotated.take(code, periods=at((10, 20), (1900, 2100), (8100, 8110), (8500, 9500))) == {
        "a.4": lines(10, 20) + lines(1900, 1999),
        "a.3": lines(2000, 2100),
        "a": lines(8100, 8110) + lines(8500, 9500),
    }
    assert not any(row.gap for row in rotated.records.values())


def test_of_the_files_between_two_periods_only_the_first_is_opened(rotated, tmp_path):
    rotated.take(f'choose_rights() {{ echo "$leaf" >>{tmp_path}/opened; }}', periods=at((10, 20), (9000, 9001)))
    opened = {name for name in (tmp_path / "opened").read_text().split() if (tmp_path / name).exists()}
    assert opened == {"./a.4.gz", "./a.3.gz", "./a"}


def test_mtimes_that_a_copy_has_changed_lose_nothing(rotated, tmp_path):
    for number, path in enumerate(sorted(tmp_path.glob("a*"))):
        os.utime(path, (T + 20_000 + number,) * 2)
    assert rotated.take(periods=at((4100, 4110))) == {"a.2": lines(4100, 4110)}


@pytest.mark.parametrize("skew", [0, 300, -300])
def test_two_sessions_give_what_one_does_whatever_skew_the_second_measures(rotated, tmp_path, skew):
    first = rotated.take(log_periods=at((1000, 1100), (9000, 9100)))
    assert first == {"a.4": lines(1000, 1100), "a": lines(9000, 9100)}
    both = rotated.take(skew=skew, log_periods=at((500, 999), (1101, 8999), (9101, 9999)))
    single = Sessions(tmp_path)
    assert both == single.take(log_periods=at((500, 9999)))
    assert rotated.records == single.records


def test_a_log_without_times_comes_once_and_its_secrets_are_counted_once(tmp_path):
    write(tmp_path / "a", "password=hunter22\nhunter22 again\n", 500)
    sessions = Sessions(tmp_path)
    first, records = sessions.take(log_periods=at((100, 200))), sessions.records
    assert sessions.take(log_periods=at((0, 99), (201, 900))) == first == {"a": "password=******\n****** again\n"}
    assert sessions.records == records


def test_a_forgotten_log_is_taken_anew(rotated):
    rotated.take(periods=at((9000, 9001)))
    rotated.receiver.forget("a")
    assert rotated.take(periods=at((9500, 9501))) == {"a": lines(9500, 9501)}


def test_a_whole_compressed_file_replaces_its_part(rotated):
    rotated.take(periods=at((10, 20)))
    assert rotated.take(periods=at((0, 1999))).keys() == {"a.4.gz"}


def test_a_limit_drops_the_oldest_lines_of_all_files_and_says_so(rotated):
    assert rotated.take(cap_bytes=len(lines(7000, 9999)) + 5) == {"a": lines(8000, 9999), "a.1": lines(7000, 7999)}
    assert {name for name, row in rotated.records.items() if row.status == "truncated"} == {"a.1", "a.2", "a.3", "a.4"}


@pytest.mark.parametrize("name", ["a", "a.1.gz"])
@pytest.mark.parametrize("hours", [-9, 5.5, -48])
def test_a_log_in_another_zone_is_recognised_by_its_mtime(tmp_path, name, hours):
    write(tmp_path / "a", lines(3001, 3002, SYSLOG, hours * 3600), 3002)
    write(tmp_path / name, lines(0, 3000, SYSLOG, hours * 3600), 3000)
    assert [*Sessions(tmp_path).take(periods=at((100, 200))).values()] == [lines(100, 200, SYSLOG, hours * 3600)]


@with_and_without_awk
@pytest.mark.parametrize("hours", [-9, 9])
@pytest.mark.parametrize("current", ["", lines(9001, 9002, SYSLOG)], ids=["empty", "in the right zone"])
def test_a_compressed_file_s_zone_does_not_depend_on_the_current_file(tmp_path, code, hours, current):
    write(tmp_path / "a.2.gz", lines(-9, -1, SYSLOG, hours * 3600), -1)
    write(tmp_path / "a.1.gz", lines(0, 9000, SYSLOG, hours * 3600), 9000)
    write(tmp_path / "a", current, 9002)
    assert Sessions(tmp_path).take(code, periods=at((100, 200))) == {"a.1": lines(100, 200, SYSLOG, hours * 3600)}


def test_a_large_compressed_file_with_zones_that_begins_where_its_predecessor_ends_is_not_read_through(tmp_path):
    write(tmp_path / "a.2.gz", lines(-9, -1), -1)
    write(tmp_path / "a.1.gz", lines(0, 9000), 9000)
    write(tmp_path / "a", "", 9002)
    sent = Sessions(tmp_path).take("last_blocks() { :; }", periods=at((100, 200)))
    assert sent == {"a.1": lines(100, 200)}


@pytest.mark.parametrize("name", ["a", "a.1.gz"])
@pytest.mark.parametrize("count", [1000, 9000])
@pytest.mark.parametrize("period", [(500, 9999), (10, 20)])
def test_a_date_inside_a_message_does_not_empty_a_log_of_an_unknown_form(tmp_path, name, count, period):
    apache = "[%a %b %d %H:%M:%S %Y]"
    text = lines(0, 0, apache, text="valid from 2020-01-01T00:00:00Z") + lines(1, count, apache)
    write(tmp_path / name, text, count)
    [sent] = Sessions(tmp_path).take(periods=at(period)).values()
    assert sent == text or gzip.decompress(sent.encode("latin-1")).decode() == text


@pytest.mark.parametrize("said_s", [-7 * 365 * 86400, -3600, 999])
@pytest.mark.parametrize("dated", [(0,), (0, 1000)])
def test_nor_does_a_recent_date_or_one_in_the_last_line(tmp_path, said_s, dated):
    said = time.strftime(ISO, time.gmtime(T + said_s))
    texts = ((second, f"queued at {said}" if second in dated else "line") for second in range(1001))
    text = "".join(lines(second, second, "[%a %b %d %H:%M:%S %Y]", text=text) for second, text in texts)
    write(tmp_path / "a", text, 1000)
    assert Sessions(tmp_path).take(periods=at((10, 20))) == {"a": text}


@pytest.mark.parametrize("form", ["[%a %b %d %H:%M:%S %Y]", "%H:%M:%S"])
@pytest.mark.parametrize(
    "last",
    [
        pytest.param("", id="first"),
        pytest.param(lines(1000, 1000, text="stopped"), id="both"),
        pytest.param(TRACE * 400, id="trace"),
        pytest.param(TRACE * 400 + lines(1000, 1000, text="starting") + TRACE, id="restart"),
        pytest.param(lines(1000, 1000, text="starting") * 25, id="restart loop"),
    ],
)
def test_nor_do_banners_that_begin_with_a_date(tmp_path, form, last):
    text = lines(0, 0, text="starting") + lines(0, 1000, form) + last
    write(tmp_path / "a", text, 1000)
    assert Sessions(tmp_path).take(periods=at((10, 20))) == {"a": text}


def test_nor_does_a_date_in_a_message_of_a_log_without_times(tmp_path):
    text = "the certificate of this server is valid from 2020-01-01T00:00:00Z\n" + "a line\n" * 1000
    write(tmp_path / "a", text, 1000)
    assert Sessions(tmp_path).take(periods=at((10, 20))) == {"a": text}


@with_and_without_awk
@pytest.mark.parametrize("form", ["[%a %b %d %H:%M:%S %Y]", "%H:%M:%S", "job %j%H%M%S"])
@pytest.mark.parametrize(("said_s", "said_form"), [(-7 * 365 * 86400, ISO), (86400, ISO), (4600, "%F %T")])
def test_nor_do_dates_in_all_of_its_messages(tmp_path, code, form, said_s, said_form):
    text = lines(0, 1000, form, text=f"is due at {time.strftime(said_form, time.gmtime(T + said_s))}")
    write(tmp_path / "a", text, 1000)
    assert Sessions(tmp_path).take(code, periods=at((10, 20))) == {"a": text}


@pytest.mark.parametrize(
    ("name", "code"),
    [("a", "scanned_blocks=65"), ("a", "scanned_blocks=256"), ("a", NO_AWK), ("a.1.gz", "")],
    ids=["seeking", "read through", "sh", "compressed"],
)
@pytest.mark.parametrize("form", ["[%a %b %d %H:%M:%S %Y]", "-"], ids=["unknown form", "no time"])
def test_the_lines_below_a_banner_are_kept_for_any_period_before_the_next(tmp_path, name, code, form):
    between = lines(0, 0, text="starting") + lines(1, 2000, form, text="x" * 500)
    write(tmp_path / name, lines(-900, -1) + between + lines(2001, 9000, text="starting"), 9000)
    assert [*Sessions(tmp_path).take(code, periods=at((1000, 1010))).values()] == [between]
    [later] = Sessions(tmp_path).take(code, periods=at((8100, 8101))).values()
    wanted = lines(8100, 8101, text="starting")
    assert later.endswith(wanted) if code == NO_AWK else later == wanted  # without awk, the search is coarser


@with_and_without_awk
@pytest.mark.parametrize(("form", "said_s"), [(ISO, -999_999), (ISO, 950), (ISO, 999_999), (JSON, -999_999)])
def test_a_date_among_the_last_undated_lines_does_not_date_those_above(tmp_path, code, form, said_s):
    end = f"fatal: the lease\n  has run out at {time.strftime(ISO, time.gmtime(T + said_s))}\nexiting\n"
    write(tmp_path / "a", lines(0, 900, form) + end, 1400)
    assert Sessions(tmp_path).take(code, periods=at((1200, 1300)))["a"].endswith(end)


@with_and_without_awk
def test_the_undated_end_of_a_large_compressed_file_is_kept(tmp_path, code):
    write(tmp_path / "a.2.gz", lines(-9, -1), -1)
    write(tmp_path / "a.1.gz", lines(0, 9000) + TRACE, 9500)
    write(tmp_path / "a", "", 9502)
    assert Sessions(tmp_path).take(code, periods=at((9300, 9400))) == {"a.1": lines(9000, 9000) + TRACE}


@pytest.mark.parametrize(("hours", "period"), [((0, 9), (8000, 8010)), ((9, 0), (100, 110))])
def test_a_zone_may_change_within_a_large_compressed_file(tmp_path, hours, period):
    before, after = (hour * 3600 for hour in hours)
    write(tmp_path / "a.2.gz", lines(-9, -1, SYSLOG, before), -1)
    write(tmp_path / "a.1.gz", lines(0, 5000, SYSLOG, before) + lines(5001, 9000, SYSLOG, after), 9000)
    write(tmp_path / "a", "", 9002)
    assert lines(*period, SYSLOG, 9 * 3600) in Sessions(tmp_path).take(periods=at(period))["a.1"]


def test_the_history_of_apt_is_cut(tmp_path):
    entry = (
        "\nStart-Date: %Y-%m-%d  %H:%M:%S\nCommandline: apt upgrade\nUpgrade: a (1, 2)\nEnd-Date: %Y-%m-%d  %H:%M:%S\n"
    )
    write(tmp_path / "a", "".join(time.strftime(entry, time.gmtime(T + second)) for second in range(1001)), 1000)
    assert Sessions(tmp_path).take(periods=at((10, 20)))["a"].count("Commandline") == 11


@pytest.mark.parametrize(
    ("form", "trace"), [(ISO, TRACE * 9), (ISO, TRACE * 400), (JSON, "")], ids=["9", "400", "JSON"]
)
def test_a_log_is_cut_if_its_times_begin_their_lines_or_most_lines_have_one(tmp_path, form, trace):
    entries = [lines(second, second, form) + trace for second in range(1001)]
    write(tmp_path / "a", "".join(entries), 1000)
    first = 9 if trace else 10  # a trace may have been written in the next second
    assert Sessions(tmp_path).take(periods=at((10, 20))) == {"a": "".join(entries[first:21])}


def test_a_log_that_has_changed_to_an_unknown_form_of_time_is_not_cut(tmp_path):
    text = lines(0, 900) + lines(970, 1000, "[%a %b %d %H:%M:%S %Y]")
    write(tmp_path / "a", text, 1000)
    assert Sessions(tmp_path).take(periods=at((980, 990))) == {"a": text}


@pytest.mark.parametrize(
    "end",
    [lines(996, 1000, "[%a %b %d %H:%M:%S %Y]"), "Segmentation fault\n", "Segmentation fault"],
    ids=["time", "none", "no line break"],
)
@pytest.mark.parametrize("code", ["", "reads_vendor_times=yes"], ids=["awk", "sh"])
def test_the_undated_end_of_a_log_may_be_as_new_as_its_mtime(tmp_path, end, code):
    write(tmp_path / "a", lines(0, 900) + end, 1000)
    assert Sessions(tmp_path).take(code, periods=at((985, 999))) == {"a": lines(900, 900) + end}
    assert Sessions(tmp_path).take(code, periods=at((10, 20))) == {"a": lines(10, 20)}
    assert Sessions(tmp_path).take(code, periods=at((1100, 1200))) == {}


@pytest.mark.in_turns
@pytest.mark.parametrize(
    "last_dated",
    ["  DETAIL: expired 2020-01-01 00:00:00\n", "  DETAIL: valid until 2040-01-01 00:00:00\n", lines(-5000, -5000)],
    ids=["past", "future", "clock set back"],
)
@pytest.mark.parametrize(("name", "last"), [("a", 900), ("a", 100_000), ("a.1.gz", 900)])
@pytest.mark.parametrize("code", ["", "reads_vendor_times=yes"], ids=["awk", "sh"])
def test_the_undated_end_of_a_log_is_kept_after_a_time_that_is_out_of_order(tmp_path, last_dated, name, last, code):
    end = last_dated + "\0\0\n\nSegmentation fault\n"
    write(tmp_path / name, lines(0, last) + end, last + 500)
    taken = Sessions(tmp_path).take(code, periods=at((last + 300, last + 400)))
    assert [*taken.values()] in ([end], [lines(last, last) + end])


def test_the_undated_end_of_a_log_comes_with_all_lines_of_the_last_second(tmp_path):
    end = lines(900, 900).replace("line", "fatal") + lines(900, 900) + TRACE
    write(tmp_path / "a", lines(0, 899) + end, 1000)
    assert Sessions(tmp_path).take(periods=at((985, 999))) == {"a": end}


def test_an_old_date_in_the_last_message_does_not_widen_the_periods(tmp_path):
    end = "  DETAIL: expired 2020-01-01 00:00:00\n" + TRACE
    write(tmp_path / "a", lines(0, 1000) + end, 1000)
    assert Sessions(tmp_path).take(periods=at((10, 20), (900, 910))) == {"a": lines(10, 20) + lines(900, 910) + end}


def test_the_undated_end_of_a_log_is_kept_after_a_date_that_is_an_hour_ahead(tmp_path):
    end = f"  valid until {lines(8600, 8600).split()[0]}\nSegmentation fault\n"
    write(tmp_path / "a", lines(0, 900) + end, 5000)
    assert Sessions(tmp_path).take(periods=at((4000, 4900))) == {"a": lines(900, 900) + end}


def test_the_last_lines_of_a_large_log_are_kept_if_their_clock_was_days_behind(tmp_path):
    end = lines(104_900, 105_000, wrong_by=-3 * 86400)
    write(tmp_path / "a", lines(0, 100_000) + end, 105_000)
    assert Sessions(tmp_path).take(periods=at((104_000, 106_000)))["a"].endswith(end)


def test_a_json_log_that_ends_with_a_crash_is_cut(tmp_path):
    write(tmp_path / "a", lines(0, 1000, JSON) + TRACE * 25, 1000)
    assert Sessions(tmp_path).take(periods=at((10, 20))) == {"a": lines(10, 20, JSON)}


def test_a_compressed_file_that_takes_too_long_to_cut_is_sent_as_it_is(rotated, tmp_path):
    sent = rotated.take("cut_file() { sleep 600; }", periods=at((10, 20)), item_timeout_s=1)
    assert sent["a.4.gz"].encode("latin-1") == (tmp_path / "a.4.gz").read_bytes()


@pytest.mark.parametrize("name", ["a", "a.1.gz"])
@pytest.mark.parametrize(("wrong_by", "seconds"), [(-32400, 1000), (32400, 200)])
def test_a_wrong_clock_at_a_boot_loses_no_line_around_it(tmp_path, name, wrong_by, seconds):
    boot = "\0" * 3000 + lines(2400, 2400 + seconds, wrong_by=wrong_by)
    wanted = lines(2000, 2399) + boot + lines(2401 + seconds, 3600)
    write(tmp_path / name, lines(0, 1999) + wanted + lines(3601, 5500), 5500)
    assert [*Sessions(tmp_path).take(periods=at((2000, 3600))).values()] == [wanted]


def test_a_damaged_compressed_file_is_sent_as_it_is_with_a_gap(rotated, tmp_path):
    os.truncate(tmp_path / "a.4.gz", 4000)
    os.utime(tmp_path / "a.4.gz", (T + 1999,) * 2)
    rotated.take(periods=at((100, 1900)))
    assert rotated.records["a.4.gz"].gap.startswith("it is damaged")


@pytest.mark.parametrize("is_absolute", [True, False])
def test_rotated_files_are_found_in_an_olddir(tmp_path, is_absolute):
    (tmp_path / "logrotate.conf").write_text(f"  olddir {tmp_path / 'old' if is_absolute else 'old'}\n")
    for name in ("old/a.1", "old/secure.1"):
        write(tmp_path / name, lines(0, 9), 9)
    assert Sessions(tmp_path).take() == {"a.1": lines(0, 9)}


@pytest.mark.parametrize("shell", ALL_SHELLS)
@pytest.mark.parametrize(("limit", "gap"), [(21, ""), (15, "only the newest 15 lines of a log are kept\n")])
@pytest.mark.usefixtures("rotated")
def test_a_search_is_limited_after_the_cut(node, tmp_path, shell, limit, gap):
    start = f'from={T} periods={T + 5990}:{T + 6010}; note_gap() {{ echo "$1"; }}'
    assert node.sh(f"{start}; recent_lines app {limit} {tmp_path}/a newest_of", shell) == gap + lines(
        6011 - limit, 6010
    )


@pytest.mark.parametrize("reader", ["newest_logs", "logs_of_other_nodes"])
def test_the_lines_near_an_old_failure_are_found_early_in_a_long_log(node, reader):
    write(node.root / "var/log/db.log.1.gz", lines(0, 9000), 9000)
    write(node.root / "var/log/db.log", lines(9001, 19000), 19000)
    failures = "".join(lines(second, second, text="Setting last-failure-db") for second in (500, 9500))
    start = f"from={T} periods='{T + 400}:{T + 600} {T + 9400}:{T + 9600}' searched_bytes=30000"
    said = node.sh(f"{start}; latest_cluster_messages() {{ echo '{failures}'; }}; {reader} {node.root}/var/log/db.log")
    assert [lines(second, second) in said for second in (499, 5000, 9499, 15000)] == [True, False, True, False]


@pytest.mark.parametrize("odd_names", [[], ["a b"]])
def test_of_many_files_in_a_directory_those_of_the_periods_are_chosen(node, odd_names):
    for number, name in enumerate([*map(str, range(60)), "below/60", *odd_names]):
        write(node.root / "inputs" / name, "x", number * 100)
    said = node.sh(
        f"box=$work periods='{T + 100}:{T + 150} {T + 5900}:{T + 7000}'; changed_in_window {node.root}/inputs"
    )
    assert [line.split()[-1] for line in said.splitlines()] == ["1", "2", "59", "60"]
    assert (node.root / "work/left-out").exists() == bool(odd_names)


def test_the_recorder_s_lines_are_those_of_the_periods_and_the_minutes_before(node):
    for number in range(4):
        write(node.root / f"records/{number}.txt", lines(number * 1000, number * 1000 + 999), number * 1000 + 999)
    said = node.sh(f"records={node.root}/records periods='{T + 900}:{T + 1010} {T + 3500}:{T + 3501}'; recorded_lines")
    assert said == lines(600, 1010) + lines(3200, 3501)


@pytest.mark.parametrize("awk", ["command awk", "mawk", "original-awk", "busybox awk"])
def test_a_repeated_message_is_filtered_once_with_the_same_result(node, awk):
    texts = ["CRON[7]: (a) CMD (x hunter)", "systemd[1]: Started", "systemd[11]: Started", "cron CMD (y hunter: z)"]
    log = node.write(
        "cron", "".join(lines(second, second, text=text)[:-3] + "\n" for second in range(5) for text in texts)
    )
    start = f'awk() {{ {awk} "$@"; }}; counted() {{ tee $work/given | without_arguments; }}'
    said = node.sh(f"{start}; once_per_message counted <{log}")
    assert said == node.sh(f"without_arguments <{log}")
    assert (said.count("\n"), "hunter" in said) == (15, False)
    assert (node.root / "work/given").read_text().count("CRON") == 1


def test_only_a_period_that_ends_with_the_window_is_extended(node):
    code = "to=9 periods='1:2 5:9' log_periods=5:6; extend_periods 12; echo $periods, $log_periods"
    assert node.sh(code) == "1:2 5:12, 5:6\n"


@pytest.mark.skipif(not shutil.which("journalctl"), reason="needs journalctl")
def test_a_journal_whose_clock_went_back_comes_whole_and_once_from_overlapping_sessions(tmp_path):
    (tmp_path / "system.journal").write_bytes(subprocess.check_output(["xz", "-dc", STEPPED_JOURNAL]))
    (tmp_path / "journalctl").write_text(f'#!/bin/sh\nexec {shutil.which("journalctl")} -D {tmp_path} "$@"\n')
    (tmp_path / "journalctl").chmod(0o755)
    sessions, first = Sessions(tmp_path), 1_795_400_000
    for period, count in [((first + 5, first + 9), 5), ((first - 600, first + 900), 40)]:
        text = sessions.take(f"PATH={tmp_path}:$PATH", {"journal.log"}, log_periods=(period,))["journal.log"]
        assert (text.count("\n"), text.splitlines()) == (count, sorted(set(text.splitlines())))
    assert (sessions.records["journal.log"].status, sessions.records["journal.log"].gap) == ("ok", None)


@pytest.mark.skipif(not shutil.which("journalctl"), reason="needs journalctl")
@pytest.mark.parametrize(("begin", "count", "has_gap"), [(5, 6, True), (32, 4, False), (-90_000, 36, False)])
def test_a_journal_has_a_gap_if_its_clock_was_set_back_to_before_the_period(tmp_path, begin, count, has_gap):
    """Its one boot has an entry for each of 40 seconds; those from 20 to 29 are a day behind."""
    (tmp_path / "system.journal").write_bytes(subprocess.check_output(["xz", "-dc", SET_BACK_JOURNAL]))
    (tmp_path / "journalctl").write_text(f'#!/bin/sh\nexec {shutil.which("journalctl")} -D {tmp_path} "$@"\n')
    (tmp_path / "journalctl").chmod(0o755)
    sessions, first = Sessions(tmp_path), 1_795_400_000
    sent = sessions.take(f"PATH={tmp_path}:$PATH", {"journal.log"}, log_periods=((first + begin, first + 35),))
    assert (sent["journal.log"].count("\n"), bool(sessions.records["journal.log"].gap)) == (count, has_gap)


def test_a_signal_at_the_end_of_the_journal_is_not_its_exit_status(tmp_path):
    sessions = Sessions(tmp_path)
    code = "journalctl() { :; }; reversed_entries() { echo entry; exec >&-; sleep 1; kill -USR1 $$; sleep 0.2; }"
    assert sessions.take(code, {"journal.log"}) == {"journal.log": "entry\n"}
    assert sessions.records["journal.log"].exit_status == 0
