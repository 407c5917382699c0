"""An audit for monitoring systems."""

from collections import Counter

from ha_report.incident.audit_result import Audit
from ha_report.incident.check_result import Level
from reports.audit import words
from reports.monitoring import STATUS_HELP, Gauge, Status, exposition, plugin_line

_STATUSES = {Level.WILL_FAIL: Status.CRITICAL, Level.AT_RISK: Status.WARNING}


def status_of(audit: Audit) -> Status:
    """Return the status of the worst problem that is not accepted; without a rehearsal, nothing is known to be OK."""
    return _STATUSES.get(words.verdict(audit) or Level.ADVICE, Status.OK if audit.scenarios else Status.UNKNOWN)


def nagios(audit: Audit) -> str:
    """Return whether the next failover will work, with the worst problem."""
    worst = [problem.sentence for problem in audit.problems[:1] if problem.level in _STATUSES]
    counts = {level.name.lower(): len(audit.of_level(level)) for level in Level}
    return plugin_line(status_of(audit), [words.headline(audit), *worst], counts)


def prometheus(audit: Audit) -> str:
    """Return the metrics of an audit."""
    by_level = [({"level": level.value}, len(audit.of_level(level))) for level in Level]
    counts = Counter((problem.rule, problem.level.value) for problem in audit.problems)
    by_check = [({"check": check, "level": level}, count) for (check, level), count in counts.items()]
    gauges = [
        Gauge("audit_status", f"Whether the next failover will work: {STATUS_HELP}", [({}, status_of(audit).value)]),
        Gauge("audit_problems", "The number of problems that are not accepted.", by_level),
        Gauge("audit_check_problems", "The same for each check that found one.", by_check),
        Gauge("audit_accepted_problems", "The number of accepted problems.", [({}, len(audit.accepted))]),
        Gauge("audit_scenarios", "The number of failures that were rehearsed.", [({}, len(audit.scenarios))]),
    ]
    if audit.time:
        gauges.append(Gauge("audit_timestamp_seconds", "When the files end.", [({}, int(audit.time.timestamp()))]))
    return exposition(gauges, audit.cluster)
