"""The small cases and the smaller cases of the field, by name."""

from tests.support import small_cases
from tests.support.incidents import copied
from tests.support.paths import SHARED

LARGEST = 300_000  # bytes of a case
FIELD = {
    "/".join(case.parts[-4:-1]): case
    for case in sorted(SHARED.glob("field/*/*/in"))
    if sum(path.stat().st_size for path in case.rglob("*") if path.is_file()) <= LARGEST
}


def folder_of(name):
    return copied(FIELD[name]) if name in FIELD else small_cases.folder_of(name)
