"""Scheduler inputs that repeat a resource's history get the digests that each would get by itself."""

from ha_report.placement.cib.digests import digest_of
from ha_report.reporting.sharing import published_digests
from ha_report.reporting.sharing.published_digests import MatchingDigests, with_matching_digests
from tests.support.scheduler_inputs import history, node, primitive, scheduler_input

REAL, PUBLISHED, STAND_IN = digest_of({"state": "real"}), digest_of({"state": "word1"}), "0" * 32
NAMES = ("web", "db")


def cibs(*, value="real", calls=(5, 5), rule="", site="north"):
    """Return an input whose results are those of state=real, and the same with stand-ins."""
    pair = f'<nvpair id="state" name="state" value="{value}"/>'
    resources = (
        primitive(name, f'<instance_attributes id="{name}-set">{rule}{pair}</instance_attributes>') for name in NAMES
    )
    histories = (history(name, call=call) for name, call in zip(NAMES, calls, strict=True))
    original = scheduler_input("".join(resources), node("red", *histories, attributes=[("site", site)]), node("blue"))
    original = original.replace(b' exec-time="', f' op-digest="{REAL}" exec-time="'.encode())
    return original, original.replace(b'"real"', b'"word1"').replace(REAL.encode(), STAND_IN.encode())


def matching_counts(*series):
    digests = MatchingDigests()
    results = [digests.applied_to(*pair)[0] for pair in series]
    assert results == [with_matching_digests(*pair)[0] for pair in series]
    return [text.count(PUBLISHED.encode()) for text in results]


def test_repeated_and_new_histories_get_matching_digests():
    assert matching_counts(cibs(), cibs(site="south"), cibs(calls=(5, 6)), cibs(calls=(7, 6))) == [2, 2, 2, 2]


def test_a_digest_does_not_match_after_its_parameter_has_changed():
    assert matching_counts(cibs(), cibs(value="other"), cibs()) == [2, 0, 2]


def test_a_rule_may_change_a_parameter_without_an_edit():
    rule = '<rule id="rule" score="1"><expression id="is-north" attribute="site" operation="eq" value="north"/></rule>'
    assert matching_counts(cibs(rule=rule), cibs(rule=rule, site="south")) == [2, 0]


def test_an_input_without_a_new_history_is_not_parsed(monkeypatch):
    digests = MatchingDigests()
    digests.applied_to(*cibs())
    monkeypatch.delattr(published_digests, "parse_cib")
    assert digests.applied_to(*cibs(site="south"))[0].count(PUBLISHED.encode()) == 2
