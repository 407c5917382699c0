"""Clusters of the lab, brought up once for all tests that collect from them."""

import pytest

from tests.lab import live


@pytest.fixture(scope="package")
def two():
    with live.cluster("two", 2) as lab:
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
