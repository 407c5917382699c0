"""The short cuts for large texts find what the plain searches find."""

import re
from pathlib import Path

from collectors.redaction import host_names, possible_patterns, user_names
from tests.support.each_row import for_each

EXAMPLES = b"\n".join(path.read_bytes() for path in sorted(Path(__file__).parent.glob("*.*")) if path.is_file())
PADDING = b"\n" * (1 << 14)


def test_no_pattern_for_names_is_ruled_out_for_a_text_that_it_matches(monkeypatch):
    monkeypatch.setattr(possible_patterns, "_MIN_BYTES", 0)
    patterns = (*user_names.ACCOUNT_PATTERNS, *host_names.CERTAIN_HOST_PATTERNS, *host_names.LIKELY_HOST_PATTERNS)
    matches = [match for pattern in (*patterns, host_names.HOST_ASSIGNMENT) for match in pattern.finditer(EXAMPLES)]
    assert len({match.re for match in matches}) > 40
    for match in matches:
        text = EXAMPLES[max(0, match.start() - 30) : match.end() + 30]
        assert any(possible_patterns.matches_of([match.re], text)), text


@for_each(
    [rb"hosts? x", rb"(?:no )?host x", rb"(?:to|host) x", rb"(?i:HOST) x", rb"(?i)HOST", rb"host (?!y)", b"x1\nz"]
)
def test_an_optional_or_differently_spelt_part_rules_nothing_out(row):
    assert any(possible_patterns.matches_of([re.compile(row)], PADDING + b"host x1\nz"))
