"""A finding as all outputs lay it out: the deciding line first, a short title, and labelled parts."""

import pytest

from ha_report import demo
from ha_report.cluster.model.core import Evidence
from ha_report.common.reasons import with_reason
from ha_report.common.translation import Phrase
from ha_report.diagnosis.engine import findings_of
from ha_report.reading.read_sources import read_cluster_data
from ha_report.results.claim import Claim, ClaimScope, Topic
from ha_report.results.finding_wording import Aspect, Part
from ha_report.views.build_report import build_report
from reports.findings.labelled_parts import LONGEST_TITLE, labelled_parts, short_title
from reports.text.language import language_of
from tests.reports.sample_data import NO_ROUTE, VERSION, cluster_data

LOG = """\
2026-11-23T02:01:35.1+00:00 node01 gate(gw)[7]: ERROR: the check failed
2026-11-23T02:01:35.2+00:00 node01 gate(gw)[7]: ERROR: verify error:num=10:certificate has expired
2026-11-23T02:01:35.3+00:00 node01 pacemaker-controld[9]:  notice: Result of start operation for gw on node01: error
2026-11-23T02:01:35.4+00:00 node01 pacemaker-schedulerd[8]:  warning: gw cannot run on node01 due to reaching migration \
threshold (clean up resource to allow again)
"""


def lines(*texts):
    return tuple(Evidence("log", number, text) for number, text in enumerate(texts, 1))


def proof_of(finding):
    return build_report(cluster_data(), [finding], version=VERSION).proof(finding.evidence)


def test_the_line_with_the_symptom_comes_first_and_only_its_deciding_words_are_marked(tmp_path):
    (tmp_path / "messages").write_text(LOG)
    with read_cluster_data((str(tmp_path),), None, lambda *_: None) as (read, _):
        report = build_report(read, findings_of(read), version=VERSION)
    proof = report.proof(report.headline.evidence)
    assert [line.line for line in proof.first] == [2, 3, 4]
    assert [line.line for line in proof.rest] == [1]
    assert proof.highlighted_words == ("certificate has expired",)


def test_a_quotation_decides_and_copies_of_a_line_are_folded():
    evidence = lines("a: begins", "b: begins", "db: lock file is stale\\nremove it first", "c: ends", "d: gone")
    said = Part(Aspect.SAID, "db said so.", evidence[2:3], "db", "lock file is stale; remove it first")
    proof = proof_of(NO_ROUTE._replace(evidence=evidence).reworded(parts=(said,)))
    assert [line.line for line in proof.first] == [3, 1, 4]
    assert [line.line for line in proof.rest] == [2, 5]
    assert proof.highlighted_words == ("lock file is stale", "remove it first")


@pytest.mark.parametrize(
    ("second", "marked"),
    [
        ("Corosync main process was not scheduled for 5171 ms. Consider it.", "was not scheduled for 5171 ms"),
        ('<node name="node01" online="true" standby="true"/>', 'standby="true"'),
    ],
)
def test_without_a_symptom_a_pause_or_an_obstacle_decides(second, marked):
    finding = NO_ROUTE._replace(evidence=lines("link 0 is down", second), claim=Claim(Topic.HELD_BACK))
    proof = proof_of(finding)
    assert (proof.first[0].text, proof.highlighted_words) == (second, (marked,))


def test_the_help_text_of_a_program_decides_nothing():
    with read_cluster_data((str(demo.path("heartbeat")),), None, lambda *_: None) as (read, _):
        report = build_report(read, findings_of(read), version=VERSION)
    assert report.proof(report.headline.evidence).highlighted_words == ("No interface found",)


@pytest.mark.parametrize("language", ["en", pytest.param("ja", marks=pytest.mark.translations)])
def test_a_long_title_keeps_the_end_of_its_message_in_a_list_and_can_still_be_translated(language):
    def title(why):
        words = {"resource": "db", "attempted": Phrase("could not start"), "where": ""}
        return with_reason(Phrase("{resource} {attempted}{where}", **words), why)

    assert short_title(title("no disk")) == "db could not start: no disk"
    cut = short_title(title("the pool cannot be imported " * 9 + "from sdb"))
    assert len(cut) <= LONGEST_TITLE
    assert cut.endswith("from sdb")
    assert ("could not start" in language_of(language).text(cut)) is (language == "en")


def test_parts_of_one_aspect_share_a_label_and_a_quotation_is_labelled_with_its_speaker():
    parts = (
        Part(Aspect.SAID, "nginx said: no such file.", speaker="nginx", words="no such file"),
        Part(Aspect.IMPACT, "web is down."),
        Part(Aspect.IMPACT, "vip waits."),
    )
    assert [(found.label, found.text) for found in labelled_parts(NO_ROUTE.reworded(parts=parts))] == [
        ("nginx said", "no such file"),
        ("Impact", "web is down. vip waits."),
    ]
    assert [(found.label, found.text) for found in labelled_parts(NO_ROUTE)] == [("Cause", NO_ROUTE.cause)]


@pytest.mark.parametrize(
    ("text", "marked"),
    [
        ("property symmetric-cluster=false stonith-enabled=false", "stonith-enabled=false"),
        ('<nvpair id="a" name="stonith-enabled" value="false"/>', 'value="false"'),
    ],
)
def test_the_setting_of_a_claim_is_marked_whatever_the_title_says(text, marked):
    finding = NO_ROUTE._replace(
        evidence=lines(text), claim=Claim(scope=ClaimScope(setting="stonith-enabled"))
    ).reworded(title="Unsafe")
    assert proof_of(finding).highlighted_words == (marked,)
