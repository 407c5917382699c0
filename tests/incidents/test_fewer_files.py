"""Fewer or coarser files make the list of incidents less sure, but never make it say something else."""

from datetime import UTC
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from tests.incidents.agreement import disagreement, is_vague, listing_of, rotation_s
from tests.incidents.bundle_forms import COMPLETE_FORMS, SKEW_S, forms_of
from tests.support.all_cases import FIELD, sampled_cases
from tests.support.cluster_data import data_of, unpack_archives
from tests.support.exceptions import excepted_cases, hold_to_list
from tests.support.outside import LISTED

BUNDLES = [name for name, folder in FIELD.items() if (folder / "bundle.tar.xz").exists()]


def faults_of_forms(whole, bundle, scratch):
    """Yield each form that disagrees, or that loses the incidents or their upper bound."""
    for name, folder in forms_of(bundle, rotation_s(whole), scratch):
        with data_of(folder, UTC) as data:
            form = listing_of(data)
        if reason := disagreement(whole, form, SKEW_S if name == "skewed" else 0):
            yield f"{name} disagrees: {reason}"
        elif name in COMPLETE_FORMS and is_vague(whole, form):
            yield f"{name} is vague"


ONLY_CIB_HAS_STARTS = "field/second-night/12-left-unmanaged"


@pytest.mark.long
@sampled_cases(BUNDLES, "fewer-files", always=[ONLY_CIB_HAS_STARTS])
def test_no_form_of_a_bundle_contradicts_the_whole(case):
    with case.copy() as folder, TemporaryDirectory() as scratch:  # tmp_path would keep all forms of every bundle
        unpack_archives(folder)
        [bundle] = (folder / "bundle").iterdir()
        faults = list(faults_of_forms(listing_of(case.data), bundle, Path(scratch)))
    hold_to_list("fewer-files", case.name, faults)


def test_each_exception_names_a_bundle():
    assert excepted_cases("fewer-files") <= {*BUNDLES, *LISTED}
