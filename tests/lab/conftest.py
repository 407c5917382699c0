"""Clusters of the lab, brought up once for all tests that collect from them."""

from pathlib import Path

import pytest

from tests.lab import live

PCS, PCS_ASIDE = "/usr/sbin/pcs", "/usr/sbin/pcs.aside"


def move(lab, old, new):
    for node in ("node01", "node02") if Path(PCS).exists() else ():
        lab("exec", node, "mv", old, new)


@pytest.fixture(scope="package")
def two():
    """Its nodes have no pcs, which takes a third of each collection; those of the other labs have."""
    with live.cluster("two", 2) as lab:
        move(lab, PCS, PCS_ASIDE)
        # A resource that one test leaves failing in a loop must not push later collections over the limit of 500 inputs.
        for series, most in (("input", 300), ("warn", 80), ("error", 80)):
            lab("exec", "node01", "crm_attribute", "--name", f"pe-{series}-series-max", "--update", most)
        yield lab


@pytest.fixture(scope="package")
def three():
    with live.cluster("three", 3) as lab:
        yield lab


@pytest.fixture
def pair(two):
    two("wait", 40)
    return two


@pytest.fixture
def with_pcs(pair):
    """Give the two nodes their pcs, for a test of what the programs of a collection do there."""
    move(pair, PCS_ASIDE, PCS)
    yield
    move(pair, PCS, PCS_ASIDE)
