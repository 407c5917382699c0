"""The archive of `share` has the same state, incidents, causes and warnings on data as its source, up to pseudonyms."""

import json
import re
import tempfile
from collections import Counter
from pathlib import Path

import pytest

from ha_report.answer.double_promotions import double_promotion_warnings
from ha_report.copies.data_warnings import data_warnings
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.service_state import service_state
from tests.commands.sharing import run
from tests.support.all_cases import FOLDERS, STAGED, each_case, sampled_cases, zone_of
from tests.support.exceptions import excepted_cases, hold_to_list
from tests.support.outside import LISTED
from tests.support.sample import LARGE_FOR_SHARE

BUNDLES = [
    name
    for name, folder in (FOLDERS | STAGED).items()
    if any(any(folder.glob(pattern)) for pattern in ("*.tar*", "*.t?z", "**/cib.xml"))
]
# Its weight rests on two addresses that differ in one digit, which their pseudonyms do only by chance.
LESS_CERTAIN = "address-outside-network"
CUT_IN_CI = "database_night/05-planned-switchover"


def real_names(pseudonym_map):
    tables = [table for table in json.loads(pseudonym_map.read_text()).values() if isinstance(table, dict)]
    names = {pseudonym: name for table in tables for name, pseudonym in table.items()}
    in_resource_ids = {pseudonym.replace(".", "_"): name.replace(".", "_") for pseudonym, name in names.items()}
    return in_resource_ids | names


def story(diagnosed, names):
    """Return the statements on a cluster, with the real `names` in place of their pseudonyms."""
    pattern = re.compile(
        "(?:{})(?!\\d)".format("|".join(map(re.escape, sorted(names, key=len, reverse=True))) or "(?!)")
    )

    def real(name):
        return name and pattern.sub(lambda pseudonym: names[pseudonym[0]], name).lower()

    state = service_state(diagnosed.data)
    rows = [("counts", state.members.total, state.members.online, state.resources, state.resources_running)]
    rows += [("placed", real(each.id), real(each.node), each.role) for each in diagnosed.data.resources]
    rows += [("down", real(each.name), each.trouble, each.since_us) for each in state.outages]
    for incident in incidents_of(diagnosed.data):
        rows.append(("incident", incident.number, incident.span, incident.lasts))
        rows += [("trouble", incident.number, fact.kind, real(fact.node)) for fact in incident.troubles]
        rows += [("outage", incident.number, real(each.service), each.length) for each in incident.outages]
    for rule, symptom, *weight, resource, node in diagnosed.conclusions:
        rows.append(("cause", rule, symptom, real(resource), real(node), *(() if rule == LESS_CERTAIN else weight)))
    for warning in data_warnings(diagnosed.data):
        rows.append(
            ("warning", warning.kind, real(warning.resource), frozenset(map(real, warning.nodes)), warning.lasts)
        )
    for sentence in double_promotion_warnings(diagnosed.data):
        rows.append(("warning", sentence.template, real(sentence.words["resource"])))
    return Counter(rows)


def shared_story(case, *options):
    """Return the story of a case's archive; None if `share` writes none."""
    zone = [f"--timezone={zone_of(case.name)}"] if zone_of(case.name) else []
    with tempfile.TemporaryDirectory() as scratch:
        run("share", case.folder, "--logs=none", "-o", scratch, *zone, *options)
        if not (archive := Path(scratch, "bug-report.tar.gz")).exists():
            return None
        with case.read(archive) as shared:
            return story(shared, real_names(Path(scratch, "bug-report.map.json")))


@pytest.mark.long
@sampled_cases(BUNDLES, large=LARGE_FOR_SHARE)
def test_the_archive_tells_the_story_of_its_source(case):
    after = shared_story(case)
    assert (after is None) == (case.data is None)
    if after is not None:
        before = story(case, {})
        lost, new = [f"lost: {row}" for row in before - after], [f"new: {row}" for row in after - before]
        hold_to_list("share", case.name, lost + new)


def claims_of(rows):
    """Return what a cut must not add.  It may lose other incidents, and so renumber them, and be less exact on times."""
    claims = {row for row in rows if row[0] in ("counts", "placed", "warning")}
    claims |= {row[:2] for row in rows if row[0] == "down"}
    return claims | {(row[0], row[2]) for row in rows if row[0] == "outage"}


@pytest.mark.long
@each_case(BUNDLES, in_sweeps=lambda name: name != CUT_IN_CI)
def test_the_archive_of_one_incident_keeps_the_state_and_invents_nothing(case):
    incidents = incidents_of(case.data) if case.data else []
    if len(incidents) > 1:  # a lone one has nothing after it that a cut could leave half told
        before = claims_of(story(case, {}))
        after = claims_of(shared_story(case, "--incident", incidents[(len(incidents) - 1) // 2].number))
        assert after - before == set()
        assert {row for row in before - after if row[0] in ("counts", "placed", "down")} == set()


def test_each_exception_names_a_bundle():
    assert excepted_cases("share") <= {*BUNDLES, *LISTED}
