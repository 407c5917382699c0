"""Rules and jobs find their lines by time and node, however many other lines lie between."""

import re

from ha_report.cluster.time_order import TimeRange
from ha_report.logs.reader.node_messages import system_lines
from ha_report.logs.reader.scheduled_jobs import scheduled_jobs
from tests.support.timed_logs import at, failed, line, logs, started

CHATTER = [line(95, f"proxy[3]: request {number}") for number in range(500)]


def test_a_line_near_a_failure_is_found_in_a_busy_log(tmp_path):
    resets = [line(10, "kernel: vda reset"), line(90, "kernel: vdb reset"), line(91, "kernel: vdc reset", "node02")]
    with logs(tmp_path, {"node01/syslog": [*started(0), *resets, *CHATTER, failed(100)]}) as data:
        assert [found.text for found in system_lines(data, "node01", at(100), re.compile("reset"))] == [resets[1]]


def test_only_cron_jobs_and_timers_are_scheduled_jobs(tmp_path):
    jobs = [line(second, f"CRON[8]: (root) CMD (/opt/job{second})") for second in (10, 90)]
    unit = line(91, "systemd[1]: Starting proxy.service - A proxy...")
    with logs(tmp_path, {"node01/syslog": [*started(0), *jobs, unit, *CHATTER, failed(100)]}) as data:
        [job] = scheduled_jobs(data, "node01", TimeRange(at(80), at(100)))
        assert (job.name, job.time_us) == ("/opt/job90", at(90))
