"""The archives that `share` writes for a stored bundle.  Several checks read them, and each is written once."""

from functools import cached_property, lru_cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

import pytest

from ha_report.incidents.all_incidents import incidents_of
from tests.commands.sharing import run
from tests.support.all_cases import FOLDERS, STAGED, Diagnosed, case_parameter, size_of, zone_of
from tests.support.exceptions import failed_cases
from tests.support.outside import LISTED
from tests.support.sample import one_of_each_folder, turns_of


def is_bundle(folder):
    return any(any(folder.glob(pattern)) for pattern in ("*.tar*", "*.t?z", "**/cib.xml"))


BUNDLES = [name for name, folder in (FOLDERS | STAGED).items() if is_bundle(folder)]


def turns_of_bundles():
    """The bundles of one folder reach nearly the same code, so the release check takes one of each."""
    failed = failed_cases("share", "share-cut")
    turns = turns_of({name: size_of(name) for name in BUNDLES}, failed)
    # Apart, so that the project's own bundles have the same turns with and without the outside data.
    own = one_of_each_folder([name for name in BUNDLES if name not in LISTED])
    outside = one_of_each_folder([name for name in BUNDLES if name in LISTED])
    for name, turn in (own | outside).items():
        if name not in failed:
            turns[name] = turns[name]._replace(release=turn)
    return turns


TURNS = turns_of_bundles()


def shared_bundles(names, always=()):
    """Like `sampled_cases`, for a check of `archives`: all such checks have the same sample."""
    parameters = [case_parameter(name, marks=[] if name in always else [TURNS[name].mark]) for name in names]
    return pytest.mark.parametrize("case", parameters, indirect=True)


class Archive(NamedTuple):
    diagnosed: Diagnosed
    pseudonym_map: Path


class Archives:
    """The archives of a case.  They last as long as it is open."""

    def __init__(self, case):
        self.case = case

    @cached_property
    def whole(self):
        """None if `share` writes no archive."""
        return self._share()

    @cached_property
    def cut(self):
        """The archive of the middle incident; None without several, as a cut then leaves nothing half told."""
        incidents = incidents_of(self.case.data) if self.case.data else []
        if len(incidents) < 2:
            return None
        archive = self._share("--incident", incidents[(len(incidents) - 1) // 2].number)
        assert archive, "`share --incident` wrote no archive"
        return archive

    def _share(self, *options):
        case = self.case
        scratch = Path(case.cleanup.enter_context(TemporaryDirectory()))
        zone = [f"--timezone={zone_of(case.name)}"] if zone_of(case.name) else []
        run("share", case.folder, "--logs=none", "-o", scratch, *zone, *options)
        path = scratch / "bug-report.tar.gz"
        if not path.exists():
            return None
        return Archive(case.cleanup.enter_context(case.read(path)), scratch / "bug-report.map.json")


archives_of = lru_cache(maxsize=1)(Archives)
