"""The judge of accounts notices each kind of mistake: see tests/data/recorded/history-10402/actions.txt for what was done."""

import math
from dataclasses import replace

import pytest

from ha_report.incidents.account.model import LinkRole
from tests.lab.truth.forms import Form, unpack
from tests.lab.truth.judge import Grade
from tests.lab.truth.of_accounts import AccountJudge, Coverage
from tests.lab.truth.recording import Recording
from tests.lab.truth.spans import Moment
from tests.lab.truth.steps import steps_of
from tests.lab.truth.store import STORED
from tests.lab.truth.trial import accounts_in
from tests.lab.truth.world import World

pytestmark = pytest.mark.long

RUN = STORED / "history-10402"
SECOND_FAILURE, LEFTOVER_BAN, FAILED_STOP, EARLY_BOOT = range(4)
NEEDED = [
    (SECOND_FAILURE, "fault", "absent"),
    (SECOND_FAILURE, "response", "fenced"),
    (SECOND_FAILURE, "obstacle", "failed start"),
    (LEFTOVER_BAN, "obstacle", "changed"),
    (LEFTOVER_BAN, "repair", "changed"),
    (FAILED_STOP, "trigger", "changed"),
    (FAILED_STOP, "fault", "failed stop"),
    (EARLY_BOOT, "aftermath", "fencing-notified"),
]


@pytest.fixture(scope="module")
def accounts(tmp_path_factory):
    return accounts_in(unpack(RUN, Form.WHOLE, tmp_path_factory.mktemp("run")))


@pytest.fixture(scope="module")
def failures(accounts):
    """Return a function that judges the accounts with some links replaced, or left out for None."""
    steps = steps_of(World(Recording(RUN)))

    def grades(changes, coverage=Coverage.WHOLE, skew_s=0):
        changed = [list(filter(None, (changes.get(link, link) for link in account))) for account in accounts]
        return {each.grade for each in AccountJudge(steps, coverage, skew_s).verdicts(changed) if each.is_failure}

    assert not grades({})
    return grades


def link_in(account, role, kind):
    return next(link for link in account if (link.role, link.kind) == (role, kind))


@pytest.mark.parametrize(("number", "role", "kind"), NEEDED)
def test_any_other_role_fails_the_run(accounts, failures, number, role, kind):
    link = link_in(accounts[number], role, kind)
    for other in {each.value for each in LinkRole} - {role}:
        assert failures({link: replace(link, role=other)}), other


@pytest.mark.parametrize(("number", "role", "kind"), NEEDED)
def test_only_fewer_files_excuse_a_missing_link(accounts, failures, number, role, kind):
    without = {link_in(accounts[number], role, kind): None}
    assert failures(without) == {Grade.MISSING}
    assert bool(failures(without, Coverage.ALL_LOGS)) == (role == "fault")
    assert not failures(without, Coverage.PART)


def test_another_node_or_resource_or_a_state_that_is_over_is_false(accounts, failures):
    link = link_in(accounts[SECOND_FAILURE], "obstacle", "failed start")
    for change in ({"nodes": frozenset({"node02"})}, {"resources": frozenset({"db"})}, {"holds": True}):
        assert failures({link: replace(link, **change)}, Coverage.PART) == {Grade.FALSE}


def test_a_ban_that_was_cleaned_up_is_no_aftermath(accounts, failures):
    ban = link_in(accounts[LEFTOVER_BAN], "obstacle", "banned")
    lasting = replace(ban, role="aftermath", holds=True, moment=Moment(0, math.inf))
    assert failures({ban: lasting}) == {Grade.FALSE}


def test_a_slow_clock_excuses_a_wrong_time_but_not_a_wrong_order(accounts, failures):
    fenced = link_in(accounts[SECOND_FAILURE], "response", "fenced")
    repair = link_in(accounts[SECOND_FAILURE], "repair", "cleaned-up")
    early = {fenced: replace(fenced, moment=fenced.moment.widened(8, -8))}
    assert failures(early, Coverage.ALL_LOGS) == {Grade.FALSE}
    assert not failures(early, Coverage.ALL_LOGS, skew_s=8)
    assert failures({fenced: repair, repair: fenced}, Coverage.ALL_LOGS, skew_s=8) == {Grade.FALSE}


def test_the_news_of_a_fencing_cannot_precede_it(accounts, failures):
    fenced = link_in(accounts[EARLY_BOOT], "response", "fenced")
    news = link_in(accounts[EARLY_BOOT], "aftermath", "fencing-notified")
    assert failures({fenced: news, news: fenced}) == {Grade.FALSE}
