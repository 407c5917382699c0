"""Inputs that once flooded the screen, or took far too long."""

from datetime import datetime, timedelta
from pathlib import Path
from unittest import mock

import pytest

from ha_report.logs.reader import recorder_lines
from tests.commands.sharing import written
from tests.faults.inputs import output_of
from tests.masking.outputs import run

pytestmark = pytest.mark.sweeps

FAILED_START = (
    '<lrm_resource id="{0}" type="Dummy" class="ocf" provider="heartbeat"><lrm_rsc_op id="{0}_last_0" '
    'operation_key="{0}_start_0" operation="start" transition-key="1:3:0:u" on_node="node01" call-id="9" rc-code="6" '
    'op-status="0" interval="0" last-rc-change="1785542645"/></lrm_resource>'
)
SAMPLE = (
    "{}.500Z sample lateness=0 span=2 cpu_pressure={} io_pressure=0 memory_pressure=0 cpu_busy=5 iowait=0 steal=0 "
    "swap_in=0 swap_out=0 disk_wait=0.2 disk=vda link_errors=0 corosync=ran ;\n"
)


def test_a_hundred_resources_that_fail_alike_leave_the_screen_readable():
    names = [f"app{number}" for number in range(100)]
    resources = "".join(f'<primitive id="{name}" class="ocf" provider="heartbeat" type="Dummy"/>' for name in names)
    cib = (
        '<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="7" have-quorum="1" dc-uuid="1"><configuration>'
        f'<crm_config/><nodes><node id="1" uname="node01"/></nodes><resources>{resources}</resources></configuration>'
        '<status><node_state id="1" uname="node01" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1">'
        f"<lrm_resources>{''.join(map(FAILED_START.format, names))}</lrm_resources></lrm></node_state></status></cib>"
    )
    screen = output_of("show", written("cib.xml", cib))
    assert "could not start" in screen
    assert len(screen.splitlines()) <= 150


def test_the_records_of_ten_hours_are_not_read_again_for_each_timeout(given):
    given("records-parsed-for-each-timeout")
    lines = Path("journal.log").read_text().splitlines(keepends=True)
    repeated = "".join(
        (datetime.fromisoformat(line[:19]) - timedelta(minutes=20 * back)).isoformat() + line[19:]
        for back in reversed(range(30))
        for line in lines
    )
    end = datetime.fromisoformat("2026-12-29T12:27")
    samples = (SAMPLE.format((end - timedelta(seconds=2 * back)).isoformat(), back % 9) for back in range(18000, 0, -1))
    written("in/node01/journal.log", repeated)
    written("in/node01/recorder.txt", "# ha-report: recorder\nformat 1\n" + "".join(samples))
    with mock.patch.object(recorder_lines, "RecorderLine", wraps=recorder_lines.RecorderLine) as parsed:
        run("analyze", "in", "-o", "report")
    assert 18000 <= parsed.call_count <= 2 * 18000  # for the charts, and for the causes
