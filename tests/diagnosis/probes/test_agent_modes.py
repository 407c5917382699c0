"""An agent's file is blamed only if its mode explains the failure."""

import pytest

from ha_report.results.step import commands_in
from tests.support.cluster_data import diagnosed
from tests.support.timed_logs import write
from tests.vendors.vendor_clusters import result

AGENT = "/usr/lib/ocf/resource.d/heartbeat/nginx"
DENIED = "insufficient privileges"


@pytest.mark.parametrize(
    ("mode", "provider", "outcome", "is_blamed"),
    [
        ("-rw-r--r--", "heartbeat", DENIED, True),
        ("-rwxr-xr-x", "heartbeat", DENIED, False),
        ("-rwx------", "heartbeat", DENIED, False),
        ("-rw-r--r--", "heartbeat", "error", False),
        ("-rw-r--r--", "local", DENIED, False),
    ],
)
def test_only_an_agent_that_nobody_may_execute_is_made_executable(tmp_path, mode, provider, outcome, is_blamed):
    files = {
        "node01/messages": [result(60, "start", "web", outcome=outcome)],
        "node01/crm_configure.txt": ["node 1: node01", f"primitive web ocf:{provider}:nginx"],
        "node01/paths.txt": ["# ha-report: paths", f"{mode}\tuid=0(root)\tgid=0(root)\t1000\t1000\t-\t-\t{AGENT}"],
    }
    findings = diagnosed(write(tmp_path, files))
    commands = [command.text for finding in findings for command in commands_in(finding.steps)]
    assert findings
    assert (f"chmod 755 {AGENT}" in commands) is is_blamed
    assert any(f"{AGENT} has the mode" in finding.cause for finding in findings) is is_blamed
