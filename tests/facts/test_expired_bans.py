"""A ban ends with the failure-timeout or with the loss of its node, although the CIB keeps a part of the failure."""

import re
from datetime import UTC, datetime

import pytest

from ha_report.facts.model import FactKind
from ha_report.incidents.present_state import present_state
from tests.support.cluster_data import data_of

FAILED_S = 1_780_000_000
CIB = """<cib validate-with="pacemaker-3.9" epoch="7" have-quorum="1" dc-uuid="1" execution-date="{now}"><configuration>
<crm_config/><nodes><node id="1" uname="node01"/></nodes><resources>
<primitive id="web" class="ocf" provider="heartbeat" type="Dummy">
<meta_attributes id="m"><nvpair id="t" name="failure-timeout" value="{timeout}"/></meta_attributes>
<operations><op id="o" name="start" interval="0" on-fail="{on_fail}"/></operations></primitive>
</resources><constraints/></configuration><status>
<node_state id="1" uname="node01" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="1"><instance_attributes id="s">
<nvpair id="c" name="fail-count-web#start_0" value="INFINITY"/><nvpair id="l" name="last-failure-web#start_0" value="{failed}"/>
</instance_attributes></transient_attributes><lrm><lrm_resources>
<lrm_resource id="web" class="ocf" provider="heartbeat" type="Dummy">
<lrm_rsc_op id="web_last_failure_0" operation="start" call-id="5" rc-code="1" op-status="0" interval="0"
 last-rc-change="{failed}" transition-key="1:1:0:x"/>
</lrm_resource></lrm_resources></lrm></node_state></status></cib>
"""


@pytest.mark.parametrize(
    ("age_s", "timeout", "on_fail", "is_banned"),
    [
        (61, "1min", "restart", False),
        (60, "1min", "restart", True),
        (61, "0", "restart", True),
        (61, "60", "block", True),
    ],
)
def test_a_ban_holds_until_its_failure_expires(tmp_path, age_s, timeout, on_fail, is_banned):
    (tmp_path / "cib.xml").write_text(
        CIB.format(now=FAILED_S + age_s, failed=FAILED_S, timeout=timeout, on_fail=on_fail)
    )
    with data_of(tmp_path) as data:
        assert bool(present_state(data).facts(FactKind.BANNED)) is is_banned


@pytest.mark.parametrize("has_count", [True, False])
def test_a_lost_node_is_banned_only_while_the_cib_has_its_fail_count(tmp_path, has_count):
    cib = CIB.format(now=FAILED_S + 120, failed=FAILED_S, timeout="0", on_fail="restart")
    cib = cib.replace('in_ccm="true" crmd="online" join="member"', 'in_ccm="false" crmd="offline" join="down"')
    if not has_count:
        cib = re.sub(r"(?s)<transient_attributes.*</transient_attributes>", "", cib)
    (tmp_path / "cib.xml").write_text(cib)
    ban = "pacemaker-schedulerd[89]:  warning: Forcing web away from node01 after 1000000 failures (max=1000000)"
    (tmp_path / "messages").write_text(f"{datetime.fromtimestamp(FAILED_S, UTC).isoformat()} node02 {ban}\n")
    with data_of(tmp_path) as data:
        assert bool(present_state(data).facts(FactKind.BANNED)) is has_count
