"""Every kind of sample as a report, for what must hold of any."""

from functools import cache

import pytest

from ha_report.views.build_report import build_report
from reports.html.page import render
from tests.reports.html.parsed_page import Page
from tests.reports.sample_data import VERSION
from tests.reports.samples import SAMPLES


# pytest keeps a fixture only for its latest parameter, and each file of tests goes through all of them.
@cache
def sample_named(name):
    return SAMPLES[name]()


@cache
def report_on(name):
    return build_report(*sample_named(name), version=VERSION)


@cache
def html_of(name):
    return render(report_on(name))


@pytest.fixture(scope="session", params=SAMPLES)
def sample_name(request):
    return request.param


@pytest.fixture(scope="session")
def sample(sample_name):
    """Each sample with its findings, in turn."""
    return sample_named(sample_name)


@pytest.fixture(scope="session")
def report(sample_name):
    """Each sample as a report, in turn."""
    return report_on(sample_name)


@pytest.fixture(scope="session")
def html(sample_name):
    """The page of each sample, in turn."""
    return html_of(sample_name)


@pytest.fixture(scope="session")
def made(html):
    """The elements of each page, in turn."""
    return Page(html)
