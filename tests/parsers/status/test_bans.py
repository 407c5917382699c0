"""The negative location constraints in a status."""

import pytest

from ha_report.cluster.config.constraint_graph import constraints, is_for_promoted_role
from ha_report.diagnosis.engine import findings_of
from tests.support.cluster_data import data_of

STATUS = """\
Cluster Summary:
  * Current DC: red (version 2.1.7) - partition with quorum
  * Last updated: Mon May  4 {clock} 2026
Node List:
  * Online: [ red blue ]
Full List of Resources:
  * web\t(ocf:heartbeat:apache):\t Stopped
  * mail\t(ocf:heartbeat:postfix):\t Started blue
Negative Location Constraints:
  * {ban}
"""
XML = """\
<pacemaker-result><nodes><node name="red" online="true"/></nodes><resources/>
<bans><ban id="web-not-red" resource="web" node="red" weight="{weight}" promoted-only="false"/></bans></pacemaker-result>
"""
BAN = "cli-ban-web-on-red\tprevents web from running on red"


def bans_in(folder, **files):
    for name, content in files.items():
        (folder / f"{name}.txt").write_text(content)
    with data_of(folder) as data:
        return [(row.id, row.node, is_for_promoted_role(row)) for row in constraints(data, "location")]


@pytest.mark.parametrize(
    ("ban", "expected"),
    [
        (BAN, [("cli-ban-web-on-red", "red", False)]),
        ("cli-ban-mail-on-red\tprevents mail from running on red (1)", [("cli-ban-mail-on-red", "red", False)]),
        ("no-web\tprevents web from running in Promoted role on red", [("no-web", "red", True)]),
        ("no-web\tprevents web from running as Master on red", [("no-web", "red", True)]),
        ("mail-avoids-blue\tprevents mail from running on blue", []),
        ("location-web-rule\tprevents web from running on red", []),
    ],
)
def test_an_entry_of_the_text_counts_unless_it_may_be_a_preference_or_a_rule(tmp_path, ban, expected):
    assert bans_in(tmp_path, status=STATUS.format(clock="10:00:00", ban=ban)) == expected


@pytest.mark.parametrize(("weight", "expected"), [(-1000000, [("web-not-red", "red", False)]), (-50, [])])
def test_an_entry_of_the_xml_counts_by_its_score(tmp_path, weight, expected):
    assert bans_in(tmp_path, status=XML.format(weight=weight)) == expected


def test_a_configuration_comes_before_the_list(tmp_path):
    crm = "primitive web apache op monitor interval=10s\nlocation no-web web -inf: blue\n"
    assert bans_in(tmp_path, status=STATUS.format(clock="10:00:00", ban=BAN), crm=crm) == [("no-web", "blue", False)]


def test_the_list_of_an_earlier_status_does_not_count(tmp_path):
    later = STATUS.format(clock="11:00:00", ban="").partition("Negative")[0]
    assert bans_in(tmp_path, earlier=STATUS.format(clock="10:00:00", ban=BAN), later=later) == []


@pytest.mark.parametrize(("second_id", "confidence"), [("cli-ban-web-on-blue", "certain"), ("avoid-blue", "likely")])
def test_an_entry_without_a_score_is_certain_only_if_its_id_implies_the_score(tmp_path, second_id, confidence):
    bans = f"{BAN}\n  * {second_id}\tprevents web from running on blue"
    (tmp_path / "status.txt").write_text(STATUS.format(clock="10:00:00", ban=bans))
    with data_of(tmp_path) as data:
        first = findings_of(data)[0]
    assert "banned from" in first.title
    assert first.confidence == confidence
