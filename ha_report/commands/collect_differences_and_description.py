"""Writes the files that `collect` derives from the collected ones.

crm_configure.txt is the CIB as `crm configure show` prints it: crm takes a second on a node, and many nodes lack it.
A cluster that has pcs gets none, as a report would take the file for a sign that crm is in use.
differences.txt compares the files that should be identical on all nodes.
"""

import hashlib
import re
from collections.abc import Iterator, Sequence
from difflib import unified_diff
from pathlib import Path

from ha_report.cluster.crm_shell.syntax import crm_syntax
from ha_report.files import bundle_format
from ha_report.files.bundle_format import ItemRecord
from ha_report.files.destination import write_private
from parsers.text.xml_tree import parse

CRM_CONFIG = "crm_configure.txt"
CIB = "cib.xml"
SYSTEM_INFO = "sysinfo.txt"
PCS_CONFIG = "pcs_config.txt"  # in the bundles of earlier releases
PCS_IS_INSTALLED = b"$ command -v pcs\n/"  # in SYSTEM_INFO
MANIFEST_COMMAND = f"ha-report, from {CIB}; in this directory the same: CIB_file=$PWD/{CIB} crm configure show"
MAX_LINES = 200  # of the difference between two files
# For each file, the part that must be identical; None means all of it.
COMPARED_PARTS = {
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
    if any((folder / node.name / CRM_CONFIG).is_file() or _has_pcs(folder / node.name) for node in manifest.nodes):
        return
    for node in sorted(nodes, key=lambda node: not (folder / node.name / "DC").is_file()):
        text = cib_in_crm_syntax(folder / node.name / CIB)
        if text:
            path = folder / node.name / CRM_CONFIG
            write_private(path, text)
            written = path.read_bytes()
            digest = hashlib.sha256(written).hexdigest()
            record = ItemRecord(CRM_CONFIG, bundle_format.OK, 0, len(written), digest, command=MANIFEST_COMMAND)
            node.items = sorted([*node.items, record], key=lambda item: item.name)
            return


def _has_pcs(node_folder: Path) -> bool:
    system_info = node_folder / SYSTEM_INFO
    if system_info.is_file() and PCS_IS_INSTALLED in system_info.read_bytes():
        return True
    return (node_folder / PCS_CONFIG).is_file()


def cib_in_crm_syntax(cib: Path) -> str:
    """Return a CIB in crm shell syntax; "" if it is damaged, since partial output would look complete."""
    document = parse(cib.read_bytes())
    if document.root is None or document.error is not None or document.root.tag != "cib":
        return ""
    return crm_syntax(document.root.as_standard())


def write_differences(folder: Path, manifest: bundle_format.Manifest) -> None:
    """Write differences.txt at the top of a bundle with several nodes; raises OSError."""
    (folder / bundle_format.DIFFERENCES).unlink(missing_ok=True)
    texts = [
        "".join(_file_differences(folder, name, [node.name for node in manifest.nodes])) for name in COMPARED_PARTS
    ]
    if any(texts):
        write_private(folder / bundle_format.DIFFERENCES, "".join(texts))


def _file_differences(folder: Path, name: str, nodes: Sequence[str]) -> Iterator[str]:
    """Yield the lines on one file: each node is compared with the first that has it."""
    lines_by_node = {
        node: _compared_lines(folder / node / name, name) for node in nodes if (folder / node / name).is_file()
    }
    if len(lines_by_node) < 2:  # noqa: PLR2004 - two can be compared
        return
    first, *others = lines_by_node
    different = [node for node in others if lines_by_node[node] != lines_by_node[first]]
    if not different:
        yield f"{name}: the same on {', '.join(lines_by_node)}\n"
    for node in different:
        yield f"{name}: {node} differs from {first}\n"
        lines = list(
            unified_diff(
                lines_by_node[first], lines_by_node[node], f"{first}/{name}", f"{node}/{name}", lineterm="", n=1
            )
        )
        yield from (f"    {line}\n" for line in lines[:MAX_LINES])
        if len(lines) > MAX_LINES:
            yield f"    ... {len(lines) - MAX_LINES} more lines\n"


def _compared_lines(path: Path, name: str) -> list[str]:
    text = path.read_text("utf-8", "replace")
    part = COMPARED_PARTS[name]
    if part:
        text = "".join(part.findall(text))
    return text.splitlines()
