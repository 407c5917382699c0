"""Reads the table of node attributes that SAPHanaSR-showAttr prints.

    Hosts   clone_state lpa_ha1_lpt node_state roles                            site  sync_state
    node01  PROMOTED    1621690052  online     4:P:master1:master:worker:master SITEA PRIM

Rows are read by the form of their values, as pasted columns are seldom aligned.
Source: SAPHana/test/SAPHanaSR-showAttr of SUSE/SAPHanaSR.
"""

from collections.abc import Sequence

from ha_report.cluster.model.core import Snapshot
from ha_report.common.safe_regex import lazy_compile
from parsers.status.hana_angi import add_angi_tables

FORMAT = "hana-attributes"
_SID = lazy_compile(r"\blpa_(\w+)_lpt\b")
_ROLES = lazy_compile(r"(?<!\S)\d:[A-Z]:\S*")
_SYNC_STATE = lazy_compile(r"(?<!\S)(?:PRIM|SOK|SFAIL|SWAIT)(?!\S)")


def read(lines: Sequence[str], file: str) -> Snapshot:
    """Return the roles and the sync state of each host, under the names that the cluster gives the attributes."""
    snapshot = Snapshot(file, FORMAT)
    add_angi_tables(lines, snapshot)
    sid = None  # the SAP system ID, which is part of the attributes' names; None above the table
    for line in lines:
        words = line.split()
        if words[:1] == ["Hosts"]:
            match = _SID.search(line)
            sid = match[1] if match else "sid"
        elif sid is not None and words:
            roles, state = _ROLES.search(line), _SYNC_STATE.search(line)
            matches = {f"hana_{sid}_roles": roles, f"hana_{sid}_sync_state": state}
            if roles or state:
                snapshot.attributes[words[0]] = {name: match[0] for name, match in matches.items() if match}
    return snapshot
