"""Each of DRBD's tools shows the same state."""

import pytest

from parsers.machine.drbd import read_state
from tests.support.cluster_data import diagnosed

PROC = " 3: cs:StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown   r-----\n"
INIT_SCRIPT = "m:res   cs          ro               ds                 p\n3:data  StandAlone  Primary/Unknown  UpToDate/DUnknown  r-----  ext4\n"
OVERVIEW = "  3:data/0  StandAlone Primary/Unknown UpToDate/DUnknown /srv ext4 9G 1G 8G 12%\n"
EVENTS = """\
exists resource name:data role:Primary suspended:no
exists connection name:data peer-node-id:1 conn-name:blue connection:StandAlone role:Unknown
exists device name:data volume:0 minor:3 disk:UpToDate client:no quorum:yes
exists peer-device name:data peer-node-id:1 conn-name:blue volume:0 replication:Off peer-disk:DUnknown
exists -
"""


def states(text):
    rows = read_state(text.splitlines(), "paste").drbd_connections
    return [(row.device, row.state, row.role, row.disk, row.peer_disk) for row in rows]


@pytest.mark.parametrize("text", [INIT_SCRIPT, OVERVIEW, EVENTS])
def test_each_layout_is_recognised_and_read(tmp_path, text):
    assert states(text) == [("data", "StandAlone", "Primary", "UpToDate", "DUnknown")]
    (tmp_path / "paste.txt").write_text(text)
    assert "data is not replicated" in diagnosed(tmp_path)[0].title


def test_a_table_names_the_device_of_proc_drbd():
    assert {device for device, *_ in states(PROC + INIT_SCRIPT)} == {"data"}


def test_a_device_that_is_not_configured_keeps_its_number():
    assert states(INIT_SCRIPT.replace("data", "??not-found??"))[0][0] == "drbd3"


def test_the_volume_that_is_not_up_to_date_speaks_for_its_resource():
    disks = ("UpToDate", "Diskless", "UpToDate")
    text = "".join(f"{n}:data/{n} Connected Primary/Secondary {disk}/UpToDate\n" for n, disk in enumerate(disks))
    assert states(text) == [("data", "Connected", "Primary", "Diskless", "UpToDate")]
