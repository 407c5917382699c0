"""Programs that validate our JSON with the schema of any release keep working, if they allow added fields.

tests/data/released_schemas has the files of docs/ as each release had them.
"""

import json
from functools import cache, reduce
from operator import getitem

import jsonschema
import pytest

from ha_report.audit.audit import audit_of
from ha_report.results.finding import Aspect, Part
from ha_report.views.build_summary import build_summary
from reports.audit.json_and_monitoring import as_json
from reports.exports import report_json, verdict_json
from tests.support.all_cases import FIELD, HEALTHY, LAB, OWN, each_case
from tests.support.paths import ROOT

RELEASED = sorted(ROOT.glob("tests/data/released_schemas/*/*.json"))
SAMPLE = [*OWN[::40], *list(FIELD)[::40], *list(LAB)[::20]]
ADDED_BY_RELEASES = {
    "findings[].parts[].aspect": {"meaning"},  # no longer written
    "scenarios[].services[].ending": {"not known"},  # for a CIB without a status; every older value would be a guess
}


def with_added_fields(part):
    return {key: value for key, value in part.items() if (key, value) != ("additionalProperties", False)}


@cache
def schema_in(path):
    return json.loads(path.read_text(), object_hook=with_added_fields)


def closed_lists(schema, part, field=""):
    """Yield each field that has a closed list, with its values."""
    if "$ref" in part:
        yield from closed_lists(schema, reduce(getitem, part["$ref"].split("/")[1:], schema), field)
    if "enum" in part:
        yield field, set(part["enum"])
    if "items" in part:
        yield from closed_lists(schema, part["items"], f"{field}[]")
    for name, member in part.get("properties", {}).items():
        yield from closed_lists(schema, member, f"{field}.{name}".lstrip("."))
    for choice in (*part.get("oneOf", ()), *part.get("anyOf", ()), *part.get("allOf", ())):
        yield from closed_lists(schema, choice, field)


def lists_in(path):
    return dict(closed_lists(schema_in(path), schema_in(path)))


def violations(name, text):
    document = json.loads(text)
    return [
        f"{path.parent.name}: {error.json_path}: {error.message}"
        for path in RELEASED
        if path.name == f"{name}.schema.json"
        for error in jsonschema.Draft202012Validator(schema_in(path)).iter_errors(document)
    ]


@pytest.mark.parametrize("path", RELEASED, ids=lambda path: f"{path.parent.name}/{path.name}")
def test_no_closed_list_has_changed(path):
    current = lists_in(ROOT / "docs" / path.name)
    changes = {
        field: (values ^ current.get(field, set())) - ADDED_BY_RELEASES.get(field, set())
        for field, values in lists_in(path).items()
    }
    assert changes
    assert {field: values for field, values in changes.items() if values} == {}


def test_each_aspect_is_written_as_one_that_all_releases_know():
    entries = [report_json.part_entry(Part(aspect, "")) for aspect in Aspect]
    assert [entry["kind"] for entry in entries] == [aspect.value for aspect in Aspect]
    known = set.intersection(*filter(None, (lists_in(path).get("findings[].parts[].aspect") for path in RELEASED)))
    assert {entry["aspect"] for entry in entries} <= known


@pytest.mark.in_turns
@pytest.mark.long
@each_case(SAMPLE, in_sweeps=lambda name: name.startswith("field/whole/"))  # they have thousands of events
def test_the_outputs_are_valid_for_each_release(case):
    if case.data:
        summary = build_summary(case.data, case.findings, version="0")
        assert violations("report", report_json.render(case.report)) == []
        assert violations("verdict", verdict_json.render(summary)) == []


@pytest.mark.long
@each_case([HEALTHY, *list(LAB)[::20]])
def test_an_audit_is_valid_for_each_release(case):
    assert violations("audit", as_json(audit_of(case.data))) == []
