"""What the kernel reports of a network card at the time of a loss is the reason of the loss."""

import pytest

from tests.support.cluster_data import diagnosed

HANG = "e1000e 0000:02:00.0 eth0: Detected Hardware Unit Hang:"
WATCHDOG = "NETDEV WATCHDOG: eth0 (tg3): transmit queue 0 timed out"
DOWN = "tg3 0000:01:00.0 eth0: Link is down"


def lines(node, *messages):
    return "".join(f"2026-11-23T{time}+00:00 {node} {message}\n" for time, message in messages)


def findings(folder, kernel, at="02:04:51"):
    """Return the findings on three nodes, of which the second loses its links."""
    lost = "corosync[18]:   [TOTEM ] A new membership (1.{}) was formed. Members {}"
    (folder / "node01.log").write_text(
        lines(
            "node01",
            ("02:04:52", "corosync[17]:   [KNET  ] link: host: 2 link: 0 is down"),
            ("02:05:01", lost.format("2ca", "left: 2")),
            ("02:05:01", "corosync[17]:   [TOTEM ] Failed to receive the leave message. failed: 2"),
            ("02:05:01", "corosync[17]:   [QUORUM] Members[2]: 1 3"),
            ("02:19:43", lost.format("2d3", "joined: 2")),
            ("02:19:43", "corosync[17]:   [QUORUM] Members[3]: 1 2 3"),
        )
    )
    (folder / "node02.log").write_text(
        lines(
            "node02",
            (at, f"kernel: {kernel}"),
            ("02:04:51", "corosync[18]:   [KNET  ] link: host: 1 link: 0 is down"),
            ("02:04:51", "corosync[18]:   [KNET  ] host: host: 1 has no active links"),
            ("02:05:01", lost.format("2cb", "left: 1 3")),
            ("02:05:01", "corosync[18]:   [TOTEM ] Failed to receive the leave message. failed: 1 3"),
            (
                "02:05:01",
                "corosync[18]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.",
            ),
            ("02:05:01", "corosync[18]:   [QUORUM] Members[1]: 2"),
        )
    )
    return diagnosed(folder)


@pytest.mark.parametrize(
    ("kernel", "fault"),
    [
        (HANG, "its network card eth0 hung"),
        (WATCHDOG, "its network card eth0 stopped transmitting"),
        (DOWN, "its network card eth0 lost its link"),
    ],
)
def test_a_node_was_cut_off_because_of_its_card(tmp_path, kernel, fault):
    found = findings(tmp_path, kernel)
    assert found[0].node == "node02"
    assert found[0].title.endswith(fault)
    assert kernel in found[0].evidence[0].text
    assert [finding for finding in found if finding.rule == "node-lost"] == []  # the others only seemed lost to it


def test_trouble_of_a_card_at_another_time_is_not_the_reason(tmp_path):
    assert "card" not in findings(tmp_path, HANG, at="01:10:02")[0].title


def test_a_token_that_was_lost_with_the_card_has_its_reason(tmp_path):
    (tmp_path / "messages").write_text(
        lines(
            "node01",
            ("02:04:51", f"kernel: {WATCHDOG}"),
            ("02:04:55", "corosync[17]:   [TOTEM ] A processor failed, forming new configuration."),
        )
    )
    assert diagnosed(tmp_path)[0].title.endswith("its network card eth0 stopped transmitting")
