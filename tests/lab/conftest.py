"""Clusters of the lab, brought up once for all tests that gather from them."""

import pytest

from tests.lab import live


@pytest.fixture(scope="package")
def two():
    with live.cluster("two", 2) as lab:
        yield lab


@pytest.fixture(scope="package")
def three():
    with live.cluster("three", 3) as lab:
        yield lab


@pytest.fixture
def pair(two):
    two("wait", 40)
    return two
