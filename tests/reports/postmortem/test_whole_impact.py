"""A postmortem names every service that was down during its incident, and dates planned work."""

import re

from reports.postmortem.as_markdown import render
from tests.reports.html.logged import STATUS_OF_TWO_DOWN, result, write_bundle
from tests.reports.html.logged import line as logged_at
from tests.reports.postmortem.web_cluster import CONFIGURATION, line, report_of
from tests.support.outputs import form_row


def outage(name, begin_s, outcome):
    """Return the lines of a failed monitor, and of the restart with its outcome."""
    check = f" notice: Operation {name}_monitor_10000: not running (node=node01, call=3, rc=7)"
    restart = result(begin_s + 1, name, "stop", "ok"), result(begin_s + 5, name, "start", outcome)
    return [logged_at(begin_s, check, "pacemaker-controld"), *restart]


def impact_of(folder, *log):
    """Return the row on the outage of web, which is the only service that is still down."""
    starts = [result(-3600, name, "start", "ok") for name in ("web", "mail")]
    status = STATUS_OF_TWO_DOWN.replace("postfix): Stopped", "postfix): Started node01")
    configuration = "primitive web ocf:heartbeat:apache\nprimitive mail ocf:heartbeat:postfix\n"
    files = {"node01/syslog": "".join([*starts, *log]), "node01/crm_mon.txt": status, "node01/crm.txt": configuration}
    bundle = write_bundle(folder, files)
    return form_row(render(report_of(bundle)), "Impact")


def test_a_service_that_was_down_meanwhile_is_named_with_its_incident(tmp_path):
    impact = impact_of(tmp_path, *outage("web", 0, "not configured"), *outage("mail", 1500, "ok"))
    assert re.search(r"web has been down .* Another incident, [^.]*\. mail was down [^.]*\(incident 2\)", impact)


def test_a_service_that_was_back_before_is_not_named(tmp_path):
    impact = impact_of(tmp_path, *outage("mail", 0, "ok"), *outage("web", 1500, "not configured"))
    assert "web has been down" in impact
    assert "mail was down" not in impact


STATUS = """\
Last updated: Mon Nov 23 02:12:00 2026
Current DC: node01 - partition with quorum
2 nodes configured
1 resource configured

              *** Resource management is DISABLED ***
  The cluster will not attempt to start, stop or recover services

Online: [ node01 node02 ]

 web\t(ocf::heartbeat:Dummy):\tStarted node01 (unmanaged)
"""


def postmortem_in_maintenance(folder, log):
    configuration = CONFIGURATION.replace("stonith-enabled=false", "maintenance-mode=true")
    return render(report_of(write_bundle(folder, {"messages": log, "crm.txt": configuration, "crm_mon.txt": STATUS})))


def test_maintenance_is_planned_work_and_has_its_time(tmp_path):
    path = "/cib/configuration/crm_config/cluster_property_set[@id='cib-bootstrap-options']"
    pair = '<nvpair id="cib-bootstrap-options-maintenance-mode" name="maintenance-mode" value="true"/>'
    diff = ("Diff: --- 0.7.2 2", "Diff: +++ 0.8.0 (null)", "+  /cib:  @epoch=8, @num_updates=0", f"++ {path}:  {pair}")
    log = "".join(line("05:00", "node01", text, "based") for text in diff)
    text = postmortem_in_maintenance(tmp_path, log)
    assert text.startswith("# Planned work: ")
    assert "Planned work since 2026-11-23 02:05:00" in text
    assert "What did users notice" not in text


def test_maintenance_that_no_log_dates_gets_no_time(tmp_path):
    assert "Planned work since" not in postmortem_in_maintenance(tmp_path, "")
