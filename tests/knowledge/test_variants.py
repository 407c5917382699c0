"""A variant of a message replaces the explanation and the steps, and is otherwise never mentioned."""

import pytest

from tests.knowledge.manual import LOG, VARIANT, ran, written


@pytest.mark.parametrize(("reason", "applies"), [("File too large", True), ("Permission denied", False)])
def test_the_manuals_variant_applies_only_with_its_words(tmp_path, reason, applies):
    log = written(tmp_path / "messages", LOG.replace("licence", f"cannot write the journal: {reason};"))
    output = ran("show", "--all", "--knowledge", written(tmp_path / "orders.toml", VARIANT), log).output
    assert ("size limit" in output, "Archive the journal" in output) == (applies, applies)
    assert ("Make the journal writable" in output) != applies
    assert "Possible cause" not in output


def test_a_candidate_without_a_clause_needs_a_cause(tmp_path):
    file = written(tmp_path / "orders.toml", VARIANT.replace('cause = "The journal has', "# "))
    assert "say is missing" in ran("rules", "--check", file).output
