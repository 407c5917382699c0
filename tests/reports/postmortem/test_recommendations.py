"""The row Repair must make sense to somebody who sees no command."""

from dataclasses import replace

from ha_report.knowledge.actions import Action, Means, Verb
from ha_report.results.command import Command
from ha_report.results.step import Purpose, Rejoin, Step, StepKind
from ha_report.views.postmortem.proposals import recommendations_in

SEARCH = Step("Read the log.", kind=StepKind.SEARCH)
REPAIR = Step("Correct the password.", purpose=Purpose.RESTORE)
REJOIN = Step("Start node02.", purpose=Purpose.REJOIN)


def recommended(*steps):
    return list(dict.fromkeys(recommendations_in(steps)))


def test_a_search_counts_only_if_no_other_step_deals_with_the_cause():
    workaround = replace(REPAIR, kind=StepKind.WORKAROUND)
    assert recommended(SEARCH, REPAIR) == [REPAIR.sentence]
    assert recommended(SEARCH) == ["Investigate and correct the cause"]
    assert recommended(SEARCH, workaround) == ["Investigate and correct the cause", REPAIR.sentence]
    assert recommended(workaround) == [REPAIR.sentence]


def test_lifting_a_ban_does_not_deal_with_the_cause():
    lift = Step("Lift the ban.", (Command("pcs resource clear web", "pcs", Action(Verb.CLEAR_BANS), "changes"),))
    assert recommended(lift, SEARCH) == ["Lift the ban.", "Investigate and correct the cause"]


def test_a_spare_node_waits_while_a_service_is_down():
    assert recommended(REPAIR, REJOIN) == [REPAIR.sentence]
    assert recommended(REJOIN) == [REJOIN.sentence]


def test_a_recipe_is_one_sentence_that_rebuilds_only_what_it_must():
    def recipe(means):
        rejoin = Rejoin("db", "node01", means)
        return [Step(text, rejoin=rejoin) for text in ("Hold db.", "The script stops if a check fails.")]

    [copy], [start] = recommended(*recipe(Means.COPY)), recommended(*recipe(Means.LATE_START))
    assert copy.startswith("Save the data of db on node01, and then rebuild")
    assert start == "Let db rejoin on node01 as a replica"


def test_a_warning_about_a_copy_keeps_its_words():
    caution = replace(Step.caution("Do not start db."), rejoin=Rejoin("db", "node01", Means.COPY))
    assert recommended(caution) == [caution.sentence]
