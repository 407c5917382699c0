"""A finding neither denies a cause that it shows, nor advises a search that cannot succeed."""

import pytest

from tests.support.all_cases import each_case

pytestmark = pytest.mark.bulk

# Words that the titles and steps must have, and words that they must not.
WORDS = {
    "field/live/fence-device-stopped": ("node02 cannot be fenced: st_halab is disabled", "no fence device for it"),
    "field/live/fence-wrong-password": ("credentials of the fence device", "Change the constraint"),
    "field/live/execd-killed": ("Find out what killed it", "core file"),
    "field/live/slow-recovery": ("raise its timeout", "do not show why"),
    "field/live/certificate-expired": ("certificate has expired", "SSL_get_servername"),
}


@each_case(WORDS)
def test_titles_and_steps_fit_the_evidence(case):
    text = " ".join(words for finding in case.findings for words in (finding.title, *finding.remedy))
    apt, misleading = WORDS[case.name]
    assert apt in text
    assert misleading not in text
