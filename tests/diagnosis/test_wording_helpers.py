import re

from ha_report.diagnosis.engine import rules
from ha_report.fleet.cause_names import cause_in_words


def test_a_cause_is_named_as_it_is_true_for_all_clusters():
    assert cause_in_words("split-brain") == "parts of the cluster ran separately, each with its own DC"
    assert cause_in_words("start-failed", "httpd-port-taken") == "a resource's port is already in use"
    assert cause_in_words("start-failed", "exportfs-no-directory") == "the directory does not exist"


def test_a_rule_of_another_version_keeps_its_name():
    assert cause_in_words("rule-of-2031", "symptom-of-2031") == "rule-of-2031"


def test_the_summary_of_a_rule_is_a_clause_of_its_own_and_no_piece_of_a_docstring():
    summaries = [cause_in_words(rule.id) for rule in rules()]
    assert [text for text in summaries if re.search(r"^(Say|Quote|Name) |, (or |and )?that ", text)] == []
