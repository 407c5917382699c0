"""A service's own log tells what the cluster does not see."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.from_failures import trouble_of_failure
from ha_report.history.operations.folded_failures import failures
from tests.copies.replicated_clusters import cluster, output
from tests.support.timed_logs import CONTROLLER, failed, line, logs, started

ERROR = "ERROR: cannot write /srv/till: Permission denied"
CIB = """<cib><configuration><nodes><node id="1" uname="node01"/><node id="2" uname="node02"/></nodes><resources>
<{0} id="shops"><primitive id="shop" class="ocf" provider="acme" type="shop"/></{0}></resources></configuration></cib>"""


def own_log(seconds):
    rows = [(105, "ready"), *((second, ERROR) for second in seconds)]
    return ["==> /var/log/shop/out.log", *(f"2026-11-23 00:{at // 60:02}:{at % 60:02} {text}" for at, text in rows)]


@pytest.mark.parametrize(
    ("seconds", "warns"),
    [
        (range(900, 1000, 9), True),
        (range(500, 600, 9), False),
        (range(106, 1000, 9), False),
        (range(990, 999), False),
        ([500, 501, 502, 850, 851, 852], False),
    ],
    ids=["new", "over", "usual", "burst", "two past bursts"],
)
def test_only_a_new_and_lasting_error_outranks_a_past_failure(tmp_path, seconds, warns):
    end = line(1000, f"{CONTROLLER} Result of monitor operation for shop on node01: ok")
    files = {
        "node01/syslog": [*started(0), failed(90), *started(100), end],
        "node01/service_logs.txt": own_log(seconds),
    }
    with logs(tmp_path, files) as data:
        rules = [finding.rule for finding in findings_of(data)]
    assert (rules[0] == "service-repeats-error") == ("service-repeats-error" in rules) == warns


@pytest.mark.parametrize(("parent", "nodes"), [("master", ["node02"]), ("clone", [])])
def test_the_peers_of_a_replicated_service_are_quoted_by_name(tmp_path, parent, nodes):
    files = {
        "node01/cib.xml": [CIB.format(parent)],
        "node01/syslog": started(900, result="error"),
        "node02/syslog": started(100, "node02"),
        "node02/service_logs.txt": own_log([901]),
    }
    with logs(tmp_path, files) as data:
        said = evidence_on(data, trouble_of_failure(data, failures(data)[0])).clues.said
    assert [clue.program.split()[0] for clue in said if "/srv/till" in clue.text] == nodes


def test_a_service_that_started_before_the_logs_is_quoted_and_nagios_stays_ok(tmp_path):
    files = cluster("shop") | {"node01/service_logs.txt": own_log(range(1700, 1800, 9))}
    text = output(tmp_path, files, "show")
    assert "but keeps logging: cannot write /srv/till" in text
    assert "at least 12 times" in text
    assert output(tmp_path, files, "show", "--format", "nagios").startswith("CLUSTER OK")


def test_the_rotated_file_of_a_configured_log_belongs_to_the_service(tmp_path):
    files = {
        "node01/cib.txt": ["primitive shop ocf:acme:shop params log=/var/log/front.log"],
        "node01/syslog": started(900, result="error"),
        "node01/service_logs.txt": ["==> /var/log/front.log.1.gz", *own_log([901])[1:]],
    }
    with logs(tmp_path, files) as data:
        said = evidence_on(data, trouble_of_failure(data, failures(data)[0])).clues.said
    assert any("/srv/till" in clue.text for clue in said)
