"""A headline names a constraint that was added after the attribute which its rule tests had been set."""

import pytest

from tests.history.changes.logged_changes import saved
from tests.placement.cibs import state
from tests.support.excerpts import start, stop
from tests.support.outputs import printed, unwrapped

ZONE = '<instance_attributes id="a"><nvpair id="a-z" name="zone" value="{}"/></instance_attributes>'
NO_FENCING = (
    '<crm_config><cluster_property_set id="p"><nvpair id="p-f" name="stonith-enabled" value="false"/>'
    "</cluster_property_set></crm_config>"
)
RULE = (
    '<rsc_location id="only-dmz" rsc="web"><rule id="r" score="-INFINITY">'
    '<expression id="e" attribute="zone" operation="ne" value="dmz1"/></rule></rsc_location>'
)


def configuration(epoch, zone, constraints):
    text = saved(3 * epoch, epoch, status=state("red").replace('id="d"', 'id="1"'))
    text = text.replace("<crm_config/>", NO_FENCING).replace("<cib ", '<cib have-quorum="1" ')
    text = text.replace('uname="red"/>', f'uname="red">{ZONE.format(zone)}</node>')
    return text.replace("<constraints>", f"<constraints>{constraints}")


@pytest.mark.parametrize(("between", "is_named"), [(("DMZ", ""), True), (("dmz1", RULE), False)])
def test_the_constraint_is_named_only_if_it_came_last(tmp_path, between, is_named):
    cibs = [configuration(1, "dmz1", ""), configuration(2, *between), configuration(3, "DMZ", RULE)]
    (tmp_path / "pengine").mkdir()
    for number, text in enumerate(cibs):
        (tmp_path / "pengine" / f"pe-input-{number}").write_text(text)
    (tmp_path / "cib.xml").write_text(cibs[-1])
    (tmp_path / "messages").write_text(start(0) + stop(11))
    text = unwrapped(printed("show", tmp_path))
    assert "zone is DMZ on red" in text
    assert ("the new constraint only-dmz applies, as zone is DMZ on red" in text) is is_named
