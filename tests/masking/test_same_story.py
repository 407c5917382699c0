"""The archive of `share` has the same state, incidents, causes and warnings on data as its source, up to pseudonyms.

Only a mistyped address may become less certain.  With --incident, the archive must keep the state, and add no outage or
warning on data.
"""

import json
import re
from collections import Counter

import pytest

from ha_report.answer.double_promotions import double_promotion_warnings
from ha_report.copies.data_warnings import data_warnings
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.service_state import service_state
from tests.support.exceptions import excepted_cases, hold_to_list
from tests.support.outside import LISTED
from tests.support.shared_archives import BUNDLES, shared_bundles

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


def shared_story(archive):
    return story(archive.diagnosed, real_names(archive.pseudonym_map))


@pytest.mark.long
@shared_bundles(BUNDLES)
def test_the_archive_tells_the_story_of_its_source(case, archives):
    assert (archives.whole is None) == (case.data is None)
    if archives.whole:
        before, after = story(case, {}), shared_story(archives.whole)
        lost, new = [f"lost: {row}" for row in before - after], [f"new: {row}" for row in after - before]
        hold_to_list("share", case.name, lost + new)


def claims_of(rows):
    """Return what a cut must not add.  It may lose other incidents, and so renumber them, and be less exact on times."""
    claims = {row for row in rows if row[0] in ("counts", "placed", "warning")}
    claims |= {row[:2] for row in rows if row[0] == "down"}
    return claims | {(row[0], row[2]) for row in rows if row[0] == "outage"}


@pytest.mark.long
@shared_bundles(BUNDLES, always=[CUT_IN_CI])
def test_the_archive_of_one_incident_keeps_the_state_and_invents_nothing(case, archives):
    if archives.cut:
        before, after = claims_of(story(case, {})), claims_of(shared_story(archives.cut))
        lost = [f"lost: {row}" for row in before - after if row[0] in ("counts", "placed", "down")]
        hold_to_list("share-cut", case.name, [*lost, *(f"new: {row}" for row in after - before)])


def test_each_exception_names_a_bundle():
    assert excepted_cases("share", "share-cut") <= {*BUNDLES, *LISTED}
