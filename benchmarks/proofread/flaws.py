"""Runs all checks on a report.

raw      escapes, an agent's markers or a syslog header outside a cited line
cut      a headline leaves words out
long     a headline has more than 160 characters
twice    eight words in a row appear on two lines, apart from commands
clash    something is down while all resources run, or since after the time of the report
chore    a step sends the reader to a log, although `collect` looked for the services' logs
tangle   a step begins with two conditions
since    the state and `list` differ on when a current outage began
length   they differ on the time or length of a past one
chart    only one of the timeline and `list` has a service down, for more than 2 s
total    the availability chart does not add up to the certain downtime
"""

from benchmarks.proofread.times import time_flaws
from benchmarks.proofread.wording import wording_flaws
from ha_report.cluster.cluster_data import ClusterData
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE
from reports.content.report_data import Report
from reports.terminal import default_view
from reports.terminal.style import Terminal
from reports.text.control_characters import one_line

_UNWRAPPED = Terminal(width=2000)


def flaws_of(data: ClusterData, report: Report) -> dict[str, str]:
    """Return an example of each kind of flaw in a complete report."""
    screen = "\n".join(default_view.lines(report, _UNWRAPPED))
    lines = screen.partition("\n\n")[2].splitlines()
    causes = (one_line(block.headline.text) for block in report.in_local_time.answer.blocks)
    headlines = [lines[0], *(next((line.strip() for line in lines if cause in line), cause) for cause in causes)]
    return wording_flaws(screen, headlines, has_service_logs=_has_service_logs(data)) | time_flaws(data, report)


def _has_service_logs(data: ClusterData) -> bool:
    """Say whether `collect` looked for the services' own logs.  Trimmed bundles lack them."""
    nodes = (node for manifest in data.manifests.values() for node in manifest.nodes)
    return any(item.name == SERVICE_LOGS_FILE for node in nodes for item in node.items)
