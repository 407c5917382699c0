"""Reads corosync.conf (and openais.conf), of corosync 1 to 3.

    totem {
        cluster_name: halab
        interface {
            ringnumber: 0
            bindnetaddr: 192.168.100.0
        }
    }
    nodelist {
        node {
            ring0_addr: 192.168.100.101
            name: node01
            nodeid: 1
        }
    }

`two_node: 1` also sets wait_for_all, unless that is set itself.  Source: corosync.conf(5), votequorum(5).
"""

from collections.abc import Iterator, Sequence
from itertools import count
from typing import NamedTuple

from ha_report.cluster.model.configuration import Link, Member
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import Setting
from ha_report.common.safe_regex import lazy_compile
from ha_report.placement.cib.values import boolean
from parsers.membership.builder import FactsBuilder, StrippedLine, number

_BLOCK = lazy_compile(r"(?P<name>[A-Za-z_]+)\s*\{")
_SETTING = lazy_compile(r"(?P<name>[A-Za-z0-9_.]+)\s*:\s*(?P<value>.*)")
_ADDRESS = lazy_compile(r"ring(?P<ring>[0-9]{1,2})_addr")
_CLUSTER_WIDE_SETTINGS = (
    "transport",
    "knet_transport",
    "mcastport",
    "mcastaddr",
    "secauth",
    "crypto_cipher",
    "crypto_hash",
)
SIGNATURE_LINE = lazy_compile(r"(?:totem|nodelist|quorum|logging|amf|aisexec)\s*\{")


class _Block(NamedTuple):
    """A block of settings in braces."""

    name: str
    source: Source
    values: dict[str, tuple[str, Source]]

    def get(self, name: str) -> str | None:
        """Return a setting, or None."""
        return self.values[name][0] if name in self.values else None


def read(lines: Sequence[StrippedLine], facts: FactsBuilder) -> None:
    """Add the facts in corosync.conf."""
    blocks = _blocks(lines, facts)
    for block in blocks:
        _read_block(block, facts)
    if nodes := [block for block in blocks if block.name in ("nodelist.node", "totem.interface.member")]:
        facts.set("nodes", tuple(map(_member, nodes)), nodes[0].source)
    if interfaces := [block for block in blocks if block.name == "totem.interface"]:
        facts.set("links", tuple(map(_link, interfaces, count())), interfaces[0].source)
    _read_cluster_wide_settings(blocks, facts)
    facts.values["settings"] = tuple(_settings(blocks))


def _settings(blocks: Sequence[_Block]) -> Iterator[Setting]:
    """Yield all settings but the secret key; nodes and interfaces are numbered in order."""
    numbers = {"nodelist.node": count(), "totem.interface": count(), "totem.interface.member": count()}
    for block in blocks:
        path = f"{block.name}.{next(numbers[block.name])}" if block.name in numbers else block.name
        for name, (value, source) in block.values.items():
            if name != "key":
                yield Setting(f"{path}.{name}", value, source)


def _read_cluster_wide_settings(blocks: Sequence[_Block], facts: FactsBuilder) -> None:
    """Add the totem settings that must be equal on all nodes; with several interfaces, the first one counts."""
    shared: dict[str, str] = {}
    for block in blocks:
        for name, (value, source) in block.values.items():
            if block.name.startswith("totem") and name in _CLUSTER_WIDE_SETTINGS and name not in shared:
                shared[name], facts.sources[name] = value, source
    facts.values["shared_settings"] = shared


def _blocks(lines: Sequence[StrippedLine], facts: FactsBuilder) -> list[_Block]:
    """Return the blocks, whose names include those of the blocks around them: "totem.interface"."""
    blocks: list[_Block] = []
    open_blocks: list[_Block] = []
    for line in lines:
        if line.text.startswith("#"):
            continue
        if opening := _BLOCK.fullmatch(line.text):
            name = f"{open_blocks[-1].name}.{opening['name']}" if open_blocks else opening["name"]
            open_blocks.append(_Block(name, line.source, {}))
            blocks.append(open_blocks[-1])
        elif line.text == "}" and open_blocks:
            open_blocks.pop()
        elif open_blocks and (setting := _SETTING.fullmatch(line.text)):
            open_blocks[-1].values[setting["name"]] = (setting["value"], line.source)
        else:
            facts.undecoded.append(line.source)
    return blocks


def _read_block(block: _Block, facts: FactsBuilder) -> None:
    """Add the settings of a block to the facts."""
    for name, (value, source) in block.values.items():
        match (block.name, name):
            case ("totem", "cluster_name" | "transport") | ("logging", "logfile"):
                facts.set(name, value or None, source)
            case ("totem", "token"):
                facts.set("token_ms", number(value), source)
            case ("quorum", "expected_votes"):
                facts.set(name, number(value), source)
            case ("quorum", "two_node" | "wait_for_all"):
                facts.set(name, boolean(value), source)
    if block.name == "quorum" and facts.values.get("two_node"):
        facts.values.setdefault("wait_for_all", True)
        facts.sources.setdefault("wait_for_all", facts.sources["two_node"])


def _member(block: _Block) -> Member:
    rings = {int(match["ring"]): block.values[name][0] for name in block.values if (match := _ADDRESS.fullmatch(name))}
    addresses = [rings[ring] for ring in sorted(rings)] or [value for value in [block.get("memberaddr")] if value]
    votes, node_id = number(block.get("quorum_votes")), number(block.get("nodeid"))
    return Member(block.get("name"), node_id, tuple(addresses), votes, block.source)


def _link(block: _Block, index: int) -> Link:
    """Return an interface of totem: a ring until 2.4, a link from 3.0 on."""
    name = block.get("ringnumber") or block.get("linknumber") or str(index)
    address = block.get("bindnetaddr") or block.get("mcastaddr")
    return Link(name, None, address, None, block.source)
