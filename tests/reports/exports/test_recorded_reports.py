"""What report.json has of some small incidents, kept in a file that is read in a diff like code.

`make findings` writes tests/data/reports.txt anew.  Read what changed in it before you commit it.  It has no sentences:
tests/data/findings.txt has those of some small cases.
"""

import json
import sys
import textwrap
from collections import defaultdict

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.diagnosis.why.placement_answers import answers_of
from ha_report.masking.mask import Mask
from ha_report.views.build_report import build_report
from reports.exports import report_json
from tests.support.cluster_data import DATA, copied, data_of
from tests.support.paths import ROOT
from tests.support.plain_values import LEFT_OUT, plain

pytestmark = pytest.mark.bulk

RECORDED = ROOT / "tests/data/reports.txt"
WIDTH = 140
# Together they run nearly all functions that read and conclude.
CASES = """
ha_report/demo/nic
rules/address-outside-network/positive rules/agent-killed/near-miss-heartbeat rules/daemon-died/positive
rules/daemon-error/positive rules/daemon-unanswering/positive rules/ends-after-start/positive
rules/failure-still-listed/positive-shown rules/fenced-alive/positive rules/fencing-failed/positive-glue
rules/fencing-failed/positive-hung rules/hana-replication/positive rules/haresources-failed/near-miss-pacemaker
rules/haresources-failed/positive-script-missing rules/ipaddr2-duplicate-address/positive
rules/ipaddr2-duplicate-address/positive-configured rules/ipaddr2-duplicate-address/positive-shared
rules/ipaddr2-not-announced/positive rules/ping-outage/positive rules/quorum-device-silent/near-miss
rules/sbd-slot-not-clear/positive rules/shown-failed/near-miss rules/shown-failed/positive rules/split-brain/positive-keys
rules/start-refused/positive-rule rules/status-disagrees/positive rules/unexplained-errors/positive
rules/unexplained/positive
symptoms/apache-not-stopped/positive-composed symptoms/drbd-meta-parameter/positive-composed symptoms/drbd-no-config/positive
symptoms/drbd-not-up-to-date/positive-composed symptoms/glue-ipmi-login/positive-composed
symptoms/httpd-port-taken/positive-holder symptoms/ipaddr2-host-route/positive-composed
""".split()


def events_by_kind(events):
    """Yield a line for all events that differ only in time, text and place."""
    places = defaultdict(lambda: defaultdict(list))
    for event in events:
        source = event["source"]
        places[plain(event | {"time": None, "source": None})][source["file"]].append(str(source["line"]))
    for event, lines_by_file in places.items():
        yield " ".join([event, *(f"{file}:{','.join(lines)}" for file, lines in lines_by_file.items())])


def written(name):
    """Return the report and the facts of a case as text."""
    case = ROOT / name if name.startswith("ha_report") else DATA.parent / name
    with copied(case) as folder, data_of(folder) as data:
        report = Mask(data)(build_report(data, findings_of(data), version="", answers=answers_of(data)))
        content = json.loads(report_json.render(report)) | {"facts": data.facts}
        content |= {"settings": report.settings, "verdict": report.headline._replace(finding=None)}
        content["timeline"] = list(events_by_kind(content["timeline"]))
        lines = [f"== {name}"]
        for key, value in content.items():
            if key not in LEFT_OUT:
                rows = value if isinstance(value, list) else [value]
                lines += [f"{key}: {plain(row)}" for row in rows]
    return (
        "\n".join(
            text
            for line in lines
            for text in textwrap.wrap(line, WIDTH, subsequent_indent="    ", break_on_hyphens=False)
        )
        + "\n"
    )


@pytest.mark.parametrize("name", CASES)
def test_a_report_has_what_was_recorded(name):
    texts = RECORDED.read_text(encoding="utf-8").split("\n\n")
    [recorded] = [text for text in texts if text.startswith(f"== {name}\n")]
    assert written(name).rstrip() == recorded.rstrip(), "if the change is right, run: make findings"


if __name__ == "__main__":
    RECORDED.write_text("\n".join(map(written, CASES)), encoding="utf-8")
    sys.exit(0)
