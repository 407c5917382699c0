"""One command that deletes a member of a group is one repair."""

import pytest

from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.incidents.account.repairing_changes import deletion_behind
from tests.history.changes.logged_changes import inputs, with_group
from tests.support.excerpts import start

VIP = '<primitive id="vip" class="ocf" provider="heartbeat" type="Dummy"/>'


@pytest.mark.parametrize(("beside_group", "deleted"), [("", "vip"), (VIP, None)], ids=["deleted", "only taken out"])
def test_a_member_that_left_its_group_by_being_deleted_is_told_by_the_deletion(read, beside_group, deleted):
    later = with_group(30, 6, "fs", "app").replace("</group>", f"</group>{beside_group}")
    data = read(start(0), files=inputs(with_group(1, 5, "fs", "vip", "app"), later))
    [edit] = [fact for fact in facts_of(data, FactKind.CHANGED) if change_of(data, fact).name == "members"]
    deletion = deletion_behind(data, edit)
    assert (deletion and deletion.resource) == deleted
