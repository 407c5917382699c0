"""What is read from statuses, configurations and the outputs of tools, kept in a file that is read in a diff like code.

`make findings` writes tests/data/documents.txt anew.  Read what changed in it before you commit it.  A file in
tests/data/documents is recorded without further ado.
"""

import re
import sys
import textwrap

import pytest

from ha_report.reading.read_sources import read_cluster_data
from tests.support.paths import ROOT
from tests.support.plain_values import fields_of, plain

DATA = ROOT / "tests/data"
RECORDED = DATA / "documents.txt"
WIDTH = 140
DOCUMENTS = """
configuration/cib.xml configuration/crmsh/alerts.xml configuration/crmsh/bundles.xml configuration/crmsh/cluster.txt
configuration/crmsh/constraints.txt configuration/crmsh/names.txt configuration/crmsh/not-ascii.xml
configuration/crmsh/operations-referred-to.txt configuration/crmsh/pacemaker-1.2.txt configuration/crmsh/pacemaker-1.2.xml
configuration/crmsh/rules-referred-to.txt configuration/pcs-0.10.txt configuration/pcs-0.11.txt configuration/pcs-0.9.txt
crm_mon/heartbeat-1.0.txt crm_mon/pcs-2.0.txt
rules/address-outside-network/near-miss-only-address/blue/ip_addr.txt
rules/address-outside-network/near-miss/blue/ip_addr.txt rules/address-removed-outside/near-miss/node01/ip_route.txt
rules/agent-missing/positive-probe/node01/crm_mon.txt rules/daemon-unanswering/near-miss/manifest.json
rules/disk-full/near-miss-data/node01/disks.txt rules/disk-full/positive/node01/disks.txt
rules/fencing-failed/positive-heartbeat/node01/crm_mon.txt rules/fencing-failed/positive/node01/crm_mon.txt
rules/ipaddr2-nic-missing/positive-went/node01/ifconfig.txt rules/ipaddr2-nic-missing/positive-went/node02/ifconfig.txt
rules/ipaddr2-no-route/positive-heartbeat/node01/cib.xml rules/known-issue/near-miss/node01/versions.txt
rules/known-issue/positive/node01/versions.txt rules/operation-timeout/near-miss/node01/crm_mon.txt
rules/ping-outage/near-miss/node03/ping.txt rules/quorum-device-silent/near-miss/quorum.txt
rules/quorum-device-silent/positive/quorum.txt rules/sbd-slot-not-clear/positive/sbd.txt
rules/service-died/positive-expired/node01/crm_mon.txt rules/shown-failed/near-miss/status.txt
rules/start-refused/positive-rule/node02/crm_configure.txt rules/status-disagrees/positive-lab/node01/crm_mon.txt
symptoms/httpd-port-taken/positive-holder/node02/sockets.txt
""".split()
DOCUMENTS += sorted(f"documents/{path.name}" for path in (DATA / "documents").iterdir())


def written(name):
    """Return what is read from a document as text; places are lines of it."""
    with read_cluster_data([str(DATA / name)], None, lambda _: None) as (data, _):
        read = [*(file.facts for file in data.facts), *data.snapshots]
        lines = [f"{key}: {plain(value)}" for each in read for key, value in fields_of(each).items()]
    path = re.compile(rf"(file=)?{re.escape(str(DATA / name))}[: ]")
    known = [path.sub("", line) for line in lines if not line.endswith((": ", f"/{name}"))]
    return "\n".join(
        [
            f"== {name}",
            *(
                text
                for line in known
                for text in textwrap.wrap(line, WIDTH, subsequent_indent="    ", break_on_hyphens=False)
            ),
        ]
    )


@pytest.mark.parametrize("name", DOCUMENTS)
def test_a_document_has_the_facts_that_were_recorded(name):
    texts = RECORDED.read_text(encoding="utf-8").split("\n\n")
    [recorded] = [text for text in texts if text.startswith(f"== {name}\n")]
    assert written(name) == recorded.rstrip("\n"), "if the change is right, run: make findings"


if __name__ == "__main__":
    RECORDED.write_text("\n\n".join(map(written, DOCUMENTS)) + "\n", encoding="utf-8")
    sys.exit(0)
