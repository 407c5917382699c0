"""Rules are met where and when Pacemaker Explained says so: "Rules"."""

import pytest

from ha_report.placement.reasons.reason import NodeVerdict
from tests.placement.cibs import ONLINE, answers, cib, primitive, settings, state

# On Monday, 2026-11-23 at noon; node02 has attributes, the others have none.
ATTRIBUTES = {"cpu": "8", "load": "1.50", "version": "1.10", "site": "East", "of_app": "8", "word": "ten"}


def expression(attribute, operation, value=None, **more):
    given = {"attribute": attribute, "operation": operation, "value": value} | more
    pairs = " ".join(f'{name.replace("_", "-")}="{text}"' for name, text in given.items() if text is not None)
    return f'<expression id="e" {pairs}/>'


def date(inner="", **attributes):
    pairs = " ".join(f'{name}="{text}"' for name, text in attributes.items())
    return f'<date_expression id="d" {pairs}>{inner}</date_expression>'


def spec(**fields):
    return date(
        f'<date_spec id="s" {" ".join(f"{name}={chr(34)}{text}{chr(34)}" for name, text in fields.items())}/>',
        operation="date_spec",
    )


def rule(*expressions, operation="and"):
    return f'<rule id="r" boolean-op="{operation}">{"".join(expressions)}</rule>'


TRUE, FALSE = expression("#uname", "defined"), expression("#uname", "not_defined")
MET = {
    "all three": [
        "", TRUE, expression("cpu", "ne", "9"), expression("#uname", "ne", "node04"), expression("#kind", "eq", "cluster"),
        rule(TRUE, TRUE), rule(TRUE, FALSE, operation="or"),
        date(operation="gt", start="2026-11-23 11:59:59Z"), date(operation="lt", end="2026-11-23 12:00:01Z"),
        date(operation="in_range", start="2026-11-23 12:00:00Z", end="2026-11-24"), date(operation="in_range", end="2026-11-23 12:00:00Z"),
        date('<duration id="x" hours="2"/>', operation="in_range", start="2026-11-23 10:00:00Z"),
        spec(hours="12"), spec(hours="9-12", weekdays="1-5"), spec(hours="12-"), spec(hours="-12"), spec(weekdays="1", weeks="48"),
        spec(years="2026", months="11", monthdays="23", yeardays="327", weekyears="2026", minutes="0", seconds="0"),
    ],
    "node02 alone": [
        expression("cpu", "defined"), expression("cpu", "eq", "8"), expression("site", "eq", "east"),
        expression("cpu", "lt", "10"), expression("cpu", "lte", "8"), expression("cpu", "gte", "8"), expression("cpu", "gt", "7"),
        expression("cpu", "gt", "10", type="string"), expression("load", "lt", "1.6"), expression("load", "eq", "1.5", type="number"),
        expression("version", "gt", "1.9", type="version"), expression("version", "lt", "1.9", type="number"),
        expression("cpu", "eq", "cores", value_source="param"), expression("cpu", "eq", "cores", value_source="meta").replace('"cores"', '"priority"'),
        expression("word", "gt", "9"), rule(TRUE, expression("cpu", "defined")),
    ],
    "node01 and node03": [expression("cpu", "not_defined"), expression("cpu", "ne", "8")],
    "none": [
        FALSE, expression("cpu", "lt", "8"), expression("cpu", "gt", "8"), expression("cpu", "eq"), expression("cpu", "eq", "08"), expression("cpu", "like", "8"),
        rule(TRUE, FALSE), rule(FALSE, FALSE, operation="or"),
        date(operation="gt", start="2026-11-23 12:00:00Z"), date(operation="lt", end="2026-11-23 12:00:00Z"),
        date(operation="in_range", end="2026-11-23 11:59:59Z"), date(operation="in_range", start="2026-11-23 12:00:01Z"), date(operation="in_range"),
        date('<duration id="x" minutes="90"/>', operation="in_range", start="2026-11-23 10:00:00Z"),
        spec(hours="13-"), spec(hours="-11"), spec(hours="9-11"), spec(weekdays="6-7"), spec(hours="noon"), spec(weeks="47"),
    ],
}  # fmt: skip


@pytest.mark.parametrize(("nodes", "condition"), [(nodes, text) for nodes, texts in MET.items() for text in texts])
def test_a_rule_is_met_on_these_nodes(nodes, condition):
    app = primitive("app", settings({"cores": "8"}, "instance_attributes"), priority="8")
    ban = f'<rsc_location id="l" rsc="app"><rule id="b" score="-INFINITY">{condition}</rule></rsc_location>'
    found = answers(cib(app, ban, [state("node02", ONLINE, **ATTRIBUTES)]))
    banned = [node for node, answer in found.items() if answer.verdict == NodeVerdict.MAY_NOT_RUN]
    assert banned == {"all three": [*found], "none": []}.get(nodes, [node for node in found if node in nodes])
