"""The sentences of a finding stand under the label that says what they are."""

from pathlib import Path

import pytest

from ha_report.results.finding_wording import Aspect
from tests.support.cluster_data import diagnosed
from tests.support.paths import ROOT

CASES = ROOT / "tests/data/rules"


@pytest.mark.parametrize(
    ("case", "words", "aspect"),
    [
        ("network-link-lost/positive", "kept running, so", Aspect.CAUSE),
        ("network-link-lost/positive", "lost quorum", Aspect.IMPACT),
        ("split-brain/positive", "regained contact", Aspect.IMPACT),
        ("daemon-died/positive", "restarted", Aspect.MEANING),
        ("fenced-alive/positive", "Either the node came back", Aspect.OPEN),
        ("started-outside/positive", "wrongly reports", Aspect.OPEN),
        ("shown-failed/positive", "list of failed actions", Aspect.OPEN),
    ],
)
def test_only_an_explanation_is_labelled_as_the_cause(case, words, aspect):
    finding = next(finding for finding in diagnosed(CASES / case) if finding.rule == Path(case).parent.name)
    assert [part.aspect for part in finding.wording.parts if words in part.sentence] == [aspect]
