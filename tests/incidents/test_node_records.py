"""What the records say of each node, and of quorum, at the end of the files."""

from ha_report.incidents.node_records import node_record, node_records
from ha_report.incidents.quorum_record import quorum_record
from tests.incidents.pacemaker_lines import idle
from tests.incidents.small_cluster import cluster, fenced, lost
from tests.support.timed_logs import line


def test_a_fenced_node_is_down_and_silent(tmp_path):
    with cluster(tmp_path, *lost(60, "red", "blue"), fenced(65, "red", "blue"), idle(70)) as data:
        states = {name: (node.is_up, node.is_away, node.shows_life) for name, node in node_records(data).items()}
        assert states == {"blue": (True, False, True), "red": (False, True, False)}
        quorum = quorum_record(data)
        assert (quorum.present, quorum.missing, quorum.are_missing_silent) == (("blue",), ("red",), True)


def test_a_lost_node_that_logs_on_is_neither_up_nor_silent(tmp_path):
    later = line(3600, "pacemaker-controld[7]:  notice: State transition S_IDLE -> S_POLICY_ENGINE", "red")
    with cluster(tmp_path, *lost(60, "red", "blue"), later) as data:
        red = node_record(data, "red")
        assert (red.is_up, red.is_away, red.shows_life) == (None, True, True)
        assert not quorum_record(data).are_missing_silent


def test_nothing_is_claimed_of_an_unknown_node(tmp_path):
    with cluster(tmp_path, idle(70)) as data:
        green = node_record(data, "green")
        assert (green.is_up, green.is_away, green.shows_life, green.side) == (None, False, False, None)
        assert "green" not in node_records(data)
