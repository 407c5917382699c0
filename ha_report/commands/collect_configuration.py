"""Writes the configuration as `crm configure show` prints it, from the gathered CIB.

crm itself takes a second on a node, and many nodes do not have it.
"""

import hashlib
from pathlib import Path

from ha_report.files import bundle
from ha_report.files.bundle import ItemRecord
from ha_report.files.destination import write_private
from ha_report.incident.crm_shell.syntax import crm_syntax
from parsers.text.xml_tree import parse

NAME = "crm_configure.txt"
CIB = "cib.xml"
BY_PCS = "pcs_config.txt"  # a cluster that has pcs needs no text for crm
COMMAND = f"ha-report, from {CIB}; in this folder the same: CIB_file=$PWD/{CIB} crm configure show"


def write_configuration(folder: Path, manifest: bundle.Manifest) -> None:
    """Write it into the folder of the DC, or else of the first node with a CIB; raises OSError."""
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
            record = ItemRecord(NAME, bundle.OK, 0, len(written), digest, command=COMMAND)
            node.items = sorted([*node.items, record], key=lambda item: item.name)
            return


def configuration(cib: Path) -> str:
    """Return what crm would print; nothing where the CIB is damaged, as a part would look like the whole."""
    document = parse(cib.read_bytes())
    if document.root is None or document.error is not None or document.root.tag != "cib":
        return ""
    return crm_syntax(document.root.as_standard())
