"""What is added to the ranked findings: a fence race, and a constraint with a misspelt node."""

import pytest

from ha_report.diagnosis.claims.finishing import finish_findings, with_misspelt_node
from ha_report.results.claim import Claim, Topic
from ha_report.results.finding import Finding
from tests.support.timed_logs import line, logs

STATUS = ["Online: [ alpha bravo ]", "", "Full List of Resources:", "  * shop\t(ocf:heartbeat:Dummy):\t Stopped"]


@pytest.mark.parametrize(
    ("targets", "is_race"),
    [({"alpha": "bravo", "bravo": "alpha"}, True), ({"alpha": "bravo"}, False), ({"alpha": "alpha"}, False)],
    ids=["each other", "one the other", "the DC itself"],
)
def test_a_fence_race_needs_two_nodes_that_decide_to_fence_each_other(tmp_path, targets, is_race):
    decision = "pacemaker-schedulerd[9]:  warning: Scheduling node {} for fencing"
    log = [line(5, decision.format(target), node) for node, target in targets.items()]
    with logs(tmp_path, {"messages": log}) as data:
        [finding] = finish_findings(data, [Finding(confidence="certain", claim=Claim(Topic.NETWORK))], [], [0], {})
    assert len(finding.evidence) == len(targets)
    assert ("fence race" in finding.cause) is is_race


@pytest.mark.parametrize(
    ("constraint", "remedy"),
    [
        (
            "location prefer shop 100: alhpa",
            (
                "In the constraint prefer, replace alhpa with alpha.",
                """$ cibadmin --modify --xml-text '<rsc_location id="prefer" node="alpha"/>'""",
            ),
        ),
        ("location prefer shop 100: alpha", ()),
        ("location avoid shop -inf: alhpa", ()),
        ("location prefer other 100: alhpa", ()),
    ],
    ids=["misspelt", "correct", "a ban", "of another resource"],
)
def test_a_misspelt_preference_is_corrected_for_a_resource_that_is_held_back(tmp_path, constraint, remedy):
    configuration = ["node 1: alpha", "node 2: bravo", "primitive shop Dummy", "primitive other Dummy", constraint]
    with logs(tmp_path, {"crm_mon.txt": STATUS, "crm_configure.txt": configuration}) as data:
        assert with_misspelt_node(data, Finding(resource="shop", claim=Claim(Topic.HELD_BACK))).remedy == remedy


@pytest.mark.parametrize(("name", "quoted_by"), [("mail", [False, True]), ("spool", [True, False])])
def test_an_unexplained_error_joins_the_finding_on_the_resource_that_it_names(tmp_path, name, quoted_by):
    log = [line(5, f"keeper[9]: error: cannot open the queue of {name}: Permission denied", "alpha")]
    claims = [Finding(resource="shop"), Finding(resource="mail")]
    with logs(tmp_path, {"messages": log, "status.txt": STATUS}) as data:
        findings = finish_findings(data, claims, [], [0, 1], {})
    assert ["Permission denied" in finding.cause for finding in findings] == quoted_by
