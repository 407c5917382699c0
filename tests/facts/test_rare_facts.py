"""The sentences for facts that no stored case has."""

import pytest

from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.wording.statements import describe_end, describe_start, describe_state
from tests.support.excerpts import cib, controller, fenced, line, lost, result, row, start, status

ON_FAIL = "primitive web apache op monitor interval=10s on-fail=standby\n"
TICKET = '<status><tickets><ticket_state id="site" granted="true"/></tickets></status>'
BOOT = "2026-05-04T10:01:50.000000+00:00 blue kernel: [    0.000000] Linux version 6.1.0-28-amd64 (gcc) #1 SMP\n"
CONFIRMED = "notice: Received manual confirmation that blue is fenced"
CASES = {
    "on-fail=standby put red in standby": (
        FactKind.STANDBY,
        {"messages": start(0) + result(100, "monitor", 7), "crm.txt": ON_FAIL},
    ),
    "blue and red are in standby": (
        FactKind.STANDBY,
        {"crm_mon.txt": status(row("web", "Stopped"), nodes="Node blue: standby\nNode red: standby")},
    ),
    "The cluster left maintenance mode": (
        FactKind.MAINTENANCE,
        {
            f"pe-input-{n}.xml": cib(100 * n, {"maintenance-mode": on}).replace(' epoch="1"', f' epoch="{n}"')
            for n, on in enumerate(("false", "true", "false"))
        },
    ),
    "The ticket site is granted": (FactKind.TICKET, {"cib.xml": cib(0).replace("<status/>", TICKET)}),
    "Someone confirmed by hand that blue is off": (
        FactKind.FENCING_CONFIRMED,
        {"messages": lost(0, "blue") + line(100, "red", "pacemaker-fenced", CONFIRMED) + fenced(100, "blue")},
    ),
    "blue was back before its fencing was confirmed, and stopped its cluster services": (
        FactKind.FENCING_NOTIFIED,
        {
            "red/messages": controller(100, "red", "Requesting fencing (reboot) of node blue") + fenced(120, "blue"),
            "blue/messages": start(0, node="blue")
            + BOOT
            + line(120, "blue", "pacemaker-controld", "crit: We were allegedly just fenced by red for red!"),
        },
    ),
    "web failed on red": (
        FactKind.FAILED,
        {"messages": line(0, "red", "pacemaker-attrd", "notice: Setting fail-count-web[red]: (unset) -> 1")},
    ),
}


@pytest.mark.parametrize("expected", CASES)
def test_a_fact_has_its_sentence(read, expected):
    kind, files = CASES[expected]
    data = read(files=files)
    facts = facts_of(data, kind)
    statements = describe_start(facts, None), describe_state(facts, None), describe_end(facts, None)
    assert expected in [statement.text for statement in statements if statement]
