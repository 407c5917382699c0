"""The files that `collect` makes of those that came.

crm_configure.txt is the CIB as `crm configure show` prints it: crm takes a second on a node, and many nodes lack it.
differences.txt has what should be the same on all nodes of a cluster, and is not.
"""

import hashlib
import re
from collections.abc import Iterator, Sequence
from difflib import unified_diff
from pathlib import Path

from ha_report.files import bundle_format
from ha_report.files.bundle_format import ItemRecord
from ha_report.files.destination import write_private
from ha_report.incident.crm_shell.syntax import crm_syntax
from parsers.text.xml_tree import parse

NAME = "crm_configure.txt"
CIB = "cib.xml"
BY_PCS = "pcs_config.txt"  # a cluster that has pcs needs no text for crm
COMMAND = f"ha-report, from {CIB}; in this folder the same: CIB_file=$PWD/{CIB} crm configure show"
MOST_LINES = 200  # of the difference between two files
# Only a part of these has to be the same: of the CIB its configuration, of sysinfo.txt the versions.
PARTS = {
    "corosync.conf": None,
    "cib.xml": re.compile(r"<configuration>.*</configuration>", re.DOTALL),
    "members.txt": None,
    "sysinfo.txt": re.compile(r"^\$ (?:cat /etc/os-release|pacemakerd|corosync|heartbeat|grep)[^$]*", re.MULTILINE),
    "versions.txt": None,
    "pacemaker.env": None,
    "sbd.env": None,
}


def write_configuration(folder: Path, manifest: bundle_format.Manifest) -> None:
    """Write crm_configure.txt into the folder of the DC, or else of the first node with a CIB; raises OSError."""
    nodes = [node for node in manifest.nodes if (folder / node.name / CIB).is_file()]
    if any((folder / node.name / name).is_file() for node in manifest.nodes for name in (NAME, BY_PCS)):
        return
    for node in sorted(nodes, key=lambda node: not (folder / node.name / "DC").is_file()):
        text = configuration(folder / node.name / CIB)
        if text:
            path = folder / node.name / NAME
            write_private(path, text)
            written = path.read_bytes()
            digest = hashlib.sha256(written).hexdigest()
            record = ItemRecord(NAME, bundle_format.OK, 0, len(written), digest, command=COMMAND)
            node.items = sorted([*node.items, record], key=lambda item: item.name)
            return


def configuration(cib: Path) -> str:
    """Return what crm would print; nothing where the CIB is damaged, as a part would look like the whole."""
    document = parse(cib.read_bytes())
    if document.root is None or document.error is not None or document.root.tag != "cib":
        return ""
    return crm_syntax(document.root.as_standard())


def write_differences(folder: Path, manifest: bundle_format.Manifest) -> None:
    """Write differences.txt beside the folders of the nodes, if there are several; raises OSError."""
    (folder / bundle_format.DIFFERENCES).unlink(missing_ok=True)
    texts = ["".join(_of_file(folder, name, [node.name for node in manifest.nodes])) for name in PARTS]
    if any(texts):
        write_private(folder / bundle_format.DIFFERENCES, "".join(texts))


def _of_file(folder: Path, name: str, nodes: Sequence[str]) -> Iterator[str]:
    """Yield the lines on one file: each node is compared with the first that has it."""
    found = {node: _lines(folder / node / name, name) for node in nodes if (folder / node / name).is_file()}
    if len(found) < 2:  # noqa: PLR2004 - two can be compared
        return
    first, *others = found
    different = [node for node in others if found[node] != found[first]]
    if not different:
        yield f"{name}: the same on {', '.join(found)}\n"
    for node in different:
        yield f"{name}: {node} differs from {first}\n"
        lines = list(unified_diff(found[first], found[node], f"{first}/{name}", f"{node}/{name}", lineterm="", n=1))
        yield from (f"    {line}\n" for line in lines[:MOST_LINES])
        if len(lines) > MOST_LINES:
            yield f"    ... {len(lines) - MOST_LINES} more lines\n"


def _lines(path: Path, name: str) -> list[str]:
    text = path.read_text("utf-8", "replace")
    part = PARTS[name]
    return ("".join(part.findall(text)) if part else text).splitlines()
