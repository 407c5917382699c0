"""Tests that what is asked for each failure does not walk all resources: with thousands of both that takes minutes."""

import cProfile
import pstats
import re
from collections import Counter
from dataclasses import replace

import pytest

from ha_report.cluster.cluster_data import FileFacts
from ha_report.cluster.config.lookups import multi_node_resources, parents_of
from ha_report.cluster.model.configuration import Configuration
from ha_report.diagnosis.engine import findings_of, findings_per_resource
from ha_report.views.build_report import build_report
from reports.exports import report_json
from reports.html import page
from reports.text.language import ENGLISH
from tests.parsers.logs.generated_logs import generator
from tests.support.cluster_data import data_of

pytestmark = pytest.mark.bulk

PRIMITIVE = (
    '<primitive id="r{0}" class="ocf" provider="heartbeat" type="{1}"><instance_attributes id="r{0}-ia">'
    '<nvpair id="r{0}-ip" name="ip" value="10.0.1.{0}"/></instance_attributes></primitive>'
)
FAILED = (
    '<lrm_resource id="r{0}" class="ocf" provider="heartbeat" type="{1}"><lrm_rsc_op id="r{0}_last_failure_0"'
    ' operation_key="r{0}_start_0" operation="start" transition-key="{0}:1:0:a" transition-magic="0:1;{0}:1:0:a"'
    ' call-id="{0}" rc-code="1" op-status="0" interval="0" last-rc-change="1781900000"/></lrm_resource>'
)
COUNT = '<nvpair id="c{0}" name="fail-count-r{0}#start_0" value="INFINITY"/>'
CIB = (
    '<cib validate-with="pacemaker-3.9"><configuration><nodes><node id="1" uname="node01"/>'
    '<node id="2" uname="node02"/></nodes><resources>{}</resources></configuration><status>'
    '<node_state id="2" uname="node02" in_ccm="true" crmd="online" join="member" expected="member">'
    '<transient_attributes id="2"><instance_attributes id="s">{}</instance_attributes></transient_attributes>'
    '<lrm id="2"><lrm_resources>{}</lrm_resources></lrm></node_state></status></cib>\n'
)


def cib_of(failures):
    """Return a CIB in which each of as many resources failed to start on node02, every other one an address."""
    numbers = [(number, "IPaddr2" if number % 2 else "Dummy") for number in range(1, failures + 1)]
    return CIB.format(*("\n".join(form.format(*values) for values in numbers) for form in (PRIMITIVE, COUNT, FAILED)))


def walked(kind, name, items, walks):
    """Return `items` as they were, in a list or tuple that counts how often they are walked."""

    class Walked(kind):
        def __iter__(self):
            walks[name] += 1
            return super().__iter__()

    return Walked(items)


def walks_of_a_report(folder, failures):
    """Return how often each of the long lists is walked on the way to a report."""
    folder.mkdir()
    (folder / "cib.xml").write_text(cib_of(failures))
    walks = Counter()
    with data_of(folder) as data:
        for name in ("resources", "fail_counts", "failed_operations"):
            setattr(data, name, walked(list, name, getattr(data, name), walks))
            assert len(getattr(data, name)) == failures
        data.facts = [
            entry._replace(facts=replace(entry.facts, resources=walked(tuple, "configured", entry.facts.resources, walks)))
            for entry in data.facts if isinstance(entry.facts, Configuration)
        ]  # fmt: skip
        findings = findings_per_resource(data)
        assert len({finding.resource for finding in findings} - {None}) == failures
        report = build_report(data, findings, version="0")
        for name in ("failure_groups", "findings", "fail_counts"):
            report = replace(report, **{name: walked(tuple, f"{name} shown", getattr(report, name), walks)})
        page.render(report)
        report_json.render(report)
    return walks


def test_the_lists_of_resources_and_failures_are_walked_as_often_for_twenty_failures_as_for_ten(tmp_path):
    assert walks_of_a_report(tmp_path / "few", 10) == walks_of_a_report(tmp_path / "more", 20)


@pytest.mark.parametrize("kind", ["clone", "group"])
def test_a_resource_that_contains_itself_causes_no_endless_loop(tmp_path, kind):
    (tmp_path / "cib.xml").write_text(cib_of(1))
    with data_of(tmp_path) as data:
        [configuration] = [entry.facts for entry in data.facts if isinstance(entry.facts, Configuration)]
        own = replace(configuration.resources[0], id="r_a", kind=kind, children=("r_a", "r_a"))
        crafted = replace(data, facts=[FileFacts("cib.xml", None, None, Configuration("cib", resources=(own,)))])
        assert parents_of(crafted, "r_a") == (own,)
        assert multi_node_resources(crafted) == ({"r_a"} if kind == "clone" else set())


def test_the_first_page_rendered_may_lack_a_timeline(tmp_path):
    (tmp_path / "cib.xml").write_text(CIB.format("", "", ""))
    with data_of(tmp_path) as data:
        report = build_report(data, [], version="0")
    made = page.page_environment(report, ENGLISH)
    made.bytecode_cache = None  # templates are compiled as on a machine that has made no page yet
    assert report.timeline is None
    assert made.get_template("timeline.html.j2")


def calls_of_a_report(folder, pieces):
    """Return how often each of our functions is called for the findings and the timeline of a long log."""
    folder.mkdir()
    generator().generate("syslog", pieces * 2**20, folder / "syslog", cluster_lines=pieces * 3000, piece=2**20)
    with data_of(folder) as data, cProfile.Profile() as profile:
        build_report(data, findings_of(data), version="0")
    stats = pstats.Stats(profile).stats
    return {place: calls for place, (_, calls, *_) in stats.items() if re.search(r"/(ha_report|reports)/", place[0])}


@pytest.mark.sweeps
def test_three_times_as_many_incidents_in_a_log_call_no_function_nine_times_as_often(tmp_path):
    few, many = calls_of_a_report(tmp_path / "few", 1), calls_of_a_report(tmp_path / "many", 3)
    assert len(few) > 500
    assert {place: calls for place, calls in many.items() if calls > 6 * few.get(place, 0) + 1000} == {}
