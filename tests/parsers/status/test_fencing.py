"""What crm_mon lists of fencing, in the words of each version."""

from datetime import UTC

import pytest

from parsers.status import text as crm_mon_text
from parsers.status import xml
from parsers.text import xml_tree

FAILED = ("node02", "reboot", "failed", "node01")
AT = 1795402250  # 2026-11-23 02:50:50 UTC
LISTS = {
    "1.1.18": ("Failed Stonith Actions:\n* reboot of node02 failed: delegate=node01, client=crmd.95, origin=node01,\n"
               "    last-failed='Mon Nov 23 02:50:50 2026'\n"),
    "2.0": ("Failed Fencing Actions:\n  * reboot of node02 failed: delegate=node01, client=pacemaker-controld.95, origin=node01,"
            " last-failed='2026-11-23 02:50:50Z' \n"),
    "2.1": "Failed Fencing Actions:\n  * reboot of node02 by node01 for pacemaker-controld.95@node01 last failed at 2026-11-23 02:50:50Z\n",
    "2.1, with a reason": ("Failed Fencing Actions:\n  * reboot of node02 by node01 for pacemaker-controld.95@node01 last failed"
                           " (No such device (st)) at 2026-11-23 02:50:50Z\n"),
}  # fmt: skip


def listed(text):
    found = crm_mon_text.read(f"Online: [ node01 ]\n\n{text}".split("\n"), "crm_mon.txt", UTC)
    assert found.undecoded == []
    return found.fencings


def fields_of(event):
    return event.node, event.operation, event.status, event.value


@pytest.mark.parametrize(("version", "text"), LISTS.items())
def test_failed_fencing_is_read(version, text):
    [event] = listed(text)
    assert (fields_of(event), event.time_us, event.line) == (FAILED, AT * 1_000_000, 4)
    assert event.reason == ("No such device (st)" if "reason" in version else None)


def test_a_later_successful_attempt_is_reported():
    first, then = listed(LISTS["2.1"].rstrip() + " (a later attempt from node03 succeeded)\n")
    assert (fields_of(first), fields_of(then)) == (FAILED, ("node02", "reboot", "OK", "node03"))


def test_successful_and_pending_fencings_are_read():
    text = (
        "Fencing History:\n  * reboot of node02 successful: delegate=node01, client=a.9, origin=node01, completed='2026-11-23 02:50:50Z'\n"
        "  * off of node03 pending: client=a.9, origin=node01\n"
    )
    assert [fields_of(event) for event in listed(text)] == [("node02", "reboot", "OK", "node01")]


@pytest.mark.parametrize("ended", ['status="failed" exit-reason="no plug"', 'state="failed"'])
def test_the_xml_gives_the_same_fencings(ended):
    event = f'<fence_event action="reboot" target="node02" delegate="node01" {ended} completed="2026-11-23 02:50:50Z"/>'
    tree = xml_tree.parse(f"<pacemaker-result><fence_history>{event}</fence_history></pacemaker-result>".encode())
    [event] = xml.read(tree.root, "crm_mon.xml", UTC).fencings
    assert (fields_of(event), event.time_us) == (FAILED, AT * 1_000_000)
    assert event.reason == ("no plug" if "reason" in ended else None)
