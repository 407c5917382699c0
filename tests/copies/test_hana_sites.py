"""A HANA site is called a former primary, or ahead of the primary, only if its attributes show that."""

import pytest

from ha_report.copies.hana_replication import (
    active_primary,
    hana_databases,
    lacks_secondary,
    sites_at,
    unregistered_site,
)
from ha_report.copies.model import CopyState
from ha_report.copies.setbacks import endangered_copies
from ha_report.copies.states import copy_at
from tests.copies.replicated_clusters import cluster
from tests.support.timed_logs import line, logs


def hana(roles, sites, states, log=()):
    attributes = {
        "hana_ha1_roles": " ".join(f"{site}:master1::worker:" for site in sites.split()),
        "hana_ha1_sync_state": states,
    }
    return cluster("SAPHana", roles, attributes, log, "SID=HA1")


@pytest.mark.parametrize(
    ("roles", "sites", "primary", "former"),
    [
        ("Unpromoted Promoted", "1:P 4:P", "node02", "node01"),
        ("Unpromoted Promoted", "4:S 4:P", "node02", None),
        ("Unpromoted Promoted", "1:S 4:P", "node02", None),
        ("OFFLINE Promoted", "1:P 4:P", "node02", None),
        ("OFFLINE Promoted", "4:P 4:P", "node02", None),
        ("Unpromoted Promoted", "4:P 4:P", None, None),
        ("Unpromoted Unpromoted", "1:P 4:P", None, None),
        ("Unpromoted Unpromoted", "1:P 4:S", None, None),
        ("Promoted Unpromoted", "1:P 4:P", None, None),
    ],
)
def test_a_stopped_primary_is_to_be_registered_only_after_another_has_taken_over(
    tmp_path, roles, sites, primary, former
):
    with logs(tmp_path, hana(roles, sites, "SFAIL PRIM")) as data:
        [database] = hana_databases(data)
        found = active_primary(data, database), unregistered_site(data, database)
    assert [site and site.node for site in found] == [primary, former]


@pytest.mark.parametrize(
    ("sites", "states", "state", "is_without_secondary"),
    [
        ("1:P 4:P", "SFAIL PRIM", CopyState.DIVERGED, True),
        ("1:P 1:P", "SFAIL SFAIL", CopyState.UNKNOWN, True),
        ("4:P 4:S", "SFAIL SOK", CopyState.UNKNOWN, False),
        ("4:S 4:P", "SFAIL PRIM", CopyState.STALE, False),
        ("4:S 4:P", "SOK PRIM", CopyState.IN_SYNC, False),
        ("4:P 4:S", "PRIM SOK", CopyState.PRIMARY, False),
        ("4:S 4:P", "PRIM PRIM", CopyState.UNKNOWN, False),
        ("1:P 4:P", "PRIM PRIM", CopyState.UNKNOWN, False),
        ("1:P", "SFAIL", CopyState.UNKNOWN, False),
    ],
)
def test_a_sync_state_is_read_with_the_roles_of_the_sites(tmp_path, sites, states, state, is_without_secondary):
    with logs(tmp_path, hana("Unpromoted Unpromoted", sites, states)) as data:
        assert copy_at(data, "db", "node01").state is state
        assert lacks_secondary(sites_at(data, hana_databases(data)[0])) is is_without_secondary


@pytest.mark.parametrize(("before", "may_be_ahead"), [("SOK", False), ("SFAIL", True), (None, True)])
def test_a_former_primary_may_be_ahead_unless_its_successor_was_in_sync(tmp_path, before, may_be_ahead):
    changes = {100: f"(unset) -> {before}", 700: f"{before} -> PRIM"} if before else {}
    log = [
        line(second, f"pacemaker-attrd[5]: notice: Setting hana_ha1_sync_state[node02]: {change}")
        for second, change in changes.items()
    ]
    with logs(tmp_path, hana("Unpromoted Promoted", "1:P 4:P", "SFAIL PRIM", log)) as data:
        assert endangered_copies(data) == ([("db", "node01")] if may_be_ahead else [])


def test_each_of_two_databases_has_the_resource_with_its_sid(tmp_path):
    files = cluster(
        "SAPHana",
        attributes={"hana_ha1_sync_state": "PRIM SOK", "hana_qa1_sync_state": "PRIM SFAIL"},
        parameters="SID=HA1",
    )
    files["cib.txt"] += [
        "primitive books ocf:suse:SAPHana params SID=QA1",
        "clone books-clone books meta promotable=true",
    ]
    with logs(tmp_path, files) as data:
        assert hana_databases(data) == [("ha1", "db"), ("qa1", "books")]
        assert [copy_at(data, name, "node02").state for name in ("db", "books")] == [CopyState.IN_SYNC, CopyState.STALE]


def test_a_worker_of_a_scale_out_site_holds_no_copy_of_its_own(tmp_path):
    files = cluster(
        "SAPHanaController", "Promoted Unpromoted Unpromoted", {"hana_ha1_site": "A B B"}, parameters="SID=HA1"
    )
    files["cib.txt"].append(
        "property SAPHanaSR: hana_ha1_site_mns_A=node01 hana_ha1_site_srr_A=P hana_ha1_site_srHook_A=PRIM"
        " hana_ha1_site_mns_B=node03 hana_ha1_site_srr_B=S hana_ha1_site_srHook_B=SFAIL"
    )
    with logs(tmp_path, files) as data:
        assert [(site.node, site.role) for site in sites_at(data, hana_databases(data)[0])] == [
            ("node01", "P"),
            ("node03", "S"),
        ]


@pytest.mark.parametrize(
    ("properties", "polled", "state"),
    [
        ("hana_ha1_site_srHook_B=SFAIL", "PRIM", CopyState.STALE),
        ("hana_ha1_site_srHook_B=SWAIT", "PRIM SOK", CopyState.IN_SYNC),
        ("hana_ha1_site_srHook_B=SWAIT", "PRIM", CopyState.UNKNOWN),
        ("hana_ha1_site_srHook_B=SFAIL", "PRIM SOK", CopyState.UNKNOWN),
        ("hana_ha1_glob_srHook=SFAIL", "PRIM", CopyState.STALE),
        ("hana_ha1_glob_sync_state=SOK", "PRIM", CopyState.IN_SYNC),
    ],
)
def test_the_hook_and_the_polling_speak_of_the_secondary_alone(tmp_path, properties, polled, state):
    attributes = {"hana_ha1_site": "A B C", "hana_ha1_roles": "4:P:master1 4:S:master1", "hana_ha1_sync_state": polled}
    files = cluster("SAPHana", "Promoted Unpromoted Stopped", attributes, parameters="SID=HA1")
    files["cib.txt"].append(f"property SAPHanaSR: {properties}")
    with logs(tmp_path, files) as data:
        primary, secondary = sites_at(data, hana_databases(data)[0])
        assert (primary.sync.text, copy_at(data, "db", secondary.node).state) == ("PRIM", state)


@pytest.mark.parametrize(
    ("name", "is_database"), [("SAPHana_HA1", True), ("SAPHanaTopology_HA1", False), ("shop", False)]
)
def test_without_a_configuration_a_database_is_known_by_its_name(tmp_path, name, is_database):
    status = hana("Promoted Unpromoted", "4:P 4:S", "PRIM SOK")["crm_mon.txt"]
    with logs(
        tmp_path, {"crm_mon.txt": [row.replace("db-clone [db]", f"{name}-clone [{name}]") for row in status]}
    ) as data:
        assert hana_databases(data) == [("ha1", name if is_database else None)]
