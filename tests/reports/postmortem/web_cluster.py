"""The configuration and log lines of two nodes with one resource."""

from ha_report.diagnosis.engine import findings_of
from ha_report.reading.read_sources import read_cluster_data
from ha_report.views.build_report import build_report
from tests.reports.sample_data import VERSION

CONFIGURATION = """\
node 1: node01
node 2: node02
primitive web ocf:heartbeat:Dummy op monitor interval=10s
property cib-bootstrap-options: stonith-enabled=false cluster-name=shop
"""


def logged(clock, node, program, text):
    return f"2026-11-23T02:{clock}.000000+00:00 {node} {program}[9]: {text}\n"


def line(clock, node, text, program="controld"):
    return logged(clock, node, f"pacemaker-{program}", f" notice: {text}")


def result(clock, operation, node, outcome="ok"):
    return line(clock, node, f"Result of {operation} operation for web on {node}: {outcome}")


def report_of(source):
    with read_cluster_data((str(source),), None, lambda *_: None) as (data, _):
        return build_report(data, findings_of(data), version=VERSION)
