"""All small cases by name: the folders of rules and symptoms, and the pastes.

A paste is a few lines of a log or a status.  It stands in a file of tests/data/pastes: `== NAME`, then `<< FILE` and the
content of each file, then `>>` and what is to be concluded.  What is to be concluded from a folder is in
tests/data/conclusions.txt.
"""

import re
import tempfile
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from typing import NamedTuple

from tests.support.cluster_data import DATA, SYMPTOMS, copied, diagnosed, diagnosed_copy, set_date

CONCLUSIONS = DATA.with_name("conclusions.txt")
PASTE_FILES = sorted(DATA.with_name("pastes").glob("*.txt"))
NAME, FILE, EXPECTED = "== ", "<< ", ">>\n"


class Paste(NamedTuple):
    path: Path
    files: dict[str, str]
    expected: str


def sections(path):
    """Return the text below each `== NAME` of a file."""
    texts = re.split(rf"^{NAME}", path.read_text(encoding="utf-8"), flags=re.MULTILINE)[1:]
    found = {name: rest for name, _, rest in (text.partition("\n") for text in texts)}
    assert len(found) == len(texts), f"{path.name} has two cases of one name"
    return found


def _paste(path, text):
    files, _, expected = text.partition(EXPECTED)
    parts = (part.partition("\n") for part in re.split(rf"^{FILE}", files, flags=re.MULTILINE)[1:])
    return Paste(path, {file: content for file, _, content in parts}, expected)


def case_name(folder):
    return "/".join(folder.parts[-3:])


def subject_of(name):
    """Return the rule or symptom that a folder's case is for."""
    return FOLDERS[name].parent.name


FOLDERS = {
    case_name(case): case
    for case in sorted(
        case for folder in (DATA, SYMPTOMS) for kind in ("positive", "near-miss") for case in folder.glob(f"*/{kind}*")
    )
}
PASTES = {f"{path.stem}: {name}": _paste(path, text) for path in PASTE_FILES for name, text in sections(path).items()}
NAMES = [*FOLDERS, *PASTES]


@contextmanager
def folder_of(name):
    """Give the files of a case in a folder that may be changed."""
    if name in FOLDERS:
        with copied(FOLDERS[name]) as folder:
            yield folder
        return
    with tempfile.TemporaryDirectory() as scratch:
        for file, content in PASTES[name].files.items():
            path = Path(scratch, file)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(content, encoding="utf-8")
        set_date(Path(scratch))
        yield Path(scratch)


@cache
def findings_on(name):
    """Return the findings on a case.  A test of many cases takes `each_case` instead."""
    if name in FOLDERS:
        return tuple(diagnosed_copy(FOLDERS[name]))
    with folder_of(name) as folder:
        return tuple(diagnosed(folder))


@cache
def expected_of_folders():
    return sections(CONCLUSIONS)


def expected_of(name):
    """Return the text that says what is to be concluded from a case."""
    return PASTES[name].expected if name in PASTES else expected_of_folders().get(name, "")


def store_expected(name, text):
    """Write what is to be concluded from a case into its file."""
    if name in PASTES:
        path, key = PASTES[name].path, name.partition(": ")[2]
        cases = sections(path)
        cases[key] = cases[key].partition(EXPECTED)[0] + EXPECTED + text
    else:
        path, known = CONCLUSIONS, sections(CONCLUSIONS) | {name: text}
        cases = {key: known[key] for key in FOLDERS if key in known}
    blocks = (f"{NAME}{key}\n{body}".rstrip("\n") + "\n" for key, body in cases.items())
    path.write_text("\n".join(blocks), encoding="utf-8")
