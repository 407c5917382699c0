"""The archive of `share` has the same state, incidents and causes as its source, up to pseudonyms."""

import json
import re
import tempfile
from collections import Counter
from pathlib import Path

import pytest

from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.service_state import service_state
from tests.commands.sharing import run
from tests.support.all_cases import FOLDERS, STAGED, sampled_cases, zone_of
from tests.support.known_failures import listed_in, marks_for

BUNDLES = [
    name
    for name, folder in (FOLDERS | STAGED).items()
    if any(any(folder.glob(pattern)) for pattern in ("*.tar*", "*.t?z", "**/cib.xml"))
]
# Its weight rests on two addresses that differ in one digit, which their pseudonyms do only by chance.
LESS_CERTAIN = "address-outside-network"
KNOWN = listed_in("known_masking_differences.txt")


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
    return Counter(rows)


@pytest.mark.long
@sampled_cases(BUNDLES)
def test_the_archive_tells_the_story_of_its_source(case, request):
    for mark in marks_for(case.name, KNOWN):
        request.applymarker(mark)
    zone = [f"--timezone={zone_of(case.name)}"] if zone_of(case.name) else []
    with tempfile.TemporaryDirectory() as scratch:
        done = run("share", case.folder, "--logs=none", "-o", scratch, *zone)
        archive = Path(scratch, "bug-report.tar.gz")
        assert archive.exists() == (case.data is not None), done.output
        if case.data is not None:
            with case.read(archive) as shared:
                before, after = story(case, {}), story(shared, real_names(Path(scratch, "bug-report.map.json")))
            assert before == after, f"lost: {[*before - after]}\nnew: {[*after - before]}"


def test_each_known_difference_names_a_bundle():
    assert {*BUNDLES, *listed_in("outside_cases.txt")} >= KNOWN
