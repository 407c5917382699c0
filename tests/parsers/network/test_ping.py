"""Lost and late pings, read from whole outputs of ping and from parts of them."""

import pytest

from ha_report.cluster.model.core import Source
from parsers.network import ping as network_ping
from parsers.network import reader
from tests.support.paths import SHARED


def at(line):
    return Source("file", line)


SEED = """\
<省略>
64 bytes from 192.168.200.200: icmp_seq=14 ttl=64 time=0.151 ms
64 bytes from 192.168.200.200: icmp_seq=15 ttl=64 time=0.163 ms
64 bytes from 192.168.200.200: icmp_seq=17 ttl=64 time=2.87 ms
64 bytes from 192.168.200.200: icmp_seq=18 ttl=64 time=0.214 ms
64 bytes from 192.168.200.200: icmp_seq=19 ttl=64 time=0.171 ms
<省略>
"""


def the_ping(text):
    [ping] = reader.read(text.split("\n"), "file").pings
    return ping


def test_lost_and_late_pings_are_found_in_partial_output():
    ping = the_ping(SEED)
    assert (ping.target, ping.lost_sequence) == ("192.168.200.200", (16,))
    assert [(reply.sequence, reply.time_ms, reply.source) for reply in ping.late] == [(17, 2.87, at(4))]
    assert (ping.sent, ping.received, ping.interval_s) == (None, None, None)


@pytest.mark.corpus
def test_the_seed_files_give_the_same_result():
    folder = SHARED / "seed/real-address"
    after = the_ping((folder / "after/node03/ping.txt").read_text())
    started = the_ping((folder / "started/node03/ping.txt").read_text())
    assert (after.lost_sequence, [reply.sequence for reply in after.late]) == ((16,), [17])
    assert (started.lost_sequence, started.late, len(started.replies)) == ((), (), 3)


def reply(number, text="time=0.2 ms"):
    return f"64 bytes from 10.0.0.1: icmp_seq={number} ttl=64 {text}\n"


HEAD = "PING 10.0.0.1 (10.0.0.1) 56(84) bytes of data.\n"


def summary(sent, received):
    return f"\n--- 10.0.0.1 ping statistics ---\n{sent} packets transmitted, {received} received, 0% packet loss, time {(sent - 1) * 1002}ms\n"


def test_the_summary_reveals_pings_lost_at_the_end():
    ping = the_ping(HEAD + reply(2) + reply(3) + summary(5, 2))
    assert ping.lost_sequence == (1, 4, 5)
    assert (ping.sent, ping.received, ping.interval_s) == (5, 2, 1.0)


def test_no_replies_means_total_loss():
    assert the_ping(HEAD + summary(3, 0)).lost_sequence == (1, 2, 3)


def test_where_lines_were_left_out_nothing_is_lost():
    ping = the_ping(HEAD + reply(1) + "[...]\n" + reply(9) + summary(12, 12))
    assert ping.lost_sequence == ()


def test_a_ping_reported_as_lost_counts_unless_its_answer_came_late():
    text = (
        HEAD
        + "no answer yet for icmp_seq=1\nno answer yet for icmp_seq=2\n"
        + reply(2)
        + "From 10.0.0.9 icmp_seq=3 Destination Host Unreachable\n"
    )
    assert the_ping(text).lost_sequence == (1, 3)


def test_answers_out_of_order_and_twice_are_no_loss():
    ping = the_ping(HEAD + reply(2) + reply(1) + reply(2, "time=9 ms (DUP!)") + reply(3))
    assert (ping.lost_sequence, len(ping.replies)) == ((), 3)


def test_busybox_counts_from_zero_and_iputils_from_one():
    assert (
        the_ping(
            "PING 10.0.0.1 (10.0.0.1): 56 data bytes\n64 bytes from 10.0.0.1: seq=0 ttl=64 time=0.1 ms\n"
        ).lost_sequence
        == ()
    )
    assert (
        the_ping("PING ::1(::1) 56 data bytes\n64 bytes from ::1: icmp_seq=1 ttl=64 time=0.1 ms\n").lost_sequence == ()
    )


def test_the_sequence_number_wraps_after_65535():
    assert the_ping(reply(65534) + reply(65535) + reply(0) + reply(2)).lost_sequence == (65537,)


def test_a_name_with_its_address_is_the_address():
    assert the_ping("64 bytes from vip.example (10.0.0.1): icmp_req=1 ttl=64 time=0.1 ms").target == "10.0.0.1"


def test_the_interval_is_that_of_the_printed_times():
    text = "".join(f"[{1700000000 + number / 5:.6f}] " + reply(number) for number in (1, 2, 4))
    assert the_ping(text).interval_s == 0.2


def test_two_runs_stay_separate():
    text = HEAD + reply(1) + summary(1, 1) + HEAD.replace("10.0.0.1", "10.0.0.2")
    first, second = reader.read(text.split("\n"), "file").pings
    assert (first.target, second.target, second.replies) == ("10.0.0.1", "10.0.0.2", ())


def test_few_replies_give_no_baseline_and_a_millisecond_is_not_late():
    assert the_ping(reply(1) + reply(2, "time=50 ms")).late == ()
    assert the_ping(reply(1, "time=0.01 ms") * 3 + reply(4, "time=0.5 ms")).late == ()


def test_a_huge_sequence_number_costs_no_memory():
    text = "".join(reply(number) for number in (1, 60000) * 20)
    assert len(the_ping(text).lost_sequence) < network_ping.MAX_LOST + 65536
