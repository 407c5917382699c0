"""What a cause shares with a clue depends on their values and typed fields, and not on how either is worded."""

import pytest

from ha_report import demo
from ha_report.common.translation import Phrase
from ha_report.diagnosis.engine import findings_of
from ha_report.incidents.cause_objects import objects_of_cause
from ha_report.results.claim import Tested as Considered
from ha_report.results.finding_wording import Gist
from ha_report.results.trouble_evidence import Clue, Subsystem
from tests.support.cluster_data import data_of


@pytest.fixture(scope="module")
def objects_of():
    """Give the failed start of a sample another cause."""
    with data_of(demo.path("outage")) as data:
        finding = next(each for each in findings_of(data) if each.rule == "start-failed")

        def objects(clause, culprit=None):
            tested = (Considered("probe", "certain", clause, is_chosen=True),)
            reasoning = finding.claim.reasoning._replace(tested=tested, faulty_object=culprit, paths=())
            claim = finding.claim._replace(reasoning=reasoning)
            return objects_of_cause(data, finding._replace(claim=claim).reworded(parts=(), gist=Gist()))

        yield objects


def test_only_the_values_of_a_cause_and_a_clue_name_objects(objects_of):
    as_value, as_wording = Phrase("about {path}", path="/srv/mail/queue"), Phrase("about /srv/mail/queue")
    assert objects_of(as_value).shares_clue("differs", Clue(as_value, ()))
    assert not objects_of(as_wording).shares_clue("differs", Clue(as_value, ()))
    assert not objects_of(as_value).shares_clue("differs", Clue(as_wording, ()))


@pytest.mark.parametrize(
    ("culprit", "shared"),
    [("cpu", [Subsystem.PROCESSOR]), ("memory", [Subsystem.MEMORY]), ("dm-3", [Subsystem.STORAGE]), ("8080", [])],
)
def test_a_measure_belongs_to_a_cause_in_the_same_subsystem(objects_of, culprit, shared):
    text = Phrase("CPU, memory and disk")
    objects = objects_of(text, culprit)
    clues = [Clue(text, (), is_measure=True, subsystem=each) for each in Subsystem]
    assert [clue.subsystem for clue in clues if objects.shares_clue("waited", clue)] == shared


def test_a_difference_is_of_the_network_by_its_field(objects_of):
    objects, clue = objects_of(Phrase("cut off"), "network"), Clue(Phrase("the route differs"), ())
    assert objects.shares_clue("differs", clue._replace(subsystem=Subsystem.NETWORK))
    assert not objects.shares_clue("differs", clue)


@pytest.mark.parametrize(("mount", "is_shared"), [("/var", True), ("/usr", False)])
def test_a_mount_holds_the_files_below_it(objects_of, mount, is_shared):
    clue = Clue(Phrase("{path} is full", path=mount), (), subsystem=Subsystem.STORAGE)
    assert objects_of(Phrase("no access"), "/var/lib/mail").shares_clue("differs", clue) is is_shared
