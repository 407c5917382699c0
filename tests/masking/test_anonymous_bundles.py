"""The anonymised copy of each bundle from the labs gives the same findings, and has none of the names.

The names are read from the bundle's own lists, not from the map, so that one that was never noticed counts, too.
"""

import bz2
import json
import re
import tarfile
import tempfile
from pathlib import Path

import pytest

from collectors.redaction.clean_bundle import RECORD
from collectors.redaction.common_words import SYSTEM_USERS
from collectors.redaction.settings.keywords import is_in_vocabulary
from tests.diagnosis.invariants.redaction import LAB_BUNDLES, redact_with_bait
from tests.support.all_cases import sampled_cases
from tests.support.cluster_data import diagnosed

# The finding rests on two addresses that differ in one digit, which their pseudonyms do not.
LESS_CERTAIN = {"wrong-subnet"}
LISTS = {
    "cib.xml": r'<node [^>]*uname="([^"]+)"',
    "hosts": r"(?m)^(?!127\.|::1|f[ef]0)[\d.:a-f]+\s+(\S+)",
    "ip_addr.txt": r"(?:inet (?!127\.)|link/ether )([\d.:a-f]+)",
    "accounts.txt": r"uid=\d{4}\((\w{3,})\)",
    "sudo.txt": r": +(\w{3,}) : ",
    "service_config.txt": r"(?:://|\bhost=)((?!localhost|127\.)[\w.-]+)",
}


def unpacked(bundle, folder):
    with tarfile.open(bundle) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            (folder / member.name).parent.mkdir(parents=True, exist_ok=True)
            (folder / member.name).write_bytes(archive.extractfile(member).read())
    return next(folder.iterdir())


def names_in(folder):
    texts = ((pattern, path.read_text()) for name, pattern in LISTS.items() for path in folder.glob(f"*/{name}"))
    names = {name for pattern, text in texts for name in re.findall(pattern, text)}
    return {name for name in names if not is_in_vocabulary(name) or re.search(r"\d", name)} - {
        *map(bytes.decode, SYSTEM_USERS)
    }


def remaining(names, folder):
    pattern = re.compile(b"(?:%b)(?![A-Za-z0-9_-])" % b"|".join(re.escape(name.encode()) for name in names))
    for path in filter(lambda path: path.is_file(), folder.rglob("*")):
        text = bz2.decompress(path.read_bytes()) if path.suffix == ".bz2" else path.read_bytes()
        text += b"\n" + bytes(path.relative_to(folder))
        for found in pattern.finditer(text) if any(name.encode() in text for name in names) else ():
            if not re.fullmatch(rb"[\w.-]", text[found.start() - 1 : found.start()]):
                yield path.name, found[0]


def conclusions(findings, pseudonyms):
    def renamed(name):
        name = name and re.sub(r"\d+(?:\.\d+){3}", lambda address: pseudonyms.get(address[0], address[0]), name)
        return name and re.sub(
            r"[A-Za-z0-9]+", lambda word: pseudonyms.get(word[0], word[0]), pseudonyms.get(name, name)
        )

    return [
        (each.rule, each.symptom, each.severity, each.confidence, renamed(each.resource), renamed(each.node))
        for each in findings
    ]


def check_anonymised_copy(bundle, findings, scratch):
    original, copy = unpacked(bundle, scratch / "in"), scratch / "copy"
    redact_with_bait(original, copy, "--anonymize")
    tables = json.loads((scratch / "copy.map.json").read_text())

    # By chance, the pseudonym of one address can be another address of the bundle.
    names = names_in(original) - {new for old, new in tables["addresses"].items() if new != old}
    assert names
    assert set(remaining(names, copy)) == set()
    (copy / RECORD).unlink()
    # Within a resource's name, a user is replaced only if some resource has the same name.
    cibs = "".join(path.read_text() for path in original.glob("*/cib.xml"))
    users = {old: new for old, new in tables["users"].items() if f' id="{old}"' in cibs or not cibs}
    found, expected = (
        conclusions(diagnosed(copy), {}),
        conclusions(findings, tables["hosts"] | users | tables["addresses"]),
    )
    if bundle.parts[-3] in LESS_CERTAIN:
        found, expected = ([row[:2] + row[4:] for row in rows] for rows in (found, expected))
    assert found == expected


@pytest.mark.long
@sampled_cases(LAB_BUNDLES)
def test_the_anonymised_copy_has_the_same_findings_and_none_of_the_names(case):
    bundles = LAB_BUNDLES[case.name]
    for bundle in bundles:
        findings = case.findings if list(bundle.parent.iterdir()) == [bundle] else diagnosed(bundle)
        with tempfile.TemporaryDirectory() as scratch:  # tmp_path would keep two copies of every bundle
            check_anonymised_copy(bundle, findings, Path(scratch))
