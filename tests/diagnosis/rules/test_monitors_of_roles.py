"""A monitor that returns 0 fails if it was to find its resource promoted, or stopped."""

import pytest

from ha_report.diagnosis.engine import findings_of

STATUS = """Online: [ elm fir ]
Full list of resources:
 db (ocf::pacemaker:Stateful): FAILED fir
Failed Actions:
* db_monitor_{seconds}000 on fir 'ok' (0): call=5, status=complete, exitreason=''
"""
CONFIGURATION = """node 1: elm
node 2: fir
primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Master op monitor interval=20s role=Stopped
ms db-clone db
"""


@pytest.mark.parametrize(("seconds", "is_demoted"), [(10, True), (20, False)])
def test_only_the_monitor_of_the_promoted_role_shows_a_demotion(read, seconds, is_demoted):
    data = read(files={"crm_mon.txt": STATUS.format(seconds=seconds), "cib.txt": CONFIGURATION})
    [finding] = [each for each in findings_of(data) if each.claim.failures]
    assert ("expects it promoted" in finding.title) == is_demoted
