"""A ban that only sudo's log has may have been refused."""

from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.wording.statements import describe_state
from tests.history.changes.logged_changes import sudo
from tests.support.cluster_data import data_of
from tests.support.excerpts import start


def test_a_ban_without_a_result_is_only_said_to_have_been_asked_for(tmp_path):
    (tmp_path / "messages").write_text(start(0, "web") + sudo(90, "pcs resource ban web red"))
    with data_of(tmp_path) as data:
        [ban] = facts_of(data, FactKind.BANNED)
    assert describe_state([ban]).text == "A command asked to ban web from red"
