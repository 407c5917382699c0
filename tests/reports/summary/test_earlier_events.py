"""What happened earlier on a cluster stays out of what is said about something else."""

import gzip

import pytest

from ha_report.answer.subject import Question
from ha_report.diagnosis.engine import findings_of
from ha_report.results.finding_wording import Aspect
from ha_report.views.build_summary import build_summary
from ha_report.views.incident_list.entries import incident_entries
from tests.support.excerpts import at, fenced, line, rejoined, row, scheduler, split, start, status, stop
from tests.support.timed_logs import logs

GROUP = "primitive ip ocf:heartbeat:IPaddr2\nprimitive web ocf:heartbeat:apache\ngroup site ip web"
COROSYNC = """\
totem {
    version: 2
}
nodelist {
    node {
        name: red
        nodeid: 1
        ring0_addr: 192.0.2.1
    }
    node {
        name: blue
        nodeid: 2
        ring0_addr: 192.0.2.2
    }
}"""
ADDRESSES = """\
2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 state UP
    inet 192.0.2.1/24 scope global eth0
3: eth1: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 state UP
    inet 198.51.100.1/24 scope global eth1"""


def answer_on(data, asked_us=None):
    return build_summary(data, findings_of(data), version="0", question=Question(asked_us=asked_us)).answer


def state_text(data, asked_us=None):
    return "\n".join(part.full_text for part in answer_on(data, asked_us).state_lines)


def target_role(second, role):
    path = (
        "/cib/configuration/resources/group[@id='site']/primitive[@id='ip']/meta_attributes[@id='ip-meta_attributes']"
    )
    texts = (
        f"Diff: --- 0.{second}.0 2",
        f"Diff: +++ 0.{second + 1}.0 (null)",
        f"+  /cib:  @epoch={second + 1}",
        f"+  {path}/nvpair[@id='ip-meta_attributes-target-role']:  @value={role}",
    )
    return "".join(line(second, "red", "pacemaker-based", f"info: {text}") for text in texts)


def test_a_disabled_part_and_the_rest_of_its_group_are_one_interruption(tmp_path):
    disabled = [target_role(600, "Stopped"), scheduler(600, " * Stop       web     ( red )  due to required ip start")]
    log = [start(0, "ip"), start(1), *disabled, stop(601), stop(602, "ip")]
    log += [target_role(700, "Started"), start(701, "ip"), start(702)]
    with logs(tmp_path, {"messages": log, "crm.txt": ["node 1: red", GROUP]}) as data:
        assert "Interrupted on request: site, for 1.7 min around" in state_text(data)


def test_a_planned_interruption_that_is_over_is_no_part_of_the_present(tmp_path):
    log = [start(0), scheduler(9, "Node red is in standby-mode"), stop(10), start(12, node="blue")]
    with logs(tmp_path, {"messages": log, "crm_mon.txt": [status(row("web", "Started blue"))]}) as data:
        assert "Interrupted on request" in state_text(data)
        assert "Interrupted" not in state_text(data, asked_us=at(3600))


def test_a_split_does_not_explain_an_earlier_fencing(tmp_path):
    log = [fenced(0, "red", by="blue"), split(1200), fenced(1210, "blue"), rejoined(1300)]
    with logs(tmp_path, {"messages": log}) as data:
        titles = [entry.full_title for entry in incident_entries(data, findings_of(data))]
    assert ["lost contact" in title for title in titles] == [False, True]


@pytest.mark.parametrize(("card", "is_named"), [("eth0", True), ("eth1", False)])
def test_a_change_of_addresses_bears_on_a_split_only_on_a_card_of_corosync(tmp_path, card, is_named):
    command = f"kim : TTY=pts/0 ; PWD=/home/kim ; USER=root ; COMMAND=/usr/sbin/ip addr flush dev {card}"
    log = [start(0), line(420, "red", "sudo", command), split(600), rejoined(700)]
    files = {"red/messages": log, "red/corosync.conf": [COROSYNC], "red/ip_addr.txt": [ADDRESSES]}
    with logs(tmp_path, files) as data:
        changes = [
            part.sentence for each in findings_of(data) for part in each.wording.parts if part.aspect is Aspect.CHANGED
        ]
    assert any("ip addr flush" in change for change in changes) is is_named


def test_a_move_to_a_node_without_a_log_does_not_date_a_later_doubt(tmp_path):
    log = [start(0), stop(10), start(500, "ip")]
    last = status(
        row("web", "FAILED blue (UNCLEAN)"), second=600, nodes="Node blue: UNCLEAN (offline)\nOnline: [ red ]"
    )
    with logs(tmp_path, {"red/messages": log, "red/crm_mon.txt": [last]}) as data:
        assert state_text(data).splitlines()[0] == "May be down: web"


def test_a_status_alone_says_nothing_of_what_the_logs_have(tmp_path):
    with logs(tmp_path, {"crm_mon.txt": [status(row("web", "Started red"))]}) as data:
        assert answer_on(data).headline.sentence == "No failure is listed, but no cluster log was read"


def test_nor_does_a_log_that_cannot_be_read(tmp_path):
    (tmp_path / "pacemaker.log.gz").write_bytes(b"\x1f\x8b\x08" + bytes(range(256)))
    with logs(tmp_path, {"crm_mon.txt": [status(row("web", "Started red"))]}) as data:
        assert answer_on(data).headline.sentence == "No failure is listed, but no cluster log was read"


def test_a_log_that_was_read_in_part_was_read(tmp_path):
    text = "".join(f"Nov 23 02:00:00 red sshd[{pid}]: Connection closed by port {pid**3}\n" for pid in range(9000))
    packed = gzip.compress(text.encode())
    (tmp_path / "messages.gz").write_bytes(packed[: len(packed) // 2])
    with logs(tmp_path, {"crm_mon.txt": [status(row("web", "Started red"))]}) as data:
        assert "the files have no cluster messages" in answer_on(data).headline.sentence
